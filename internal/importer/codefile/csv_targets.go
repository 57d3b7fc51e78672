package codefile

import (
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// Product and collection inclusions and exclusions.

// CollectionsNamedMax limits the collections named in a file. A typical shop has a few dozen.
const CollectionsNamedMax = 200

func exceptProducts(row *csvRow, cell string) *wire.FieldError {
	return csvList(func(r *csvRow) *[]string { return &r.conditions().ExceptProducts })(row, cell)
}

func exceptCollections(row *csvRow, cell string) *wire.FieldError {
	return csvNames(func(r *csvRow) *[]string { return &r.conditions().ExceptCollections })(row, cell)
}

func csvProducts(row *csvRow, cell string) *wire.FieldError {
	return row.targets(cell, csvList(func(r *csvRow) *[]string { return &r.applicableTo }), exceptProducts)
}

func csvCollections(row *csvRow, cell string) *wire.FieldError {
	return row.targets(cell, csvNames(func(r *csvRow) *[]string { return &r.collections }), exceptCollections)
}

// csvNames is like csvList but also splits at commas.
func csvNames(at func(*csvRow) *[]string) func(*csvRow, string) *wire.FieldError {
	return func(row *csvRow, cell string) *wire.FieldError {
		return csvList(at)(row, strings.ReplaceAll(cell, ",", "|"))
	}
}

// targets parses a target list. Explicitly mapped columns accept phrases: all, shoes only,
// everything but wine.
func (row *csvRow) targets(cell string, only, except func(*csvRow, string) *wire.FieldError) *wire.FieldError {
	// In "5.00 off shoes" or "at most 20.00", people mean per order. The applicable_to column means
	// per line.
	row.offOnce = row.column.mapped || row.column.fromFix
	if !row.column.mapped {
		return only(row, cell)
	}
	if row.column.fromFix {
		return only(row, joinTargets([]string{cell}))
	}
	if isUnrestricted(cell) || spelling.IsPlaceholder(cell) {
		return nil
	}
	row.inPhrase = true
	tokens, set := strings.Fields(strings.NewReplacer("(", " ", ")", " ").Replace(cell)), only
	but := slices.IndexFunc(tokens, func(word string) bool { return vocabulary.IsName(vocabulary.ButWords, spelling.Fold(word)) })
	if but >= 0 && but < len(tokens)-1 {
		if before := strings.Join(tokens[:but], " "); before != "" && !isUnrestricted(before) { // shoes except sale
			if bad := only(row, joinTargets(tokens[:but])); bad != nil {
				return bad
			}
		}
		tokens, set = tokens[but+1:], except
	}
	return set(row, joinTargets(tokens))
}

// joinTargets replaces commas with | and trims words such as "only".
func joinTargets(tokens []string) string {
	beside := func(word string) bool {
		return len(tokens) > 1 && vocabulary.IsName(vocabulary.BesideTargetWords, spelling.Fold(word))
	}
	for len(tokens) > 0 && beside(tokens[0]) {
		tokens = tokens[1:]
	}
	for len(tokens) > 0 && beside(tokens[len(tokens)-1]) {
		tokens = tokens[:len(tokens)-1]
	}
	return strings.NewReplacer(",", "|", ";", "|").Replace(strings.Join(tokens, " "))
}

// finishTargets sets the discount's targets, and records past users as unknown if that was
// accepted.
func (row *csvRow) finishTargets() *wire.FieldError {
	if used := &row.out.Redemption; used.RedeemedQuantity.Or(0) > 0 && used.RedeemedBy == nil && (row.anonymousUses || row.forEach || row.analyzer.mayLose(UsersColumn)) {
		used.RedeemedBy = &wire.Users{}
	}
	if row.analyzer != nil && (row.out.Gift != nil || row.kindSoFar() == wire.VoucherGift) && (row.offOnce || row.applicableTo == nil) {
		row.finishCardTargets()
		return nil
	}
	d := row.out.Discount
	if c := row.out.Conditions; c != nil && c.ApplicableTo() != nil {
		if d == nil && row.kindSoFar() != wire.VoucherDiscount {
			return fieldErr(wire.KeyInvalidPayload, "except", "has exclusions, but the row has no discount")
		}
		row.analyzer.noteCollections(c.ExceptCollections)
	}
	if row.discountFromFix && d != nil {
		for _, item := range d.ApplicableTo {
			if item.Object == wire.ObjectCollection {
				row.analyzer.noteCollections([]string{item.ID})
			}
		}
	}
	if row.applicableTo == nil && row.collections == nil {
		return nil
	}
	if d == nil && row.offOnce {
		return fieldErr(wire.KeyInvalidPayload, "", "has a product restriction but no discount value: add the value as a correction")
	}
	if d == nil || len(d.ApplicableTo) > 0 {
		return fieldErr(wire.KeyInvalidPayload, "applicable_to", "needs a discount_type and a value in the same row")
	}
	switch {
	case d.Effect != "":
	case d.Type == wire.DiscountAmount && row.offOnce:
		d.Effect = wire.EffectItemsProportionally
	default:
		d.Effect = wire.EffectApplyToItems
	}
	for _, id := range row.applicableTo {
		d.ApplicableTo = append(d.ApplicableTo, wire.DiscountTarget{SourceID: id})
	}
	for _, name := range row.collections {
		d.ApplicableTo = append(d.ApplicableTo, wire.DiscountTarget{Object: wire.ObjectCollection, ID: name})
	}
	if d.Type == wire.DiscountPercent && d.AmountLimit.Set && row.offOnce {
		d.AggregatedAmountLimit, d.AmountLimit = d.AmountLimit, wire.Opt[int64]{}
	}
	if d == row.freeItem && d.Buy != nil { // the qualifying purchase must be of the same products
		d.Buy.Of = d.ApplicableTo
	}
	row.analyzer.noteCollections(row.collections)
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
	row.analyzer.noteCollections(slices.Concat(c.OnlyCollections, c.WithoutCollections))
}

func (a *analyzer) noteCollections(names []string) {
	for _, name := range names {
		if len(a.collections) <= CollectionsNamedMax && !slices.Contains(a.collections, name) {
			a.collections = append(a.collections, strings.Clone(name))
		}
	}
}

// Collections returns up to CollectionsNamedMax+1 collections named by rows. Call it after the last
// row.
func (v *VoucherCSV) Collections() []string { return v.analyzer.collections }
