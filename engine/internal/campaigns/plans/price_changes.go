package plans

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/checkout/qualification"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

const (
	// priceChangeWorkMax bounds the comparison to about 10,000 products; see overlapWorkMax.
	priceChangeWorkMax = 200_000
	priceChangesMax    = 1_000
)

// priceChangeSearch compares what every customer pays for single products, without and with a plan. It
// ignores promotions that have rules, or have reached a limit.
type priceChangeSearch struct {
	// Each has the contest of one side, and the usage of its limits.
	before, after *overlapSearch

	changes []wire.PlanPriceChange
	work    int

	// raising holds the IDs of the list rows under which a price rises.
	raising map[string]bool
}

// addPriceChanges completes a preview that has its NoEffect rows. planned is the contest of the trial.
func (d *draft) addPriceChanges(applied catalog.View, planned *qualification.Contest, trial catalog.PlanTrial) {
	side := func(contest *qualification.Contest) *overlapSearch {
		return &overlapSearch{draft: d, contest: contest, usage: map[*catalog.Limit]int64{}}
	}

	current := d.qualification.NewContest(d.call, applied, d.view, d.currency)
	s := &priceChangeSearch{before: side(current), after: side(planned), raising: map[string]bool{}}

	visited := map[*catalog.Document]bool{}

	for _, item := range d.affectedItems(slices.Concat(current.All(), planned.All()), trial) {
		if !visited[item] && !s.isSpent() {
			visited[item] = true
			s.compare(item)
		}
	}

	slices.SortStableFunc(s.changes, func(a, b wire.PlanPriceChange) int { return cmp.Compare(shareAfter(&a), shareAfter(&b)) })

	preview := &d.preview
	preview.PriceChanges = slices.Clone(s.changes[:min(len(s.changes), priceChangesMax)])
	preview.MorePriceChanges = s.isSpent() || len(s.changes) > priceChangesMax

	// A row at the regular price saves nothing, but it does end an earlier list's reduction.
	isIdle := idsOf(preview.NoEffect)
	endsReduction := func(p wire.PlanPromotion) bool { return isIdle[p.ID] && s.raising[p.ID] }

	preview.NeverWins = slices.DeleteFunc(preview.NeverWins, endsReduction)
	preview.NoEffect = slices.DeleteFunc(preview.NoEffect, endsReduction)
}

func idsOf(promotions []wire.PlanPromotion) map[string]bool {
	ids := make(map[string]bool, len(promotions))
	for _, p := range promotions {
		ids[p.ID] = true
	}

	return ids
}

// shareAfter returns the new price as a share of the old one: from 8.00 to 6.00 is 0.75.
func shareAfter(c *wire.PlanPriceChange) float64 {
	return float64(c.AfterAmount) / float64(max(c.BeforeAmount, 1))
}

// affectedItems returns the products and SKUs of the promotions that a trial changes. Those of rows that
// seem to have no effect are first, so that a search which runs out of work has checked them.
func (d *draft) affectedItems(contenders []*qualification.Contender, trial catalog.PlanTrial) []*catalog.Document {
	isChanged := map[uint32]bool{}
	for _, ordinal := range slices.Concat(trial.Campaigns, trial.Redated) {
		isChanged[ordinal] = true
	}

	isIdle := idsOf(d.preview.NoEffect)

	changed := without(contenders, func(c *qualification.Contender) bool { return !isChanged[c.Campaign.Ordinal] })
	idle := without(changed, func(c *qualification.Contender) bool { return !isIdle[idOf(c.Campaign)] })

	items, isComplete := d.itemsOf(slices.Concat(idle, changed))
	if !isComplete {
		items = append(items, d.allItems()...)
	}

	return items
}

func (s *priceChangeSearch) isSpent() bool { return s.work > priceChangeWorkMax }

// compare adds the changes of one item.
func (s *priceChangeSearch) compare(item *catalog.Document) {
	s.work += 2 * lookupWork

	regular, hasPrice := s.after.contest.PriceOf(item)
	if !hasPrice {
		return
	}

	before, after := s.before.availableFor(item), s.after.availableFor(item)
	first := len(s.changes)

	for p, running := range periodsOf(slices.Concat(before, after), s.after.view.Time()) {
		current := without(running, func(c *qualification.Contender) bool { return !slices.Contains(before, c) })
		planned := without(running, func(c *qualification.Contender) bool { return slices.Contains(before, c) })

		for _, change := range s.compareSales(item, regular, current, planned) {
			s.add(first, item, p, change)
		}

		if s.work += len(running); s.isSpent() {
			return
		}
	}
}

// availableFor returns the promotions that any cart with the item is offered.
func (s *overlapSearch) availableFor(item *catalog.Document) []*qualification.Contender {
	contenders, _ := s.contest.For(item)

	return without(contenders, func(c *qualification.Contender) bool { return c.HasRules || s.isExhausted(c, item) })
}

// compareSales returns the quantities, amounts and channels of an item's changes in one period.
func (s *priceChangeSearch) compareSales(item *catalog.Document, regular int64, current, planned []*qualification.Contender) (changes []wire.PlanPriceChange) {
	running := slices.Concat(current, planned)

	for _, sale := range leastSalesOf(running) {
		if s.work += len(running); s.isSpent() {
			break
		}

		isElsewhere := func(c *qualification.Contender) bool { return !sale.offers(c) }
		offered := without(planned, isElsewhere)

		change := wire.PlanPriceChange{
			Quantity:     sale.quantity,
			BeforeAmount: regular*sale.quantity - s.before.contest.Select(item, sale.quantity, without(current, isElsewhere)).Saving,
			AfterAmount:  regular*sale.quantity - s.after.contest.Select(item, sale.quantity, offered).Saving,
			Channel:      wire.PlanOnline,
		}
		if sale.channel.inStore {
			change.Channel = wire.PlanInStores
		}

		if change.AfterAmount > change.BeforeAmount {
			for _, row := range listedRowsOf(offered) {
				s.raising[idOf(row.Campaign)] = true
			}
		}

		changes = mergeChannels(changes, change)
	}

	return changes
}

// leastSalesOf returns a sale of one unit, and of each promotion's least quantity, in every channel.
func leastSalesOf(running []*qualification.Contender) []sampleSale {
	return slices.DeleteFunc(salesOf(running), func(sale sampleSale) bool {
		needsIt := func(c *qualification.Contender) bool { return c.Quantity == sale.quantity }

		return sale.isAfterLimits || sale.quantity > 1 && !slices.ContainsFunc(running, needsIt)
	})
}

func hasSameAmounts(a, b *wire.PlanPriceChange) bool {
	return a.Quantity == b.Quantity && a.BeforeAmount == b.BeforeAmount && a.AfterAmount == b.AfterAmount
}

// mergeChannels adds a change, unless the price stays or the list has it for another channel.
func mergeChannels(changes []wire.PlanPriceChange, change wire.PlanPriceChange) []wire.PlanPriceChange {
	if change.BeforeAmount == change.AfterAmount {
		return changes
	}

	for i := range changes {
		if !hasSameAmounts(&changes[i], &change) {
			continue
		}

		if changes[i].Channel != change.Channel {
			changes[i].Channel = ""
		}

		return changes
	}

	return append(changes, change)
}

// add records a change, or extends the same one of the previous period. The item's changes begin at first.
func (s *priceChangeSearch) add(first int, item *catalog.Document, p period, change wire.PlanPriceChange) {
	for i := first; i < len(s.changes); i++ {
		earlier := &s.changes[i]

		if hasSameAmounts(earlier, &change) && earlier.Channel == change.Channel && int64(earlier.ExpirationDate) == p.start {
			earlier.ExpirationDate = wire.Time(p.end)
			return
		}
	}

	change.ID = cmp.Or(item.Key, item.ID)
	change.Name = cmp.Or(itemName(s.after.contest.Stored(item)), change.ID)

	change.ExpirationDate = wire.Time(p.end)
	if p.start > s.after.view.Time() {
		change.StartDate = wire.Time(p.start)
	}

	s.changes = append(s.changes, change)
}
