package wire

import (
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
)

// Product and collection inclusions and exclusions.

// CollectionsNamedMax limits the collections named in a file. A typical shop has a few dozen.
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

// csvNames is like csvList but also splits at commas.
func csvNames(at func(*csvRow) *[]string) func(*csvRow, string) *FieldError {
	return func(row *csvRow, cell string) *FieldError {
		return csvList(at)(row, strings.ReplaceAll(cell, ",", "|"))
	}
}

// targets parses a target list. Explicitly mapped columns accept phrases: all, shoes only,
// everything but wine.
func (row *csvRow) targets(cell string, only, except func(*csvRow, string) *FieldError) *FieldError {
	// In "5.00 off shoes" or "at most 20.00", people mean per order. The applicable_to column means
	// per line.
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

// withBars replaces commas with | and trims words such as "only".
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

// finishTargets sets the discount's targets, and records past users as unknown if that was
// accepted.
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
	if d == row.given && d.Buy != nil { // the qualifying purchase must be of the same products
		d.Buy.Of = d.ApplicableTo
	}
	row.how.noteCollections(row.collections)
	return nil
}

// finishCardTargets restricts a card to orders containing only its targets, since a card pays for,
// and is refunded from, the whole order.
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

// Collections returns up to CollectionsNamedMax+1 collections named by rows. Call it after the last
// row.
func (v *VoucherCSV) Collections() []string { return v.how.collections }
