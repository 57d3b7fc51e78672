package test

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without it a review earns nothing, the same one twice after a crash, or any event what one of them is
// for.
func TestPointsForEvents(t *testing.T) {
	w := newWorld(t, 1)
	video := w.rule(`{"1":{"name":"custom_event.metadata","property":"type","conditions":{"$is":["video"]}}}`).ID
	card := w.club(`[{"event":"review","loyalty":{"type":"FIXED","points":20}},
		{"event":"review","validation_rule_id":"` + video + `","loyalty":{"type":"FIXED","points":5}},
		{"event":"walk","loyalty":{"type":"PROPORTIONAL","calculation_type":"CUSTOM_EVENT_METADATA","custom_event":{"metadata":{"property":"km","every":2,"points":3}}}}]`)
	track := func(body string) error {
		_, err := w.events.TrackEvent(t.Context(), w.c, bootstraptest.Decode[wire.CustomEvent](t, `{"customer":{"source_id":"ann"},`+body+`}`))
		return err
	}
	w.ok(track(`"event":"review","metadata":{"type":"text"}`))
	w.points(card, 20)
	w.ok(track(`"event":"review","metadata":{"type":"video"}`))
	w.points(card, 45)
	w.ok(track(`"event":"visit"`))
	w.sell("o-1", `,"status":"PAID","amount":5000`) // no rule is for orders
	w.ok(track(`"event":"walk","metadata":{"km":5}`))
	w.points(card, 51)
	w.reopen() // everything is settled once more
	_, err := w.events.TrackEvent(t.Context(), w.c, bootstraptest.Decode[wire.CustomEvent](t, `{"event":"review","customer":{"source_id":"bob"},"loyalty":{"code":"`+card+`"}}`))
	w.ok(err)
	w.points(card, 71)
	w.wants(track(`"event":"review","loyalty":{"code":"NONE"}`), wire.KeyResourceNotFound)

	bad := func(rule, key string) {
		t.Helper()
		_, err := w.loyalty.CreateEarningRules(t.Context(), w.c, "club", *bootstraptest.Decode[[]wire.EarningRuleCreate](t, `[`+rule+`]`))
		w.wants(err, key)
	}
	bad(`{"event":"order.payed","loyalty":{"type":"FIXED","points":20}}`, wire.KeyNotSupported)
	bad(`{"event":"walk","loyalty":{"type":"PROPORTIONAL","calculation_type":"ORDER_AMOUNT","order":{"amount":{"every":100,"points":1}}}}`, wire.KeyInvalidPayload)
	bad(`{"loyalty":{"type":"PROPORTIONAL","calculation_type":"CUSTOM_EVENT_METADATA","custom_event":{"metadata":{"property":"km","every":2,"points":3}}}}`, wire.KeyInvalidPayload)

	w.ruled("Videos", "VIDEOS", video) // a redemption is no event
	w.shop().Declined("VIDEOS", `,"metadata":{"type":"video"},"order":{"amount":1000}`, wire.KeyRedemptionRulesViolated)
}
