package owed

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

func TestRepricePreservesWhatAReturnSettled(t *testing.T) {
	t.Parallel()

	// Three units at 30.00 are left.
	for name, tc := range map[string]struct{ booked, before, units, after, want int64 }{
		"nothing settled":          {1800, 1800, 2, 0, 0},
		"below the minimum":        {1800, 0, 2, 0, 1200},
		"above the minimum again":  {1800, 0, 4, 2400, 2400},
		"share of a fixed amount":  {1500, 2000, 2, 2000, 1500},
		"never below booked share": {1500, 2400, 2, 1100, 1000},
	} {
		t.Run(name, func(t *testing.T) {
			change := Change{Scope: Mixed}
			change.Before, change.After = []Line{{Count: 3, Value: 9000}}, []Line{{Count: tc.units, Value: tc.units * 3000}}
			change.Pair(func(_, _ int) bool { return true })

			of := func(amount int64) Grant { return Grant{Lines: []int64{amount}} }
			change.Offers = []Offer{{Booked: of(tc.booked), Before: of(tc.before), After: of(tc.after), Peak: 2400, IsOrderLevel: true}}

			if got := Reprice(change)[0].Total(); got != tc.want {
				t.Errorf("discount = %d, want %d", got, tc.want)
			}
		})
	}
}

// randomRemoval returns a change whose books and terms are unrelated.
func randomRemoval(random *rand.Rand) (change Change, accounts []Account) {
	change.Scope = Reduced

	for line := range 1 + random.IntN(4) {
		kept, price := 1+random.Int64N(3), 1+random.Int64N(500)
		held := kept + random.Int64N(3)

		change.Before = append(change.Before, Line{Count: held, Value: held * price, Article: line})
		change.After = append(change.After, Line{Count: kept, Value: kept * price, Article: line})
	}

	change.Pair(func(from, to int) bool { return from == to })

	grantOn := func(lines []Line) (grant Grant) {
		for _, line := range lines {
			grant.Lines = append(grant.Lines, random.Int64N(2)*random.Int64N(line.Value/3+1))
		}

		return grant
	}

	for range 3 {
		offer := Offer{Booked: grantOn(change.Before), Before: grantOn(change.Before), After: grantOn(change.After)}
		offer.Peak, offer.IsOrderLevel = offer.Booked.Total()*(1+random.Int64N(2)), random.IntN(2) == 0

		change.Offers = append(change.Offers, offer)
		accounts = append(accounts, Account{Held: offer.Booked.Total()})
	}

	return change, accounts
}

// A return cannot create or raise a redemption. It equals a change only if this loses nothing.
func TestPropertyRemovalFitsTheRedemptions(t *testing.T) {
	t.Parallel()

	random := suite.Rand(t)

	for range 5000 {
		change, accounts := randomRemoval(random)
		grants := Reprice(change)

		var lost int64

		for i, funded := range Fund(grants, accounts, 1) {
			if slices.Min(funded.Lines) < 0 || funded.Total() > accounts[i].Held {
				t.Fatalf("discounts = %v, want from 0 to %d in total", funded.Lines, accounts[i].Held)
			}

			lost += grants[i].Total() - funded.Total()
		}

		if lost != 0 {
			t.Fatalf("unfunded = %d, want 0", lost)
		}
	}
}
