//go:build system

package test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/postgrestest"
	"github.com/scrip-engine/scrip/wire"
)

// Without it a report in SQL lacks what happened while the database, Scrip or both were killed, or what customers write
// ends it.
func TestSystemTablesInPostgreSQL(t *testing.T) {
	t.Parallel()
	db := postgrestest.Start(t)
	s := start(t, t.TempDir(), "--webhook-networks", "127.0.0.0/8")
	c := s.client()
	ctx := t.Context()
	ok := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	project, err := c.Project(ctx)
	ok(err)
	asks := warehouse{t: t, s: s}
	sinks, put := "/management/v1/projects/"+project.ID+"/sinks", `{"address": "postgres://`+db.Addr+`/warehouse?sslmode=disable", "user": "shop", "secret": "secret"}`
	first := asks.ask("POST", sinks, put)

	ugly := `{"a": "x\u0000y", "b": "\\u0000 \ud83d\ude00", "c": "'); DROP TABLE scrip.codes; --"}`
	sell := func(from, to int) {
		t.Helper()
		for i := from; i < to; i++ {
			card := fmt.Sprint("CARD-", i)
			_, err := c.CreateVoucher(ctx, card, &wire.VoucherCreate{Type: wire.VoucherGift, Gift: &wire.Gift{Amount: wire.Some[int64](5000)}, Metadata: wire.Raw(ugly)})
			ok(err)
			_, err = c.Redeem(ctx, &wire.RedeemRequest{Redeemables: []wire.Redeemable{{Object: "voucher", ID: card}}, Order: &wire.Order{SourceID: fmt.Sprint("o", i), Amount: wire.Some(int64(1000 + i))}})
			ok(err)
		}
	}
	sums := `SELECT (SELECT count(*) FROM scrip.codes), (SELECT sum(balance) FROM scrip.codes), (SELECT sum(amount) FROM scrip.ledger), (SELECT sum(gift_amount - given_back) FROM scrip.redemptions), (SELECT sum(amount) FROM scrip.orders)`
	is := func(n int64) {
		t.Helper()
		spent := 1000*n + n*(n-1)/2
		want := fmt.Sprintf("%d|%d|%[2]d|%d|%[3]d\n", n, 5000*n-spent, spent)
		eventually(t, want, func() bool {
			if got := db.SQL("warehouse", `SELECT count(*) FROM pg_tables WHERE schemaname = 'scrip'`); got != "7\n" {
				return false
			}
			return db.SQL("warehouse", sums) == want
		})
	}
	sell(0, 20)
	is(20)
	db.Kill()
	sell(20, 40)
	s.kill()
	db.Begin()
	s.begin()
	c = s.client()
	sell(40, 50)
	is(50)
	if got := db.SQL("warehouse", `SELECT metadata ->> 'a', metadata ->> 'b', metadata ->> 'c' FROM scrip.codes WHERE code = 'CARD-7'`); got != "xy|\\u0000 \U0001f600|'); DROP TABLE scrip.codes; --\n" {
		t.Errorf("the metadata is %q", got)
	}

	// What the database does not take holds up nothing else.
	db.SQL("warehouse", `ALTER TABLE scrip.codes ADD CONSTRAINT short CHECK (code <> 'LONG')`)
	_, err = c.CreateVoucher(ctx, "LONG", &wire.VoucherCreate{Type: wire.VoucherDiscount, Discount: &wire.Discount{Type: wire.DiscountAmount, AmountOff: wire.Some[int64](100)}})
	ok(err)
	sell(50, 60)
	is(60)
	eventually(t, "the refusal", func() bool {
		r := asks.ask("GET", sinks+"/"+first.ID, "").Refused
		return len(r) == 1 && r[0].Type == "codes" && strings.Contains(r[0].Reason, "short")
	})

	// Of an erased customer nothing stays, also of what she did before she was merged.
	for _, who := range []string{"ann", "anna"} {
		_, err = c.PutCustomer(ctx, &wire.Customer{SourceID: who, Name: "Ann"})
		ok(err)
		_, err = c.PutOrder(ctx, &wire.OrderPut{Order: wire.Order{SourceID: "of-" + who, Amount: wire.Some[int64](1), Metadata: wire.Raw(`{"note": "for Ann"}`)}, Customer: &wire.Customer{SourceID: who}})
		ok(err)
	}
	hers := `SELECT (SELECT count(*) FROM scrip.customers), (SELECT count(*) FROM scrip.orders WHERE source_id LIKE 'of-%'), (SELECT count(*) FROM scrip.orders WHERE metadata ->> 'note' = 'for Ann')`
	eventually(t, "her orders", func() bool { return db.SQL("warehouse", hers) == "2|2|2\n" })
	_, err = c.MergeCustomers(ctx, "ann", "anna")
	ok(err)
	ok(c.DeleteCustomer(ctx, "ann"))
	eventually(t, "her end", func() bool { return db.SQL("warehouse", hers) == "0|2|0\n" })

	// Somebody else's tables stay as they are.
	second := asks.ask("POST", sinks, put)
	eventually(t, "the second sink to be refused", func() bool {
		return strings.Contains(asks.ask("GET", sinks+"/"+second.ID, "").Error, "belongs to the sink")
	})
}
