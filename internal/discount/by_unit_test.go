package discount

import (
	"errors"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/discount/units"
	"github.com/scrip-engine/scrip/internal/money"
)

// unitShop generates overlapping discounts and carts of three products.
type unitShop struct{ *rand.Rand }

// eachUnitShop runs check with a fixed series of seeds.
func eachUnitShop(t *testing.T, check func(*testing.T, unitShop)) {
	t.Parallel()

	for seed := range suite.Size(uint64(4000), 200_000) {
		check(t, unitShop{rand.New(rand.NewPCG(seed, 1))})

		if t.Failed() {
			t.Fatalf("seed = %d", seed)
		}
	}
}

func (s unitShop) product() string { return string(rune('a' + s.IntN(3))) }

func (s unitShop) targets() []Target {
	return []Target{{SourceID: s.product()}, {SourceID: s.product()}}[:s.IntN(3)]
}

func (s unitShop) discount() *Discount {
	percent, amount, few := money.Percent(1+s.IntN(9999)), 1+s.Int64N(1500), 1+s.Int64N(3)
	buy := Buy{Of: s.targets(), Quantity: 1 + s.Int64N(3), Repeat: 1 + s.Int64N(3)}
	scope := Scope{Included: []Selection{{Of: []Target{{SourceID: "a"}, {SourceID: "b"}}, Order: SelectCheapestFirst, Units: few}}}

	all := []Discount{
		{Kind: Percent, Effect: ApplyToOrder, PercentOff: percent},
		{Kind: Amount, Effect: ApplyToOrder, AmountOff: amount},
		{Kind: Percent, Effect: ApplyToOrder, PercentOff: percent, Scopes: []Scope{scope}},
		{Kind: Percent, Effect: ApplyToItems, PercentOff: percent, ApplicableTo: s.targets()},
		{Kind: Percent, Effect: ApplyToItems, PercentOff: percent, AmountLimit: amount, AggregatedAmountLimit: 2 * amount},
		{Kind: Percent, Effect: ApplyToMostExpensive, PercentOff: percent},
		{Kind: Percent, Effect: ApplyToCheapest, PercentOff: money.PercentMax, AggregatedQuantityLimit: 1, Buy: buy},
		{Kind: Amount, Effect: ApplyToItems + Effect(s.IntN(4)), AmountOff: amount, ApplicableTo: s.targets()},
		{Kind: Fixed, Effect: ApplyToItems, FixedAmount: amount, ApplicableTo: s.targets()},
		{Kind: Fixed, Effect: ApplyToItems, FixedAmount: amount, bundle: []bundleItem{{s.targets(), 1 + few, false}}},
		{Kind: Percent, Effect: ApplyToItems, PercentOff: percent, bundle: []bundleItem{{s.targets(), 1, true}, {s.targets(), few, false}}},
		{Kind: Unit, Effect: AddMissingItems, UnitOff: few, UnitType: s.product()},
		{Kind: Unit, Effect: AddMissingItems, UnitOff: 1, UnitType: s.product(), Buy: buy},
	}

	d := &all[s.IntN(len(all))]
	d = d.WithUse(Use{Benefit: d.BenefitIn(s.Uint32N(3)), Once: s.IntN(6) == 0})

	if s.IntN(4) == 0 {
		return d.AtMostUnits(few)
	}

	return d
}

// offers returns up to five discounts. A nil one is a gift card.
func (s unitShop) offers() []*Discount {
	offers := make([]*Discount, 1+s.IntN(5))
	for i := range offers {
		if s.IntN(8) > 0 {
			offers[i] = s.discount()
		}
	}

	return offers
}

func (s unitShop) cart() (items []Item) {
	prices := []int64{3, 333, 450, 1000, 1999}
	for range 1 + s.IntN(4) {
		items = append(items, Item{SourceID: s.product(), Quantity: 1 + s.Int64N(6), Price: prices[s.IntN(len(prices))], HasPrice: true})
	}

	return items
}

// rearranged splits and shuffles the lines.
func (s unitShop) rearranged(items []Item) (lines []Item) {
	for _, item := range items {
		for left := item.Quantity; left > 0; left -= item.Quantity {
			item.Quantity = 1 + s.Int64N(left)
			lines = append(lines, item)
		}
	}

	s.Shuffle(len(lines), func(i, k int) { lines[i], lines[k] = lines[k], lines[i] })

	return lines
}

func priceByUnit(items []Item, offers []*Discount) *Stack {
	stack := new(Stack)
	stack.Start(&Order{Items: items})

	for _, d := range offers {
		if d != nil {
			stack.Discount(d)
		}
	}

	for _, d := range offers { // cards pay last
		if d == nil {
			stack.Gift(Gift{Balance: 777})
		}
	}

	return stack
}

func stepAmounts(stack *Stack) (amounts []int64) {
	for _, step := range stack.Steps() {
		amounts = append(amounts, step.Taken())
	}

	return amounts
}

// storedSteps returns the stack's steps as a record yields them.
func storedSteps(t *testing.T, stack *Stack) (steps []Step) {
	for _, step := range stack.Steps() {
		stored, _, err := DecodeStep(AppendStep(nil, &step))
		if err := errors.Join(err, stored.DecodeAllocation(AppendAllocation(nil, &step))); err != nil {
			t.Errorf("decode step: %v", err)
		}

		if d := step.Discount; d != nil && d.limitsUnits {
			stored.Discount = stored.Discount.AtMostUnits(d.unitsMax)
		}

		steps = append(steps, stored)
	}

	return steps
}

func TestByUnitIgnoresTheLayoutOfLines(t *testing.T) {
	eachUnitShop(t, func(t *testing.T, shop unitShop) {
		cart, offers := shop.cart(), shop.offers()

		want := stepAmounts(priceByUnit(cart, offers))
		if got := stepAmounts(priceByUnit(shop.rearranged(cart), offers)); !slices.Equal(got, want) {
			t.Errorf("amounts on rearranged lines = %v, want %v", got, want)
		}
	})
}

func TestAllocationRestoresTheRuns(t *testing.T) {
	eachUnitShop(t, func(t *testing.T, shop unitShop) {
		cart := shop.rearranged(shop.cart())
		sold, replayed := priceByUnit(cart, shop.offers()), priceByUnit(cart, nil)

		for _, step := range storedSteps(t, sold) {
			replayed.Repeat(&step, true)
		}

		isSame := func(a, b units.Run) bool { return a.Span == b.Span && units.Interchangeable(&a, &b) }
		if !slices.EqualFunc(replayed.Runs(), sold.Runs(), isSame) {
			t.Errorf("replayed runs = %v, want %v", replayed.Runs(), sold.Runs())
		}

		for line := range sold.Runs().Groups(units.SameLine) {
			if want := sold.Result().Lines[line[0].Line].TotalAmount(); line.Cost() != want {
				t.Errorf("cost of the runs of line %d = %d, want %d", line[0].Line, line.Cost(), want)
			}
		}
	})
}

func TestRefundsByUnitAddUpToThePayment(t *testing.T) {
	eachUnitShop(t, func(t *testing.T, shop unitShop) {
		sold := priceByUnit(shop.cart(), shop.offers())
		sale, result := Sale{Order: sold.order, Steps: storedSteps(t, sold)}, sold.Result()

		for !sale.Refunded.IsAll(result) && !t.Failed() {
			returned, line := make([]int64, len(result.Lines)), shop.IntN(len(result.Lines))
			returned[line] = min(1+shop.Int64N(3), sale.Refunded.Left(result, line))

			refund, outcome := sale.refundUnder(returned, false, Policy(1+shop.IntN(2)))
			sale.Refunded.Add(&refund)

			var err error
			if sale.Refunded, _, err = DecodeRefund(AppendRefund(nil, &sale.Refunded)); err != nil || outcome != coupon.OK {
				t.Errorf("refund: %v, %v", outcome, err)
			}
		}

		if got := sale.Refunded.Total(); got != result.TotalAmount {
			t.Errorf("refunds = %d, want %d", got, result.TotalAmount)
		}

		if want := stepAmounts(sold); !slices.Equal(sale.Refunded.Steps, want) {
			t.Errorf("reversed steps = %v, want %v", sale.Refunded.Steps, want)
		}
	})
}

func TestRunsDoNotGrowWithQuantity(t *testing.T) {
	eachUnitShop(t, func(t *testing.T, shop unitShop) {
		cart, offers := shop.cart(), shop.offers()
		for i := range cart {
			cart[i].Quantity *= 1_000_000_007
		}

		if got, most := len(priceByUnit(cart, offers).Runs()), len(cart)*(1+8*len(offers)); got > most {
			t.Errorf("runs = %d, want at most %d", got, most)
		}
	})
}

func FuzzAllocation(f *testing.F) {
	shop := unitShop{rand.New(rand.NewPCG(1, 1))}
	cart := shop.cart()

	for range 10 {
		for _, step := range priceByUnit(cart, shop.offers()).Steps() {
			f.Add(AppendAllocation(nil, &step))
		}
	}

	f.Fuzz(func(t *testing.T, encoded []byte) {
		step := Step{Discount: new(Discount), Items: 2, Lines: []int64{2}}
		if step.DecodeAllocation(encoded) != nil {
			return
		}

		stack := priceByUnit(cart, nil)
		stack.Repeat(&step, true)

		if got, want := stack.Runs().Cost(), stack.Result().TotalAmount; got != want {
			t.Errorf("cost of the runs = %d, want %d", got, want)
		}
	})
}
