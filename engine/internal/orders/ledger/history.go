package ledger

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
)

// Several requests may redeem on one order, each with its full amount, its balance, or only the items
// left after a return. This file decides which of them describe the order.

// IsPlacedAgain reports whether the sales of all earlier requests had ended by a moment.
func (r *Records) IsPlacedAgain(at Moment) bool {
	return !slices.ContainsFunc(r.Requests, func(request Request) bool {
		if request.At == at {
			return request.ContinuesSale
		}

		return request.At.Compare(at) < 0 && (request.IsActive() || request.Redemptions.EndedAt().Compare(at) > 0)
	})
}

// PlacedBy returns the index of the request with which the order was last placed, or None without requests.
func (r *Records) PlacedBy() int {
	for i := range slices.Backward(r.Requests) {
		if request := &r.Requests[i]; !request.IsChange && r.IsPlacedAgain(request.At) {
			return i
		}
	}

	return min(len(r.Requests)-1, 0)
}

// IsChangedSince reports whether an order change followed a moment.
func (r *Records) IsChangedSince(at Moment) bool {
	return slices.ContainsFunc(r.Requests, func(request Request) bool { return request.IsChange && at.Compare(request.At) < 0 })
}

// IsActive reports whether the order has an active request.
func (r *Records) IsActive() bool {
	return slices.ContainsFunc(r.Requests, func(request Request) bool { return request.IsActive() })
}

// HasRollbacks reports whether any redemption was rolled back, refunded or replaced, even in part.
func (r *Records) HasRollbacks() bool {
	return slices.ContainsFunc(r.Requests, func(request Request) bool { return request.Redemptions.HaveRollbacks() })
}

// ReturnOf returns a request's latest return, or nil. A later change states what the customer keeps,
// so it supersedes the return.
func (r *Records) ReturnOf(request *Request) *Return {
	if request.Return == nil || r.IsChangedSince(request.Return.At) {
		return nil
	}

	return request.Return
}

// Redemption returns the redemption with an ID, or nil.
func (r *Records) Redemption(id coupon.ID) *Redemption {
	request, step := r.RequestOf(id)
	if request == nil {
		return nil
	}

	return &request.Redemptions[step]
}

// RequestOf returns the request of a redemption and its index there, or nil.
func (r *Records) RequestOf(id coupon.ID) (*Request, int) {
	for i := range r.Requests {
		if step := slices.IndexFunc(r.Requests[i].Redemptions, func(one Redemption) bool { return one.ID == id }); step >= 0 {
			return &r.Requests[i], step
		}
	}

	return nil, None
}

// currentReturns leaves out the returns of requests that were rolled back before the order was placed
// again.
func (r *Records) currentReturns() (returns []*Return) {
	placesAgain := func(next Request) bool { return !next.IsChange && r.IsPlacedAgain(next.At) }

	for i := range r.Requests {
		request := &r.Requests[i]

		last := r.ReturnOf(request)
		if last == nil {
			continue
		}

		if isAbandoned := request.IsRolledBack() && slices.ContainsFunc(r.Requests[i+1:], placesAgain); !isAbandoned {
			returns = append(returns, last)
		}
	}

	return returns
}

// isCurrent reports whether the order has been active ever since a request, without a change.
func (r *Records) isCurrent(index int) bool {
	request := &r.Requests[index]
	if !request.IsRolledBack() {
		return request.IsActive()
	}

	startsAnew := func(next Request) bool { return next.IsChange || r.IsPlacedAgain(next.At) }

	return r.IsActive() && !slices.ContainsFunc(r.Requests[index+1:], startsAnew)
}

// CompareOrders prefers an order with lines, then the larger amount, since a request may send only the
// balance due.
func CompareOrders(a, b *discount.Order) int {
	return cmp.Or(cmp.Compare(min(len(a.Items), 1), min(len(b.Items), 1)), cmp.Compare(a.Amount, b.Amount))
}

// chooseBasis returns the values of Ledger.Basis and Ledger.IsPriced.
func (l *Ledger) chooseBasis() (basis int, isPriced bool) {
	basis = None

	for i := range l.Requests {
		if request := &l.Requests[i]; request.PricesOrder() && (basis == None || l.supersedes(request, &l.Requests[basis])) {
			basis = i
		}
	}

	isPriced = basis != None

	// Returns keep referring to a rolled-back request, and later requests have only the kept items.
	for i := range l.Requests {
		request := &l.Requests[i]

		hasReturns := request.Order != nil && slices.Contains(l.Returns, request.Return)
		if !hasReturns || !request.IsRolledBack() {
			continue
		}

		if !isPriced || !l.supersedes(&l.Requests[basis], request) {
			return i, isPriced
		}
	}

	if !isPriced {
		return len(l.Requests) - 1, false
	}

	return basis, true
}

// supersedes reports whether a request describes the order in place of an earlier one. Among equal
// amounts the later lines count, unless there are returns: a request that follows one has only the
// remaining items, even if charged gifts make up the amount.
func (l *Ledger) supersedes(request, earlier *Request) bool {
	if order := CompareOrders(request.Order, earlier.Order); order != 0 {
		return order > 0
	}

	return l.ReturnedCost() == 0 || AreSameLines(request.lines(), earlier.lines())
}

// chooseReference returns the sale that returns refer to, or nil if nothing can be returned.
func (l *Ledger) chooseReference() *Sale {
	var largest, withoutCodes *Sale

	consider := func(sale *Sale) {
		if sale.Order != nil && (largest == nil || CompareOrders(sale.Order, largest.Order) > 0) {
			largest = sale
		}
	}

	for _, last := range l.Returns {
		consider(&last.Sale)
	}

	if fixed := cmp.Or(largest, l.PaidSale); fixed != nil {
		return fixed
	}

	for i := range l.Requests {
		request := &l.Requests[i]
		withoutCodes = cmp.Or(request.Successor, withoutCodes)

		if request.IsActive() {
			consider(&request.Sale)
		}
	}

	return cmp.Or(largest, withoutCodes)
}
