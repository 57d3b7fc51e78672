package discount

import (
	"cmp"
	"math"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/discount/units"
	"github.com/scrip-engine/scrip/internal/money"
)

// grantFreeUnits applies a UNIT discount. A unit is either required or free, never both.
func (b *Bid) grantFreeUnits(pool units.Runs) (grant, coupon.Outcome) {
	d := b.discount
	gifts := d.free(new([1]FreeUnits))
	qualifying := b.qualifying(pool)

	rounds, spare := b.freeRounds(pool, qualifying, gifts)
	if rounds == 0 {
		return grant{}, coupon.OrderRules
	}

	pool.Sort(giftOrder)

	g := grant{missing: make([]int64, len(gifts))}
	allowed, perRound := d.unitsMax, int64(0)
	lacksParcels := false

	for i := range gifts {
		gift := &gifts[i]
		perRound += gift.UnitOff

		if gift.isNeverFree() {
			continue
		}

		wanted, ok := money.MulAmount(gift.UnitOff, rounds)
		if !ok {
			return grant{}, coupon.InvalidAmount
		}

		if d.limitsUnits {
			wanted = min(wanted, allowed)
			allowed -= wanted
		}

		var freed units.Runs
		freed, spare = b.freeOrdered(gift, pool.NotIn(g.discounted.Set()), wanted, spare)
		g.discounted = append(g.discounted, freed...)

		switch {
		case d.waivesLines(gift, b.stack.order, &b.stack.result):
			lacksParcels = wanted > 0 && !slices.ContainsFunc(freed, isCharged)
		case !gift.isUnitemizedShipping(b.stack.order, &b.stack.result):
			g.missing[i] = max(wanted-freed.Count(), 0)
		}
	}

	if g.count() == 0 && d.HasGiftThatIsNeverFree() {
		return grant{}, coupon.NoEffect
	}

	if lacksParcels && owed.Sum(g.missing) == 0 && !slices.ContainsFunc(g.discounted, isCharged) {
		return grant{}, coupon.NoEffect
	}

	// The order's remaining total can be below the price of the units (M1).
	g.discounted = g.discounted.Spread(b.stack.result.TotalAmount, b.coin)

	rounds = min(rounds, (g.count()+perRound-1)/perRound)
	g.required = b.require(qualifying.NotIn(g.discounted.Set()), rounds*d.Buy.Quantity)

	return g, coupon.OK
}

func isCharged(run units.Run) bool { return !run.Is(units.Waived) }

// giftOrder is the order in which units become free: the cheapest first, but those that are free
// already or that another offer depends on last.
func giftOrder(a, b units.Run) int {
	return cmp.Or(
		falseFirst(a.Is(units.Waived), b.Is(units.Waived)),
		falseFirst(a.Is(units.Claimed), b.Is(units.Claimed)),
		falseFirst(a.RequiredBy != "", b.RequiredBy != ""),
		units.CheapestFirst(a, b),
	)
}

// freeRounds returns how often the purchase condition is met, and how many qualifying units it
// leaves over.
func (b *Bid) freeRounds(pool, qualifying units.Runs, gifts []FreeUnits) (rounds, spare int64) {
	if b.discount.Buy.Quantity == 0 {
		return 1, money.AmountMax
	}

	var only, both, other, free int64

	for _, run := range qualifying {
		if b.lines[run.Line].discountable {
			both = sumUnits(both, run.Count)
		} else {
			only = sumUnits(only, run.Count)
		}
	}

	for _, run := range pool.NotIn(units.Union(qualifying.Set(), b.promised)) {
		if b.lines[run.Line].discountable && !run.Is(units.Waived) {
			other = sumUnits(other, run.Count)
		}
	}

	for i := range gifts {
		if gifts[i].Effect == AddMissingItems {
			free = sumUnits(free, gifts[i].UnitOff)
		}
	}

	return b.discount.Buy.rounds(only, both, other, free)
}

// freeOrdered chooses up to wanted units of the gift from pool, of which at most spare may be
// qualifying ones. Free shipping covers every parcel.
func (b *Bid) freeOrdered(gift *FreeUnits, pool units.Runs, wanted, spare int64) (freed units.Runs, stillSpare int64) {
	if gift.Effect != AddMissingItems {
		return nil, spare
	}

	if isShipping(gift.UnitType) && !b.discount.limitsUnits {
		wanted = math.MaxInt64
	}

	for _, run := range pool {
		item := &b.stack.order.Items[run.Line]

		canBeFree := item.Measure == 0 && b.stack.floorOf(run.Line) == 0
		if !canBeFree || !gift.matches(item) {
			continue
		}

		run.Count = min(run.Count, wanted)

		if b.isPurchase(&run) {
			run.Count = min(run.Count, spare)
			spare -= run.Count
		}

		if run.Count > 0 {
			freed = append(freed, run)
			wanted -= run.Count
		}
	}

	return freed, spare
}
