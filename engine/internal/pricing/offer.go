package pricing

import (
	"cmp"

	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/engine/internal/pricing/saleterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Offer is a code, card or promotion tier with its terms and counters.
type Offer struct {
	OfferBuffers

	Index     int // in Input.Offers
	Requested *wire.Redeemable
	Exists    bool // it can be evaluated

	// IsPromotion marks a tier that the order gets automatically, whether or not the request names it.
	IsPromotion bool

	// These determine the origin.
	Report *Report
	Held   *HeldOffer

	Campaign     *catalog.Campaign         // nil for a standalone code
	TierDocument *catalog.Document         // nil for a voucher
	Tier         *offerterms.Tier          // the same, decoded
	Terms        *offerterms.CompiledTerms // the code's own schedule and rule, if any
	Rules        []Rule
	Reward       *Reward // what points are spent on; nil if the request gives their number

	Declared    *discount.Discount // as stored; nil for a card
	Discount    *discount.Discount // the same, within the scopes of the rules
	current     *discount.Discount // what Discount was before Retain replaced it
	WithBenefit *discount.Discount // the declared one with its discount.Benefit, if that is cached

	Facts             shard.Facts
	From, Until       int64  // the interval in which the facts are valid
	Closed            bool   // a schedule is closed
	WrongStore        bool   // the campaign is restricted to other stores
	MissingIdentifier string // an identifier that a limit needs and the request lacks
	ReservedUnits     int64  // the most that the session's redemption gets, if it is positive
	Own               OwnUse // in a quote: the order's current use of the code

	// OverLimitKey identifies the code among the over-limit amounts of a reported or changed order.
	OverLimitKey uint64
}

// OfferBuffers is the memory that an offer reuses. Each load overwrites it.
type OfferBuffers struct {
	Look     *shard.Look
	Windows  []Window            // schedules, all of which must be open
	Limits   []*offerterms.Limit // parallel to the next two slices
	Usages   []shard.Take
	Counters []shard.MeterView
	Reserved []ReservedUsage // limits that the session reserved in an earlier period
}

// Window is a schedule whose intervals count from start.
type Window struct {
	*discount.Schedule
	Origin int64
}

// OwnUse is an order's existing usage of a code.
type OwnUse struct {
	Active  bool
	Credits int64
}

// Report is what a shop has granted for an offer.
type Report struct {
	Amount int64
	Shares []int64 // of each line; empty if the shop reported none
	Points int64   // what a loyalty card has spent

	// ReservedOrder is the order amount that the session has reserved in the offer's limits, or 0.
	ReservedOrder int64

	// Decline is set if the offer must stay over its limit, even if it is available now.
	Decline coupon.Outcome
}

func (p *Offer) IsReported() bool { return p.Report != nil }

// IsAutomatic reports whether selection decides on the offer.
func (p *Offer) IsAutomatic() bool { return p.IsPromotion && !p.IsReported() }

func (p *Offer) IsNamedDiscount() bool { return p.Discount != nil && !p.IsAutomatic() }

func (p *Offer) IsGiftCard() bool {
	v := &p.Look.View

	return v.Found && v.IsGift && !v.InPoints()
}

func (p *Offer) IsTier() bool {
	return p.Requested != nil && p.Requested.Object == wire.ObjectPromotionTier
}

func (p *Offer) Object() string {
	return cmp.Or(p.Requested.Object, wire.ObjectVoucher)
}

// isSale reports whether the code sets sale prices. On a changed order, that is as it was redeemed.
func (p *Offer) isSale() bool { return p.Discount.IsSale() }

// IsAutomaticTier reports whether a loaded tier can be selected. The campaign's flag and its tiers are
// separate writes, so a tier may briefly not suit a sale.
func (p *Offer) IsAutomaticTier() bool {
	inAutomaticCampaign := p.Exists && p.Campaign != nil && p.Campaign.Automatic
	if !inAutomaticCampaign || p.Discount == nil {
		return false
	}

	return p.isSale() || !p.Campaign.Sale
}

func (p *Offer) IsRunning() bool {
	return p.Exists && !p.Closed && !p.Facts.CampaignOff && p.Facts.Now < p.Facts.CampaignUntil
}

// PaymentRank returns 0 for a discount, 1 for a payment with points and 2 for a gift card.
func (p *Offer) PaymentRank() int {
	if p.IsGiftCard() {
		return 2
	}
	if p.PaysWithPoints() {
		return 1
	}
	return 0
}

// Category returns the tier's or code's category, or else the campaign's.
func (p *Offer) Category() string {
	if p.sold() != nil {
		return p.sold().Class.Category
	}
	if p.Tier != nil && p.Tier.Category != "" {
		return p.Tier.Category
	}
	if own := p.Look.View.Category; len(own) > 0 {
		return string(own)
	}
	if p.Campaign != nil {
		return p.Campaign.Category
	}
	return ""
}

func (p *Offer) soldCode() saleterms.Code {
	return saleterms.Code{Slot: p.Look.View.Slot, Ordinal: p.Look.View.Ordinal}
}

// basis returns the parts and version of the code's record that the evaluation depends on.
func basis(p *Offer, anyRedeemer bool) (mask, version uint32) {
	v := &p.Look.View
	if p.Campaign != nil && p.Campaign.Voucher.HolderOnly {
		// The shard accepts a code without an owner, so pin the version that had one.
		return basisHolder, v.Version
	}
	if anyRedeemer {
		mask = shard.BasisOpen
	}
	switch {
	case anyRedeemer && v.Holder != (coupon.ID{}) && len(p.Rules) > 0, // a rule may depend on the owner
		p.Reward != nil && p.Reward.ByBalance:
		return mask | basisHolder, v.Version
	case v.Terms != 0:
		return mask | shard.BasisTerms, v.Terms
	}
	return mask, 0
}

// basisHolder marks a dependency on a code's owner or balance.
const basisHolder = 1
