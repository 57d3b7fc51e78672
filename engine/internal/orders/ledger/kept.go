package ledger

import (
	"slices"

	"github.com/scrip-engine/scrip/wire"
)

// Kept is the purchase as the customer holds it now. Its slices belong to the caller.
type Kept struct {
	Items  []wire.OrderItem // in request form, with prorated amounts and tax
	Lines  []int            // the index in Ledger.Lines of each item
	Amount int64            // of the order

	// ChargedGifts are the gifts that returns have charged for. Items and Amount exclude them.
	ChargedGifts []*Gift

	hadLines       bool          // before any return
	taxCorrections map[int]int64 // by item; see followRefundedTax
}

// Kept returns the purchase net of returns.
func (l *Ledger) Kept() Kept {
	kept := Kept{hadLines: len(l.Items) > 0}
	kept.Items = slices.Grow(kept.Items, len(l.Items))

	for i := range l.Items {
		if item, some := l.lessReturned(l.Items[i], &l.Lines[i], l.Lines[i].Returned); some {
			kept.Items = append(kept.Items, item)
			kept.Lines = append(kept.Lines, i)
		}
	}

	for i := range l.Gifts {
		if gift := &l.Gifts[i]; gift.Charged > 0 && gift.Placement != Listed {
			kept.ChargedGifts = append(kept.ChargedGifts, gift)
		}
	}

	l.followRefundedTax(&kept)
	kept.Amount = max(l.Amount-l.returnedAmount(kept.Items), 0)

	return kept
}

// ChargedItems returns ChargedGifts in request form.
func (k *Kept) ChargedItems() (items []wire.OrderItem) {
	for _, gift := range k.ChargedGifts {
		items = append(items, gift.AsItem(gift.Charged, gift.ChargedCost))
	}

	return items
}

// returnedAmount returns the part of the order's amount that is not kept.
func (l *Ledger) returnedAmount(kept []wire.OrderItem) int64 {
	lacksPrice := func(line Line) bool { return line.Returned > 0 && !line.Item.Amount.Set && !line.Item.Price.Set }
	if len(l.Items) == 0 || slices.ContainsFunc(l.Lines, lacksPrice) {
		return l.refundedForPurchase()
	}

	itemized := costOfAll(l.Items)
	unitemized := max(l.Amount-itemized, 0)

	// An amount below the lines is the shop's own discount, which is prorated.
	goods := prorate(itemized-costOfAll(kept), l.Amount, itemized)

	if slices.ContainsFunc(l.Returns, func(last *Return) bool { return last.Refunded.Rest }) {
		return goods + max(unitemized-TotalTax(kept), 0)
	}

	return goods + min(TotalTax(l.Items)-TotalTax(kept), unitemized)
}

// refundedForPurchase is ReturnedCost without the gifts that l.Amount excludes.
func (l *Ledger) refundedForPurchase() int64 {
	cost := l.ReturnedCost()

	for i := range l.Gifts {
		if l.Gifts[i].Placement != Listed {
			cost -= l.Gifts[i].ReturnedCost
		}
	}

	return max(cost, 0)
}

// SettledAmount is Kept.Amount by what the returns have refunded, rather than by the prices of the
// returned units. The two differ by rounding, and if the shop has given a discount of its own.
func (l *Ledger) SettledAmount(kept Kept) int64 {
	settled := max(l.Amount-l.refundedForPurchase(), 0)

	// The shop may have removed the returned units itself.
	hasSoldAmount := l.reference != nil && l.reference.Amount() == l.Amount
	coversTax := TotalTax(kept.Items) == 0 || settled >= costOfAll(kept.Items)+TotalTax(kept.Items)

	if !hasSoldAmount || !coversTax {
		return kept.Amount
	}

	return settled
}
