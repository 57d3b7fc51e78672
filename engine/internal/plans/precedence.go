package plans

import (
	"cmp"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// switchedPricesMax bounds the prices that PreviewPriceLists returns.
const switchedPricesMax = 100

// PreviewPriceLists returns the listed prices that would change if the project's price_lists had the other value.
func (svc *Service) PreviewPriceLists(ctx context.Context, c core.Call) (*wire.PriceListsPreview, error) {
	applied, project, err := svc.lists.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}

	select {
	case svc.refreshing <- struct{}{}:
		defer func() { <-svc.refreshing }()
	case <-ctx.Done():
		return nil, core.Fail(&c, wire.KeyTooManyRequests, "Other plans are being checked. Try again in a few seconds")
	}

	s, err := svc.shopOf(&c, applied.At(svc.core.Clock.UnixMilli()))
	if err != nil {
		return nil, err
	}

	comparison := s.compareLists(&c, applied, s.view)
	comparison.after.PreferNewestList(!project.NewestPriceList)

	out := &wire.PriceListsPreview{Object: wire.ObjectPriceListsPreview, PriceLists: wire.PriceListsNewest, Currency: project.Currency}
	if project.NewestPriceList {
		out.PriceLists = wire.PriceListsLowest
	}

	out.Prices, out.ProductsCount = comparison.switchedPrices()
	out.Partial = comparison.isSpent()

	return out, nil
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

// switchedPrices returns the first changes, and the number of items that have any. A product without a catalog price
// has none to show.
func (c *listComparison) switchedPrices() (prices []wire.SwitchedPrice, count int64) {
	items, isComplete := c.itemsOf(listedRowsOf(c.before.All()))
	if !isComplete {
		items = slices.Concat(items, c.allItems())
	}

	prices = []wire.SwitchedPrice{}

	var last *catalog.Document

	for change := range c.changes(items) {
		price, hasPrice := c.before.PriceOf(change.item)
		if !hasPrice || change.isAfterLimits {
			continue
		}

		if change.item != last {
			last = change.item
			count++
		}

		if len(prices) < switchedPricesMax {
			prices = append(prices, c.switchedPrice(change, price*change.quantity))
		}
	}

	return prices, count
}

func (c *listComparison) switchedPrice(change listedChange, regular int64) wire.SwitchedPrice {
	id := cmp.Or(change.item.Key, change.item.ID)

	price := wire.SwitchedPrice{
		ID:             id,
		Name:           cmp.Or(itemName(c.before.Stored(change.item)), id),
		ExpirationDate: wire.Time(change.period.end),
		InStore:        change.channel.inStore,
		Quantity:       change.quantity,
		AmountBefore:   regular - change.savingBefore,
		AmountAfter:    regular - change.savingAfter,
	}

	if change.period.start > c.view.Time() {
		price.StartDate = wire.Time(change.period.start)
	}

	if store := change.channel.store; store != "" {
		price.Store = c.nameOf(catalog.DocumentBranch, store)
	}

	return price
}
