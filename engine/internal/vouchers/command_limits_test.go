package vouchers_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// A command that the shard cannot read ends the process on every replica (R6), so
// nothing that a caller may send must become one. Each request below is as large
// as its decoder lets pass; the engine answers and lives: open fails the test
// when the engine asks for its end.
func TestOversizedInputIsRejected(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		ctx := context.Background()
		w.TenPercent("Bounds", "", `,"redemption":{"quantity":null}`)
		w.Add("Bounds", "ALIVE", `{}`)
		w.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":1000}}`)
		long := func(n int) string { return strings.Repeat("x", n) }
		metadata := fmt.Sprintf(`{"note":%q}`, long(6000))
		alive := func(name string, err error) {
			t.Helper()
			if err == nil {
				t.Errorf("%s: accepted", name)
			} else if k, known := wire.Lookup(bootstraptest.KeyOf(err)); !known || k.Family != wire.FamilyRequest {
				t.Errorf("%s: %v", name, err)
			}
			w.Redeem("ALIVE", `,"order":{"amount":100}`)
		}
		for name, body := range map[string]string{
			"metadata": `{"metadata":` + metadata + `}`,
			"category": `{"category":"` + long(1024) + `"}`,
			"discount": `{"discount":{"type":"UNIT","unit_off":1,"effect":"ADD_NEW_ITEMS","unit_type":"` + long(1024) +
				`","product":{"id":"p","name":"` + long(1024) + `"},"sku":{"id":"s","sku":"` + long(1024) + `"}}}`,
		} {
			_, err := w.Vouchers.AddVoucher(ctx, w.Call, "Bounds", "NEW-"+name, bootstraptest.Decode[wire.VoucherCreate](t, body))
			alive("create "+name, err)
			if name == "discount" {
				continue
			}
			_, err = w.Vouchers.UpdateVoucher(ctx, w.Call, "ALIVE", bootstraptest.Decode[wire.VoucherUpdate](t, body))
			alive("update "+name, err)
		}
		profile := `"name":"` + long(1024) + `","description":"` + long(1024) + `","email":"` + long(1024) + `","phone":"` + long(1024) +
			`","address":{"city":"` + long(1024) + `","line_1":"` + long(1024) + `","line_2":"` + long(1024) + `","state":"` + long(1024) + `"}`
		_, err := w.Customers.PutCustomer(ctx, w.Call, bootstraptest.Decode[wire.Customer](t, `{"source_id":"fat",`+profile+`}`))
		alive("customer", err)
		_, err = w.Try("fat", "ALIVE", `,"customer":{"source_id":"fat2",`+profile+`}`)
		alive("customer of a redemption", err)
		_, err = w.Customers.PutCustomer(ctx, w.Call, bootstraptest.Decode[wire.Customer](t, `{"source_id":"meta","metadata":`+metadata+`}`))
		if err != nil {
			t.Errorf("6 KB of a customer's metadata: %v", err)
		}
		for _, amount := range []int64{money.AmountMax + 1, -money.AmountMax - 1} {
			_, err = w.Vouchers.ChangeBalance(ctx, w.Call, "CARD", &wire.BalanceChange{Amount: wire.Some(amount)})
			alive("balance", err)
		}
		red := w.Redeem("CARD", `,"order":{"amount":10}`)
		_, err = w.Orders.Rollback(ctx, w.Call, red.ID, &wire.RollbackRequest{Amount: wire.Some[int64](money.AmountMax + 1)})
		alive("rollback", err)
		for name, limit := range map[string]wire.RedemptionLimit{
			"quantity":     {Quantity: wire.Some[int64](money.IntMax + 1)},
			"per customer": {PerCustomer: wire.Some[int64](money.IntMax + 1)},
		} {
			_, err = w.Vouchers.AddVoucher(ctx, w.Call, "Bounds", "", &wire.VoucherCreate{Redemption: limit})
			alive(name, err)
		}
	})
}

// The details of a record hold what the evaluation says of the lines, which is more
// than the request said. Every size around the bound is either kept or refused.
//
//test:norace
func TestDetailsAtSizeLimit(t *testing.T) {
	w := newWorld(t, 1)
	w.Campaign(`{"name":"Free","voucher":{"type":"DISCOUNT_VOUCHER","redemption":{"quantity":null},
		"discount":{"type":"UNIT","unit_off":3,"effect":"ADD_MISSING_ITEMS","unit_type":"prod-000","product":{"id":"prod-000","price":9007199254740}}}}`)
	w.Add("Free", "FREE", `{}`)
	const lines = 300
	order := func(each, last int) string {
		var b strings.Builder
		for i := range lines {
			if i == lines-1 {
				each += last
			}
			fmt.Fprintf(&b, `,{"product_id":"prod-%03d","quantity":9,"price":90071992547,"metadata":{"n":%q}}`, i, strings.Repeat("x", each))
		}
		return `,"order":{"items":[` + b.String()[1:] + `]}`
	}
	size := func(more string) int { return len(bootstraptest.Request(t, "FREE", more).Order.AppendJSON(nil)) }
	each := (coupon.KeptBytesMax - 1000 - size(order(0, 0))) / lines
	rest := coupon.KeptBytesMax - size(order(each, 0))
	for over := -12; over <= 12; over++ {
		r, err := w.Try(fmt.Sprint("k", over), "FREE", order(each, rest+over))
		switch {
		case over > 0:
			w.Wants(err, wire.KeyInvalidPayload)
		case err != nil || len(r.Order.Items) < lines:
			t.Fatalf("%d bytes below the bound: %v", -over, err)
		}
	}
}
