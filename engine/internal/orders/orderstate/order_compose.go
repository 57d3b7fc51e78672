package orderstate

import (
	"bytes"
	"cmp"
	"encoding/json"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/customers"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// ComposeSale builds the order record that results from a write.
func (svc *Service) ComposeSale(c *core.Call, p *catalog.Project, ch *OrderWrite, was *ShopOrder) (*shard.Sale, error) {
	now, customer, err := svc.currentState(was)
	if err != nil {
		return nil, core.AsWire(c, err)
	}
	if was.Sale == nil {
		if now.Status, err = svc.decidedStatus(was); err != nil {
			return nil, core.AsWire(c, err)
		}
	}
	before, lines, in := now.Metadata, now.Items, now.Currency
	if leavesNoGoods := ch.RedeemsAgain && len(ch.Req.Items) == 0; leavesNoGoods {
		now.Items = nil
	}
	redeemed, err := was.IsRedeemed()
	if err != nil {
		return nil, core.AsWire(c, err)
	}
	if err := svc.editOrder(c, p, now, ch.Req, redeemed || isPaid(now.Status)); err != nil {
		return nil, err
	}
	if now.Items, err = svc.ResolvePlaceholders(c, was, now.Items); err != nil {
		return nil, err
	}
	if err := CheckResolved(c, "items", now.Items); err != nil {
		return nil, err
	}
	if err := svc.core.AdmitLines(c, now.Items, true); err != nil {
		return nil, err
	}
	if err := was.checkCurrencyChange(c, in, now.Currency); err != nil {
		return nil, err
	}
	if err := svc.domain.CheckChangedMetadata(c, domain.SchemaOrder, before, now.Metadata); err != nil {
		return nil, err
	}
	if err := svc.domain.CheckOrderSchemas(svc.core.Catalog.View(), c, &wire.Order{Items: newMetadata(ch.Req.Items, lines)}, ""); err != nil {
		return nil, err
	}
	if customerID := ch.Customer.ID; customerID != (coupon.ID{}) {
		// Each resent request for an erased customer has a new stand-in.
		if svc.customers.NeedsStandIn(c, string(was.Name)) {
			customer = svc.ExistingCustomer(customer)
		}
		if customer != (coupon.ID{}) && svc.domain.CanonicalCustomerID(customer) != svc.domain.CanonicalCustomerID(customerID) {
			return nil, core.Field(c, wire.KeyInvalidOrder, "customer", "The order belongs to another customer, "+svc.domain.CustomerID(svc.domain.CanonicalCustomerID(customer)))
		}
		customer = customerID
	}
	currency := new(orderlines.Cart).ProjectCurrency(p)
	if now.Currency != "" {
		if currency, err = money.ParseCurrency(now.Currency); err != nil {
			return nil, core.Field(c, wire.KeyInvalidOrder, "currency", "is not an ISO 4217 currency code")
		}
	}
	sale := &shard.Sale{Project: p.Ordinal, Order: was.ID, Customer: customer, Currency: currency.Numeric(),
		Amount: now.Amount.Value, Discount: min(now.DiscountAmount.Or(0), now.Amount.Value), Over: now.Status == wire.OrderCanceled}
	if now.Status == wire.OrderPaid || now.Status == wire.OrderFulfilled {
		sale.Count = 1
	}
	cards, err := svc.sellCards(c, p, ch, was, lines, now, sale)
	if err != nil {
		return nil, err
	}
	if sale.Details, err = svc.detailsOfSale(c, sale, *now, was); err != nil {
		return nil, err
	}
	if was.Sale != nil {
		sale.Details = journal.AppendBefore(sale.Details, was.Sale.Counted())
	}
	if err := markCancellation(c, ch.Req, was, sale); err != nil {
		return nil, err
	}
	sale.Details, err = svc.appendCarried(journal.AppendCards(sale.Details, cards), ch, was, sale, now.Items)
	if err == nil {
		err = svc.markReduced(p, sale, was)
	}
	return sale, domain.WireError(c, err)
}

// appendCarried adds the fields that a write with the given lines takes over from the order.
func (svc *Service) appendCarried(details []byte, ch *OrderWrite, was *ShopOrder, sale *shard.Sale, items []wire.OrderItem) ([]byte, error) {
	details, err := svc.appendReturnedCards(details, was)
	if err != nil {
		return nil, err
	}

	if ch.withholdsCards {
		details = journal.AppendDetail(details, journal.TagWithheldCards, []byte{1})
	}

	if ch.followsUndo {
		details = journal.AppendDetail(details, journal.TagUndone, []byte{1})
	}

	return was.appendWrittenOverLimit(details, ch, sale, items)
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
// The lines are shared.
func (svc *Service) currentState(o *ShopOrder) (*wire.Order, coupon.ID, error) {
	if o.Sale == nil {
		if len(o.Redemptions) == 0 {
			return &wire.Order{SourceID: string(o.Name), Status: OrderCreated}, coupon.ID{}, nil
		}
		return svc.stateFromRedemptions(o)
	}
	head, _ := render.OrderHead(nil, o.Sale)
	items, amount, err := o.sharedLines()
	return &wire.Order{SourceID: head.SourceID, Status: head.Status, Currency: head.Currency, Items: items, Metadata: head.Metadata,
		Amount: wire.Some(amount), DiscountAmount: wire.Some(o.Sale.Discount)}, o.Sale.Customer, err
}

// stateFromRedemptions derives the order from its redemptions, without free items and status.
func (svc *Service) stateFromRedemptions(o *ShopOrder) (*wire.Order, coupon.ID, error) {
	basis, err := svc.basis(o)
	if err != nil {
		return nil, coupon.ID{}, err
	}

	sold, err := basis.sale()
	if err != nil {
		return nil, coupon.ID{}, err
	}

	order := &wire.Order{
		SourceID: sold.Head.SourceID, Currency: sold.Head.Currency, Metadata: sold.Head.Metadata,
		Items: purchasedLines(sold), Amount: wire.Some(sold.Order.Amount),
	}

	return order, basis.Rec.Customer, nil
}

// editOrder applies req to an order.
func (svc *Service) editOrder(c *core.Call, p *catalog.Project, now *wire.Order, req *wire.OrderPut, isSold bool) error {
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
		now.Items = svc.domain.PricedItems(p, svc.domain.AtPricesOf(p, render.WithoutDiscounts(ledger.WithoutAdded(req.Items)), now.Items, isSold), currency)
		if err := svc.domain.CheckPriced(c, p, now.Items, currency); err != nil && !req.Amount.Set {
			return err
		}
		now.Amount = wire.Some(ledger.OrderAmount(&wire.Order{Items: now.Items}))
	}
	if req.Amount.Set {
		now.Amount = wire.Some(ledger.AmountWithoutAdded(&req.Order))
	}
	if req.DiscountAmount.Set {
		now.DiscountAmount = req.DiscountAmount
	}
	now.Amount.Set = true
	now.Metadata = now.Metadata.Patch(req.Metadata)
	if now.Amount.Value < 0 {
		return core.Field(c, wire.KeyInvalidAmount, "items", ledger.NegativeOrderReason)
	}
	if money.CheckAmount(now.Amount.Value) != nil {
		return core.Field(c, wire.KeyInvalidOrder, "amount", "exceeds the maximum order amount")
	}
	if HasTax(req.Items) {
		return CheckTax(c, "amount", now)
	}
	return nil
}

// Each POST or PUT of an order appends its full state to the journal. The shard rejects a write
// based on a stale state, which is then retried.

// Operation numbers in addition to those of package core.
const (
	OpOrder core.Operation = 22
	OpEvent core.Operation = 23
)

// OrderWrite holds the state of an in-flight order write.
type OrderWrite struct {
	Ref          string // ID or source ID; "" for a new order without either
	RefKind      RefKind
	Req          *wire.OrderPut
	Creates      bool // if missing
	Customer     customers.CustomerRef
	ID           core.Identity
	Session      coupon.Hash // of the quote that the write pays, or zero
	sells        int64       // value of newly sold gift cards; set by ComposeSale
	RedeemsAgain bool        // the write replaces the order's redemptions

	// OverLimit has the amounts of an offline sale that redeemed nothing, on ReportedItems.
	OverLimit     ledger.OverLimits
	ReportedItems []wire.OrderItem

	// Due is set once the write's edit of a sale is recorded as a change.
	Due *AmountsDue

	// Memory holds the lines of the order and of the response, unless it is nil.
	Memory *render.OrderMemory

	// ListsItems is set if the caller's own request has the lines, which confirms withheld gift cards.
	ListsItems bool

	// IsQuoted is set for the payment of a quote whose gift cards were on sale at these prices.
	IsQuoted bool

	assumesBuyer   bool // only checks a quote, whose redemption will have a customer
	withholdsCards bool // set by ComposeSale
	followsUndo    bool // a rollback has cancelled the stored gift cards; set by ComposeSale
}

// AmountMismatchNotice warns if the order amount differs from the one that its codes were redeemed on.
func (o *ShopOrder) AmountMismatchNotice(sale *journal.Record) (notice string, err error) {
	if sale.IsCancelled() || sale.IsChanged() {
		return "", nil
	}
	fits := map[coupon.ID]bool{} // compared without free items
	for i := range o.Redemptions {
		on := &o.Redemptions[i]
		s, err := on.sale()
		if err != nil {
			return "", err
		}
		fits[on.Rec.ID] = s.Order.Amount == sale.Order
	}
	err = o.EachCode(func(red *journal.Record, _ int64, active bool) error {
		if active && red.Order != 0 && red.Order != sale.Order && !fits[ParentID(red)] {
			notice = "The order's redemptions were calculated for a different amount and have not changed. Use POST /v1/orders/{id}/changes to recalculate them."
		}
		return nil
	})
	return notice, err
}

// SlotOfOrder derives a slot from the order's immutable name or, without one, from the idempotency
// key.
func (svc *Service) SlotOfOrder(p *catalog.Project, ch *OrderWrite, o *ShopOrder) uint16 {
	switch {
	case len(o.Name) == 0:
		return SlotOfKey(ch.ID)
	case o.ID != (coupon.ID{}) && !o.HasSourceID():
		return o.ID.Slot
	}
	return svc.core.Secret.Hash(p.ID, coupon.DomainOrder, o.Name).Slot()
}

// HasSourceID reports whether the order has a source ID.
func (o *ShopOrder) HasSourceID() bool { return !bytes.Equal(o.Name, journal.NameOfOrder(o.ID)) }

// Clients send whole orders back, and a stale copy could mark a paid order as unpaid. It is
// rejected like a stale copy of a code. The order's records provide its state at the time of the
// copy.

// orderTerms are the fields that a stale copy must not revert.
type orderTerms struct {
	Status, Currency string
	Amount, Discount int64
	Items            json.RawMessage
}

func (o *ShopOrder) TermsOf(rec *journal.Record) (t orderTerms, err error) {
	items, err := render.StoredItems(rec)
	head, _ := render.OrderHead(nil, rec)
	t = orderTerms{Status: head.Status, Currency: head.Currency, Amount: rec.Order, Items: wire.AppendItems(nil, items)}
	if t.Status == "" {
		t.Status = OrderCreated
	}
	if len(o.Redemptions) == 0 { // otherwise responses show the codes' discount
		t.Discount = rec.Discount
	}
	return t, err
}

// A record's details store the request fields that a later GET returns: the order's IDs, status and
// lines, metadata and the tracking ID.

const OrderCreated = wire.OrderCreated
