//go:build e2e

package test

import (
	"net/http"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

func amountOff(amount int64) *wire.PromotionAction {
	return &wire.PromotionAction{Discount: &wire.Discount{Type: wire.DiscountAmount, AmountOff: wire.Some(amount)}}
}

func tellPromotions(s *surface) {
	made, err := s.c.CreateCampaign(s.ctx, &wire.CampaignCreate{Name: "autumn offers", CampaignType: wire.CampaignPromotion, Promotion: &wire.PromotionTiers{
		Tiers: []wire.PromotionTierCreate{{Name: "3 off", Action: amountOff(300)}}}})
	s.ok(err)
	first := made.Promotion.Tiers[0].ID
	offered := func(want ...string) {
		s.Helper()
		found, err := s.c.ValidatePromotions(s.ctx, &wire.ValidateRequest{Order: &wire.Order{Amount: wire.Some[int64](5000)}})
		s.ok(err)
		var ids []string
		for _, p := range found.Promotions {
			ids = append(ids, p.ID)
		}
		if len(ids) != len(want) || len(ids) > 0 && ids[0] != want[0] {
			s.Errorf("offered %v, want %v", ids, want)
		}
		_, one := s.send("POST", "/v1/promotions/tiers/"+first+"/validation", "application/json", `{"order":{"amount":5000}}`)
		if strings.HasPrefix(one, `{"valid":true`) != slices.Contains(ids, first) {
			s.Errorf("offered %v, and of %s alone is said %s", ids, first, one)
		}
	}
	offered(first)
	reportOnPromotion(s, made.ID)
	inStore, err := s.c.StorePromotions(s.ctx, &wire.ValidateRequest{Order: &wire.Order{Amount: wire.Some[int64](5000)}})
	s.ok(err)
	if len(inStore.Promotions) != 0 {
		s.Errorf("online promotions apply in stores: %v", inStore.Promotions)
	}
	second, err := s.c.CreatePromotionTier(s.ctx, "autumn offers", &wire.PromotionTierCreate{Name: "5 off", Banner: "Save 5.00", Action: amountOff(500)})
	s.ok(err)
	offered(second.ID, first)

	read := func() *wire.PromotionTier {
		s.Helper()
		tier, err := s.c.PromotionTier(s.ctx, second.ID)
		s.ok(err)
		return tier
	}
	read()
	_, err = s.c.UpdatePromotionTier(s.ctx, second.ID, &wire.PromotionTierUpdate{Banner: wire.Some("Save five")})
	s.ok(err)
	if tier := read(); tier.Banner != "Save five" || tier.Hierarchy != 2 {
		s.Errorf("changed to %+v", tier)
	}
	_, err = s.c.DisablePromotionTier(s.ctx, second.ID)
	s.ok(err)
	if read().Active {
		s.Error("disable does nothing")
	}
	offered(first)
	_, err = s.c.EnablePromotionTier(s.ctx, second.ID)
	s.ok(err)
	if !read().Active {
		s.Error("enable does nothing")
	}

	status, answer := s.send(http.MethodPost, "/v1/promotions/tiers/"+second.ID+"/redemption", "application/json", `{"order":{"amount":5000}}`)
	if status != 200 || read().Summary.Redemptions.Total != 1 {
		s.Errorf("redeemed by the older path: %d %s", status, answer)
	}
	together, err := s.c.Redeem(s.ctx, &wire.RedeemRequest{Order: &wire.Order{Amount: wire.Some[int64](5000)}, Redeemables: []wire.Redeemable{
		{Object: wire.ObjectPromotionTier, ID: first}, {Object: wire.ObjectPromotionTier, ID: second.ID}}})
	s.ok(err)
	if together.Order.TotalAppliedDiscountAmount != 800 {
		s.Errorf("together %+v", together.Order)
	}

	tellQualifications(s, first)
	tellStacks(s, made.ID, first, second.ID)

	all, err := s.c.PromotionTiers(s.ctx, client.TierQuery{Available: wire.Some(true)})
	s.ok(err)
	own, err := s.c.CampaignTiers(s.ctx, made.ID)
	s.ok(err)
	if len(all.Data) != 2 || len(own.Data) != 2 || own.Data[1].ID != second.ID {
		s.Errorf("listed %+v and %+v", all, own)
	}
	s.ok(s.c.DeletePromotionTier(s.ctx, second.ID))
	_, err = s.c.PromotionTier(s.ctx, second.ID)
	s.refused(err, wire.KeyNotFound)
	offered(first)
	s.ok(s.c.DeletePromotionTier(s.ctx, first))
}

func tellStacks(s *surface, campaign string, tiers ...string) {
	made, err := s.c.CreatePromotionStack(s.ctx, campaign, &wire.PromotionStackCreate{Name: "both at once", Tiers: &wire.StackTiers{IDs: tiers}})
	s.ok(err)
	read := func() *wire.PromotionStack {
		s.Helper()
		stack, err := s.c.PromotionStack(s.ctx, campaign, made.ID)
		s.ok(err)
		return stack
	}
	read()
	_, err = s.c.UpdatePromotionStack(s.ctx, campaign, made.ID, &wire.PromotionStackUpdate{Name: wire.Some("the two")})
	s.ok(err)
	if stack := read(); stack.Name != "the two" || len(stack.Tiers.IDs) != 2 {
		s.Errorf("changed to %+v", stack)
	}
	out, err := s.c.Redeem(s.ctx, &wire.RedeemRequest{Order: &wire.Order{Amount: wire.Some[int64](5000)},
		Redeemables: []wire.Redeemable{{Object: wire.ObjectPromotionStack, ID: made.ID}}})
	s.ok(err)
	if len(out.Redemptions) != 2 || out.Order.TotalAppliedDiscountAmount != 800 {
		s.Errorf("redeemed %+v", out)
	}
	all, err := s.c.PromotionStacks(s.ctx, client.Page{})
	s.ok(err)
	own, err := s.c.CampaignStacks(s.ctx, campaign)
	s.ok(err)
	if len(all.Data) != 1 || len(own.Data) != 1 || own.Data[0].ID != made.ID {
		s.Errorf("listed %+v and %+v", all, own)
	}
	s.ok(s.c.DeletePromotionStack(s.ctx, campaign, made.ID))
	_, err = s.c.PromotionStack(s.ctx, campaign, made.ID)
	s.refused(err, wire.KeyNotFound)
}

func tellQualifications(s *surface, tier string) {
	req := &wire.QualificationRequest{Scenario: wire.ScenarioAll, Cart: wire.ValidateRequest{Order: &wire.Order{Amount: wire.Some[int64](5000)}}}
	req.Options.Filters = wire.Raw(`{"resource_id":{"conditions":{"$is":["` + tier + `"]}}}`)
	found, err := s.c.Qualify(s.ctx, req)
	s.ok(err)
	if data := found.Redeemables.Data; len(data) != 1 || data[0].ID != tier || data[0].Order.TotalAppliedDiscountAmount != 300 {
		s.Errorf("qualified %+v", data)
	}
	prices, err := s.c.Prices(s.ctx, &wire.PricesRequest{Order: &wire.Order{Items: []wire.OrderItem{{SourceID: "tea", Price: wire.Some[int64](500)}}}})
	s.ok(err)
	if want := []wire.Price{{Price: 500, SalePrice: 500}}; !slices.Equal(prices.Data, want) {
		s.Errorf("prices = %v, want %v", prices.Data, want)
	}
	ann, err := s.c.PutCustomer(s.ctx, &wire.Customer{SourceID: "ann who qualifies"})
	s.ok(err)
	s.voucher("QUALIFIES", nil)
	_, err = s.c.UpdateVoucher(s.ctx, "QUALIFIES", &wire.VoucherUpdate{HolderID: wire.Some(ann.ID)})
	s.ok(err)
	_, err = s.c.CreateCampaign(s.ctx, &wire.CampaignCreate{Name: "qualifying", Type: wire.CampaignAutoUpdate, Voucher: &wire.CampaignVoucher{
		Type: wire.VoucherDiscount, Discount: amountOff(4900).Discount}})
	s.ok(err)
	for path, want := range map[string]string{"vouchers": "QUALIFIES", "campaigns": "qualifying"} {
		status, answer := s.send(http.MethodPost, "/v1/"+path+"/qualification", "application/json",
			`{"customer":{"source_id":"ann who qualifies"},"order":{"amount":5000}}`)
		if status != 200 || !strings.Contains(answer, want) {
			s.Errorf("%s: %d %s", path, status, answer)
		}
	}
}

// reportOnPromotion reads the reports of an unused promotion on the whole order.
func reportOnPromotion(s *surface, id string) {
	results, err := s.c.PromotionResults(s.ctx, id)
	s.ok(err)
	page, err := s.c.ListPromotionResults(s.ctx, id, "camp_none")
	s.ok(err)

	if len(results.Currencies) != 1 || len(page.Data) != 1 || page.Data[0].CampaignID != id {
		s.Errorf("results = %+v and %+v, want one currency and one promotion", results, page.Data)
	}

	s.send("POST", "/v1/products", "application/json", `{"source_id":"rake"}`)
	s.send("POST", "/v1/products/rake/skus", "application/json", `{"source_id":"rake-long"}`)
	defer s.send("DELETE", "/v1/products/rake", "", "")

	ofProduct, err := s.c.ProductPromotions(s.ctx, "rake", client.Page{})
	s.ok(err)
	ofSKU, err := s.c.SKUPromotions(s.ctx, "rake-long", client.Page{})
	s.ok(err)

	if slices.ContainsFunc(slices.Concat(ofProduct.Data, ofSKU.Data), func(p wire.ProductPromotion) bool { return p.CampaignID == id }) {
		s.Errorf("a product lists a promotion on the whole order")
	}
}
