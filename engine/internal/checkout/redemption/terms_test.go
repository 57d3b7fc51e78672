package redemption_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/pricing/saleterms"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// termsShop edits the catalog after the sale of order "o". Its clock stands still, so times cannot
// tell versions apart.
type termsShop struct{ storefront }

func newTermsShop(t *testing.T) termsShop {
	s := termsShop{newStorefront(t)}

	return s
}

func (s termsShop) must(_ any, err error) {
	s.Helper()
	s.OK(err)
}

// ruleID returns the ID in the result of storefront.rule.
func ruleID(assignment string) string { return strings.Split(assignment, `"`)[3] }

func (s termsShop) setMinimum(rule string, amount int) {
	body := fmt.Sprintf(`{"rules":{"1":{"name":"order.amount","conditions":{"$more_than_or_equal":[%d]}}}}`, amount)
	s.must(s.Campaigns.UpdateValidationRule(s.Context(), s.Call, ruleID(rule), bootstraptest.Decode[wire.ValidationRuleUpdate](s, body)))
}

// wantDue sends a change, which is never taken for a retry.
func (s termsShop) wantDue(want int64, fields ...string) *wire.RedeemResponse {
	s.Helper()

	out, err := s.changeOrder("o", append(fields, `"reason":"`+s.newName()+`"`)...)
	s.OK(err)

	if got := out.DifferenceDue.Value; got != want {
		s.Errorf("difference due = %d, want %d", got, want)
	}

	return out
}

func (s termsShop) termsOf(sale *wire.RedeemResponse) *saleterms.Terms {
	s.Helper()

	id, _ := s.Core.Secret.ParseID(coupon.PrefixRedemption, sale.Redemptions[0].ID)
	stored, err := orderstate.SaleOf(s.Core.Shards[0], id, s.Call.Caller.Project)
	s.OK(err)

	view := s.Core.Catalog.View()
	source := saleterms.Catalog{Decoded: s.Domain, View: view, Project: view.Project(s.Call.Caller.Project)}

	terms, err := render.ReadSaleTerms(source, []*render.StoredOrder{stored}, nil)
	s.OK(err)

	return terms
}

func (s termsShop) wantAlternatives(sale *wire.RedeemResponse, want string) {
	s.Helper()

	var names []string
	for _, offer := range s.termsOf(sale).Alternatives {
		names = append(names, offer.Name)
	}

	if got := strings.Join(names, " "); got != want {
		s.Fatalf("alternatives = %q, want %q", got, want)
	}
}

func TestSaleKeepsItsRules(t *testing.T) {
	t.Parallel()

	for name, tc := range map[string]struct {
		ownRule bool
		edit    func(s termsShop, code, rule string)
	}{
		"replaced": {edit: func(s termsShop, code, _ string) { s.editPromotion(code, s.minimum(50000)) }},
		"edited often": {edit: func(s termsShop, _, rule string) {
			for i := range catalog.RuleVersionsMax + 2 {
				s.setMinimum(rule, 1+i)
			}
		}},
		"rule deleted, and a restart": {edit: func(s termsShop, code, rule string) {
			s.editPromotion(code, `"validation_rules":[]`)
			s.OK(s.Campaigns.DeleteValidationRule(s.Context(), s.Call, ruleID(rule)))
			s.must(s.Core.CatLog.Snapshot(s.Context()))
			s.restartFromSnapshot()
		}},
		"campaign deleted, and archived": {edit: func(s termsShop, code, _ string) {
			s.must(s.Campaigns.DeleteCampaign(s.Context(), s.Call, code))
			s.ArchiveEarly()
		}},
		"own rule replaced": {true, func(s termsShop, code, _ string) { s.editCode(code, s.minimum(1)) }},
		"code deleted":      {true, func(s termsShop, code, _ string) { s.OK(s.Vouchers.DeleteVoucher(s.Context(), s.Call, code)) }},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTermsShop(t)
			code, rule := s.offer(amountOffOrder(3000)), s.minimum(10000)

			if tc.ownRule {
				s.editCode(code, rule)
			} else {
				s.editPromotion(code, rule)
			}

			changed := s.sell(9000, withCodes(code), orderOf("o", "1*a@9000 1*b@3000"))
			unchanged := s.sell(9000, withCodes(code), orderOf("other", "1*a@9000 1*b@3000"))

			tc.edit(s, code, rule)

			s.wantDue(0)
			s.wantDue(0)
			s.wantDue(-6000, orderOf("o", "1*b@3000"), `"dry":true`)
			s.takeBack(6000, changed, "a", wire.PolicyRecompute)
			s.takeBack(6000, unchanged, "a", wire.PolicyRecompute)
		})
	}
}

// stockWinter creates boots, which are in the collection "winter", and a hat, which is not.
func (s termsShop) stockWinter() (boots string) {
	s.setSeason("hat", "summer")
	s.must(s.Collection(`{"name":"winter","type":"AUTO_UPDATE","filter":{"metadata.season":{"conditions":{"$is":["winter"]}}}}`))

	return s.setSeason("boots", "winter")
}

func (s termsShop) setSeason(product, season string) (id string) {
	return s.Product(fmt.Sprintf(`{"source_id":%q,"name":"n","metadata":{"season":%q}}`, product, season)).ID
}

const winterTarget = `{"object":"products_collection","id":"winter"}`

func fifthOff(target string) string {
	return `{"type":"PERCENT","percent_off":20,"effect":"APPLY_TO_ITEMS","applicable_to":[` + target + `]}`
}

func TestSaleKeepsItsCatalog(t *testing.T) {
	t.Parallel()

	requiring := func(s termsShop, target string) string {
		return s.offer(amountOffOrder(1000), s.rule(`{"name":"order.items.any","conditions":{"$is":[`+target+`]}}`))
	}

	// Each takes 10.00 off an order with the boots.
	for name, offer := range map[string]func(s termsShop, boots string) string{
		"discount on a collection": func(s termsShop, _ string) string { return s.offer(fifthOff(winterTarget)) },
		"discount on a product": func(s termsShop, id string) string {
			return s.offer(fifthOff(`{"object":"product","id":"` + id + `"}`))
		},
		"rule on a collection": func(s termsShop, _ string) string { return requiring(s, winterTarget) },
		"rule on a name":       func(s termsShop, _ string) string { return requiring(s, `"winter"`) },
		"rule on a product":    func(s termsShop, id string) string { return requiring(s, `"`+id+`"`) },
		"rule on metadata": func(s termsShop, _ string) string {
			return s.offer(amountOffOrder(1000), s.rule(`{"name":"product.metadata","property":"season","conditions":{"$is":["winter"]}}`))
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTermsShop(t)
			code, order := withCodes(offer(s, s.stockWinter())), orderOf("o", "1*boots@5000 1*hat@3000")

			sale := s.sell(7000, code, order)
			unchanged := s.sell(7000, code, orderOf("other", "1*boots@5000 1*hat@3000"))

			for _, edit := range []func(){
				func() { s.setSeason("hat", "winter") },
				func() { s.setSeason("boots", "summer") },
				func() { s.patchPricing(&catalog.UpdateProject{Fees: catalog.Set([]string{"boots"})}) },
				func() {
					s.must(s.Campaigns.UpdateProductCollection(s.Context(), s.Call, "winter", &wire.ProductCollectionUpdate{Name: "cold"}))
				},
				func() { s.OK(s.Campaigns.DeleteProductCollection(s.Context(), s.Call, "cold")) },
				func() { s.OK(s.Campaigns.DeleteProduct(s.Context(), s.Call, "boots")) },
				func() { s.OK(s.Campaigns.DeleteProduct(s.Context(), s.Call, "hat")) },
			} {
				edit()

				s.wantDue(0)
				s.wantDue(0, order)
				s.wantDue(-4000, orderOf("o", "1*hat@3000"), `"dry":true`)
			}

			s.wantDue(500, orderOf("o", "1*new@500 1*hat@3000 1*boots@5000"))
			s.takeBack(3000, sale, "hat", wire.PolicyRecompute)
			s.takeBack(3000, unchanged, "hat", wire.PolicyRecompute)
		})
	}
}

func TestOnlyNewLinesUseTodaysCatalog(t *testing.T) {
	s := newTermsShop(t)
	s.stockWinter()

	withHat := func(note string) string {
		return `"order":{"source_id":"o","items":[{"source_id":"boots","price":5000},{"source_id":"hat","price":3000,"metadata":{"note":"` + note + `"}}]}`
	}

	s.sell(7000, withCodes(s.offer(fifthOff(winterTarget))), withHat("red"), `"customer":{"source_id":"ann"}`)
	s.setSeason("hat", "winter")
	s.setSeason("scarf", "winter")

	s.wantDue(0, withHat("red"))
	s.wantDue(0, withHat("blue"), `"dry":true`)
	s.wantDue(-600, orderOf("o", "1*boots@5000 1*scarf@3000"))
	s.wantDue(600, withHat("red"))
}

func TestAnotherSizeInheritsItsLine(t *testing.T) {
	t.Parallel()

	sized := func(size string) string {
		return `"order":{"source_id":"o","items":[{"product_id":"boots","sku_id":"` + size + `","price":5000}]}`
	}

	s := newTermsShop(t)
	s.stockWinter()

	var codes []string
	for _, target := range []string{winterTarget, `{"object":"sku","id":"m"}`} {
		codes = append(codes, s.offer(amountOffOrder(1000), s.rule(`{"name":"order.items.any","conditions":{"$is":[`+target+`]}}`)))
	}

	s.sell(3000, withCodes(codes...), sized("m"))
	s.setSeason("boots", "summer")

	s.wantDue(0, sized("l"))
	s.wantDue(0, sized("xl"))
}

func TestQuoteCarriesItsTerms(t *testing.T) {
	s := newTermsShop(t)
	s.stockWinter()

	rule := s.minimum(8000)
	request := []string{withCodes(s.offer(fifthOff(winterTarget), rule)), orderOf("o", "1*boots@5000 1*hat@3000"), payingSession}

	s.price(7000, request...)
	s.setMinimum(rule, 1)
	s.setSeason("hat", "winter")

	sale := s.sell(7000, request...)
	s.wantDue(0)
	s.takeBack(2000, sale, "hat", wire.PolicyRecompute)
}

func TestSaleRecordsItsAlternatives(t *testing.T) {
	t.Parallel()

	const member = `{"name":"customer.metadata","property":"member","conditions":{"$is":["yes"]}}`

	s := newTermsShop(t)

	s.promotion("exhausted", percentOffItems(5, "a"), campaignLimit("redemptions", 1))
	s.sell(95, automatically, orderOf("first", "1*a@100"))

	s.promotion("low", amountOffOrder(500))
	applied := s.addTier("low", "applied", amountOffOrder(1500), s.minimum(10000))
	s.addTier("low", "either", amountOffOrder(4000), s.rule(member+`,"2":{"name":"order.amount","conditions":{"$more_than":[19999]}},"logic":"1 or 2"`))
	s.addTier("low", "members", amountOffOrder(5000), s.rule(member))
	s.addTier("low", "disabled", amountOffOrder(5000), `"active":false`)
	s.addTier("low", "later", amountOffOrder(5000), `"start_date":"2099-01-01T00:00:00Z"`)
	s.promotion("winner", percentOffItems(20, "a"))
	s.promotion("outbid", percentOffItems(10, "a"))
	s.promotion("unrelated", percentOffItems(10, "z"))

	request := []string{automatically, orderOf("o", "1*a@15000"), payingSession}
	s.price(10500, request...)

	sale := s.sell(10500, request...)
	named := s.sell(13500, orderOf("named", "1*a@15000"), `"redeemables":[{"object":"promotion_tier","id":"`+applied.ID+`"}]`)

	s.must(s.Campaigns.DeleteCampaign(s.Context(), s.Call, "low"))
	s.promotion("newer", percentOffItems(15, "a"))

	changed := s.wantDue(0, automatically)

	s.wantAlternatives(named, "low either")
	s.wantAlternatives(sale, "low either outbid")
	s.wantAlternatives(changed, "low either outbid")

	terms := s.termsOf(changed)

	for amount, want := range map[int64]bool{19999: false, 20000: true} {
		if got := terms.Cart(new(wire.Order), 0).MeetsRequest(terms.Alternatives[1], discount.RuleRequest{Amount: amount, InitialAmount: amount}); got != want {
			t.Errorf("a guest qualifies with %d = %v, want %v", amount, got, want)
		}
	}
}

func TestSaleKeepsItsStackingClasses(t *testing.T) {
	s := newTermsShop(t)
	first, second := s.offer(amountOffOrder(1000)), s.offer(percentOffOrder(10))

	s.sell(8100, withCodes(first, second), orderOf("o", "1*a@10000"))
	s.editPromotion(first, `"exclusive":true`)

	s.wantDue(0)
}

func TestOrderWithoutLinesKeepsItsDiscount(t *testing.T) {
	s := newTermsShop(t)
	code := s.offer(percentOffOrder(20))

	s.sell(8000, withCodes(code), `"order":{"source_id":"o","amount":10000}`)
	s.editCode(code, `"discount":`+percentOffOrder(10))

	s.wantDue(-4000, `"order":{"amount":5000}`)
}

func TestOfflineSaleRecordsItsAlternatives(t *testing.T) {
	s := newTermsShop(t)
	s.Product(`{"source_id":"mug","name":"Mug","price":700}`)
	s.promotion("gift", `{"type":"UNIT","unit_off":1,"unit_type":"mug"}`)
	high := s.addTier("gift", "high", amountOffOrder(1500), s.minimum(10000))

	sale := s.sell(13500, `"sold":true`, orderOf("o", "1*a@15000"), `"redeemables":[{"object":"promotion_tier","id":"`+high.ID+`","given":{"amount":1500}}]`)
	s.OK(s.Campaigns.DeleteProduct(s.Context(), s.Call, "mug"))

	s.wantAlternatives(sale, "gift")

	if got := s.termsOf(sale).Alternatives[0].Discount.Product.Price; got != 700 {
		t.Errorf("price of the gift = %d, want 700", got)
	}
}
