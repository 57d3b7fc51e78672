package loyalty

import (
	"context"
	"encoding/binary"
	"errors"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Two nodes may settle one order during a leader change. Each entry carries the sequence up to
// which earlier entries were read; the shard rejects it if another was written since
// (shard.FlagPast), and the order is settled again.

// errEarnedMeanwhile means that the card's earnings changed after they were read.
var errEarnedMeanwhile = errors.New("the card's earned points have changed")

// reasonCanceled is stored in ledger entries and compared by readEarned. Do not reword it.
const reasonCanceled = "the order was cancelled"

// again reruns settle after errEarnedMeanwhile, once the views have caught up.
func (e *Loyalty) again(ctx context.Context, c *core.Call, settle func() error) error {
	for range offers.AttemptsMax {
		if err := settle(); !errors.Is(err, errEarnedMeanwhile) {
			return err
		}
		if err := e.offers.AwaitViews(ctx); err != nil {
			return err
		}
	}
	return core.Fail(c, wire.KeyUnavailable, "The card was modified concurrently; the order will be processed again")
}

// seenOn returns the sequence up to which a card's earnings were read.
func (o *earningOrder) seenOn(g *core.ShardGroup, card *shard.CodeView) uint64 {
	return max(o.seen[g.Index], o.wrote[shard.CodePlace{Slot: card.Slot, Ordinal: card.Ordinal}])
}

func (o *earningOrder) note(card *shard.CodeView, seq uint64) {
	if o.wrote == nil {
		o.wrote = map[shard.CodePlace]uint64{}
	}
	o.wrote[shard.CodePlace{Slot: card.Slot, Ordinal: card.Ordinal}] = seq
}

// changeEarned writes an earnings entry. A deduction above the balance empties the card and leaves
// a debt.
func (e *Loyalty) changeEarned(ctx context.Context, c *core.Call, o *earningOrder, by *earnedBy, points int64, entry *shard.Earned) error {
	g := e.core.ShardOf(by.card.Slot)
	key := binary.LittleEndian.AppendUint32([]byte(e.offers.RedemptionID(entry.Cause)), entry.Rule)
	id := core.Identity{Key: e.core.KeyHash(by.card.Project, core.OpEarn, string(key)), Fingerprint: e.core.FingerprintOf(core.OpEarn, key)}
	if by.from != 0 || by.waits.Amount > 0 {
		return e.changeWaiting(ctx, c, o, by, points, entry, id)
	}
	for range offers.AttemptsMax {
		q := shard.Balance{Ordinal: by.card.Ordinal, Project: by.card.Project, Amount: points, Until: by.until}
		if points < 0 {
			shortfall, err := e.debit(ctx, c, &by.card, -points, &q)
			if err == nil {
				entry.Expired, err = e.expiredUnspent(ctx, by, shortfall)
			}
			if err != nil {
				return err
			}
			q.Debt, entry.ExpiredAt = shortfall-entry.Expired, by.until
		}
		q.Details = e.detailsOfEarned(o, points, entry)
		reply, err := e.offers.ProposeChange(ctx, c, g, nil, func(index uint64) []byte {
			return shard.AppendBalance(e.commandSeen(c, shard.KindBalance, by.card.Slot, id, index, o.seenOn(g, &by.card)), &q)
		})
		switch {
		case err != nil:
			return err
		case reply.Outcome == coupon.OK:
			o.note(&by.card, reply.Seq)
			return nil
		case reply.Outcome == coupon.LookAgain:
			return errEarnedMeanwhile
		case reply.Outcome == coupon.NotFound: // the card is deleted
			return nil
		case points >= 0 || reply.Outcome != coupon.InvalidAmount && reply.Outcome != coupon.LockedBySession:
			return core.Refused(c, reply.Outcome, "")
		}
	}
	return core.Fail(c, wire.KeyUnavailable, "The balance was modified concurrently; the points will be deducted later")
}

// freeOn returns a card's deductible points. If they fall short of wanted, it releases the card's
// reservations and then draws on the holder's other cards.
func (e *Loyalty) freeOn(ctx context.Context, c *core.Call, card *shard.CodeView, wanted int64) (int64, error) {
	var l shard.Look
	look := func() int64 {
		e.core.ShardOf(card.Slot).State.Look(&shard.Query{Project: card.Project, ByPlace: true, Slot: card.Slot, Ordinal: card.Ordinal, Clock: e.core.Clock.UnixMilli()}, &l)
		return max(l.View.Balance-l.View.ReservedBalance, 0)
	}
	if free := look(); free >= wanted {
		return free, nil
	}
	if l.View.ReservedBalance > 0 { // reservations must not protect unearned points
		if err := e.offers.ReleaseCard(ctx, c, &l.View); err != nil {
			return 0, err
		}
		if free := look(); free >= wanted {
			return free, nil
		}
	}
	err := e.offers.GatherPoints(ctx, c, &l.View, wanted)
	return look(), err
}

// commandSeen begins a command that rests on what was earned up to a record.
func (e *Loyalty) commandSeen(c *core.Call, kind shard.Kind, slot uint16, id core.Identity, index, seen uint64) []byte {
	h := e.core.Header(c, kind, slot, id, index)
	h.Flags, h.Seen = h.Flags|shard.FlagPast, seen
	return core.StartCommand(&h)
}

func (e *Loyalty) detailsOfEarned(o *earningOrder, points int64, entry *shard.Earned) (d []byte) {
	numbered := o.IsNumbered()
	if numbered {
		d = shard.AppendDetail(d, shard.TagOrderSource, o.Name)
	}
	if !o.counts {
		d = shard.AppendDetail(d, shard.TagReason, []byte(reasonCanceled))
	} else if points <= 0 {
		d = shard.AppendDetail(d, shard.TagReason, []byte("a part of the order came back"))
	}
	d = shard.AppendDetail(d, shard.TagOrderID, []byte(e.core.Secret.FormatID(coupon.PrefixOrder, o.ID)))
	if !numbered {
		d = shard.AppendDetail(d, shard.TagOrderName, o.Name)
	}
	return shard.AppendEarned(d, entry)
}
