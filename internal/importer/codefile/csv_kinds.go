package codefile

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// Parsing of voucher and discount types.

// voucherKinds maps exact and folded names to voucher types.
var voucherKinds = map[string]string{
	wire.VoucherDiscount: wire.VoucherDiscount, "discountvoucher": wire.VoucherDiscount, "discount": wire.VoucherDiscount,
	wire.VoucherGift: wire.VoucherGift, "giftvoucher": wire.VoucherGift, "gift": wire.VoucherGift,
	wire.VoucherLoyalty: wire.VoucherLoyalty, "loyaltycard": wire.VoucherLoyalty, "loyalty": wire.VoucherLoyalty,
}

func csvVoucherType(row *csvRow, cell string) *wire.FieldError {
	kind := voucherKinds[cell]
	if kind == "" {
		kind = voucherKinds[spelling.Fold(cell)]
	}
	if kind == "" && row.analyzer != nil {
		kind = kindOfCode(cell)
	}
	if kind == "" {
		return wire.CheckEnum(cell, []string{wire.VoucherDiscount, wire.VoucherGift, wire.VoucherLoyalty})
	}
	if row.out.Type != "" && row.out.Type != kind {
		return fieldErr(wire.KeyInvalidPayload, "", "indicates %s, but another column indicates %s", kind, row.out.Type)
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
	switch folded := spelling.Fold(cell); {
	case vocabulary.IsName(vocabulary.GiftKinds, folded):
		return wire.VoucherGift
	case vocabulary.IsName(vocabulary.CouponKinds, folded), voucherKinds[folded] == wire.VoucherDiscount:
		return wire.VoucherDiscount
	}
	return ""
}

// csvType parses a column that may hold the voucher type or the discount type.
func csvType(row *csvRow, cell string) *wire.FieldError {
	err := csvVoucherType(row, cell)
	if err == nil || row.discountType != "" {
		return err
	}
	if other := csvDiscountType(row, cell); other != nil && spelling.Fold(cell) == "fixed" {
		return other
	} else if other != nil {
		return err
	}
	return nil
}

func csvDiscountType(row *csvRow, cell string) *wire.FieldError {
	values := []string{wire.DiscountAmount, wire.DiscountPercent, wire.DiscountFixed, wire.DiscountUnit}
	if slices.Contains(values, cell) { // fast path
		if cell == wire.DiscountFixed { // in a shop's own table this usually means an amount off
			row.recordUnparsed(row.column, cell)
		}
		row.discountType = cell
		return nil
	}
	if kind := parseDiscountPhrase(cell); kind != "" && row.analyzer != nil {
		row.discountType, row.inWords, row.unit = kind, true, currencyInPhrase(cell)
		return nil
	}
	if row.analyzer != nil && spelling.Fold(cell) == "fixed" && strings.TrimSpace(cell) != wire.DiscountFixed {
		return fieldErr(wire.KeyInvalidPayload, "", "is %q: use AMOUNT for an amount off, or FIXED for a fixed order total", spelling.Truncate(cell))
	}
	for _, v := range values {
		if strings.EqualFold(strings.TrimSpace(cell), v) {
			row.discountType = v
			return nil
		}
	}
	return wire.CheckEnum(cell, values)
}

// parseDiscountPhrase parses a discount type such as "Percentage off", "Fixed cart discount" or "€ off". It
// returns "" if unsure.
func parseDiscountPhrase(cell string) string {
	cell = strings.ToLower(cell)
	percent, money, fixed, besides := strings.Contains(cell, "%"), false, false, false
	tokens := strings.FieldsFunc(cell, func(c rune) bool { return !unicode.IsLetter(c) && !unicode.Is(unicode.Sc, c) })
	for _, word := range tokens {
		switch {
		case vocabulary.Has(vocabulary.PercentKinds, word):
			percent = true
		case vocabulary.Has(vocabulary.FixedKinds, word):
			fixed = true
		case vocabulary.Has(vocabulary.MoneyKinds, word), unicode.Is(unicode.Sc, []rune(word)[0]):
			money = true
		case word == "fixedamount":
			money = true
		case !vocabulary.Has(vocabulary.BesideKindWords, word):
			return ""
		}
		besides = besides || vocabulary.Has(vocabulary.BesideFixedWords, word)
	}
	switch {
	case percent && !money:
		return wire.DiscountPercent
	case !percent && (money || fixed && besides):
		return wire.DiscountAmount
	}
	return ""
}

// currencyInPhrase returns the currency in a phrase such as "€ off" or "Dollar amount", or "".
func currencyInPhrase(cell string) string {
	for _, word := range strings.FieldsFunc(strings.ToLower(cell), func(c rune) bool { return !unicode.IsLetter(c) && !unicode.Is(unicode.Sc, c) }) {
		switch {
		case unicode.Is(unicode.Sc, []rune(word)[0]), vocabulary.Has(" euro euros ", word):
			return word
		case vocabulary.Has(" dollar dollars ", word):
			return "$"
		case vocabulary.Has(" pound pounds ", word):
			return "£"
		}
	}
	return ""
}

// csvUnit parses the value's unit: %, EUR, Prozent. Other text becomes metadata.
func csvUnit(row *csvRow, cell string) *wire.FieldError {
	switch kind := parseDiscountPhrase(cell); {
	case unitOf(strings.TrimSpace(cell)) != "" && kind != wire.DiscountPercent && (row.analyzer.Type == wire.VoucherGift || row.analyzer.cardFile):
		row.unit = strings.TrimSpace(cell)
	case kind != "":
		row.column.hasTypeNames = true
		row.discountType, row.inWords, row.unit = kind, true, currencyInPhrase(cell)
	case unitOf(strings.TrimSpace(cell)) != "":
		row.discountType, row.unit = wire.DiscountAmount, strings.TrimSpace(cell)
	case vocabulary.IsName(vocabulary.GiftKinds, spelling.Fold(cell)):
		row.column.hasTypeNames = true
		return csvVoucherType(row, cell)
	default:
		if kindOfCode(cell) == "" {
			row.recordUnparsed(row.column, cell)
		}
		row.metadata = append(row.metadata, csvMember{row.column.key, cell})
	}
	return nil
}

// isCardValue reports whether f is an amount in a file of cards. As a discount, its remainder would
// be lost after one order.
func (row *csvRow) isCardValue(f *numeral) bool {
	return row.analyzer.cardFile && row.negative == "" && row.analyzer.Discount == "" && !f.percent && row.valueColumn.unit != "%" && (f.currency != "" || row.valueColumn.unit != "" || row.unit != "")
}

// cardLabel returns the metadata cell that labels the code a gift card. Columns explicitly mapped
// to metadata are ignored.
func (row *csvRow) cardLabel(columns []csvColumn) (note csvMember, is bool) {
	for _, m := range row.metadata {
		if kindOfCode(m.value) == wire.VoucherGift && slices.ContainsFunc(columns, func(c csvColumn) bool { return c.header == m.key && c.name == "" }) {
			return m, true
		}
	}
	return note, false
}

// looksLikeDiscount reports whether the row suggests a discount: "£5 off", "Coupon" in any column, a
// limit or a condition.
func (row *csvRow) looksLikeDiscount() bool {
	return row.out.Redemption.Quantity.Set || row.maxUses.Set || row.usesLeft.Set || row.single.Set || row.hasDiscountHint()
}

// hasDiscountHint is like looksLikeDiscount but ignores the total usage limit.
func (row *csvRow) hasDiscountHint() bool {
	return row.negative != "" || row.valueColumn.isDiscount() || row.valueColumn.plain == wire.MeansAmount || row.out.Redemption.PerCustomer.Set ||
		row.once.Set || !row.out.Conditions.Empty() ||
		slices.ContainsFunc(vocabulary.Words(row.value), func(word string) bool { return vocabulary.Has(vocabulary.OffWords, word) }) ||
		slices.ContainsFunc(row.metadata, func(m csvMember) bool { return kindOfCode(m.value) == wire.VoucherDiscount })
}

// checkAssumedDiscount rejects an assumed discount that may be a card. As a discount it would be consumed by
// one order, or work although the card was never sold.
func (v *VoucherCSV) checkAssumedDiscount(row *csvRow, cells []string) string {
	if !row.inferred || row.valueColumn.isDiscount() {
		return ""
	}
	note, called := row.cardLabel(v.columns)
	balances := v.has(" gift_balance ") && !row.gift.Balance.Set
	switch {
	case called && balances:
		return v.missingBalanceMessage("gift_balance", cells)
	case called:
		return fmt.Sprintf("%s is %q, but the code would be imported as a discount: rename the column to voucher_type if it is the code type, or to %s%s for a note",
			note.key, spelling.Truncate(note.value), metadataPrefix, note.key)
	case balances && !row.looksLikeDiscount():
		return fmt.Sprintf("%s. If it is a discount, write %q under %s", v.missingBalanceMessage("gift_balance", cells), spelling.Truncate(strings.TrimSpace(row.value))+" off", row.valueColumn.header)
	}
	return ""
}
