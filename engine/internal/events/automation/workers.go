package automation

import (
	"context"
	"errors"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/events/follower"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// roundInterval determines the latency of card activation.
const roundInterval = 200 * time.Millisecond

// Lead returns the leader's background tasks.
func (s *Service) Lead() (tasks []func(context.Context)) {
	for _, group := range s.groups {
		tasks = append(tasks, group.Run)
	}

	return tasks
}

// Round runs one round of all tasks with empty caches, like a new leader.
func (s *Service) Round(ctx context.Context) (err error) {
	for _, consumer := range s.consumers() {
		v := s.core.Catalog.View()

		for _, ordinal := range consumer.Scopes(v) {
			err = errors.Join(err, consumer.NewWorker(v, ordinal).Round(ctx))
		}
	}

	return err
}

func (s *Service) consumers() []follower.GroupConfig {
	return []follower.GroupConfig{
		s.consumer("automations", (*project).automationsWorker),
		s.consumer("card_sales", (*project).cardsWorker),
		s.consumer("emails", (*project).outboxWorker),
	}
}

func (s *Service) consumer(name string, newWorker func(*project) follower.Worker) follower.GroupConfig {
	return follower.GroupConfig{
		Name:     name,
		Interval: roundInterval,
		Scopes:   scheduledProjects,
		NewWorker: func(v catalog.View, ordinal uint32) follower.Worker {
			worker := newWorker(s.project(ordinal))
			worker.ID = v.Project(ordinal).ID

			return worker
		},
	}
}

func scheduledProjects(v catalog.View) (ordinals []uint32) {
	for _, p := range v.Projects() {
		if p.Active && v.CountDocuments(p.Ordinal, catalog.DocumentDueState) > 0 {
			ordinals = append(ordinals, p.Ordinal)
		}
	}

	return ordinals
}

// cardsWorker runs the tasks that change sold cards. They take turns, because they move the same balances.
func (p *project) cardsWorker() follower.Worker {
	refunds, sales := p.refundsFollower(), p.salesFollower()

	return follower.Worker{
		Followers: []*follower.Follower{refunds, sales},
		Round: func(ctx context.Context) error {
			return errors.Join(refunds.Round(ctx), sales.Round(ctx), p.fireTimers(ctx))
		},
	}
}

func (p *project) automationsWorker() follower.Worker {
	paid := p.paidFollower()

	return follower.Worker{
		Followers: []*follower.Follower{paid},
		Round:     func(ctx context.Context) error { return p.automate(ctx, paid) },
	}
}

// automate runs the enabled automations. Budget alerts have priority within the hourly limit.
func (p *project) automate(ctx context.Context, paid *follower.Follower) (err error) {
	a := p.loadAutomations(p.ordinal)

	followPaid := func(ctx context.Context, a *automations) error {
		if _, isEnabled := a.Kinds[wire.AutomationAfterOrder]; !isEnabled {
			paid.Idle()
			return nil
		}

		if p.roundSettings != a { // the delay may have changed
			p.roundSettings = a
			paid.Rewind()
		}

		return paid.Round(ctx)
	}

	for _, work := range [...]func(context.Context, *automations) error{p.watchBudgets, followPaid, p.scanCustomers} {
		if len(a.Kinds) == 0 || !p.underHourlyLimit(a) {
			paid.Idle()
			break
		}

		if failed := work(ctx, a); !errors.Is(failed, follower.ErrLater) {
			err = errors.Join(err, failed)
		}
	}

	return err
}
