package test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without this a batch whose codes have limits or reservations waits for the disk once for
// each of them, or gives the last unit to a later item than the first that asked.
func TestItemsWithLimitsAndSessionsShareAnEntry(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	w.limited("Five", `{"scope":"per_campaign","redemptions":5}`, "")
	for i := range 4 {
		w.shop().Add("Five", fmt.Sprint("FIVE-", i), `{}`)
	}
	w.shop().Create("SEAT", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":1}}`)
	const order = `,"order":{"amount":1000}`
	const seat = `,"session":{"type":"LOCK","key":"cart"}`
	if v := w.shop().Validate("SEAT", order+seat); !v.Valid {
		t.Fatalf("%+v", v)
	}
	item := func(code, key, more string) string {
		return fmt.Sprintf(`{"redeemables":[{"object":"voucher","id":%q}],"idempotency_key":%q%s%s}`, code, key, order, more)
	}
	items := []string{
		item("SEAT", "other", ""), item("FIVE-0", "k0", ""), item("FIVE-1", "k1", ""), item("FIVE-0", "k0", ""), item("SEAT", "mine", seat),
		item("FIVE-2", "k2", ""), item("FIVE-3", "k3", ""), item("FIVE-0", "k4", ""), item("FIVE-1", "k5", ""), item("FIVE-2", "k6", ""),
	}
	wants := []string{wire.KeyLockedBySession, "", "", "replayed", "", "", "", "", wire.KeyQuantityExceeded, wire.KeyQuantityExceeded}
	req, out := new(wire.BatchRequest), new(wire.BatchResponse)
	w.ok(req.Decode([]byte(`{"redemptions":[` + strings.Join(items, ",") + `]}`)))
	before := w.core.Shards[0].Log.Applied()
	w.ok(w.redemption.RedeemBatch(ctx, w.c, req, out))
	if entries := w.core.Shards[0].Log.Applied() - before; entries != 1 {
		t.Errorf("%d entries", entries)
	}
	for i, r := range out.Results {
		got := ""
		switch {
		case r.Error != nil:
			got = r.Error.Key
		case r.Redemption.Replayed:
			got = "replayed"
		}
		if got != wants[i] {
			t.Errorf("item %d: %q, want %q: %+v", i, got, wants[i], r)
		}
	}
	if out.Results[3].Redemption.ID != out.Results[1].Redemption.ID {
		t.Error("the second item of one key has another redemption")
	}
	if got := w.used("FIVE-0") + w.used("FIVE-1") + w.used("FIVE-2") + w.used("FIVE-3"); got != 5 {
		t.Errorf("%d uses of 5", got)
	}
}
