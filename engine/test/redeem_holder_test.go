package test

import (
	"context"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a gift card that was made for one person pays for anybody: holder_only was
// passed over wherever a code says it of itself.
func TestOwnerRestrictedCodes(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		ctx := context.Background()
		const card, anybody, ann = `{"type":"GIFT_VOUCHER","gift":{"amount":5000},"holder_only":true`,
			`,"order":{"amount":100},"customer":{"source_id":"anybody"}`, `,"order":{"amount":100},"customer":{"source_id":"ann"}`
		camp := w.shop().Campaign(`{"name":"Cards","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":5000}}}`).ID
		w.shop().Create("ALONE", card+`}`)
		w.shop().Create("ANNS", card+`,"holder_id":"ann"}`)
		w.shop().Add(camp, "GIVEN", `{"holder_only":true}`)
		_, err := w.bulk.Import(ctx, w.c, camp, FormatJSON, strings.NewReader(`[{"code":"IMPORTED","holder_only":true}]`))
		w.ok(err)
		_, err = w.bulk.Generate(ctx, w.c, camp, 2, bootstraptest.Decode[wire.GenerateRequest](t, `{"holder_only":true,"code_config":{"pattern":"G-########"}}`))
		w.ok(err)
		w.awaitJobs()
		for i, g := range w.core.Shards {
			w.ok(w.domain.Views.WaitFor(ctx, i, g.State.LastSeq()))
		}
		list, err := w.vouchers.Vouchers(ctx, w.c, VoucherQuery{Campaign: camp, Page: Page{Limit: 10, Number: 1}})
		w.ok(err)
		codes := []string{"ALONE"}
		for i := range list.Data {
			codes = append(codes, list.Data[i].Code)
		}
		if len(codes) != 5 {
			t.Fatalf("codes: %q", codes)
		}
		w.shop().Declined("ANNS", anybody, wire.KeyCustomerRulesViolated)
		w.shop().Redeem("ANNS", ann)
		for _, code := range codes {
			w.shop().Declined(code, `,"order":{"amount":100}`, wire.KeyMissingCustomer)
			if e := w.shop().Declined(code, anybody, wire.KeyCustomerRulesViolated); !strings.Contains(e.Details, "has none") {
				t.Errorf("%s, which nobody holds: %s", code, e.Details)
			}
			if !w.shop().Voucher(code).HolderOnly {
				t.Errorf("%s does not say that it is for its holder only", code)
			}
			_, err := w.held(w.c, code, "ann")
			w.ok(err)
			if e := w.shop().Declined(code, anybody, wire.KeyCustomerRulesViolated); e.Details != "The voucher belongs to another customer" {
				t.Errorf("%s, which Ann holds: %s", code, e.Details)
			}
			w.shop().Redeem(code, ann)
		}
	})
}

// Without this the switch cannot be changed, or goes when the code is sent back as it was read.
func TestHolderOnlyInUpdates(t *testing.T) {
	w := newWorld(t, 1)
	put := func(code, body string) (*wire.Voucher, error) {
		return w.vouchers.UpdateVoucher(context.Background(), w.c, code, bootstraptest.Decode[wire.VoucherUpdate](t, body))
	}
	only := func(code, body string, want bool) {
		t.Helper()
		if v, err := put(code, body); err != nil || v.HolderOnly != want {
			t.Errorf("%s: %v, %v", body, v, err)
		}
	}
	camp := w.shop().TenPercent("Open", "", `,"redemption":{"quantity":null}`).ID
	w.shop().Add(camp, "A", `{}`)
	w.shop().Redeem("A", "")
	only("A", `{"holder_only":true}`, true)
	w.shop().Declined("A", "", wire.KeyMissingCustomer)
	only("A", `{"category":"x"}`, true)
	w.reopen()
	w.shop().Declined("A", "", wire.KeyMissingCustomer)
	only("A", `{"holder_only":false}`, false)
	w.shop().Redeem("A", "")
	only("A", `{"holder_only":true}`, true)
	only("A", `{"holder_only":null}`, false)

	held := w.shop().TenPercent("Held", "", `,"holder_only":true`).ID
	w.shop().Add(held, "B", `{}`)
	only("B", `{"holder_only":true,"category":"x"}`, true)
	_, err := put("B", `{"holder_only":false}`)
	w.wants(err, wire.KeyNotSupported)
}
