package redemption_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

const automatically = `"options":{"automatic_promotions":true}`

func percentOffItems(percent int, products string) string {
	return fmt.Sprintf(`{"type":"PERCENT","percent_off":%d,"effect":"APPLY_TO_ITEMS","applicable_to":%s}`, percent, targetList(products))
}

// promotion creates an automatic campaign with one tier of the same name, and returns the tier.
func (s storefront) promotion(name, discount string, fields ...string) *wire.PromotionTier {
	s.Helper()
	s.Campaign(jsonObject(append(fields, `"name":"`+name+`","campaign_type":"PROMOTION","automatic":true`)...))

	return s.addTier(name, name, discount)
}

func (s storefront) addTier(campaign, name, discount string, fields ...string) *wire.PromotionTier {
	s.Helper()

	body := jsonObject(append(fields, `"name":"`+name+`","action":{"discount":`+discount+`}`)...)
	tier, err := s.Campaigns.CreatePromotionTier(s.Context(), s.Call, campaign, bootstraptest.Decode[wire.PromotionTierCreate](s, body))
	s.OK(err)

	return tier
}

func (s storefront) disable(campaign string) {
	s.Helper()

	_, err := s.Campaigns.SetCampaignEnabled(s.Context(), s.Call, campaign, false)
	s.OK(err)
}

// wantOffers compares an order's offers with a list such as "shoes:2000 code:500".
func (s storefront) wantOffers(order *wire.OrderCalculated, want string) {
	s.Helper()

	var offers []string
	for _, offer := range order.Offers {
		offers = append(offers, fmt.Sprintf("%s:%d", cmp.Or(offer.Name, "code"), offer.Amount))
	}

	if got := strings.Join(offers, " "); got != want {
		s.Errorf("offers = %q, want %q", got, want)
	}
}

func (s storefront) change(wantOffers string, fields ...string) *wire.RedeemResponse {
	s.Helper()

	out, err := s.changeOrder("o", fields...)
	s.OK(err)
	s.wantOffers(out.Order, wantOffers)

	return out
}

func TestAutomaticPromotionsCompeteForUnits(t *testing.T) {
	s := newStorefront(t)
	shoes := s.promotion("shoes", percentOffItems(20, "shoe both"))
	brand := s.promotion("brand", percentOffItems(30, "both shirt"))
	s.Campaign(`{"name":"staff","campaign_type":"PROMOTION"}`)
	s.addTier("staff", "staff", percentOffOrder(90))

	order := orderOf("o", "1*shoe@10000 1*both@10000 1*shirt@10000")
	named := `"redeemables":[{"object":"promotion_tier","id":"` + shoes.ID + `"}]`

	s.wantOffers(s.price(22000, automatically, order).Order, "shoes:2000 brand:6000")
	s.price(22000, automatically, order, named)
	s.price(26000, order, named)

	sale := s.sell(22000, automatically, order)
	s.wantOffers(sale.Order, "shoes:2000 brand:6000")

	want := []wire.Adjustment{{Offer: brand.ID, Quantity: 1, Amount: 3000}}
	if got := sale.Order.Items[1].Adjustments; !slices.Equal(got, want) {
		t.Errorf("adjustments = %v, want %v", got, want)
	}

	if lines := strings.Count(string(sale.AppendJSON(nil)), `"order_item"`); lines != 3 {
		t.Errorf("lines in the response = %d, want 3", lines)
	}

	s.takeBack(8000, sale, "shoe", wire.PolicyRecompute)
	s.takeBack(7000, sale, "both", wire.PolicyKeep)
}

func TestAutomaticStages(t *testing.T) {
	const free = `{"type":"UNIT","unit_off":1,"unit_type":%q,"effect":"ADD_MISSING_ITEMS"}`

	s := newStorefront(t)
	s.promotion("shipping", fmt.Sprintf(free, discount.ShippingUnit))
	s.promotion("ladder", amountOffOrder(500))
	s.addTier("ladder", "middle", amountOffOrder(1000), s.minimum(20000))
	s.addTier("ladder", "top", amountOffOrder(4000), s.minimum(25000)) // not with the free units
	s.promotion("gift", fmt.Sprintf(free, "socks"))
	s.promotion("three", cheapestFreeOf(3))
	s.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":300}}`)

	onItems := s.offer(`{"type":"PERCENT","percent_off":10,"effect":"APPLY_TO_ITEMS"}`)
	request := []string{withCodes("CARD", s.offer(percentOffOrder(10)), onItems), orderOf("o", "3*a@10000 1*socks@500 1*"+discount.ShippingUnit+"@490")}

	near := s.price(15000, append(request, `"options":{"automatic_promotions":true,"near_misses":true}`)...).Near
	if len(near) != 1 || near[0].Name != "top" || near[0].MissingAmount != 5000 {
		t.Errorf("near misses = %+v, want 5000 more for the top tier", near)
	}

	sale := s.sell(15000, append(request, automatically)...)
	s.wantOffers(sale.Order, "three:10000 gift:500 code:2000 middle:1000 code:1700 shipping:490 code:300")
}

func TestExclusiveOffersFaceTheWholeCombination(t *testing.T) {
	s := newStorefront(t)
	s.promotion("a", percentOffItems(20, "a"))
	s.promotion("b", percentOffItems(20, "b"))
	s.promotion("exclusive", amountOffOrder(3000), `"exclusive":true`)
	small, exclusive := withCodes(s.offer(amountOffOrder(500))), withCodes(s.offer(amountOffOrder(3500), `"exclusive":true`))
	one, both := orderOf("o", "1*a@10000"), orderOf("o", "1*a@10000 1*b@10000")

	s.wantOffers(s.price(7000, automatically, one, small).Order, "exclusive:3000")
	s.wantOffers(s.price(6500, automatically, one, exclusive).Order, "code:3500")
	s.wantOffers(s.price(15500, automatically, both, small).Order, "a:2000 b:2000 code:500")
	s.wantOffers(s.price(16000, automatically, both, exclusive).Order, "a:2000 b:2000")

	s.disable("exclusive")
	s.setStacking(catalog.StackingPatch{Applicable: catalog.Set[int64](2)})
	s.wantOffers(s.price(17500, automatically, both, small).Order, "a:2000 code:500")
}

func TestPromotionSkippedForItsBudgetsCurrencyIsNamed(t *testing.T) {
	s := newStorefront(t)

	cartIn := func(currency string) string {
		return `"order":{"currency":"` + currency + `","items":[{"product_id":"shoe","price":1000}]}`
	}

	s.promotion("at home only", `{"type":"AMOUNT","amount_off":100}`)

	if notice := s.price(1000, automatically, cartIn("CHF")).Order.Notice; notice != "" {
		t.Errorf("notice = %q, want none for an amount in another currency", notice)
	}

	s.promotion("budgeted", `{"type":"PERCENT","percent_off":10}`, `"limits":[{"scope":"per_campaign","discount_amount":5000}]`)

	if notice := s.price(1000, automatically, cartIn("CHF")).Order.Notice; !strings.Contains(notice, `"budgeted" was left out`) {
		t.Errorf("notice = %q, want the promotion's name", notice)
	}
}

func TestSmallestPromotionsAreOmitted(t *testing.T) {
	s := newStorefront(t)

	var lines string
	for i := range coupon.PromotionsMax + 2 {
		product := fmt.Sprint("p", i)
		s.promotion(product, percentOffItems(100, product))
		lines += fmt.Sprintf("1*%s@%d ", product, 1000-i)
	}

	order := s.sell(872+871, automatically, orderOf("o", lines)).Order
	if len(order.Offers) != coupon.PromotionsMax || order.Notice == "" {
		t.Errorf("offers = %d with notice %q, want %d and a notice", len(order.Offers), order.Notice, coupon.PromotionsMax)
	}

	s.sell(1700, automatically, orderOf("o", lines), withCodes(s.offer(amountOffOrder(43))))
}

func TestOnlyPayingSessionsReservePromotions(t *testing.T) {
	s := newStorefront(t)
	s.promotion("half", percentOffItems(50, "a"), campaignLimit("discount_amount", 5000))
	s.promotion("tenth", percentOffItems(10, "a"))
	mine, other := orderOf("o", "1*a@10000"), orderOf("other", "1*a@10000")

	s.price(4900, automatically, mine, withCodes(s.offer(amountOffOrder(100))), `"session":{"type":"LOCK","key":"pay"}`)
	s.price(5000, automatically, other)

	s.price(5000, automatically, mine, payingSession)
	s.price(9000, automatically, other)

	s.price(5000, automatically, mine, `"session":{"type":"LOCK","key":"pay"}`)
	s.price(5000, automatically, other)
}

func TestQuoteFixesAutomaticPromotions(t *testing.T) {
	s := newStorefront(t)
	request := func(name string) []string {
		return []string{automatically, orderOf(name, "1*a@10000"), `"session":{"type":"LOCK","paying":true,"key":"` + name + `"}`}
	}

	s.price(10000, request("plain")...)
	s.promotion("tenth", percentOffItems(10, "a"))
	s.price(9000, request("tenth")...)
	s.price(9000, request("disabled")...)
	s.promotion("half", percentOffItems(50, "a"))
	s.reopen()

	s.sell(10000, request("plain")...)
	s.wantOffers(s.sell(9000, request("tenth")...).Order, "tenth:1000")

	s.disable("tenth")
	s.rejects(wire.KeyVoucherDisabled, request("disabled")...)
}

func TestSelectionHappensOncePerOrder(t *testing.T) {
	s := newStorefront(t)
	s.promotion("tenth", percentOffItems(10, "a"))
	first, second, order := s.offer(amountOffOrder(100)), s.offer(amountOffOrder(200)), orderOf("o", "1*a@10000")

	sale := s.sell(8900, automatically, order, withCodes(first))
	s.promotion("half", percentOffItems(50, "a"))
	s.ArchiveEarly()

	for _, again := range []*wire.RedeemResponse{s.sell(8900, automatically, order, withCodes(first)), s.sell(8900, automatically, order)} {
		if again.Parent.ID != sale.Parent.ID || !again.Parent.Replayed {
			t.Errorf("parent = %s, want a replay of %s", again.Parent.ID, sale.Parent.ID)
		}
	}

	s.price(8900, automatically, order, withCodes(first))
	s.rejects(coupon.KeyConflict.Key(), automatically, orderOf("o", "2*a@10000"))

	added := s.sell(8700, automatically, order, withCodes(first, second))
	s.wantOffers(added.Order, "code:200")

	for _, parent := range []string{added.Parent.ID, sale.Parent.ID} {
		_, err := s.Orders.Rollbacks(s.Context(), s.Call, parent, new(wire.RollbackRequest))
		s.OK(err)
	}

	s.sell(5000, automatically, order)
}

func TestConcurrentCartsExhaustBudgetsExactly(t *testing.T) {
	s := newStorefront(t)
	s.promotion("half", percentOffItems(50, "a"), campaignLimit("discount_amount", 5250))
	s.promotion("units", percentOffItems(30, "a"), campaignLimit("units", 7))
	s.promotion("order", amountOffOrder(100), campaignLimit("discount_amount", 1000))

	var (
		wg       sync.WaitGroup
		discount atomic.Int64
	)

	for i := range 64 {
		wg.Go(func() { // each order is sent twice
			out, err := s.checkout(automatically, orderOf(fmt.Sprint("o", i/2), "2*a@500"))
			if err != nil {
				t.Errorf("cart %d: %v", i, err)
			} else if !out.Parent.Replayed {
				discount.Add(out.Order.TotalDiscountAmount)
			}
		})
	}

	wg.Wait()

	s.wantUsed("half", 5000)
	s.wantUsed("units", 7)
	s.wantUsed("order", 1000)

	if got, want := discount.Load(), int64(5000+7*150+1000); got != want {
		t.Errorf("discounts = %d, want %d", got, want)
	}
}

func TestChangesKeepAutomaticPromotions(t *testing.T) {
	s := newStorefront(t)
	s.promotion("tenth", percentOffItems(10, "a"))
	s.promotion("pair", bundlePrice(2, 1500, "a b"))
	s.sell(2400, automatically, orderOf("o", "1*a@1000 1*b@1000 1*c@1000"), withCodes(s.offer(amountOffOrder(100))))
	s.PutOrder(`{"source_id":"o","status":"PAID"}`)

	s.promotion("half", percentOffItems(50, "b c"))
	s.promotion("order", amountOffOrder(300))
	s.disable("pair")

	s.change("pair:500", orderOf("o", "1*a@1000 1*b@1000 2*c@1000"), `"redeemables":[]`)
	s.change("pair:500 half:500", orderOf("o", "1*a@1000 1*b@1000 3*c@1000"), automatically)

	out := s.change("half:500 pair:0", orderOf("o", "1*b@1000 3*c@1000"), automatically)
	if got := out.DifferenceDue.Value; got != -500 {
		t.Errorf("difference due = %d, want -500", got)
	}
}

func TestExplainListsLosingPromotions(t *testing.T) {
	s := newStorefront(t)
	s.promotion("outbid", percentOffItems(10, "a"))
	winner := s.promotion("winner", percentOffItems(20, "a"))
	s.addTier("winner", "better_tier", percentOffItems(15, "a"))
	s.promotion("exhausted", percentOffItems(50, "a"), campaignLimit("discount_amount", 100))
	s.promotion("ineligible", percentOffItems(60, "a"), s.minimum(99999))
	s.promotion("excluded", amountOffOrder(1), `"exclusive":true`)

	out, err := s.Redemption.Explain(s.Context(), s.Call, s.request(automatically, orderOf("o", "1*a@10000")))
	s.OK(err)

	if len(out.Promotions) != 6 {
		t.Fatalf("promotions = %d, want 6", len(out.Promotions))
	}

	for _, p := range out.Promotions {
		if got := cmp.Or(p.Reason, "winner"); got != p.Name || p.Applied != (p.ID == winner.ID) {
			t.Errorf("result = %s, applied %t, want %s", got, p.Applied, p.Name)
		}
	}

	if got := out.Promotions[0].LostTo; !slices.Equal(got, []string{winner.ID}) {
		t.Errorf("lost to %v, want %s", got, winner.ID)
	}
}

func TestAutomaticPromotionsNameWhatTheyNeed(t *testing.T) {
	order := orderOf("o", "1*a@100")

	s := newStorefront(t)
	s.rejects(wire.KeyInvalidPayload, automatically)
	s.rejects(wire.KeyMissingAmount, automatically, `"order":{"source_id":"o"}`)
	s.rejects(wire.KeyNotFound, automatically, order, withCodes("UNKNOWN"))
	s.sell(100, `"options":{"automatic_promotions":true,"application_mode":"PARTIAL"}`, order, withCodes("UNKNOWN"))
}

// BenchmarkOverlappingBundles prices the largest cart against 500 bundles that all match every line.
func BenchmarkOverlappingBundles(b *testing.B) {
	s := newStorefront(b)

	var lines string
	for i := range coupon.OrderItemsMax {
		bundle := fmt.Sprintf(`{"type":"PERCENT","percent_off":%d,"aggregated_quantity_limit":%d,"bundle":[{"quantity":%d}]}`, 1+i%50, 4+i*i%1500, 2+i%3)
		s.promotion(fmt.Sprint("p", i), bundle)
		lines += fmt.Sprintf("%d*p%d@%d ", 1+i%5, i, 500+7*i)
	}

	req := s.request(automatically, orderOf("o", lines))

	for b.Loop() {
		var out wire.ValidationResponse
		if err := s.Redemption.Validate(b.Context(), s.Call, req, &out); err != nil || out.Order.TotalDiscountAmount == 0 {
			b.Fatalf("no discount: %v", err)
		}
	}
}
