package redemption_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

func TestMinimumPerCurrency(t *testing.T) {
	t.Parallel()
	const (
		minimum = `"conditions":{"$more_than_or_equal":[5000]}`
		francs  = `{"currency":"CHF","conditions":{"$more_than_or_equal":[6000]}}`
	)
	w := newWorld(t, 1)
	w.reusableCode("TEN", `"type":"PERCENT","percent_off":10`, `{"name":"order.amount",`+minimum+`,"amounts":[`+francs+`]}`)
	in := func(currency, order string) string {
		return strings.Replace(order, "{", `{"currency":"`+currency+`",`, 1)
	}
	w.wantTotal(4500, "TEN", cartOf("a", 5000))
	w.wantTotal("currency_mismatch", "TEN", in("GBP", cartOf("b", 9000)))
	w.wantTotal(wire.KeyOrderRulesViolated, "TEN", in("CHF", cartOf("b", 5999)))
	w.wantTotal(5400, "TEN", in("CHF", cartOf("b", 6000)))
	w.due("100 0", "b", in("CHF", cartOf("b", 5500)))
	w.wantRefund(800, w.mustRedeem(naming("TEN"), in("CHF", cartOf("c", 5500, 1500))), "1")

	for _, tc := range []struct{ name, amounts, field string }{
		{"order.items.count", francs, "rules.1.amounts"},
		{"order.amount", `{"currency":"CHF","amount":1}`, "rules.1.amounts"},
		{"order.amount", francs + "," + francs, "rules.1.amounts[1].currency"},
		{"order.amount", `{` + minimum + `}`, "rules.1.amounts[0].currency"},
		{"order.amount", `{"currency":"CHF"}`, "rules.1.amounts[0].conditions"},
		{"order.amount", `{"currency":"CHF","conditions":{"$more_than":[9],"$less_than":[5]}}`, "rules"},
	} {
		body := `{"name":"invalid","rules":{"1":{"name":"` + tc.name + `",` + minimum + `,"amounts":[` + tc.amounts + `]}}}`
		_, err := w.Campaigns.CreateValidationRule(w.Context(), w.Call, bootstraptest.Decode[wire.ValidationRuleCreate](w, body))
		var invalid *wire.Error
		if !errors.As(err, &invalid) || invalid.Field != tc.field {
			t.Errorf("%s: got %v, want an error for %s", body, err, tc.field)
		}
	}
}
