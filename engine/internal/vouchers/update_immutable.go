package vouchers

import (
	"bytes"
	"encoding/json"
	"errors"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// SameAssignments compares rule assignments with an update's. An empty object matches.
func SameAssignments(now, requested *wire.Assignments) bool {
	switch {
	case requested == nil || requested.Object == "" && len(requested.Data) == 0 && requested.Total == 0:
		return true
	case len(requested.Data) == 0:
		return now.Total == requested.Total
	}
	return JSONContains(now.Data, requested.Data)
}

// sameRule is SameAssignments for a code, whose copy may predate its rule.
func sameRule(now, requested *wire.Assignments) bool {
	return requested == nil || len(requested.Data) == 0 && requested.Total == 0 || SameAssignments(now, requested)
}

// checkImmutableVoucher rejects changes to a code's immutable fields. now is the rendered code.
func checkImmutableVoucher(c *core.Call, rules coupon.CodeRules, now *wire.Voucher, code *tables.CodeView, req *wire.VoucherUpdate) error {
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
	forHolder, hasHolderOnly := req.HolderOnly.Get()
	switch {
	case hasHolderOnly && !forHolder && now.HolderOnly && code.Mask&tables.SpecHolderOnly == 0:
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
	foldedA, err := rules.AppendFolded(nil, []byte(a))
	foldedB, err2 := rules.AppendFolded(nil, []byte(b))
	return errors.Join(err, err2) == nil && bytes.Equal(foldedA, foldedB)
}

// withoutInherited drops echoed values that the code inherits, so that it keeps following its
// campaign. It also drops an unchanged owner, who may have been erased.
func withoutInherited(req *wire.VoucherUpdate, now *wire.Voucher, code *tables.CodeView) *wire.VoucherUpdate {
	own := *req
	if start, ok := req.StartDate.Get(); ok && code.Mask&tables.SpecFrom == 0 && start == now.StartDate {
		own.StartDate = wire.Opt[wire.Time]{}
	}
	if end, ok := req.ExpirationDate.Get(); ok && code.Mask&tables.SpecUntil == 0 && end == now.ExpirationDate {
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

// JSONContains reports whether part is a subset of whole as JSON. It ignores empty strings, and false where
// whole omits the field.
func JSONContains(whole, part any) bool {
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
