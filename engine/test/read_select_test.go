package test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a list shows what its filters leave out, or leaves out what they let through,
// whether an index answers or the objects are looked at.
func TestListsAreFiltered(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		ctx := context.Background()
		w.shop().TenPercent("Spring", `,"metadata":{"team":"a"}`, "")
		w.shop().TenPercent("Autumn", "", "")
		w.shop().Add("Spring", "S1", `{"metadata":{"color":"red","n":1}}`)
		w.shop().Add("Spring", "S2", `{"metadata":{"color":"blue","n":12},"category":"vip"}`)
		w.shop().Add("Autumn", "A1", `{"metadata":{"color":"red","n":7},"expiration_date":"2020-01-01T00:00:00Z"}`)
		w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":500},"holder_id":"ann"}`)
		_, err := w.vouchers.SetVoucherEnabled(ctx, w.c, "S1", false)
		w.ok(err)
		w.shop().Redeem("S2", `,"customer":{"source_id":"bo","name":"Bo","email":"Bo@shop.example"},"order":{"amount":1000,"source_id":"o1"}`)
		w.shop().Redeem("CARD", `,"customer":{"source_id":"ann","name":"Ann"},"order":{"amount":200},"metadata":{"till":4}`)
		w.ok(w.customers.AwaitViews(ctx))

		vouchers := func(p Page) ([]string, error) {
			l, err := w.vouchers.Vouchers(ctx, w.c, VoucherQuery{Page: p})
			return namesOf(l, err, func(v wire.Voucher) string { return v.Code })
		}
		f := func(filters, order, want string) {
			t.Helper()
			got, err := vouchers(Page{Filters: filters, Order: order})
			if err != nil || strings.Join(got, " ") != want {
				t.Errorf("%s %s: %v %v; want %s", filters, order, got, err, want)
			}
		}
		f("", "code", "A1 CARD S1 S2")
		f("", "-code", "S2 S1 CARD A1")
		f(`{"code":{"conditions":{"$is":"s1"}}}`, "", "S1") // however it is typed
		f(`{"code":{"conditions":{"$in":["s1","a1"]}}}`, "code", "A1 S1")
		f(`{"code":{"conditions":{"$starts_with":"ca"}}}`, "", "CARD")
		f(`{"customer_source_id":{"conditions":{"$is":"ann"}}}`, "", "CARD")
		f(`{"customer_source_id":{"conditions":{"$is":"bo"}}}`, "", "")
		f(`{"campaign":{"conditions":{"$is":["Spring"]}}}`, "code", "S1 S2")
		f(`{"campaign_name":{"conditions":{"$in":["Spring","Autumn"]}}}`, "code", "A1 S1 S2")
		f(`{"campaign":{"conditions":{"$is":["none"]}}}`, "", "")
		f(`{"metadata.color":{"conditions":{"$is":["red"]}}}`, "code", "A1 S1")
		f(`{"metadata.n":{"conditions":{"$more_than":["5"]}}}`, "metadata.n", "A1 S2")
		f(`{"junction":"or","code":{"conditions":{"$ends_with":"1"}},"gift.balance":{"conditions":{"$is":300}}}`, "code", "A1 CARD S1")
		f(`{"active":{"conditions":{"$enabled":"true"}}}`, "code", "A1 CARD S2")
		f(`{"active":{"conditions":{"$disabled":"true"}}}`, "code", "S1")
		f(`{"active":{"conditions":{"$active":"true"}}}`, "code", "CARD S2")
		f(`{"status":{"conditions":{"$expired":{}}}}`, "code", "A1")
		f(`{"redemption.redeemed_quantity":{"conditions":{"$is":"0"}}}`, "code", "A1 S1")
		f(`{"customer_id":{"conditions":{"$is":"ann"}}}`, "", "") // an id, not a source id: it is compared as well
		f(`[{"category":{"conditions":{"$is":"vip"}}},{"code":{"conditions":{"$is":"S2"}}}]`, "", "S2")
		_, err = vouchers(Page{Filters: `{"colour":{"conditions":{"$is":"red"}}}`})
		w.wants(err, wire.KeyInvalidQueryParams)
		if e := err.(*wire.Error); e.Field != "filters.colour" {
			t.Errorf("%+v", e)
		}
		_, err = vouchers(Page{Order: "colour"})
		w.wants(err, wire.KeyInvalidQueryParams)

		if got, err := w.redeemedCodes(`{"customer_source_id":{"conditions":{"$is":"bo"}}}`); err != nil || !slices.Equal(got, []string{"S2"}) {
			t.Errorf("redemptions of Bo: %v %v", got, err)
		}
		if got, err := w.redeemedCodes(`{"junction":"or","voucher_code":{"conditions":{"$is":"S2"}},"metadata.till":{"conditions":{"$is":4}}}`); err != nil || len(got) != 2 {
			t.Errorf("redemptions by one of two conditions: %v %v", got, err)
		}
		customers := func(q CustomerQuery, want string) {
			t.Helper()
			l, err := w.customers.Customers(ctx, w.c, q)
			got, err := namesOf(l, err, func(c wire.CustomerAnswer) string { return c.SourceID })
			if err != nil || strings.Join(got, " ") != want {
				t.Errorf("%+v: %v %v; want %s", q, got, err, want)
			}
		}
		customers(CustomerQuery{Name: "Ann"}, "ann")
		customers(CustomerQuery{Email: "Bo@shop.example"}, "bo")
		customers(CustomerQuery{Page: Page{Filters: `{"email":{"conditions":{"$is":"bO@shop.example"}}}`}}, "bo")
		orders, err := w.orders.Orders(ctx, w.c, OrderQuery{Page: Page{Filters: `{"customer_source_id":{"conditions":{"$is":"bo"}}}`}})
		if err != nil || len(orders.Data) != 1 || orders.Data[0].SourceID != "o1" {
			t.Errorf("orders of Bo: %+v %v", orders, err)
		}
		customers(CustomerQuery{Email: "nobody@shop.example"}, "")
		customers(CustomerQuery{Page: Page{Order: "-source_id"}}, "bo ann")
		customers(CustomerQuery{Page: Page{Filters: `{"source_id":{"conditions":{"$is":"bo"}},"name":{"conditions":{"$is":"Ann"}}}`}}, "")
		customers(CustomerQuery{Page: Page{Filters: `{"summary.orders.total_amount":{"conditions":{"$more_than":"500"}}}`}}, "bo")

		id := string(orders.Data[0].CustomerID)
		for text, want := range map[string]string{"Shop.Example": "bo", "BO@": "bo", "customer": "", `"`: "", id: "bo", id[len(id)-8:]: "bo", id[len(id)-5:]: ""} {
			search := Page{Order: "source_id"}
			search.AddFilter(`{"$search":` + string(wire.AppendText(nil, text)) + `}`)
			customers(CustomerQuery{Page: search}, want)
		}

		l, err := w.campaigns.Campaigns(ctx, w.c, CampaignQuery{Page: Page{Order: "name", Filters: `{"active":{"$enabled":""}}`}})
		if _, err = namesOf(l, err, func(c wire.Campaign) string { return c.Name }); err == nil {
			t.Error("a field without conditions is no filter")
		}
		l, err = w.campaigns.Campaigns(ctx, w.c, CampaignQuery{Page: Page{Order: "name", Filters: `{"metadata.team":{"conditions":{"$is_not":["b"]}}}`}})
		if got, err := namesOf(l, err, func(c wire.Campaign) string { return c.Name }); err != nil || !slices.Equal(got, []string{"Autumn", "Spring"}) {
			t.Errorf("campaigns: %v %v", got, err)
		}
	})
}

func (w *world) redeemedCodes(filters string) ([]string, error) {
	l, err := w.reports.Redemptions(context.Background(), w.c, RedemptionQuery{Page: Page{Filters: filters}})
	return namesOf(l, err, func(r wire.RedemptionEntry) string { return r.Redemption.Voucher.Code })
}

func namesOf[T any](l *wire.List[T], err error, name func(T) string) (names []string, _ error) {
	if err != nil {
		return nil, err
	}
	for _, one := range l.Data {
		names = append(names, name(one))
	}
	return names, nil
}

// Without this pages of a filtered list overlap or leave a gap, or a list that was not read to
// its end says that its total is exact.
func TestPagesOfAFilteredList(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	w.shop().TenPercent("Few", "", "")
	for i := range 25 {
		w.shop().Add("Few", fmt.Sprintf("F%02d", i), fmt.Sprintf(`{"metadata":{"odd":%v}}`, i%2 == 1))
	}
	w.shop().Add("Few", "OLD-0O1I", `{}`) // generated codes have none of these letters
	w.shop().TenPercent("Many", "", "")
	_, err := w.bulk.Generate(ctx, w.c, "Many", lists.SelectMax+500+7, &wire.GenerateRequest{Metadata: wire.Raw(`{"odd":true}`)})
	w.ok(err)
	w.awaitJobs()
	w.ok(w.customers.AwaitViews(ctx))
	pages := func(q VoucherQuery, estimate bool, want int) {
		t.Helper()
		seen := map[string]bool{}
		for {
			l, err := w.vouchers.Vouchers(ctx, w.c, q)
			w.ok(err)
			if l.TotalIsEstimate != estimate || !estimate && l.Total != int64(want) {
				t.Fatalf("%+v: total %d, estimated %v; there are %d", q, l.Total, l.TotalIsEstimate, want)
			}
			for _, v := range l.Data {
				if seen[v.Code] {
					t.Fatalf("%+v: %s twice", q, v.Code)
				}
				seen[v.Code] = true
			}
			if !l.HasMore {
				break
			}
			q.Cursor = l.NextCursor
		}
		if len(seen) != want {
			t.Errorf("%+v: %d vouchers; want %d", q, len(seen), want)
		}
	}
	odd, even := `{"metadata.odd":{"conditions":{"$is":true}}}`, `{"metadata.odd":{"conditions":{"$is":false}}}`
	for _, order := range []string{"", "created_at", "code", "-code"} {
		pages(VoucherQuery{Campaign: "Few", Page: Page{Limit: 5, Order: order, Filters: odd}}, false, 12)
	}
	pages(VoucherQuery{Page: Page{Limit: 5, Filters: even}}, true, 13)
	pages(VoucherQuery{Page: Page{Limit: 100, Order: "created_at", Filters: odd}}, true, lists.SelectMax+500+7+12)
	second, err := w.vouchers.Vouchers(ctx, w.c, VoucherQuery{Campaign: "Few", Page: Page{Limit: 5, Number: 2, Order: "code", Filters: odd}})
	w.ok(err)
	if second.Data[0].Code != "F11" || second.Total != 12 {
		t.Errorf("the second page begins with %s of %d", second.Data[0].Code, second.Total)
	}
	_, err = w.vouchers.Vouchers(ctx, w.c, VoucherQuery{Page: Page{Order: "code"}})
	w.wants(err, wire.KeyQueryTooLarge)

	// What somebody has in hand is found at once, however many codes are newer.
	for _, filters := range []string{`{"$search":"old-0o1i"}`, `{"$search":"0O1i"}`, `{"code":{"conditions":{"$ends_with":["0O1I"]}}}`} {
		l, err := w.vouchers.Vouchers(ctx, w.c, VoucherQuery{Page: Page{Limit: 5, Filters: filters}})
		w.ok(err)
		if len(l.Data) != 1 || l.Data[0].Code != "OLD-0O1I" || l.Total != 1 {
			t.Errorf("%s finds %d of %d", filters, len(l.Data), l.Total)
		}
		l, err = w.vouchers.Vouchers(ctx, w.c, VoucherQuery{Campaign: "Many", Page: Page{Limit: 5, Filters: filters}})
		w.ok(err)
		if len(l.Data) != 0 {
			t.Errorf("%s finds a code of another campaign", filters)
		}
	}
}
