package plans

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/checkout/qualification"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/importer/planfile"
	"github.com/scrip-engine/scrip/wire"
)

const (
	// overlapWorkMax bounds the search to a few seconds. Looking up a product costs lookupWork, and a
	// selection costs one for each promotion. Scanning the promotions of a period is far cheaper.
	overlapWorkMax = 2_000_000
	lookupWork     = 5
	scansPerWork   = 32

	// recheckedMax bounds the products of one row whose SKUs are priced too.
	recheckedMax = 50

	// The size of the result.
	overlapsMax   = 1_000
	productsMax   = 5
	contendersMax = 20
)

// overlapSearch prices each product of a plan alone, in each period in which its promotions differ.
type overlapSearch struct {
	*draft
	contest *qualification.Contest
	prices  *priceSearch // shares the lookups and selections

	rows    map[uint32]*rowRecord // by campaign ordinal
	visited map[*catalog.Document]bool
	groups  map[string]*wire.PlanOverlap // nil for one that is only counted
	listed  []*wire.PlanOverlap
	usage   map[*catalog.Limit]int64 // see usageOf
	work    int
}

// rowRecord holds the results so far of one of the plan's promotions.
type rowRecord struct {
	hasLost, mayWin bool
	savesAlone      bool // on a product on which it lost

	// lostOnPrice holds the products on which it might win at another price.
	lostOnPrice []*catalog.Document
}

// findOverlaps completes the preview for the campaigns of a file.
func (d *draft) findOverlaps(ctx context.Context, prices *priceSearch, planned []uint32) error {
	contest := prices.contest

	s := &overlapSearch{draft: d, contest: contest, prices: prices, rows: map[uint32]*rowRecord{}, visited: map[*catalog.Document]bool{}, groups: map[string]*wire.PlanOverlap{}}
	s.usage = map[*catalog.Limit]int64{}

	for _, ordinal := range planned {
		s.rows[ordinal] = new(rowRecord)
	}

	for _, item := range s.items() {
		if ctx.Err() != nil {
			return core.Fail(d.call, wire.KeyUnavailable, "The request timed out while the offers were being evaluated")
		}

		s.visit(item, s.isOverlap)
	}

	for _, ordinal := range planned {
		s.recheckSKUs(s.rows[ordinal])
	}

	d.preview.Counts.Overlaps = int64(len(s.groups))
	for _, overlap := range s.listed {
		d.preview.Overlaps = append(d.preview.Overlaps, *overlap)
	}

	if s.isSpent() {
		prices.isPartial = true
		d.preview.Notes = append(d.preview.Notes, fmt.Sprintf("Overlaps were checked for only %d products, so rows that never win are not listed", len(s.visited)))
		return nil
	}

	s.listLosers()

	return nil
}

// listLosers adds the rows that never win to the preview.
func (s *overlapSearch) listLosers() {
	preview := &s.preview

	for _, c := range s.contest.All() {
		row := s.rows[c.Campaign.Ordinal]
		if row == nil || !row.hasLost || offerterms.IsRegularPrice(c.Campaign, c.Discount) {
			continue
		}

		preview.NeverWins = append(preview.NeverWins, s.identify(c.Campaign))
		if !row.savesAlone {
			preview.NoEffect = append(preview.NoEffect, s.identify(c.Campaign))
		}
	}

	// A campaign may have several tiers.
	preview.NeverWins, preview.NoEffect = slices.Compact(preview.NeverWins), slices.Compact(preview.NoEffect)
}

func (s *overlapSearch) isSpent() bool { return s.work > overlapWorkMax }

// items returns the products and SKUs that any promotion names. If one of the plan's has a collection or
// no products, they are followed by the whole catalog.
func (s *overlapSearch) items() (items []*catalog.Document) {
	needsCatalog := false

	for _, c := range s.contest.All() {
		benefit, targets := planfile.BenefitOf(c.Discount.Wire(), s.currency)
		named, isComplete := s.namedItems(targets)
		items = append(items, named...)

		if row := s.rows[c.Campaign.Ordinal]; row != nil {
			needsCatalog = needsCatalog || !isComplete

			// Such a discount may need a cart with several products.
			row.mayWin = row.mayWin || benefit.Type == planfile.Custom
		}
	}

	if needsCatalog {
		s.view.EachDocument(s.project.Ordinal, catalog.DocumentProduct, func(d *catalog.Document) { items = append(items, d) })
	}

	return items
}

// namedItems also reports whether the targets include no other products.
func (s *shop) namedItems(targets []wire.DiscountTarget) (items []*catalog.Document, isComplete bool) {
	isComplete = len(targets) > 0

	for _, target := range targets {
		if target.Object == objectCollection {
			isComplete = false
			continue
		}

		for _, kind := range [...]catalog.DocumentKind{catalog.DocumentProduct, catalog.DocumentSKU} {
			if d, found := s.view.DocumentByRef(s.project.Ordinal, kind, cmp.Or(target.SourceID, target.ID)); found {
				items = append(items, d)
			}
		}
	}

	return items, isComplete
}

func (s *overlapSearch) isPlanned(c *qualification.Contender) bool {
	return s.rows[c.Campaign.Ordinal] != nil
}

func (s *overlapSearch) isUndecided(c *qualification.Contender) bool {
	return s.isPlanned(c) && !s.rows[c.Campaign.Ordinal].mayWin
}

func (s *overlapSearch) isOverlap(running []*qualification.Contender) bool {
	return slices.ContainsFunc(running, s.isPlanned) && running[0].Campaign != running[len(running)-1].Campaign
}

// visit scores the promotions of an item, and records the periods for which isReported is true.
func (s *overlapSearch) visit(item *catalog.Document, isReported func([]*qualification.Contender) bool) {
	if s.visited[item] || s.isSpent() {
		return
	}

	contenders, hasPrice := s.contest.For(item)
	s.visited[item] = true
	s.work += lookupWork + len(contenders)
	s.prices.add(item, contenders)

	for p, running := range periodsOf(contenders, s.view.Time()) {
		s.work += len(running) / scansPerWork
		if s.isSpent() {
			return
		}

		matters := isReported(running) || slices.ContainsFunc(running, s.isUndecided)
		if !matters {
			continue
		}

		standings := s.standings(item, running)
		s.score(item, running, standings, hasPrice)

		if isReported(running) {
			s.record(item, p, running, standings)
		}
	}
}

// recheckSKUs gives a row that lost on all products another chance, since SKUs have prices of their own.
func (s *overlapSearch) recheckSKUs(row *rowRecord) {
	never := func([]*qualification.Contender) bool { return false }

	for _, product := range row.lostOnPrice {
		for _, sku := range s.view.DocumentsOfParent(product.Ordinal) {
			if !row.mayWin {
				s.visit(sku, never)
			}
		}
	}
}

func (s *overlapSearch) score(item *catalog.Document, running []*qualification.Contender, standings map[uint32]standing, hasPrice bool) {
	dependsOnPrice := slices.ContainsFunc(running, func(c *qualification.Contender) bool { return c.HasAmounts })

	for _, c := range running {
		row := s.rows[c.Campaign.Ordinal]
		if row == nil || row.mayWin {
			continue
		}

		if dependsOnPrice && item.Kind == catalog.DocumentProduct {
			row.lostOnPrice = append(row.lostOnPrice, item)
		}

		isUnknown := dependsOnPrice && !hasPrice || len(row.lostOnPrice) > recheckedMax
		row.mayWin = isUnknown || standings[c.Campaign.Ordinal].winsAt() > 0
		row.hasLost = !row.mayWin
		row.savesAlone = row.savesAlone || row.hasLost && s.savingAlone(c, item) > 0
	}
}

// compete returns the smallest quantity at which each campaign wins, among those that the contenders
// need. A conditional promotion must beat the unconditional ones, but does not displace them.
func (s *overlapSearch) compete(item *catalog.Document, running []*qualification.Contender) map[uint32]int64 {
	winsAt := map[uint32]int64{}
	winners := map[int64][]*qualification.Contender{} // among the unconditional, by quantity

	for _, c := range running {
		if s.isSpent() {
			break
		}

		selected, isKnown := winners[c.Quantity]
		if c.IsConditional || !isKnown {
			rivals := slices.DeleteFunc(slices.Clone(running), func(other *qualification.Contender) bool { return other.IsConditional && other != c })
			selected = s.contest.Select(item, c.Quantity, rivals).Selected
			s.work += len(running)
		}

		if !c.IsConditional {
			winners[c.Quantity] = selected
		}

		if campaign := c.Campaign.Ordinal; slices.Contains(selected, c) {
			winsAt[campaign] = min(c.Quantity, cmp.Or(winsAt[campaign], c.Quantity))
		}
	}

	return winsAt
}

// record adds an item to the overlap with the same period, promotions and winners.
func (s *overlapSearch) record(item *catalog.Document, p period, running []*qualification.Contender, standings map[uint32]standing) {
	if s.isSpent() { // standings may be incomplete
		return
	}

	key := fmt.Append(nil, p)
	for _, c := range running {
		key = fmt.Appendf(key, " %d:%v", c.Campaign.Ordinal, standings[c.Campaign.Ordinal])
	}

	overlap, isKnown := s.groups[string(key)]
	if !isKnown && len(s.listed) < overlapsMax {
		overlap = s.newOverlap(p, running, standings)
		s.listed = append(s.listed, overlap)
	}

	s.groups[string(key)] = overlap
	if overlap == nil {
		return
	}

	overlap.ProductsCount++
	if len(overlap.Products) < productsMax {
		overlap.Products = append(overlap.Products, cmp.Or(item.Key, item.ID))
	}
}

// newOverlap lists the winners first.
func (s *overlapSearch) newOverlap(p period, running []*qualification.Contender, standings map[uint32]standing) *wire.PlanOverlap {
	overlap := &wire.PlanOverlap{ExpirationDate: wire.Time(p.end)}
	if p.start > s.view.Time() {
		overlap.StartDate = wire.Time(p.start)
	}

	var all []wire.PlanContender
	for _, c := range running {
		result := standings[c.Campaign.Ordinal]

		all = append(all, wire.PlanContender{
			PlanPromotion: s.identify(c.Campaign),
			WinsAt:        result.winsAt(),
			Conditional:   c.IsConditional,
			Channel:       result.channel(),
			Exhausted:     result.isExhausted,
		})
	}

	all = slices.CompactFunc(all, func(a, b wire.PlanContender) bool { return a.ID == b.ID })

	slices.SortStableFunc(all, func(a, b wire.PlanContender) int {
		return cmp.Compare(cmp.Or(a.WinsAt, math.MaxInt64), cmp.Or(b.WinsAt, math.MaxInt64))
	})

	overlap.Promotions = all[:min(len(all), contendersMax)]

	return overlap
}
