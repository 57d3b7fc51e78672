package redemption

import (
	"context"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/coupon/ordersize"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// ChangeRecord is what the command of an order change has besides its redemptions.
type ChangeRecord struct {
	Body    *shard.Replace // without its Order
	Details []byte         // further fields of the parent record

	Seen uint64 // the journal position before the order was read
}

// Preview renders the response that Commit would lead to.
func (r *Repricing) Preview(ctx context.Context, record ChangeRecord, out *wire.RedeemResponse) error {
	r.checkout.replaces.record = record

	return r.checkout.renderDryRun(ctx, r.checkout, out)
}

// Commit proposes the change. A decline is an error. If done is false, the order must be reloaded.
func (r *Repricing) Commit(ctx context.Context, record ChangeRecord) (reply shard.Reply, done bool, err error) {
	ch := r.checkout
	ch.replaces.record = record

	if reply, err = ch.propose(ctx, ch); err != nil {
		return reply, true, err
	}

	if reply.Outcome == coupon.InvalidRollback || len(ch.Codes) == 0 && isRequestOutcome(reply.Outcome) {
		return reply, true, core.Declined(ch.Call, reply.Outcome, "")
	}

	if done, err := ch.settle(ctx, &reply); !done || err != nil {
		return reply, done, err
	}

	return reply, true, ch.declineError(&reply, nil)
}

// Command encodes the rollback of the old redemptions and the new ones as a single command.
func (ch changeCheckout) Command() ([]byte, error) {
	x := ch.replaces
	q, err := ch.commandBody()
	if err != nil {
		return nil, err
	}
	if n := len(q.Parts); n > ordersize.RedemptionsMax {
		return nil, core.Field(ch.Call, wire.KeyInvalidPayload, "order.items", fmt.Sprintf(
			"would give the order %d redemptions; the limit is %d. Place a new order instead",
			n, ordersize.RedemptionsMax))
	}
	h := ch.commandHeader(q)
	h.Kind, h.Seen = journal.KindReplace, x.record.Seen
	h.Flags |= shard.FlagOrderGuard
	if x.Order.HasSourceID() {
		h.Flags |= shard.FlagOrder // indexes the result by order
	}
	body := x.record.Body
	body.Order = *q

	return ch.setCommand(shard.AppendReplace(shard.AppendHeader(ch.buf.command[:0], &h), body))
}

// withChange appends the fields of an order change to the parent's details.
func (b *commandBuilder) withChange(details []byte) []byte {
	if b.replaces == nil {
		return details
	}

	b.scratch.details = b.withOrderName(append(details, b.replaces.record.Details...))

	return b.scratch.details
}

// withOrderName identifies a changed order that has no source ID.
func (in *requestState) withOrderName(details []byte) []byte {
	if in.replaces == nil || in.replaces.Order.HasSourceID() {
		return details
	}
	return journal.AppendDetail(details, journal.TagOrderName, in.replaces.Order.Name)
}

// RenderChange renders the order and the redemptions of a committed change.
func (svc *Service) RenderChange(c *core.Call, g *core.ShardGroup, change *journal.Record, replayed bool, out *wire.RedeemResponse) error {
	stored, err := render.ReadStoredOrder(nil, g, change)
	if err == nil {
		err = svc.renderStackedRedemption(nil, out, c, g, stored, replayed)
	}

	if err != nil {
		return core.AsWire(c, err)
	}

	restoreOriginalResponse(out)
	out.Inapplicable, out.Skipped, err = svc.decodeOmitted(c, change)

	return err
}

// RecordOverLimit records what a committed offline change has granted beyond the limits of its codes.
func (svc *Service) RecordOverLimit(ctx context.Context, c *core.Call, order []byte, req *wire.OrderChange, out *wire.RedeemResponse) error {
	sale := &offlineSale{sourceID: string(order), redeemables: req.Redeemables.Value, isChange: true}

	id, _ := svc.core.Secret.ParseID(coupon.PrefixRedemption, out.Parent.ID) // RenderChange has formatted it

	var change journal.Record
	if found, err := domain.Event(svc.core.ShardOf(id.Slot), id, &change); !found {
		return core.AfterCommit(c, domain.HistoryError(c, err))
	}

	sale.excess = orderstate.RestateExcess(nil, &change)
	_, err := svc.recordOverLimit(ctx, c, sale, out)

	return err
}
