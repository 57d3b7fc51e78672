package loyalty

import (
	"context"
	"encoding/binary"
	"errors"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Two nodes may settle one order during a leader change. Each entry carries the sequence up to
// which earlier entries were read; the shard rejects it if another was written since
// (shard.FlagPast), and the order is settled again.

// errEarningsConflict means that the card's earnings changed after they were read.
var errEarningsConflict = errors.New("the card's earned points have changed")

// reasonCanceled is stored in ledger entries and compared by readEarned. Do not reword it.
const reasonCanceled = "the order was cancelled"

// retryOnConflict reruns settle after errEarningsConflict, once the views have caught up.
func (ly *Loyalty) retryOnConflict(ctx context.Context, c *core.Call, settle func() error) error {
	for range domain.AttemptsMax {
		if err := settle(); !errors.Is(err, errEarningsConflict) {
			return err
		}
		if err := ly.customers.AwaitViews(ctx); err != nil {
			return err
		}
	}
	return core.Fail(c, wire.KeyUnavailable, "The card was modified concurrently; the order will be processed again")
}

// seenOn returns the sequence up to which a card's earnings were read.
func (o *earningOrder) seenOn(g *core.ShardGroup, card *tables.CodeView) uint64 {
	return max(o.seen[g.Index], o.wrote[journal.CodePlace{Slot: card.Slot, Ordinal: card.Ordinal}])
}

func (o *earningOrder) recordWrite(card *tables.CodeView, seq uint64) {
	if o.wrote == nil {
		o.wrote = map[journal.CodePlace]uint64{}
	}
	o.wrote[journal.CodePlace{Slot: card.Slot, Ordinal: card.Ordinal}] = seq
}

// changeEarned writes an earnings entry. A deduction above the balance empties the card and leaves
// a debt.
func (ly *Loyalty) changeEarned(ctx context.Context, c *core.Call, o *earningOrder, by *ruleEarnings, points int64, entry *journal.Earned) error {
	g := ly.core.ShardOf(by.card.Slot)
	key := binary.LittleEndian.AppendUint32([]byte(ly.domain.RedemptionID(entry.Cause)), entry.Rule)
	id := core.Identity{Key: ly.core.KeyHash(by.card.Project, core.OpEarn, string(key)), Fingerprint: ly.core.FingerprintOf(core.OpEarn, key)}
	if by.from != 0 || by.pending.Amount > 0 {
		// Points that cannot be kept pending are credited at once.
		if err := ly.writePending(ctx, c, o, by, points, entry, id); !errors.Is(err, errPendingFull) {
			return err
		}
	}
	for range domain.AttemptsMax {
		q := shard.Balance{Ordinal: by.card.Ordinal, Project: by.card.Project, Amount: points, Until: by.until}
		if points < 0 {
			shortfall, err := ly.debit(ctx, c, &by.card, -points, &q)
			if err == nil {
				entry.Expired, err = ly.expiredUnspent(ctx, by, shortfall)
			}
			if err != nil {
				return err
			}
			q.Debt, entry.ExpiredAt = shortfall-entry.Expired, by.until
		}
		q.Details = ly.detailsOfEarned(o, points, entry)
		reply, err := ly.domain.ProposeChange(ctx, c, g, nil, func(index uint64) []byte {
			return shard.AppendBalance(ly.commandSeen(c, journal.KindBalance, by.card.Slot, id, index, o.seenOn(g, &by.card)), &q)
		})
		switch {
		case err != nil:
			return err
		case reply.Outcome == coupon.OK:
			o.recordWrite(&by.card, reply.Seq)
			return nil
		case reply.Outcome == coupon.LookAgain:
			return errEarningsConflict
		case reply.Outcome == coupon.NotFound: // the card is deleted
			return nil
		case points >= 0 || reply.Outcome != coupon.InvalidAmount && reply.Outcome != coupon.LockedBySession:
			return core.Declined(c, reply.Outcome, "")
		}
	}
	return core.Fail(c, wire.KeyUnavailable, "The balance was modified concurrently; the points will be deducted later")
}

// freeUpPoints returns a card's deductible points. If they fall short of wanted, it releases the card's
// reservations and then draws on the holder's other cards.
func (ly *Loyalty) freeUpPoints(ctx context.Context, c *core.Call, card *tables.CodeView, wanted int64) (int64, error) {
	var l shard.Look
	look := func() int64 {
		ly.core.ShardOf(card.Slot).State.Look(&shard.Query{Project: card.Project, ByPlace: true, Slot: card.Slot, Ordinal: card.Ordinal, Clock: ly.core.Clock.UnixMilli()}, &l)
		return max(l.View.Balance-l.View.ReservedBalance, 0)
	}
	if free := look(); free >= wanted {
		return free, nil
	}
	if l.View.ReservedBalance > 0 { // reservations must not protect unearned points
		if err := ly.redemption.ReleaseCard(ctx, c, &l.View); err != nil {
			return 0, err
		}
		if free := look(); free >= wanted {
			return free, nil
		}
	}
	err := ly.redemption.GatherPoints(ctx, c, &l.View, wanted)
	return look(), err
}

// commandSeen begins a command that rests on what was earned up to a record.
func (ly *Loyalty) commandSeen(c *core.Call, kind journal.Kind, slot uint16, id core.Identity, index, seen uint64) []byte {
	h := ly.core.Header(c, kind, slot, id, index)
	h.Flags, h.Seen = h.Flags|shard.FlagPast, seen
	return core.StartCommand(&h)
}

func (ly *Loyalty) detailsOfEarned(o *earningOrder, points int64, entry *journal.Earned) (d []byte) {
	numbered := o.HasSourceID()
	if numbered {
		d = journal.AppendDetail(d, journal.TagOrderSource, o.Name)
	}
	if !o.counts {
		d = journal.AppendDetail(d, journal.TagReason, []byte(reasonCanceled))
	} else if points <= 0 {
		d = journal.AppendDetail(d, journal.TagReason, []byte("a part of the order came back"))
	}
	d = journal.AppendDetail(d, journal.TagOrderID, []byte(ly.core.Secret.FormatID(coupon.PrefixOrder, o.ID)))
	if !numbered {
		d = journal.AppendDetail(d, journal.TagOrderName, o.Name)
	}
	return journal.AppendEarned(d, entry)
}
