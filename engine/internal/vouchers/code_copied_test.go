package vouchers_test

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without it last year's code is copied for this year, and its uses are taken from the start. What moves here keeps them.
func TestACopiedCodeBeginsWithNoUse(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("FAIR25", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":3,"per_customer":1}}`)
	w.Redeem("FAIR25", `,"customer":{"source_id":"ann"}`)
	requested := strings.Replace(jsonOf(t, w.Voucher("FAIR25")), `"code":"FAIR25"`, `"code":""`, 1)
	f := func(code, of string, uses int64, notice string) {
		t.Helper()
		req := bootstraptest.Decode[wire.VoucherCreate](t, requested)
		req.CopyOf = of
		made, err := w.Vouchers.CreateVoucher(t.Context(), w.Call, code, req)
		w.OK(err)
		if got := made.Redemption.RedeemedQuantity; got != uses || made.Redemption.Quantity.Value != 3 || len(made.Notices) != 1 || !strings.Contains(made.Notices[0], notice) {
			t.Errorf("%s: %d uses, %q", code, got, made.Notices)
		}
	}
	id := wire.IDOf([]byte(requested))
	f("FAIR26", id, 0, "is a copy of FAIR25 and starts unused")
	f("MOVED", "v_8Jm3mQe5wyFhCgVKPxNGvQg2", 1, "starts as already used once")
	f("MADE", "", 1, "starts as already used once")
	w.OK(w.Vouchers.DeleteVoucher(t.Context(), w.Call, "FAIR25"))
	f("RENAMED", id, 1, "starts as already used once")
}
