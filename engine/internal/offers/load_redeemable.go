package offers

import (
	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// redeemable is the loaded state of one code or promotion tier of a request.
type redeemable struct {
	redeemableBuffers
	index     int // in input.Codes
	requested *wire.Redeemable
	Ref       codeRef
	exists    bool // the code exists and can be evaluated

	campaign  *catalog.Campaign // nil for a standalone code
	tier      *catalog.Document // nil for a voucher
	promotion *tier             // the decoded tier
	terms     *compiledTerms    // the code's own schedule and rule, if any
	rules     []partRule
	declared  *promo.Discount // the discount as stored; nil for a card
	discount  *promo.Discount // declared, within the scopes of the rules
	reward    *pricedReward   // what points are spent on; nil if the request gives their number

	facts             shard.Facts
	from, until       int64  // the interval in which facts are valid
	closed            bool   // a schedule is closed
	wrongStore        bool   // the campaign is restricted to other stores
	missingIdentifier string // an identifier that a limit needs and the request lacks
	pin               triedPIN

	previous *activeRedemption // in an order change: the order's current use of the code
	own      ownUse            // in a quote: the order's current use of the code
	pooled   *pooledPoints     // points needed from the customer's other cards
}

// redeemableBuffers is the memory that a redeemable reuses. Each load overwrites it.
type redeemableBuffers struct {
	Look     *shard.Look
	windows  []window // schedules, all of which must be open
	limits   []*limit // parallel to the next two slices
	usages   []shard.Take
	counters []shard.MeterView
	reserved []reservedUsage // limits that the session reserved in an earlier period
}

// loadFacts sets facts and campaign, and reports whether the code can be evaluated.
func (p *redeemable) loadFacts(ld *loader) bool {
	v := &p.Look.View
	p.facts = shard.AllowAll()
	p.from, p.until = shard.AlwaysFrom, shard.AlwaysUntil
	p.facts.Now, p.facts.Project, p.facts.Customer, p.facts.Needs = ld.Now, ld.project.Ordinal, ld.customer.EffectiveID(), true
	p.reward, p.own = nil, ownUse{}
	p.campaign, p.tier, p.promotion, p.closed, p.windows = nil, nil, nil, false, p.windows[:0]
	if !v.Found {
		return false
	}
	if v.Campaign != 0 {
		if p.campaign = ld.View.Campaign(v.Campaign); ld.assume.Campaign != nil && ld.assume.Campaign.Ordinal == v.Campaign {
			p.campaign = ld.assume.Campaign
		}
		if p.campaign == nil || p.campaign.Deleted != 0 {
			v.Deleted = true // deleted with its campaign
			return false
		}
		p.loadCampaignFacts(ld)
		if p.requested.Reward.ID != "" {
			p.reward = ld.loadReward(p)
		}
	}
	if v.Holder != (coupon.ID{}) && p.Ref.hypothetical == nil && !mayHold(ld.C, v.Holder) {
		v.Holder = unassignedOwner // the customer is not authenticated
	}
	if p.isTier() && !p.loadTier(ld) {
		v.Deleted = true
		return false
	}
	p.loadTerms(ld)
	if ld.reconciled() != nil {
		p.ignoreExpiry()
	}
	return true
}

func (p *redeemable) loadCampaignFacts(ld *loader) {
	c := p.campaign
	p.facts.CampaignOff = !c.Active && !(c.Draft && ld.assume.Simulation) // drafts can be simulated
	if c.Start != 0 {
		p.facts.CampaignFrom, p.from = c.Start, c.Start
	}
	if c.End != 0 {
		p.facts.CampaignUntil, p.until = c.End, c.End
	}
	p.loadSchedule(ld)
	if c.Voucher.HolderOnly && p.Look.View.Holder == (coupon.ID{}) {
		p.Look.View.Holder = unassignedOwner
	}
}

// basis returns the parts and version of the code's record that the evaluation depends on.
func (p *redeemable) basis(defaults Defaults) (mask, version uint32) {
	v := &p.Look.View
	if p.campaign != nil && p.campaign.Voucher.HolderOnly {
		// The shard accepts a code without an owner, so pin the version that had one.
		return basisHolder, v.Version
	}
	if defaults.anyRedeemer {
		mask = shard.BasisOpen
	}
	switch {
	case defaults.anyRedeemer && v.Holder != (coupon.ID{}) && len(p.rules) > 0, // a rule may depend on the owner
		p.reward != nil && p.reward.byBalance && p.pooled == nil: // a transfer of pooled points would change the version
		return mask | basisHolder, v.Version
	case v.Terms != 0:
		return mask | shard.BasisTerms, v.Terms
	}
	return mask, 0
}

// basisHolder marks a dependency on a code's owner or balance.
const basisHolder = 1

// unassignedOwner owns an owner-only code that is not assigned yet. It matches no customer.
var unassignedOwner = coupon.ID{Slot: coupon.Slots, Seq: 1}

// category returns the tier's or code's category, or else the campaign's.
func (p *redeemable) category() string {
	if p.promotion != nil && p.promotion.Category != "" {
		return p.promotion.Category
	}
	if own := p.Look.View.Category; len(own) > 0 {
		return string(own)
	}
	if p.campaign != nil {
		return p.campaign.Category
	}
	return ""
}
