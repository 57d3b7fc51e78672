package tables

import (
	"math"

	"github.com/scrip-engine/scrip/internal/journal"
)

// Counters holds a campaign's totals, in uses and minor units.
type Counters struct {
	codes                 int64 // issued, less deleted
	redeemed, rolledBack  int64
	applied, appliedBack  int64 // discounts granted and refunded
	credits, creditsBack  int64 // gift credits spent and refunded
	creditsIn, creditsOut int64 // balance adjustments
}

// list names the counters in the order of the snapshot.
func (c *Counters) list() [9]*int64 {
	return [9]*int64{&c.codes, &c.redeemed, &c.rolledBack, &c.applied, &c.appliedBack,
		&c.credits, &c.creditsBack, &c.creditsIn, &c.creditsOut}
}

// Counted returns a campaign's net usage of m.
func (t *Campaigns) Counted(ordinal uint32, m journal.Measure) int64 {
	c := t.row(ordinal)

	switch {
	case c == nil:
		return 0
	case m == journal.MeasureUses:
		return c.redeemed - c.rolledBack
	case m == journal.MeasureDiscount:
		return net(c.applied, c.appliedBack)
	}

	return net(c.credits, c.creditsBack)
}

// CountRedeemed adds to the uses, discounts and card payments. Only uses may be negative.
func (t *Campaigns) CountRedeemed(ordinal uint32, uses, discount, credits int64) {
	if c := t.edit(ordinal); c != nil {
		c.redeemed += uses
		addSaturating(&c.applied, discount)
		addSaturating(&c.credits, credits)
	}
}

// CountRefunded adds to the refunded uses, discounts and card payments.
func (t *Campaigns) CountRefunded(ordinal uint32, uses, discount, credits int64) {
	if c := t.edit(ordinal); c != nil {
		c.rolledBack += uses
		addSaturating(&c.appliedBack, discount)
		addSaturating(&c.creditsBack, credits)
	}
}

// CountAdjustment counts a credit to a card's balance, or a debit if amount is negative.
func (t *Campaigns) CountAdjustment(ordinal uint32, amount int64) {
	if c := t.edit(ordinal); c != nil {
		addSaturating(&c.creditsIn, max(amount, 0))
		addSaturating(&c.creditsOut, max(-amount, 0))
	}
}

func (t *Campaigns) countCodes(ordinal uint32, change int64) {
	if c := t.edit(ordinal); c != nil {
		c.codes += change
	}
}

// addSaturating adds v ≥ 0 to sum, saturating. A saturated sum exceeds every limit; see net.
func addSaturating(sum *int64, v int64) {
	if *sum > math.MaxInt64-v {
		*sum = math.MaxInt64
		return
	}

	*sum += v
}

// net returns sum - refunded. A saturated sum stays saturated and exceeds every limit.
func net(sum, refunded int64) int64 {
	if sum == math.MaxInt64 {
		return sum
	}

	return sum - refunded
}

// CampaignInfo is a campaign with its fence and counters.
type CampaignInfo struct {
	Campaign
	Fence                 uint64
	Codes                 int64 // issued, less deleted
	Redeemed, RolledBack  int64
	Applied, AppliedBack  int64 // minor units
	Credits, CreditsBack  int64 // minor units
	CreditsIn, CreditsOut int64
	// Reserved by sessions: uses, discounts and credits.
	ReservedUses, ReservedApplied, ReservedCredits int64
}

// Info returns a campaign with its counters, apart from the reserved amounts.
func (t *Campaigns) Info(ordinal uint32) (CampaignInfo, bool) {
	c := t.row(ordinal)
	if c == nil {
		return CampaignInfo{}, false
	}

	return CampaignInfo{
		Campaign: c.Campaign, Fence: c.fence, Codes: c.codes,
		Redeemed: c.redeemed, RolledBack: c.rolledBack,
		Applied: c.applied, AppliedBack: c.appliedBack,
		Credits: c.credits, CreditsBack: c.creditsBack,
		CreditsIn: c.creditsIn, CreditsOut: c.creditsOut,
	}, true
}
