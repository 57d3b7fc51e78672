package test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/events/automation"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

func (w *world) forced() Call { return w.shop().Forced() }

// spendable returns what a card pays of a large order of Ann.
func (w *world) spendable(code string) int64 {
	w.t.Helper()

	quote := w.shop().Validate(code, `,"customer":{"source_id":"ann"},"order":{"amount":900000}`)
	if !quote.Valid {
		return 0
	}

	return 900000 - quote.Order.TotalAmount
}

// spendableByAnn sums the card CARD and those that Ann owns.
func (w *world) spendableByAnn() int64 {
	w.t.Helper()

	total := w.spendable("CARD")

	for _, created := range w.eventsOf(wire.EventVoucherCreated) {
		if amount := w.spendable(created.Code); created.Code != "CARD" && amount > 0 {
			same(w.t, "owner", w.shop().Voucher(created.Code).HolderID, w.shop().Customer(`{"source_id":"ann"}`).ID)
			total += amount
		}
	}

	return total
}

// annPaysByCard has the card CARD pay all of its 10.00 for a pot of 7.00 and a cup of 3.00.
func (w *world) annPaysByCard(origin string) (redemption string) {
	w.t.Helper()

	w.shop().Campaign(`{"name":"Cards","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":1000}}}`)
	w.shop().Add("Cards", "CARD", `{"gift":{"origin":"`+origin+`"}}`)

	const order = `,"customer":{"source_id":"ann"},"order":{"source_id":"17","items":[{"source_id":"pot","price":700},{"source_id":"cup","price":300}]}`

	redemption = w.shop().Redeem("CARD", order).ID
	w.writeOrder(`{"source_id":"17","status":"PAID"}`)

	return redemption
}

func (w *world) updateCampaign(name, body string) *wire.Campaign {
	w.t.Helper()

	campaign, err := w.campaigns.UpdateCampaign(w.t.Context(), w.c, name, bootstraptest.Decode[wire.CampaignUpdate](w.t, body))
	w.ok(err)

	return campaign
}

// cardEndings make the card CARD unusable.
var cardEndings = map[string]func(*world){
	"deleted card": func(w *world) { w.ok(w.vouchers.DeleteVoucher(w.t.Context(), w.c, "CARD")) },
	"deleted campaign": func(w *world) {
		_, err := w.campaigns.DeleteCampaign(w.t.Context(), w.c, "Cards")
		w.ok(err)
	},
	"replaced card, whose replacement is deleted": func(w *world) {
		_, err := w.vouchers.ChangeBalance(w.t.Context(), w.c, "CARD", &wire.BalanceChange{Amount: wire.Some[int64](1)})
		w.ok(err)
		w.ok(w.vouchers.DeleteVoucher(w.t.Context(), w.forced(), w.replaceCard("CARD").Code))
	},
	"expired card": func(w *world) {
		_, err := w.vouchers.UpdateVoucher(w.t.Context(), w.c, "CARD", &wire.VoucherUpdate{ExpirationDate: wire.Some(wire.Time(epoch + anHour))})
		w.ok(err)
		w.passHours(2)
	},
	"ended campaign": func(w *world) {
		w.passHours(1)
		w.updateCampaign("Cards", `{"end_now":true}`)
	},
}

func (w *world) returnLine(key, redemption string, line int) *wire.Return {
	w.t.Helper()

	request := bootstraptest.Decode[wire.ReturnRequest](w.t, fmt.Sprintf(`{"items":[{"line":%d}]}`, line))

	back, err := w.Return(w.t.Context(), w.shop().Keyed(key), redemption, request)
	w.ok(err)

	return back
}

func TestRefundToAnUnusableCardReachesTheCustomer(t *testing.T) {
	t.Parallel()

	refunds := map[string]func(w *world, redemption string){
		"two returns": func(w *world, redemption string) {
			w.returnLine("pot", redemption, 0)
			w.returnLine("pot", redemption, 0)
			w.returnLine("cup", redemption, 1)
		},
		"rollback":     (*world).givesBack,
		"cancellation": func(w *world, _ string) { w.ok(w.orderAs(w.c, `{"source_id":"17","status":"CANCELED"}`)) },
		"change that keeps the card, and a rollback": func(w *world, redemption string) {
			w.changesTo(w.c, "17", "", `{"source_id":"pot","price":700}`)
			same(w.t, "liability after the change", w.owed().Closing, 300)
			w.givesBack(redemption)
		},
		"change": func(w *world, _ string) { w.changesTo(w.c, "17", `,"redeemables":[]`, someTea) },
	}

	for ending, end := range cardEndings {
		for name, refund := range refunds {
			t.Run(ending+"/"+name, func(t *testing.T) {
				t.Parallel()

				w := newWorld(t, 1)
				redemption := w.annPaysByCard(wire.OriginGiven)
				end(w)

				refund(w, redemption)
				same(t, "spendable at once", w.spendableByAnn(), 1000)

				w.settle()
				same(t, "spendable in the end", w.spendableByAnn(), 1000)
				same(t, "liability", w.owed().Closing, 1000)
			})
		}
	}
}

// crashingCards leaves out the step that follows the commit of a refund.
type crashingCards struct{ *automation.Service }

func (crashingCards) DeliverRefund(context.Context, *journal.Record) error { return nil }

func TestRefundToAnUnusableCardSurvivesARestart(t *testing.T) {
	t.Parallel()

	for ending, end := range cardEndings {
		t.Run(ending, func(t *testing.T) {
			t.Parallel()

			w := newWorld(t, 1)
			redemption := w.annPaysByCard(wire.OriginGiven)
			end(w)

			w.orderState.Cards = crashingCards{w.automation}
			w.returnLine("pot", redemption, 0)

			w.reopen()
			w.settle()
			same(t, "spendable", w.spendableByAnn(), 700)
		})
	}
}

func TestRefundNamesTheReplacementOrTheExtension(t *testing.T) {
	t.Parallel()

	w := newWorld(t, 1)
	redemption := w.annPaysByCard(wire.OriginSold)

	cardEndings["expired card"](w)

	back := w.returnLine("cup", redemption, 1)
	same(t, "expiration", w.shop().Voucher("CARD").ExpirationDate, back.Date+wire.Time(90*24*anHour))
	same(t, "mentions the extension", strings.Contains(back.Redemptions[0].Notice, "is now valid until"), true)

	w.ok(w.vouchers.DeleteVoucher(t.Context(), w.forced(), "CARD"))

	first := w.returnLine("pot", redemption, 0).Redemptions[0].Replacement
	if first == nil {
		t.Fatal("the return names no replacement")
	}

	same(t, "replacement", w.spendable(first.Code), 700)
	same(t, "replacement in a retry", *w.returnLine("pot", redemption, 0).Redemptions[0].Replacement, *first)
}

func TestRefundToALostCardNamesItsReplacement(t *testing.T) {
	t.Parallel()

	w := newWorld(t, 1)
	w.shop().Create("LOST", `{"gift":{"amount":5000}}`)
	redemption := w.paidByCard("LOST", "17")
	next := w.replaceCard("LOST")

	use := w.returnLine("pot", redemption, 0).Redemptions[0]
	same(t, "notice", use.Notice, "The card was replaced, so the refund goes to its replacement, "+next.ID+
		". Check that the card's owner has that code.")
	same(t, "reveals the new code", use.Replacement != nil, false)
	same(t, "spendable", w.spendable(next.Code), 4700)
}

func TestForcedDeletionForfeitsAnEarlierRefund(t *testing.T) {
	t.Parallel()

	w := newWorld(t, 1)
	redemption := w.annPaysByCard(wire.OriginSold)

	cardEndings["expired card"](w)
	w.returnLine("pot", redemption, 0)
	w.ok(w.vouchers.DeleteVoucher(t.Context(), w.forced(), "CARD"))
	w.settle()

	same(t, "liability", w.owed().Closing, 0)
}

// Otherwise the buyer gets a full refund, and the recipient keeps the replacement.
func TestCanceledSaleReachesTheReplacementOfADeletedCard(t *testing.T) {
	t.Parallel()

	w, _ := cardShop(t, 1)
	w.writeOrder(bobs("sale", "PAID", present(1, 5000, "")))

	code := w.cardsAre("sale", "DELIVERED 5000")[0].Code
	redemption := w.paidByCard(code, "goods")
	w.ok(w.vouchers.DeleteVoucher(t.Context(), w.forced(), code))

	replacement := w.returnLine("pot", redemption, 0).Redemptions[0].Replacement
	w.writeOrder(`{"source_id":"sale","status":"CANCELED"}`)

	same(t, "replacement", w.spendable(replacement.Code), 0)
	same(t, "spent_amount", w.eventsOf(wire.EventCardEnded)[0].SpentAmount.Value, 300)
}

func TestReconciledRefundToAnUnusableCardReachesTheCustomer(t *testing.T) {
	t.Parallel()

	for ending, end := range cardEndings {
		t.Run(ending, func(t *testing.T) {
			t.Parallel()

			w := newWorld(t, 1)
			redemption := w.annPaysByCard(wire.OriginGiven)
			end(w)
			w.backUp("one-off")

			refund := KnownRedemption{ID: redemption, Code: "CARD", Order: "17", GivenBack: 1000}
			r := w.afterRestore("restored", refund, refund)
			r.settle()

			same(t, "spendable", r.spendableByAnn(), 1000)
			same(t, "liability", r.owed().Closing, 1000)
		})
	}
}
