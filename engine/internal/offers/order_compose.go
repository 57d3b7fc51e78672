package offers

import (
	"bytes"
	"cmp"
	"errors"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// ComposeSale builds the order record that results from a write.
func (svc *Offers) ComposeSale(c *core.Call, p *catalog.Project, ch *OrderWrite, was *ShopOrder) (*shard.Sale, error) {
	now, customer, err := was.currentState()
	if err != nil {
		return nil, core.AsWire(c, err)
	}
	before, lines, in := now.Metadata, now.Items, now.Currency
	// everything was returned
	if ch.redeemsAgain && len(ch.Req.Items) == 0 && ch.Req.Amount == wire.Some[int64](0) {
		now.Items = nil
	}
	redeemed, err := was.isRedeemed()
	if err != nil {
		return nil, core.AsWire(c, err)
	}
	if err := svc.editOrder(c, p, now, ch.Req, redeemed || isPaid(now.Status)); err != nil {
		return nil, err
	}
	if err := was.checkCurrencyChange(c, in, now.Currency); err != nil {
		return nil, err
	}
	if err := svc.checkChangedMetadata(c, schemaOrder, before, now.Metadata); err != nil {
		return nil, err
	}
	if err := svc.checkOrderSchemas(svc.core.Catalog.View(), c, &wire.Order{Items: newMetadata(ch.Req.Items, lines)}, ""); err != nil {
		return nil, err
	}
	if who := ch.customer.ID; who != (coupon.ID{}) {
		if customer != (coupon.ID{}) && svc.CanonicalCustomerID(customer) != svc.CanonicalCustomerID(who) {
			return nil, core.Field(c, wire.KeyInvalidOrder, "customer", "The order belongs to another customer, "+svc.CustomerID(svc.CanonicalCustomerID(customer)))
		}
		customer = who
	}
	currency := new(cart).projectCurrency(p)
	if now.Currency != "" {
		if currency, err = coupon.ParseCurrency(now.Currency); err != nil {
			return nil, core.Field(c, wire.KeyInvalidOrder, "currency", "is not an ISO 4217 currency code")
		}
	}
	sale := &shard.Sale{Project: p.Ordinal, Order: was.ID, Customer: customer, Currency: currency.Numeric(),
		Amount: now.Amount.Value, Discount: min(now.DiscountAmount.Or(0), now.Amount.Value), Over: now.Status == wire.OrderCanceled}
	if now.Status == wire.OrderPaid || now.Status == wire.OrderFulfilled {
		sale.Count = 1
	}
	// the previous system refunded it
	cancelledBeforeTheMove := ch.Req.Past.Value || was.IsPast() && was.Sale != nil && was.Sale.IsCancelled()
	sale.GivesBack = sale.Over && p.CancelRollsBack && !cancelledBeforeTheMove
	cards, err := svc.sellCards(c, p, ch, was, lines, now, sale)
	if err != nil {
		return nil, err
	}
	if sale.Details, err = detailsOfSale(c, now); err != nil {
		return nil, err
	}
	if orderHasStrings(now) {
		sale.Details = svc.EncryptMetadata(shard.KindSale, p.Ordinal, customer, sale.Details, encryptedDetailsBytesMax)
	}
	if was.Sale != nil {
		sale.Details = shard.AppendBefore(sale.Details, was.Sale.Counted())
	}
	sale.Details, err = svc.appendReturnedCards(shard.AppendCards(sale.Details, cards), was)
	return sale, WireError(c, err)
}

// newMetadata strips metadata that the order's lines already had, so that a newer schema does not
// reject a resent order.
func newMetadata(requested, before []wire.OrderItem) []wire.OrderItem {
	out := slices.Clone(requested)
	for i := range out {
		had := func(line wire.OrderItem) bool { return bytes.Equal(line.Metadata, out[i].Metadata) }
		if slices.ContainsFunc(before, had) {
			out[i].Metadata = nil
		}
	}
	return out
}

// currentState returns the order and its customer, from the order record or else its redemptions.
func (o *ShopOrder) currentState() (*wire.Order, coupon.ID, error) {
	if o.Sale == nil {
		if len(o.Redemptions) == 0 {
			return &wire.Order{SourceID: string(o.Name), Status: orderCreated}, coupon.ID{}, nil
		}
		return o.stateFromRedemptions()
	}
	head, _ := orderHead(nil, o.Sale)
	items, amount, err := o.storedLines()
	return &wire.Order{SourceID: head.SourceID, Status: head.Status, Currency: head.Currency, Items: items, Metadata: head.Metadata,
		Amount: wire.Some(amount), DiscountAmount: wire.Some(o.Sale.Discount)}, o.Sale.Customer, err
}

// stateFromRedemptions derives the order from its redemptions, without free items.
func (o *ShopOrder) stateFromRedemptions() (*wire.Order, coupon.ID, error) {
	b, err := o.purchase()
	if err != nil {
		return nil, coupon.ID{}, err
	}
	s, err := SaleOf(b.on.Group, b.on.Rec.ID, b.on.Rec.Project)
	if err != nil || s == nil {
		return nil, coupon.ID{}, errors.Join(node.ErrHistory, err)
	}
	now := &wire.Order{SourceID: s.head.SourceID, Status: s.head.Status, Currency: s.head.Currency, Metadata: s.head.Metadata, Amount: wire.Some(s.Order.Amount)}
	if s.hasOrder {
		now.Items = s.purchasedLines()
	}
	return now, b.on.Rec.Customer, nil
}

// editOrder applies req to an order.
func (svc *Offers) editOrder(c *core.Call, p *catalog.Project, now *wire.Order, req *wire.OrderPut, isSold bool) error {
	if req.SourceID != "" && now.SourceID != req.SourceID {
		return core.Field(c, wire.KeyInvalidOrder, "source_id", "The order's source_id cannot be changed. Omit it, or send the original value")
	}
	if req.Status != "" {
		now.Status = req.Status
	}
	if req.Currency != "" {
		now.Currency = req.Currency
	}
	if req.HasItems() {
		currency := cmp.Or(now.Currency, p.Currency)
		now.Items = svc.pricedItems(p, svc.atPricesOf(p, withoutDiscounts(withoutAdded(req.Items)), now.Items, isSold), currency)
		if err := svc.checkPriced(c, p, now.Items, currency); err != nil && !req.Amount.Set {
			return err
		}
		now.Amount = wire.Some(orderAmount(&wire.Order{Items: now.Items}))
	}
	if req.Amount.Set {
		now.Amount = wire.Some(amountWithoutAdded(&req.Order))
	}
	if req.DiscountAmount.Set {
		now.DiscountAmount = req.DiscountAmount
	}
	now.Amount.Set = true
	now.Metadata = now.Metadata.Patch(req.Metadata)
	if coupon.CheckAmount(now.Amount.Value) != nil {
		return core.Field(c, wire.KeyInvalidOrder, "amount", "exceeds the maximum order amount")
	}
	return nil
}

// withoutDiscounts clears the response-only fields of lines. Discounts are stored with redemptions.
func withoutDiscounts(items []wire.OrderItem) []wire.OrderItem {
	if !hasResponseFields(items) {
		return items
	}
	plain := append([]wire.OrderItem(nil), items...)
	for i := range plain {
		it := &plain[i]
		it.InitialAmount, it.InitialQuantity, it.DiscountAmount, it.DiscountQuantity = wire.Opt[int64]{}, wire.Opt[int64]{}, wire.Opt[int64]{}, wire.Opt[int64]{}
		it.ReturnedQuantity = wire.Opt[int64]{}
	}
	return plain
}

// detailsOfSale encodes an order's details in ascending tag order.
func detailsOfSale(c *core.Call, o *wire.Order) ([]byte, error) {
	var items []byte
	if len(o.Items) > 0 {
		items = wire.AppendItems(nil, o.Items)
	}
	if err := core.CheckBytes(c, wire.KeyInvalidOrder, "items", len(items)+len(o.Metadata), coupon.KeptBytesMax); err != nil {
		return nil, err
	}
	b := shard.AppendDetail(nil, shard.TagOrderSource, []byte(o.SourceID))
	if string(o.Metadata) != "{}" {
		b = shard.AppendLong(b, shard.TagOrderMetadata, o.Metadata)
	}
	b = shard.AppendLong(b, shard.TagItems, items)
	return shard.AppendDetail(b, shard.TagOrderStatus, []byte(o.Status)), nil
}
