package discount

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// One rule on the amount is what most campaigns have. The other is the dearest that may be
// made: all rules read the metadata of each of 500 lines.
func BenchmarkRules(b *testing.B) {
	line := `{"product_id":"shoe","price":10,"metadata":{"a":"` + strings.Repeat("x", 150) + `","b":"` + strings.Repeat("y", 150) + `","c":5}}`
	large := readCart(b, `{"order":{"items":[`+strings.Repeat(line+",", coupon.OrderItemsMax-1)+line+`]}}`)
	inner := make([]string, RuleConditionsMax-1)
	for i := range inner {
		inner[i] = fmt.Sprintf(`"%d":{"name":"order.items.metadata","property":"c","conditions":{"$less_than":[%d]}}`, i, i+6)
	}
	f := func(name, rules string, q *RuleRequest) {
		r, err := readRules(b, rules)
		if err != nil {
			b.Fatal(err)
		}
		b.Run(name, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				if outcome, details := r.Check(q); outcome != coupon.OK {
					b.Fatal(outcome, details)
				}
			}
		})
	}
	f("amount", `{"1":{"name":"order.amount","conditions":{"$more_than":[1]}}}`, readCart(b, "{"+shoes))
	f("dearest", `{"1":{"name":"order.items.every","rules":{`+strings.Join(inner, ",")+`}}}`, large)
}
