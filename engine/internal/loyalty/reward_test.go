package loyalty

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

// Without it a member pays for a reward that never comes, gets it twice after a crash, or keeps it
// together with the points.
func TestRewardsAreIssuedOnceAndRevoked(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		ctx := t.Context()
		thanks := w.TenPercent("Thanks", `,"type":"AUTO_UPDATE"`, "")
		w.Campaign(`{"name":"club","type":"AUTO_UPDATE","voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":100}}}`)
		card := w.publish(`{"customer":{"source_id":"ann"},"campaign":"club"}`).Voucher.Code
		reward, err := w.loyalty.CreateReward(ctx, w.Call, bootstraptest.Decode[wire.RewardPut](t, `{"name":"a code","parameters":{"campaign":{"id":"`+thanks.ID+`"}}}`))
		w.OK(err)
		body := `"customer":{"source_id":"ann"},"reward":{"id":"` + reward.ID + `"}`
		for id, details := range map[string]string{reward.ID: "The reward is unavailable", "rew_x": "Cannot find reward with id rew_x"} {
			e := w.Declined(card, `,"customer":{"source_id":"ann"},"reward":{"id":"`+id+`"}`, wire.KeyRedemptionRulesViolated)
			if e.Field != "reward.id" || !strings.Contains(e.Details, details) {
				t.Errorf("%s: %+v", id, e)
			}
		}
		_, err = w.loyalty.AssignReward(ctx, w.Call, "club", reward.ID, bootstraptest.Decode[wire.RewardAssign](t, `{"parameters":{"loyalty":{"points":30}}}`))
		w.OK(err)

		rewards := func(want string) {
			t.Helper()
			for range 2 {
				var run earningsRun
				w.OK(w.loyalty.settleOrders(ctx, &run))
			}
			w.OK(w.Customers.AwaitViews(ctx))
			held, err := w.publications.Redeemables(ctx, w.Call, "ann", queries.WalletQuery{Page: queries.Page{Order: "created_at"}, Campaign: "Thanks"})
			w.OK(err)
			got := ""
			for _, r := range held.Data {
				got += r.Redeemable.Status + " "
			}
			if got != want {
				t.Fatalf("Ann has %q, want %q", got, want)
			}
		}
		first := w.Redeem(card, `,`+body) // not by the path of rewards: the worker gives it
		rewards("ACTIVE ")
		var req wire.RedeemRequest
		w.OK(req.DecodeFor(card, []byte(`{"reward":{"id":"`+reward.ID+`"}}`)))
		second, err := w.loyalty.RedeemReward(ctx, w.Keyed("twice"), "club", card, &req)
		w.OK(err)
		again, err := w.loyalty.RedeemReward(ctx, w.Keyed("twice"), "club", card, &req)
		w.OK(err)
		var got, same wire.RedeemedReward
		w.OK(json.Unmarshal(*second.Reward, &got))
		w.OK(json.Unmarshal(*again.Reward, &same))
		if got.Voucher == nil || same.Voucher == nil || got.Voucher.Code != same.Voucher.Code || w.Voucher(card).LoyaltyCard.Balance.Value != 40 {
			t.Fatalf("%s, then %s", *second.Reward, *again.Reward)
		}
		w.reopen()
		rewards("ACTIVE ACTIVE ")
		_, err = w.Orders.Rollback(ctx, w.Call, first.ID, &wire.RollbackRequest{})
		w.OK(err)
		rewards("DISABLED ACTIVE ")

		_, err = w.Campaigns.SetCampaignEnabled(ctx, w.Call, "Thanks", false)
		w.OK(err)
		w.Declined(card, `,`+body, wire.KeyRedemptionRulesViolated)
		if left := w.Voucher(card).LoyaltyCard.Balance.Value; left != 70 {
			t.Errorf("%d points are left", left)
		}
	})
}

// Without it a member whose points came back is told that they are spent; pays for a code that she
// has; or the points of all orders wait until somebody enables the campaign of one reward.
func TestUnissuableRewards(t *testing.T) {
	w := newWorld(t, 1)
	ctx := t.Context()
	w.Campaign(`{"name":"club","type":"AUTO_UPDATE","voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":100}}}`)
	card := w.publish(`{"customer":{"source_id":"ann"},"campaign":"club"}`).Voucher.Code
	few := w.TenPercent("Few", `,"type":"AUTO_UPDATE","join_once":true`, `,"code_config":{"pattern":"FEW-#","charset":"AB"}`)
	reward, err := w.loyalty.CreateReward(ctx, w.Call, bootstraptest.Decode[wire.RewardPut](t, `{"name":"a code","parameters":{"campaign":{"id":"`+few.ID+`"}}}`))
	w.OK(err)
	_, err = w.loyalty.AssignReward(ctx, w.Call, "club", reward.ID, bootstraptest.Decode[wire.RewardAssign](t, `{"parameters":{"loyalty":{"points":10}}}`))
	w.OK(err)
	buy := func(key, want string) {
		t.Helper()
		var req wire.RedeemRequest
		w.OK(req.DecodeFor(card, []byte(`{"reward":{"id":"`+reward.ID+`"}}`)))
		out, err := w.loyalty.RedeemReward(ctx, w.Keyed(key), "club", card, &req)
		if want != "" {
			w.Wants(err, want)
			return
		}
		w.OK(err)
		var got wire.RedeemedReward
		if w.OK(json.Unmarshal(*out.Reward, &got)); got.Voucher == nil {
			t.Errorf("%s: paid for nothing", key)
		}
	}
	left := func(want int64) {
		t.Helper()
		if got := w.Voucher(card).LoyaltyCard.Balance.Value; got != want {
			t.Errorf("%d points are left, not %d", got, want)
		}
	}
	buy("one", "")
	buy("two", "")
	buy("three", wire.KeyInvalidCodeConfig) // there are two texts
	buy("three", wire.KeyAlreadyRolledBack)
	left(80)

	// Somebody disables the campaign behind a redemption, before the worker comes to it.
	many := w.TenPercent("Many", `,"type":"AUTO_UPDATE"`, "")
	_, err = w.loyalty.UpdateReward(ctx, w.Call, reward.ID, bootstraptest.Decode[wire.RewardPut](t, `{"parameters":{"campaign":{"id":"`+many.ID+`"}}}`))
	w.OK(err)
	w.Redeem(card, `,"customer":{"source_id":"ann"},"reward":{"id":"`+reward.ID+`"}`)
	_, err = w.Campaigns.SetCampaignEnabled(ctx, w.Call, "Many", false)
	w.OK(err)
	var run earningsRun
	w.OK(w.loyalty.settleOrders(ctx, &run))
	left(80) // and no second code or points for what was given before the reward changed

	w.OK(run[w.Call.Caller.Project].Save(ctx)) // a minute later
	for _, code := range []string{"FEW-A", "FEW-B"} {
		w.OK(w.Vouchers.DeleteVoucher(ctx, w.Call, code))
	}
	var started earningsRun
	w.OK(w.loyalty.settleOrders(ctx, &started))
	left(80) // what was given stays paid when its codes are gone
}

// Without it a checkout that tries again under a new key buys a reward twice, or an order cannot buy two.
func TestAnOrderBuysEachRewardOnce(t *testing.T) {
	w := newWorld(t, 1)
	card := w.club(`[{"event":"review","loyalty":{"type":"FIXED","points":1}}]`)
	w.give(card, 100)
	gives := `"parameters":{"campaign":{"id":"` + w.TenPercent("Thanks", `,"type":"AUTO_UPDATE"`, "").ID + `"}}`
	const price = `"parameters":{"loyalty":{"points":30}}`
	item, other := w.priced(gives, price), w.priced(gives, price)
	buy := func(key, reward string, left int64) (code string) {
		t.Helper()
		var req wire.RedeemRequest
		w.OK(req.DecodeFor(card, []byte(`{"reward":{"id":"`+reward+`"},"order":{"source_id":"o-1","amount":5000}}`)))
		out, err := w.loyalty.RedeemReward(t.Context(), w.Keyed(key), "club", card, &req)
		w.OK(err)
		w.Ledger(card, left)
		var got wire.RedeemedReward
		w.OK(json.Unmarshal(*out.Reward, &got))
		return got.Voucher.Code
	}
	first, second := buy("a", item, 70), buy("b", other, 40)
	if first == second || buy("c", item, 40) != first || buy("d", other, 40) != second {
		t.Error("under a new key a reward is another code than at first")
	}
}
