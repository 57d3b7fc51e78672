package wire

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
)

// Parsing of voucher and discount types.

// voucherKinds maps exact and folded names to voucher types.
var voucherKinds = map[string]string{
	VoucherDiscount: VoucherDiscount, "discountvoucher": VoucherDiscount, "discount": VoucherDiscount,
	VoucherGift: VoucherGift, "giftvoucher": VoucherGift, "gift": VoucherGift,
	VoucherLoyalty: VoucherLoyalty, "loyaltycard": VoucherLoyalty, "loyalty": VoucherLoyalty,
}

func csvVoucherType(row *csvRow, cell string) *FieldError {
	kind := voucherKinds[cell]
	if kind == "" {
		kind = voucherKinds[foldName(cell)]
	}
	if kind == "" && row.how != nil {
		kind = kindOfCode(cell)
	}
	if kind == "" {
		return unknownValue(cell, []string{VoucherDiscount, VoucherGift, VoucherLoyalty})
	}
	if row.out.Type != "" && row.out.Type != kind {
		return fieldErr(KeyInvalidPayload, "", "indicates %s, but another column indicates %s", kind, row.out.Type)
	}
	row.out.Type = kind
	return nil
}

// kindOfCode maps an informal word for a gift card or discount to its type, or returns "".
func kindOfCode(cell string) string {
	const bytesMax = 40 // excludes sentences
	if len(cell) > bytesMax || strings.ContainsAny(cell, digits) {
		return ""
	}
	switch folded := foldName(cell); {
	case isName(vocabulary.GiftKinds, folded):
		return VoucherGift
	case isName(vocabulary.CouponKinds, folded), voucherKinds[folded] == VoucherDiscount:
		return VoucherDiscount
	}
	return ""
}

// csvType parses a column that may hold the voucher type or the discount type.
func csvType(row *csvRow, cell string) *FieldError {
	err := csvVoucherType(row, cell)
	if err == nil || row.discountType != "" {
		return err
	}
	if other := csvDiscountType(row, cell); other != nil && foldName(cell) == "fixed" {
		return other
	} else if other != nil {
		return err
	}
	return nil
}

func csvDiscountType(row *csvRow, cell string) *FieldError {
	values := []string{DiscountAmount, DiscountPercent, DiscountFixed, DiscountUnit}
	if slices.Contains(values, cell) { // fast path
		if cell == DiscountFixed { // in a shop's own table this usually means an amount off
			row.misses(row.column, cell)
		}
		row.discountType = cell
		return nil
	}
	if kind := kindInWords(cell); kind != "" && row.how != nil {
		row.discountType, row.inWords, row.unit = kind, true, moneyIn(cell)
		return nil
	}
	if row.how != nil && foldName(cell) == "fixed" && strings.TrimSpace(cell) != DiscountFixed {
		return fieldErr(KeyInvalidPayload, "", "is %q: use AMOUNT for an amount off, or FIXED for a fixed order total", shown(cell))
	}
	for _, v := range values {
		if strings.EqualFold(strings.TrimSpace(cell), v) {
			row.discountType = v
			return nil
		}
	}
	return unknownValue(cell, values)
}

// kindInWords parses a discount type such as "Percentage off", "Fixed cart discount" or "€ off". It
// returns "" if unsure.
func kindInWords(cell string) string {
	cell = strings.ToLower(cell)
	percent, money, fixed, besides := strings.Contains(cell, "%"), false, false, false
	said := strings.FieldsFunc(cell, func(c rune) bool { return !unicode.IsLetter(c) && !unicode.Is(unicode.Sc, c) })
	for _, word := range said {
		switch {
		case hasWord(vocabulary.PercentKinds, word):
			percent = true
		case hasWord(vocabulary.FixedKinds, word):
			fixed = true
		case hasWord(vocabulary.MoneyKinds, word), unicode.Is(unicode.Sc, []rune(word)[0]):
			money = true
		case word == "fixedamount":
			money = true
		case !hasWord(vocabulary.BesideKindWords, word):
			return ""
		}
		besides = besides || hasWord(vocabulary.BesideFixedWords, word)
	}
	switch {
	case percent && !money:
		return DiscountPercent
	case !percent && (money || fixed && besides):
		return DiscountAmount
	}
	return ""
}

// moneyIn returns the currency in a phrase such as "€ off" or "Dollar amount", or "".
func moneyIn(cell string) string {
	for _, word := range strings.FieldsFunc(strings.ToLower(cell), func(c rune) bool { return !unicode.IsLetter(c) && !unicode.Is(unicode.Sc, c) }) {
		switch {
		case unicode.Is(unicode.Sc, []rune(word)[0]), hasWord(" euro euros ", word):
			return word
		case hasWord(" dollar dollars ", word):
			return "$"
		case hasWord(" pound pounds ", word):
			return "£"
		}
	}
	return ""
}

// csvUnit parses the value's unit: %, EUR, Prozent. Other text becomes metadata.
func csvUnit(row *csvRow, cell string) *FieldError {
	switch kind := kindInWords(cell); {
	case unitOf(strings.TrimSpace(cell)) != "" && kind != DiscountPercent && (row.how.Type == VoucherGift || row.how.ofCards):
		row.unit = strings.TrimSpace(cell)
	case kind != "":
		row.column.callsKinds = true
		row.discountType, row.inWords, row.unit = kind, true, moneyIn(cell)
	case unitOf(strings.TrimSpace(cell)) != "":
		row.discountType, row.unit = DiscountAmount, strings.TrimSpace(cell)
	case isName(vocabulary.GiftKinds, foldName(cell)):
		row.column.callsKinds = true
		return csvVoucherType(row, cell)
	default:
		if kindOfCode(cell) == "" {
			row.misses(row.column, cell)
		}
		row.metadata = append(row.metadata, csvMember{row.column.key, cell})
	}
	return nil
}

// paysByCard reports whether f is an amount in a file of cards. As a discount, its remainder would
// be lost after one order.
func (row *csvRow) paysByCard(f *numeral) bool {
	return row.how.ofCards && row.negative == "" && row.how.Discount == "" && !f.percent && row.valued.unit != "%" && (f.currency != "" || row.valued.unit != "" || row.unit != "")
}

// calledCard returns the metadata cell that labels the code a gift card. Columns explicitly mapped
// to metadata are ignored.
func (row *csvRow) calledCard(columns []csvColumn) (note csvMember, is bool) {
	for _, m := range row.metadata {
		if kindOfCode(m.value) == VoucherGift && slices.ContainsFunc(columns, func(c csvColumn) bool { return c.header == m.key && c.name == "" }) {
			return m, true
		}
	}
	return note, false
}

// calledDiscount reports whether the row suggests a discount: "£5 off", "Coupon" in any column, a
// limit or a condition.
func (row *csvRow) calledDiscount() bool {
	return row.out.Redemption.Quantity.Set || row.most.Set || row.usesLeft.Set || row.single.Set || row.saysDiscount()
}

// saysDiscount is like calledDiscount but ignores the total usage limit.
func (row *csvRow) saysDiscount() bool {
	return row.negative != "" || row.valued.isDiscount() || row.valued.plain == MeansAmount || row.out.Redemption.PerCustomer.Set ||
		row.once.Set || !row.out.Conditions.Empty() ||
		slices.ContainsFunc(words(row.value), func(word string) bool { return hasWord(vocabulary.OffWords, word) }) ||
		slices.ContainsFunc(row.metadata, func(m csvMember) bool { return kindOfCode(m.value) == VoucherDiscount })
}

// mayBeCard rejects an assumed discount that may be a card. As a discount it would be consumed by
// one order, or work although the card was never sold.
func (v *VoucherCSV) mayBeCard(row *csvRow, cells []string) string {
	if !row.supposed || row.valued.isDiscount() {
		return ""
	}
	note, called := row.calledCard(v.columns)
	balances := v.has(" gift_balance ") && !row.gift.Balance.Set
	switch {
	case called && balances:
		return v.lacksBalance("gift_balance", cells)
	case called:
		return fmt.Sprintf("%s is %q, but the code would be imported as a discount: rename the column to voucher_type if it is the code type, or to %s%s for a note",
			note.key, shown(note.value), metadataPrefix, note.key)
	case balances && !row.calledDiscount():
		return fmt.Sprintf("%s. If it is a discount, write %q under %s", v.lacksBalance("gift_balance", cells), shown(strings.TrimSpace(row.value))+" off", row.valued.header)
	}
	return ""
}
