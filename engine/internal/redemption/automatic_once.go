package redemption

import (
	"cmp"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orderstate"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Selection happens once per order, until a rollback. The order therefore scopes the idempotency key,
// and a request under any other key replays, or adds only the codes that are not on the order yet.
// The command carries shard.FlagPaid, so of two concurrent first requests one is evaluated again.

// redeemedOffers lists the discounts that earlier requests put on the order.
type redeemedOffers struct {
	named     []string // as this request names them
	campaigns []uint32
}

// automaticIdentity is identifyRedemption for a request with automatic promotions.
func (svc *Service) automaticIdentity(c *core.Call) core.Identity {
	id := svc.core.Identify(c, core.OpRedeem, 0)
	id.Flags |= shard.FlagOrder

	return id
}

func (ld *loader) orderAnchor() anchor {
	name := ld.Service.core.Secret.Hash(ld.Project.ID, coupon.DomainOrder, ld.orderSourceID())

	return ld.Service.anchorIn(ld.Group, name, ld.id.Key)
}

// loadOrderReceipt looks for the key's receipt at the order's anchor, in memory and in the archive.
func (ld *loader) loadOrderReceipt(ctx context.Context) error {
	ld.automatic.replays = false

	found, err := ld.Group.Receipt(ld.anchor.keyRef(ld.id.Key), &ld.buf.receipt)
	if err := cmp.Or(ld.anchor.err, err); err != nil {
		return domain.HistoryError(ld.Call, err)
	}

	if found {
		ld.receipt = &ld.buf.receipt
	}

	return ld.loadPointsReceipt(ctx)
}

// loadSelection adapts the request to what the order already has. It returns errReload if that
// changes the codes to load, and sets the receipt if the request has nothing to add.
func (ld *loader) loadSelection(ctx context.Context) error {
	order, err := ld.selectionOrder(ctx)
	if err != nil {
		return err
	}

	selection, err := order.Selection()
	if err != nil {
		return domain.HistoryError(ld.Call, err)
	}

	onOrder, err := ld.redeemedOn(order)
	if err != nil {
		return domain.HistoryError(ld.Call, err)
	}

	mode := &ld.automatic

	sameOffers := slices.Equal(onOrder.named, mode.onOrder.named) && slices.Equal(onOrder.campaigns, mode.onOrder.campaigns)
	if !sameOffers || mode.selects != (selection == nil) {
		mode.onOrder, mode.selects = onOrder, selection == nil

		if err := ld.resolveCodes(); err != nil {
			return err
		}
		ld.queryCodes()

		return errReload
	}

	if selection == nil || ld.quote {
		return nil
	}

	return ld.findRepeated(order, &selection.Rec)
}

// selectionOrder returns the request's order, which is empty if it is new.
func (ld *loader) selectionOrder(ctx context.Context) (order *orderstate.ShopOrder, err error) {
	order = ld.paid.order

	if !ld.paid.orderRead && !ld.quote && !wire.Unnamed(ld.req.Order.SourceID) {
		if order, err = ld.loadOrderRedemptions(ctx); err != nil {
			return nil, err
		}
	}

	switch {
	case order != nil && ld.canSeeOrder(order):
		return order, nil
	case order != nil && !ld.quote:
		return nil, core.Declined(ld.Call, coupon.KeyConflict, "")
	}

	return new(orderstate.ShopOrder), nil
}

// redeemedOn lists the order's active discounts.
func (ld *loader) redeemedOn(order *orderstate.ShopOrder) (found redeemedOffers, err error) {
	if len(order.Redemptions) == 0 {
		return found, nil
	}

	type place struct {
		slot    uint16
		ordinal uint32
	}

	active := map[place]bool{}

	err = order.EachCode(func(red *shard.Record, _ int64, isActive bool) error {
		if isActive && red.Flags&shard.RecordIsGift == 0 {
			active[place{red.ID.Slot, red.Ordinal}] = true
			found.campaigns = append(found.campaigns, red.Campaign)
		}

		return nil
	})

	var look shard.Look

	for i := range ld.expanded {
		ref := ld.Service.refOf(ld.Project, &ld.expanded[i], nil)
		ref.Lookup(&look)

		if ref.Known && look.View.Found && active[place{look.View.Slot, look.View.Ordinal}] {
			found.named = append(found.named, ld.expanded[i].ID)
		}
	}

	return found, err
}

// withoutRedeemed returns the redeemables that are not on the order yet.
func (m *automaticMode) withoutRedeemed(requested []wire.Redeemable) []wire.Redeemable {
	if len(m.onOrder.named) == 0 {
		return requested
	}

	return slices.DeleteFunc(slices.Clone(requested), func(r wire.Redeemable) bool { return slices.Contains(m.onOrder.named, r.ID) })
}

// findRepeated sets the receipt if the request repeats an earlier one on the order, or names nothing
// new. A capture is never taken for a repetition, since two parcels can cost the same.
func (ld *loader) findRepeated(order *orderstate.ShopOrder, selection *shard.Record) error {
	isCapture := !ld.session.name.IsZero() && ld.Group.State.MultiCaptureUntil(ld.session.name) > ld.Now

	for i := len(order.Redemptions) - 1; i >= 0 && !isCapture; i-- {
		rec := &order.Redemptions[i].Rec
		if rec.Kind != shard.KindOrder || rec.Fingerprint != ld.id.Fingerprint {
			continue
		}

		current, err := CurrentSale(ld.Group, rec.ID)
		if err != nil {
			return domain.HistoryError(ld.Call, err)
		}

		active, err := allActive(ld.Group, current)
		if err != nil {
			return domain.HistoryError(ld.Call, err)
		}

		if active {
			return ld.repeat(rec, true)
		}
	}

	if len(ld.Codes) > 0 {
		return nil
	}

	cart := NewEvaluation(&ld.Input)
	defer cart.Release()

	return ld.repeat(selection, orderstate.OrderAmount(cart.Order) == selection.Order)
}

// repeat makes rec the request's receipt, unless it is for another cart or customer.
func (ld *loader) repeat(rec *shard.Record, sameAmount bool) error {
	if !sameAmount || !ld.sameCustomer(rec) {
		return ld.errKeyConflict(rec, "")
	}

	ld.receipt, ld.automatic.replays = rec, true

	return nil
}
