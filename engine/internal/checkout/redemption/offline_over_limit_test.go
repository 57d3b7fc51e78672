package redemption_test

import (
	"encoding/json"
	"strconv"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a cart that has become an order keeps others from a code for a quarter of an hour.
func TestOverLimitSaleReleasesReservation(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("FINE", tenPercent+`}`)
	f := func(code, order string, others ...string) {
		t.Helper()
		w.Create(code, tenPercent+`,"redemption":{"quantity":1}}`)
		session := `"session":{"type":"LOCK","key":"cart-` + order + `"}`
		if held := w.validateAll(naming(code), session, cartOf(order, 6000)); !held.Valid {
			t.Fatal(jsonOf(t, held))
		}
		_, err := w.Vouchers.SetVoucherEnabled(t.Context(), w.Call, code, false)
		w.OK(err)
		w.sells(code+" 600 voucher_disabled, NONE 4 not_found", naming(append(others, gave(code, 600), gave("NONE", 4))...), session, cartOf(order, 6000))
		_, err = w.Vouchers.SetVoucherEnabled(t.Context(), w.Call, code, true)
		w.OK(err)
		w.Redeem(code, `,"order":{"amount":100}`)
	}
	f("ALONE", "1")
	f("BESIDE", "2", gave("FINE", 5))
}

// Without this a full list loses a sale, or an entry that nobody has seen.
func TestOverLimitListEvictsOnlyResolved(t *testing.T) {
	w := newWorld(t, 1)
	first := w.sells("NONE 4 not_found", naming(gave("NONE", 4)), cartOf("first", 6000)).BeyondLimit[0]
	body, err := json.Marshal(&first)
	w.OK(err)
	const maximum = 10_000
	for n := 1; n < maximum; {
		put := &catalog.PutDocuments{Project: w.Call.Caller.Project}
		for ; n < maximum && len(put.Documents) < 100; n++ {
			put.Documents = append(put.Documents, catalog.DocumentEntry{Kind: catalog.DocumentBeyondLimit, Key: strconv.Itoa(n), Body: body})
		}
		own := core.SystemCall(put.Project)
		_, err := w.Core.ChangeCatalog(t.Context(), &own, core.OpBeyondLimit, put, put)
		w.OK(err)
	}
	last := []string{naming(gave("NONE", 5)), cartOf("last", 6000)}
	if _, err := w.redeemAll(append(last, isSold)...); !core.IsKey(err, wire.KeyCapacity) {
		t.Fatal(err)
	}
	_, err = w.Redemption.UpdateBeyondLimit(t.Context(), w.Call, first.ID, &wire.BeyondLimitUpdate{Status: wire.BeyondDone})
	w.OK(err)
	w.sells("NONE 5 not_found", last...)
	if done, all := w.beyondLimit(wire.BeyondDone), w.Core.Catalog.View().CountDocuments(w.Call.Caller.Project, catalog.DocumentBeyondLimit); len(done) != 0 || all != maximum {
		t.Errorf("%d entries, of which %d are done", all, len(done))
	}
}
