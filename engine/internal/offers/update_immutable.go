package offers

import (
	"bytes"
	"encoding/json"
	"errors"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Clients send whole objects back, so an update may include immutable fields if they are unchanged.
// A different value is rejected, since ignoring it would look like success.

// checkImmutableCampaign rejects changes to a campaign's immutable fields.
func (svc *Offers) checkImmutableCampaign(c *core.Call, campaign *catalog.Campaign, req *wire.CampaignUpdate) error {
	assignments := renderAssignments(svc.core.Catalog.View(), campaign)
	fixed := func(field, details string) error {
		return core.Field(c, wire.KeyNotSupported, field, "cannot be changed here: "+details)
	}
	switch on, requested := req.Active.Get(); {
	case campaign.Ordinal == noCampaign: // nothing to compare with
	case req.Name != "" && req.Name != campaign.Name && !svc.isEmptyDraft(campaign):
		return fixed("name", "only a draft campaign without codes can be renamed")
	case req.CampaignType != "" && req.CampaignType != campaign.CampaignType:
		return fixed("campaign_type", "the campaign type is fixed")
	case requested && on != campaign.Active:
		return fixed("active", "use POST /v1/campaigns/{id}/enable or /disable")
	case !sameAssignments(assignments, req.ValidationAssignment):
		return fixed("validation_rules_assignments", "assign a rule with POST /v1/validation-rules/{id}/assignments, or DELETE the assignment")
	case len(req.Promotion) > 0 && !svc.sameTiers(campaign, req.Promotion):
		return fixed("promotion", "update a tier with PUT /v1/promotions/tiers/{id}")
	case req.ReferralProgram != nil && !jsonContains(ReferralProgramOf(campaign), req.ReferralProgram):
		return fixed("referral_program", "the referral program is fixed when the campaign is created")
	}
	return nil
}

// isEmptyDraft reports whether a campaign is a draft without codes, which allows more changes.
func (svc *Offers) isEmptyDraft(campaign *catalog.Campaign) bool {
	return campaign.Draft && svc.CountCodes(campaign) == 0
}

// sameTiers compares a promotion's tiers with an update's, ignoring usage and timestamps.
func (svc *Offers) sameTiers(campaign *catalog.Campaign, promotion wire.Raw) bool {
	var requested struct {
		Tiers []map[string]any `json:"tiers"`
	}
	if json.Unmarshal(promotion, &requested) != nil {
		return false
	}
	now := svc.renderTiers(svc.core.Catalog.View(), campaign).Tiers
	for _, tier := range requested.Tiers {
		for _, shown := range [...]string{"summary", "campaign", "created_at", "updated_at"} {
			delete(tier, shown)
		}
		if !slices.ContainsFunc(now, func(t wire.PromotionTier) bool { return t.ID == tier["id"] && jsonContains(t, tier) }) {
			return false
		}
	}
	return requested.Tiers == nil || len(requested.Tiers) == len(now)
}

// sameAssignments compares rule assignments with an update's. An empty object matches.
func sameAssignments(now, requested *wire.Assignments) bool {
	switch {
	case requested == nil || requested.Object == "" && len(requested.Data) == 0 && requested.Total == 0:
		return true
	case len(requested.Data) == 0:
		return now.Total == requested.Total
	}
	return jsonContains(now.Data, requested.Data)
}

// sameRule is sameAssignments for a code, whose copy may predate its rule.
func sameRule(now, requested *wire.Assignments) bool {
	return requested == nil || len(requested.Data) == 0 && requested.Total == 0 || sameAssignments(now, requested)
}

// checkImmutableVoucher rejects changes to a code's immutable fields. now is the rendered code.
func checkImmutableVoucher(c *core.Call, rules coupon.CodeRules, now *wire.Voucher, code *shard.CodeView, req *wire.VoucherUpdate) error {
	fixed := func(field, details string) error {
		return core.Field(c, wire.KeyNotSupported, field, "cannot be changed here: "+details)
	}
	amount, left, points, currency := wire.Opt[int64]{}, wire.Opt[int64]{}, wire.Opt[int64]{}, ""
	if now.Gift != nil {
		amount, left, currency = now.Gift.Amount, now.Gift.Balance, now.Gift.Currency
	}
	if now.LoyaltyCard != nil {
		points = now.LoyaltyCard.Points
	}
	const balance = "adjust a balance with POST /v1/vouchers/{code}/balance"
	forHolder, saysHolder := req.HolderOnly.Get()
	switch {
	case saysHolder && !forHolder && now.HolderOnly && code.Mask&shard.SpecHolderOnly == 0:
		return fixed("holder_only", "it is inherited from the campaign")
	case req.Code != "" && !sameCode(rules, req.Code, now.Code):
		return fixed("code", "a code cannot be renamed")
	case req.Type != "" && req.Type != now.Type:
		return fixed("type", "the voucher type is fixed")
	case req.IsReferralCode.Or(now.IsReferralCode) != now.IsReferralCode, req.ReferrerID != "" && req.ReferrerID != now.ReferrerID:
		return fixed("referrer_id", "the campaign determines whether this is a referral code, and the referrer is the code's owner")
	case req.Gift != nil && req.Gift.Amount.Set && req.Gift.Amount != amount:
		return fixed("gift.amount", balance)
	case req.Gift != nil && req.Gift.Balance.Set && req.Gift.Balance != left &&
		// otherwise a consistent copy from before a payment
		req.Gift.Balance.Value != req.Gift.Amount.Or(0)-req.Gift.SubtractedAmount.Or(0):
		return fixed("gift.balance", balance)
	case req.Gift != nil && req.Gift.Currency != "" && req.Gift.Currency != currency:
		return fixed("gift.currency", "a card's currency is fixed")
	case req.LoyaltyCard != nil && req.LoyaltyCard.Points.Set && req.LoyaltyCard.Points != points:
		return fixed("loyalty_card.points", balance)
	case !sameRule(now.ValidationAssignment, req.ValidationAssignment):
		return fixed("validation_rules_assignments", "the rule is not assigned to this code. Add its ID to validation_rules")
	case req.LoyaltyCard != nil && req.LoyaltyCard.ExpirationRules.IsSet():
		return fixed("loyalty_card.expiration_rules", "point expiration is set by the loyalty program")
	}
	return nil
}

// sameCode compares two codes after normalization.
func sameCode(rules coupon.CodeRules, a, b string) bool {
	one, err := rules.AppendFolded(nil, []byte(a))
	other, err2 := rules.AppendFolded(nil, []byte(b))
	return errors.Join(err, err2) == nil && bytes.Equal(one, other)
}

// withoutInherited drops echoed values that the code inherits, so that it keeps following its
// campaign. It also drops an unchanged owner, who may have been erased.
func withoutInherited(req *wire.VoucherUpdate, now *wire.Voucher, code *shard.CodeView) *wire.VoucherUpdate {
	own := *req
	if start, ok := req.StartDate.Get(); ok && code.Mask&shard.SpecFrom == 0 && start == now.StartDate {
		own.StartDate = wire.Opt[wire.Time]{}
	}
	if end, ok := req.ExpirationDate.Get(); ok && code.Mask&shard.SpecUntil == 0 && end == now.ExpirationDate {
		own.ExpirationDate = wire.Opt[wire.Time]{}
	}
	if category, ok := req.Category.Get(); ok && len(code.Category) == 0 && category == now.Category {
		own.Category = wire.Opt[string]{}
	}
	if holder, ok := req.HolderID.Get(); ok && holder != "" && holder == now.HolderID {
		own.HolderID, own.Holder = wire.Opt[string]{}, nil // do not recreate an erased customer
	}
	if only, ok := req.HolderOnly.Get(); ok && only == now.HolderOnly {
		own.HolderOnly = wire.Opt[bool]{}
	}
	return &own
}

// jsonContains reports whether part is a subset of whole as JSON. It ignores empty strings, and false where
// whole omits the field.
func jsonContains(whole, part any) bool {
	all, err := json.Marshal(whole)
	requested, err2 := json.Marshal(part)
	var tree, branch any
	return errors.Join(err, err2) == nil && json.Unmarshal(all, &tree) == nil && json.Unmarshal(requested, &branch) == nil && containsValue(tree, branch)
}

func containsValue(whole, part any) bool {
	switch part := part.(type) {
	case map[string]any:
		all, ok := whole.(map[string]any)
		for name, value := range part { // order: all of them must be there
			ok = ok && (value == "" || value == false && all[name] == nil || containsValue(all[name], value))
		}
		return ok
	case []any:
		all, ok := whole.([]any)
		ok = ok && len(all) == len(part)
		for i := range part {
			ok = ok && containsValue(all[i], part[i])
		}
		return ok
	}
	return whole == part
}
