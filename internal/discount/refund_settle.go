package discount

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount/owed"
)

// saleReturn is a return whose refund is being calculated.
type saleReturn struct {
	*Sale
	sold     Result
	returned Refund // the units of this return and the earlier ones

	books      owed.Books
	held, kept *owed.Ledger // before and after the return, at the current prices
}

// pricing is a policy. It returns the price of the kept goods, and their ledger if that has changed.
type pricing func(*saleReturn) (price owed.Amounts, repriced *owed.Ledger)

// refund settles a return under any policy.
func (s *Sale) refund(units []int64, rest bool, policy pricing) (Refund, coupon.Outcome) {
	r := &saleReturn{Sale: s}

	f, outcome := r.takeBack(units, rest)
	if outcome != coupon.OK {
		return Refund{}, outcome
	}

	f.ledger = r.loadLedgers()

	price, repriced := policy(r)
	refund := r.withinPayments(owed.Settle(r.books, price))
	f.Lines, f.Steps = refund.Cash, refund.Steps
	f.Unrefunded = r.unrefunded(price, repriced != nil)

	if !s.byUnit() {
		return f, coupon.OK
	}

	if repriced != nil {
		repriced.Book(r.books.Less(refund), r.kept)
		f.ledger, r.kept = repriced, repriced
	}

	f.retainedUnits = r.kept.DiscountedUnits()

	return f, coupon.OK
}

// loadLedgers sets the books and the ledgers. It returns a ledger that the return must store, or nil.
func (r *saleReturn) loadLedgers() *owed.Ledger {
	current, isNew := r.currentLedger(&r.sold), r.hasLateDiscount()

	r.books = r.Sale.books(&r.sold)
	r.held = r.without(current, &r.sold, r.returnedBefore(&r.sold))

	if r.ReplacesDiscount && r.byUnit() && r.held.Release(r.books) {
		current, isNew = r.held, true
	}

	r.kept = r.without(current, &r.sold, &r.returned)

	if !isNew || len(current.Entries)*len(r.Steps) > lateLedgerCellsMax {
		return nil
	}

	return current
}

// takeBack checks the returned goods, and returns them as a refund without amounts.
func (r *saleReturn) takeBack(units []int64, rest bool) (Refund, coupon.Outcome) {
	if outcome := Replay(r.Order, r.Steps, &r.sold); outcome != coupon.OK {
		return Refund{}, outcome
	}

	if len(units) > len(r.sold.Lines) || rest && r.Refunded.Rest {
		return Refund{}, coupon.InvalidRollback
	}

	f := Refund{Units: addSlices(make([]int64, len(r.sold.Lines)), units), Rest: rest}
	for line, count := range f.Units {
		if count < 0 || count > r.Refunded.Left(&r.sold, line) {
			return Refund{}, coupon.InvalidRollback
		}
	}

	r.takeBackCredit(&f)
	r.returned = Refund{Units: addSlices(r.Refunded.Units, f.Units), Rest: r.Refunded.Rest || rest}

	if kept, all := r.retainedUnitemized(&r.sold, &r.returned); kept == 0 && all > 0 && !r.returned.Rest {
		f.Rest, r.returned.Rest = true, true // it was all tax
	}

	return f, coupon.OK
}

// priceAsPaid is the pricing of Keep.
func (r *saleReturn) priceAsPaid() (owed.Amounts, *owed.Ledger) {
	held, kept := r.held.Totals(len(r.sold.Lines)), r.kept.Totals(len(r.sold.Lines))
	if r.returned.IsAll(&r.sold) {
		return r.books.Round(kept), nil
	}

	price := r.books.Share(held, kept)

	if r.ReplacesDiscount && r.byUnit() {
		price = r.books.Refunding(price, held.Total()-kept.Total())
	}

	return r.books.Round(price), nil
}
