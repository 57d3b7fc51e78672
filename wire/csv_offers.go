package wire

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
)

// What people give that is no plain number: -10%, a free coffee, two for one.

// offerSetterOf is setterOf for what a correction or an answer can say, and no header does; nil for any other name.
func offerSetterOf(name string) func(*csvRow, string) *FieldError {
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
		return csvAmount(func(r *csvRow) *Opt[int64] { return &r.leastItems })
	case "segments":
		return csvSegments
	case "exclusive":
		return csvFlag(func(r *csvRow) *Opt[bool] { return &r.exclusive })
	case "combinable":
		return csvFlag(func(r *csvRow) *Opt[bool] { return &r.combinable })
	case "free_item":
		return csvFreeItem
	case "one_free_of", "one_free_in_every":
		return csvOneFreeOf
	}
	return nil
}

// freeUnit is one unit of a product, which an order gets that lacks it.
func freeUnit(product string) *Discount {
	return &Discount{Type: DiscountUnit, UnitOff: Some[int64](1), UnitType: product, Effect: EffectAddMissingItems}
}

func csvFreeItem(row *csvRow, cell string) *FieldError {
	if len(cell) > IDBytesMax || strings.Contains(cell, "|") {
		return says(cell, "must be a single product: for the cheapest of several, set one_free_of=1 and list them in applicable_to")
	}
	row.given = freeUnit(cell)
	return nil
}

// everyTime is more purchases than an order has.
const everyTime = 10_000

// csvOneFreeOf makes the cheapest item free in an order that has so many: 2 is two for one, and 2 50% the second at half price.
func csvOneFreeOf(row *csvRow, cell string) *FieldError {
	count, part, reduced := strings.Cut(cell, " ")
	items, ok := plainDigits([]byte(strings.TrimSuffix(count, ",")))
	off := int64(100_00)
	if f, wrong := parseFigure(part); reduced {
		off, ok = 0, ok && wrong == "" && f.percent
		if ok {
			off, _ = row.how.percent(&f, row.column.header, cell, row.line) // 0 if it is none
		}
	}
	if !ok || items < 1 || off == 0 {
		return says(cell, "must be the item count including the free one: 2 for two for one, 6 for buy five get one free. For the second at half price, use 2 50%")
	}
	row.given = &Discount{Type: DiscountPercent, PercentOff: Some(Percent(off)), Effect: "APPLY_TO_CHEAPEST", AggregatedQuantityLimit: Some[int64](1)}
	if row.column.name == "one_free_in_every" {
		row.given.Buy = &DiscountBuy{Quantity: Some(items), Repeat: Some[int64](everyTime)}
	} else if items > 1 {
		row.given.Buy = &DiscountBuy{Quantity: Some(items)}
	}
	return nil
}

// csvAnyHolder reads who alone can use a code, by the form of the cell.
func csvAnyHolder(row *csvRow, cell string) *FieldError {
	name := "holder_source_id"
	switch cell = strings.TrimSpace(cell); {
	case strings.Contains(cell, "@"):
		name, cell = "holder_email", cmp.Or(addressIn(cell), cell)
	case strings.HasPrefix(cell, "+") && strings.Trim(cell, "+ -()/."+digits) == "":
		name = "holder_phone"
	}
	if row.out.Holder, row.out.HolderID = nil, ""; cell == "0" || limitsNothing(cell) { // a till's number for somebody who walks in
		return nil
	}
	return setterOf(name)(row, cell)
}

// csvSegments reads the groups of customers who alone can use a code.
func csvSegments(row *csvRow, cell string) *FieldError {
	bad := csvNames(func(r *csvRow) *[]string { return &r.conditions().Segments })(row, cell)
	for _, name := range row.conditions().Segments { // of corrections alone, which are few
		if !slices.Contains(row.how.segments, name) {
			row.how.segments = append(row.how.segments, name)
		}
	}
	return bad
}

// Segments are those that corrections name, after the last row.
func (v *VoucherCSV) Segments() []string { return v.how.segments }

// csvAddressed is for a column in which people stand beside cards and beside discounts, by name or by address. No name is kept.
func csvAddressed(row *csvRow, cell string) *FieldError {
	if row.addressed = addressIn(cell); row.addressed == "" && !limitsNothing(cell) && !isPlaceholder(cell) {
		row.named = csvAside{row.column, strings.Clone(strings.TrimSpace(cell))}
	}
	return nil
}

// addressIn returns the one e-mail address of a cell, also beside a name; "" for none, or for several.
func addressIn(cell string) string {
	all := slices.DeleteFunc(strings.FieldsFunc(cell, func(c rune) bool { return unicode.IsSpace(c) || strings.ContainsRune("()<>,;", c) }),
		func(word string) bool { return !isAddress(word) })
	if len(all) != 1 {
		return ""
	}
	return all[0]
}

// ExclusiveCampaign is the campaign that gets the codes of a list which go with no other discount: a code alone cannot say that.
const ExclusiveCampaign = "Not with other discounts"

// finishOffer says of how many items a discount is, whose it is, and whether it goes with others. Cards pay beside all.
func (row *csvRow) finishOffer() *FieldError {
	if d := row.out.Discount; row.leastItems.Or(0) > 0 && (d == nil || d.Buy != nil) {
		return fieldErr(KeyInvalidPayload, "minimum_items", "requires a discount in the same row that has no item count of its own")
	}
	if row.how == nil || row.out.Discount == nil && row.kindSoFar() != VoucherDiscount {
		row.named = csvAside{}
		return nil
	}
	if d := row.out.Discount; row.leastItems.Or(0) > 0 {
		d.Buy = &DiscountBuy{Quantity: row.leastItems, Of: d.ApplicableTo}
	}
	if row.addressed != "" && !row.out.HasHolder() {
		row.out.Holder = &Person{Email: row.addressed}
	}
	switch {
	case !row.exclusive.Or(!row.combinable.Or(true)):
	case row.how.Type != "" || row.out.Campaign != "":
		return fieldErr(KeyInvalidPayload, "", "is exclusive, but its campaign is not: make the campaign exclusive, or import the code without it")
	default:
		row.out.Campaign = ExclusiveCampaign
	}
	return nil
}

// withoutMinus cuts what says of a number that it is taken off: -10%, € -8, 8,00-, minus 5, 10% off everything. minus reports a
// sign, or a word for one.
func withoutMinus(cell string) (rest string, minus bool) {
	const signs = "-−–"
	first := strings.IndexAny(cell, digits)
	if first < 0 || first == 0 && !strings.ContainsAny(cell, " -") { // nearly all
		return cell, false
	}
	before, after := strings.TrimSpace(cell[:first]), strings.TrimSpace(cell[first:])
	if word, unit, _ := strings.Cut(before, " "); isName(vocabulary.MinusWords, strings.ToLower(word)) {
		before, minus = unit, true
	} else if unit := strings.Trim(before, signs+" "); unit != before {
		before, minus = unit, true
	} else if number, cut := strings.CutSuffix(after, "-"); cut && unicode.IsDigit(rune(number[len(number)-1])) { // 8,- has no cents
		after, minus = number, true
	}
	if number, what, found := strings.Cut(after, " off "); found && limitsNothing(what) {
		after = number + " off"
	} else if !minus {
		return cell, false
	}
	return before + after, minus
}

// isOverdrawn reports a minus in a row that may be a card, which then owes money.
func (row *csvRow) isOverdrawn(f *numeral) bool {
	switch kind := row.kindSoFar(); {
	case row.negative == "":
		return false
	case kind != "":
		return kind != VoucherDiscount
	case row.valued.name == "gift_amount":
		return row.discountType == ""
	case f.percent, row.discountType != "", row.valued.isDiscount(), row.valued.meant:
		return false
	}
	return row.how.ofCards && !row.balances || slices.ContainsFunc(row.money, isOfCard) ||
		slices.ContainsFunc(row.metadata, func(m csvMember) bool { return kindOfCode(m.value) == VoucherGift })
}

// kindSoFar is the type that the row or its campaign says.
func (row *csvRow) kindSoFar() string {
	if row.out.Type != "" {
		return row.out.Type
	}
	return row.how.Type
}

// isInWords reports a value that no number can say: free coffee, 2x1.
func isInWords(cell string, f *numeral, wrong string) bool {
	return strings.ContainsFunc(cell, unicode.IsLetter) && wrong == noNumber ||
		wrong == "" && slices.ContainsFunc(words(cell), func(word string) bool { return isName(vocabulary.FreeWords, word) }) && currenciesOf(f.currency) == ""
}

const noAmount = "is not a number. Correct the row to a free item, one free of several (2 for 1), an amount or a percentage. For stamp cards, use a loyalty program"
