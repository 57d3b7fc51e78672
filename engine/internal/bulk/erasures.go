package bulk

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// Export files and the failed rows of customer imports are plaintext, and do not record whose data
// they hold. An erasure therefore withdraws all of its project's that may hold personal data. Reads
// derive this from replicated state, so it applies at once on every node. The files follow.

const (
	erasureSweepInterval = time.Second

	erasedExportReason = "A customer was erased after this file was written. Create a new export"
)

// projectErasures summarizes the erasures of one project.
type projectErasures struct {
	count  int64
	newest int64 // unix milliseconds
}

// erasureTally follows the shards' erasures. The zero value is ready to use.
type erasureTally struct {
	mu        sync.Mutex
	read      map[int]uint32             // guarded by mu; by shard
	byProject map[uint32]projectErasures // guarded by mu
}

// erasuresOf returns the erasures of a project that this node has applied.
func (b *Bulk) erasuresOf(project uint32) projectErasures {
	t := &b.erasures
	t.mu.Lock()
	defer t.mu.Unlock()

	if t.read == nil {
		t.read, t.byProject = map[int]uint32{}, map[uint32]projectErasures{}
	}
	for _, g := range b.core.Shards {
		t.catchUp(g)
	}

	return t.byProject[project]
}

func (t *erasureTally) catchUp(g *core.ShardGroup) {
	for {
		erasure, ok := g.State.Forgotten(t.read[g.Index])
		if !ok {
			return
		}

		project := g.State.ForgottenProject(erasure.ID)
		sum := t.byProject[project]
		t.byProject[project] = projectErasures{count: sum.count + 1, newest: max(sum.newest, erasure.Stamp)}
		t.read[g.Index]++
	}
}

// impersonalColumns have nothing that an erasure removes.
var impersonalColumns = []string{
	"id", "object", "source_id", "status", "result", "date", "created_at", "updated_at", "customer_id", "channel",
	"code", "voucher_code", "campaign", "campaign_id", "promotion_tier_id", "currency", "amount", "discount_amount",
	"total_discount_amount", "total_amount",
}

// mayHavePersonalData reports whether an export can contain data that an erasure removes.
func mayHavePersonalData(req *wire.ExportCreate) bool {
	switch req.ExportedObject {
	case "voucher", "voucher_transactions", "points_expiration", "product", "sku":
		return false
	case "order", "redemption", "publication": // their default columns are impersonal
		return slices.ContainsFunc(req.Parameters.Fields, func(name string) bool { return !slices.Contains(impersonalColumns, name) })
	}

	return true
}

// erasuresFor returns the number of erasures that an export must reflect.
func (b *Bulk) erasuresFor(d *catalog.Document, x *exportContent) int64 {
	if !mayHavePersonalData(&x.Request) {
		return 0
	}

	return b.erasuresOf(d.Project).count
}

// isWithdrawn reports whether a finished export may contain a customer who has been erased.
func (b *Bulk) isWithdrawn(d *catalog.Document, x *exportContent) bool {
	if x.Status != wire.ExportDone || !mayHavePersonalData(&x.Request) {
		return false
	}

	erasures := b.erasuresOf(d.Project)
	if x.Erasures == nil { // written by a release that did not count them
		return erasures.newest >= d.Created
	}

	return erasures.count > *x.Erasures
}

// currentExport is readExport, except that a withdrawn export has failed.
func (b *Bulk) currentExport(d *catalog.Document) exportContent {
	x := readExport(d)
	if b.isWithdrawn(d, &x) {
		x.Status, x.Reason = wire.ExportError, erasedExportReason
		x.Request.Parameters.Filters = nil // they may name the customer
	}

	return x
}

// hidesFailedRows reports whether a job's failed rows may name a customer who has been erased. They
// then keep only their number and reason.
func (b *Bulk) hidesFailedRows(job *catalog.Job) bool {
	return job.Failed > 0 && rowKindOf(job.Kind).persons && b.erasuresOf(job.Project).newest >= job.EnqueuedAt
}

// sweepErasures removes withdrawn data from this node's files until ctx is done.
func (b *Bulk) sweepErasures(ctx context.Context) {
	ticker := time.NewTicker(erasureSweepInterval)
	defer ticker.Stop()

	// A job or an export can finish after the erasure, which changes the catalog.
	type progress struct{ erasures, catalog uint64 }

	var swept progress
	redacted := map[uint32]bool{}
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}

		now := progress{catalog: b.core.Catalog.View().Index()}
		for _, g := range b.core.Shards {
			now.erasures += uint64(g.State.ForgottenCount())
		}
		if now.erasures == 0 || now == swept {
			continue
		}

		if err := b.removeErasedData(redacted); err != nil {
			b.core.WarnThrottled("erasure-sweep", "an erased customer may still be in an export or a list of failed rows; retrying", "error", err)
			continue
		}
		swept = now
	}
}

func (b *Bulk) removeErasedData(redacted map[uint32]bool) error {
	return errors.Join(b.removeWithdrawnExports(), b.redactFailedRows(redacted))
}

// removeWithdrawnExports needs no lock, because a withdrawn export is never written again. A copy
// that is under way is removed by copyExports.
func (b *Bulk) removeWithdrawnExports() error {
	return b.eachExport(func(d *catalog.Document, x *exportContent) error {
		if x.Reason != erasedExportReason {
			return nil
		}

		return b.removeExportFile(d.ID)
	})
}

// redactFailedRows redacts the lists of finished jobs. done has those that need no further visit.
func (b *Bulk) redactFailedRows(done map[uint32]bool) error {
	ordinals, err := b.Jobs.Runner.JobsWithRejects()
	if err != nil {
		return err
	}

	v := b.core.Catalog.View()
	maps.DeleteFunc(done, func(ordinal uint32, _ bool) bool { return !slices.Contains(ordinals, ordinal) })

	for _, ordinal := range ordinals {
		job := v.Job(ordinal)
		if done[ordinal] || job == nil || !job.Status.Finished() || !b.hidesFailedRows(job) {
			continue
		}

		if err := b.Jobs.Runner.RedactRejects(ordinal); err != nil {
			return err
		}
		done[ordinal] = true
	}

	return nil
}
