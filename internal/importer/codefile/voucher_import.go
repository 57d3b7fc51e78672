package codefile

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/go-faster/jx"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// DecodeVouchers is DecodeEach for imported vouchers. It rejects items whose unknown fields suggest
// a limit, expiration or usage; a rejected item still has its Code. The body may be an API list
// or voucher response.
func DecodeVouchers(body []byte, yield func(index int, item *wire.VoucherImport, invalid *wire.FieldError) bool) error {
	known := wire.FieldsOf[wire.VoucherImport]()
	return wire.DecodeEachRaw(listOf(body), func(index int, text []byte, item *wire.VoucherImport, invalid *wire.FieldError) bool {
		if invalid != nil {
			if example := syntaxExample(invalid); example != "" {
				invalid.Message += ": " + example
			}
		} else if invalid = checkImportItem(text, known, item); invalid != nil {
			invalid = wire.PrefixField(wire.IndexPath(index), invalid)
		}
		if invalid != nil && item.Code == "" {
			item.Code = codeIn(text)
		}
		return yield(index, item, invalid)
	})
}

// syntaxExample returns example syntax if a scalar was given for an object, or "".
func syntaxExample(bad *wire.FieldError) string {
	if !strings.HasPrefix(bad.Message, "must be an object, not ") {
		return ""
	}
	switch bad.Field[strings.LastIndexByte(bad.Field, '.')+1:] {
	case "discount":
		return `write {"type": "PERCENT", "percent_off": 10}`
	case "gift":
		return `write {"amount": 1250} for 12.50`
	case "redemption":
		return `write {"quantity": 100}`
	}
	return ""
}

// checkImportItem rejects an item with an invalid code or significant unknown fields.
func checkImportItem(text []byte, known []string, item *wire.VoucherImport) *wire.FieldError {
	if reason := checkCode(item.Code); item.Code != "" && reason != "" && !isVoucher(text) {
		return fieldErr(wire.KeyInvalidCode, "code", "%s", reason)
	}
	if spelling.IsPlaceholder(item.HolderID) || item.HolderID == "0" {
		item.HolderID = ""
	}
	alone := item.Gift == nil && item.LoyaltyCard == nil && item.Type != wire.VoucherGift && item.Type != wire.VoucherLoyalty && !item.HasHolder() && item.Redemption.RedeemedBy == nil
	return unknownRestriction(text, known, alone)
}

// isVoucher reports whether the item is an API response, whose code is trusted.
func isVoucher(text []byte) bool {
	var item struct{ ID, Object string }
	return json.Unmarshal(text, &item) == nil && item.Object == "voucher" && strings.HasPrefix(item.ID, coupon.PrefixVoucher)
}

// checkPersonField rejects an unknown field that may name the code's owner.
func checkPersonField(name string, value []byte) *wire.FieldError {
	cell := strings.Trim(string(value), `"`)
	if value[0] != '"' || !namesPerson(name) || spelling.IsPlaceholder(cell) || !isPerson(name, cell) {
		return nil
	}
	return notSupported("", "is %q, which may be the code's owner or a past user: use %s "+
		"for an owner, redemption.redeemed_by for a past user, or metadata for a note", spelling.Truncate(cell), strings.Replace(holderField(name, cell), "_", ".", 1))
}

// unknownRestriction checks an item's unknown fields. persons is set if it has no owner or past
// users yet.
func unknownRestriction(item []byte, known []string, persons bool) (bad *wire.FieldError) {
	wire.EachField(item, func(name string, value []byte) bool {
		if !slices.Contains(known, name) {
			if bad = wire.CheckRestriction("VoucherCreate", name, value); bad == nil {
				bad = checkUnknownScalar(name, value)
			}
			if bad == nil && persons {
				bad = checkPersonField(name, value)
			}
			bad = wire.PrefixField(spelling.Truncate(name), bad)
		}
		return bad == nil
	})
	return bad
}

// CheckUnits rejects an import with a fractional amount such as 50.00 or 12.5, which makes the unit
// of the others ambiguous. It accepts 5000.0, which some languages write for 5000.
func CheckUnits(body []byte) (bad *wire.FieldError) {
	money := map[string][]string{"gift": {"amount", "balance"}, "discount": {"amount_off", "fixed_amount", "amount_limit", "aggregated_amount_limit"}}
	d := jx.DecodeBytes(listOf(body))
	if d.Next() != jx.Array {
		return nil // reported during decoding
	}
	list, err := d.ArrIter()
	for index := 0; err == nil && bad == nil && list.Next(); index++ {
		var item jx.Raw
		if item, err = d.Raw(); err != nil {
			return nil
		}
		wire.EachField(item, func(part string, object []byte) bool {
			wire.EachField(object, func(name string, value []byte) bool {
				if _, cents, _ := strings.Cut(string(value), "."); value[0] != '"' && cents != "" && cents != "0" && slices.Contains(money[part], name) {
					bad = wire.PrefixField(wire.IndexPath(index), wire.PrefixField(part, fieldErr(wire.KeyInvalidPayload, name, "is %s: amounts must be whole numbers in minor units, 1250 for 12.50. Convert the whole file", spelling.Truncate(string(value)))))
				}
				return bad == nil
			})
			return bad == nil
		})
	}
	return bad
}

// codeIn finds the code of an item that could not be decoded.
func codeIn(item []byte) (code string) {
	wire.EachField(item, func(name string, value []byte) bool {
		if name == "code" && len(value) > 0 && value[0] == '"' {
			code = strings.Trim(string(value), `"`)
		}
		return code == ""
	})
	return code
}
