package campaigns

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// This file applies the validation and approval rules of single requests to the changes of a plan.

// offerChange is the effect of one change.
type offerChange struct {
	before, after *offer // before is nil for a new promotion

	// newTier is nil if no tier is written, and oldTier if none is replaced.
	oldTier, newTier *offerterms.TierBody
}

func (svc *Service) offerChangeOf(v catalog.View, change *catalog.PromotionChange) (o offerChange, err error) {
	if change.Create != nil {
		m := change.Create.Campaign()
		if listing, isRow := change.Listing.Get(); isRow {
			m.Listing = &listing
		}

		o.after = svc.offerOf(v, m)
	} else {
		old := v.Campaign(change.Update.Campaign)

		m := change.Update.On(old)
		change.Enabled.Apply(&m.Active)
		m.Draft = m.Draft && !m.Active

		o.before, o.after = svc.offerOf(v, old), svc.offerOf(v, m)
	}

	if change.Tier == nil {
		return o, nil
	}

	o.newTier = new(offerterms.TierBody)

	for i := range o.after.tiers {
		if tier := &o.after.tiers[i]; tier.document.Ordinal == change.Tier.Document {
			o.oldTier, tier.body = tier.body, o.newTier
		}
	}

	if o.oldTier == nil {
		o.after.tiers = append(o.after.tiers, offerTier{body: o.newTier})
	}

	return o, json.Unmarshal(change.Tier.Body, o.newTier)
}

// CheckPromotionChange validates the promotion that a change leaves.
func (svc *Service) CheckPromotionChange(c *core.Call, v catalog.View, change *catalog.PromotionChange) error {
	o, err := svc.offerChangeOf(v, change)
	if err != nil {
		return core.AsWire(c, err)
	}

	m := o.after.campaign
	if m.End != 0 && m.End <= m.Start {
		return core.Field(c, wire.KeyInvalidCampaignParams, "expiration_date", "must be after start_date")
	}

	_, err = domain.CompileDisplayNames(c, m.DisplayName, nil)
	if err := cmp.Or(err, checkCampaignName(c, m.Name), checkPromotionLimits(c, len(m.Limits)), checkJoinBy(c, m)); err != nil {
		return err
	}

	if tier := o.newTier; tier != nil {
		old := cmp.Or(o.oldTier, new(offerterms.TierBody))
		if err := cmp.Or(svc.checkTier(c, old.Metadata, tier), checkTierBytes(c, tier), checkTierDiscount(c, m, old.Discount, tier.Discount),
			svc.checkFollowers(c, o.after)); err != nil {
			return err
		}
	}

	if m.Sale {
		if err := svc.checkSaleOffer(c, o.after); err != nil {
			return err
		}
	}

	if err := change.Check(m.Project); err != nil {
		return core.CatalogError(c, err)
	}

	return nil
}

// StartsPromotion reports whether a change starts its promotion.
func (svc *Service) StartsPromotion(v catalog.View, change *catalog.PromotionChange) (bool, error) {
	o, err := svc.offerChangeOf(v, change)
	if err != nil {
		return false, err
	}

	return svc.starts(o.before, o.after), nil
}

// DescribeStart describes the offer that a change starts. It returns nil for any other change.
func (svc *Service) DescribeStart(v catalog.View, change *catalog.PromotionChange) ([]wire.RequestChange, error) {
	o, err := svc.offerChangeOf(v, change)
	if err != nil {
		return nil, err
	}

	return svc.describeStart(o.before, o.after), nil
}

// PlanReview is the result of ReviewPlan.
type PlanReview struct {
	// Basis identifies the state that the changes depend on: their offers, the sets that they name, and
	// the names that they take.
	Basis string
	// Kind is the kind of approval that they need, or "".
	Kind string
}

// ReviewPlan reviews changes under a project's approval settings.
func (svc *Service) ReviewPlan(v catalog.View, rules catalog.Releases, changes []catalog.PromotionChange) (review PlanReview, err error) {
	var basis []byte

	for i := range changes {
		o, err := svc.offerChangeOf(v, &changes[i])
		if err != nil {
			return review, err
		}

		isNameTaken, isSourceTaken := takenIDs(v, o)
		basis = fmt.Appendln(basis, o.after.digest(), isNameTaken, isSourceTaken)

		if review.Kind == "" && rules != (catalog.Releases{}) {
			review.Kind = svc.requestKindOf(rules, o)
		}

		// Withdrawing a row can bring back a lower price.
		if review.Kind == "" && rules.Campaigns && !changes[i].Withdrawn.IsZero() {
			review.Kind = wire.RequestCampaign
		}
	}

	sum := sha256.Sum256(basis)
	review.Basis = hex.EncodeToString(sum[:16])

	return review, nil
}

// takenIDs reports whether some campaign has the name and the source ID that a change leaves.
func takenIDs(v catalog.View, o offerChange) (name, sourceID bool) {
	m := o.after.campaign
	if o.before == nil && m.Listing != nil {
		return v.TakenIDs(m)
	}

	_, name = v.CampaignByRef(m.Project, m.Name)
	_, sourceID = v.CampaignBySourceID(m.Project, m.SourceID)

	return name, sourceID
}

func (svc *Service) requestKindOf(rules catalog.Releases, o offerChange) string {
	v, m := o.after.view, o.after.campaign
	if o.before == nil {
		return svc.requestKind(v, rules, &catalog.Campaign{Draft: true}, m)
	}

	loosensTier := o.newTier != nil && (o.oldTier == nil || tierEdit{o.oldTier, o.newTier}.isMoreGenerous())
	if loosensTier && isGuarded(rules, m) {
		return wire.RequestCampaign
	}

	// A promotion that ends before it starts loses its start date, which is no earlier start.
	if m.Active == o.before.campaign.Active && m.End != 0 && m.End <= v.Time() {
		ended := *m
		ended.Start = o.before.campaign.Start
		m = &ended
	}

	return svc.requestKind(v, rules, o.before.campaign, m)
}
