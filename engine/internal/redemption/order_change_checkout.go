package redemption

import (
	"context"
	"errors"
	"fmt"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orderstate"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// changeCheckout redeems the codes of a changed order in place of its current redemptions.
type changeCheckout struct{ *Checkout }

// newCheckout builds the redemption request for the changed order. The caller must release it.
func (rep *replacement) newCheckout(e *Service, c *core.Call) (changeCheckout, error) {
	req := &wire.RedeemRequest{Order: rep.target, Redeemables: rep.redeemables(e), Session: rep.req.Session, TrackingID: rep.req.TrackingID, Metadata: rep.req.Metadata, Sold: rep.req.Sold}
	if customerID := rep.customer(e); customerID != (coupon.ID{}) {
		req.Customer = &wire.Customer{ID: e.domain.CustomerID(customerID)}
	}
	for i := range req.Redeemables {
		if req.Redeemables[i].Reward != (wire.RewardUse{}) {
			return changeCheckout{}, core.Field(c, wire.KeyNotSupported, fmt.Sprintf("redeemables[%d].reward", i), "An order change cannot spend more points. To keep a payment with points, name its card without reward")
		}
	}
	ch := changeCheckout{e.NewCheckout(c, req)}
	ch.replaces, ch.id, ch.readOnly = rep, rep.id, rep.req.Dry
	ch.Confirmed, ch.priorOrder.cached = true, true // by ChangeOrder
	if err := ch.begin(); err != nil {
		ch.Release()
		return changeCheckout{}, err
	}
	return ch, nil
}

func (ch changeCheckout) begin() error {
	ch.UseView(ch.Service.core.Catalog.View())
	if err := ch.checkOfflineSale(); err != nil {
		return err
	}
	if err := ch.enableAutomatic(); err != nil {
		return err
	}
	if err := ch.resolveCodes(); err != nil {
		return err
	}
	if ch.Group != nil && ch.Group != ch.replaces.group {
		return core.Field(ch.Call, wire.KeyNotSupported, "redeemables", "is on a different shard than the order's redemptions; stacking across shards is not supported")
	}
	ch.Group = ch.replaces.group
	if err := ch.resolveCustomer(); err != nil {
		return err
	}
	ch.encodeOrder()
	ch.prepareQueries()
	return errors.Join(ch.checkSchemas(), ch.checkStoredSize())
}

// evaluateOrder prices the changed order. A decline is returned as an error.
func (ch changeCheckout) evaluateOrder(ctx context.Context) error {
	if len(ch.Codes) == 0 && !ch.automatic.enabled {
		ch.Now = max(ch.Service.core.Clock.UnixMilli(), ch.Group.State.Now())
		ch.setEvaluation(NewEvaluation(&ch.Input))
		if outcome := ch.Evaluation.Price(); outcome != coupon.OK {
			return core.Declined(ch.Call, outcome, "")
		}
		return nil
	}
	reply, done, err := ch.decide(ctx, ch)
	if !done && len(ch.Evaluation.chosen) == 0 && ch.replaces.sale == nil { // every code of an offline sale is over its limit
		return ch.replaces.composeSale(ch.Service, ch.Call)
	}
	return ch.declineError(&reply, err)
}

// Attempt loads and evaluates the codes once, without the order's current usage.
func (ch changeCheckout) Attempt(ctx context.Context) (Action, error) {
	if err := ch.load(ctx); err != nil {
		return 0, err
	}
	if err := ch.checkLoaded(ctx); err != nil {
		return 0, err
	}
	if err := reloadIf(ch.checkPINs(ctx)); err != nil {
		return 0, err
	}
	ch.excludeReplacedUsage()
	if err := ch.evaluateInput(ctx); err != nil {
		return 0, err
	}
	return ch.conclude(ctx)
}

// Command encodes the rollback of the old redemptions and the new ones as a single command.
func (ch changeCheckout) Command() ([]byte, error) {
	x := ch.replaces
	q, err := ch.commandBody()
	if err != nil {
		return nil, err
	}
	h := ch.commandHeader(q)
	h.Kind, h.Seen = shard.KindReplace, x.journalPos
	h.Flags |= x.guard
	if x.order.HasSourceID() {
		h.Flags |= shard.FlagOrder // indexes the result by order
	}
	body, err := x.command(ch.Call, q)
	if err != nil {
		return nil, err
	}
	return ch.setCommand(shard.AppendReplace(shard.AppendHeader(ch.buf.command[:0], &h), body))
}

func (rep *replacement) command(c *core.Call, q *shard.Order) (*shard.Replace, error) {
	out := &shard.Replace{Order: *q, BackUntil: rep.until, Sale: rep.sale, SaleSlot: rep.slot}
	for i := range rep.previous {
		rollback := shard.Rollback{Redemption: rep.previous[i].rec.ID, Project: rep.project.Ordinal, Amount: shard.RollbackAll,
			Details: shard.AppendDetail(nil, shard.TagReason, []byte("order changed"))}
		if err := orderstate.AttachArchived(rep.group, &rollback); err != nil {
			return nil, domain.HistoryError(c, err)
		}
		out.Was = append(out.Was, rollback)
	}
	for _, s := range rep.empty {
		named, err := orderstate.NameEmptySelection(rep.group, s.Parent)
		if err != nil {
			return nil, domain.HistoryError(c, err)
		}
		out.Empty = append(out.Empty, named)
	}
	return out, nil
}
