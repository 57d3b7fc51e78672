package httpapi

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// listShop has products of 10.00, two stores, and a marketer whose price lists need approval.
type listShop struct{ recommendedShop }

func startListShop(t *testing.T) listShop {
	t.Helper()

	s := listShop{recommendedShop{startTeam(t, `{"campaigns":true}`)}}

	for _, product := range listedProducts() {
		s.admin(post, "/v1/products", `{"source_id":"`+product+`","price":1000}`)
	}

	for _, store := range []string{"north", "south"} {
		s.admin(post, "/v1/branches", `{"source_id":"`+store+`","name":"`+store+`"}`)
	}

	key := s.admin(post, "/v1/keys", `{"role":"SHOP"}`)
	s.sessions["SHOP"] = key["app_id"] + " " + key["app_token"]

	return s
}

func listedProducts() []string { return []string{"TEA", "MUG", "CAP"} }

func (s listShop) request(file string) string {
	s.t.Helper()

	return s.asks("ivo", post, importPlanPath, file)
}

// approve returns the job.
func (s listShop) approve(request string) string {
	s.t.Helper()

	return s.has(s.call("olga", post, request+"/release", ""), jsonFields{"status": "done"})["result_id"]
}

func (s listShop) apply(files ...string) (lastJob string) {
	s.t.Helper()

	for _, file := range files {
		lastJob = s.approve(s.request(file))
	}

	return lastJob
}

func undoPath(job string) string { return "/v1/promotion-plans/" + job + "/undo" }

// prices returns what each of listedProducts costs in one cart. day and store may be empty.
func (s listShop) prices(day, store string) (prices []string) {
	s.t.Helper()

	var header []string
	if store != "" {
		header = []string{"X-Scrip-Branch", store}
	}

	if day != "" {
		day = `"dry":true,"now":"` + day + `T12:00:00Z",`
	}

	const cart = `"options":{"automatic_promotions":true},"order":{"items":[{"source_id":"TEA"},{"source_id":"MUG"},{"source_id":"CAP"}]}`

	quote := s.call("first", post, "/v1/validations", "{"+day+cart+"}", header...)

	for i := range listedProducts() {
		prices = append(prices, quote[fmt.Sprintf("order.items.%d.subtotal_amount", i)])
	}

	return prices
}

func (s listShop) wantTea(want int) {
	s.t.Helper()

	if got := s.prices("", "")[0]; got != strconv.Itoa(want) {
		s.t.Errorf("tea = %s, want %d", got, want)
	}
}

const salePrices = "SKU,Sale price,Start date\n"

func TestListsThatWaitTogetherTakeEffectInOrderOfUpload(t *testing.T) {
	for name, test := range map[string]struct {
		running, older, newer string
		newerFirst            bool
		want                  int
	}{
		"later start":                      {"", "TEA,6.00,2020-01-01", "TEA,8.00,2020-01-08", false, 800},
		"later start, approved first":      {"", "TEA,6.00,2020-01-01", "TEA,8.00,2020-01-08", true, 800},
		"later start after a running list": {"TEA,5.00,2019-01-01", "TEA,6.00,2020-01-01", "TEA,8.00,2020-01-08", false, 800},
		"correction":                       {"", "TEA,3.00,", "TEA,8.00,", false, 800},
		"correction, approved first":       {"", "TEA,3.00,", "TEA,8.00,", true, 800},
		"correction of an update":          {"TEA,6.00,", "TEA,3.00,", "TEA,8.00,", false, 800},
		"correction to the running price":  {"TEA,6.00,", "TEA,3.00,", "TEA,6.00,", false, 600},
		"correction to the regular price":  {"", "TEA,3.00,", "TEA,,\nMUG,8.00,", false, 1000},
	} {
		t.Run(name, func(t *testing.T) {
			s := startListShop(t)

			if test.running != "" {
				s.apply(salePrices + test.running)
			}

			first, second := s.request(salePrices+test.older), s.request(salePrices+test.newer)
			if retry := s.request(salePrices + test.newer); retry != second {
				t.Errorf("a retry created %s, want %s", retry, second)
			}

			if test.newerFirst {
				first, second = second, first
			}

			s.approve(first)
			s.approve(second)
			s.wantTea(test.want)
		})
	}
}

func TestUndoOfAPriceListNeedsApprovalOnlyIfAPriceFalls(t *testing.T) {
	s := startListShop(t)

	typo := s.apply(salePrices+"TEA,6.00,2020-01-01", salePrices+"TEA,1.00,2020-01-08")
	undone := s.field(s.want(202, "ivo", post, undoPath(typo), ""), "async_action_id")
	s.wantTea(600)

	s.team.has(s.want(403, "ivo", post, undoPath(undone), ""), wire.KeyReleaseRequired)

	raised := s.apply(salePrices + "TEA,8.00,2020-01-15")
	s.approve(s.asks("ivo", post, undoPath(raised), ""))
	s.wantTea(600)
}

func TestRestoringAStorewideRowNeedsApprovalWithoutACatalog(t *testing.T) {
	s := listShop{recommendedShop{startTeam(t, `{"campaigns":true}`)}}
	s.apply("Products,Discount %\n*,30\n")

	ended := s.field(s.want(202, "ivo", post, "/v1/promotion-plans/bulk/matching", `{"action":"end","all":true}`), "async_action_id")
	s.team.has(s.want(403, "ivo", post, undoPath(ended), ""), wire.KeyReleaseRequired)
}

func TestRowsOfTwoListsNeverStack(t *testing.T) {
	s := startListShop(t)

	// Each list names other products than its predecessor, which therefore keeps running.
	s.apply("SKU,Discount %\nTEA,30\n", "SKU,Sale price\nTEA|MUG,8.00\n", "SKU,Discount %\nMUG,10\n")

	if got := strings.Join(s.prices("", ""), " "); got != "800 900 1000" {
		t.Errorf("cart = %s, want 800 900 1000", got)
	}

	s.post("/v1/prices", `{"order":{"items":[{"source_id":"TEA"},{"source_id":"MUG"}]}}`, jsonFields{"data.0.sale_price": "800", "data.1.sale_price": "1000"})
}

func TestCorrectionSurvivesTheUndoOfItsMistake(t *testing.T) {
	s := startListShop(t)

	mistake := s.apply(salePrices + "TEA,1.00,\nMUG,8.00,")
	correction := s.request(salePrices + "TEA,7.00,\nMUG,8.00,")

	s.want(202, "ivo", post, undoPath(mistake), "")
	s.approve(correction)

	if got := strings.Join(s.prices("", ""), " "); got != "700 800 1000" {
		t.Errorf("cart = %s, want 700 800 1000", got)
	}
}

func TestUndoNeedsApprovalIfAPriceMayFall(t *testing.T) {
	s := startListShop(t)
	s.admin(post, "/v1/products", `{"source_id":"RUG"}`)

	withoutCatalogPrice := s.apply("SKU,Sale price\nRUG,60.00\n", "SKU,Discount %\nRUG,50\n")
	s.team.has(s.want(403, "ivo", post, undoPath(withoutCatalogPrice), ""), wire.KeyReleaseRequired)

	// Units outside the set have the older price already.
	multibuy := s.apply("SKU,Sale price\nTEA,6.00\n", "SKU,type,value,quantity\nTEA,bundle_price,15.00,3\n")
	s.want(202, "ivo", post, undoPath(multibuy), "")
}

func TestRepeatedChangeKeepsThePricesOfTwoLists(t *testing.T) {
	const change = `{"options":{"automatic_promotions":true},"order":{"items":[{"source_id":"TEA","quantity":%d}]}}`

	for name, newer := range map[string]string{"overruled": "SKU,Sale price\nTEA|MUG,8.00\n", "postponed": "SKU,Sale price,To\nTEA,8.00,2090-01-01\n"} {
		t.Run(name, func(t *testing.T) {
			s := startListShop(t)

			s.apply("SKU,Sale price\nTEA,6.00\n")
			s.post("/v1/redemptions", `{"options":{"automatic_promotions":true},
				"order":{"source_id":"o","status":"PAID","items":[{"source_id":"TEA","quantity":3}]}}`, jsonFields{"order.total_amount": "1800"})
			s.apply(newer)

			for i, step := range []struct{ quantity, due int }{{4, 800}, {4, 0}, {5, 800}, {3, -1600}} {
				want := jsonFields{"difference_due": strconv.Itoa(step.due)}
				s.post("/v1/orders/o/changes", fmt.Sprintf(change, step.quantity), want, "Idempotency-Key", fmt.Sprint("change-", i))
			}
		})
	}
}

func TestOverruledRowStaysOffItsUnitsAfterItsEnd(t *testing.T) {
	const tea, mug, hat = `{"source_id":"TEA"}`, `{"source_id":"MUG"}`, `{"source_id":"CAP"}`

	s := startListShop(t)
	s.apply("Products,Discount %\n*,50\n", "SKU,Sale price,To\nTEA,8.00,2090-01-01\nMUG,,")

	s.post("/v1/redemptions", `{"options":{"automatic_promotions":true},
		"order":{"source_id":"o","status":"PAID","items":[`+mug+","+tea+","+hat+`]}}`, jsonFields{"order.total_amount": "2300"})
	s.want(202, "ivo", post, "/v1/promotion-plans/bulk/matching", `{"action":"end","all":true}`)

	s.refunds(`{"dry":true,"policy":"RECOMPUTE","items":[{"source_id":"MUG"}]}`, 1000)
	s.refunds(`{"dry":true,"policy":"RECOMPUTE","items":[{"source_id":"CAP"}]}`, 500)
	s.changes(mug+","+tea+`,{"source_id":"MUG"}`, 500)
	s.changes(mug+","+tea, -1000)
}

func TestOverruledRowStaysOffItsUnitsAfterTheSale(t *testing.T) {
	const (
		tea, mug, hat = `{"source_id":"TEA"}`, `{"source_id":"MUG"}`, `{"source_id":"CAP"}`
		code          = `{"discount":{"type":"AMOUNT","amount_off":100,"effect":"APPLY_TO_ITEMS_BY_QUANTITY","applicable_to":[{"source_id":"TEA"}]}}`
	)

	for name, after := range map[string]func(s listShop){
		"return":   func(s listShop) { s.refunds(`{"policy":"RECOMPUTE","items":[{"source_id":"CAP"}]}`, 500) },
		"removal":  func(s listShop) { s.changes(tea+","+mug, -500) },
		"addition": func(s listShop) { s.changes(`{"source_id":"TEA","quantity":2},`+mug+","+hat, 700) },
		"blank":    func(s listShop) { s.changes(tea+`,{"source_id":"MUG","quantity":2},`+hat, 1000) },
	} {
		t.Run(name, func(t *testing.T) {
			s := startListShop(t)
			s.admin(post, "/v1/vouchers/ONE", code)

			s.apply("Products,Discount %\n*,50\n", "SKU,Sale price\nTEA,4.00\n", "SKU,Sale price,To\nTEA,8.00,2090-01-01\nMUG,,")

			s.post("/v1/redemptions", `{"options":{"automatic_promotions":true},"redeemables":[{"object":"voucher","id":"ONE"}],
				"order":{"source_id":"o","status":"PAID","items":[`+tea+","+mug+","+hat+`]}}`, jsonFields{"order.total_amount": "2200"})
			after(s)
		})
	}
}

func TestOverruledRowStaysOffItsUnitsAfterARollback(t *testing.T) {
	const tea, hat = `{"source_id":"TEA"}`, `{"source_id":"CAP"}`

	s := startListShop(t)
	s.apply("Products,Discount %\n*,50\n", "SKU,Sale price,To\nTEA,8.00,2090-01-01")

	sale := s.post("/v1/redemptions", `{"options":{"automatic_promotions":true},
		"order":{"source_id":"o","status":"PAID","items":[`+tea+","+hat+`]}}`, jsonFields{"order.total_amount": "1300"})
	s.post("/v1/redemptions/"+sale["redemptions.0.id"]+"/rollback", `{}`, jsonFields{"result": "SUCCESS"})

	s.changes(tea+","+hat, 200)
	s.changes(tea, -500)
}

func TestOverruledMultibuyKeepsItsSetsInAChange(t *testing.T) {
	lines := func(teas, mugs int) string {
		return fmt.Sprintf(`{"source_id":"TEA","quantity":%d},{"source_id":"MUG","quantity":%d}`, teas, mugs)
	}

	sell := func(t *testing.T) (listShop, jsonFields) {
		s := startListShop(t)
		s.apply("SKU,type,value,quantity\nTEA|MUG,bundle_price,12.00,2\n", "SKU,Discount %,To\nTEA,30,2090-01-01")

		return s, s.post("/v1/redemptions", `{"options":{"automatic_promotions":true},
			"order":{"source_id":"o","status":"PAID","items":[`+lines(2, 3)+`]}}`, jsonFields{"order.total_amount": "3600"})
	}

	t.Run("a unit outside the set stays", func(t *testing.T) {
		s, _ := sell(t)
		s.changes(lines(2, 1), -1200)
	})

	t.Run("the newer row is rolled back", func(t *testing.T) {
		s, sale := sell(t)
		s.post("/v1/redemptions/"+sale["redemptions.1.id"]+"/rollback", `{}`, jsonFields{"result": "SUCCESS"})

		// The teas cost 20.00 and form no set.
		s.changes(lines(2, 1), -600)
	})

	for mugs, paid := range map[int]int{2: 2600, 3: 3500} {
		t.Run(fmt.Sprint("an older row takes the last of ", mugs, " mugs"), func(t *testing.T) {
			s := startListShop(t)
			s.apply("SKU,Discount %\nMUG,10\n", "SKU,type,value,quantity\nTEA|MUG,bundle_price,12.00,2\n", "SKU,Discount %,To\nTEA,30,2090-01-01")

			sale := s.post("/v1/redemptions", `{"options":{"automatic_promotions":true},
				"order":{"source_id":"o","status":"PAID","items":[`+lines(2, mugs)+`]}}`, jsonFields{"order.total_amount": strconv.Itoa(paid)})

			teaRow := sale[fmt.Sprint("redemptions.", mugs-1, ".id")]
			s.post("/v1/redemptions/"+teaRow+"/rollback", `{}`, jsonFields{"result": "SUCCESS"})

			// The tea is closed to the multibuy, so the two form no set.
			s.changes(lines(1, 1), 1900-paid)
		})
	}
}

func TestGoodsThatStayFallToTheListsOfTheirSale(t *testing.T) {
	const multibuy = "SKU,type,value,quantity\n%s,bundle_price,%s,%d\n"

	lines := func(counts [3]int) string {
		var items []string

		for i, sku := range []string{"TEA", "MUG", "CAP"} {
			if counts[i] > 0 {
				items = append(items, fmt.Sprintf(`{"source_id":%q,"quantity":%d}`, sku, counts[i]))
			}
		}

		return strings.Join(items, ",")
	}

	for name, c := range map[string]struct {
		lists      []string
		sold, kept [3]int
		paid, cost int
	}{
		"a unit that leaves a set gets the next list's price": {
			lists: []string{"SKU,Discount %\nTEA|MUG,50\n", "SKU,Discount %,To\nTEA,10,2090-01-01\n", fmt.Sprintf(multibuy, "TEA", "18.00", 2)},
			sold:  [3]int{2, 3, 0}, paid: 3300,
			kept: [3]int{1, 1, 0}, cost: 1400,
		},
		"a row that is overruled elsewhere takes such a unit": {
			lists: []string{"SKU,Discount %\nTEA|MUG,10\n", "SKU,Sale price,To\nMUG,8.00,2090-01-01\n", fmt.Sprintf(multibuy, "TEA", "12.00", 2)},
			sold:  [3]int{2, 1, 0}, paid: 2000,
			kept: [3]int{1, 1, 0}, cost: 1700,
		},
		"a set moves to a line that was never overruled": {
			lists: []string{fmt.Sprintf(multibuy, "TEA|MUG|CAP", "12.00", 3), "SKU,Sale price,To\nMUG,4.00,2090-01-01\n"},
			sold:  [3]int{3, 3, 1}, paid: 3400,
			kept: [3]int{2, 0, 1}, cost: 1200,
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := startListShop(t)
			s.apply(c.lists...)

			s.post("/v1/redemptions", `{"options":{"automatic_promotions":true},"order":{"source_id":"o","status":"PAID","items":[`+lines(c.sold)+`]}}`,
				jsonFields{"order.total_amount": strconv.Itoa(c.paid)})

			// The terms must survive a change that keeps everything.
			s.changes(lines(c.sold), 0)
			s.changes(lines(c.kept), c.cost-c.paid)
		})
	}
}
