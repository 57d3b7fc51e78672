package test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// BenchmarkOrder is the price of each feature beside one use of one code, with many
// callers at once who share the waiting for the disk.
func BenchmarkOrder(b *testing.B) {
	codes := make([]string, 30)
	for i := range codes {
		codes[i] = fmt.Sprint("C", i)
	}
	for _, c := range []struct{ name, codes, more string }{
		{"one", "C0", ""}, {"session", "C0", `,"session":{"type":"LOCK","key":"s"}`},
		{"codes=2", "C0 C1", ""}, {"codes=5", strings.Join(codes[:5], " "), ""}, {"codes=30", strings.Join(codes, " "), ""},
		{"campaign", "CAMPAIGN", ""}, {"day", "DAY", ""}, {"budget", "BUDGET", ""},
	} {
		b.Run(c.name, func(b *testing.B) {
			e, call := benchEngine(b)
			w := &world{t: b, Engine: e, c: call}
			const many = `{"discount":{"type":"AMOUNT","amount_off":1},"redemption":{"quantity":null}}`
			for _, code := range codes {
				w.shop().Create(code, many)
			}
			w.limited("CAMPAIGN", `{"scope":"per_campaign","redemptions":1000000000}`, "")
			w.limited("DAY", `{"scope":"per_campaign","period":"day","redemptions":1000000000}`, "")
			w.limited("BUDGET", `{"scope":"per_campaign","discount_amount":1000000000000}`, "")
			for _, name := range []string{"CAMPAIGN", "DAY", "BUDGET"} {
				w.shop().Add(name, name, `{}`)
			}
			req := stack(b, c.codes, `,"order":{"amount":1000}`+c.more)
			b.ReportAllocs()
			b.SetParallelism(64) // callers a processor, who share the waiting for the disk
			b.RunParallel(func(pb *testing.PB) {
				out := new(wire.RedeemResponse)
				for pb.Next() {
					w.ok(w.Engine.redemption.Redeem(context.Background(), w.c, req, out))
				}
			})
		})
	}
}
