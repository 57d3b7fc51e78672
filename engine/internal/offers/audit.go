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
	// auditEvery is the interval between backfill scans.
	auditEvery = time.Second
	// auditLate is the age by which the originating node has written its entry or its command has
	// expired.
	auditLate = 2 * notedWithin
	// notedWithin bounds the write of an audit entry.
	notedWithin = 10 * time.Second
)

// appendActor adds the caller to a record's details, once every node supports the audit log.
func (e *Offers) appendActor(details []byte, c *core.Call) []byte {
	if e.core.CatLog.Status().ActiveVersion < catalog.AuditVersion {
		return details
	}
	return shard.AppendDetail(details, shard.TagActor, binary.LittleEndian.AppendUint32(nil, e.core.Actor(c)))
}

// noteBalance audits a balance change, idempotently by transaction ID.
func (e *Offers) noteBalance(ctx context.Context, c *core.Call, actor uint32, of coupon.ID, out *wire.BalanceResponse) error {
	id := e.core.Secret.FormatID(coupon.PrefixTransaction, of)
	body := &catalog.Note{Project: c.Caller.Project, Event: "voucher.balance_changed", Object: out.RelatedObject.ID, Of: id,
		Changes: []catalog.Change{{Field: BalanceField, Before: JsonNumber(out.Balance - out.Amount), After: JsonNumber(out.Balance)}}}
	return e.NoteOnce(ctx, c, actor, body)
}

// noteOwn audits the caller's balance change. The leader backfills it on failure.
func (e *Offers) noteOwn(ctx context.Context, c *core.Call, of coupon.ID, out *wire.BalanceResponse) {
	if err := e.noteBalance(ctx, c, e.core.Actor(c), of, out); err != nil {
		e.notedLater(err)
	}
}

func (e *Offers) notedLater(why error) {
	e.core.Log.Debug("audit entry for a balance change deferred", "error", why)
}

func JsonNumber(n int64) json.RawMessage { return strconv.AppendInt(nil, n, 10) }

// runAudit backfills audit entries until ctx is done.
func (e *Offers) runAudit(ctx context.Context) {
	t := time.NewTicker(auditEvery)
	defer t.Stop()
	after := make([]uint64, len(e.core.Shards))
	for {
		for _, g := range e.core.Shards {
			var err error
			if after[g.Index], err = e.NoteMissing(ctx, g, after[g.Index]); err != nil && !errors.Is(err, core.ErrOlderNodes) && ctx.Err() == nil {
				if _, due := e.core.Seldom.Due("audit", time.Now()); due {
					e.core.Log.Warn("failed to record a balance change in the audit log", "error", err)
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

// NoteMissing writes missing audit entries for balance changes and issued cards after a journal
// position. It returns the position reached.
func (e *Offers) NoteMissing(ctx context.Context, g *core.ShardGroup, after uint64) (uint64, error) {
	late, written := e.core.Clock.UnixMilli()-auditLate.Milliseconds(), (*notes)(nil)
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
			by, ok := notedActor(&rec)
			if !ok {
				continue
			}
			if rec.Stamp > late {
				return seq - 1, nil
			}
			if written == nil {
				written = e.notesSince(rec.Stamp)
			}
			if err := e.noteLate(ctx, g, &rec, by, written); err != nil {
				return seq - 1, err
			}
		}
		after = upTo
	}
	return after, nil
}

// noteLate audits rec unless it already has an entry.
func (e *Offers) noteLate(ctx context.Context, g *core.ShardGroup, rec *shard.Record, by uint32, written *notes) error {
	c := core.OwnCall(rec.Project)
	if rec.Kind != shard.KindBalance {
		body := e.noteOfCards(rec)
		if body == nil || written.has(body.Of, rec.Stamp) {
			return nil
		}
		return e.NoteOnce(ctx, &c, by, body)
	}
	if written.has(e.core.Secret.FormatID(coupon.PrefixTransaction, rec.ID), rec.Stamp) {
		return nil
	}
	out, of, err := e.renderBalance(&c, g, rec.Seq)
	if err != nil {
		return err
	}
	return e.noteBalance(ctx, &c, by, of, out)
}

// notes is the set of shard changes audited since a given time.
type notes struct {
	of     map[string]bool
	oldest int64 // older changes count as audited
}

func (n *notes) has(change string, at int64) bool { return n.of[change] || at < n.oldest }

// notesSince scans the audit log backward. An entry follows its change, except for clock skew.
func (e *Offers) notesSince(at int64) *notes {
	n := &notes{of: make(map[string]bool)}
	e.core.Catalog.View().JournalBefore(0, func(r *catalog.Record) bool {
		var said struct{ Of string }
		if json.Unmarshal(r.Summary, &said) == nil && said.Of != "" {
			n.of[said.Of] = true
		}
		n.oldest = r.Stamp
		return r.Stamp >= at-clocksDiffer.Milliseconds()
	})
	return n
}

// clocksDiffer exceeds the tolerated skew between nodes.
const clocksDiffer = 10 * time.Minute
