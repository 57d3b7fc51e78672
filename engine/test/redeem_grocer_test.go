package test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/core/feature"
	"github.com/scrip-engine/scrip/wire"
)

const (
	twoBeers = `{"product_id":"beer","quantity":2,"price":750}`
	empties  = `{"product_id":"empties","quantity":3,"price":-110}`
)

func cheeseLine(kilograms string) string {
	return `{"product_id":"cheese","quantity":` + kilograms + `,"measured":true,"price":2400}`
}

// newGrocery has the code TEN, and sells cheese for 18.00 a kilogram.
func newGrocery(t *testing.T) *world {
	w := newWorld(t, 1)
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10}}`)
	w.promotion("Cheese", `,"automatic":true,"sale":true`,
		`{"name":"Cheese","action":{"discount":{"type":"FIXED","fixed_amount":1800,"effect":"APPLY_TO_ITEMS","applicable_to":[{"object":"product","id":"cheese"}]}}}`)

	return w
}

func groceries(lines ...string) string {
	return `,"options":{"automatic_promotions":true},"order":{"source_id":"1","status":"PAID","items":[` + strings.Join(lines, ",") + `]}`
}

// sellGroceries records order 1.
func (w *world) sellGroceries(codes string, wantTotal int64, lines ...string) {
	w.t.Helper()

	same(w.t, "total_amount", w.redeemStack(codes, groceries(lines...)).Order.TotalAmount, wantTotal)
}

func TestPartsOfAMeasuredLineAreReturned(t *testing.T) {
	for _, policy := range []string{"KEEP", "RECOMPUTE"} {
		t.Run(policy, func(t *testing.T) {
			w := newGrocery(t)
			w.sellGroceries("TEN", 5400, cheeseLine("2.5"), twoBeers)

			returnOf := func(item string) string { return `{"policy":"` + policy + `","items":[` + item + `]}` }

			part := w.wantCashBack(returnOf(`{"line":0,"quantity":0.35}`), 567)
			same(t, "items", jsonOf(t, part.Items[0]), `{"line":0,"product_id":"cheese","amount":567,"measured":true,"quantity":0.35,"left_quantity":2.15}`)

			w.wantCashBack(returnOf(`{"line":0,"quantity":1}`), 1620)

			stored := w.order("1").Items[0]
			same(t, "quantities", fmt.Sprint(stored.Measure, " ", wire.Measure(stored.ReturnedQuantity.Value)), "2.5 1.35")

			for _, item := range []string{`{"line":0,"quantity":1.151}`, `{"line":0,"quantity":2}`, `{"line":1,"quantity":0.5}`} {
				_, err := w.tryRefund(w.c, returnOf(item))
				w.wants(err, wire.KeyInvalidRollbackParams)
			}

			w.wantCashBack(returnOf(`{"line":0}`), 1863)
			w.wantCancellation(1350)
		})
	}
}

func TestReweighedGoodsKeepAnEndedSale(t *testing.T) {
	w := newGrocery(t)
	w.sellGroceries("TEN", 4050, cheeseLine("2.5"))
	w.updateCampaign("Cheese", `{"expiration_date":"2001-01-01T00:00:00Z"}`)

	w.changes("1", `{"order":{"items":[`+cheeseLine("2.3")+`]}}`, "-324 0")
	w.changes("1", `{"order":{"items":[`+cheeseLine("2.45")+`]}}`, "243 0")
	w.changes("1", `{"order":{"items":[{"product_id":"cheese","quantity":2,"price":2400}]}}`, "-729 0")

	resent, err := w.changeOrder("1", `{"items":[{"product_id":"cheese","quantity":2,"price":2400}]}`)
	w.ok(err)
	same(t, "a resent order is a change", resent.DifferenceDue != nil, false)

	w.wantCashBack(`{"items":[{"line":0,"quantity":0.5}]}`, 810)
	w.changes("1", `{"order":`+jsonOf(t, w.order("1"))+`}`, "0 0")

	written, err := w.changeOrder("1", `{"items":[`+cheeseLine("1.25")+`]}`)
	w.ok(err)
	same(t, "refund_amount of the write", written.RefundAmount.Value, 405)

	w.wantCancellation(2025)
}

func TestStaleWriteIsMeasuredLikeItsOwnVersion(t *testing.T) {
	const (
		oneBeer    = `{"product_id":"beer","quantity":1,"price":750}`
		oneCheese  = `{"product_id":"cheese","quantity":1,"price":2400}`
		twoCheeses = `{"product_id":"cheese","quantity":2,"price":2400}`
	)

	for name, c := range map[string]struct {
		sold, resent []string
		edits        [][]string
		total, left  int64
	}{
		"its packs were removed": {
			sold:   []string{twoCheeses, cheeseLine("1.5")},
			edits:  [][]string{{cheeseLine("1.5")}},
			resent: []string{twoCheeses, cheeseLine("1.5")},
			total:  5670, left: 2430,
		},
		"its measure was removed": {
			sold:   []string{cheeseLine("2"), twoBeers},
			edits:  [][]string{{twoBeers}},
			resent: []string{twoCheeses, twoBeers},
			total:  4590, left: 1350,
		},
		"another version had packs": {
			sold:   []string{cheeseLine("2"), twoBeers},
			edits:  [][]string{{twoBeers}, {oneCheese, twoBeers}, {oneBeer}},
			resent: []string{twoCheeses, twoBeers},
			total:  4590, left: 675,
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newGrocery(t)
			w.sellGroceries("TEN", c.total, c.sold...)

			for _, lines := range c.edits {
				_, err := w.changeOrder("1", `{"items":[`+strings.Join(lines, ",")+`]}`)
				w.ok(err)
			}

			resent, err := w.changeOrder("1", `{"status":"FULFILLED","items":[`+strings.Join(c.resent, ",")+`]}`)
			w.ok(err)
			same(t, "a resent order is a change", resent.DifferenceDue != nil, false)

			w.wantCancellation(c.left)
		})
	}
}

// The shop lists each kilogram on its own line. None of them is the free piece.
func TestSplitMeasuredLineHasNoGift(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Product(`{"source_id":"cheese","price":2400}`)
	w.shop().Create("GIFT", `{"discount":{"type":"UNIT","unit_off":1,"unit_type":"cheese","effect":"ADD_NEW_ITEMS"}}`)
	w.sellGroceries("GIFT", 7200, cheeseLine("3"))

	kilogram := cheeseLine("1")

	resent, err := w.changeOrder("1", `{"status":"FULFILLED","items":[`+kilogram+`,`+kilogram+`,`+kilogram+`]}`)
	w.ok(err)
	same(t, "refund_amount", resent.RefundAmount.Value, 0)

	w.wantCancellation(7200)
}

func TestNegativeLinePaysForGoods(t *testing.T) {
	for _, policy := range []string{"KEEP", "RECOMPUTE"} {
		t.Run(policy, func(t *testing.T) {
			w := newGrocery(t)
			w.sellGroceries("TEN", 1020, twoBeers, empties)

			_, err := w.tryRefund(w.c, `{"items":[{"line":1}]}`)
			w.wants(err, wire.KeyInvalidRollbackParams)

			w.wantCashBack(`{"policy":"`+policy+`","items":[{"line":0}]}`, 675)

			last := w.wantCashBack(`{"policy":"`+policy+`","items":[{"line":0},{"line":1,"quantity":3}]}`, 345)
			same(t, "the notice names the deposit", strings.Contains(strings.Join(last.Notices, ""), "3.30"), true)

			w.wantCancellation(0)
		})
	}
}

// Three beers cost 13.50 after the code, and are returned one by one.
func TestReturnsNameWhatADepositPaid(t *testing.T) {
	type step struct{ cash, separately, soFar int64 }

	returnsByDeposit := map[int64][]step{
		1000: {{350, 100, 100}, {0, 450, 550}, {0, 450, 1000}},
		1200: {{150, 300, 300}, {0, 450, 750}, {0, 450, 1200}},
	}

	for _, policy := range []string{"KEEP", "RECOMPUTE"} {
		for deposit, steps := range returnsByDeposit {
			t.Run(fmt.Sprint(policy, deposit), func(t *testing.T) {
				w := newGrocery(t)
				w.sellGroceries("TEN", 1350-deposit, `{"product_id":"beer","quantity":3,"price":500}`, fmt.Sprintf(`{"product_id":"empties","price":%d}`, -deposit))

				for _, want := range steps {
					notice := strings.Join(w.wantCashBack(`{"policy":"`+policy+`","items":[{"line":0}]}`, want.cash).Notices, "")

					if !strings.HasPrefix(notice, "Refund "+wire.Money(want.separately, "USD")) || !strings.HasSuffix(notice, wire.Money(want.soFar, "USD")+".") {
						t.Errorf("notice = %q, want %d, and %d so far", notice, want.separately, want.soFar)
					}
				}
			})
		}
	}
}

func TestNegativeLineIsChanged(t *testing.T) {
	w := newGrocery(t)
	w.sellGroceries("TEN", 1350, twoBeers)

	w.changes("1", `{"order":{"items":[`+twoBeers+`,`+empties+`]}}`, "-330 0")
	w.changes("1", `{"order":{"items":[`+empties+`]}}`, wire.KeyInvalidAmount)
	w.changes("1", `{"order":{"items":[`+twoBeers+`]}}`, "330 0")
}

func TestCardAndNegativeLine(t *testing.T) {
	for codes, want := range map[string]int64{"CARD": 1170, "TEN CARD": 1020} {
		t.Run(codes, func(t *testing.T) {
			w := newGrocery(t)
			w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`)

			w.redeemStack(codes, `,"order":{"source_id":"1","status":"PAID","items":[`+twoBeers+`,`+empties+`]}`)
			same(t, "balance", w.spendable("CARD"), 5000-want)

			w.wantCashBack(`{"items":[{"line":0}]}`, 0)
			same(t, "balance after one beer", w.spendable("CARD"), 5000-want+(want+330)/2)

			w.wantCashBack(`{"items":[{"line":0}]}`, 0)
			same(t, "balance after both", w.spendable("CARD"), 5000)
		})
	}
}

func TestOrderBelowZeroIsRejected(t *testing.T) {
	w := newGrocery(t)

	_, err := w.tryStack("", "TEN", groceries(empties))
	w.wants(err, wire.KeyInvalidAmount)
	same(t, "the error names the cause", strings.Contains(err.Error(), "negative lines exceed"), true)

	_, err = w.putOrder(`{"source_id":"1","items":[` + empties + `]}`)
	w.wants(err, wire.KeyInvalidAmount)
}

func TestMinPriceHoldsAgainstEveryOffer(t *testing.T) {
	const boots = `{"product_id":"boot","quantity":1,"price":10000}`

	w := newGrocery(t)
	w.shop().Product(`{"source_id":"boot","price":10000,"min_price":5000}`)
	w.shop().SKU("boot", `{"source_id":"boot-xl","min_price":5900}`)
	w.shop().Create("TWENTY", `{"discount":{"type":"PERCENT","percent_off":20}}`)
	w.shop().Create("FREE", `{"discount":{"type":"UNIT","unit_off":1,"unit_type":"boot","effect":"ADD_MISSING_ITEMS"}}`)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":9000}}`)
	w.promotion("Boots", `,"automatic":true,"sale":true`,
		`{"name":"Boots","action":{"discount":{"type":"PERCENT","percent_off":40,"effect":"APPLY_TO_ITEMS","applicable_to":[{"object":"product","id":"boot"}]}}}`)

	for _, test := range []struct {
		codes, line string
		want        int64
	}{
		{"TWENTY", boots, 5000},
		{"TWENTY", `{"sku_id":"boot-xl","price":10000}`, 5900},
		{"TWENTY CARD", boots, 0},
	} {
		same(t, "total of "+test.line+" with "+test.codes, w.validateStack(test.codes, groceries(test.line)).Order.TotalAmount, test.want)
	}

	for _, line := range []string{boots, twoBeers} {
		same(t, "a free boot with "+line, w.validateStack("FREE", groceries(line)).Redeemables[0].Status == "APPLICABLE", false)
	}

	// A later request finds the line at its minimum price.
	w.sellGroceries("TWENTY", 5000, boots)

	_, err := w.tryStack("", "TEN", `,"order":{"source_id":"1","items":[`+boots+`]}`)
	if err == nil || !strings.Contains(fmt.Sprint(jsonOf(t, err)), "minimum price") {
		t.Errorf("a further code: error = %v, want one about the minimum price", err)
	}

	same(t, "min_price after null", w.shop().Product(`{"source_id":"boot","min_price":null}`).MinPrice.Set, false)
	w.wantCashBack(`{"policy":"RECOMPUTE","items":[{"line":0}]}`, 5000)
}

func TestSaleKeepsItsMinPrice(t *testing.T) {
	for name, test := range map[string]struct {
		atSale, later string
		total         int64
	}{
		"removed": {"3800", "null", 4800},
		"added":   {"null", "3800", 3000},
	} {
		t.Run(name, func(t *testing.T) {
			w := newGrocery(t)
			w.shop().Create("HALF", `{"discount":{"type":"PERCENT","percent_off":50}}`)
			w.shop().Product(`{"source_id":"rum","min_price":` + test.atSale + `}`)
			w.sellGroceries("HALF", test.total, goodsLine("rum", 1, 4000), goodsLine("bread", 4, 500))
			w.shop().Product(`{"source_id":"rum","min_price":` + test.later + `}`)

			w.changes("1", `{"order":{"items":[`+goodsLine("rum", 1, 4000)+`,`+goodsLine("bread", 3, 500)+`]}}`, "-250 0")
			w.wantCashBack(`{"policy":"RECOMPUTE","items":[{"line":1}]}`, 250)
		})
	}
}

func TestPercentageFollowsALapsedSale(t *testing.T) {
	w := newGrocery(t)

	cart := strings.Replace(groceries(cheeseLine("2.5"), twoBeers), `"status":"PAID",`, "", 1)
	token := w.validateStack("TEN", cart+`,"session":{"key":"cart","paying":true}`).QuoteToken
	w.updateCampaign("Cheese", `{"expiration_date":"2001-01-01T00:00:00Z"}`)

	var sale wire.RedeemResponse
	w.ok(w.redemption.Redeem(t.Context(), w.shop().Keyed("payment"), &wire.RedeemRequest{QuoteToken: token}, &sale))
	same(t, "amounts beyond a limit", len(sale.BeyondLimit), 1)

	w.wantCashBack(`{"policy":"RECOMPUTE","items":[{"line":1}]}`, 675)
	w.wantCashBack(`{"policy":"RECOMPUTE","items":[{"line":0,"quantity":0.5}]}`, 810)
	w.changes("1", `{"order":{"items":[`+cheeseLine("0.5")+`]}}`, "-3105 0")
	w.changes("1", `{"order":{"items":[`+cheeseLine("0.25")+`]}}`, "-405 0")
}

func TestGrocerLinesWaitForTheirFormat(t *testing.T) {
	w := newWorld(t, 1, func(cfg *Config) { nodeConfig(cfg).Supports = feature.GrocerLines.Format() - 1 })
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10}}`)

	for _, line := range []string{cheeseLine("0.35"), twoBeers + "," + empties} {
		_, err := w.tryStack("", "TEN", `,"order":{"items":[`+line+`]}`)
		w.wants(err, wire.KeyUnavailable)

		_, err = w.putOrder(`{"source_id":"1","items":[` + line + `]}`)
		w.wants(err, wire.KeyUnavailable)
	}
}
