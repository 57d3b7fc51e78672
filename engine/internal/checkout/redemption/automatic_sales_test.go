package redemption_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

const onSale = `"sale":true`

func exceptSaleItems(discount string) string {
	return strings.TrimSuffix(discount, "}") + `,"exclude_sale_items":true}`
}

func bagWith(product string) string {
	return `{"type":"UNIT","unit_off":1,"unit_type":"bag","effect":"ADD_MISSING_ITEMS","buy":{"quantity":1,"of":` + targetList(product) + `}}`
}

// newShoeShop sells shoes and laces at 30% off.
func newShoeShop(t *testing.T) (termsShop, *wire.PromotionTier) {
	s := newTermsShop(t)
	s.Product(`{"source_id":"bag","name":"Bag","price":4000}`)

	return s, s.promotion("shoes", percentOffItems(30, "shoe lace"), onSale)
}

func TestSalesPrecedeOtherOffers(t *testing.T) {
	t.Parallel()

	const threeForTwo = `{"type":"PERCENT","percent_off":100,"bundle":[{"quantity":2,"full_price":true},{"quantity":1}]}`

	s, _ := newShoeShop(t)

	for _, tc := range []struct {
		name, promotion, code  string
		minimum                int
		cart, returned         string
		total, keep, recompute int64
	}{
		{"multibuy", threeForTwo, "", 0, "3*shoe@10000", "shoe", 14000, 4667, 0},
		{"gift", bagWith("shoe"), "", 0, "1*shoe@10000", "shoe", 7000, 7000, 3000},
		{"excluding code", "", exceptSaleItems(percentOffOrder(10)), 0, "1*shoe@10000 1*cap@2000", "cap", 8800, 1800, 1800},
		{"minimum", amountOffOrder(1000), "", 10000, "1*shoe@10000", "shoe", 7000, 7000, 7000},
		{"rounding", "", "", 0, "10*lace@95", "lace", 660, 66, 66},

		{"never free", "", "", 0, "10*lace@1", "lace", 10, 1, 1},
		{"minimum after a return", amountOffOrder(1000), "", 10000, "2*shoe@10000", "shoe", 13000, 6500, 6000},
		{"item promotion", percentOffItems(10, "shoe"), "", 0, "2*shoe@10000", "shoe", 12600, 6300, 6300},
		{"cheapest at sale prices", cheapestFreeOf(2), "", 0, "1*shoe@10000 1*coat@8000", "coat", 8000, 4267, 1000},
		{"excluding bundle", exceptSaleItems(threeForTwo), "", 0, "1*shoe@10000 2*cap@2000", "cap", 11000, 2000, 2000},
		{"excluding buy", exceptSaleItems(cheapestFreeOf(2)), "", 0, "1*shoe@10000 2*cap@2000", "cap", 9000, 1000, 0},
		{"excluding gift", exceptSaleItems(bagWith("shoe")), "", 0, "1*shoe@10000", "shoe", 7000, 7000, 7000},
	} {
		t.Log(tc.name)

		request := []string{automatically}
		if tc.code != "" {
			request = append(request, withCodes(s.offer(tc.code)))
		}

		if tc.promotion != "" {
			s.promotion(tc.name, tc.promotion, s.minimum(tc.minimum))
		}

		s.price(tc.total, append(request, orderOf("cart", tc.cart))...)
		s.takeBack(tc.keep, s.sell(tc.total, append(request, orderOf(s.newName(), tc.cart))...), tc.returned, wire.PolicyKeep)
		s.takeBack(tc.recompute, s.sell(tc.total, append(request, orderOf(s.newName(), tc.cart))...), tc.returned, wire.PolicyRecompute)

		if tc.promotion != "" {
			s.disable(tc.name)
		}
	}
}

func TestGiftThatASaleItemDoesNotEarnIsAPurchase(t *testing.T) {
	t.Parallel()

	s, _ := newShoeShop(t)
	bagPerItem := strings.Replace(bagWith("shoe boot"), `"quantity":1`, `"quantity":1,"repeat":5`, 1)
	codes := withCodes(s.offer(exceptSaleItems(bagPerItem)), s.offer(amountOffOrder(1000), s.minimum(21000)))

	// Only the boot earns a bag, so the purchase is 70.00 + 100.00 + 40.00.
	s.price(20000, automatically, codes, orderOf("o", "1*shoe@10000 1*boot@10000 2*bag@4000"))
}

func TestExclusiveOfferSparesSaleItems(t *testing.T) {
	const lines = "1*shoe@10000 2*coat@6000"

	s, _ := newShoeShop(t)
	s.setStacking(catalog.StackingPatch{ExclusiveCategories: catalog.Set([]string{"vip"})})
	s.promotion("coats", percentOffItems(10, "coat"))

	for _, exclusive := range []string{`"exclusive":true`, `"category":"vip"`} {
		discount, name := exceptSaleItems(percentOffOrder(40)), s.newName()

		sold := s.sell(14200, automatically, withCodes(s.offer(discount, exclusive)), orderOf(s.newName(), lines))
		s.wantRefunds(sold, "shoe", 7000, 7000)

		s.promotion(name, discount, exclusive)
		s.price(7000, automatically, orderOf(name, "1*shoe@10000"))

		quote := s.price(14200, automatically, orderOf(name, lines))
		s.wantRefunds(s.sell(14200, reportOf(quote.Order), orderOf(name, lines)), "coat", 3600, 3600)

		changed, err := s.changeOrder(name, automatically, orderOf(name, "2*shoe@10000 2*coat@6000"))
		s.OK(err)
		s.wantOffers(changed.Order, "shoes:6000 "+name+":4800")
		s.disable(name)
	}
}

func TestRulesSeeSalePrices(t *testing.T) {
	t.Parallel()

	s, _ := newShoeShop(t)
	cart := orderOf("o", "2*shoe@10000")

	for _, condition := range []string{
		`{"name":"order.amount","conditions":{"$is":[14000]}}`,
		`{"name":"order.initial_amount","conditions":{"$is":[14000]}}`,
		`{"name":"order.items.price_any","conditions":{"$is":[7000]}}`,
	} {
		name, rule := s.newName(), s.rule(condition)

		code := s.offer(amountOffOrder(100), rule)
		s.price(13900, automatically, cart, withCodes(code))

		s.promotion(name, amountOffOrder(100), rule)
		s.price(13900, automatically, cart)
		s.disable(name)
	}

	s.promotion("pairs", percentOffItems(10, "shoe"), s.minimum(15000))

	near := s.price(14000, cart, `"options":{"automatic_promotions":true,"near_misses":true}`).Near
	if len(near) != 1 || near[0].MissingAmount != 1000 {
		t.Errorf("near misses = %+v, want 1000 more", near)
	}
}

func TestSalesAndStackingRules(t *testing.T) {
	t.Parallel()

	s, _ := newShoeShop(t)
	s.setStacking(catalog.StackingPatch{Applicable: catalog.Set[int64](1)})

	cart := orderOf("o", "1*shoe@10000 1*cap@2000")
	tenth, fifth := s.offer(percentOffOrder(10)), s.offer(exceptSaleItems(percentOffOrder(20)))
	smaller, larger := s.offer(percentOffOrder(30), `"exclusive":true`), s.offer(percentOffOrder(40), `"exclusive":true`, s.minimum(12000))

	s.wantOffers(s.price(8100, automatically, cart, withCodes(fifth, tenth)).Order, "shoes:3000 code:900")
	s.wantOffers(s.price(8100, automatically, cart, withCodes(smaller, tenth)).Order, "shoes:3000 code:900")
	s.wantOffers(s.price(7200, automatically, cart, withCodes(tenth, larger)).Order, "code:4800")

	s.promotion("alone", percentOffOrder(30), `"exclusive":true`, s.minimum(12000))
	s.wantOffers(s.price(8400, automatically, cart).Order, "alone:3600")
	s.wantOffers(s.price(8100, automatically, cart, withCodes(tenth)).Order, "shoes:3000 code:900")
	s.disable("alone")

	s.sell(9000, automatically, cart)
	s.sell(8600, cart, withCodes(fifth))
}

func TestNamedSalesApplyFirstAndOnce(t *testing.T) {
	t.Parallel()

	s, shoes := newShoeShop(t)
	other := s.promotion("other", percentOffItems(10, "lace"), onSale)
	code := s.offer(exceptSaleItems(percentOffOrder(10)))
	tier := func(id string) string { return `{"object":"promotion_tier","id":"` + id + `"}` }

	named := fmt.Sprintf(`"redeemables":[{"object":"voucher","id":%q},%s,%s]`, code, tier(shoes.ID), tier(other.ID))
	s.sell(660+1800, orderOf("all", "10*lace@95 1*cap@2000"), named)

	s.takeBack(66, s.sell(660, orderOf("one", "10*lace@95"), `"redeemables":[`+tier(shoes.ID)+`]`), "lace", wire.PolicyRecompute)
}

func TestSaleLimits(t *testing.T) {
	t.Parallel()

	s, _ := newShoeShop(t)
	s.promotion("few", percentOffItems(20, "shoe cap"), onSale, campaignLimit("units", 2))
	code := withCodes(s.offer(exceptSaleItems(percentOffOrder(10))))

	s.wantOffers(s.sell(19000, automatically, code, orderOf("o", "2*shoe@10000 3*cap@2000")).Order, "few:800 shoes:6000 code:200")
	s.wantUsed("few", 2)

	// The second tier finds the shared budget spent, so its list price counts toward the minimum.
	s.promotion("shared", percentOffItems(50, "hat"), onSale, campaignLimit("discount_amount", 1500))
	s.addTier("shared", "belts", percentOffItems(50, "belt"))
	s.promotion("spend", amountOffOrder(100), s.minimum(3000))

	s.wantOffers(s.sell(2900, automatically, orderOf("other", "1*hat@2000 1*belt@2000")).Order, "shared:1000 spend:100")
	s.wantUsed("shared", 1000)
}

func TestReportedSalesMatchTheirQuote(t *testing.T) {
	t.Parallel()

	s := newTermsShop(t)
	s.promotion("first shoe", percentOffItems(50, "shoe"), onSale, campaignLimit("units", 1))
	s.promotion("second shoe", percentOffItems(30, "shoe"), onSale, campaignLimit("units", 1))
	s.promotion("other shoes", exceptSaleItems(percentOffItems(10, "shoe")))

	cart := orderOf("o", "4*shoe@10000")
	sold := s.sell(30000, reportOf(s.price(30000, automatically, cart).Order), cart)

	s.takeBack(9000, sold, "shoe", wire.PolicyRecompute)
}

func TestQuoteFixesSalePrices(t *testing.T) {
	t.Parallel()

	s, _ := newShoeShop(t)
	s.promotion("spend", amountOffOrder(1000), s.minimum(10000))
	request := []string{automatically, orderOf("o", "2*shoe@10000"), payingSession}

	s.price(13000, request...)
	s.editPromotion("shoes", `"sale":false`)
	s.reopen()

	sale := s.sell(13000, request...)
	if !sale.Order.Offers[0].Sale || sale.Order.Offers[1].Sale {
		t.Errorf("offers = %+v, want only the first to be a sale", sale.Order.Offers)
	}

	s.takeBack(6000, sale, "shoe", wire.PolicyRecompute)
}

func TestRepricingWithSales(t *testing.T) {
	t.Parallel()

	multibuy := func(s termsShop) { s.promotion("multibuy", cheapestFreeOf(3)) }
	tenth := func(s termsShop) { s.promotion("tenth", exceptSaleItems(percentOffOrder(10))) }
	stacked := func(s termsShop) { s.promotion("stacked", percentOffItems(10, "shoe")) }
	caps := func(s termsShop) { s.addTier("shoes", "caps", percentOffItems(50, "cap")) }
	exclusive := func(s termsShop) {
		tenth(s)
		s.promotion("alone", percentOffOrder(40), `"exclusive":true`, s.minimum(20000))
	}

	for _, tc := range []struct {
		name        string
		offers      func(termsShop)
		cart, steps string
		want        string
	}{
		{"multibuy", multibuy, "3*shoe@10000", "unmark shoes; change 4*shoe@10000; RECOMPUTE shoe", "7000 -7000"},
		{"ended", tenth, "1*shoe@10000 1*cap@2000", "end shoes; change 2*shoe@10000 1*cap@2000; RECOMPUTE cap", "9000 -1800"},
		{"stacked and ended", stacked, "2*shoe@10000", "end shoes; end stacked; change; change 1*shoe@10000", "0 -6300"},
		{"marked later", stacked, "2*shoe@10000", "mark stacked; select 3*shoe@10000", "6300"},
		{"started later", tenth, "1*cap@2000 1*hat@1000", "halve cap; mark half; select 2*cap@2000 1*hat@1000; RECOMPUTE hat", "1000 -900"},
		{"two tiers", caps, "1*shoe@10000 2*cap@2000", "change 2*cap@2000; change 1*shoe@10000 2*cap@2000; RECOMPUTE cap", "-7000 7000 -1000"},
		{"second tier joins", caps, "1*shoe@10000", "select 1*shoe@10000 1*cap@2000; change", "1000 0"},
		{"exclusive offer lapses", exclusive, "2*shoe@10000", "unmark shoes; change 1*shoe@10000", "-5000"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			s, _ := newShoeShop(t)
			tc.offers(s)
			s.wantDueAfter(tc.cart, tc.steps, tc.want)
		})
	}
}

func TestExplainSales(t *testing.T) {
	t.Parallel()

	s, shoes := newShoeShop(t)
	s.promotion("smaller", percentOffItems(20, "shoe"), onSale)
	s.promotion("stacked", percentOffItems(10, "shoe"))
	s.promotion("excluding", exceptSaleItems(percentOffItems(50, "shoe")))

	out, err := s.Redemption.Explain(s.Context(), s.Call, s.cartRequest(automatically, orderOf("o", "1*shoe@10000")))
	s.OK(err)

	var results []string
	for _, p := range out.Promotions {
		results = append(results, fmt.Sprint(p.Name, ":", p.Amount, p.Reason, p.LostTo))
	}

	want := "shoes:3000[] smaller:0outbid[" + shoes.ID + "] stacked:700[] excluding:0no_effect[]"
	if got := strings.Join(results, " "); got != want {
		t.Errorf("promotions = %s, want %s", got, want)
	}
}

func TestQualificationsStartFromSalePrices(t *testing.T) {
	t.Parallel()

	s, _ := newShoeShop(t)
	s.promotion("spend", amountOffOrder(1000), s.minimum(10000))
	s.promotion("tenth", exceptSaleItems(percentOffOrder(10)))
	s.promotion("alone", percentOffOrder(50), `"exclusive":true`)

	out, err := s.Qualification.Qualify(s.Context(), s.Call, &wire.QualificationRequest{Cart: *s.cartRequest(orderOf("o", "1*shoe@10000 1*cap@2000"))})
	s.OK(err)

	var results []string
	for _, offer := range out.Redeemables.Data {
		results = append(results, fmt.Sprintf("%s:%d/%d", offer.Name, offer.Order.TotalAppliedDiscountAmount, offer.Order.TotalAmount))
	}

	if got, want := strings.Join(results, " "), "alone:6000/6000 shoes:3000/9000 tenth:200/8800"; got != want {
		t.Errorf("offers = %s, want %s", got, want)
	}

	if len(out.Near) != 1 || out.Near[0].MissingAmount != 1000 {
		t.Errorf("near misses = %+v, want 1000 more", out.Near)
	}
}
