package bulk

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/importer/orders"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A history row writes the order, then one redemption per code. Each step is idempotent, so
// resuming or reuploading adds only what is missing.

func (b *Bulk) historyRow(c *core.Call, row []byte) (r parsedRow, err error) {
	o := new(orders.Order)
	if err := json.Unmarshal(row, o); err != nil {
		return r, core.Fail(c, wire.KeyInvalidPayload, "The order cannot be read: "+err.Error())
	}
	if r.object = o.Number; o.Bad != "" {
		return r, core.Fail(c, wire.KeyInvalidPayload, o.Bad)
	}
	c.Key, r.names = "", orderingKey(o.Number)
	if customer := customerOf(o); customer != nil {
		for _, name := range b.domain.RequestIdentifiers(nil, domain.ProjectOf(c, b.core.Catalog.View()), customer) {
			r.names = append(r.names, name.Hash)
		}
	}
	r.do = func(ctx context.Context, c core.Call) error {
		return b.importOrder(ctx, c, o)
	}
	return r, nil
}

// importOrder writes as much of an order as it can, and returns an error for the rest.
func (b *Bulk) importOrder(ctx context.Context, c core.Call, o *orders.Order) error {
	previous, err := b.orderState.FindOrderBy(ctx, &c, domain.ProjectOf(&c, b.core.Catalog.View()), orderstate.ByNumber, o.Number)
	if err != nil {
		return err
	}

	over, err := b.writeHistoricalOrder(ctx, c, o, previous)
	if !over && err == nil {
		err = b.writeHistoricalCodes(ctx, c, o)
	}

	switch {
	case err != nil:
		return err
	case o.TooLong:
		return core.Fail(&c, wire.KeyInvalidOrder, fmt.Sprintf("The order was imported without its lines, because it has more than %d", coupon.OrderItemsMax))
	case !over && hasOtherLines(previous, o):
		return core.Fail(&c, wire.KeyInvalidOrder, fmt.Sprintf("The order keeps its imported amount of %s, although these lines add up to %s. Correct it with POST /v1/orders",
			wire.Money(previous.Sale.Order, o.Currency), wire.Money(o.Amount, o.Currency)))
	}

	return nil
}

// hasOtherLines reports whether an order that is the sum of its lines was imported with another
// amount and has not been edited since. Then it is split across files, or across the rows of a job
// from a release that did not group them.
func hasOtherLines(stored *orderstate.ShopOrder, o *orders.Order) bool {
	isUnedited := stored.Sale != nil && stored.Sale.ID == stored.ID
	if !isUnedited || len(o.Items) == 0 {
		return false
	}

	var sum int64
	for i := range o.Items {
		sum += o.Items[i].Amount.Value
	}

	return sum == o.Amount && sum != stored.Sale.Order
}

func customerOf(o *orders.Order) *wire.Customer {
	if o.Customer == (wire.Person{}) {
		return nil
	}
	return o.Customer.Customer()
}

// writeHistoricalOrder creates the order. An existing order may have local edits, so only payment or
// cancellation is applied. It returns true if the order was canceled or exchanged, in which case
// the file's codes no longer apply.
func (b *Bulk) writeHistoricalOrder(ctx context.Context, c core.Call, o *orders.Order, previous *orderstate.ShopOrder) (over bool, err error) {
	req := &wire.OrderPut{Order: wire.Order{SourceID: o.Number, Status: o.Status}, Past: wire.Some(true)}
	switch sale := previous.Sale; {
	case sale == nil || !previous.IsPast(): // PutOrder rejects the latter
		req.Currency, req.Amount, req.DiscountAmount, req.Items = o.Currency, wire.Some(o.Amount), wire.Some(o.Discount), o.Items
		req.Customer, req.CreatedAt = customerOf(o), wire.Some(o.Placed)
	case sale.IsCancelled():
		return true, nil
	case o.Status == wire.OrderCreated, o.Status != wire.OrderCanceled && sale.Counted().Orders > 0:
		return previous.WasChanged(), nil
	}
	if _, err = b.orders.PutOrder(ctx, c, req); errors.Is(err, core.ErrDryRun) {
		err = nil
	}
	return o.Status == wire.OrderCanceled || previous.WasChanged(), err
}

// writeHistoricalCodes records a redemption per known code and lists unknown codes in its error.
func (b *Bulk) writeHistoricalCodes(ctx context.Context, c core.Call, o *orders.Order) error {
	var known []historicalCode
	var unknown []string
	var l shard.Look
	for _, code := range o.Codes {
		ref := b.domain.Resolve(domain.ProjectOf(&c, b.core.Catalog.View()), code.Code, nil)
		if err := ref.Lookup(&l); err != nil {
			return core.AsWire(&c, err)
		}
		switch {
		case !l.View.Found:
			unknown = append(unknown, fmt.Sprintf("%q", code.Code))
		case !l.View.IsGift:
			known = append(known, historicalCode{use: wire.Redeemable{Object: wire.ObjectVoucher, ID: code.Code}, off: code.Amount})
		case o.Refunded > 0 || o.Unclear && code.Points == 0: // the amount refunded to the card is unknown
		case l.View.InPoints() && code.Points > 0:
			known = append(known, historicalCode{use: wire.Redeemable{Object: wire.ObjectVoucher, ID: code.Code, Reward: wire.RewardUse{Points: wire.Some(code.Points)}}})
		case !l.View.InPoints() && code.Amount > 0:
			known = append(known, historicalCode{use: wire.Redeemable{Object: wire.ObjectVoucher, ID: code.Code, Gift: wire.GiftUse{Credits: wire.Some(code.Amount)}}})
		}
	}
	order := redeemedOrder(o, known)
	for i := 0; i < len(known) && !core.CallerState(&c.Caller).DryRun; i++ {
		order.DiscountAmount = wire.Some(min(known[i].off, order.Amount.Value))
		req := &wire.RedeemRequest{Redeemables: []wire.Redeemable{known[i].use}, Order: &order, Customer: customerOf(o), Past: true, CreatedAt: o.Placed}
		if err := b.redemption.Redeem(ctx, c, req, new(wire.RedeemResponse)); err != nil {
			return err
		}
	}
	if len(unknown) == 0 {
		return nil
	}
	return core.Fail(&c, wire.KeyNotFound, "The order was imported without the unknown code "+strings.Join(unknown, ", ")+
		". To count its use, import the code and upload the file again")
}

type historicalCode struct {
	use wire.Redeemable
	off int64 // discount amount
}

// redeemedOrder returns the order from which returns are computed. It subtracts other discounts,
// cards and refunds, so the refundable amount never exceeds the customer's net payment.
func redeemedOrder(o *orders.Order, known []historicalCode) wire.Order {
	order := wire.Order{SourceID: o.Number, Currency: o.Currency, Amount: wire.Some[int64](0)}
	if o.Unclear {
		return order
	}
	amount := o.Amount - o.Discount - o.Refunded
	for _, code := range o.Codes {
		if code.Card {
			amount -= code.Amount
		}
	}
	for _, code := range known {
		amount += code.off + code.use.Gift.Credits.Value
	}
	// after a refund the remaining items are unknown
	if order.Amount = wire.Some(amount); o.Refunded == 0 {
		order.Items = o.Items
	}
	return order
}
