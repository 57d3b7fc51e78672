package bulk

import (
	"cmp"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// Exports with amounts include the currency so that another project cannot import 1500 HUF as 1500
// EUR.

// currencyColumn is appended before priceUnit and pinColumn, unless selected explicitly.
const currencyColumn = "currency"

// currencyMember is a synthetic JSON field. It is empty for points.
const currencyMember = "$currency"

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

// inCurrency wraps encode to add currencyMember. A nil encode uses the API response encoding.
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

func projectCurrency[T any](p *catalog.Project) func(*T) string {
	return func(*T) string { return p.Currency }
}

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
