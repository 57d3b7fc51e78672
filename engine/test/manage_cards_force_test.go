package test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func TestDeletingMoneyNeedsForce(t *testing.T) {
	t.Parallel()

	for name, remove := range map[string]func(*world, Call) error{
		"card": func(w *world, c Call) error { return w.vouchers.DeleteVoucher(w.t.Context(), c, "CARD") },
		"campaign": func(w *world, c Call) error {
			_, err := w.campaigns.DeleteCampaign(w.t.Context(), c, "Cards")
			return err
		},
		"matching codes": func(w *world, c Call) error {
			_, err := w.bulk.ChangeMatching(w.t.Context(), w.c, &wire.MatchingChange{All: true, Delete: true, Force: c.Force})
			if err == nil {
				w.awaitJobs()
			}

			return err
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()

			w := newWorld(t, 1)
			w.shop().Campaign(`{"name":"Cards","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":1001}}}`)
			w.shop().Add("Cards", "CARD", `{}`)
			w.paidByCard("CARD", "17")

			w.wants(remove(w, w.c), wire.KeyVoucherInUse)
			same(t, "spendable", w.spendable("CARD"), 1)

			w.ok(remove(w, w.forced()))
			same(t, "spendable after force", w.spendable("CARD"), 0)
		})
	}
}

func TestDeletingACampaignOnSaleNeedsForce(t *testing.T) {
	t.Parallel()

	w, _ := cardShop(t, 1)

	_, err := w.campaigns.DeleteCampaign(t.Context(), w.c, "Presents")
	w.wants(err, wire.KeyVoucherInUse)

	_, err = w.campaigns.DeleteCampaign(t.Context(), w.forced(), "Presents")
	w.ok(err)
}

func TestEndingACampaignKeepsPaidCards(t *testing.T) {
	t.Parallel()

	const day = 24 * anHour

	endsOn := func(days int64) string {
		return fmt.Sprintf(`"expiration_date":%q`, wire.Time(epoch+days*day).String())
	}

	w := newWorld(t, 1)
	w.shop().Campaign(`{"name":"Cards","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":1000}},` + endsOn(30) + `}`)
	w.shop().Add("Cards", "PAID", `{}`)
	w.shop().Add("Cards", "LOST", `{}`)
	w.shop().Add("Cards", "IMPORTED", `{"gift":{"amount":1000,"origin":"BROUGHT_ALONG"}}`)
	w.shop().Add("Cards", "GIVEN", `{"gift":{"origin":"GIVEN_AWAY"}}`)
	w.shop().Add("Cards", "DATED", `{`+endsOn(60)+`}`)

	w.passHours(1)
	w.updateCampaign("Cards", `{`+endsOn(20)+`}`)
	w.passHours(1)
	w.updateCampaign("Cards", `{`+endsOn(10)+`}`)
	w.passHours(1)
	w.shop().Add("Cards", "LATER", `{}`)

	lastDays := map[string]int64{"PAID": 30, w.replaceCard("LOST").Code: 30, "IMPORTED": 30, "GIVEN": 10, "DATED": 60, "LATER": 10}

	w.reopen()

	for _, today := range []int64{9, 10, 29, 30, 59, 60} {
		w.advance(epoch + today*day - w.clock.UnixMilli())

		for code, last := range lastDays {
			same(t, "expiration of "+code, w.shop().Voucher(code).ExpirationDate, wire.Time(epoch+last*day))
			same(t, fmt.Sprint(code, " pays on day ", today), w.spendable(code) == 1000, today < last)
		}
	}
}

func TestSoldCardsOutliveTheirCampaign(t *testing.T) {
	t.Parallel()

	plannedEnd := fmt.Sprintf(`,"expiration_date":%q`, wire.Time(epoch+2*anHour).String())

	for name, tc := range map[string]struct{ terms, expires string }{
		"no end":            {"", ""},
		"a validity period": {`,"activity_duration_after_publishing":"P1Y"` + plannedEnd, "2028-01-15T08:00:00.000Z"},
		"a planned end":     {plannedEnd, "2032-01-15T08:00:00.000Z"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()

			w := newWorld(t, 1)
			w.shop().Campaign(`{"name":"Presents","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":0}}` + tc.terms + `}`)
			w.shop().Product(`{"source_id":"present","gift_card":{"campaign":"Presents","min_amount":1000,"max_amount":20000}}`)
			w.writeOrder(bobs("17", "PAID", present(1, 5000, "")))
			code := w.cardsAre("17", "DELIVERED 5000")[0].Code

			w.passHours(1)
			w.updateCampaign("Presents", `{"end_now":true}`)
			w.passDays()

			same(t, "spendable", w.spendable(code), 5000)
			w.wants(w.orderAs(w.c, bobs("18", "PAID", present(1, 5000, ""))), wire.KeyInvalidOrder)

			expires := ""
			if end := w.shop().Voucher(code).ExpirationDate; end != 0 {
				expires = end.String()
			}
			same(t, "expiration", expires, tc.expires)

			same(t, "spendable after a replacement", w.spendable(w.replaceCard(code).Code), 5000)
		})
	}
}
