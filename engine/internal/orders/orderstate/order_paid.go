package orderstate

import (
	"cmp"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// ReportsPayment reports whether a redemption has a paid status, and is no import.
func ReportsPayment(req *wire.RedeemRequest) bool {
	return req.Order != nil && isPaid(req.Order.Status) && !req.Past
}

// CheckCardSale returns the error with which the gift cards of a quoted order would fail once it is paid.
// The buyer may be a customer whom the request has yet to create. toHold is what they take of the caller's
// daily limit.
func (svc *Service) CheckCardSale(ctx context.Context, c *core.Call, p *catalog.Project, quoted *wire.Order, session coupon.Hash, hasBuyer bool) (toHold int64, err error) {
	write, order := &OrderWrite{Req: &wire.OrderPut{Order: *quoted}, Session: session}, &ShopOrder{Name: []byte(quoted.SourceID)}
	write.Req.Status, write.assumesBuyer = wire.OrderPaid, hasBuyer

	if _, err := svc.ComposeSale(c, p, write, order); err != nil {
		return 0, err
	}

	if err := svc.ChargeSalesLimit(ctx, c, p, write, order, true); err != nil || sellsFreely(c) {
		return 0, err
	}

	return write.sells, nil
}

// IsPaid reports whether the order's latest write has a paid status.
func (o *ShopOrder) IsPaid() bool { return o.Sale != nil && o.Sale.Uses > 0 }

// WasPaidSince reports whether the order has had a paid status at any time since a Unix millisecond.
func (svc *Service) WasPaidSince(c *core.Call, o *ShopOrder, since int64) (bool, error) {
	writes, err := svc.Writes(c, o)

	for _, write := range slices.Backward(writes) {
		if isPaid := write.Uses > 0; isPaid || write.Stamp < since {
			return isPaid, nil
		}
	}

	return false, err
}

// StatusWrite returns a write that sets an order's status, and its customer if it was stored without one.
func StatusWrite(o *ShopOrder, status string, customer coupon.ID) *OrderWrite {
	write := &OrderWrite{Ref: string(o.Name), Req: &wire.OrderPut{Order: wire.Order{Status: status}}}

	if o.Sale != nil && o.Sale.Customer == (coupon.ID{}) {
		write.Customer.ID = customer
	}

	return write
}

// UnrecordedDiscount returns the over-limit amounts of an order that has neither a redemption nor a discount.
// Such an order's total follows its discount_amount alone.
func (o *ShopOrder) UnrecordedDiscount() (discount wire.Opt[int64], err error) {
	if len(o.Redemptions) > 0 || o.Sale == nil || o.Sale.Discount > 0 {
		return discount, nil
	}

	l, err := o.Ledger()
	if err != nil {
		return discount, err
	}

	return wire.Some(l.RemainingOverLimit()), nil
}

// ComposeAmendment is ComposeSale for a write that Scrip derives from a redemption. It includes the payment,
// so the caller must require format 5 or later.
func (svc *Service) ComposeAmendment(c *core.Call, p *catalog.Project, write *OrderWrite, o *ShopOrder) (*shard.Sale, error) {
	sale, err := svc.ComposeSale(c, p, write, o)
	if err != nil {
		return nil, err
	}

	sale.Details = o.WithImportMark(sale.Details)
	err = svc.RecordPayment(c, o, sale)

	return sale, err
}

// PendingRequest returns a request from the results of shard.Order.Preview. steps may be nil.
func PendingRequest(g *core.ShardGroup, parent *journal.Record, codes []journal.Record, lines *render.Lines, steps []discount.Step, m *render.OrderMemory) RedeemedOn {
	return RedeemedOn{Group: g, Rec: *parent, request: &requestRecords{parent: *parent, codes: codes, lines: lines, steps: steps, memory: m}}
}

// ComposeAfter is ComposeAmendment for the order as it will be after a pending request, with which the
// write must be committed.
func (svc *Service) ComposeAfter(c *core.Call, p *catalog.Project, write *OrderWrite, stored *ShopOrder, pending RedeemedOn) (*shard.OrderWrite, error) {
	after := *stored
	after.ID = cmp.Or(stored.ID, pending.Rec.ID)
	after.Redemptions = append(slices.Clip(stored.Redemptions), pending)

	if err := cmp.Or(after.SettleCurrency(p), svc.markDraft(p, &after)); err != nil {
		return nil, domain.HistoryError(c, err)
	}

	sale, err := svc.ComposeAmendment(c, p, write, &after)
	if err != nil {
		return nil, err
	}

	sale.Order = stored.ID

	return &shard.OrderWrite{Slot: svc.SlotOfOrder(p, write, stored), Sale: *sale}, nil
}
