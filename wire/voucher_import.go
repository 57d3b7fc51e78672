package wire

import (
	"encoding/json"
	"reflect"
	"slices"
	"strings"

	"github.com/go-faster/jx"

	"github.com/scrip-engine/scrip/coupon"
)

// DecodeVouchers is DecodeEach for the items of an import. Some of them were read from a
// list, here or elsewhere: an item is refused where a field that this version does not have
// says that the code is limited, ends or was spent. One that is refused has its Code if it
// names one. The body may begin with a byte order mark, and be what the API answers for a list or a code.
func DecodeVouchers(body []byte, yield func(index int, item *VoucherImport, invalid *FieldError) bool) error {
	known := newPlan(reflect.TypeFor[VoucherImport]()).names
	return decodeEach(listOf(body), func(index int, text []byte, item *VoucherImport, invalid *FieldError) bool {
		if invalid != nil {
			if example := shape(invalid); example != "" {
				invalid.Message += ": " + example
			}
		} else if invalid = misread(text, known, item); invalid != nil {
			invalid = under(indexed(index), invalid)
		}
		if invalid != nil && item.Code == "" {
			item.Code = codeIn(text)
		}
		return yield(index, item, invalid)
	})
}

// shape is an example for an object in whose place a number or a text stands; "" for any other fault.
func shape(bad *FieldError) string {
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

// misread refuses an item whose code is none, or that says something in fields that are not known.
func misread(text []byte, known fieldNames, item *VoucherImport) *FieldError {
	if no := noCode(item.Code); item.Code != "" && no != "" && !isVoucher(text) {
		return fieldErr(KeyInvalidCode, "code", "%s", no)
	}
	if isPlaceholder(item.HolderID) || item.HolderID == "0" {
		item.HolderID = ""
	}
	alone := item.Gift == nil && item.LoyaltyCard == nil && item.Type != VoucherGift && item.Type != VoucherLoyalty && !item.HasHolder() && item.Redemption.RedeemedBy == nil
	return unknownRestriction(text, known, alone)
}

// isVoucher reports an item that the API has answered, whose code is one whatever it looks like.
func isVoucher(text []byte) bool {
	var item struct{ ID, Object string }
	return json.Unmarshal(text, &item) == nil && item.Object == "voucher" && strings.HasPrefix(item.ID, coupon.PrefixVoucher)
}

// personBeside refuses somebody in a field that is not known, who may be the only one that can use the code.
func personBeside(name string, value []byte) *FieldError {
	cell := strings.Trim(string(value), `"`)
	if value[0] != '"' || !namesPerson(name) || isPlaceholder(cell) || !isPerson(name, cell) {
		return nil
	}
	return notSupported("", "is %q, which may be the code's owner or a past user: use %s "+
		"for an owner, redemption.redeemed_by for a past user, or metadata for a note", shown(cell), strings.Replace(holderField(name, cell), "_", ".", 1))
}

// unknownRestriction looks at the fields of an item that are not known. persons says that nobody is known yet who can
// use the code, or has used it.
func unknownRestriction(item []byte, known fieldNames, persons bool) (bad *FieldError) {
	eachField(item, func(name string, value []byte) bool {
		if !slices.Contains(known, name) {
			if bad = restriction("VoucherCreate", name, value); bad == nil {
				bad = figure(name, value)
			}
			if bad == nil && persons {
				bad = personBeside(name, value)
			}
			bad = under(shown(name), bad)
		}
		return bad == nil
	})
	return bad
}

// CheckUnits refuses a file for import in which an amount is written with a fraction, as 50.00
// or 12.5: nobody can say in which unit the others are. 5000.0 is how some languages write 5000.
func CheckUnits(body []byte) (bad *FieldError) {
	money := map[string]fieldNames{"gift": {"amount", "balance"}, "discount": {"amount_off", "fixed_amount", "amount_limit", "aggregated_amount_limit"}}
	d := jx.DecodeBytes(listOf(body))
	if d.Next() != jx.Array {
		return nil // which is told where it is read
	}
	list, err := d.ArrIter()
	for index := 0; err == nil && bad == nil && list.Next(); index++ {
		var item jx.Raw
		if item, err = d.Raw(); err != nil {
			return nil
		}
		eachField(item, func(part string, object []byte) bool {
			eachField(object, func(name string, value []byte) bool {
				if _, cents, _ := strings.Cut(string(value), "."); value[0] != '"' && cents != "" && cents != "0" && slices.Contains(money[part], name) {
					bad = under(indexed(index), under(part, fieldErr(KeyInvalidPayload, name, "is %s: amounts must be whole numbers in minor units, 1250 for 12.50. Convert the whole file", shown(string(value)))))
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
	eachField(item, func(name string, value []byte) bool {
		if name == "code" && len(value) > 0 && value[0] == '"' {
			code = strings.Trim(string(value), `"`)
		}
		return code == ""
	})
	return code
}

// eachField hands out the fields of an object of valid JSON, until each returns false.
func eachField(object []byte, each func(name string, value []byte) bool) {
	var d jx.Decoder
	d.ResetBytes(object)
	if d.Next() != jx.Object {
		return
	}
	fields, err := d.ObjIter()
	for err == nil && fields.Next() {
		name := string(fields.Key())
		d.Next()
		var value jx.Raw
		if value, err = d.Raw(); err == nil && !each(name, value) {
			return
		}
	}
}
