package plans

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/pricing/productindex"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// addPrices adds the results of a finished search to the preview.
func (d *draft) addPrices(s *priceSearch, trial catalog.PlanTrial) {
	deepestFirst := slices.SortedStableFunc(slices.Values(trial.Campaigns), func(a, b uint32) int {
		return cmp.Compare(s.rows[b].deepest.share(), s.rows[a].deepest.share())
	})

	hasPrice := map[string]bool{}

	planned := d.shop
	planned.view = trial.View

	for _, ordinal := range deepestFirst {
		m := trial.View.Campaign(ordinal)
		if !m.Active || m.Draft || !trial.View.IsLive(m) || planned.isBlankRow(m) {
			continue
		}

		price := s.priceOf(m)
		hasPrice[price.ID] = price.Product != nil
		d.preview.Prices = append(d.preview.Prices, price)
	}

	// Such a row wins once its rivals have reached their limits.
	isPriced := func(p wire.PlanPromotion) bool { return hasPrice[p.ID] }
	d.preview.NeverWins = slices.DeleteFunc(d.preview.NeverWins, isPriced)
	d.preview.NoEffect = slices.DeleteFunc(d.preview.NoEffect, isPriced)

	if s.isPartial {
		d.preview.Notes = append(d.preview.Notes, fmt.Sprintf("Prices were checked for only %d products, so others may be reduced further", len(s.visited)))
	}
}

func (s *priceSearch) priceOf(m *catalog.Campaign) wire.PlanPrice {
	price := wire.PlanPrice{
		PlanPromotion:  s.identify(m),
		StartDate:      wire.Time(m.Start),
		ExpirationDate: wire.Time(m.End),
		Sale:           m.Sale,
		InStore:        m.InStore,
	}

	for _, id := range m.Branches {
		price.Stores = append(price.Stores, s.nameOf(catalog.DocumentBranch, id))
	}

	deepest := &s.rows[m.Ordinal].deepest
	if deepest.item == nil {
		return price
	}

	id := cmp.Or(deepest.item.Key, deepest.item.ID)

	price.Product = &wire.PlanProduct{
		ID:            id,
		Name:          cmp.Or(itemName(s.contest.Stored(deepest.item)), id),
		Quantity:      deepest.quantity,
		RegularAmount: deepest.regular,
		FinalAmount:   deepest.regular - deepest.Saving,
	}

	for _, c := range deepest.Selected {
		if c.Campaign.Ordinal != m.Ordinal {
			price.Product.StackedWith = append(price.Product.StackedWith, s.identify(c.Campaign))
		}
	}

	return price
}

// itemName returns the name of a product, followed by that of the SKU.
func itemName(item productindex.Item) (name string) {
	if item.Product != nil {
		name = item.Content.Name
	}

	switch {
	case item.Sku == nil || item.SKU.SKU == "":
		return name
	case strings.HasPrefix(item.SKU.SKU, name):
		return item.SKU.SKU
	}

	return name + ", " + item.SKU.SKU
}

// pricePages stores the prices, as the author saw them.
func (d *draft) pricePages() ([]catalog.DocumentEntry, error) {
	if len(d.preview.Prices) == 0 {
		return nil, nil
	}

	return catalog.PlanPages(partPrices, d.preview.Prices)
}

func readPrices(v catalog.View, plan *catalog.Document) (prices []wire.PlanPrice, err error) {
	err = v.ReadPlan(plan, partPrices, &prices)
	if isAbsent := errors.Is(err, io.EOF); isAbsent {
		return nil, nil
	}

	return prices, err
}
