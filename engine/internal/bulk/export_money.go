package bulk

import (
	"cmp"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// A file with money says in which currency it is: an import elsewhere would take 1500 forints for 1500 euros.

// currencyColumn is the last column but priceUnit and pinColumn, unless somebody chose it.
const currencyColumn = "currency"

// currencyMember is what encoders add to an object: the currency of its amounts; "" for points.
const currencyMember = "$currency"

// isMoney reports the path of a member with amounts.
func isMoney(path string) bool {
	name := path[strings.LastIndexByte(path, '.')+1:]
	switch {
	case strings.Contains(path, "metadata"), strings.Contains(path, "loyalty"):
		return false
	case slices.Contains([]string{"$value", "gift", "discount", "order", "items", "summary"}, name):
		return true
	}
	return strings.Contains(name, "amount") || strings.Contains(name, "price") || strings.Contains(name, "balance")
}

type encoder[T any] func(dst []byte, o *T) ([]byte, error)

// inCurrency adds currencyMember to what encode writes; nil is the encoder of answers.
func inCurrency[T any](encode encoder[T], currency func(*T) string) encoder[T] {
	return func(dst []byte, o *T) (_ []byte, err error) {
		if encode == nil {
			dst, err = wire.AppendObject(dst, o)
		} else {
			dst, err = encode(dst, o)
		}
		if err != nil {
			return dst, err
		}
		dst = append(dst[:len(dst)-1], `,"`+currencyMember+`":`...)
		return append(wire.AppendText(dst, currency(o)), '}'), nil
	}
}

// always is for objects whose amounts are in the project's currency.
func always[T any](p *catalog.Project) func(*T) string {
	return func(*T) string { return p.Currency }
}

// currencyOfVoucher is that of what a voucher is worth.
func currencyOfVoucher(p *catalog.Project) func(*wire.Voucher) string {
	return func(v *wire.Voucher) string {
		switch {
		case v.Gift != nil:
			return cmp.Or(v.Gift.Currency, p.Currency)
		case v.Discount != nil && v.Discount.HasAmounts():
			return cmp.Or(v.Discount.Currency, p.Currency)
		}
		return ""
	}
}

func currencyOfEntry(p *catalog.Project) func(*wire.RedemptionEntry) string {
	return func(r *wire.RedemptionEntry) string {
		var order *wire.OrderCalculated
		var code *wire.Voucher
		switch {
		case r.Redemption != nil:
			order, code = r.Redemption.Order, r.Redemption.Voucher
		case r.Rollback != nil:
			order, code = r.Rollback.Order, r.Rollback.Voucher
		}
		switch {
		case order != nil && order.Currency != "":
			return order.Currency
		case code != nil && code.Gift != nil && code.Gift.Currency != "":
			return code.Gift.Currency
		case order == nil && code != nil && code.LoyaltyCard != nil:
			return ""
		}
		return p.Currency
	}
}
