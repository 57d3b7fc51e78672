package plans

import (
	"iter"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/checkout/qualification"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/importer/planfile"
)

// listComparison compares the prices that price lists set in two contests. It ignores other promotions.
type listComparison struct {
	*shop
	before, after *qualification.Contest

	compared    map[uint32]bool // the campaigns of after whose effect on some item alone is known
	isUncertain bool            // a change depends on a price that the catalog lacks
	work        int             // as in overlapSearch
}

// compareLists compares the shop's view with planned. Both derive from the replicated view applied.
func (s *shop) compareLists(c *core.Call, applied, planned catalog.View) *listComparison {
	return &listComparison{
		shop:   s,
		before: s.qualification.NewContest(c, applied, s.view, s.currency),
		after:  s.qualification.NewContest(c, applied, planned, s.currency),

		compared: map[uint32]bool{},
	}
}

// listedChange is a different price for some units of an item.
type listedChange struct {
	savingBefore, savingAfter int64
}

func (c *listComparison) isSpent() bool { return c.work > overlapWorkMax }

func listedRowsOf(contenders []*qualification.Contender) []*qualification.Contender {
	return without(contenders, func(c *qualification.Contender) bool { return !offerterms.IsPriceRow(c.Campaign) })
}

// itemsOf returns the products and SKUs that some rows name, and whether those are all that they cover.
func (s *shop) itemsOf(rows []*qualification.Contender) (items []*catalog.Document, isComplete bool) {
	isComplete = true

	for _, row := range rows {
		_, targets := planfile.BenefitOf(row.Discount.Wire(), s.currency)
		named, hasNoOthers := s.namedItems(targets)
		isComplete = isComplete && hasNoOthers

		for _, item := range named {
			items = append(append(items, item), s.view.DocumentsOfParent(item.Ordinal)...)
		}
	}

	return items, isComplete
}

func (s *shop) allItems() (items []*catalog.Document) {
	for _, kind := range [...]catalog.DocumentKind{catalog.DocumentProduct, catalog.DocumentSKU} {
		s.view.EachDocument(s.project.Ordinal, kind, func(item *catalog.Document) { items = append(items, item) })
	}

	return items
}

// changes visits each of some items once, until the comparison is spent.
func (c *listComparison) changes(items []*catalog.Document) iter.Seq[listedChange] {
	return func(yield func(listedChange) bool) {
		visited := map[*catalog.Document]bool{}

		for _, item := range items {
			if visited[item] {
				continue
			}

			visited[item] = true

			for _, change := range c.changesOf(item) {
				if !yield(change) {
					return
				}
			}

			if c.isSpent() {
				return
			}
		}
	}
}

func (c *listComparison) changesOf(item *catalog.Document) (changes []listedChange) {
	before, hasPrice := c.before.For(item)
	after, _ := c.after.For(item)
	c.work += 2*lookupWork + len(before) + len(after)

	before, after = listedRowsOf(before), listedRowsOf(after)

	if !hasPrice && len(after) > 0 {
		hasOtherType := func(row *qualification.Contender) bool { return typeOf(row) != typeOf(after[0]) }
		c.isUncertain = c.isUncertain || slices.ContainsFunc(slices.Concat(before, after), hasOtherType)
	}

	for _, row := range after {
		c.compared[row.Campaign.Ordinal] = !row.MixesProducts
	}

	isAfter := func(row *qualification.Contender) bool { return slices.Contains(after, row) }

	for _, running := range periodsOf(slices.Concat(before, after), c.view.Time()) {
		for _, sale := range salesOf(running) {
			if c.work += len(running); c.isSpent() {
				return changes
			}

			offered := without(running, func(row *qualification.Contender) bool { return !sale.offers(row) })

			var change listedChange
			change.savingBefore = c.before.Select(item, sale.quantity, without(offered, isAfter)).Saving
			change.savingAfter = c.after.Select(item, sale.quantity, without(offered, func(row *qualification.Contender) bool { return !isAfter(row) })).Saving

			if change.savingBefore != change.savingAfter {
				changes = append(changes, change)
			}
		}
	}

	return changes
}

func typeOf(row *qualification.Contender) string { return row.Discount.Wire().Type }

// sampleSale is one of the circumstances in which rows compete differently.
type sampleSale struct {
	channel       channel
	quantity      int64
	isAfterLimits bool
}

func isLimited(row *qualification.Contender) bool { return row.HasRules || len(row.Limits) > 0 }

func (s sampleSale) offers(row *qualification.Contender) bool {
	return s.channel.offers(row.Campaign) && !(s.isAfterLimits && isLimited(row))
}

func salesOf(running []*qualification.Contender) (sales []sampleSale) {
	quantities := []int64{1}
	for _, row := range running {
		if row.Quantity > 1 { // a set, with and without a further unit
			quantities = append(quantities, row.Quantity, row.Quantity+1)
		}
	}

	slices.Sort(quantities)
	quantities = slices.Compact(quantities)

	hasLimits := slices.ContainsFunc(running, isLimited)

	for _, ch := range channelsOf(&catalog.Campaign{InStore: true}, running) {
		for _, quantity := range quantities {
			sales = append(sales, sampleSale{channel: ch, quantity: quantity})

			if hasLimits {
				sales = append(sales, sampleSale{channel: ch, quantity: quantity, isAfterLimits: true})
			}
		}
	}

	return sales
}
