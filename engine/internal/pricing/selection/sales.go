package selection

import (
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/units"
	"github.com/scrip-engine/scrip/wire"
)

func (s *selector) isSale(offer int) bool { return s.offers[offer].Discount.IsSale() }

// applySales gives each unit its best sale, and reports whether any applies. Every tier takes part, since
// a unit's price must not depend on what else is in the cart.
func (s *selector) applySales(result *Result) bool {
	var sales []int

	for i := range s.offers {
		switch {
		case !s.isSale(i) || result.Lost[i] != "":
		case s.offers[i].Role == Code:
			s.apply(result, Pick{Offer: i, Use: s.use(i)})
		case sales == nil:
			sales = append(s.work.indexes.Empty(len(s.offers)-i), i)
		default:
			sales = append(sales, i)
		}
	}

	if len(sales) > 0 {
		unrestricted := s.entries // see yieldToBetterSales
		s.entries = s.work.entries.Clone(unrestricted)

		for _, pick := range s.compete(sales, nil, result.Lost) {
			s.apply(result, pick)
		}

		s.entries = unrestricted
	}

	return len(result.Picks) > 0
}

// yieldToBetterSales keeps a sale with few units left from spending them where another saves as much.
func (c *competition) yieldToBetterSales(offer int, pool units.Runs) {
	bid := c.entries[offer].bid

	beaten := pool.Where(func(run *units.Run) bool { return bid.Involves(run.Line) }).NotIn(bid.Use().Excluded)
	beaten = bid.Use().Split(beaten).Where(func(run *units.Run) bool {
		winner := c.winner(*run)

		return winner >= 0 && c.entries[winner].bid.SavingOn(*run).Compare(bid.SavingOn(*run)) >= 0
	})

	use := bid.Use()
	use.Excluded = units.Union(use.Excluded, beaten.Set())
	c.evaluateAlone(offer, use)
}

// bidAtSalePrices evaluates the remaining offers on their own again, after the sales.
func (s *selector) bidAtSalePrices(lost []string) {
	for i := range s.offers {
		e := &s.entries[i]
		if e.bid == nil || lost[i] != "" || s.isSale(i) {
			continue
		}

		applies := s.evaluateAlone(i, e.bid.Use())

		// As in bid, a promotion that chooses its units may have an effect once others have taken theirs.
		mayHaveEffect := e.alone.HasEffect() || applies && e.stage == discount.StageItems && !e.bid.IsIndependent()
		if s.offers[i].Role != Code && !mayHaveEffect {
			lost[i] = wire.LostNoEffect
		}
	}
}

// SalePrices returns what each line of a cart would cost on its own after the sale stage. The cart must
// have one unit per line, and no steps. covers reports whether the limits of a sale, other than its
// budget, have room for a unit at a list price.
func SalePrices(cart *discount.Stack, sales []Offer, covers func(sale int, price int64) bool, work *Work) []wire.Price {
	lines := cart.Result().Lines // unlike cart.Runs, this does not sort them

	prices := make([]wire.Price, len(lines))
	for i := range lines {
		prices[i] = wire.Price{Price: lines[i].InitialAmount, SalePrice: lines[i].InitialAmount}
	}

	for i := range sales {
		bid := work.bids.New(cart, sales[i].Discount, discount.Use{Competes: true, Excluded: sales[i].Discount.Use().Excluded})

		for _, line := range bid.Lines() {
			price := &prices[line]
			saving := bid.SavingOn(units.Run{Span: units.Span{Line: line, Count: 1}, Price: price.Price}).Amount

			if saving <= sales[i].Budget && covers(i, price.Price) {
				price.SalePrice = min(price.SalePrice, price.Price-saving)
			}
		}
	}

	return prices
}
