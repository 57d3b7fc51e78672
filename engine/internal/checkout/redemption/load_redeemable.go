package redemption

import (
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerindex"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
)

// loadedCode is an offer of a request, with what only loading and committing need.
type loadedCode struct {
	pricing.Offer

	Ref    domain.CodeRef
	pin    TriedPIN
	pooled *domain.PooledPoints // points needed from the customer's other cards

	// indexed is the entry of an automatic tier in the offer index of the current view, or nil. It has a
	// Tier.
	indexed *offerindex.Entry
}

// loadFacts sets facts and campaign, and reports whether the code can be evaluated.
func (p *loadedCode) loadFacts(ld *loader) bool {
	v := &p.Look.View
	p.Facts = shard.AllowAll()
	p.From, p.Until = tables.AlwaysFrom, tables.AlwaysUntil
	p.Facts.Now, p.Facts.Project, p.Facts.Customer, p.Facts.Needs = ld.Now, ld.Project.Ordinal, ld.Customer.EffectiveID(), true
	p.Reward, p.Own = nil, pricing.OwnUse{}
	p.Campaign, p.TierDocument, p.Tier, p.Closed, p.Windows = nil, nil, nil, false, p.Windows[:0]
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
		if p.Requested.Reward.ID != "" {
			p.Reward = ld.loadReward(p)
		}
	}
	if v.Holder != (coupon.ID{}) && p.Ref.Hypothetical == nil && !mayHold(ld.Call, v.Holder) {
		v.Holder = unassignedOwner // the customer is not authenticated
	}
	if p.IsTier() && !p.loadTier(ld) {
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

	d, ok := ld.View.DocumentByRef(ld.Project.Ordinal, catalog.DocumentTier, p.Requested.ID)
	if !ok {
		return nil, nil, false
	}

	tier, ok := ld.Service.domain.Tiers.Of(d)

	return d, tier, ok
}

func (p *loadedCode) loadCampaignFacts(ld *loader) {
	c := p.Campaign
	if ld.req.Sold {
		p.IsPromotion = c.Automatic
	}

	p.Facts.CampaignOff = !c.Active && !(c.Draft && ld.assume.Simulation) // drafts can be simulated

	if c.Start != 0 {
		p.Facts.CampaignFrom, p.From = c.Start, c.Start
	}
	if c.End != 0 {
		end := domain.CampaignEndOf(&p.Look.View, c)
		p.Facts.CampaignUntil, p.Until = end, end
	}
	p.loadSchedule(ld)
	if c.Voucher.HolderOnly && p.Look.View.Holder == (coupon.ID{}) {
		p.Look.View.Holder = unassignedOwner
	}
}

// unassignedOwner owns an owner-only code that is not assigned yet. It matches no customer.
var unassignedOwner = coupon.ID{Slot: coupon.Slots, Seq: 1}

func (ld *loader) resolveCodes() error {
	if err := ld.expandRedeemables(); err != nil {
		return err
	}
	ld.expanded, ld.Group = ld.requested, nil
	if ld.automatic.enabled {
		ld.requested, ld.automatic.candidates = ld.automatic.withoutRedeemed(ld.expanded), 0
		ld.Group = ld.Service.core.Shards[0]
	}
	if ld.req.Sold || ld.paidQuote != nil {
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
		if ref.IsRegrouped { // a newer code may have the very text, or be a second match
			ld.endSpeculation()
		}
		ld.addCode(i, ref)
		folded = nil
	}
	return nil
}

// addCode adds the i-th code.
func (ld *loader) addCode(i int, ref domain.CodeRef) {
	p := &ld.Codes[i]
	p.Index, p.Requested, p.Ref = i, &ld.requested[i], ref
	p.Look.View, p.Look.HasReceipt = tables.CodeView{}, false // not loaded yet
	if ref.Known {
		ld.Group = ref.Group
	}
}

// rejectMissingCustomer rejects a request whose customer ID does not exist.
func (ld *loader) rejectMissingCustomer() error {
	if len(ld.Codes) > 0 {
		ld.Codes[0].Look.View = tables.CodeView{} // do not attribute the error to the code
	}
	return ld.Customer.Missing
}
