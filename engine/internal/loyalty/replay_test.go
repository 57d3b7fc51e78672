package loyalty

import (
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// longOutage outlasts every idempotency key.
const longOutage = 72 * time.Hour

// track records a custom event, as package events does. referralCode may be empty.
func (w *world) track(event, customer, referralCode string) {
	w.Helper()

	id, ok := w.Core.Secret.ParseID(coupon.PrefixCustomer, w.Customer(`{"source_id":"`+customer+`"}`).ID)
	if !ok {
		w.Fatalf("customer %s has no ID", customer)
	}
	happening := shard.Happening{Project: w.Call.Caller.Project, Customer: id, Details: journal.AppendDetail(nil, journal.TagEvent, []byte(event))}

	if referralCode != "" {
		request := bootstraptest.Decode[wire.CustomEvent](w, `{"event":"`+event+`","referral":{"code":"`+referralCode+`"}}`)
		referred, err := w.loyalty.ReferredBy(w.Context(), &w.Call, request, id)
		w.OK(err)
		happening.Details = journal.AppendReferred(happening.Details, referred)
	}

	header := w.Core.Header(&w.Call, journal.KindHappening, id.Slot, core.Identity{Key: core.GenerateKey()}, w.Core.Catalog.View().Index())
	w.commit(shard.AppendHappening(core.StartCommand(&header), &happening))
}

// commit applies a command to the only shard.
func (w *world) commit(command []byte) {
	w.Helper()

	reply, err := w.Core.Propose(w.Context(), w.Core.Shards[0], command)
	w.OK(err)

	if reply.Outcome != coupon.OK {
		w.Fatalf("outcome = %s, want %s", reply.Outcome, coupon.OK)
	}
}

func (w *world) disable(code string) {
	w.Helper()

	_, err := w.Vouchers.SetVoucherEnabled(w.Context(), w.Call, code, false)
	w.OK(err)
}

func (w *world) deleteCode(code string) {
	w.Helper()
	w.OK(w.Vouchers.DeleteVoucher(w.Context(), w.Forced(), code))
}

func TestReplayedReferralCreditsTheFriendOnce(t *testing.T) {
	referrals := map[string]func(*world){
		"order":      func(w *world) { w.Redeem(w.referral(""), orderOf("bob", "one")) },
		"redemption": func(w *world) { w.Redeem(w.referral(""), `,"customer":"bob"`) },
		"event": func(w *world) {
			code := w.referral(`"conversion_event_type":"custom_event","custom_event":{"name":"signed_up"},`)
			w.track("signed_up", "bob", code)
		},
	}

	for name, refer := range referrals {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, 1)
			refer(w)
			w.rewards("bob", "[ACTIVE]", 500)

			w.Advance(longOutage)
			w.rewards("bob", "[ACTIVE]", 500)

			wallet, err := w.publications.Redeemables(t.Context(), w.Call, "bob", queries.WalletQuery{Campaign: "Wallet"})
			w.OK(err)
			w.disable(wallet.Data[0].RedeemableID)

			replacement := w.publish(`{"customer":{"source_id":"bob"},"campaign":"Wallet"}`).Voucher.Code
			w.settleAll()
			w.Ledger(replacement, 100)

			w.deleteCode(wallet.Data[0].RedeemableID)
			w.deleteCode(w.thanks("ann")[0].Code)
			w.rewards("bob", "[]", 100)
		})
	}
}

const pointForReview = `[{"event":"review","loyalty":{"type":"FIXED","points":1}}]`

func TestReplayedEventCreditsNoOtherCard(t *testing.T) {
	w := newWorld(t, 1)
	w.Campaign(`{"name":"club","type":"AUTO_UPDATE","voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":0}}}`)
	w.earningRules("club", pointForReview)

	const membership = `{"customer":{"source_id":"ann"},"campaign":"club"}`
	first, second := w.publish(membership).Voucher.Code, w.publish(membership).Voucher.Code

	w.track("review", "ann", "")
	w.settleAll()
	w.disable(first)
	w.settleAll()

	w.Ledger(first, 1)
	w.Ledger(second, 0)

	w.deleteCode(first)
	w.settleAll()
	w.Ledger(second, 0)
}

//test:norace
func TestReplayedEventFindsItsCreditInALongLedger(t *testing.T) {
	w := newWorld(t, 1)
	card := w.club(pointForReview)

	w.track("review", "ann", "")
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

	w.suspend("one")
	w.PutOrder(`{"source_id":"one","status":"PAID"}`)
	w.rewards("bob", "[ACTIVE]", 500)

	w.disable(w.thanks("ann")[0].Code)
	w.rewards("bob", "[DISABLED]", 500)
}

func TestReplayedPurchaseDoesNotReplaceADeletedReward(t *testing.T) {
	w := newWorld(t, 1)
	thanks := w.TenPercent("Thanks", `,"type":"AUTO_UPDATE"`, "")
	card := w.club(pointForReview)
	w.give(card, 30)

	reward := w.priced(`"parameters":{"campaign":{"id":"`+thanks.ID+`"}}`, `"parameters":{"loyalty":{"points":30}}`)
	w.Redeem(card, `,"customer":"ann","reward":{"id":"`+reward+`"}`)
	w.settleAll()

	w.deleteCode(w.thanks("ann")[0].Code)
	w.Advance(longOutage)
	w.settleAll()

	if held := w.thanks("ann"); len(held) != 0 {
		t.Errorf("Ann has %d rewards, want none", len(held))
	}
}
