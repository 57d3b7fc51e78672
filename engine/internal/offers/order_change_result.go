package offers

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// This file computes the amounts due for a change and links old redemption IDs to new ones. Shops
// store the old IDs, so rollbacks and returns follow these links.

// amountsDue are the amounts that the customer and their gift cards owe after a change. Negative values
// are refunds.
type amountsDue struct {
	difference, credits int64
	back                int64 // the part caused by earlier rollbacks
	spent               int64 // from sold gift cards that are cancelled
}

// due compares the evaluated order with what was paid for it.
func (rep *replacement) due(ev *Evaluation) amountsDue {
	d := amountsDue{ev.stack.Result().TotalAmount - rep.paid, -rep.cardsPaid, rep.rolledBackAmount, rep.spent}
	for _, p := range ev.chosen {
		d.credits += p.use.Gift
	}
	return d
}

func (d amountsDue) fill(out *wire.RedeemResponse) {
	out.DifferenceDue, out.CreditsDue = wire.Some(d.difference), wire.Some(d.credits)
	if d.back > 0 {
		out.RolledBackDue = wire.Some(d.back)
	}
	if d.spent > 0 {
		out.SpentOfCards = wire.Some(d.spent)
	}
}

func (d amountsDue) append(details []byte) []byte {
	b := binary.AppendVarint(binary.AppendVarint(nil, d.difference), d.credits)
	return shard.AppendDetail(details, shard.TagDue, binary.AppendVarint(binary.AppendVarint(b, d.back), d.spent))
}

func duesOf(rec *shard.Record) (d amountsDue, ok bool) {
	b := shard.DetailOf(rec.Details, shard.TagDue)
	difference, n := binary.Varint(b)
	if n <= 0 {
		return d, false
	}
	credits, m := binary.Varint(b[n:])
	if m <= 0 {
		return d, false
	}
	back, k := binary.Varint(b[n+m:])
	spent, _ := binary.Varint(b[n+m+max(k, 0):])
	return amountsDue{difference, credits, back, spent}, true
}

// IsChange reports whether rec was written by an order change.
func IsChange(rec *shard.Record) bool {
	_, due := duesOf(rec)
	return due || rec.IsChanged()
}

// checkDifferenceDue rejects a change whose cost differs from the request's difference_due.
func (rep *replacement) checkDifferenceDue(c *core.Call, ev *Evaluation) error {
	want, ok := rep.req.DifferenceDue.Get()
	if got := rep.due(ev).difference; ok && got != want {
		return core.Field(c, wire.KeyOutdatedCopy, "difference_due", fmt.Sprintf("is now %d: nothing was changed", got))
	}
	return nil
}

// withChange appends a change's reason, amounts due and order name to the parent's details.
func (ev *Evaluation) withChange(details []byte) []byte {
	if ev.replaces == nil {
		return details
	}
	details = shard.AppendDetail(details, shard.TagReason, []byte(ev.replaces.req.Reason))
	ev.buf.details = ev.withOrderName(ev.replaces.due(ev).append(details))
	return ev.buf.details
}

// withOrderName identifies a changed order that has no source ID.
func (in *input) withOrderName(details []byte) []byte {
	if in.replaces == nil || in.replaces.order.HasSourceID() {
		return details
	}
	return shard.AppendDetail(details, shard.TagOrderName, in.replaces.order.Name)
}

// renderOrderChange renders a change from its records.
func (svc *Offers) renderOrderChange(ctx context.Context, c *core.Call, g *core.ShardGroup, rec *shard.Record, replayed bool, out *wire.RedeemResponse) error {
	s, err := readStoredOrder(nil, g, rec)
	if err == nil {
		err = svc.renderStackedRedemption(nil, out, c, g, s, replayed)
	}
	if err != nil {
		return core.AsWire(c, err)
	}
	d, ok := duesOf(rec)
	if !ok {
		return HistoryError(c, nil)
	}
	d.fill(out)
	restoreOriginalResponse(out)
	if out.Order != nil {
		out.Order.Debts = svc.debtsAfter(ctx, g, rec.Seq)
		if out.Order.Notice, err = svc.changeNotice(g, rec); err != nil {
			return HistoryError(c, err)
		}
	}
	out.Inapplicable, out.Skipped, err = svc.decodeOmitted(c, rec)
	return err
}

// replacementsMax bounds the chain of changes that is followed.
const replacementsMax = 1 << 12

// currentRedemption returns the redemption that currently replaces id. The chain ends where its code left the
// order.
func currentRedemption(g *core.ShardGroup, id coupon.ID) (coupon.ID, error) {
	return followReplacements(g, id, false)
}

// currentSale is like currentRedemption, but follows the order even after the code left it.
func currentSale(g *core.ShardGroup, id coupon.ID) (coupon.ID, error) {
	return followReplacements(g, id, true)
}

func followReplacements(g *core.ShardGroup, id coupon.ID, followOrder bool) (coupon.ID, error) {
	for range replacementsMax {
		next, err := nextReplacement(g, id, followOrder)
		if err != nil || next == (coupon.ID{}) {
			return id, err
		}
		id = next
	}
	return id, nil
}

func nextReplacement(g *core.ShardGroup, id coupon.ID, followOrder bool) (next coupon.ID, err error) {
	var red, back shard.Record
	if ok, err := Event(g, id, &red); !ok {
		return next, err
	}
	whole := red.Kind == shard.KindOrder
	if whole {
		codes := shard.Children(nil, &red)
		if len(codes) == 0 {
			return next, nil
		}
		for _, code := range codes { // all active children were replaced together
			if ok, err := Event(g, code, &red); !ok {
				return next, errors.Join(node.ErrHistory, err)
			}
			if by, err := replacedBy(g, &red, &back); err != nil || by.By != (coupon.ID{}) {
				return by.By, err
			}
		}
		return next, nil
	}
	if red.Kind != shard.KindRedeem {
		return next, nil
	}
	by, err := replacedBy(g, &red, &back)
	switch {
	case !followOrder || by.Next != (coupon.ID{}) || err != nil:
		return by.Next, err
	case by.By == (coupon.ID{}) && back.Flags&shard.RecordEnd != 0 && red.Flags&shard.RecordChild != 0:
		return nextReplacement(g, red.Ref, true) // rolled back alone; follow its siblings
	}
	return by.By, nil
}

func replacedBy(g *core.ShardGroup, red, back *shard.Record) (by shard.Replaced, err error) {
	if found, err := NewestRollback(g, red, back); !found {
		return by, err
	}
	by, _ = back.Replaced()
	return by, nil
}

// OriginalRedemption returns the original redemption that red descends from, and its time.
func OriginalRedemption(g *core.ShardGroup, red *shard.Record) (id coupon.ID, since int64, err error) {
	id, since = red.ID, red.Stamp
	for from := red.GoesOnFrom(); from != (coupon.ID{}); {
		var rec shard.Record
		if ok, err := Event(g, from, &rec); !ok {
			return id, since, errors.Join(node.ErrHistory, err)
		}
		id, since, from = rec.ID, rec.Stamp, rec.GoesOnFrom()
	}
	return id, since, nil
}
