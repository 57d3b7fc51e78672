package selection

import (
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/units"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

var carts = flag.Uint64("carts", 1000, "number of random carts to compare with an exhaustive search")

func parseDiscount(t testing.TB, format string, args ...any) *discount.Discount {
	t.Helper()

	var body wire.Discount
	if err := wire.Decode(fmt.Appendf(nil, `{"evaluation":3,`+format+`}`, args...), &body); err != nil {
		t.Fatal(err)
	}

	d, err := discount.FromRequest(&body)
	if err != nil {
		t.Fatal(err)
	}

	return &d
}

func newCart(items []discount.Item) *discount.Stack {
	cart := new(discount.Stack)
	cart.Start(&discount.Order{Items: items})

	return cart
}

func selectAmong(items []discount.Item, discounts []*discount.Discount, work *Work) Result {
	offers := make([]Offer, len(discounts))
	for i, d := range discounts {
		offers[i] = Offer{Discount: d, Campaign: uint32(i + 1), Budget: money.AmountMax}
	}

	rules := wire.DefaultStackingRules()

	return Select(newCart(items), offers, &Rules{Policy: Policy{StackingRules: &rules}}, work)
}

// perUnit is an independent promotion, with its arithmetic written out.
type perUnit struct {
	products []string
	saving   func(price int64) int64 // in hundredths of a minor unit
}

// randomShop is a cart with overlapping promotions.
type randomShop struct {
	items       []discount.Item
	discounts   []*discount.Discount // the independent ones first
	independent []perUnit
}

func newRandomShop(t testing.TB, rng *rand.Rand, others int) (shop randomShop) {
	product := func() string { return string(rune('a' + rng.IntN(5))) }

	for range 1 + rng.IntN(6) {
		shop.items = append(shop.items, discount.Item{SourceID: product(), Quantity: 1 + rng.Int64N(5), Price: 100 + rng.Int64N(2000), HasPrice: true})
	}

	for i := range rng.IntN(5) + others {
		products, n, few := []string{product(), product()}, 1+rng.Int64N(60), 1+rng.IntN(3)
		of := fmt.Sprintf(`[{"source_id":%q},{"source_id":%q}]`, products[0], products[1])

		if i < others {
			shop.discounts = append(shop.discounts, parseDiscount(t, []string{
				`"type":"FIXED","fixed_amount":%[1]d0,"bundle":[{"quantity":%[2]d,"of":%[3]s},{"quantity":1}]`,
				`"type":"PERCENT","percent_off":%[1]d,"bundle":[{"quantity":%[2]d,"full_price":true},{"quantity":1,"of":%[3]s}]`,
				`"type":"PERCENT","percent_off":100,"effect":"APPLY_TO_CHEAPEST","aggregated_quantity_limit":1,"applicable_to":%[3]s,"buy":{"quantity":3,"repeat":%[2]d,"of":%[3]s}`,
				`"type":"PERCENT","percent_off":%[1]d,"effect":"APPLY_TO_ITEMS","aggregated_amount_limit":%[2]d99,"applicable_to":%[3]s`,
				`"type":"PERCENT","percent_off":%[1]d,"effect":"APPLY_TO_MOST_EXPENSIVE","aggregated_quantity_limit":%[2]d,"applicable_to":%[3]s`,
				`"type":"UNIT","unit_off":1,"unit_type":"a","effect":"ADD_MISSING_ITEMS","buy":{"quantity":%[2]d,"of":%[3]s}`,
			}[rng.IntN(6)], n, few, of))

			continue
		}

		kind := rng.IntN(3)
		shop.discounts = slices.Insert(shop.discounts, len(shop.independent), parseDiscount(t, []string{
			`"type":"PERCENT","percent_off":%d,"effect":"APPLY_TO_ITEMS","applicable_to":%s`,
			`"type":"AMOUNT","amount_off":%d0,"effect":"APPLY_TO_ITEMS_BY_QUANTITY","applicable_to":%s`,
			`"type":"FIXED","fixed_amount":%d00,"effect":"APPLY_TO_ITEMS","applicable_to":%s`,
		}[kind], n, of))

		shop.independent = append(shop.independent, perUnit{products, func(price int64) int64 {
			return []int64{price * n, min(price, n*10) * 100, max(price-n*100, 0) * 100}[kind]
		}})
	}

	return shop
}

// value applies the other promotions in the given order, and gives each remaining unit its best
// independent one. It returns the saving in hundredths, and with each promotion rounded once.
func (s *randomShop) value(order []int) (unrounded, rounded int64) {
	cart := newCart(s.items)
	for _, i := range order {
		cart.Discount(s.discounts[i].WithUse(discount.Use{Competes: true}))
	}

	rounded = cart.Result().TotalAppliedDiscountAmount
	unrounded = 100 * rounded

	won := make([]int64, len(s.independent)+1)

	for _, run := range cart.Runs() {
		winner, most := len(s.independent), int64(0)

		for i, offer := range s.independent {
			if !run.Is(units.Claimed) && slices.Contains(offer.products, s.items[run.Line].SourceID) && offer.saving(run.Price) > most {
				winner, most = i, offer.saving(run.Price)
			}
		}

		won[winner] += most * run.Count
	}

	for _, hundredths := range won {
		unrounded += hundredths
		rounded += (hundredths + 50) / 100
	}

	return unrounded, rounded
}

// best tries every ordered subset of the other promotions, without grouping or pruning.
func (s *randomShop) best(prefix []int, length int) int64 {
	most, _ := s.value(prefix)

	for i := len(s.independent); i < len(s.discounts) && len(prefix) < length; i++ {
		if !slices.Contains(prefix, i) {
			most = max(most, s.best(append(slices.Clip(prefix), i), length))
		}
	}

	return most
}

// selected returns the unrounded saving of Select, and checks its rounded one.
func (s *randomShop) selected(t *testing.T, seed uint64, work *Work) int64 {
	result := selectAmong(s.items, s.discounts, work)

	var order []int
	for _, pick := range result.Picks {
		if pick.Offer >= len(s.independent) {
			order = append(order, pick.Offer)
		}
	}

	unrounded, rounded := s.value(order)
	if result.Saving != rounded {
		t.Fatalf("seed %d: saving = %d, want %d", seed, result.Saving, rounded)
	}

	return unrounded
}

func TestSelectEqualsExhaustiveSearch(t *testing.T) {
	t.Parallel()

	for seed := range *carts {
		rng := rand.New(rand.NewPCG(seed, 1))
		shop := newRandomShop(t, rng, rng.IntN(exactGroupMax+1))

		if got, want := shop.selected(t, seed, new(Work)), shop.best(nil, exactGroupMax); got != want {
			t.Fatalf("seed %d: saving = %d hundredths, want %d", seed, got, want)
		}
	}
}

func TestLargeGroupsBeatTheBestSingleOffer(t *testing.T) {
	t.Parallel()

	for seed := range uint64(300) {
		shop := newRandomShop(t, rand.New(rand.NewPCG(seed, 2)), 12)

		for _, work := range []*Work{{}, {steps: stepsMax}} {
			if got, least := shop.selected(t, seed, work), shop.best(nil, 1); got < least {
				t.Fatalf("seed %d: saving = %d hundredths, want at least %d", seed, got, least)
			}
		}
	}
}

func TestSelectStopsWhenCancelled(t *testing.T) {
	t.Parallel()

	shop := newRandomShop(t, rand.New(rand.NewPCG(1, 3)), 500)

	work := new(Work)
	work.Err = func() error {
		if work.steps >= 10 {
			return context.DeadlineExceeded
		}

		return nil
	}

	if selectAmong(shop.items, shop.discounts, work); work.steps > 100 {
		t.Errorf("steps = %d after a deadline at 10, want at most 100", work.steps)
	}
}
