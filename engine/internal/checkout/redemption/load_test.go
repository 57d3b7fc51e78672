package redemption_test

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
)

// A follower may apply an acknowledged write only after it has loaded the state (P1).
func TestConfirmReloadsAfterAWrite(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("ANY", `{"discount":{"type":"AMOUNT","amount_off":1},"redemption":{"quantity":null}}`)
	for log, write := range map[string]func(){
		"shard":   func() { w.Redeem("ANY", "") },
		"catalog": func() { w.Product(`{"source_id":"shoe"}`) },
	} {
		r := w.Redemption.NewRedemption(&w.Call, bootstraptest.Request(w, "ANY", ""))
		w.OK(r.Begin(t.Context()))
		if reloads, err := r.ReloadsAfter(t.Context(), write); !reloads || err != nil {
			t.Errorf("after a %s write: reloads %v, %v", log, reloads, err)
		}
		r.Release()
	}
}
