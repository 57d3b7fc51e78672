package redemption

import (
	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/offerindex"
	"github.com/scrip-engine/scrip/engine/internal/offerterms"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// loadedCode is the loaded state of one code or promotion tier of a request.
type loadedCode struct {
	redeemableBuffers
	index     int // in input.Codes
	requested *wire.Redeemable
	Ref       domain.CodeRef
	exists    bool // the code exists and can be evaluated

	Campaign  *catalog.Campaign         // nil for a standalone code
	tier      *catalog.Document         // nil for a voucher
	promotion *offerterms.Tier          // the decoded tier
	terms     *offerterms.CompiledTerms // the code's own schedule and rule, if any
	Rules     []PartRule
	declared  *promo.Discount // the discount as stored; nil for a card
	discount  *promo.Discount // declared, within the scopes of the rules
	reward    *pricedReward   // what points are spent on; nil if the request gives their number

	facts             shard.Facts
	from, until       int64  // the interval in which facts are valid
	closed            bool   // a schedule is closed
	wrongStore        bool   // the campaign is restricted to other stores
	missingIdentifier string // an identifier that a limit needs and the request lacks
	reservedUnits     int64  // see loadReservedUnits
	pin               TriedPIN

	previous *activeRedemption    // in an order change: the order's current use of the code
	own      ownUse               // in a quote: the order's current use of the code
	pooled   *domain.PooledPoints // points needed from the customer's other cards

	// automatic marks a tier that selection decides on, whether or not the request names it.
	automatic bool
	// indexed is the entry of such a tier in the offer index of the current view, or nil. It has a Tier.
	indexed *offerindex.Entry
	// reported marks a tier of an automatic campaign in an offline sale.
	reported bool
}

// redeemableBuffers is the memory that a redeemable reuses. Each load overwrites it.
type redeemableBuffers struct {
	Look     *shard.Look
	windows  []window            // schedules, all of which must be open
	limits   []*offerterms.Limit // parallel to the next two slices
	usages   []shard.Take
	counters []shard.MeterView
	reserved []reservedUsage // limits that the session reserved in an earlier period
}

// loadFacts sets facts and campaign, and reports whether the code can be evaluated.
func (p *loadedCode) loadFacts(ld *loader) bool {
	v := &p.Look.View
	p.facts = shard.AllowAll()
	p.from, p.until = shard.AlwaysFrom, shard.AlwaysUntil
	p.facts.Now, p.facts.Project, p.facts.Customer, p.facts.Needs = ld.Now, ld.Project.Ordinal, ld.Customer.EffectiveID(), true
	p.reward, p.own = nil, ownUse{}
	p.Campaign, p.tier, p.promotion, p.closed, p.windows = nil, nil, nil, false, p.windows[:0]
	if !v.Found {
		return false
	}
	if v.Campaign != 0 {
		if p.Campaign = p.storedCampaign(ld.View); ld.assume.Campaign != nil && ld.assume.Campaign.Ordinal == v.Campaign {
			p.Campaign = ld.assume.Campaign
		}
		if p.Campaign == nil || p.Campaign.Deleted != 0 {
			v.Deleted = true // deleted with its campaign
			return false
		}
		p.loadCampaignFacts(ld)
		if p.requested.Reward.ID != "" {
			p.reward = ld.loadReward(p)
		}
	}
	if v.Holder != (coupon.ID{}) && p.Ref.Hypothetical == nil && !mayHold(ld.Call, v.Holder) {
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

// storedCampaign returns the campaign of a loaded code, or nil.
func (p *loadedCode) storedCampaign(v catalog.View) *catalog.Campaign {
	if p.indexed != nil && p.indexed.Campaign.Ordinal == p.Look.View.Campaign {
		return p.indexed.Campaign
	}

	return v.Campaign(p.Look.View.Campaign)
}

// storedTier returns the requested tier, or false if it is missing or unreadable.
func (p *loadedCode) storedTier(ld *loader) (*catalog.Document, *offerterms.Tier, bool) {
	if p.indexed != nil {
		return p.indexed.Document, p.indexed.Tier.Tier, true
	}

	d, ok := ld.View.DocumentByRef(ld.Project.Ordinal, catalog.DocumentTier, p.requested.ID)
	if !ok {
		return nil, nil, false
	}

	tier, ok := ld.Service.domain.Tiers.Of(d)

	return d, tier, ok
}

func (p *loadedCode) loadCampaignFacts(ld *loader) {
	c := p.Campaign
	p.reported = ld.req.Sold && c.Automatic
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
func (p *loadedCode) basis(defaults domain.Defaults) (mask, version uint32) {
	v := &p.Look.View
	if p.Campaign != nil && p.Campaign.Voucher.HolderOnly {
		// The shard accepts a code without an owner, so pin the version that had one.
		return basisHolder, v.Version
	}
	if defaults.AnyRedeemer {
		mask = shard.BasisOpen
	}
	switch {
	case defaults.AnyRedeemer && v.Holder != (coupon.ID{}) && len(p.Rules) > 0, // a rule may depend on the owner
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
func (p *loadedCode) category() string {
	if p.sold() != nil {
		return p.sold().Class.Category
	}
	if p.promotion != nil && p.promotion.Category != "" {
		return p.promotion.Category
	}
	if own := p.Look.View.Category; len(own) > 0 {
		return string(own)
	}
	if p.Campaign != nil {
		return p.Campaign.Category
	}
	return ""
}

func (ld *loader) resolveCodes() error {
	if err := ld.expandRedeemables(); err != nil {
		return err
	}
	ld.expanded, ld.Group = ld.requested, nil
	if ld.automatic.enabled {
		ld.requested, ld.automatic.candidates = ld.automatic.withoutRedeemed(ld.expanded), 0
		ld.Group = ld.Service.core.Shards[0]
	}
	if ld.isSpeculating() && !ld.namesVerifiableCodes() {
		ld.endSpeculation()
	}
	ld.Codes = ld.buf.newCodes(len(ld.requested))
	folded := ld.buf.folded
	for i := range ld.Codes {
		ref := ld.Service.refOf(ld.Project, &ld.requested[i], folded)
		if i == 0 && ref.Known && !ref.Query.ByPlace {
			ld.buf.folded = ref.Query.Folded
		}
		if err := ld.addCode(i, ref); err != nil {
			return err
		}
		folded = nil
	}
	return nil
}

// addCode adds the i-th code. All codes must be on one shard to be redeemed atomically.
func (ld *loader) addCode(i int, ref domain.CodeRef) error {
	p := &ld.Codes[i]
	p.index, p.requested, p.Ref = i, &ld.requested[i], ref
	p.Look.View, p.Look.HasReceipt = shard.CodeView{}, false // not loaded yet
	switch {
	case !ref.Known:
	case ld.Group == nil:
		ld.Group = ref.Group
	case ld.Group != ref.Group:
		return core.Field(ld.Call, wire.KeyNotSupported, ld.fieldPath(i),
			"is on a different shard than the preceding vouchers; stacking across shards is not supported")
	}
	return nil
}

// rejectMissingCustomer rejects a request whose customer ID does not exist.
func (ld *loader) rejectMissingCustomer() error {
	if len(ld.Codes) > 0 {
		ld.Codes[0].Look.View = shard.CodeView{} // do not attribute the error to the code
	}
	return ld.Customer.Missing
}
