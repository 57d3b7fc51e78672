package redemption

import (
	"cmp"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Selection happens once per order, until a rollback. The order therefore scopes the idempotency key,
// and a request under any other key replays, or adds only the codes that are not on the order yet.
// The command carries shard.FlagPaid, so of two concurrent first requests one is evaluated again.

// redeemedOffers lists the discounts and cards that earlier requests put on the order.
type redeemedOffers struct {
	named     []string // as this request names them
	campaigns []uint32 // of the discounts

	latest      coupon.ID       // the newest parent of a named one, or zero
	otherAmount *journal.Record // a card's payment that differs from what this request asks of it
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
	ld.endSpeculation()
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

	if selection == nil {
		return ld.checkPayments(&onOrder)
	}

	if err := ld.findRepeated(order); err != nil || mode.replays {
		return err
	}

	return ld.continueSale(order, &selection.Rec, &onOrder)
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

// redeemedOn lists the order's active discounts and payments.
func (ld *loader) redeemedOn(order *orderstate.ShopOrder) (redeemedOffers, error) {
	var found redeemedOffers
	if len(order.Redemptions) == 0 {
		return found, nil
	}

	requested, err := ld.requestedByPlace()
	if err != nil {
		return found, err
	}

	err = order.EachCode(func(red *journal.Record, _ int64, isActive bool) error {
		if !isActive {
			return nil
		}

		isCard := red.Flags&journal.RecordIsGift != 0
		if !isCard {
			found.campaigns = append(found.campaigns, red.Campaign)
		}

		entry := requested[journal.CodePlace{Slot: red.ID.Slot, Ordinal: red.Ordinal}]
		if entry == nil || isCard && ld.isFurtherPayment(entry, red) {
			return nil
		}

		if isFirst := !slices.Contains(found.named, entry.ID); isFirst {
			found.add(entry, red)
		}

		return nil
	})

	return found, err
}

// add lists the redemption that an entry of the request repeats.
func (o *redeemedOffers) add(entry *wire.Redeemable, red *journal.Record) {
	o.named = append(o.named, entry.ID)

	if red.Flags&journal.RecordChild != 0 {
		o.latest = red.Ref
	}

	asked := entry.Gift.Credits.Or(entry.Reward.Points.Or(red.Gift))
	if red.Flags&journal.RecordIsGift != 0 && asked != red.Gift {
		o.otherAmount = red
	}
}

// requestedByPlace returns the request's entries for the codes that exist.
func (ld *loader) requestedByPlace() (map[journal.CodePlace]*wire.Redeemable, error) {
	entries := map[journal.CodePlace]*wire.Redeemable{}

	var look shard.Look

	for i := range ld.expanded {
		ref := ld.Service.refOf(ld.Project, &ld.expanded[i], nil)
		if err := ref.Lookup(&look); err != nil {
			return nil, err
		}

		if ref.Known && look.View.Found {
			entries[journal.CodePlace{Slot: look.View.Slot, Ordinal: look.View.Ordinal}] = &ld.expanded[i]
		}
	}

	return entries, nil
}

// isFurtherPayment reports whether a card that paid red is meant to pay again: for another parcel, or
// for another reward.
func (ld *loader) isFurtherPayment(entry *wire.Redeemable, red *journal.Record) bool {
	if red.Currency != money.Points.Numeric() {
		return ld.isCapture() || ld.session.requested != nil && ld.session.requested.MultiCapture
	}

	_, reward := render.RewardFor(ld.View, red)
	if reward == nil {
		return entry.Reward.ID != ""
	}

	return entry.Reward.ID != reward.ID
}

func (ld *loader) isCapture() bool {
	return !ld.session.name.IsZero() && ld.verified().MultiCaptureUntil(ld.session.name) > ld.Now
}

// checkPayments rejects another amount for a card that has paid, unless the order needed no more. The
// shop would take a success for a charge of that amount.
func (ld *loader) checkPayments(onOrder *redeemedOffers) error {
	if isCovered := ld.paid.Taken >= ld.paid.Amount; onOrder.otherAmount == nil || isCovered {
		return nil
	}

	return ld.errKeyConflict(onOrder.otherAmount, "The card already paid another amount for this order. Send a further payment without automatic_promotions")
}

// withoutRedeemed returns the redeemables that are not on the order yet.
func (m *automaticMode) withoutRedeemed(requested []wire.Redeemable) []wire.Redeemable {
	if len(m.onOrder.named) == 0 {
		return requested
	}

	return slices.DeleteFunc(slices.Clone(requested), func(r wire.Redeemable) bool { return slices.Contains(m.onOrder.named, r.ID) })
}
