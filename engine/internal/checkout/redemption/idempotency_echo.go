package redemption

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/journal"
)

// echoes reports whether the request is that of rec, with the order of its response. That has added
// free items, and may have filled in the prices and the currency.
func (ld *loader) echoes(rec *journal.Record) bool {
	isCheckout := !ld.req.Past && !ld.req.Sold
	if !isCheckout || !ld.id.ByOrder() || !ld.isInOrderCurrency(rec) {
		return false
	}

	// The record of a single code includes the free items in its amount.
	ordered := ledger.OrderAmount(ledger.AsOrdered(ld.req.Order))
	if rec.Order != ordered && rec.Order != ledger.OrderAmount(ld.req.Order) {
		return false
	}

	for _, amount := range ld.amountsMeaning(ordered, rec) {
		for _, currency := range []string{ld.req.Order.Currency, ""} {
			if rec.Fingerprint == ld.orderFingerprintAt(amount, currency) {
				return true
			}
		}
	}

	return false
}

// amountsMeaning lists what the request of rec may have stated as its amount: the ordered one, none,
// the balance due, or the amount before returns. See orderstate.PurchasedOrder.Intended.
func (ld *loader) amountsMeaning(ordered int64, rec *journal.Record) []int64 {
	amounts := []int64{ordered, 0, ordered - render.PriorDeduction(rec)}

	if order := ld.priorOrder.order; order != nil {
		for i := range order.Redemptions {
			if earlier := &order.Redemptions[i].Rec; earlier.Seq < rec.Seq && earlier.Order > ordered {
				amounts = append(amounts, earlier.Order)
			}
		}
	}

	return slices.Compact(amounts)
}
