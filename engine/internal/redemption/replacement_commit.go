package redemption

import (
	"context"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// ChangeRecord is what the command of an order change has besides its redemptions.
type ChangeRecord struct {
	Details  []byte      // further fields of the parent record
	Sale     *shard.Sale // the order's own record, or nil
	SaleSlot uint16

	Seen  uint64 // the journal position before the order was read
	Until int64  // the end of the rollback window
	Guard uint16 // see orderstate.Service.OrderGuard
}

// Preview renders the response that Commit would lead to.
func (r *Repricing) Preview(record ChangeRecord, out *wire.RedeemResponse) error {
	r.checkout.replaces.record = record

	return r.checkout.renderDryRun(r.checkout, out)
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
	h := ch.commandHeader(q)
	h.Kind, h.Seen = shard.KindReplace, x.record.Seen
	h.Flags |= x.record.Guard
	if x.Order.HasSourceID() {
		h.Flags |= shard.FlagOrder // indexes the result by order
	}
	body, err := x.command(ch.Call, q)
	if err != nil {
		return nil, err
	}
	return ch.setCommand(shard.AppendReplace(shard.AppendHeader(ch.buf.command[:0], &h), body))
}

func (rep *Replacement) command(c *core.Call, q *shard.Order) (*shard.Replace, error) {
	out := &shard.Replace{Order: *q, BackUntil: rep.record.Until, Sale: rep.record.Sale, SaleSlot: rep.record.SaleSlot}
	for i := range rep.previous {
		rollback := shard.Rollback{Redemption: rep.previous[i].rec.ID, Project: rep.Project.Ordinal, Amount: shard.RollbackAll,
			Details: shard.AppendDetail(nil, shard.TagReason, []byte("order changed"))}
		if err := orderstate.AttachArchived(rep.Group, &rollback); err != nil {
			return nil, domain.HistoryError(c, err)
		}
		out.Was = append(out.Was, rollback)
	}
	for _, s := range rep.empty {
		named, err := orderstate.NameEmptySelection(rep.Group, s.Parent)
		if err != nil {
			return nil, domain.HistoryError(c, err)
		}
		out.Empty = append(out.Empty, named)
	}
	return out, nil
}

// withChange appends the fields of an order change to the parent's details.
func (ev *Evaluation) withChange(details []byte) []byte {
	if ev.replaces == nil {
		return details
	}

	ev.buf.details = ev.withOrderName(append(details, ev.replaces.record.Details...))

	return ev.buf.details
}

// withOrderName identifies a changed order that has no source ID.
func (in *Input) withOrderName(details []byte) []byte {
	if in.replaces == nil || in.replaces.Order.HasSourceID() {
		return details
	}
	return shard.AppendDetail(details, shard.TagOrderName, in.replaces.Order.Name)
}

// RenderRedemptions renders the order and the redemptions of a committed change.
func (rep *Replacement) RenderRedemptions(change *shard.Record, replayed bool, out *wire.RedeemResponse) error {
	stored, err := render.ReadStoredOrder(nil, rep.Group, change)
	if err == nil {
		err = rep.service.renderStackedRedemption(nil, out, rep.call, rep.Group, stored, replayed)
	}

	if err != nil {
		return core.AsWire(rep.call, err)
	}

	restoreOriginalResponse(out)
	out.Inapplicable, out.Skipped, err = rep.service.decodeOmitted(rep.call, change)

	return err
}

// RecordOverLimit records what a committed offline change has granted beyond the limits of its codes.
func (rep *Replacement) RecordOverLimit(ctx context.Context, out *wire.RedeemResponse) error {
	sale := &offlineSale{sourceID: string(rep.Order.Name), redeemables: rep.Request.Redeemables.Value, isChange: true}
	_, err := rep.service.recordOverLimit(ctx, rep.call, sale, out)

	return err
}
