package redemption_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// storefront is a new project, driven with the bodies that a shop sends.
type storefront struct{ *world }

func newStorefront(t testing.TB) storefront {
	t.Helper()

	return storefront{newWorld(t, 1)}
}

func percentOffOrder(percent int) string {
	return fmt.Sprintf(`{"type":"PERCENT","percent_off":%d}`, percent)
}

func amountOffOrder(amount int) string {
	return fmt.Sprintf(`{"type":"AMOUNT","amount_off":%d}`, amount)
}

func salePriceOn(price int, products string) string {
	return fmt.Sprintf(`{"type":"FIXED","fixed_amount":%d,"effect":"APPLY_TO_ITEMS","applicable_to":%s}`, price, targetList(products))
}

func bundlePrice(quantity, price int, products string) string {
	return fmt.Sprintf(`{"type":"FIXED","fixed_amount":%d,"bundle":[{"quantity":%d,"of":%s}]}`, price, quantity, targetList(products))
}

func cheapestFreeOf(quantity int) string {
	return fmt.Sprintf(`{"type":"PERCENT","percent_off":100,"effect":"APPLY_TO_CHEAPEST","aggregated_quantity_limit":1,"buy":{"quantity":%d}}`, quantity)
}

func targetList(products string) string {
	return `[{"source_id":"` + strings.Join(strings.Fields(products), `"},{"source_id":"`) + `"}]`
}

func campaignLimit(measure string, most int) string {
	return fmt.Sprintf(`"limits":[{"scope":"per_campaign",%q:%d}]`, measure, most)
}

// orderOf returns the order field for lines such as "2*shoe@10000".
func orderOf(sourceID, lines string) string {
	var items []string

	for _, line := range strings.Fields(lines) {
		quantity, rest, _ := strings.Cut(line, "*")
		product, price, _ := strings.Cut(rest, "@")
		items = append(items, fmt.Sprintf(`{"source_id":%q,"quantity":%s,"price":%s}`, product, quantity, price))
	}

	return fmt.Sprintf(`"order":{"source_id":%q,"items":[%s]}`, sourceID, strings.Join(items, ","))
}

func withCodes(codes ...string) string {
	return `"redeemables":[{"object":"voucher","id":"` + strings.Join(codes, `"},{"object":"voucher","id":"`) + `"}]`
}

func jsonObject(fields ...string) string { return "{" + strings.Join(fields, ",") + "}" }

func (s storefront) newName() string { return fmt.Sprint("N", s.Keys.Add(1)) }

// offer creates a campaign and a reusable code with the same name.
func (s storefront) offer(discount string, fields ...string) string {
	s.Helper()

	name := s.newName()
	s.Campaign(jsonObject(append(fields, `"name":"`+name+`"`,
		`"voucher":{"type":"DISCOUNT_VOUCHER","discount":`+discount+`,"redemption":{"quantity":null}}`)...))
	s.Add(name, name, "{}")

	return name
}

// rule creates a validation rule with one condition, and returns the field that assigns it.
func (s storefront) rule(condition string) string {
	s.Helper()

	body := fmt.Sprintf(`{"name":%q,"rules":{"1":%s}}`, s.newName(), condition)
	rule, err := s.Campaigns.CreateValidationRule(s.Context(), s.Call, bootstraptest.Decode[wire.ValidationRuleCreate](s, body))
	s.OK(err)

	return `"validation_rules":["` + rule.ID + `"]`
}

func (s storefront) minimum(amount int) string {
	return s.rule(fmt.Sprintf(`{"name":"order.amount","conditions":{"$more_than_or_equal":[%d]}}`, amount))
}

func (s storefront) setStacking(patch catalog.StackingPatch) {
	s.patchPricing(&catalog.UpdateProject{Stacking: patch})
}

func (s storefront) checkout(fields ...string) (*wire.RedeemResponse, error) {
	out := new(wire.RedeemResponse)

	return out, s.Redemption.Redeem(s.Context(), s.Keyed(s.newName()), s.request(fields...), out)
}

// sell redeems a request and checks its total.
func (s storefront) sell(want int64, fields ...string) *wire.RedeemResponse {
	s.Helper()

	out, err := s.checkout(fields...)
	s.OK(err)

	if out.Order.TotalAmount != want {
		s.Errorf("redeemed total = %d, want %d", out.Order.TotalAmount, want)
	}

	return out
}

func (s storefront) rejects(key string, fields ...string) {
	s.Helper()

	_, err := s.checkout(fields...)
	s.Wants(err, key)
}

// price validates a request and checks its total.
func (s storefront) price(want int64, fields ...string) *wire.ValidationResponse {
	s.Helper()

	out := s.validateAll(fields...)
	if !out.Valid {
		s.Fatalf("validation = %+v, want a total of %d", out.Redeemables, want)
	}

	if out.Order.TotalAmount != want {
		s.Errorf("validated total = %d, want %d", out.Order.TotalAmount, want)
	}

	return out
}

// takeBack returns one unit of a product and checks the refund.
func (s storefront) takeBack(want int64, sale *wire.RedeemResponse, product, policy string) {
	s.Helper()

	redemption := sale.Parent
	if redemption == nil {
		redemption = &sale.Redemptions[0]
	}

	req := &wire.ReturnRequest{Items: []wire.ReturnItem{{SourceID: product}}, Policy: policy}
	out, err := s.Orders.Return(s.Context(), s.Keyed(s.newName()), redemption.ID, req)
	s.OK(err)

	if out.Amount != want {
		s.Errorf("refund for %s = %d, want %d", product, out.Amount, want)
	}
}

// wantUsed checks the usage of a campaign's first limit.
func (s storefront) wantUsed(campaign string, want int64) {
	s.Helper()

	view := s.Core.Catalog.View()
	stored, _ := view.CampaignByRef(s.Call.Caller.Project, campaign)

	if got := s.Redemption.LimitsUsed(s.Context(), &s.Call, view.Project(stored.Project), stored)[0].Used; got != want {
		s.Errorf("usage of the limit = %d, want %d", got, want)
	}
}

func (s storefront) rollBack(sale *wire.RedeemResponse) {
	s.Helper()

	redemption := sale.Parent
	if redemption == nil {
		redemption = &sale.Redemptions[0]
	}

	_, err := s.Orders.Rollbacks(s.Context(), s.Call, redemption.ID, new(wire.RollbackRequest))
	s.OK(err)
}
