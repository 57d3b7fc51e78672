package offers

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"strconv"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Balance changes and issued cards are audited right after they commit. If the node crashes in
// between, the leader backfills the entry from the journal, which records the actor.

const (
	// auditInterval is the interval between backfill scans.
	auditInterval = time.Second
	// auditBackfillDelay is the age by which the originating node has written its entry or its command has
	// expired.
	auditBackfillDelay = 2 * auditTimeout
	// auditTimeout bounds the write of an audit entry.
	auditTimeout = 10 * time.Second
)

// appendActor adds the caller to a record's details, once every node supports the audit log.
func (svc *Offers) appendActor(details []byte, c *core.Call) []byte {
	if svc.core.CatLog.Status().ActiveVersion < catalog.AuditVersion {
		return details
	}
	return shard.AppendDetail(details, shard.TagActor, binary.LittleEndian.AppendUint32(nil, svc.core.Actor(c)))
}

// auditBalance audits a balance change, idempotently by transaction ID.
func (svc *Offers) auditBalance(ctx context.Context, c *core.Call, actor uint32, of coupon.ID, out *wire.BalanceResponse) error {
	id := svc.core.Secret.FormatID(coupon.PrefixTransaction, of)
	body := &catalog.Note{Project: c.Caller.Project, Event: "voucher.balance_changed", Object: out.RelatedObject.ID, Of: id,
		Changes: []catalog.Change{{Field: BalanceField, Before: JSONNumber(out.Balance - out.Amount), After: JSONNumber(out.Balance)}}}
	return svc.AuditOnce(ctx, c, actor, body)
}

// auditOwnBalanceChange audits the caller's balance change. The leader backfills it on failure.
func (svc *Offers) auditOwnBalanceChange(ctx context.Context, c *core.Call, of coupon.ID, out *wire.BalanceResponse) {
	if err := svc.auditBalance(ctx, c, svc.core.Actor(c), of, out); err != nil {
		svc.logAuditDeferred(err)
	}
}

func (svc *Offers) logAuditDeferred(err error) {
	svc.core.Log.Debug("audit entry for a balance change deferred", "error", err)
}

func JSONNumber(n int64) json.RawMessage { return strconv.AppendInt(nil, n, 10) }

// runAudit backfills audit entries until ctx is done.
func (svc *Offers) runAudit(ctx context.Context) {
	t := time.NewTicker(auditInterval)
	defer t.Stop()
	after := make([]uint64, len(svc.core.Shards))
	for {
		for _, g := range svc.core.Shards {
			var err error
			if after[g.Index], err = svc.BackfillAudit(ctx, g, after[g.Index]); err != nil && !errors.Is(err, core.ErrOlderNodes) && ctx.Err() == nil {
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
func (svc *Offers) BackfillAudit(ctx context.Context, g *core.ShardGroup, after uint64) (uint64, error) {
	late, written := svc.core.Clock.UnixMilli()-auditBackfillDelay.Milliseconds(), (*auditedSet)(nil)
	if after == 0 {
		after = g.RecentStart()
	}
	for after < g.State.LastSeq() && ctx.Err() == nil {
		found, upTo, err := g.RecordsOf(after, auditedKinds...)
		if err != nil {
			return after, err
		}
		for _, seq := range found {
			var rec shard.Record
			if ok, err := Record(g, seq, &rec); !ok {
				return after, HistoryError((&core.Call{}), err)
			}
			by, ok := auditedActor(&rec)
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
func (svc *Offers) backfillAuditEntry(ctx context.Context, g *core.ShardGroup, rec *shard.Record, by uint32, written *auditedSet) error {
	c := core.SystemCall(rec.Project)
	if rec.Kind != shard.KindBalance {
		body := svc.cardsAuditEntry(rec)
		if body == nil || written.has(body.Of, rec.Stamp) {
			return nil
		}
		return svc.AuditOnce(ctx, &c, by, body)
	}
	if written.has(svc.core.Secret.FormatID(coupon.PrefixTransaction, rec.ID), rec.Stamp) {
		return nil
	}
	out, of, err := svc.renderBalance(&c, g, rec.Seq)
	if err != nil {
		return err
	}
	return svc.auditBalance(ctx, &c, by, of, out)
}

// auditedSet is the set of shard changes audited since a given time.
type auditedSet struct {
	of     map[string]bool
	oldest int64 // older changes count as audited
}

func (n *auditedSet) has(change string, at int64) bool { return n.of[change] || at < n.oldest }

// auditedSince scans the audit log backward. An entry follows its change, except for clock skew.
func (svc *Offers) auditedSince(at int64) *auditedSet {
	n := &auditedSet{of: make(map[string]bool)}
	svc.core.Catalog.View().JournalBefore(0, func(r *catalog.Record) bool {
		var summary struct{ Of string }
		if json.Unmarshal(r.Summary, &summary) == nil && summary.Of != "" {
			n.of[summary.Of] = true
		}
		n.oldest = r.Stamp
		return r.Stamp >= at-clockSkewMax.Milliseconds()
	})
	return n
}

// clockSkewMax exceeds the tolerated skew between nodes.
const clockSkewMax = 10 * time.Minute
