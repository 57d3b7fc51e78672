package test

import (
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

const pointForEuro = `[{"loyalty":{"type":"PROPORTIONAL","calculation_type":"ORDER_AMOUNT","order":{"amount":{"every":100,"points":1}}}}]`

// club makes a program in which Ann has a card, with earning rules.
func (w *world) club(rules string) (card string) {
	w.t.Helper()
	w.shop().Campaign(`{"name":"club","type":"AUTO_UPDATE","join_once":true,"voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":0}}}`)
	w.earningRules("club", rules)
	return w.publish(`{"customer":{"source_id":"ann"},"campaign":"club"}`).Voucher.Code
}

func (w *world) earningRules(program, rules string) {
	w.t.Helper()
	w.advance(1) // what was paid in the same millisecond would earn by them
	_, err := afterBarrier(w.core, w.loyalty.CreateEarningRules)(w.t.Context(), w.c, program, *bootstraptest.Decode[[]wire.EarningRuleCreate](w.t, rules))
	w.ok(err)
}

// points waits until a card has them.
func (w *world) points(card string, want int64) {
	w.t.Helper()
	await.Until(w.t, fmt.Sprint(want, " points"), func() bool { return w.shop().Voucher(card).LoyaltyCard.Balance.Value == want })
}

// sell writes down an order of Ann's.
func (w *world) sell(id, more string) {
	w.t.Helper()
	_, err := w.putOrder(`{"source_id":"` + id + `","customer":{"source_id":"ann"}` + more + `}`)
	w.ok(err)
}

// referral makes a program that rewards both sides, and gives Ann her code.
func (w *world) referral(by string) (code string) {
	w.t.Helper()
	w.shop().TenPercent("Thanks", `,"type":"AUTO_UPDATE"`, "")
	w.shop().Campaign(`{"name":"Wallet","type":"AUTO_UPDATE","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":100}}}`)
	w.shop().TenPercent("Friends", `,"type":"AUTO_UPDATE","campaign_type":"REFERRAL_PROGRAM","referral_program":{`+by+`"referrer_reward":{"campaign":"Thanks"},
		"referee_reward":{"type":"GIFT_VOUCHER","amount":400,"related_object_parent":{"name":"Wallet"}}}`, `,"redemption":{"quantity":null}`)
	return w.publish(`{"customer":{"source_id":"ann"},"campaign":"Friends"}`).Voucher.Code
}

// rewards waits until Ann has so many codes for the friends she brought, and a friend these balances.
func (w *world) rewards(codes int, friend string, credits ...int64) {
	w.t.Helper()
	of := func(identity, campaign string) (balances []int64) {
		held, err := w.publications.Redeemables(w.t.Context(), w.c, identity, WalletQuery{Campaign: campaign})
		w.ok(err)
		for _, r := range held.Data {
			balance := int64(0)
			if card := r.Redeemable.Voucher.Gift; card != nil {
				balance = card.Balance.Value
			}
			balances = append(balances, balance)
		}
		return balances
	}
	await.Until(w.t, fmt.Sprint(codes, " codes for Ann, and ", credits, " for ", friend), func() bool {
		return len(of("ann", "Thanks")) == codes && slices.Equal(of(friend, "Wallet"), credits)
	})
}
