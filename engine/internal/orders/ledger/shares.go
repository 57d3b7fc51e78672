package ledger

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/owed"
)

// Share divides what remains of a redemption among the goods that the customer holds. Its amounts add
// up to Redemption.Remaining.
type Share struct {
	Lines        []int64 // by Kept.Items
	ChargedGifts []int64 // by Kept.ChargedGifts
	Unitemized   int64   // includes any amount by which the redemptions exceed the order

	FreeGifts []*Gift // that the redemption added and that still have free units
	FreeCost  int64
}

// Shares returns the share of each active redemption. Together they never exceed the cost of a line.
//
// A redemption stays on the units for which it was granted, and a partial rollback reduces it evenly.
// Whatever has no such units is spread over what is left to pay: a request without lines, a card that
// followed other requests, or the share of a line that the shop has removed.
func (l *Ledger) Shares() map[coupon.ID]Share { return newDivision(l, 1).shares() }

// RefundShares is Shares as a return would find them: in whole coins, and with each multibuy spread over its sets.
func (l *Ledger) RefundShares(coin int64) map[coupon.ID]Share {
	d := newDivision(l, coin)

	for i := range l.Requests {
		request := &l.Requests[i]

		if sale := (discount.Sale{Order: request.Order, Steps: request.Steps}); request.IsActive() && sale.HasSpreadStep() {
			d.spread[&request.Sale] = sale.Held()
		}
	}

	return d.shares()
}

func (d *division) shares() map[coupon.ID]Share {
	l, shares := d.Ledger, map[coupon.ID]Share{}

	for _, discounts := range [...]bool{true, false} {
		for i := range l.Requests {
			request := &l.Requests[i]
			if !request.IsActive() {
				continue
			}

			for step := range request.Steps {
				if redemption := &request.Redemptions[step]; redemption.IsActive() && redemption.IsDiscount == discounts {
					shares[redemption.ID] = d.book(redemption, d.granted(i, step))
				}
			}
		}
	}

	return shares
}

// division books redemptions on accounts: the kept items, the charged gifts, and last the unitemized
// amount.
type division struct {
	*Ledger
	kept   Kept
	lots   []lot   // the units of each account but the last
	unpaid []int64 // by account
	coin   int64

	held     map[*Return]*owed.Ledger
	spread   map[*Sale]*owed.Ledger
	accounts map[*Sale][][]holding // by line of the sale
}

// holding is a number of units in an account.
type holding struct {
	account int
	units   int64
}

func newDivision(l *Ledger, coin int64) *division {
	d := &division{Ledger: l, coin: coin, kept: l.Kept(), held: map[*Return]*owed.Ledger{}, accounts: map[*Sale][][]holding{}}
	d.spread = map[*Sale]*owed.Ledger{}
	d.lots = lotsOf(slices.Concat(d.kept.Items, d.kept.ChargedItems()))

	for i := range d.lots {
		d.unpaid = append(d.unpaid, max(CostOf(&d.lots[i].Item), 0))
	}
	d.unpaid = append(d.unpaid, max(d.kept.Amount-costOfAll(d.kept.Items), 0))

	for _, gift := range l.Gifts {
		account := slices.Index(d.kept.Lines, gift.Line)
		if gift.Placement == Listed && !gift.isEnded && account != None {
			d.unpaid[account] = max(d.unpaid[account]-gift.FreeCost(), 0)
		}
	}

	for _, last := range l.Returns {
		d.held[last] = last.Priced().Held()
	}

	if l.reference != nil {
		d.accounts[l.reference] = d.accountsByPosition()
	}

	return d
}

func (d *division) accountsByPosition() [][]holding {
	accounts := make([][]holding, d.reference.positions()+len(d.Gifts))

	for account, line := range d.kept.Lines {
		for _, origin := range d.Lines[line].Origins {
			accounts[origin.Position] = append(accounts[origin.Position], holding{account, origin.Units - origin.Returned})
		}
	}

	for i, gift := range d.kept.ChargedGifts {
		if &gift.coveredBy.Sale == d.reference {
			accounts[gift.Position] = append(accounts[gift.Position], holding{len(d.kept.Items) + i, gift.Charged})
		}
	}

	return accounts
}

// accountsOf returns the accounts that hold each line of a sale.
func (d *division) accountsOf(sale *Sale) [][]holding {
	if accounts, found := d.accounts[sale]; found {
		return accounts
	}

	accounts := make([][]holding, sale.positions())
	d.accounts[sale] = accounts

	assign(lotsOf(sale.Items), slices.Clone(d.lots), func(line, account int, units int64) {
		accounts[line] = append(accounts[line], holding{account, units})
	})

	return accounts
}

// granted returns a step's amount in each account, after returns and without its free gifts.
func (d *division) granted(index, step int) []int64 {
	request := &d.Requests[index]
	redemption := &request.Redemptions[step]

	if last, joinedStep := d.returnWith(redemption.ID); d.held[last] != nil {
		held := d.held[last]
		lines := held.LinesOf(joinedStep, last.positions())

		for _, gift := range d.Gifts {
			if gift.Redemption == redemption.ID && gift.coveredBy == last {
				lines[gift.Position] -= gift.FreeCost()
			}
		}

		return d.toAccounts(&last.Sale, lines, at(held.Unitemized.Steps, joinedStep))
	}

	// Such a card paid the discounted lines, which its record does not have.
	followsOthers := slices.ContainsFunc(d.Requests[:index], func(earlier Request) bool { return earlier.IsActive() })
	if len(request.Items) == 0 || followsOthers && !redemption.IsDiscount {
		return make([]int64, len(d.unpaid))
	}

	own := &request.Steps[step]
	lines := slices.Clone(own.Lines)

	if spread := d.spread[&request.Sale]; spread != nil {
		lines = spread.LinesOf(step, request.positions())
	}

	for _, free := range own.Units {
		lines[free.Line] -= free.Cost
	}

	return d.toAccounts(&request.Sale, lines, own.Taken()-sum(own.Lines))
}

// toAccounts moves the amount of each line of a sale to the accounts that hold its units.
func (d *division) toAccounts(sale *Sale, lines []int64, unitemized int64) []int64 {
	amounts := make([]int64, len(d.unpaid))
	amounts[len(amounts)-1] = max(unitemized, 0)

	for line, holdings := range d.accountsOf(sale) {
		units := make([]int64, len(holdings))
		for i := range holdings {
			units[i] = holdings[i].units
		}

		for i, amount := range d.divide(max(at(lines, line), 0), units) {
			amounts[holdings[i].account] += amount
		}
	}

	return amounts
}

// book deducts a redemption from the accounts.
func (d *division) book(redemption *Redemption, granted []int64) Share {
	share := Share{FreeCost: min(d.FreeCost(redemption.ID), redemption.Remaining())}

	for i := range d.Gifts {
		if gift := &d.Gifts[i]; gift.Redemption == redemption.ID && gift.Free() > 0 {
			share.FreeGifts = append(share.FreeGifts, gift)
		}
	}

	left := redemption.Remaining() - share.FreeCost
	booked := make([]int64, len(d.unpaid))

	spread := func(weights []int64) {
		for account, amount := range d.divide(min(left, sum(weights)), weights) {
			amount = min(amount, d.unpaid[account])

			booked[account] += amount
			d.unpaid[account] -= amount
			left -= amount
		}
	}

	items, last := len(d.kept.Items), len(booked)-1

	spread(granted)
	if redemption.IsDiscount {
		spread(d.unpaid[:last]) // before tax and other unitemized charges
	}
	spread(d.unpaid)

	share.Lines, share.ChargedGifts, share.Unitemized = booked[:items:items], booked[items:last:last], booked[last]+left

	return share
}

// divide divides in whole coins if the amount allows.
func (d *division) divide(amount int64, weights []int64) []int64 {
	if d.coin > 1 {
		return owed.Divide(amount, weights, d.coin)
	}

	return divide(amount, weights)
}

// divide divides an amount in proportion to the weights. The parts add up to it, unless all weights
// are zero.
func divide(amount int64, weights []int64) []int64 {
	parts, whole := make([]int64, len(weights)), sum(weights)

	for i, weight := range weights {
		parts[i] = prorate(amount, weight, whole)
		amount -= parts[i]
		whole -= weight
	}

	return parts
}
