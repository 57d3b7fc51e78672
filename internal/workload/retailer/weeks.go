package retailer

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/workload/shopload"
	"github.com/scrip-engine/scrip/wire"
)

const (
	weekLength           = 7 * 24 * time.Hour
	productsPerPromotion = 5
	multibuyEvery        = 5
	// endedDescription distinguishes a promotion that a build ended from one that expired between builds.
	endedDescription = "Ended with its week"
)

// WeeklyPromotion returns a promotion's campaign name. Both arguments count from 0.
func (r *Retailer) WeeklyPromotion(week, number int) string {
	return r.promotionName(fmt.Sprintf("week-%d-%d", week+1, number+1))
}

// buildWeek creates a week's promotions. Unless it is the current week, it then sells and ends them.
func (b *builder) buildWeek(ctx context.Context, week int) error {
	first, err := b.api.Campaign(ctx, b.WeeklyPromotion(week, 0))
	if err != nil && !client.IsNotFound(err) {
		return err
	}

	resumed := err == nil
	ended := resumed && first.Description == endedDescription
	current := week == b.size.Weeks

	switch {
	case ended && current:
		return fmt.Errorf("the server has more than %d weeks of history; use more weeks, or an empty server", week)
	case ended:
		return nil
	}

	sell := b.sell
	if resumed {
		sell = b.resumeSale
	}

	if err := b.startWeek(ctx, week); err != nil || current {
		return err
	}
	if err := shopload.InParallel(b.size.Orders, func(i int) error { return sell(ctx, week, i) }); err != nil {
		return err
	}

	return b.endWeek(ctx, week)
}

func (b *builder) startWeek(ctx context.Context, week int) error {
	discounts := b.weeklyDiscounts(week)
	expires := wire.Time(time.Now().Add(weekLength).UnixMilli())

	return shopload.InParallel(len(discounts), func(i int) error {
		return b.createPromotion(ctx, &promotion{
			name:    b.WeeklyPromotion(week, i),
			tiers:   []tier{{discount: discounts[i]}},
			expires: expires,
			isSale:  b.config.SalePrices && !isMultibuy(i),
		})
	})
}

func isMultibuy(promotion int) bool { return promotion%multibuyEvery == 0 }

// weeklyDiscounts returns the JSON of each promotion's discount.
func (b *builder) weeklyDiscounts(week int) []string {
	rng := b.random(streamWeeks, week)
	targets := b.weeklyTargets(rng)

	discounts := make([]string, len(targets))
	for i, target := range targets {
		switch {
		case !isMultibuy(i):
			discounts[i] = percentOff(10+5*rng.IntN(4), target)
		case rng.IntN(2) == 0:
			discounts[i] = `{"type":"PERCENT","percent_off":30,"bundle":[{"quantity":3,"of":[` + target + `]}]}`
		default:
			discounts[i] = `{"type":"AMOUNT","amount_off":150,"bundle":[{"quantity":2,"of":[` + target + `]}]}`
		}
	}

	return discounts
}

// weeklyTargets returns the products or the collection of each promotion. The same share of categories
// and of brands is on sale, so the offers per cart vary little between seeds.
func (b *builder) weeklyTargets(rng *rand.Rand) (targets []string) {
	s := b.size

	for range s.ProductPromotions {
		var products []string
		for _, number := range distinct(productsPerPromotion, func() int { return rng.IntN(s.Products) }) {
			products = append(products, fmt.Sprintf(`{"object":"product","source_id":%q}`, b.ProductID(number)))
		}
		targets = append(targets, strings.Join(products, ","))
	}

	categories := s.CollectionPromotions * s.Categories / s.Collections()
	for _, category := range rng.Perm(s.Categories)[:categories] {
		targets = append(targets, b.collectionTarget(category))
	}
	for _, brand := range rng.Perm(s.Brands)[:s.CollectionPromotions-categories] {
		targets = append(targets, b.collectionTarget(s.Categories+brand))
	}

	return targets
}

// endWeek ends the first promotion last, which marks the week as complete.
func (b *builder) endWeek(ctx context.Context, week int) error {
	var update wire.CampaignUpdate
	update.ExpirationDate = wire.Some(wire.Time(time.Now().UnixMilli()))
	update.Description = wire.Some(endedDescription)

	end := func(number int) (err error) {
		name := b.WeeklyPromotion(week, number)
		if (number+1)%deleteEvery == 0 {
			_, err = b.api.DeleteCampaign(ctx, name)
		} else {
			_, err = b.api.UpdateCampaign(ctx, name, &update)
		}

		return err
	}

	if err := shopload.InParallel(b.size.Promotions()-1, func(i int) error { return end(i + 1) }); err != nil {
		return err
	}

	return end(0)
}
