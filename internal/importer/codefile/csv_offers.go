package codefile

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// Discounts that are not plain numbers: -10%, a free item, two for one.

// offerSetterOf is setterOf for fields that only corrections and answers can set. It returns nil
// for other names.
func offerSetterOf(name string) func(*csvRow, string) *wire.FieldError {
	switch name {
	case "validity_day_of_week":
		return csvDays
	case "validity_hours":
		return csvHours
	case "holder":
		return csvAnyHolder
	case "collections":
		return csvCollections
	case "except":
		return exceptProducts
	case "except_collections":
		return exceptCollections
	case "minimum_items":
		return csvAmount(func(r *csvRow) *wire.Opt[int64] { return &r.minItems })
	case "segments":
		return csvSegments
	case "exclusive":
		return csvFlag(func(r *csvRow) *wire.Opt[bool] { return &r.exclusive })
	case "combinable":
		return csvFlag(func(r *csvRow) *wire.Opt[bool] { return &r.combinable })
	case "free_item":
		return csvFreeItem
	case "one_free_of", "one_free_in_every":
		return csvOneFreeOf
	}
	return nil
}

// freeUnit returns a discount of one free unit, added to the order if missing.
func freeUnit(product string) *wire.Discount {
	return &wire.Discount{Type: wire.DiscountUnit, UnitOff: wire.Some[int64](1), UnitType: product, Effect: wire.EffectAddMissingItems}
}

func csvFreeItem(row *csvRow, cell string) *wire.FieldError {
	if len(cell) > wire.IDBytesMax || strings.Contains(cell, "|") {
		return cellError(cell, "must be a single product: for the cheapest of several, set one_free_of=1 and list them in applicable_to")
	}
	row.freeItem = freeUnit(cell)
	return nil
}

// unlimitedRepeat is a repeat count that no order reaches.
const unlimitedRepeat = 10_000

// csvOneFreeOf parses a discount on the cheapest of n items: "2" is two for one, and "2 50%" the
// second at half price.
func csvOneFreeOf(row *csvRow, cell string) *wire.FieldError {
	count, part, reduced := strings.Cut(cell, " ")
	items, ok := spelling.PlainDigits([]byte(strings.TrimSuffix(count, ",")))
	off := int64(100_00)
	if f, problem := parseNumeral(part); reduced {
		off, ok = 0, ok && problem == "" && f.percent
		if ok {
			off, _ = row.analyzer.percent(&f, row.column.header, cell, row.line) // 0 if invalid
		}
	}
	if !ok || items < 1 || off == 0 {
		return cellError(cell, "must be the item count including the free one: 2 for two for one, 6 for buy five get one free. For the second at half price, use 2 50%")
	}
	row.freeItem = &wire.Discount{Type: wire.DiscountPercent, PercentOff: wire.Some(wire.Percent(off)), Effect: "APPLY_TO_CHEAPEST", AggregatedQuantityLimit: wire.Some[int64](1)}
	if row.column.name == "one_free_in_every" {
		row.freeItem.Buy = &wire.DiscountBuy{Quantity: wire.Some(items), Repeat: wire.Some[int64](unlimitedRepeat)}
	} else if items > 1 {
		row.freeItem.Buy = &wire.DiscountBuy{Quantity: wire.Some(items)}
	}
	return nil
}

// csvAnyHolder parses an owner as an email address, phone number or source ID.
func csvAnyHolder(row *csvRow, cell string) *wire.FieldError {
	name := "holder_source_id"
	switch cell = strings.TrimSpace(cell); {
	case strings.Contains(cell, "@"):
		name, cell = "holder_email", cmp.Or(extractEmail(cell), cell)
	case strings.HasPrefix(cell, "+") && strings.Trim(cell, "+ -()/."+digits) == "":
		name = "holder_phone"
	}
	if row.out.Holder, row.out.HolderID = nil, ""; cell == "0" || isUnrestricted(cell) { // POS ID for a walk-in customer
		return nil
	}
	return setterOf(name)(row, cell)
}

// csvSegments parses the segments that a code is restricted to.
func csvSegments(row *csvRow, cell string) *wire.FieldError {
	bad := csvNames(func(r *csvRow) *[]string { return &r.conditions().Segments })(row, cell)
	for _, name := range row.conditions().Segments { // only from corrections, so the list is short
		if !slices.Contains(row.analyzer.segments, name) {
			row.analyzer.segments = append(row.analyzer.segments, name)
		}
	}
	return bad
}

// Segments returns the segments named by corrections. Call it after the last row.
func (v *VoucherCSV) Segments() []string { return v.analyzer.segments }

// csvRecipient parses a recipient column of names or email addresses. Names are not stored.
func csvRecipient(row *csvRow, cell string) *wire.FieldError {
	if row.recipient = extractEmail(cell); row.recipient == "" && !isUnrestricted(cell) && !spelling.IsPlaceholder(cell) {
		row.named = deferredCell{row.column, strings.Clone(strings.TrimSpace(cell))}
	}
	return nil
}

// extractEmail returns the email address in cell, or "" unless there is exactly one.
func extractEmail(cell string) string {
	all := slices.DeleteFunc(strings.FieldsFunc(cell, func(c rune) bool { return unicode.IsSpace(c) || strings.ContainsRune("()<>,;", c) }),
		func(word string) bool { return !containsEmail(word) })
	if len(all) != 1 {
		return ""
	}
	return all[0]
}

// finishOffer sets a discount's minimum item count, owner and exclusivity. Cards always stack.
func (row *csvRow) finishOffer() *wire.FieldError {
	if d := row.out.Discount; row.minItems.Or(0) > 0 && (d == nil || d.Buy != nil) {
		return fieldErr(wire.KeyInvalidPayload, "minimum_items", "requires a discount in the same row that has no item count of its own")
	}
	if row.analyzer == nil || row.out.Discount == nil && row.kindSoFar() != wire.VoucherDiscount {
		row.named = deferredCell{}
		return nil
	}
	if d := row.out.Discount; row.minItems.Or(0) > 0 {
		d.Buy = &wire.DiscountBuy{Quantity: row.minItems, Of: d.ApplicableTo}
	}
	if row.recipient != "" && !row.out.HasHolder() {
		row.out.Holder = &wire.Person{Email: row.recipient}
	}
	switch {
	case !row.exclusive.Or(!row.combinable.Or(true)):
	case row.analyzer.KeepFreeShipping && row.out.Campaign == wire.FreeShippingCampaign:
		row.out.Campaign = wire.ExclusiveFreeShippingCampaign
	case row.analyzer.Type != "" || row.out.Campaign != "":
		return fieldErr(wire.KeyInvalidPayload, "", "is exclusive, but its campaign is not: make the campaign exclusive, or import the code without it")
	default:
		row.out.Campaign = wire.ExclusiveCampaign
	}
	return nil
}

// withoutMinus strips discount notation: -10%, € -8, 8,00-, minus 5, 10% off everything. minus
// reports a minus sign or word.
func withoutMinus(cell string) (rest string, minus bool) {
	const signs = "-−–"
	first := strings.IndexAny(cell, digits)
	if first < 0 || first == 0 && !strings.ContainsAny(cell, " -") { // fast path
		return cell, false
	}
	before, after := strings.TrimSpace(cell[:first]), strings.TrimSpace(cell[first:])
	if word, unit, _ := strings.Cut(before, " "); vocabulary.IsName(vocabulary.MinusWords, strings.ToLower(word)) {
		before, minus = unit, true
	} else if unit := strings.Trim(before, signs+" "); unit != before {
		before, minus = unit, true
	} else if number, cut := strings.CutSuffix(after, "-"); cut && unicode.IsDigit(rune(number[len(number)-1])) { // 8,- has no cents
		after, minus = number, true
	}
	if number, target, found := strings.Cut(after, " off "); found && isUnrestricted(target) {
		after = number + " off"
	} else if !minus {
		return cell, false
	}
	return before + after, minus
}

// isOverdrawn reports whether a row that may be a card has a negative value.
func (row *csvRow) isOverdrawn(f *numeral) bool {
	switch kind := row.kindSoFar(); {
	case row.negative == "":
		return false
	case kind != "":
		return kind != wire.VoucherDiscount
	case row.valueColumn.name == "gift_amount":
		return row.discountType == ""
	case f.percent, row.discountType != "", row.valueColumn.isDiscount(), row.valueColumn.mapped:
		return false
	}
	return row.analyzer.cardFile && !row.balances || slices.ContainsFunc(row.money, isCardAmount) ||
		slices.ContainsFunc(row.metadata, func(m csvMember) bool { return kindOfCode(m.value) == wire.VoucherGift })
}

// kindSoFar returns the row's voucher type, or else the campaign's.
func (row *csvRow) kindSoFar() string {
	if row.out.Type != "" {
		return row.out.Type
	}
	return row.analyzer.Type
}

// isInWords matches non-numeric values such as "free coffee" or "2x1".
func isInWords(cell string, f *numeral, problem string) bool {
	return strings.ContainsFunc(cell, unicode.IsLetter) && problem == msgInvalidNumber ||
		problem == "" && slices.ContainsFunc(vocabulary.Words(cell), func(word string) bool { return vocabulary.IsName(vocabulary.FreeWords, word) }) && currenciesOf(f.currency) == ""
}

const msgNonNumericValue = "is not a number. Correct the row to a free item, one free of several (2 for 1), an amount or a percentage. For stamp cards, use a loyalty program"
