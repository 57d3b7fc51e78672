package loyalty

import (
	"context"
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

// Without this people refer themselves, a referrer waits for a reward in vain, or gets two
// after a crash between the reward and the note about it.
func TestReferrals(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	thanks := w.TenPercent("Thanks", `,"type":"AUTO_UPDATE"`, "")
	friends := w.TenPercent("Friends", `,"type":"AUTO_UPDATE","join_once":true,"campaign_type":"REFERRAL_PROGRAM","referral_program":{"referrer_reward":{"campaign":"Thanks"}}`,
		`,"redemption":{"quantity":null,"per_customer":1}`)
	if friends.ReferralProgram.ReferrerReward.Campaign != thanks.ID {
		t.Fatalf("the program is %+v", friends.ReferralProgram)
	}
	code := w.publish(`{"customer":{"source_id":"ann","email":"ann@example.com"},"campaign":"Friends"}`).Voucher
	if !code.IsReferralCode || code.ReferrerID == "" || code.ReferrerID != code.HolderID {
		t.Fatalf("the code is %+v", code)
	}
	for _, customer := range []string{`{"source_id":"ann"}`, `{"email":"Ann@example.com"}`} {
		_, err := w.Try("self"+customer, code.Code, `,"customer":`+customer)
		w.Wants(err, wire.KeyReferrerNotPermittedToRedeem)
	}
	_, err := w.Try("nobody", code.Code, "")
	w.Wants(err, wire.KeyMissingCustomer)

	first, err := w.Try("1", code.Code, `,"customer":{"source_id":"bob"}`)
	w.OK(err)
	_, err = w.Try("2", code.Code, `,"customer":{"source_id":"cat"}`)
	w.OK(err)
	rewards := func(want string) {
		t.Helper()
		w.OK(w.Domain.Views.WaitFor(ctx, 0, w.Core.Shards[0].State.LastSeq()))
		for _, c := range referralPrograms(w.Core.Catalog.View()) {
			w.OK(w.loyalty.settleReferrals(ctx, c))
		}
		w.OK(w.Domain.Views.WaitFor(ctx, 0, w.Core.Shards[0].State.LastSeq()))
		got, err := w.publications.Redeemables(ctx, w.Call, "ann", queries.WalletQuery{Page: queries.Page{Order: "created_at"}, Campaign: "Thanks"})
		w.OK(err)
		var have []string
		for _, r := range got.Data {
			have = append(have, r.Redeemable.Status)
		}
		if fmt.Sprint(have) != want {
			t.Fatalf("Ann's rewards are %v, want %s", have, want)
		}
	}
	rewards("[ACTIVE ACTIVE]")

	// A crash after the rewards and before the note: everything is settled again.
	d, _ := w.Core.Catalog.View().DocumentByRef(w.Call.Caller.Project, referralKind.Kind, friends.ID)
	w.OK(w.Core.DeleteDocument(ctx, &w.Call, referralKind, d.ID))
	w.reopen()
	rewards("[ACTIVE ACTIVE]")

	_, err = w.Orders.Rollback(ctx, w.Call, first.ID, &wire.RollbackRequest{})
	w.OK(err)
	rewards("[DISABLED ACTIVE]")
	rewards("[DISABLED ACTIVE]")
}

// Without this a program is made that can reward nobody.
func TestInvalidReferralPrograms(t *testing.T) {
	w := newWorld(t, 1)
	w.TenPercent("Fixed", "", "")
	f := func(more, voucher, key string) {
		t.Helper()
		_, err := w.Campaigns.CreateCampaign(context.Background(), w.Call, bootstraptest.Decode[wire.CampaignCreate](t, `{"name":"R"`+more+`,"voucher":`+voucher+`}`))
		w.Wants(err, key)
	}
	const discount = `{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10}}`
	program := func(reward string) string {
		return `,"campaign_type":"REFERRAL_PROGRAM","referral_program":{"referrer_reward":{"campaign":"` + reward + `"}}`
	}
	f(program("Fixed"), discount, wire.KeyInvalidCampaignParams)
	f(program("None"), discount, wire.KeyResourceNotFound)
	f(`,"referral_program":{"conversion_event_type":"redemption"}`, discount, wire.KeyInvalidCampaignParams)
	f(`,"campaign_type":"REFERRAL_PROGRAM"`, `{"type":"GIFT_VOUCHER","gift":{"amount":5}}`, wire.KeyInvalidCampaignParams)
}
