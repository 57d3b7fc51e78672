package test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a customer is asked for the price of a free mug once the shop has said that her order is paid, and cannot bring it
// back if another request than the first has added it.
func TestAddedItemsAreFree(t *testing.T) {
	w := newWorld(t, 1)
	_, err := w.campaigns.PutProduct(t.Context(), w.c, "", bootstraptest.Decode[wire.ProductPut](t, `{"source_id":"mug","name":"Mug","price":1500}`))
	w.ok(err)
	w.shop().Create("FIFTH", `{"discount":{"type":"PERCENT","percent_off":20},"redemption":{"quantity":null}}`)
	for code, effect := range map[string]string{"NEW": "ADD_NEW_ITEMS", "MISSING": "ADD_MISSING_ITEMS"} {
		w.shop().Create(code, `{"discount":{"type":"UNIT","unit_off":1,"unit_type":"mug","effect":"`+effect+`"},"redemption":{"quantity":null}}`)
	}
	for i, hints := range []string{"FIFTH NEW", "FIFTH|NEW", "NEW|FIFTH", "NEW FIFTH", "FIFTH MISSING", "FIFTH|MISSING", "MISSING|FIFTH"} {
		for k, events := range []string{"", "P", "R", "R P", "P -", "- P", "-", "P M", "M", "M P"} {
			for n, then := range []string{`{"reason":"a look"}`, `{"redeemables":[{"object":"voucher","id":"FIFTH"}]}`, ""} {
				number, ids := fmt.Sprintf("%d-%d-%d", i, k, n), map[string]string{}
				for codes := range strings.SplitSeq(hints, "|") {
					out, err := w.tryStack("", codes, `,"order":{"source_id":"`+number+`","items":[`+goodsLine("shirt", 2, 5000)+`]}`)
					w.ok(err)
					for i, code := range strings.Fields(codes) {
						ids[strings.Replace(code, "MISSING", "NEW", 1)] = out.Redemptions[i].ID
					}
				}
				for event := range strings.FieldsSeq(events) {
					var err error
					switch event {
					case "P":
						_, err = w.putOrder(`{"source_id":"` + number + `","status":"PAID"}`)
					case "R": // it is sent back as it was read
						_, err = w.putOrder(jsonOf(t, w.order(number)))
					case "-":
						_, err = w.orders.Rollback(t.Context(), w.c, ids["NEW"], new(wire.RollbackRequest))
					case "M":
						back, err2 := w.Return(t.Context(), w.c, ids["FIFTH"], &wire.ReturnRequest{Items: []wire.ReturnItem{{ProductID: "mug"}}})
						if err = err2; err == nil && back.Amount != 0 {
							t.Errorf("%s, then %q: %d goes back for the mug", hints, events, back.Amount)
						}
					}
					if err != nil {
						t.Errorf("%s, then %q: %s: %v", hints, events, event, err)
					}
				}
				if o := w.order(number); o.TotalAmount-o.ReturnedAmount.Or(0) != 8000 && events != "-" {
					t.Errorf("%s, then %q: %d is to be paid, and %d came back", hints, events, o.TotalAmount, o.ReturnedAmount.Value)
				}
				if then != "" {
					out, err := w.reorder("", number, then)
					if w.ok(err); out.DifferenceDue.Value != 0 || out.RolledBackDue.Set {
						t.Errorf("%s, then %q and %s: %d is due, %d of it was rolled back", hints, events, then, out.DifferenceDue.Value, out.RolledBackDue.Value)
					}
				}
				for range 2 {
					back, err := w.Return(t.Context(), w.c, ids["FIFTH"], &wire.ReturnRequest{Items: []wire.ReturnItem{{Line: wire.Some[int64](0)}}})
					if w.ok(err); back.Amount != 4000 {
						t.Errorf("%s, then %q and %s: %d goes back for a shirt", hints, events, then, back.Amount)
					}
				}
			}
		}
	}
}
