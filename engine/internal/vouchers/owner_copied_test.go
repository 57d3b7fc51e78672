package vouchers_test

import (
	"context"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a voucher that was read on one server is refused by another one, whose customers have other
// ids.
func TestOwnersResolveOnOtherServers(t *testing.T) {
	ctx := context.Background()
	w, other := newWorld(t, 1), newWorld(t, 1)
	for _, who := range []string{`{"source_id":"ann"}`, `{"email":"bert@example.com"}`} {
		code := "HELD-" + who[2:4]
		const gives = `"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":9}`
		w.Create(code, `{`+gives+`,"holder":`+who+`}`)
		read := w.Voucher(code)
		_, err := other.Vouchers.CreateVoucher(ctx, other.Call, code, bootstraptest.Decode[wire.VoucherCreate](t, jsonOf(t, read)))
		other.OK(err)
		made := other.Voucher(code)
		if made.HolderID == "" || made.HolderID == read.HolderID || jsonOf(t, made.Holder) != jsonOf(t, read.Holder) {
			t.Errorf("POST: %s", jsonOf(t, made))
		}
		// The holder of a code that is there already.
		other.Create(code+"-X", `{`+gives+`}`)
		_, err = other.update(code+"-X", `{"holder_id":"`+read.HolderID+`","holder":`+who+`}`)
		other.OK(err)
		if got := other.Voucher(code + "-X").HolderID; got != made.HolderID {
			t.Errorf("PUT: %s, want %s", got, made.HolderID)
		}
		_, err = other.update(code+"-X", `{"holder_id":"`+read.HolderID+`"}`)
		if err == nil || !strings.Contains(err.Error(), "identify the owner by source_id, email or phone") {
			t.Errorf("without a name: %v", err)
		}
		// Who takes the holder away in a copy means it.
		_, err = other.update(code+"-X", `{"holder_id":null,"holder":`+who+`}`)
		if other.OK(err); other.Voucher(code+"-X").HolderID != "" {
			t.Error("null did not take the holder away")
		}
	}
}
