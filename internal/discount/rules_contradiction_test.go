package discount

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
	"pgregory.net/rapid"
)

func TestPropertyContradictionMeansNoOrderQualifies(t *testing.T) {
	t.Parallel()
	suite.Check(t, func(t *rapid.T) {
		text := fmt.Sprintf(`{"logic":%q`, rapid.SampledFrom([]string{"1 and 2 and 3", "1 and (2 or 3)", "1 and not (2 or 3)"}).Draw(t, "logic"))
		for key := 1; key <= 3; key++ {
			operator := rapid.SampledFrom([]string{"$is", "$is_not", "$more_than", "$less_than", "$less_than_or_equal"}).Draw(t, "operator")
			text += fmt.Sprintf(`,"%d":{"name":"order.amount","conditions":{%q:[%d]}}`, key, operator, rapid.IntRange(0, 9).Draw(t, "bound"))
		}
		rules, err := ReadRules(wire.Raw(text+"}"), Message{})
		if err != nil {
			t.Fatal(err)
		}
		qualifies := false
		for amount := range int64(12) {
			outcome, _ := rules.Check(&RuleRequest{Order: new(wire.Order), Amount: amount})
			qualifies = qualifies || outcome == coupon.OK
		}
		if got := rules.Contradiction(); qualifies != (got == "") {
			t.Fatalf("%s: contradiction %q, but an order qualifies: %v", text, got, qualifies)
		}
	})
}
