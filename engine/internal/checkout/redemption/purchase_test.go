package redemption_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

func (w *world) patchPricing(patch *catalog.UpdateProject) {
	w.Helper()
	patch.Project = w.Call.Caller.Project
	_, err := w.Core.ChangeCatalog(w.Context(), &w.Call, core.OpUpdate, "pricing", patch)
	w.OK(err)
}

// reusableCode creates a code with unlimited uses and, unless rule is empty, one validation rule.
func (w *world) reusableCode(code, discount, rule string) {
	w.Helper()
	if rule != "" {
		req := bootstraptest.Decode[wire.ValidationRuleCreate](w, `{"name":"rule","rules":{"1":`+rule+`}}`)
		made, err := w.Campaigns.CreateValidationRule(w.Context(), w.Call, req)
		w.OK(err)
		rule = `"` + made.ID + `"`
	}
	w.Create(code, `{"discount":{`+discount+`},"redemption":{"quantity":null},"validation_rules":[`+rule+`]}`)
}

// basket returns an order field. Each line has the form "product quantity price".
func basket(number string, lines ...string) string {
	var items []string
	for _, line := range lines {
		f := strings.Fields(line)
		items = append(items, fmt.Sprintf(`{"product_id":%q,"quantity":%s,"price":%s}`, f[0], f[1], f[2]))
	}
	return fmt.Sprintf(`"order":{"source_id":%q,"items":[%s]}`, number, strings.Join(items, ","))
}

// wantTotal redeems codes and checks the order total, or the error key.
func (w *world) wantTotal(want any, codes, order string) {
	w.Helper()
	out, err := w.redeemAll(naming(strings.Fields(codes)...), order)
	got := bootstraptest.KeyOf(err)
	if err == nil {
		got = fmt.Sprint(out.Order.TotalAmount)
	}
	if got != fmt.Sprint(want) {
		w.Errorf("%s on %s: got %s, want %v", codes, order, got, want)
	}
}

func TestFreeUnitsDoNotCountAsPurchased(t *testing.T) {
	t.Parallel()
	const (
		declined = "order_rules_violated"
		bogo     = `"type":"PERCENT","percent_off":100,"effect":"APPLY_TO_CHEAPEST","aggregated_quantity_limit":1,"buy":{"quantity":2}`
		fiveOff  = `"type":"AMOUNT","amount_off":500`
		isSample = `{"name":"product.id","conditions":{"$is":["sample"]}}`
	)
	w := newWorld(t, 1)
	w.reusableCode("BOGO", bogo, "")
	w.reusableCode("BOGO2", bogo, "")
	w.reusableCode("MUG", `"type":"UNIT","unit_off":1,"unit_type":"mug","effect":"ADD_MISSING_ITEMS","buy":{"quantity":2}`, "")
	w.reusableCode("PAIR", fiveOff, `{"name":"order.items.count","conditions":{"$more_than":[1]}}`)
	w.reusableCode("FROM100", fiveOff, `{"name":"order.amount","conditions":{"$more_than":[9999]}}`)
	w.reusableCode("WITH", fiveOff, isSample)
	w.reusableCode("WITHOUT", fiveOff, isSample+`,"logic":"not 1"`)

	for _, code := range []string{"BOGO", "MUG", "PAIR", "WITH", "WITHOUT"} {
		w.wantTotal(declined, code, basket("sample"+code, "coat 1 5000", "sample 1 0"))
	}
	for _, code := range []string{"BOGO2", "MUG", "PAIR"} {
		w.wantTotal(declined, "BOGO "+code, basket("one line"+code, "coat 2 5000"))
		w.wantTotal(declined, "BOGO "+code, basket("two lines"+code, "coat 1 5000", "hat 1 3000"))
	}
	w.wantTotal(9500, "BOGO PAIR", basket("three", "coat 3 5000"))
	w.wantTotal(declined, "BOGO FROM100", basket("minimum", "coat 2 5000"))

	out := w.validateAll(naming("MUG"), basket("gift", "coat 2 5000", "mug 1 0"))
	if items := out.Order.Items; len(items) != 2 || !strings.Contains(jsonOf(w, items[1]), `"quantity":1`) {
		w.Errorf("the gift in the cart was added again: %s", jsonOf(w, items))
	}

	w.wantTotal(5000, "BOGO", basket("split", "coat 2 5000"))
	w.wantTotal(declined, "BOGO2", basket("split", "coat 2 5000"))
	w.wantTotal(declined, "BOGO2", basket("split", "sample 1 0", "coat 2 5000"))
}

func TestFreeShippingCoversEveryParcel(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	w.reusableCode("SHIP", `"type":"UNIT","unit_off":1,"unit_type":"prod_5h1pp1ng","effect":"ADD_MISSING_ITEMS"`, "")
	check := func(total int64, lines ...string) {
		out := w.validateAll(naming("SHIP"), basket("1", append(lines, "book 1 5000")...))
		if notice := out.Redeemables[0].Notice; out.Order.TotalAmount != total || (notice != "") != (total > 5000) {
			w.Errorf("%v: total %d with notice %q, want %d", lines, out.Order.TotalAmount, notice, total)
		}
	}
	check(5000, "prod_5h1pp1ng 1 490")
	check(5000, "prod_5h1pp1ng 1 490", "prod_5h1pp1ng 1 990")
	w.patchPricing(&catalog.UpdateProject{Shipping: catalog.Set([]string{"DHL", "UPS"})})
	check(5000, "DHL 2 490", "UPS 1 990")
}

func TestItemAmountsApplyPerProduct(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	w.reusableCode("FIVE", `"type":"AMOUNT","amount_off":500,"effect":"APPLY_TO_ITEMS"`, "")
	w.reusableCode("CAPPED", `"type":"PERCENT","percent_off":50,"amount_limit":500,"aggregated_amount_limit":null,"effect":"APPLY_TO_ITEMS"`, "")
	for _, code := range []string{"FIVE", "CAPPED"} {
		w.wantTotal(5500, code, basket("merged"+code, "pot 3 2000"))
		w.wantTotal(5500, code, basket("split"+code, "pot 1 2000", "pot 1 2000", "pot 1 2000"))
	}
}
