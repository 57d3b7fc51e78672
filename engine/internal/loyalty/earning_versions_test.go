package loyalty

import (
	"fmt"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

const paidHundred = `,"status":"PAID","amount":10000`

// editedClub is a program whose rule gives a point per 1.00 of orders from 10.00.
type editedClub struct {
	*world
	card, rule, condition string
}

func minimumOf(amount int) string {
	return fmt.Sprintf(`{"name":"minimum","rules":{"1":{"name":"order.amount","conditions":{"$more_than_or_equal":[%d]}}}}`, amount)
}

func newEditedClub(w *world) *editedClub {
	k := &editedClub{world: w, card: w.club(`[{"event":"review","loyalty":{"type":"FIXED","points":1}}]`)}

	condition, err := w.Campaigns.CreateValidationRule(w.Context(), w.Call, bootstraptest.Decode[wire.ValidationRuleCreate](w, minimumOf(1000)))
	w.OK(err)

	k.condition = condition.ID
	k.rule = w.earningRules("club", `[{"validation_rule_id":"`+k.condition+`",`+totalRule(1)[1:]+`]`)[0].ID

	return k
}

func (k *editedClub) editRule(body string) {
	k.Helper()
	_, err := k.loyalty.UpdateEarningRule(k.Context(), k.Call, "club", k.rule, bootstraptest.Decode[wire.EarningRuleUpdate](k, body))
	k.OK(err)
}

func (k *editedClub) deleteRule() {
	k.Helper()
	k.OK(k.loyalty.DeleteEarningRule(k.Context(), k.Call, "club", k.rule))
}

func (k *editedClub) setEnabled(on bool) {
	k.Helper()
	_, err := k.Campaigns.SetCampaignEnabled(k.Context(), k.Call, "club", on)
	k.OK(err)
}

func (k *editedClub) setMinimum(amount int) {
	k.Helper()
	_, err := k.Campaigns.UpdateValidationRule(k.Context(), k.Call, k.condition, bootstraptest.Decode[wire.ValidationRuleUpdate](k, minimumOf(amount)))
	k.OK(err)
}

// wantPoints settles every record twice, as after a failover, and checks the card.
func (k *editedClub) wantPoints(want int64) {
	k.Helper()
	k.settlePending()
	k.wantCard(k.card, want, 0)
}

// clubEdits each change what an order of 100.00 earns.
var clubEdits = map[string]struct {
	apply func(*editedClub)
	earns int64
}{
	"program disabled": {func(k *editedClub) { k.setEnabled(false) }, 0},
	"program deferred": {func(k *editedClub) { k.updateClub(`{"start_date":"2099-01-01T00:00:00Z"}`) }, 0},
	"rule disabled":    {func(k *editedClub) { k.editRule(`{"active":false}`) }, 0},
	"rule deleted":     {(*editedClub).deleteRule, 0},
	"rate raised":      {func(k *editedClub) { k.editRule(totalRule(5)) }, 500},
	"rate made fixed":  {func(k *editedClub) { k.editRule(`{"loyalty":{"type":"FIXED","points":7}}`) }, 7},
	"points deferred":  {func(k *editedClub) { k.editRule(`{"pending_points":{"period_type":"DAY","period_value":5}}`) }, 0},
	"rule added":       {func(k *editedClub) { k.earningRules("club", pointForEuro) }, 200},
	"condition raised": {func(k *editedClub) { k.setMinimum(50000) }, 0},
	"condition deleted": {func(k *editedClub) {
		k.editRule(`{"validation_rule_id":null}`)
		k.OK(k.Campaigns.DeleteValidationRule(k.Context(), k.Call, k.condition))
	}, 100},
}

func TestLateWorkerUsesTheRulesOfThePayment(t *testing.T) {
	t.Parallel()

	for name, edit := range clubEdits {
		t.Run(name, func(t *testing.T) {
			t.Parallel()

			k := newEditedClub(newWorld(t, 1))
			k.sell("before", paidHundred)
			edit.apply(k)
			k.sell("after", paidHundred)

			k.wantPoints(100 + edit.earns)
		})
	}
}

func TestRestartCreditsNothingNew(t *testing.T) {
	t.Parallel()

	for name, set := range map[string]func(k *editedClub, earns bool){
		"program":   (*editedClub).setEnabled,
		"rule":      func(k *editedClub, earns bool) { k.editRule(fmt.Sprintf(`{"active":%v}`, earns)) },
		"condition": func(k *editedClub, earns bool) { k.setMinimum(map[bool]int{false: 50000, true: 1000}[earns]) },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()

			k := newEditedClub(newWorld(t, 1))
			set(k, false)
			k.sell("o", paidHundred)
			k.wantPoints(0)

			set(k, true)
			k.reopen()
			k.wantPoints(0)

			k.sell("next", paidHundred)
			k.wantPoints(100)
		})
	}
}

func TestReturnsAndChangesUseTheRulesOfThePayment(t *testing.T) {
	t.Parallel()

	for name, edit := range clubEdits {
		for _, isLate := range []bool{false, true} {
			t.Run(fmt.Sprint(name, "/late=", isLate), func(t *testing.T) {
				t.Parallel()

				k := newEditedClub(newWorld(t, 1))
				want := func(points int64) {
					if t.Helper(); !isLate {
						k.wantPoints(points)
					}
				}

				k.Create("TEN", tenPercent)
				sale := k.Redeem("TEN", potAndSofa)
				k.sell("o", `,"status":"PAID"`)
				want(90)

				k.Advance(time.Second)
				edit.apply(k)

				k.changeOrder("o", `{"order":{"items":[{"product_id":"pot","price":500},{"product_id":"bed","price":19500}]}}`)
				want(180)

				k.returnOne(sale.ID, "bed") // the rest is below the minimum
				k.wantPoints(0)
			})
		}
	}
}

func TestOrderKeepsTheRateOfItsRedemption(t *testing.T) {
	t.Parallel()

	k := newEditedClub(newWorld(t, 1))
	k.Create("TEN", tenPercent)
	sale := k.Redeem("TEN", potAndSofa)

	k.editRule(`{"loyalty":{"type":"FIXED","points":7}}`)
	k.sell("o", `,"status":"PAID"`)
	k.wantPoints(90)

	for _, step := range []struct{ price, points int64 }{{19000, 180}, {29000, 270}} {
		k.changeOrder("o", fmt.Sprintf(`{"order":{"items":[{"product_id":"pot","price":1000},{"product_id":"bed","price":%d}]}}`, step.price))
		k.wantPoints(step.points)
	}

	k.returnOne(sale.ID, "pot")
	k.wantPoints(261)
}

func TestEventsUseTheRulesOfTheirTime(t *testing.T) {
	t.Parallel()

	k := newEditedClub(newWorld(t, 1))

	for _, isEnabled := range []bool{true, false, true} {
		k.setEnabled(isEnabled)
		k.track("review", "ann", "")
	}

	k.wantPoints(2)
}

func TestOrderEarnsByADeletedTier(t *testing.T) {
	t.Parallel()

	k := newEditedClub(newWorld(t, 1))
	tiers := k.silverAndGold(`,"earning_rules":{"` + k.rule + `":{"type":"MULTIPLY","multiplier":2}}`)
	k.give(k.card, 500)
	k.Advance(time.Second)

	k.sell("before", paidHundred)
	k.OK(k.loyalty.DeleteLoyaltyTier(k.Context(), k.Call, "club", tiers[1].ID))
	k.sell("after", paidHundred)

	k.wantPoints(500 + 200 + 100)
}

func TestEnrollmentIsNotRetroactive(t *testing.T) {
	t.Parallel()

	for name, enroll := range map[string]func(*world){
		"auto_join":     func(w *world) { w.updateClub(`{"auto_join":true}`) },
		"existing card": func(w *world) { w.publish(`{"customer":{"source_id":"ann"},"voucher":"CARD"}`) },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()

			w := newWorld(t, 1)
			w.Campaign(`{"name":"club","type":"AUTO_UPDATE","voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":0}}}`)
			w.earningRules("club", pointForEuro)
			w.Add("club", "CARD", "{}")

			w.sell("before", paidHundred)
			w.Advance(time.Minute)
			enroll(w)
			w.sell("after", `,"status":"PAID","amount":500`)

			w.Advance(time.Minute)
			w.points(5)
		})
	}
}

func TestDeletedProgramDelaysNoOther(t *testing.T) {
	t.Parallel()

	k := newEditedClub(newWorld(t, 1))
	k.Campaign(`{"name":"old","type":"AUTO_UPDATE","auto_join":true,"voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":0}}}`)
	k.earningRules("old", pointForEuro)
	k.sell("o", paidHundred)

	_, err := k.loyalty.DeleteLoyaltyProgram(k.Context(), k.Call, "old")
	k.OK(err)

	k.wantPoints(100)
}

func recordedClub(t *testing.T, name string) *editedClub {
	w, ids := bootstraptest.Recorded(t, name)

	return &editedClub{world: begin(w), card: ids["card"], rule: ids["rule"]}
}

// Order "o" is paid with 100.00, and has not earned yet.
func TestEditAfterAnUpgradeRetainsTheOldRule(t *testing.T) {
	k := recordedClub(t, "format7-unsettled-order")

	k.editRule(totalRule(5))
	k.wantPoints(100)
}

// Order "o" has earned 90 points with 10% off. The rule has since risen to 5 points per 1.00.
func TestEditBeforeFormat8ScalesThePoints(t *testing.T) {
	k := recordedClub(t, "format7-edited-rule")

	k.changeOrder("o", `{"order":{"items":[{"product_id":"bed","price":20000}]}}`)
	k.wantPoints(180)
}
