package promo

import (
	"crypto/sha256"
	"fmt"
	"io"
	"math/rand/v2"
	"testing"

	"github.com/scrip-engine/scrip/coupon"
)

// The digest comes from running this file in v1.4.0, so the seeds are fixed.
func TestRefundsEqualThoseOfTheLastRelease(t *testing.T) {
	t.Parallel()

	const want = "625768e441a50995767184425f09e04092e012bc17b8ced276f61b921056dcc9"

	digest := sha256.New()

	// Here that release moved a cent between lines; see owed.TestBookKeepsTheListPriceOfEachLine.
	corrected := map[uint64]bool{1651: true, 4376: true, 4671: true}

	for seed := range uint64(5000) {
		if !corrected[seed] {
			returnAtRandom(t, rand.New(rand.NewPCG(seed, 0)), digest)
		}
	}

	if got := fmt.Sprintf("%x", digest.Sum(nil)); got != want {
		t.Errorf("digest = %s, want %s", got, want)
	}
}

// returnAtRandom sells an order and writes the results of some returns, between which codes may follow.
func returnAtRandom(t *testing.T, random *rand.Rand, results io.Writer) {
	t.Helper()

	coin := []int64{1, 1, 100}[random.IntN(3)]
	evaluation := min(1+random.IntN(5), 3)
	order := &Order{ByUnit: evaluation == 3, Coin: coin, HasAmount: true, Amount: random.Int64N(2) * 7 * coin}

	for line := range 1 + random.IntN(4) {
		item := Item{ProductID: fmt.Sprint("p", line), Quantity: 1 + random.Int64N(4), Price: random.Int64N(90) * coin, HasPrice: true}
		order.Items = append(order.Items, item)
		order.Amount += item.Price * item.Quantity
	}

	var stack Stack
	stack.Start(order)

	for range random.IntN(4) {
		redeemAtRandom(random, &stack, evaluation, coin)
	}

	minimum := random.Int64N(order.Amount + 1)
	sale := Sale{Order: order, Tax: []int64{2 * coin}, Meets: func(step int, kept *Goods) bool { return step > 0 || kept.Amount >= minimum }}

	for range 4 {
		sale.Steps = stack.Steps()

		units := make([]int64, len(stack.Result().Lines))
		for line := range units {
			units[line] = min(random.Int64N(2), sale.Refunded.Left(stack.Result(), line))
		}

		refund, outcome := sale.Refund(units, random.IntN(4) == 0, Policy(1+random.IntN(2)))
		sale.Refunded.Add(&refund)

		_, retained := sale.RetainedSteps()
		if _, err := fmt.Fprintln(results, outcome, AppendRefund(nil, &refund), refund.retainedUnits, retained[0].Lines); err != nil {
			t.Fatal(err)
		}

		if random.IntN(5) == 0 {
			redeemAtRandom(random, &stack, evaluation, coin)
		}
	}
}

func redeemAtRandom(random *rand.Rand, stack *Stack, evaluation int, coin int64) {
	amount := (1 + random.Int64N(60)) * coin
	discounts := []*Discount{
		nil,
		{Kind: Amount, Effect: ApplyToOrder, AmountOff: amount},
		{Kind: Percent, Effect: ApplyToOrder, PercentOff: coupon.PercentMax / 5},
		{Kind: Percent, Effect: ApplyToCheapest, PercentOff: coupon.PercentMax, AggregatedQuantityLimit: 1, Buy: Buy{Quantity: 3, Repeat: 1}},
		(&Discount{Kind: Percent, Effect: ApplyToItems, PercentOff: coupon.PercentMax / 2}).AtMostUnits(2),
		{Kind: Unit, Effect: AddNewItems, UnitOff: 1, UnitType: "p2", Product: Ref{ID: "p2", Price: amount, HasPrice: true}},
	}

	d := discounts[random.IntN(len(discounts))]
	if d == nil {
		stack.Gift(Gift{Balance: amount})

		return
	}

	d.OfGoods, d.mergesLines = evaluation >= 2, evaluation == 3
	stack.Discount(d)
}
