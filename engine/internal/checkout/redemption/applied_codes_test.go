package redemption_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

const (
	waiveShipping = `{"type":"UNIT","unit_off":1,"unit_type":"` + discount.ShippingUnit + `","effect":"ADD_MISSING_ITEMS"}`
	withParcel    = " 1*" + discount.ShippingUnit + "@500"
	coatAndCap    = "1*coat@6000 1*cap@2000" + withParcel
)

// shipsFreeWith creates the promotion "shipping", which follows the campaigns of some codes.
func (s storefront) shipsFreeWith(minimum int, codes ...string) *wire.PromotionTier {
	s.Helper()

	var ids []string
	for _, code := range codes {
		ids = append(ids, s.Voucher(code).CampaignID)
	}

	return s.promotion("shipping", waiveShipping, s.rule(fmt.Sprintf(
		`{"name":"order.applied_campaigns","conditions":{"$in":["%s"]}},"2":{"name":"order.amount","conditions":{"$more_than_or_equal":[%d]}}`,
		strings.Join(ids, `","`), minimum)))
}

// wantRefunds previews the return of one unit under KEEP and RECOMPUTE.
func (s storefront) wantRefunds(sale *wire.RedeemResponse, product string, keep, recompute int64) {
	s.Helper()

	for policy, want := range map[string]int64{wire.PolicyKeep: keep, wire.PolicyRecompute: recompute} {
		req := &wire.ReturnRequest{Items: []wire.ReturnItem{{SourceID: product}}, Policy: policy, Dry: true}
		out, err := s.Orders.Return(s.Context(), s.Call, sale.Parent.ID, req)
		s.OK(err)

		if out.Amount != want {
			s.Errorf("%s refund for %s = %d, want %d", policy, product, out.Amount, want)
		}
	}
}

func TestCodeWithFreeShipping(t *testing.T) {
	s, _ := newShoeShop(t)
	welcome, other := s.offer(percentOffOrder(10)), s.offer(percentOffOrder(10))
	large, coats := s.offer(percentOffOrder(10), s.minimum(7000)), s.offer(percentOffItems(10, "cap"))
	s.shipsFreeWith(5000, welcome, large, coats)

	for _, test := range []struct {
		code, cart, returned   string
		total, keep, recompute int64
	}{
		{welcome, coatAndCap, "coat", 7200, 5400, 4900},
		{welcome, "1*cap@2000" + withParcel, "cap", 2300, 1800, 1800},
		{"", coatAndCap, "coat", 8500, 6000, 6000},
		{other, coatAndCap, "coat", 7700, 5400, 5400},
		{welcome, coatAndCap, "cap", 7200, 1800, 1800},
		{welcome, "1*shoe@10000 1*cap@2000" + withParcel, "cap", 8100, 1800, 1800},
		{large, coatAndCap, "cap", 7200, 1800, 700},  // the code misses its minimum
		{coats, coatAndCap, "cap", 7800, 1800, 1300}, // the code loses its item
	} {
		request := []string{automatically, orderOf(s.newName(), test.cart)}
		if test.code != "" {
			request = append(request, withCodes(test.code))
		}

		s.price(test.total, request...)
		s.wantRefunds(s.sell(test.total, request...), test.returned, test.keep, test.recompute)
	}
}

func TestFreeShippingFollowsOrderChanges(t *testing.T) {
	s, _ := newShoeShop(t)
	first, second := s.offer(percentOffOrder(10), `"exclusive":true`, s.minimum(7000)), s.offer(percentOffOrder(20), `"exclusive":true`)
	s.shipsFreeWith(0, first, second)
	s.sell(7200, automatically, withCodes(first), orderOf("o", coatAndCap))

	for i, step := range []struct {
		change string
		total  int64
	}{
		{orderOf("o", "1*coat@6000 2*cap@2000"+withParcel), 9000},
		{orderOf("o", "1*coat@6000"+withParcel), 6500},
		{orderOf("o", coatAndCap), 7200},
		{`"redeemables":[]`, 8500},
		{withCodes(second), 6400},
		{withCodes(first), 7200},
	} {
		out, err := s.changeOrder("o", step.change, `"reason":"`+s.newName()+`"`)
		s.OK(err)

		if out.Order.TotalAmount != step.total {
			s.Errorf("total after change %d = %d, want %d", i+1, out.Order.TotalAmount, step.total)
		}
	}
}

func TestNewerCodeBringsFreeShippingToPaidOrder(t *testing.T) {
	s, _ := newShoeShop(t)
	s.sell(8500, automatically, orderOf("o", coatAndCap))
	s.writeLines(wire.OrderPaid, coatAndCap)

	code := s.offer(percentOffOrder(10))
	s.shipsFreeWith(0, code)
	s.change("code:800 shipping:500", automatically, withCodes(code))
}

func TestAddedCodeBringsFreeShipping(t *testing.T) {
	s, _ := newShoeShop(t)
	code := s.offer(percentOffOrder(10))
	s.shipsFreeWith(0, code)

	s.sell(8500, automatically, orderOf("o", coatAndCap))
	s.rollBack(s.change("code:800 shipping:500", automatically, withCodes(code)))
	s.wantResults("shipping", "0 0 0 0")
}

func TestExclusiveCodeKeepsItsFreeShipping(t *testing.T) {
	t.Parallel()

	for name, exclusive := range map[string]string{"campaign": `"exclusive":true`, "category": `"category":"alone"`} {
		t.Run(name, func(t *testing.T) {
			s := newStorefront(t)
			s.setStacking(catalog.StackingPatch{ExclusiveCategories: catalog.Set([]string{"alone"})})

			code := s.offer(percentOffOrder(10), exclusive)
			s.shipsFreeWith(0, code)

			// The promotion beats the code alone, but not with its shipping.
			s.promotion("coats", percentOffItems(20, "coat"))
			request := []string{automatically, withCodes(code), orderOf("o", coatAndCap)}
			s.wantOffers(s.sell(7200, request...).Order, "code:800 shipping:500")
			s.price(7200, request...)

			s.promotion("caps", percentOffItems(10, "cap"))
			s.wantOffers(s.sell(7100, automatically, withCodes(code), orderOf("p", coatAndCap)).Order, "coats:1200 caps:200")
		})
	}
}

func TestFreeShippingNeedsAnAppliedCode(t *testing.T) {
	t.Parallel()

	const partial = `"options":{"automatic_promotions":true,"application_mode":"PARTIAL","near_misses":true}`

	s := newStorefront(t)
	once := s.offer(percentOffOrder(10), campaignLimit("redemptions", 1))
	halfShipping := s.offer(percentOffItems(50, discount.ShippingUnit))
	tier := s.shipsFreeWith(5000, once, halfShipping)

	small := orderOf("small", "1*cap@2000"+withParcel)
	if near := s.price(2300, partial, withCodes(once), small).Near; len(near) != 1 || near[0].MissingAmount != 3000 {
		t.Errorf("hints = %+v, want 3000 more", near)
	}

	s.price(7700, withCodes(once), orderOf("o", coatAndCap))
	s.rejects(wire.KeyOrderRulesViolated, orderOf("o", coatAndCap),
		`"redeemables":[{"object":"voucher","id":"`+once+`"},{"object":"promotion_tier","id":"`+tier.ID+`"}]`)
	s.wantOffers(s.price(8000, automatically, withCodes(halfShipping), orderOf("o", coatAndCap)).Order, "code:250 shipping:250")

	// A quote holds the only use, and with it the free shipping.
	quoted := []string{automatically, withCodes(once), orderOf("o", coatAndCap), payingSession}
	s.price(7200, quoted...)
	s.price(8500, partial, withCodes(once), orderOf("p", coatAndCap))
	s.sell(7200, quoted...)
	s.sell(8500, partial, withCodes(once), orderOf("p", coatAndCap))

	for _, request := range [][]string{{partial}, {partial, withCodes(once)}} {
		if near := s.price(2500, append(request, small)...).Near; len(near) != 0 {
			t.Errorf("hints without an applied code = %+v, want none", near)
		}

		out, err := s.Redemption.Explain(s.Context(), s.Call, s.cartRequest(append(request, orderOf("q", coatAndCap))...))
		s.OK(err)

		if p := out.Promotions[0]; p.Reason != wire.LostIneligible || !strings.Contains(p.Details, "order.applied_campaigns") {
			t.Errorf("explanation = %+v, want the unmet condition", p)
		}
	}
}

func TestFreeShippingOfSeparateAndOfflineRequests(t *testing.T) {
	t.Parallel()

	s := newStorefront(t)
	code := s.offer(percentOffOrder(10), `"exclusive":true`)
	tier := s.shipsFreeWith(0, code)

	s.sell(7700, withCodes(code), orderOf("o", coatAndCap))
	s.wantRefunds(s.sell(7200, automatically, orderOf("o", coatAndCap)), "cap", 1800, 1800)

	reported := `"redeemables":[{"object":"promotion_tier","id":"` + tier.ID + `","given":{"amount":500}},` +
		`{"object":"voucher","id":"` + code + `","given":{"amount":800}}]`
	s.wantRefunds(s.sell(7200, `"sold":true`, automatically, reported, orderOf("p", coatAndCap)), "cap", 1800, 1800)
}
