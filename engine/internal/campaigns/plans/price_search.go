package plans

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/checkout/qualification"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/importer/planfile"
	"github.com/scrip-engine/scrip/wire"
)

// priceSearch finds the most reduced product of each changed promotion. It is fed the products that an
// overlapSearch visits, and adds SKUs.
type priceSearch struct {
	*shop
	contest *qualification.Contest

	rows    map[uint32]*priceRow // by campaign ordinal
	visited map[*catalog.Document]bool
	listed  map[*catalog.Document]bool // collections
	priced  map[string]bool            // see isRepeat

	// withSKUs holds the products whose SKUs may be reduced by another share.
	withSKUs []*catalog.Document

	work      int  // as in overlapSearch
	isPartial bool // whether a search has run out of work
}

// priceRow holds the results so far of one promotion.
type priceRow struct {
	hasProducts bool
	deepest     cut
}

// cut is the price of some units of an item. The zero value is no reduction.
type cut struct {
	qualification.Outcome
	item              *catalog.Document
	quantity, regular int64
}

// share returns the reduction, from 0 to 1: a saving of 1.00 on 4.00 is 0.25.
func (c *cut) share() float64 { return float64(c.Saving) / float64(max(c.regular, 1)) }

func (s *shop) newPriceSearch(contest *qualification.Contest, changed []uint32) *priceSearch {
	rows := make(map[uint32]*priceRow, len(changed))
	for _, ordinal := range changed {
		rows[ordinal] = new(priceRow)
	}

	return &priceSearch{
		shop: s, contest: contest, rows: rows,
		listed: map[*catalog.Document]bool{}, visited: map[*catalog.Document]bool{}, priced: map[string]bool{},
	}
}

// spend reports whether the search can afford some more work.
func (s *priceSearch) spend(work int) bool {
	s.work += work
	if s.work > overlapWorkMax {
		s.isPartial = true
		return false
	}

	return true
}

func (s *priceSearch) visit(item *catalog.Document) {
	if !s.visited[item] && s.spend(lookupWork) {
		contenders, _ := s.contest.For(item)
		s.add(item, contenders)
	}
}

// add prices an item in each period of its contenders.
func (s *priceSearch) add(item *catalog.Document, contenders []*qualification.Contender) {
	if !s.spend(len(contenders)) {
		return
	}

	s.visited[item] = true
	if !s.markRows(contenders) {
		return
	}

	price, hasPrice := s.contest.PriceOf(item)
	hasPrice = hasPrice && price > 0

	if item.Kind == catalog.DocumentProduct && (!hasPrice || haveAmounts(contenders)) {
		s.withSKUs = append(s.withSKUs, item)
	}

	if !hasPrice || s.isRepeat(price, contenders) {
		return
	}

	for _, running := range periodsOf(contenders, s.view.Time()) {
		if !s.spend(len(running) / scansPerWork) {
			return
		}

		for _, c := range running {
			s.deepen(c, item, price, running)
		}
	}
}

// markRows records that the contenders have a product, and reports whether the plan changes any of them.
func (s *priceSearch) markRows(contenders []*qualification.Contender) (isPlanned bool) {
	for _, c := range contenders {
		if row := s.rows[c.Campaign.Ordinal]; row != nil {
			row.hasProducts, isPlanned = true, true
		}
	}

	return isPlanned
}

func haveAmounts(contenders []*qualification.Contender) bool {
	return slices.ContainsFunc(contenders, func(c *qualification.Contender) bool { return c.HasAmounts })
}

// isRepeat reports whether an earlier item had the same reductions, apart from rounding.
func (s *priceSearch) isRepeat(price int64, contenders []*qualification.Contender) bool {
	if slices.ContainsFunc(contenders, func(c *qualification.Contender) bool { return c.MixesProducts }) {
		return false
	}

	if !haveAmounts(contenders) {
		price = 0
	}

	key := qualification.KeyOf(price, contenders)
	isKnown := s.priced[key]
	s.priced[key] = true

	return isKnown
}

// deepen records the item for a promotion, if checkout reduces it further than the earlier ones.
func (s *priceSearch) deepen(c *qualification.Contender, item *catalog.Document, price int64, running []*qualification.Contender) {
	row := s.rows[c.Campaign.Ordinal]
	if row == nil || row.deepest.share() == 1 || !s.spend(lookupWork) {
		return
	}

	for rivals := range rivalsOf(c, running) {
		if !s.spend(len(rivals) + len(running)/scansPerWork) {
			return
		}

		s.deepenAgainst(c, cut{item: item, quantity: c.Quantity, regular: price * c.Quantity}, rivals)
	}
}

// deepenAgainst is deepen for one set of rivals. If c loses to some with limits, it competes again without
// them, as it will once they run out.
func (s *priceSearch) deepenAgainst(c *qualification.Contender, found cut, rivals []*qualification.Contender) {
	row := s.rows[c.Campaign.Ordinal]

	for {
		found.Outcome = s.contest.Select(found.item, found.quantity, rivals)
		if found.share() <= row.deepest.share() {
			return
		}

		if slices.Contains(found.Selected, c) {
			row.deepest = found
			return
		}

		// Sales apply first, so they compete only with each other.
		lasting := without(rivals, func(other *qualification.Contender) bool {
			return len(other.Limits) > 0 && other.Campaign.Sale == c.Campaign.Sale && slices.Contains(found.Selected, other)
		})
		if len(lasting) == len(rivals) || !s.spend(len(lasting)) {
			return
		}

		rivals = lasting
	}
}

// finish visits the items that an overlapSearch omits.
func (s *priceSearch) finish() {
	needsAllSKUs := false

	for _, c := range s.contest.All() {
		row := s.rows[c.Campaign.Ordinal]
		if row == nil {
			continue
		}

		_, targets := planfile.BenefitOf(c.Discount.Wire(), s.currency)
		named, isComplete := s.namedItems(targets)

		for _, item := range append(named, s.listedItems(targets)...) {
			s.visit(item)
		}

		// A collection's filter can match SKUs without their products.
		needsAllSKUs = needsAllSKUs || !isComplete && !row.hasProducts
	}

	for _, product := range s.withSKUs {
		s.visitSKUs(product)
	}

	if needsAllSKUs {
		s.view.EachDocument(s.project.Ordinal, catalog.DocumentSKU, s.visit)
	}
}

// listedItems returns the members of the static collections among some targets.
func (s *priceSearch) listedItems(targets []wire.DiscountTarget) (items []*catalog.Document) {
	for _, target := range targets {
		if target.Object != objectCollection {
			continue
		}

		collection, found := s.view.DocumentByRef(s.project.Ordinal, catalog.DocumentCollection, cmp.Or(target.ID, target.SourceID))
		if !found || s.listed[collection] {
			continue
		}

		s.listed[collection] = true

		set, isReadable := s.domain.Sets.Of(s.view, collection)
		if !isReadable {
			continue
		}

		for _, ordinal := range set.Members {
			if member := s.view.Document(uint32(ordinal)); member != nil {
				items = append(items, member)
			}
		}
	}

	return items
}

// visitSKUs visits one SKU for each price that differs from the product's.
func (s *priceSearch) visitSKUs(product *catalog.Document) {
	own, _ := s.contest.PriceOf(product)
	seen := map[int64]bool{own: true}

	for _, sku := range s.view.DocumentsOfParent(product.Ordinal) {
		if !s.spend(1) {
			return
		}

		if price, hasPrice := s.contest.PriceOf(sku); hasPrice && !seen[price] {
			seen[price] = true
			s.visit(sku)
		}
	}
}
