package pricing

import "github.com/scrip-engine/scrip/internal/discount/owed"

// The tiers of a sale can reach their peaks at different times. If caps had 40.00 off, and the coats that
// replaced them 120.00, the ended sale gives an order with both 120.00.

// narrowEndedSales limits the ended tiers of each sale to their common peak, at the expense of those that
// have grown. It reports whether any exceeded it.
func narrowEndedSales(accounts []*account) (narrowed bool) {
	totals := map[uint32]int64{} // by campaign

	for _, a := range accounts {
		if p := a.endedSaleTier(); p != nil {
			totals[p.Held.Record.Campaign] += p.granted.Total()
		}
	}

	cuts := map[uint32]int64{}

	for _, a := range accounts {
		p := a.endedSaleTier()
		if p == nil {
			continue
		}

		campaign, granted := p.Held.Record.Campaign, p.granted.Total()

		if excess := totals[campaign] - p.Held.CampaignPeak; excess > 0 {
			cut := min(excess-cuts[campaign], max(granted-p.Held.Remaining, 0))
			cuts[campaign] += cut

			a.Account, narrowed = owed.Account{Held: granted - cut}, true
		}
	}

	return narrowed
}

// endedSaleTier returns the carrier of the account's grant if it is of a sale that has ended, or else nil.
func (a *account) endedSaleTier() *Verdict {
	for _, p := range [...]*Verdict{a.picked, a.retained} {
		if p != nil && p.granted != nil && p.isSale() && !p.IsRunning() {
			return p
		}
	}

	return nil
}
