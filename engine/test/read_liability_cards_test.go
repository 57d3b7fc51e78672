package test

import (
	"context"
	"encoding/csv"
	"maps"
	"strconv"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without this the file of a closed month loses the cards of a customer who has asked to be erased since.
func TestLiabilityIncludesErasedCustomersCards(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("ANNS-CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`)
	w.publish(`{"customer":{"source_id":"ann"},"voucher":"ANNS-CARD"}`)
	w.shop().Redeem("ANNS-CARD", `,"customer":{"source_id":"ann"},"order":{"amount":1250}`)
	w.advance(day)
	closing := wire.Time(w.clock.UnixMilli())
	w.shop().Redeem("ANNS-CARD", `,"customer":{"source_id":"ann"},"order":{"amount":3750}`)
	w.ok(w.customers.DeleteCustomer(t.Context(), w.c, "ann"))
	owed, err := w.reports.OwedCards(t.Context(), w.c, OwedCardsQuery{To: closing})
	w.ok(err)
	if len(owed.Data) != 1 || owed.Data[0].Owed != 3750 {
		t.Errorf("%+v", owed.Data)
	}
}

// askByCard compares the file by card with the books, with the closing of the report, and with the pages of the list.
func (k *clerk) askByCard(campaign string, to int64) {
	k.t.Helper()
	ctx, q := context.Background(), OwedCardsQuery{Campaign: campaign, To: wire.Time(to), Limit: 7}
	books := map[string]int64{}
	for _, l := range k.lines {
		if m := &l.moved; (campaign == "" || l.campaign == campaign) && (to == 0 || l.at < to) {
			books[l.code] += m.Issued + m.Added - m.Removed - m.Redeemed + m.Refunded - m.Deleted
		}
	}
	maps.DeleteFunc(books, func(_ string, owed int64) bool { return owed == 0 })

	var file strings.Builder
	k.ok(k.reports.OwedCardsCSV(ctx, k.c, q, &file))
	rows, err := csv.NewReader(strings.NewReader(file.String())).ReadAll()
	k.ok(err)
	filed, sums := map[string]int64{}, map[string]int64{}
	for _, row := range rows[1:] {
		owed, err := strconv.ParseInt(strings.Replace(row[7], ".", "", 1), 10, 64)
		k.ok(err)
		filed[row[0]] += owed
		sums[row[6]] += owed
	}
	if !maps.Equal(filed, books) {
		k.t.Fatalf("%q until %d, the file:\n got %v\nwant %v", campaign, to, filed, books)
	}
	report, err := k.reports.Liability(ctx, k.c, LiabilityQuery{Campaign: campaign, To: q.To})
	k.ok(err)
	for _, l := range report.Data {
		if sums[l.Currency] != l.Closing {
			k.t.Fatalf("%q until %d: the file has %d %s, the report %d", campaign, to, sums[l.Currency], l.Currency, l.Closing)
		}
	}

	listed := map[string]int64{}
	for more := true; more; {
		page, err := k.reports.OwedCards(ctx, k.c, q)
		k.ok(err)
		for _, c := range page.Data {
			listed[c.Code] += c.Owed
		}
		q.Cursor, more = page.NextCursor, page.HasMore
	}
	if !maps.Equal(listed, books) {
		k.t.Fatalf("%q until %d, the list:\n got %v\nwant %v", campaign, to, listed, books)
	}
}
