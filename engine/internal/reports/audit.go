package reports

import (
	"context"
	"encoding/json"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

// RunAudit backfills audit entries until ctx is done.
func (svc *Service) RunAudit(ctx context.Context) {
	t := time.NewTicker(domain.AuditInterval)
	defer t.Stop()
	after := make([]uint64, len(svc.core.Shards))
	for {
		for _, g := range svc.core.Shards {
			var err error
			if after[g.Index], err = svc.BackfillAudit(ctx, g, after[g.Index]); err != nil && ctx.Err() == nil {
				if _, due := svc.core.LogLimiter.Due("audit", time.Now()); due {
					svc.core.Log.Warn("failed to record a balance change in the audit log", "error", err)
				}
			}
		}
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		}
	}
}

// BackfillAudit writes missing audit entries for balance changes and issued cards after a journal
// position. It returns the position reached.
func (svc *Service) BackfillAudit(ctx context.Context, g *core.ShardGroup, after uint64) (uint64, error) {
	late, written := svc.core.Clock.UnixMilli()-domain.AuditBackfillDelay.Milliseconds(), (*auditedSet)(nil)
	if after == 0 {
		after = g.RecentStart()
	}
	for after < g.State.LastSeq() && ctx.Err() == nil {
		found, upTo, err := g.RecordsOf(after, vouchers.AuditedKinds...)
		if err != nil {
			return after, err
		}
		for _, seq := range found {
			var rec journal.Record
			if ok, err := domain.Record(g, seq, &rec); !ok {
				return after, domain.HistoryError((&core.Call{}), err)
			}
			by, ok := vouchers.AuditedActor(&rec)
			if !ok {
				continue
			}
			if rec.Stamp > late {
				return seq - 1, nil
			}
			if written == nil {
				written = svc.auditedSince(rec.Stamp)
			}
			if err := svc.backfillAuditEntry(ctx, g, &rec, by, written); err != nil {
				return seq - 1, err
			}
		}
		after = upTo
	}
	return after, nil
}

// backfillAuditEntry audits rec unless it already has an entry.
func (svc *Service) backfillAuditEntry(ctx context.Context, g *core.ShardGroup, rec *journal.Record, by uint32, written *auditedSet) error {
	c := core.SystemCall(rec.Project)
	if rec.Kind != journal.KindBalance {
		body, err := svc.vouchers.CardsAuditEntry(rec)
		if body == nil || written.has(body.Of, rec.Stamp) {
			return err
		}
		return svc.domain.AuditOnce(ctx, &c, by, body)
	}
	if written.has(svc.core.Secret.FormatID(coupon.PrefixTransaction, rec.ID), rec.Stamp) {
		return nil
	}
	out, of, err := svc.vouchers.RenderBalance(&c, g, rec.Seq)
	if err != nil {
		return err
	}
	return svc.vouchers.AuditBalance(ctx, &c, by, of, out)
}

// auditedSet is the set of shard changes audited since a given time.
type auditedSet struct {
	entries map[string]bool
	oldest  int64 // older changes count as audited
}

func (n *auditedSet) has(change string, at int64) bool { return n.entries[change] || at < n.oldest }

// auditedSince scans the audit log backward. An entry follows its change, except for clock skew.
func (svc *Service) auditedSince(at int64) *auditedSet {
	n := &auditedSet{entries: make(map[string]bool)}
	svc.core.Catalog.View().JournalBefore(0, func(r *catalog.Record) bool {
		var summary struct{ Of string }
		if json.Unmarshal(r.Summary, &summary) == nil && summary.Of != "" {
			n.entries[summary.Of] = true
		}
		n.oldest = r.Stamp
		return r.Stamp >= at-vouchers.ClockSkewMax.Milliseconds()
	})
	return n
}
