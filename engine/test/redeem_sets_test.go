package test

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core/feature"
	"github.com/scrip-engine/scrip/wire"
)

const (
	cheaperOfEachPair = `{"type":"PERCENT","percent_off":100,"buy":{"quantity":1,"get":1}}`
	tenPerHundred     = `{"type":"AMOUNT","amount_off":1000,"buy":{"amount":10000}}`
)

// newShoeShop has sold shoes at 100, 80, 60 and 40 with a discount, as order 1.
func newShoeShop(t *testing.T, discount string, wantTotal int64) *world {
	w := newWorld(t, 1)
	w.shop().Create("SETS", `{"discount":`+discount+`}`)

	lines := goodsLine("a", 1, 10000) + "," + goodsLine("b", 1, 8000) + "," + goodsLine("c", 1, 6000) + "," + goodsLine("d", 1, 4000)
	sale, err := w.tryStack("", "SETS", `,"order":{"source_id":"1","status":"PAID","items":[`+lines+`]}`)
	w.ok(err)
	same(t, "total_amount", sale.Order.TotalAmount, wantTotal)

	return w
}

func TestReturnsOfBenefitsPerSet(t *testing.T) {
	for name, test := range map[string]struct {
		discount, policy string
		total, refund    int64
	}{
		"pairs share their discount": {cheaperOfEachPair, "KEEP", 16000, 5714},
		"the other shoes pair up":    {cheaperOfEachPair, "RECOMPUTE", 16000, 4000},
		"the amount is shared":       {tenPerHundred, "KEEP", 26000, 9286},
		"one hundred remains":        {tenPerHundred, "RECOMPUTE", 26000, 9000},
	} {
		t.Run(name, func(t *testing.T) {
			w := newShoeShop(t, test.discount, test.total)

			w.wantCashBack(`{"policy":"`+test.policy+`","items":[{"product_id":"a"}]}`, test.refund)
			w.wantCancellation(test.total - test.refund)
		})
	}
}

func TestUpdateKeepsTheOtherTermsOfASet(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("PAIR", `{"discount":`+cheaperOfEachPair+`}`)
	w.shop().Create("SPEND", `{"discount":`+tenPerHundred+`}`)

	for _, step := range []struct{ code, change, want string }{
		{"PAIR", `{"percent_off":50}`, `{"quantity":1,"get":1,"repeat":1000000}`},
		{"PAIR", `{"buy":{"quantity":3}}`, `{"quantity":3,"get":1,"repeat":1000000}`},
		{"PAIR", `{"buy":{"get":null,"repeat":1}}`, `{"quantity":3,"repeat":1}`},
		{"SPEND", `{"buy":{"repeat":3}}`, `{"amount":10000,"repeat":3}`},
		{"SPEND", `{"buy":{"quantity":2}}`, `{"quantity":2,"repeat":3}`},
		{"SPEND", `{"buy":{"amount":500}}`, `{"amount":500,"repeat":3}`},
	} {
		updated, err := w.update(step.code, `{"discount":`+step.change+`}`)
		w.ok(err)
		same(t, "buy after "+step.change, jsonOf(t, updated.Discount.Buy), step.want)
	}

	_, err := w.update("SPEND", `{"discount":{"currency":"JPY","amount_off":100}}`)
	w.wants(err, wire.KeyInvalidVoucher)
}

func TestBenefitsPerSetWaitForTheirFormat(t *testing.T) {
	w := newWorld(t, 1, func(cfg *Config) { nodeConfig(cfg).Supports = feature.BenefitsPerSet.Format() - 1 })

	for _, discount := range []string{cheaperOfEachPair, tenPerHundred, `{"type":"AMOUNT","amount_off":5,"buy":{"quantity":2,"repeat":2}}`} {
		_, err := w.domain.CompileDiscount(&w.c, bootstraptest.Decode[wire.Discount](t, discount), "", wire.KeyInvalidVoucher)
		w.wants(err, wire.KeyUnavailable)
	}
}
