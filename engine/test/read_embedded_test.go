package test

import (
	"bytes"
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Without it a program that embeds the engine and leaves the limit of a list out ends in a
// panic, or reads an empty page: it gets the default.
func TestAListWithoutALimit(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	const n = coupon.ListLimitDefault + 3
	for i := range n {
		w.shop().TenPercent(fmt.Sprint("C", i), "", "")
		_, err := w.bulk.Generate(ctx, w.c, fmt.Sprint("C", i), 1, &wire.GenerateRequest{})
		w.ok(err)
		w.shop().Create(fmt.Sprint("V", i), `{"discount":{"type":"AMOUNT","amount_off":1},"redemption":{"quantity":null}}`)
		_, err = w.customers.PutCustomer(ctx, w.c, &wire.Customer{SourceID: fmt.Sprint("p", i)})
		w.ok(err)
		w.shop().Redeem("V0", `,"customer":{"source_id":"ann"}`)
		_, err = w.shop().Try("", "NONE", "")
		w.wants(err, wire.KeyNotFound)
	}
	w.ok(w.customers.AwaitViews(ctx))
	counts := map[string]func(p Page) (int, error){
		"campaigns":   func(p Page) (int, error) { return lengthOf(w.campaigns.Campaigns(ctx, w.c, CampaignQuery{Page: p})) },
		"jobs":        func(p Page) (int, error) { return lengthOf(w.bulk.AsyncActions(ctx, w.c, p)) },
		"vouchers":    func(p Page) (int, error) { return lengthOf(w.vouchers.Vouchers(ctx, w.c, VoucherQuery{Page: p})) },
		"redemptions": func(p Page) (int, error) { return lengthOf(w.reports.Redemptions(ctx, w.c, RedemptionQuery{Page: p})) },
		"customers":   func(p Page) (int, error) { return lengthOf(w.customers.Customers(ctx, w.c, CustomerQuery{Page: p})) },
		"of a code":   func(p Page) (int, error) { return lengthOf(w.reports.VoucherRedemptions(ctx, w.c, "V0", p)) },
		"timeline":    func(p Page) (int, error) { return lengthOf(w.reports.Timeline(ctx, w.c, "V0", p)) },
		"refusals":    func(p Page) (int, error) { return lengthOf(w.reports.Refusals(ctx, w.c, RefusalQuery{Limit: p.Limit})) },
		"events":      func(p Page) (int, error) { return lengthOf(w.events.Events(ctx, w.c, "", p.Limit)) },
	}
	for name, count := range counts { // order: each alone
		if got, err := count(Page{}); err != nil || got != coupon.ListLimitDefault {
			t.Errorf("%s: %d entries, %v", name, got, err)
		}
		if name == "refusals" || name == "events" || name == "timeline" {
			continue
		}
		if got, err := count(Page{Number: 2}); err != nil || got < 3 { // of some there are more
			t.Errorf("%s, the second page: %d entries, %v", name, got, err)
		}
	}
}

func lengthOf[T any](l *wire.List[T], err error) (int, error) {
	if err != nil {
		return 0, err
	}
	return len(l.Data), nil
}

// Without it an export that follows the making of a code lacks it, now and then.
func TestExportIncludesEarlierWrites(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().TenPercent("Many", "", "")
	for i := range 40 {
		code := fmt.Sprintf("CODE-%d", i)
		w.shop().Add("Many", code, `{}`)
		var out bytes.Buffer
		w.ok(w.bulk.ExportCSV(context.Background(), w.c, "Many", &out))
		if !strings.Contains(out.String(), "\n"+code+",") || strings.Count(out.String(), "\n") != i+2 {
			t.Fatalf("after %s:\n%s", code, out.String())
		}
	}
}

// Without it support, who has the code from a customer, finds no refusal of a short one, nor
// of one that was typed in small letters.
func TestDeclinesAreFoundByAnyCode(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("SPRING", `{"discount":{"type":"AMOUNT","amount_off":1}}`)
	id := w.shop().Redeem("SPRING", "").Voucher.ID
	for _, code := range []string{"spring", "FILE-1", "A", "MUCH-LONGER-SPRING"} {
		_, err := w.shop().Try("", code, "")
		if err == nil {
			t.Fatal(code)
		}
	}
	f := func(code string, want int) {
		t.Helper()
		got, err := lengthOf(w.reports.Refusals(context.Background(), w.c, RefusalQuery{Code: code}))
		if w.ok(err); got != want {
			t.Errorf("%s: %d refusals, want %d", code, got, want)
		}
	}
	f("SPRING", 1)
	f("Spring", 1)
	f(id, 1)
	f("file-1", 1)
	f("a", 1)
	f("much-longer-spring", 1)
	f("RING", 1) // what the list shows of the long one
	f("FILE-2", 0)
	f("OTHER-SPRING", 0)
}
