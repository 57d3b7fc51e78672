package access

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/wire"
)

func TestWalletDescribesReferralForFriends(t *testing.T) {
	w := newPortal(t)

	var firstOrder wire.ValidationRuleCreate
	w.OK(wire.Decode([]byte(`{"name":"New","rules":{"1":{"name":"customer.first_order","conditions":{"$is":[true]}}}}`), &firstOrder))
	rule, err := w.Campaigns.CreateValidationRule(t.Context(), w.Call, &firstOrder)
	w.OK(err)

	w.Campaign(`{"name":"Thanks","type":"AUTO_UPDATE","voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":700}}}`)
	program := w.TenPercent("Invite", `,"type":"AUTO_UPDATE","claimable":true,"campaign_type":"REFERRAL_PROGRAM",
		"referral_program":{"referrer_reward":{"campaign":"Thanks"}},"validation_rules":["`+rule.ID+`"],
		"limits":[{"scope":"per_campaign","redemptions":1}]`, `,"redemption":{"quantity":3,"per_customer":1}`)
	w.PutOrder(`{"source_id":"earlier","status":"PAID","amount":1000,"customer":{"source_id":"ann"}}`)
	ann := w.enters("ann")

	offer := ann.wallet().Offers[0]
	if !offer.Voucher.IsReferralCode.Value {
		t.Error("the offer is not marked as a referral")
	}
	if offer.Refusal != nil {
		t.Errorf("an existing customer cannot refer friends: %v", offer.Refusal)
	}
	if reward := offer.ReferrerReward; reward == nil || reward.Discount.AmountOff.Value != 700 || reward.CodeConfig != nil {
		t.Errorf("reward = %+v, want 700 off without a code pattern", reward)
	}

	_, err = w.access.Claim(ann.ctx, ann.call(), auth.Shopper{}, &wire.PortalClaim{CampaignID: program.ID})
	w.OK(err)
	wallet := ann.wallet()
	if len(wallet.Offers) != 0 {
		t.Errorf("offers after the claim = %d, want 0", len(wallet.Offers))
	}
	code := wallet.Codes[0]
	if code.UsesLeft.Value != 3 || code.ReferrerReward == nil {
		t.Errorf("uses left = %d, reward = %v; want 3 and a reward", code.UsesLeft.Value, code.ReferrerReward)
	}
	w.Wants(code.Refusal, "referrer_not_permitted_to_redeem")

	w.Redeem(code.Voucher.Code, `,"order":{"amount":1000},"customer":{"source_id":"bob"}`)
	_, err = w.Campaigns.SetCampaignEnabled(t.Context(), w.Call, "Thanks", false)
	w.OK(err)
	code = ann.wallet().Codes[0]
	w.Wants(code.Refusal, wire.KeyQuantityExceeded)
	if code.ReferrerReward != nil {
		t.Error("a paused reward is still promised")
	}
}
