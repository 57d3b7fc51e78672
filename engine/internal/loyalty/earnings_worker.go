package loyalty

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
	"github.com/scrip-engine/scrip/wire"
)

// The earnings worker reads the journals and settles each order record. Settling is idempotent, so
// its per-project checkpoint is written only occasionally.

type earningsCheckpoint struct {
	After []uint64 `json:"after"` // last settled sequence, by shard
}

const (
	earningsPollInterval = 200 * time.Millisecond
	// checkpointRecords bounds replay after a restart. checkpointInterval also bounds it in time.
	checkpointRecords  = 10_000
	checkpointInterval = time.Minute
	// earningsKey is the key of a project's checkpoint.
	earningsKey = "journal"
)

// orderKinds are the record kinds that affect earnings.
var orderKinds = []shard.Kind{shard.KindSale, shard.KindRedeem, shard.KindOrder, shard.KindRollback, shard.KindOrderRollback, shard.KindReturn, shard.KindHappening}

// followedKinds adds the credits and merges that can repay a debt on another card.
func followedKinds() []shard.Kind {
	return slices.Concat(orderKinds, []shard.Kind{shard.KindBalance, shard.KindCustomer})
}

// followOrders starts settling a project's orders from the current position.
func (ly *Loyalty) followOrders(ctx context.Context, c *core.Call) error {
	if ly.HasEarnings(c.Caller.Project) {
		return nil
	}
	var now earningsCheckpoint
	for _, g := range ly.core.Shards {
		now.After = append(now.After, g.State.LastSeq())
	}
	own := *c
	own.Key = "" // the caller's is for the rule
	err := ly.saveCheckpoint(ctx, &own, nil, &now)
	if core.IsKey(err, wire.KeyDuplicateFound) {
		return nil // created concurrently
	}
	return err
}

func (ly *Loyalty) saveCheckpoint(ctx context.Context, c *core.Call, d *catalog.Document, at *earningsCheckpoint) error {
	text, err := json.Marshal(at)
	if err != nil {
		return err
	}
	put := &catalog.PutDocument{Key: earningsKey, Body: text}
	if d != nil {
		put.Document, put.Basis = d.Ordinal, d.Version
	}
	_, err = ly.core.PutDocument(ctx, c, domain.EarningsKind, at, put)
	return err
}

// Renumber implements core.Renumber for the earnings and referral checkpoints.
func Renumber(d *catalog.Document, now core.Sequences) (json.RawMessage, error) {
	switch {
	case d.Kind == catalog.DocumentEarnings && d.Key == earningsKey:
		return core.Renumbered(d, func(at *earningsCheckpoint) { at.After = []uint64{now.After(at.After)} })
	case d.Kind == catalog.DocumentReferral:
		return core.Renumbered(d, func(at *referralCheckpoint) {
			p, _ := views.ParsePosition(at.After)
			p = p.Renumbered(now.Seq)
			at.After = p[:]
		})
	}
	return nil, nil
}

// earningsRun is the worker's in-memory progress.
type earningsRun struct {
	seen     uint64 // index of the catalog
	projects map[uint32]bool
	after    []uint64
	noted    []uint64
	notedAt  time.Time
}

func (ly *Loyalty) runEarnings(ctx context.Context) {
	t := time.NewTicker(earningsPollInterval)
	defer t.Stop()
	var run earningsRun
	for {
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		}
		if err := ly.settleOrders(ctx, &run); err != nil && ctx.Err() == nil {
			if _, due := ly.core.LogLimiter.Due("earnings", time.Now()); due {
				ly.core.Log.Warn("order points delayed", "error", err)
			}
		}
	}
}

// settleOrders settles all new records. After an error, the next call resumes at the same record.
func (ly *Loyalty) settleOrders(ctx context.Context, run *earningsRun) error {
	if v := ly.core.Catalog.View(); v.Index() != run.seen {
		run.follow(v)
	}
	if len(run.projects) == 0 {
		return nil
	}
	for _, g := range ly.core.Shards {
		for run.after[g.Index] < g.State.LastSeq() {
			if err := ly.settleBatch(ctx, run, g); err != nil {
				return err
			}
		}
	}
	return ly.maybeCheckpoint(ctx, run)
}

// follow adds new earning projects, rewinding to their checkpoints if needed. Replay is safe.
func (run *earningsRun) follow(v catalog.View) {
	run.seen = v.Index()
	for _, p := range v.Projects() {
		d, ok := v.DocumentByRef(p.Ordinal, catalog.DocumentEarnings, earningsKey)
		if !ok || run.projects[p.Ordinal] {
			continue
		}
		var at earningsCheckpoint
		if json.Unmarshal(d.Body, &at) != nil {
			continue
		}
		if len(run.projects) == 0 {
			run.projects, run.after = map[uint32]bool{}, slices.Clone(at.After)
		}
		for i := range run.after {
			run.after[i] = min(run.after[i], at.After[i])
		}
		run.projects[p.Ordinal] = true
		run.noted, run.notedAt = slices.Clone(run.after), time.Now()
	}
}

// settleBatch settles the next records of a journal.
func (ly *Loyalty) settleBatch(ctx context.Context, run *earningsRun, g *core.ShardGroup) error {
	found, upTo, err := g.RecordsOf(run.after[g.Index], followedKinds()...)
	if err != nil {
		return err
	}
	if len(found) > 0 {
		if err := ly.customers.AwaitViews(ctx); err != nil {
			return err
		}
	}
	settled := map[string]bool{}
	for _, seq := range found {
		var rec shard.Record
		if ok, err := domain.Record(g, seq, &rec); !ok {
			return domain.HistoryError((&core.Call{}), err)
		}
		if !run.projects[rec.Project] {
			continue
		}
		if err := ly.settleDebts(ctx, &rec); err != nil {
			return err
		}
		if !slices.Contains(orderKinds, rec.Kind) || rec.IsEarlierOrders() {
			continue // imported cards already include points for earlier orders
		}
		if rec.Kind == shard.KindHappening {
			c := core.SystemCall(rec.Project)
			if err := ly.settleEvent(ctx, &c, &rec); err != nil && !domain.IsPermanentError(err) {
				return err
			}
			run.after[g.Index] = seq
			continue
		}
		if err := ly.settleReward(ctx, g, &rec); err != nil && !domain.IsPermanentError(err) {
			return err
		}
		if rec.Kind != shard.KindSale && rec.Flags&shard.RecordChild != 0 {
			continue
		}
		if name := string(rec.OrderName()); settled[name] || rec.Kind != shard.KindSale && rec.Kind != shard.KindRedeem && rec.Kind != shard.KindOrder {
			if err := ly.customers.AwaitViews(ctx); err != nil { // include entries just written
				return err
			}
		} else {
			settled[name] = true
		}
		c := core.SystemCall(rec.Project)
		if err := ly.settleOrder(ctx, &c, g, &rec); err != nil && !domain.IsPermanentError(err) {
			return err
		} else if err != nil {
			ly.core.Log.Warn("failed to credit points for an order", "record", rec.Seq, "error", err)
		}
		run.after[g.Index] = seq
	}
	run.after[g.Index] = upTo
	return nil
}

// maybeCheckpoint stores the position when a checkpoint is due.
func (ly *Loyalty) maybeCheckpoint(ctx context.Context, run *earningsRun) error {
	read := uint64(0)
	for i := range run.after {
		read += run.after[i] - run.noted[i]
	}
	if read == 0 || read < checkpointRecords && time.Since(run.notedAt) < checkpointInterval {
		return nil
	}
	v := ly.core.Catalog.View()
	for project := range run.projects {
		if d, ok := v.DocumentByRef(project, catalog.DocumentEarnings, earningsKey); ok {
			c := core.SystemCall(project)
			if err := ly.saveCheckpoint(ctx, &c, d, &earningsCheckpoint{run.after}); err != nil {
				return err
			}
		}
	}
	run.noted, run.notedAt = slices.Clone(run.after), time.Now()
	return nil
}

// HasEarnings reports whether the worker follows the project's journal.
func (ly *Loyalty) HasEarnings(project uint32) bool {
	_, found := ly.core.Catalog.View().DocumentByRef(project, catalog.DocumentEarnings, earningsKey)

	return found
}
