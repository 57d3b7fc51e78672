package test

import (
	"context"
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// BenchmarkQualify asks for the best five of 200 campaigns, every second of which has a
// validation rule.
func BenchmarkQualify(b *testing.B) {
	e, c := benchEngine(b)
	w := &world{t: b, Engine: e, c: c}
	rule := w.rule(from50)
	for i := range 200 {
		more := `,"limits":[{"scope":"per_customer_per_campaign","redemptions":3}]`
		if i%2 == 0 {
			more = `,"validation_rules":["` + rule.ID + `"]`
		}
		w.promotion(fmt.Sprint("c", i), more, off(int64(100+i), ""))
	}
	req := new(wire.QualificationRequest)
	w.ok(req.Decode([]byte(`{"order":{"amount":6000,"items":[{"product_id":"a","quantity":2,"price":3000}]},"customer":{"source_id":"ann"}}`)))
	b.ReportAllocs()
	for b.Loop() {
		out, err := w.qualification.Qualify(context.Background(), w.c, req)
		if err != nil || out.Redeemables.Total != 200 {
			b.Fatalf("%v %+v", err, out)
		}
	}
}
