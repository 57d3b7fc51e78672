package offers

import (
	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// part is one code of a request: what was asked for, what was found, what becomes of it.
type part struct {
	partMemory
	asked *wire.Redeemable
	Ref   codeRef

	campaign  *catalog.Campaign // nil: standalone, or unknown
	tier      *catalog.Document // nil: a code
	promotion *tier             // the content of tier
	reward    *pricedReward     // what points are spent for; nil: the request says how many
	facts     shard.Facts
	from      int64 // the interval in which the campaign's part of the facts holds
	until     int64
	own       promo.Discount  // the code's, where it has one of its own
	place     int             // in answers, see inRequest
	there     bool            // there is something to evaluate
	discount  *promo.Discount // what it takes off, see discountOf
	read      bool            // discount was looked for
	gives     []int64         // units of the order's lines that it makes free; none for most
	terms     *ownTerms       // what the code says beside its campaign; nil for the many that do not
	closed    bool            // one of them is not
	rules     []partRule      // the validation rules that it follows
	before    orderAmounts    // the order before this code, where there are any
	broken    brokenRule      // of them

	was       *usedCode   // what the order has taken of it; nil where it did not have the code
	had       ownUse      // what the order of a validation has of it
	lent      *lentPoints // what a loyalty card needs of other cards; nil for nothing
	pin       triedPIN    // what the shard has said of the PIN that the request gives
	lacks     string      // the identifier that a limit wants and that the request does not have
	elsewhere bool        // its campaign holds only in other branches
	converted bool        // its discount has several currencies, and is used in one of them

	left  int64      // the most that a card may pay, see leftToPay
	use   shard.Part // what is proposed of it
	check shard.Check
	take  uint8  // the limit that check speaks of, from 1
	skip  string // why it was not tried, one of the wire.Skip keys
}

// partMemory is what the only code of a request leaves to the next one. Each writes it before it reads it.
type partMemory struct {
	Look     shard.Look
	windows  []window // its schedules, all of which must be open
	limits   []*limit // of its campaign; one for each take
	takes    []shard.Take
	meters   []shard.MeterView
	found    []shard.MeterView // meters with what the codes before it ask for
	reserved []reservedTake    // of its limits: what the session has reserved before this period
}

// findFacts fills facts and campaign, and reports whether there is a code to evaluate.
func (p *part) findFacts(r *Redemption) bool {
	v := &p.Look.View
	p.facts = shard.AllowAll()
	p.from, p.until = shard.AlwaysFrom, shard.AlwaysUntil
	p.facts.Now, p.facts.Project, p.facts.Customer, p.facts.Needs = r.Now, r.project.Ordinal, r.customer.Who(), true
	p.reward, p.discount, p.read = nil, nil, false
	p.campaign, p.tier, p.promotion, p.closed, p.windows = nil, nil, nil, false, p.windows[:0]
	if !v.Found {
		return false
	}
	if v.Campaign != 0 {
		if p.campaign = r.View.Campaign(v.Campaign); r.tried != nil && r.tried.Ordinal == v.Campaign {
			p.campaign = r.tried
		}
		if p.campaign == nil || p.campaign.Deleted != 0 {
			v.Deleted = true // its codes do not exist any more
			return false
		}
		p.campaignFacts(r)
		if p.asked.Reward.ID != "" {
			p.reward = r.findReward(p)
		}
	}
	if v.Holder != (coupon.ID{}) && p.Ref.imagined == nil && !mayHold(r.C, v.Holder) {
		v.Holder = nobody // the page has only claimed who its customer is
	}
	if p.isTier() && !p.findTier(r) {
		v.Deleted = true
		return false
	}
	p.followTerms(r)
	if r.listed() != nil {
		p.leaveEnds()
	}
	return true
}

func (p *part) campaignFacts(r *Redemption) {
	c := p.campaign
	p.facts.CampaignOff = !c.Active && !(c.Draft && r.simulated()) // a draft may be tried out
	if c.Start != 0 {
		p.facts.CampaignFrom, p.from = c.Start, c.Start
	}
	if c.End != 0 {
		p.facts.CampaignUntil, p.until = c.End, c.End
	}
	p.followSchedule(r)
	if c.Voucher.HolderOnly && p.Look.View.Holder == (coupon.ID{}) {
		p.Look.View.Holder = nobody
	}
}

// basis is what of the code's own record the evaluation rests on, if anything.
func (p *part) basis(defaults Defaults) (mask, version uint32) {
	v := &p.Look.View
	if p.campaign != nil && p.campaign.Voucher.HolderOnly {
		// The shard lets a code without a holder pass; that this one has one was seen in
		// this version of it.
		return basisHolder, v.Version
	}
	if defaults.open {
		mask = shard.BasisOpen
	}
	switch {
	case defaults.open && v.Holder != (coupon.ID{}) && len(p.rules) > 0, // a rule may have asked who has it
		p.reward != nil && p.reward.byBalance && p.lent == nil: // points that are lent change the card before it is used
		return mask | basisHolder, v.Version
	case v.Terms != 0:
		return mask | shard.BasisTerms, v.Terms
	}
	return mask, 0
}

// basisHolder names what an evaluation read of a code that may change: its holder, or its balance.
const basisHolder = 1

// nobody holds a holder-only code that was not given to anyone yet: no customer
// equals it.
var nobody = coupon.ID{Slot: coupon.Slots, Seq: 1}

// category is the code's own, or that of its campaign.
func (p *part) category() string {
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

// breaks notes that the request does not meet a rule, unless it was found to fail before
// that (P6).
func (p *part) breaks(rule coupon.Outcome) {
	if found := &p.facts.Evaluated; *found == coupon.OK || rule.Before(*found) {
		*found = rule
	}
}
