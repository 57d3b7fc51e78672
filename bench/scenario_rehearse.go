package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/workload/rehearsal"
	"github.com/scrip-engine/scrip/internal/workload/shopload"
)

// Rehearse is the scenario that needs Config.Sale.
const Rehearse = "rehearse"

const (
	rehearsalPeople = 10_000
	rehearsalTime   = time.Minute
)

// rehearsalScenario sends a crowd to a shop's own sale, once.
type rehearsalScenario struct {
	people int64
	within time.Duration

	api    *client.Client
	crowd  *rehearsal.Crowd
	course *course
}

func newRehearsal(c *Config) scenario {
	s := &rehearsalScenario{people: cmp.Or(c.People, rehearsalPeople), within: cmp.Or(c.Within, rehearsalTime)}
	if c.Load.Open() {
		s.within = time.Duration(float64(s.people) / c.Load.Rate * float64(time.Second))
	}

	return s
}

func (s *rehearsalScenario) rate() float64 { return float64(s.people) / s.within.Seconds() }

func (s *rehearsalScenario) prepare(ctx context.Context, b *bench) (err error) {
	if s.people < 1 || s.people > rehearsal.PeopleMax || s.within <= 0 {
		return fmt.Errorf("invalid sale: %d people in %v; the limit is %d", s.people, s.within, rehearsal.PeopleMax)
	}

	if b.Sale == nil || b.Target.Metrics == nil {
		return errNeedsAdmin
	}

	settings := &b.report.Settings
	settings.Rate, settings.Arrivals, settings.Answers = s.rate(), b.Load.Arrivals.String(), "full"
	settings.WarmUp, settings.Duration = 0, s.within.Seconds()

	if s.api, err = b.Target.newClient(); err != nil {
		return err
	}

	b.Say("reading the codes, products and limits of %s", b.Sale.Name)

	if err := b.awaitBackgroundWork(ctx); err != nil {
		return err
	}

	s.crowd, err = b.Sale.Gather(ctx, s.api, rehearsal.Config{
		People: s.people, Codes: int64(b.Codes), OrdersFile: b.OrdersFile, OrdersMap: b.OrdersMap, Prefix: b.prefix, Seed: b.Seed,
		AwaitCodes: func(campaign string, count int64) error {
			return awaitCount(ctx, count, func() (int64, error) { return b.Target.Admin.CountCodes(ctx, campaign) })
		},
	})

	return err
}

func (s *rehearsalScenario) close(context.Context) error {
	if s.api != nil {
		s.api.Close()
	}

	return nil
}

func (s *rehearsalScenario) run(ctx context.Context, b *bench, run int) error {
	p := &phase{label: s.crowd.Name, load: b.Load, shape: b.shape()}
	p.load.Requests, p.load.WarmUp, p.load.Rate = s.people, 0, s.rate()
	p.load.Duration = 2*s.within + time.Second // arrivals are random, so their number ends the run
	p.shape.shop, p.shape.paysInRedemption, p.shape.reservation = shopload.FromSource(b.prefix, s.crowd), true, b.Reserve

	s.course = newCourse(s.within)
	p.observe = s.course.observe

	var (
		scripts  []*shopperScript
		shoppers Counter
	)

	p.script = func(int, *Ledger) Script {
		scripts = append(scripts, &shopperScript{crowd: s.crowd, course: s.course, shoppers: &shoppers, endingOf: abandonEnding(b.Abandon)})
		return scripts[len(scripts)-1]
	}
	p.protocol = func(plain *shopProtocol) Protocol { return &shopperProtocol{shopProtocol: plain, crowd: s.crowd} }

	stopSampling := s.course.sampleCPU(ctx, b.Target.Metrics)
	done, err := b.drivePhase(ctx, p, run)

	if err := errors.Join(err, stopSampling(), ctx.Err()); err != nil {
		return err
	}

	b.Say("auditing the limits, budgets and points of %s", s.crowd.Name)

	if done.result.Audit, err = s.audit(ctx, b, &p.shape, scripts); err != nil {
		return fmt.Errorf("audit: %w", err)
	}

	b.addAudited(done)

	return nil
}

func (s *rehearsalScenario) audit(ctx context.Context, b *bench, shape *Shape, scripts []*shopperScript) (*Audit, error) {
	start, a := time.Now(), &Audit{Acknowledged: s.crowd.Totals().Paid}

	for _, script := range scripts {
		if err := s.retryPayments(ctx, shape, script.unconfirmed, a); err != nil {
			return nil, err
		}
	}

	var sales []sale

	paidOrders := map[string]bool{}

	for shopper, visit := range s.crowd.Visits {
		if visit.Outcome == rehearsal.Paid {
			sales = append(sales, sale{key: uint64(shopper), quote: visit.Total, state: saleFinished})
			paidOrders[shape.Key(uint64(shopper))] = true
		}
	}

	if err := b.awaitBackgroundWork(ctx); err != nil {
		return nil, err
	}

	a.Listed = int64(len(sales))

	if _, err := auditSales(ctx, &b.Target, shape, sales, a); err != nil {
		return nil, err
	}

	err := s.crowd.Audit(ctx, s.api, paidOrders, a.addViolation)
	a.Seconds = time.Since(start).Seconds()

	return a, err
}

// retryPayments repeats payments as a shop would. Their customers were charged, so none may be declined.
func (s *rehearsalScenario) retryPayments(ctx context.Context, shape *Shape, payments []Op, a *Audit) error {
	for i := range payments {
		op := &payments[i]

		req, err := shape.retry(op)
		if err != nil {
			return err
		}

		switch _, err := s.api.Redeem(ctx, req); {
		case err == nil:
			s.crowd.Visits[op.Key].Outcome = rehearsal.Paid
			a.Settled++
		case ctx.Err() != nil:
			return err
		default:
			a.Refused++
			a.addViolation("the payment of order %s was not recorded: %v", shape.Key(op.Key), err)
		}
	}

	return nil
}

// backgroundLags are the metrics of the work that follows an order.
var backgroundLags = []string{"scrip_views_lag_records", "scrip_engine_consumer_lag_seconds"}

// awaitBackgroundWork waits until the target's reports and points include every order.
func (b *bench) awaitBackgroundWork(ctx context.Context) error {
	const pollInterval, waitMax = 200 * time.Millisecond, 10 * time.Minute

	ctx, cancel := context.WithTimeoutCause(ctx, waitMax, errors.New("the server's reports or points do not catch up"))
	defer cancel()

	for poll := time.Tick(pollInterval); ; {
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-poll:
		}

		metrics, err := b.Target.Metrics(ctx)
		if err != nil {
			return err
		}

		if !slices.ContainsFunc(backgroundLags, func(name string) bool { return metrics[name] > 0 }) {
			return nil
		}
	}
}
