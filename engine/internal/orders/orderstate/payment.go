package orderstate

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
)

// Payment states how an order was paid. Three records store it: the write that marks the order as
// paid, an order change and a return. The newest of them holds, adjusted by any later redemptions.
// A rollback credits its own card or budget, and leaves the payment as it is.
//
// For example, an order of 100.00 has 10% off and a gift card reserved for 70.00:
//
//	                         discount   card  Uncaptured   Cash
//	marked as paid              10.00              70.00  20.00
//	45.00 is captured           10.00  45.00       25.00  20.00
//	the capture is rolled back  10.00  45.00       25.00  20.00
type Payment struct {
	// Uses lists what each discount, gift card and loyalty card covered, before refunds.
	Uses []render.PaidUse
	// Uncaptured is the amount that multi-capture reservations still have to pay. It outlives them,
	// until a redemption pays it or an order change settles it.
	Uncaptured int64
	// Settled is set once the customer has paid. Until then, a redemption states a new balance.
	Settled bool
	// Returned is the request that the order's returns refer to, or nil if it has none.
	Returned *OrderRequest
	// Inferred marks a payment that no record states. Its cash is unknown until follow.
	Inferred bool

	amount int64 // of the order as redeemed, without added free items
	cash   int64 // less refunds; negative if the codes and cards cover more than amount

	ignoresReservations bool // an inferred Uncaptured already accounts for the open ones
	wasSettled          bool // until a cancellation
}

// PaymentOf returns the payment of an order's requests, which are sorted oldest first. named is the
// request that a return names, or nil. The name may be nil if the order's writes do not matter.
func (svc *Service) PaymentOf(project uint32, name []byte, requests []*OrderRequest, named *OrderRequest) (*Payment, error) {
	h, err := svc.readPaymentHistory(project, name, requests)
	if err != nil {
		return nil, err
	}

	return h.payment(named)
}

// Cash returns what the customer has paid outside Scrip and not been refunded. It includes the
// order's over-limit amounts, which a shop may report after the payment; see ledger.OverLimit.
func (p *Payment) Cash() int64 { return max(p.cash, 0) }

// reserve leaves as much of the balance to open multi-capture reservations as they hold.
func (p *Payment) reserve(held int64) {
	if !p.ignoresReservations {
		p.SetUncaptured(max(p.Uncaptured, held))
	}
}

// SetUncaptured divides the balance between reservations and cash. Reservations cannot pay more than
// the balance, but that is unknown until the order has a redemption.
func (p *Payment) SetUncaptured(amount int64) {
	balance := p.cash + p.Uncaptured
	if p.amount > 0 {
		amount = min(amount, balance)
	}

	p.Uncaptured = max(amount, 0)
	p.cash = balance - p.Uncaptured
}

// follow brings the cash up to date for an order change, and returns the amount rolled back since
// payment, without returns and gifts. A rollback charges nothing, so the change must.
//
// A recorded payment follows the amount that the shop has stored, since a shop that alters it without
// a change settles the difference itself. An inferred one is the order's balance, less an amount that
// is known to be unpaid.
func (p *Payment) follow(l *ledger.Ledger, requests []*OrderRequest, unpaid int64) (rolledBack int64, err error) {
	amounts, err := rolledBackSince(p.Uses, requests, p.Returned)
	if err != nil {
		return 0, err
	}

	var listedGifts int64

	for i, use := range p.Uses {
		if l.Redemption(use.ID) == nil {
			continue
		}

		rolledBack += max(amounts[i]-l.GiftCost(use.ID, ledger.Omitted, ledger.Listed, ledger.Shown), 0)
		unpaid += max(amounts[i]-l.GiftCost(use.ID, ledger.Omitted), 0)
		listedGifts += l.GiftCost(use.ID, ledger.Listed)
	}

	switch {
	case p.Inferred:
		p.inferCash(l.Totals(), unpaid)
	case l.Write != nil:
		// Goods that the shop has removed and then returned are refunded once.
		written := l.Amount - listedGifts
		p.setAmount(written + min(l.ReturnedUnlisted, max(p.amount-written, 0)))
	}

	return rolledBack, nil
}

func (p *Payment) setAmount(amount int64) {
	p.cash += amount - p.amount
	p.amount = amount
}

// listedGifts returns the cost of the gifts that the payment's codes added and a request's lines include.
func (p *Payment) listedGifts(in *OrderRequest, requests []*OrderRequest) int64 {
	var gifts []ledger.Gift

	for _, s := range requests {
		for i := range s.Children {
			if id := s.Children[i].ID; !ledger.AddsNothing(&s.Steps[i]) && p.includes(id) {
				sale := SaleForLedger(s.StoredOrder)
				gifts = append(gifts, sale.GiftsOf(i, id)...)
			}
		}
	}

	listed, _ := ledger.SplitCost(gifts, purchasedLines(in.StoredOrder))

	return listed
}

// Less returns the payment that remains after a cash refund.
func (p *Payment) Less(refund int64) *Payment {
	remaining := *p
	remaining.cash -= refund

	return &remaining
}

// LargestSale returns the paid request that describes most of the order, or nil.
func (p *Payment) LargestSale(requests []*OrderRequest) (largest *OrderRequest) {
	for _, s := range requests {
		// The returns of an earlier placement do not fit the current payment.
		describesOrder := p.Inferred && s.LastReturn == nil || s.Continues(requests)

		counts := s.IsActiveEmptySelection() || s.has(p.Uses) && describesOrder
		if counts && (largest == nil || ledger.CompareOrders(&s.Order, &largest.Order) > 0) {
			largest = s
		}
	}

	return largest
}

func (p *Payment) includes(redemption coupon.ID) bool {
	return slices.ContainsFunc(p.Uses, func(use render.PaidUse) bool { return use.ID == redemption })
}
