package loyalty

import (
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

func (w *world) tryTiers(key, body string) ([]wire.LoyaltyTier, error) {
	w.Helper()
	return w.loyalty.CreateLoyaltyTiers(w.Context(), w.Keyed(key), "club", *bootstraptest.Decode[[]wire.LoyaltyTierCreate](w, body))
}

// silverAndGold gives the club Silver from 100 points on, and Gold from 500. more are fields of Gold.
func (w *world) silverAndGold(more string) []wire.LoyaltyTier {
	w.Helper()
	made, err := w.tryTiers("tiers", `[{"name":"Silver","points":{"from":100,"to":499}},{"name":"Gold","points":{"from":500}`+more+`}]`)
	w.OK(err)
	return made
}

func (w *world) give(card string, points int64) {
	w.Helper()
	_, err := w.loyalty.ChangePoints(w.Context(), w.Call, "", card, &wire.PointsChange{Points: wire.Some(points)})
	w.OK(err)
}

func (w *world) isIn(card, want string) {
	w.Helper()
	list, err := w.loyalty.MemberTiers(w.Context(), w.Call, card)
	w.OK(err)
	got := ""
	for _, t := range list.Data {
		got += t.Name
	}
	if got != want {
		w.Errorf("on %s in the tier %q, want %q", w.Clock.Now().UTC().Format(time.DateTime), got, want)
	}
}

// priced assigns a reward to the club. more are the fields of the reward beside its name, and price those of the assignment.
func (w *world) priced(more, price string) (id string) {
	w.Helper()
	reward, err := w.loyalty.CreateReward(w.Context(), w.Call, bootstraptest.Decode[wire.RewardPut](w, `{"name":"reward",`+more+`}`))
	w.OK(err)
	_, err = w.loyalty.AssignReward(w.Context(), w.Call, "club", reward.ID, bootstraptest.Decode[wire.RewardAssign](w, `{`+price+`}`))
	w.OK(err)
	return reward.ID
}

// Without it what an order earns depends on when the worker comes by, or an order lifts itself into a tier.
func TestAnOrderEarnsByTheTierBeforeIt(t *testing.T) {
	for _, late := range []bool{false, true} {
		w := newWorld(t, 1)
		card := w.club(`[{"event":"review","loyalty":{"type":"FIXED","points":1}}]`)
		rules := w.earningRules("club", pointForEuro[:len(pointForEuro)-1]+`,{"loyalty":{"type":"FIXED","points":10}}]`)
		w.silverAndGold(fmt.Sprintf(`,"earning_rules":{%q:{"type":"MULTIPLY","multiplier":1.5},%q:{"type":"CUSTOM","points":40}}`, rules[0].ID, rules[1].ID))
		w.give(card, 100)
		step := func(balance int64) {
			t.Helper()
			if !late {
				w.points(balance)
			}
		}
		w.sell("o-1", `,"status":"PAID","amount":45000`)
		step(100 + 450 + 10)
		w.sell("o-2", `,"status":"PAID","amount":3300`)
		step(560 + 49 + 40)
		w.give(card, -100)
		w.points(549)
		if got := w.estimate(`{"customer":"ann","order":{"amount":1000}}`).Points; got != 15+40 {
			t.Errorf("the estimate in Gold is %d", got)
		}
		w.sell("o-2", `,"status":"CANCELED"`)
		w.points(460)
		w.isIn(card, "Silver")
		if got := w.Customer(`{"source_id":"ann"}`).Loyalty.Programs; (*got)["club"].Points != 460 || (*got)["club"].LoyaltyTier == "" {
			t.Errorf("her programs: %+v", *got)
		}
	}
}

// Without it a member pays the price of a tier that she has left, by asking many times at once.
func TestRewardUsesTierPrice(t *testing.T) {
	w := newWorld(t, 1)
	card := w.club(pointForEuro)
	mug := w.priced(`"parameters":{"product":{"id":"`+w.Product(`{"source_id":"mug"}`).ID+`"}}`, `"parameters":{"loyalty":{"points":100}}`)
	gold := w.silverAndGold(`,"rewards":{"` + mug + `":{"type":"MULTIPLY","multiplier":0.5}}`)[1]
	w.give(card, 520)
	own, err := w.loyalty.MemberRewards(w.Context(), w.Call, card, true, queries.Page{})
	w.OK(err)
	all, err := w.loyalty.TierRewards(w.Context(), w.Call, "club", gold.ID, queries.Page{})
	if w.OK(err); own.Data[0].Assignment.Parameters.Loyalty.Points.Value != 50 || all.Data[0].Assignment != own.Data[0].Assignment {
		t.Errorf("her rewards: %+v; those of Gold: %+v", own.Data, all.Data)
	}
	var at sync.WaitGroup
	for range 4 {
		at.Go(func() {
			req := bootstraptest.Request(t, card, `,"customer":"ann"`)
			req.Redeemables[0].Reward.ID = mug
			if err := w.Redemption.Redeem(w.Context(), w.Call, req, new(wire.RedeemResponse)); err != nil {
				t.Error(err)
			}
		})
	}
	at.Wait()
	w.Ledger(card, 520-50-3*100)
}

// Without it a member loses her tier with her first reward, or keeps it for ever.
func TestTierRetentionPeriod(t *testing.T) {
	begin := func(expiration string) (w *world, card string, on func(month time.Month, day int)) {
		w = newWorld(t, 1)
		card = w.club(pointForEuro)
		w.silverAndGold("")
		w.updateClub(`{"loyalty_tiers_expiration":` + expiration + `}`)
		year := w.Clock.Now().Year() + 1
		return w, card, func(month time.Month, day int) {
			w.Advance(time.Date(year, month, day, 0, 0, 0, 0, time.UTC).Sub(w.Clock.Now()))
		}
	}
	w, card, on := begin(`{"qualification_type":"BALANCE","expiration_date":{"type":"CUSTOM","extend":"P1M","rounding":{"type":"MONTH","strategy":"END"}}}`)
	w.isIn(card, "")
	w.give(card, 600)
	on(2, 10)
	w.give(card, -450)
	on(3, 31)
	w.isIn(card, "Gold")
	on(4, 1)
	w.isIn(card, "Silver")

	w, card, on = begin(`{"qualification_type":"POINTS_IN_PERIOD","qualification_period":"QUARTER","expiration_date":{"type":"END_OF_NEXT_PERIOD"}}`)
	on(1, 5)
	w.give(card, 300)
	w.give(card, -300)
	w.isIn(card, "Silver")
	on(3, 31)
	w.give(card, 200)
	w.isIn(card, "Gold")
	on(6, 30)
	w.give(card, 100)
	w.isIn(card, "Gold")
	on(7, 1)
	w.isIn(card, "Silver")
	w.updateClub(`{"loyalty_tiers_expiration":{"qualification_type":"POINTS_IN_PERIOD","qualification_period":"QUARTER",
		"expiration_date":{"type":"END_OF_PERIOD","rounding":{"type":"CUSTOM","value":7}}}}`)
	on(8, 31)
	w.isIn(card, "Gold")
	on(9, 1)
	w.isIn(card, "")
	w.updateClub(`{"loyalty_tiers_expiration":null}`)
	w.isIn(card, "Silver")
}

// Without it a member is in two tiers, a benefit names nothing, or a retry is refused for what it has made itself.
func TestTierValidation(t *testing.T) {
	w := newWorld(t, 1)
	w.club(pointForEuro)
	first := w.silverAndGold("")
	if again := w.silverAndGold(""); again[1].ID != first[1].ID {
		t.Errorf("the retry has made %s beside %s", again[1].ID, first[1].ID)
	}
	f := func(tier, key string) {
		t.Helper()
		_, err := w.tryTiers("", `[`+tier+`]`)
		w.Wants(err, key)
	}
	f(`{"name":"Bronze","points":{"from":0,"to":100}}`, wire.KeyInvalidPayload)
	f(`{"name":"Platinum","points":{"from":9000}}`, wire.KeyInvalidPayload)
	f(`{"name":"Gold","points":{"from":0,"to":9}}`, wire.KeyDuplicateFound)
	f(`{"name":"Bronze","points":{"to":9}}`, wire.KeyInvalidPayload)
	f(`{"name":"Bronze","points":{"from":0,"to":9},"earning_rules":{"ern_none":{"type":"CUSTOM","points":1}}}`, wire.KeyInvalidPayload)
	f(`{"name":"Bronze","points":{"from":0,"to":9},"rewards":{"rew_none":{"type":"CUSTOM","points":1}}}`, wire.KeyInvalidPayload)
	f(`{"name":"Bronze","points":{"from":0,"to":9}},{"name":"Iron","points":{"from":9,"to":20}}`, wire.KeyInvalidPayload)
	f(`{"name":"Bronze","points":{"from":0,"to":99}}`, "")

	ends := func(input string) {
		t.Helper()
		_, err := w.loyalty.UpdateLoyaltyProgram(w.Context(), w.Call, "club", bootstraptest.Decode[wire.CampaignUpdate](w, `{"loyalty_tiers_expiration":`+input+`}`))
		w.Wants(err, wire.KeyInvalidCampaignParams)
	}
	ends(`{"qualification_type":"POINTS_IN_PERIOD","expiration_date":{"type":"END_OF_PERIOD"}}`)
	ends(`{"qualification_type":"POINTS_IN_PERIOD","qualification_period":"YEAR"}`)
	ends(`{"qualification_type":"BALANCE","expiration_date":{"type":"END_OF_PERIOD"}}`)
	ends(`{"qualification_type":"BALANCE","expiration_date":{"type":"CUSTOM"}}`)
	ends(`{"qualification_type":"BALANCE","expiration_date":{"type":"CUSTOM","extend":"3 months"}}`)
	ends(`{"qualification_type":"BALANCE","expiration_date":{"type":"CUSTOM","extend":"P3M","rounding":{"type":"CUSTOM","value":12}}}`)
}
