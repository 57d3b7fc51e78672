package wire

import (
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
)

// The products and collections that a discount is for, or is not for.

// CollectionsNamedMax is how many collections the rows of a file may name. A shop has some dozen categories.
const CollectionsNamedMax = 200

const objectCollection = "products_collection"

func exceptProducts(row *csvRow, cell string) *FieldError {
	return csvList(func(r *csvRow) *[]string { return &r.conditions().ExceptProducts })(row, cell)
}

func exceptCollections(row *csvRow, cell string) *FieldError {
	return csvNames(func(r *csvRow) *[]string { return &r.conditions().ExceptCollections })(row, cell)
}

func csvProducts(row *csvRow, cell string) *FieldError {
	return row.targets(cell, csvList(func(r *csvRow) *[]string { return &r.applicableTo }), exceptProducts)
}

func csvCollections(row *csvRow, cell string) *FieldError {
	return row.targets(cell, csvNames(func(r *csvRow) *[]string { return &r.collections }), exceptCollections)
}

// csvNames is csvList for names, between which people also put commas.
func csvNames(at func(*csvRow) *[]string) func(*csvRow, string) *FieldError {
	return func(row *csvRow, cell string) *FieldError {
		return csvList(at)(row, strings.ReplaceAll(cell, ",", "|"))
	}
}

// targets reads a list. In a column that somebody has named it is as people write it: all, shoes only, everything but wine.
func (row *csvRow) targets(cell string, only, except func(*csvRow, string) *FieldError) *FieldError {
	// By 5.00 off shoes, and by 20.00 at most, people mean the order. The column applicable_to of a program means each line.
	row.offOnce = row.column.meant || row.column.fixed
	if !row.column.meant {
		return only(row, cell)
	}
	if row.column.fixed {
		return only(row, withBars([]string{cell}))
	}
	if limitsNothing(cell) || isPlaceholder(cell) {
		return nil
	}
	row.inPhrase = true
	said, set := strings.Fields(strings.NewReplacer("(", " ", ")", " ").Replace(cell)), only
	but := slices.IndexFunc(said, func(word string) bool { return isName(vocabulary.ButWords, foldName(word)) })
	if but >= 0 && but < len(said)-1 {
		if before := strings.Join(said[:but], " "); before != "" && !limitsNothing(before) { // shoes except sale
			if bad := only(row, withBars(said[:but])); bad != nil {
				return bad
			}
		}
		said, set = said[but+1:], except
	}
	return set(row, withBars(said))
}

// withBars puts a | where people put a comma, and leaves out words like only.
func withBars(said []string) string {
	beside := func(word string) bool { return len(said) > 1 && isName(vocabulary.BesideTargetWords, foldName(word)) }
	for len(said) > 0 && beside(said[0]) {
		said = said[1:]
	}
	for len(said) > 0 && beside(said[len(said)-1]) {
		said = said[:len(said)-1]
	}
	return strings.NewReplacer(",", "|", ";", "|").Replace(strings.Join(said, " "))
}

// finishTargets says which products the discount of the row is for, and that nobody knows who used
// the code where that is accepted.
func (row *csvRow) finishTargets() *FieldError {
	if used := &row.out.Redemption; used.RedeemedQuantity.Or(0) > 0 && used.RedeemedBy == nil && (row.byNobody || row.forEach || row.how.mayLose(UsersColumn)) {
		used.RedeemedBy = &Users{}
	}
	if row.how != nil && (row.out.Gift != nil || row.kindSoFar() == VoucherGift) && (row.offOnce || row.applicableTo == nil) {
		row.finishCardTargets()
		return nil
	}
	d := row.out.Discount
	if c := row.out.Conditions; c != nil && c.ApplicableTo() != nil {
		if d == nil && row.kindSoFar() != VoucherDiscount {
			return fieldErr(KeyInvalidPayload, "except", "has exclusions, but the row has no discount")
		}
		row.how.noteCollections(c.ExceptCollections)
	}
	if row.discountSaid && d != nil {
		for _, one := range d.ApplicableTo {
			if one.Object == objectCollection {
				row.how.noteCollections([]string{one.ID})
			}
		}
	}
	if row.applicableTo == nil && row.collections == nil {
		return nil
	}
	if d == nil && row.offOnce {
		return fieldErr(KeyInvalidPayload, "", "has a product restriction but no discount value: add the value as a correction")
	}
	if d == nil || len(d.ApplicableTo) > 0 {
		return fieldErr(KeyInvalidPayload, "applicable_to", "needs a discount_type and a value in the same row")
	}
	switch {
	case d.Effect != "":
	case d.Type == DiscountAmount && row.offOnce:
		d.Effect = EffectItemsProportionally
	default:
		d.Effect = EffectApplyToItems
	}
	for _, id := range row.applicableTo {
		d.ApplicableTo = append(d.ApplicableTo, DiscountTarget{SourceID: id})
	}
	for _, name := range row.collections {
		d.ApplicableTo = append(d.ApplicableTo, DiscountTarget{Object: objectCollection, ID: name})
	}
	if d.Type == DiscountPercent && d.AmountLimit.Set && row.offOnce {
		d.AggregatedAmountLimit, d.AmountLimit = d.AmountLimit, Opt[int64]{}
	}
	if d == row.given && d.Buy != nil { // two coffees for one, and not a coffee for a cake
		d.Buy.Of = d.ApplicableTo
	}
	row.how.noteCollections(row.collections)
	return nil
}

// finishCardTargets lets a card pay only orders that have nothing else. It pays for an order as a whole, and gets its part of all that comes back.
func (row *csvRow) finishCardTargets() {
	if row.applicableTo == nil && row.collections == nil && row.out.Conditions == nil {
		return
	}
	c := row.conditions()
	c.OnlyProducts, c.OnlyCollections = row.applicableTo, row.collections
	c.WithoutProducts, c.WithoutCollections = append(c.WithoutProducts, c.ExceptProducts...), c.ExceptCollections
	c.ExceptProducts, c.ExceptCollections = nil, nil
	row.how.noteCollections(slices.Concat(c.OnlyCollections, c.WithoutCollections))
}

func (u *understanding) noteCollections(names []string) {
	for _, name := range names {
		if len(u.collections) <= CollectionsNamedMax && !slices.Contains(u.collections, name) {
			u.collections = append(u.collections, strings.Clone(name))
		}
	}
}

// Collections are those that the rows name, after the last one. Of more than CollectionsNamedMax it has one.
func (v *VoucherCSV) Collections() []string { return v.how.collections }
