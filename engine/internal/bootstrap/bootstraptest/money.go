package bootstraptest

import (
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

// Ledger fails unless the card's transactions sum to its balance.
func (w *World) Ledger(code string, want int64) {
	w.Helper()
	v := w.Voucher(code)
	got := int64(-1)
	if v.LoyaltyCard != nil {
		got = v.LoyaltyCard.Balance.Value
	} else if v.Gift != nil {
		got = v.Gift.Balance.Value
	}
	if got != want {
		w.Errorf("%s: balance %d, want %d", code, got, want)
	}
	sum, entries := int64(0), 0
	page := queries.Page{Limit: 7, Number: 1}
	for more := true; more; {
		list, err := w.Vouchers.Transactions(w.Context(), w.Call, code, page)
		w.OK(err)
		for i := range list.Data {
			sum += list.Data[i].Details.Balance.Amount
			entries++
		}
		more, page = list.HasMore, queries.Page{Limit: 7, Cursor: list.MoreStartingAfter} // as the SDKs do
	}
	if sum != want {
		w.Errorf("%s: %d transactions sum to %d, want %d", code, entries, sum, want)
	}
}

// PutOrder creates or updates an order.
func (w *World) PutOrder(body string) *wire.OrderCalculated {
	w.Helper()
	req := new(wire.OrderPut)
	w.OK(req.Decode([]byte(body)))
	out, err := w.Orders.PutOrder(w.Context(), w.Call, req)
	w.OK(err)
	return out
}

// Declined asserts that validation and redemption are both declined with key.
func (w *World) Declined(code, more, key string) *wire.Error {
	w.Helper()
	v := w.Validate(code, more)
	if e := v.Redeemables[0].Result.Error; v.Valid || e == nil || e.Key != key {
		w.Fatalf("%s: validation says %v %v, want %s", code, v.Valid, e, key)
	}
	_, err := w.Try(w.uniqueKey(), code, more)
	w.Wants(err, key)
	return err.(*wire.Error)
}
