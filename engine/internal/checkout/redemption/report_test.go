package redemption_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

const oneFreeOfThree = `{"type":"PERCENT","percent_off":100,"bundle":[{"quantity":2,"full_price":true},{"quantity":1}]}`

// tierGiving returns the redeemable of a tier with its share of each line.
func tierGiving(tier *wire.PromotionTier, shares ...int) string {
	total := 0
	for _, share := range shares {
		total += share
	}

	items := strings.ReplaceAll(fmt.Sprint(shares), " ", ",")

	return fmt.Sprintf(`{"object":"promotion_tier","id":%q,"given":{"amount":%d,"items":%s}}`, tier.ID, total, items)
}

func soldWith(redeemables ...string) string {
	return `"sold":true,"redeemables":[` + strings.Join(redeemables, ",") + `]`
}

// report records order "o", none of which may be over a limit.
func (s storefront) report(lines string, redeemables ...string) *wire.RedeemResponse {
	s.Helper()

	out, err := s.checkout(soldWith(redeemables...), orderOf("o", lines), payingSession)
	s.OK(err)

	if len(out.BeyondLimit) > 0 {
		s.Fatalf("%d is over the limit: %s", out.BeyondLimit[0].Amount, out.BeyondLimit[0].Key)
	}

	return out
}

// withAndWithoutQuote runs a test whose quote function reserves a cart, and one where it only prices it.
func withAndWithoutQuote(t *testing.T, test func(s termsShop, quote func(total int64, lines string))) {
	for name, session := range map[string][]string{"quoted": {payingSession}, "unquoted": nil} {
		t.Run(name, func(t *testing.T) {
			s := newTermsShop(t)

			test(s, func(total int64, lines string) {
				s.price(total, append(session, automatically, orderOf("o", lines))...)
			})
		})
	}
}

func TestReportCountsDiscountedUnits(t *testing.T) {
	t.Parallel()

	halfPrice := percentOffItems(50, "shoe boot")

	for name, tc := range map[string]struct {
		discount         string
		limit            int
		quoted, reported string
		total            int64
		shares           []int
		used             int64
	}{
		"part of a line":   {halfPrice, 2, "3*shoe@10000", "3*shoe@10000", 20000, []int{10000}, 2},
		"reordered":        {halfPrice, 2, "3*shoe@10000 1*cap@500", "1*cap@500 3*shoe@10000", 20500, []int{0, 10000}, 2},
		"equal lines":      {halfPrice, 1, "2*shoe@10000 2*shoe@10000", "2*shoe@10000 2*shoe@10000", 35000, []int{0, 5000}, 1},
		"split":            {halfPrice, 2, "4*shoe@10000", "2*shoe@10000 2*shoe@10000", 30000, []int{5000, 5000}, 2},
		"tax":              {halfPrice, 2, "4*shoe@10000", "4*shoe@11500", 30000, []int{10000}, 2},
		"tax on all units": {halfPrice, 50, "20*shoe@10000", "20*shoe@11000", 100000, []int{100000}, 20},
		"tax reorders":     {halfPrice, 3, "2*boot@10100 2*shoe@10000", "2*boot@11110 2*shoe@11500", 25100, []int{10100, 5000}, 3},
		"rounding":         {percentOffItems(30, "lace"), 5, "9*lace@95", "9*lace@95", 712, []int{143}, 5},
		"multibuy":         {oneFreeOfThree, 1, "6*shoe@10000", "6*shoe@11600", 50000, []int{10000}, 1},
		"order discount":   {amountOffOrder(1000), 2, "3*shoe@10000", "3*shoe@11900", 29000, []int{1000}, 2},
		"gift":             {bagWith("shoe"), 5, "1*shoe@10000", "1*bag@3500 1*shoe@10000", 10000, []int{3500, 0}, 1},
	} {
		t.Run(name, func(t *testing.T) {
			withAndWithoutQuote(t, func(s termsShop, quote func(int64, string)) {
				tier := s.promotion("flash", tc.discount, campaignLimit("units", tc.limit))

				quote(tc.total, tc.quoted)
				s.report(tc.reported, tierGiving(tier, tc.shares...))
				s.wantUsed("flash", tc.used)
			})
		})
	}
}

// With 25% tax, four shoes at the sale price look like two of four at 120.00.
func TestTaxInAnAmountHidesNoUnits(t *testing.T) {
	t.Parallel()

	const taxed = `"order":{"source_id":"o","items":[{"source_id":"shoe","quantity":4,"amount":48000}]}`

	for _, sale := range []string{onSale, `"sale":false`} {
		withAndWithoutQuote(t, func(s termsShop, quote func(int64, string)) {
			tier := s.promotion("flash", salePriceOn(8000, "shoe"), sale, campaignLimit("units", 10))

			quote(32000, "4*shoe@10000")
			s.sell(40000, soldWith(tierGiving(tier, 8000)), taxed, payingSession, `"customer":{"source_id":"signed-in-late"}`)
			s.wantUsed("flash", 4)

			s.wantDue(0, soldWith(tierGiving(tier, 8000)), taxed)
			s.wantUsed("flash", 4)
		})
	}
}

func TestReportedLineIsRefundedByUnit(t *testing.T) {
	t.Parallel()

	withAndWithoutQuote(t, func(s termsShop, quote func(int64, string)) {
		tier := s.promotion("flash", percentOffItems(50, "shoe"), campaignLimit("units", 2))

		quote(20000, "3*shoe@10000")
		sale := s.report("3*shoe@10000", tierGiving(tier, 10000))
		s.wantResults("flash", "1 2 20000 10000")

		for _, refund := range []int64{10000, 5000, 5000} {
			s.takeBack(refund, sale, "shoe", wire.PolicyKeep)
		}

		s.wantUsed("flash", 0)
	})
}

func TestReportKeepsTheSecondBestOffer(t *testing.T) {
	t.Parallel()

	withAndWithoutQuote(t, func(s termsShop, quote func(int64, string)) {
		multibuy := s.promotion("multibuy", oneFreeOfThree)
		s.promotion("markdown", percentOffItems(30, "shoe"))

		quote(20000, "3*shoe@10000")
		s.report("3*shoe@10000", tierGiving(multibuy, 10000))
		s.wantDue(-6000, orderOf("o", "2*shoe@10000"))
	})
}

func TestReportedShippingLineOfACodeKeepsTheSecondBestOffer(t *testing.T) {
	t.Parallel()

	s := newTermsShop(t)
	multibuy := s.promotion("multibuy", oneFreeOfThree)
	s.promotion("markdown", percentOffItems(30, "shoe"))
	s.promotion("shipping", waiveShipping)

	code := fmt.Sprintf(`{"object":"voucher","id":%q,"given":{"amount":0}}`, s.offer(waiveShipping))

	s.report("3*shoe@10000 1*"+discount.ShippingUnit+"@0", tierGiving(multibuy, 10000, 0), code)
	s.wantDue(-6000, orderOf("o", "2*shoe@10000"))
}

func TestReportedPromotionsShareALine(t *testing.T) {
	t.Parallel()

	for _, reported := range []string{"4*shoe@10000", "4*shoe@11400"} {
		withAndWithoutQuote(t, func(s termsShop, quote func(int64, string)) {
			multibuy := s.promotion("multibuy", oneFreeOfThree)
			markdown := s.promotion("markdown", percentOffItems(20, "shoe"), campaignLimit("units", 100))

			quote(28000, "4*shoe@10000")
			s.report(reported, tierGiving(multibuy, 10000), tierGiving(markdown, 2000))
			s.wantUsed("markdown", 1)
		})
	}
}

// Only the quote can explain this report, since the catalog has changed.
func TestReportKeepsTheTermsOfItsQuote(t *testing.T) {
	t.Parallel()

	s := newTermsShop(t)
	s.stockWinter()

	rule := s.minimum(10000)
	halfOffWinter := `{"type":"PERCENT","percent_off":50,"effect":"APPLY_TO_ITEMS","applicable_to":[` + winterTarget + `]}`
	winter := s.promotion("winter", halfOffWinter, rule, campaignLimit("units", 2))
	gift := s.promotion("gift", bagWith("hat"), campaignLimit("units", 9))

	s.price(22000, automatically, orderOf("o", "3*boots@10000 1*hat@2000"), payingSession)

	s.setMinimum(rule, 90000)
	s.setSeason("boots", "summer")
	s.setSeason("hat", "winter")

	s.report("1*bag@3500 1*hat@2000 3*boots@10000", tierGiving(gift, 3500, 0, 0), tierGiving(winter, 0, 0, 10000))
	s.wantUsed("winter", 2)
	s.wantUsed("gift", 1)
	s.wantDue(-15000, orderOf("o", "1*bag@3500 1*hat@2000 1*boots@10000"))
}

func TestReportThatDiffersFromItsQuote(t *testing.T) {
	t.Parallel()

	for name, tc := range map[string]struct {
		lines string
		given int
		used  int64
	}{
		"fewer units":  {"3*shoe@10000", 5000, 1},
		"more units":   {"4*shoe@10000", 20000, 4},
		"other amount": {"3*shoe@10000", 14000, 3},
		"other goods":  {"1*boot@30000", 15000, 1},
		"nothing":      {"3*shoe@10000", 0, 0},
	} {
		t.Run(name, func(t *testing.T) {
			s := newStorefront(t)
			tier := s.promotion("flash", percentOffItems(50, "shoe boot"), campaignLimit("units", 4))
			s.price(15000, automatically, orderOf("o", "3*shoe@10000"), payingSession)

			if got := s.report(tc.lines, tierGiving(tier, tc.given)).Order.TotalDiscountAmount; got != int64(tc.given) {
				t.Errorf("discount = %d, want %d", got, tc.given)
			}

			s.wantUsed("flash", tc.used)
		})
	}
}

func TestReportOfAnotherCustomerMustMeetTheRules(t *testing.T) {
	t.Parallel()

	s := newStorefront(t)
	tier := s.promotion("club", percentOffItems(50, "shoe"), s.rule(`{"name":"customer.metadata","property":"club","conditions":{"$is":[true]}}`))

	cart := orderOf("o", "1*shoe@10000")
	s.price(5000, automatically, cart, payingSession, `"customer":{"source_id":"member","metadata":{"club":true}}`)

	out, err := s.checkout(soldWith(tierGiving(tier, 5000)), cart, payingSession, `"customer":{"source_id":"guest"}`)
	s.OK(err)

	if len(out.BeyondLimit) != 1 {
		t.Errorf("over-limit entries = %d, want 1", len(out.BeyondLimit))
	}
}

// A connector reports a return as a change, with a prorated discount.
func TestReportedChangeKeepsItsUnits(t *testing.T) {
	t.Parallel()

	s := newTermsShop(t)
	tier := s.promotion("flash", percentOffItems(50, "shoe"), campaignLimit("units", 2))
	s.report("5*shoe@10000", tierGiving(tier, 10000))

	s.wantDue(-8000, orderOf("o", "4*shoe@10000"), soldWith(tierGiving(tier, 8000)))
	s.wantUsed("flash", 2)

	s.editPromotion("flash", campaignLimit("units", 10))
	s.wantDue(-8000, orderOf("o", "3*shoe@10000"), soldWith(tierGiving(tier, 6000)))
	s.wantUsed("flash", 2)

	s.wantDue(-9000, orderOf("o", "2*shoe@10000"), soldWith(tierGiving(tier, 5000)))
	s.wantUsed("flash", 1)
}

func TestReportedCodeYieldsToThePromotionsOfItsQuote(t *testing.T) {
	t.Parallel()

	s := newTermsShop(t)
	s.promotion("shoes", percentOffItems(30, "shoe"))
	code := s.offer(amountOffOrder(8000), s.minimum(20000), `"exclusive":true`)

	s.price(12000, payingSession, automatically, withCodes(code), orderOf("o", "2*shoe@10000"))
	sale := s.report("2*shoe@10000", `{"object":"voucher","id":"`+code+`","given":{"amount":8000}}`)

	s.wantDue(-5000, `"dry":true`, orderOf("o", "1*shoe@10000"))
	s.takeBack(5000, sale, "shoe", wire.PolicyRecompute)
}
