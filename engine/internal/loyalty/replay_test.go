package loyalty

import (
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/events"
	"github.com/scrip-engine/scrip/engine/internal/publications"
	"github.com/scrip-engine/scrip/wire"
)

// longOutage outlasts every idempotency key.
const longOutage = 72 * time.Hour

// track records a custom event. Call it once per world.
func (w *world) track(body string) {
	w.Helper()
	tracker := events.New(w.Base, nil, w.loyalty, nil, nil)

	_, err := tracker.TrackEvent(w.Context(), w.Call, bootstraptest.Decode[wire.CustomEvent](w, body))
	w.OK(err)
}

func (w *world) disable(code string) {
	w.Helper()

	_, err := w.Vouchers.SetVoucherEnabled(w.Context(), w.Call, code, false)
	w.OK(err)
}

func TestReplayedReferralCreditsTheFriendOnce(t *testing.T) {
	referrals := map[string]func(*world){
		"order":      func(w *world) { w.Redeem(w.referral(""), orderOf("bob", "one")) },
		"redemption": func(w *world) { w.Redeem(w.referral(""), `,"customer":"bob"`) },
		"event": func(w *world) {
			code := w.referral(`"conversion_event_type":"custom_event","custom_event":{"name":"signed_up"},`)
			w.track(`{"event":"signed_up","customer":{"source_id":"bob"},"referral":{"code":"` + code + `"}}`)
		},
	}

	for name, refer := range referrals {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, 1)
			refer(w)
			w.rewards("bob", "[ACTIVE]", 500)

			w.Advance(longOutage)
			w.rewards("bob", "[ACTIVE]", 500)

			wallet, err := w.publications.Redeemables(t.Context(), w.Call, "bob", publications.WalletQuery{Campaign: "Wallet"})
			w.OK(err)
			w.disable(wallet.Data[0].RedeemableID)

			replacement := w.publish(`{"customer":{"source_id":"bob"},"campaign":"Wallet"}`).Voucher.Code
			w.settleAll()
			w.Ledger(replacement, 100)
		})
	}
}

const (
	pointForReview = `[{"event":"review","loyalty":{"type":"FIXED","points":1}}]`
	reviewByAnn    = `{"event":"review","customer":{"source_id":"ann"}}`
)

func TestReplayedEventCreditsNoOtherCard(t *testing.T) {
	w := newWorld(t, 1)
	w.Campaign(`{"name":"club","type":"AUTO_UPDATE","voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":0}}}`)
	w.earningRules("club", pointForReview)

	const membership = `{"customer":{"source_id":"ann"},"campaign":"club"}`
	first, second := w.publish(membership).Voucher.Code, w.publish(membership).Voucher.Code

	w.track(reviewByAnn)
	w.settleAll()
	w.disable(first)
	w.settleAll()

	w.Ledger(first, 1)
	w.Ledger(second, 0)
}

//test:norace
func TestReplayedEventFindsItsCreditInALongLedger(t *testing.T) {
	w := newWorld(t, 1)
	card := w.club(pointForReview)

	w.track(reviewByAnn)
	for range domain.LedgerScanMax {
		w.give(card, 1)
	}

	w.settleAll()
	w.Advance(longOutage)
	w.settleAll()

	if balance, _ := w.valueOf(card); balance != domain.LedgerScanMax+1 {
		t.Errorf("balance = %d, want %d", balance, domain.LedgerScanMax+1)
	}
}

func TestReplayedPaymentKeepsARewardThatTheShopDisabled(t *testing.T) {
	w := newWorld(t, 1)
	w.Redeem(w.referral(""), orderOf("bob", "one"))
	w.rewards("bob", "[ACTIVE]", 500)

	w.cancel("one")
	w.PutOrder(`{"source_id":"one","status":"PAID"}`)
	w.rewards("bob", "[ACTIVE]", 500)

	w.disable(w.thanks("ann")[0].Code)
	w.rewards("bob", "[DISABLED]", 500)
}
