package codefile

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/wire"
)

// Custom exports name columns by field path. These match exactly, since handwritten headers such as
// Gift or Redemption mean other things.

// pathColumns maps field paths to documented column names.
var pathColumns = map[string]string{
	"gift.amount": "gift_amount", "gift.balance": "gift_balance", "gift.currency": "currency", "discount.currency": "currency",
	"loyalty_card.points": "loyalty_points", "loyalty_card.balance": "loyalty_balance",
	"discount.type": "discount_type", "discount.amount_limit": "discount_amount_limit", "discount.effect": "discount_unit_effect",
	"discount.percent_off": "value", "discount.amount_off": "value", "discount.fixed_amount": "value", "discount.unit_off": "value",
	"redemption.quantity": "redemption_quantity", "redemption.per_customer": "redemption_per_customer", "redemption.redeemed_quantity": "redeemed_quantity",
	"redemption.redeemed_amount": "redeemed_amount", "redemption.redeemed_points": "redeemed_points",
}

var pathDiscounts = map[string]string{"discount.percent_off": wire.DiscountPercent, "discount.amount_off": wire.DiscountAmount, "discount.fixed_amount": wire.DiscountFixed, "discount.unit_off": wire.DiscountUnit}

// pathColumn is newColumn for a field path. ok is false for other names.
func pathColumn(name string, header []string) (c csvColumn, ok bool) {
	c = csvColumn{header: name, key: name, plain: name, name: pathColumns[name], legacyName: true, duplicateOf: -1}
	typed := slices.Contains(header, "code") && (slices.Contains(header, "type") || slices.Contains(header, "voucher_type"))
	switch kind := pathDiscounts[name]; {
	case kind != "":
		c.set = func(row *csvRow, cell string) *wire.FieldError {
			row.discountType = kind
			return csvValue(row, cell)
		}
	case c.name != "":
		c.set = setterOf(c.name)
	case typed && (name == "gift" || name == "loyalty_card" || name == "redemption" || name == "object"):
		c.name, c.set = name, csvObject
	}
	return c, c.name != ""
}

// csvObject parses a JSON object with amounts in minor units. Other text under "gift" becomes
// metadata.
func csvObject(row *csvRow, cell string) *wire.FieldError {
	switch {
	case row.column.name == "object" && cell == "voucher":
		return nil
	case strings.HasPrefix(cell, "{") && row.column.name != "object":
	case row.column.name == "redemption" || row.column.name != "object" && isScalar(cell):
		return csvUnknown(false)(row, cell)
	default:
		row.metadata = append(row.metadata, csvMember{row.column.key, cell})
		return nil
	}
	var o struct {
		Amount, Balance, Points, Quantity wire.Opt[int64]
		Currency, Origin                  string
		PerCustomer                       wire.Opt[int64] `json:"per_customer"`
		RedeemedQuantity                  wire.Opt[int64] `json:"redeemed_quantity"`
		RedeemedAmount                    wire.Opt[int64] `json:"redeemed_amount"`
		RedeemedPoints                    wire.Opt[int64] `json:"redeemed_points"`
	}
	if json.Unmarshal([]byte(cell), &o) != nil || min(o.Amount.Value, o.Balance.Value, o.Points.Value, o.Quantity.Value, o.PerCustomer.Value, o.RedeemedQuantity.Value, o.RedeemedAmount.Value, o.RedeemedPoints.Value) < 0 {
		return fieldErr(wire.KeyInvalidPayload, "", "must use the export format")
	}
	switch r := &row.out.Redemption; row.column.name {
	case "gift":
		row.gift.Amount, row.gift.Balance, row.gift.Currency = o.Amount, o.Balance, o.Currency
		if o.Origin != "" {
			return csvOrigin(row, o.Origin)
		}
	case "loyalty_card":
		row.card.Points, row.card.Balance = o.Points, o.Balance
	default:
		r.PerCustomer, r.RedeemedQuantity, r.RedeemedAmount, r.RedeemedPoints = o.PerCustomer, o.RedeemedQuantity, o.RedeemedAmount, o.RedeemedPoints
		if r.Quantity = o.Quantity; !o.Quantity.Set {
			r.Quantity = wire.Cleared[int64]()
		}
	}
	return nil
}

// asExported treats a card's value column as its remaining balance, as exports do.
func (row *csvRow) asExported() {
	left := &row.gift.Balance
	switch {
	case row.value == "" || row.out.Type != wire.VoucherGift && row.out.Type != wire.VoucherLoyalty:
		return
	case row.out.Type == wire.VoucherLoyalty:
		left = &row.card.Balance
	}
	if left.Or(row.parsedValue) == row.parsedValue { // otherwise this is not an export
		*left, row.value = wire.Some(row.parsedValue), ""
	}
}

// isIn reports whether the metadata object has m with the same value, as in exports with a column
// per key.
func (m csvMember) isIn(whole wire.Raw) (same bool) {
	if len(whole) == 0 {
		return false
	}
	wire.EachField(whole, func(name string, value []byte) bool {
		var text string
		same = name == m.key && (string(value) == m.value || json.Unmarshal(value, &text) == nil && text == m.value)
		return !same
	})
	return same
}
