package redemption

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// due compares the evaluated order with what was paid for it.
func (rep *replacement) due(ev *Evaluation) orderstate.AmountsDue {
	d := orderstate.AmountsDue{Difference: ev.Stack.Result().TotalAmount - rep.paid, Credits: -rep.cardsPaid, Back: rep.rolledBackAmount, Spent: rep.spent}
	for _, p := range ev.chosen {
		if !p.paysWithPoints() {
			d.Credits += p.use.Gift
		}
	}
	d.Uncaptured = max(min(d.Difference, min(rep.uncaptured, rep.reserved)-max(d.Credits, 0)), 0)
	d.Difference -= d.Uncaptured
	return d
}

// checkDifferenceDue rejects a change whose cost differs from the request's difference_due.
func (rep *replacement) checkDifferenceDue(c *core.Call, ev *Evaluation) error {
	want, ok := rep.req.DifferenceDue.Get()
	if got := rep.due(ev).Difference; ok && got != want {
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
	due := ev.replaces.due(ev)
	if ev.replaces.reserved > 0 {
		details = shard.AppendDetail(details, shard.TagUncaptured, binary.AppendUvarint(nil, uint64(due.Uncaptured)))
	}
	if ev.replaces.recordsPayment {
		details = orderstate.PaymentAfterChange(ev.Stack.Result(), due.Uncaptured).Append(details)
	}
	ev.buf.details = ev.withOrderName(due.Append(details))
	return ev.buf.details
}

// withOrderName identifies a changed order that has no source ID.
func (in *Input) withOrderName(details []byte) []byte {
	if in.replaces == nil || in.replaces.order.HasSourceID() {
		return details
	}
	return shard.AppendDetail(details, shard.TagOrderName, in.replaces.order.Name)
}

// renderOrderChange renders a change from its records.
func (svc *Service) renderOrderChange(ctx context.Context, c *core.Call, g *core.ShardGroup, rec *shard.Record, replayed bool, out *wire.RedeemResponse) error {
	s, err := render.ReadStoredOrder(nil, g, rec)
	if err == nil {
		err = svc.renderStackedRedemption(nil, out, c, g, s, replayed)
	}
	if err != nil {
		return core.AsWire(c, err)
	}
	d, ok := orderstate.DuesOf(rec)
	if !ok {
		return domain.HistoryError(c, nil)
	}
	d.Fill(out)
	restoreOriginalResponse(out)
	if out.Order != nil {
		out.Order.Debts = svc.domain.DebtsAfter(ctx, g, rec.Project, rec.Seq)
		if out.Order.Notice, err = svc.orderState.ChangeNotice(g, rec); err != nil {
			return domain.HistoryError(c, err)
		}
	}
	out.Inapplicable, out.Skipped, err = svc.decodeOmitted(c, rec)
	return err
}

// ReplacementsMax bounds the chain of changes that is followed.
const ReplacementsMax = 1 << 12

// CurrentRedemption returns the redemption that currently replaces id. The chain ends where its code left the
// order.
func CurrentRedemption(g *core.ShardGroup, id coupon.ID) (coupon.ID, error) {
	return followReplacements(g, id, false)
}

// CurrentSale is like CurrentRedemption, but follows the order even after the code left it.
func CurrentSale(g *core.ShardGroup, id coupon.ID) (coupon.ID, error) {
	return followReplacements(g, id, true)
}

func followReplacements(g *core.ShardGroup, id coupon.ID, followOrder bool) (coupon.ID, error) {
	for range ReplacementsMax {
		next, err := orderstate.NextReplacement(g, id, followOrder)
		if err != nil || next == (coupon.ID{}) {
			return id, err
		}
		id = next
	}
	return id, nil
}

// OriginalRedemption returns the original redemption that red descends from, and its time.
func OriginalRedemption(g *core.ShardGroup, red *shard.Record) (id coupon.ID, since int64, err error) {
	id, since = red.ID, red.Stamp
	for from := red.GoesOnFrom(); from != (coupon.ID{}); {
		var rec shard.Record
		if ok, err := domain.Event(g, from, &rec); !ok {
			return id, since, errors.Join(node.ErrHistory, err)
		}
		id, since, from = rec.ID, rec.Stamp, rec.GoesOnFrom()
	}
	return id, since, nil
}
