package loyalty

import (
	"context"
	"encoding/json"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/events/follower"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/wire"
)

// The earnings worker reads the journals and settles each order record. Settling is idempotent, so
// its per-project checkpoint is written only occasionally.

const (
	earningsPollInterval = 200 * time.Millisecond
	// earningsKey is the key of a project's checkpoint.
	earningsKey = "journal"
)

// followOrders starts settling a project's orders from the current position.
func (ly *Loyalty) followOrders(ctx context.Context, c *core.Call) error {
	if ly.HasEarnings(c.Caller.Project) {
		return nil
	}

	end := follower.JournalEnd(ly.core)

	body, err := json.Marshal(&end)
	if err != nil {
		return err
	}

	own := *c
	own.Key = "" // the caller's is for the rule

	_, err = ly.core.PutDocument(ctx, &own, domain.EarningsKind, &end, &catalog.PutDocument{Key: earningsKey, Body: body})
	if core.IsKey(err, wire.KeyDuplicateFound) {
		return nil // created concurrently
	}

	return err
}

// Renumber implements core.Renumber for the earnings and referral checkpoints.
func Renumber(d *catalog.Document, now core.Sequences) (json.RawMessage, error) {
	switch {
	case d.Kind == catalog.DocumentEarnings && d.Key == earningsKey:
		return follower.Renumber(d, now)
	case d.Kind == catalog.DocumentReferral:
		return core.Renumbered(d, func(at *referralCheckpoint) {
			p, _ := views.ParsePosition(at.After)
			p = p.Renumbered(now.Seq)
			at.After = p[:]
		})
	}
	return nil, nil
}

func (ly *Loyalty) newEarningsGroup() *follower.Group {
	return follower.NewGroup(ly.core, follower.GroupConfig{
		Name:     "earnings",
		Interval: earningsPollInterval,
		Scopes:   ly.earningProjects,
		NewWorker: func(v catalog.View, project uint32) follower.Worker {
			f := follower.New(ly.core, ly.earningsCursor(project), ly.earningsConsumer(project))

			return follower.Worker{ID: v.Project(project).ID, Round: f.Round, Followers: []*follower.Follower{f}}
		},
	})
}

// Earnings returns the workers that credit and revoke points.
func (ly *Loyalty) Earnings() *follower.Group { return ly.earnings }

func (ly *Loyalty) earningProjects(v catalog.View) (projects []uint32) {
	for _, p := range v.Projects() {
		if ly.HasEarnings(p.Ordinal) {
			projects = append(projects, p.Ordinal)
		}
	}

	return projects
}

func (ly *Loyalty) earningsCursor(project uint32) *follower.JournalCursor {
	kinds := []journal.Kind{
		journal.KindSale, journal.KindRedeem, journal.KindOrder, journal.KindRollback, journal.KindOrderRollback, journal.KindReturn,
		journal.KindHappening, journal.KindBalance, journal.KindCustomer,
	}

	return &follower.JournalCursor{Core: ly.core, Kinds: kinds, Project: project, Document: catalog.DocumentEarnings, Key: earningsKey}
}

func (ly *Loyalty) earningsConsumer(project uint32) follower.Consumer {
	return follower.Consumer{
		Wants:  func(rec *journal.Record) bool { return rec.Project == project && ly.affectsEarnings(rec) },
		Sync:   ly.customers.AwaitViews,
		Keys:   ly.earningKeys,
		Handle: ly.settleRecord,
	}
}

// affectsEarnings reports whether a stored record can change points, rewards or debts.
func (ly *Loyalty) affectsEarnings(rec *journal.Record) bool {
	switch rec.Kind {
	case journal.KindBalance, journal.KindCustomer: // can repay a debt on a merged customer's other card
		return len(ly.identities(ly.creditedHolder(rec))) > 1
	case journal.KindRedeem:
		return movesPoints(rec) || !isChild(rec) && follower.HasOrder(rec)
	case journal.KindOrder:
		_, isOpened := rec.Opened()

		return !isOpened
	default:
		return !rec.IsEarlierOrders() // imported cards already include their points
	}
}

// isChild reports whether rec is part of a request whose parent record settles the order.
func isChild(rec *journal.Record) bool {
	return rec.Kind != journal.KindSale && rec.Flags&journal.RecordChild != 0
}

// movesPoints reports whether rec redeems a loyalty card or refunds to one.
func movesPoints(rec *journal.Record) bool {
	isOfCode := rec.Kind == journal.KindRedeem || rec.Kind == journal.KindRollback

	return isOfCode && rec.Flags&journal.RecordIsGift != 0 && rec.Currency == money.Points.Numeric()
}

// settleRecord applies a stored record to debts, rewards and points. An error is temporary.
func (ly *Loyalty) settleRecord(ctx context.Context, rec *journal.Record) error {
	if err := ly.awaitCatalog(ctx, rec); err != nil {
		return err
	}

	err := ly.settleDebts(ctx, rec)
	if err != nil || rec.Kind == journal.KindBalance || rec.Kind == journal.KindCustomer {
		return err
	}

	if rec.Kind == journal.KindHappening {
		err = ly.settleStoredEvent(ctx, rec)
	} else {
		err = ly.settlePurchase(ctx, rec)
	}

	return ly.abandonedEarnings.skip(err, "failed to credit points", rec)
}

func (ly *Loyalty) settleStoredEvent(ctx context.Context, stored *journal.Record) error {
	rules, err := ly.rulesAt(stored, string(journal.DetailOf(stored.Details, journal.TagEvent)))
	if len(rules) == 0 {
		return err
	}

	event, err := ly.record(stored.ID)
	if err != nil {
		return err
	}

	c := core.SystemCall(event.Project)

	return ly.settleEvent(ctx, &c, event, rules)
}

// settlePurchase settles the reward and the order of a stored record.
func (ly *Loyalty) settlePurchase(ctx context.Context, stored *journal.Record) error {
	g := ly.core.ShardOf(stored.ID.Slot)

	err := ly.settleReward(ctx, g, stored)
	if err := ly.abandonedEarnings.skip(err, "failed to settle a reward", stored); err != nil {
		return err
	}

	if isChild(stored) {
		return nil
	}

	if follower.IsReversal(stored) {
		if err := ly.customers.AwaitViews(ctx); err != nil { // include entries just written
			return err
		}
	}

	c := core.SystemCall(stored.Project)

	return ly.settleOrder(ctx, &c, g, stored)
}

// HasEarnings reports whether the worker follows the project's journal.
func (ly *Loyalty) HasEarnings(project uint32) bool {
	_, found := ly.core.Catalog.View().DocumentByRef(project, catalog.DocumentEarnings, earningsKey)

	return found
}
