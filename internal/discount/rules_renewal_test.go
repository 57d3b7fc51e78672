package discount

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
	"pgregory.net/rapid"
)

// drawRenewalLogic returns an expression over the conditions 1 and 2.
func drawRenewalLogic(t *rapid.T, depth int) string {
	switch operator := rapid.SampledFrom([]string{"", "not", "and", "or"}).Draw(t, "operator"); {
	case depth == 0 || operator == "":
		return rapid.SampledFrom([]string{"1", "2"}).Draw(t, "key")
	case operator == "not":
		return "not " + drawRenewalLogic(t, depth-1)
	default:
		return "(" + drawRenewalLogic(t, depth-1) + " " + operator + " " + drawRenewalLogic(t, depth-1) + ")"
	}
}

func TestOrderThatJoinsAlsoRenews(t *testing.T) {
	t.Parallel()

	const text = `{"logic":%q,"1":{"name":"customer.first_order","conditions":{"$is":[true]}},
		"2":{"name":"order.amount","conditions":{"$more_than":[100]}}}`

	suite.Check(t, func(t *rapid.T) {
		expression := drawRenewalLogic(t, 3)

		// The tautologies make every expression use both conditions.
		rules, err := ReadRules(fmt.Appendf(nil, text, expression+" and (1 or not 1) and (2 or not 2)"), Message{})
		if err != nil {
			t.Fatal(err)
		}

		amount := rapid.Int64Range(100, 101).Draw(t, "amount")
		passes := func(r *Rules, first bool) bool {
			outcome, _ := r.Check(&RuleRequest{Amount: amount, FirstOrder: wire.Some(first)})

			return outcome == coupon.OK
		}

		joins := passes(rules, true) || passes(rules, false)
		renews := passes(rules.ForRenewal(nil), false)

		// A condition that occurs twice can be waived both ways, which no single customer matches.
		exact := strings.Count(expression, "1") <= 1
		if renews != joins && (joins || exact) {
			t.Fatalf("%s at %d: renews = %t, want %t", expression, amount, renews, joins)
		}
	})
}
