package loyalty

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

func TestTierPriceWaitsForLaggingViews(t *testing.T) {
	w := newWorld(t, 1)
	card := w.club(pointForEuro)
	mug := w.priced(`"parameters":{"product":{"id":"`+w.Product(`{"source_id":"mug"}`).ID+`"}}`, `"parameters":{"loyalty":{"points":100}}`)
	w.silverAndGold(`,"rewards":{"` + mug + `":{"type":"MULTIPLY","multiplier":0.5}}`)
	w.updateClub(`{"loyalty_tiers_expiration":{"qualification_type":"POINTS_IN_PERIOD","qualification_period":"QUARTER",
		"expiration_date":{"type":"END_OF_NEXT_PERIOD"}}}`)

	buyMug := func() error {
		req := bootstraptest.Request(t, card, `,"customer":"ann"`)
		req.Redeemables[0].Reward.ID = mug

		return w.Redemption.Redeem(t.Context(), w.Call, req, new(wire.RedeemResponse))
	}

	resume := w.FreezeViews()
	w.give(card, 520)
	w.Wants(buyMug(), wire.KeyUnavailable)

	resume()
	w.OK(buyMug())
	w.Ledger(card, 520-50)
}

func TestReferrerLookupWaitsForLaggingViews(t *testing.T) {
	w := newWorld(t, 1)
	defer w.FreezeViews()()

	w.referral(`"conversion_event_type":"custom_event","custom_event":{"name":"signed_up"},`)
	event := bootstraptest.Decode[wire.CustomEvent](t, `{"event":"signed_up","referral":{"referrer_id":"ann"}}`)

	_, _, err := w.loyalty.referralCode(t.Context(), &w.Call, event)
	w.Wants(err, wire.KeyUnavailable)
}
