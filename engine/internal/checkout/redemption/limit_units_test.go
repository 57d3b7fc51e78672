package redemption_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

const everyItemFree = `{"type":"PERCENT","percent_off":100,"effect":"APPLY_TO_ITEMS"}`

// limitedSale is a campaign with limits and the unlimited code SALE.
type limitedSale struct {
	*bootstraptest.World
	t *testing.T
}

func newLimitedSale(t *testing.T, discount, limits string) limitedSale {
	s := limitedSale{bootstraptest.New(t, 1), t}
	s.Campaign(`{"name":"sale","limits":[` + limits + `],"voucher":{"type":"DISCOUNT_VOUCHER","discount":` + discount + `,"redemption":{"quantity":null}}}`)
	s.Add("sale", "SALE", `{}`)
	return s
}

// saleItems returns order items for pairs of quantity and price. A product's ID is its price.
func saleItems(pairs ...int64) string {
	var items []string
	for i := 0; i < len(pairs); i += 2 {
		items = append(items, fmt.Sprintf(`{"quantity":%d,"price":%d,"product_id":"p%[2]d"}`, pairs[i], pairs[i+1]))
	}
	return `"items":[` + strings.Join(items, ",") + `]`
}

func saleCart(customer string, pairs ...int64) string {
	return `,"customer":{"source_id":"` + customer + `"},"order":{` + saleItems(pairs...) + `}`
}

func saleSession(key string) string { return `,"session":{"type":"LOCK","key":"` + key + `"}` }

func (s limitedSale) buy(cart string, discount int64) *wire.Redemption {
	s.t.Helper()
	r := s.Redeem("SALE", cart)
	if r.Order.TotalDiscountAmount != discount {
		s.t.Fatalf("%s: discount %d, want %d", cart, r.Order.TotalDiscountAmount, discount)
	}
	return r
}

func (s limitedSale) change(r *wire.Redemption, discount int64, pairs ...int64) {
	s.t.Helper()

	if got := s.discountAfterChange(r, pairs...); got != discount {
		s.t.Fatalf("change to %v: discount %d, want %d", pairs, got, discount)
	}
}

func (s limitedSale) discountAfterChange(r *wire.Redemption, pairs ...int64) int64 {
	s.t.Helper()
	var out wire.RedeemResponse
	req := bootstraptest.Decode[wire.OrderChange](s.t, `{"order":{`+saleItems(pairs...)+`}}`)
	s.OK(s.Changes.ChangeOrder(s.t.Context(), s.Keyed(fmt.Sprint("change-", s.Keys.Add(1))), r.Order.ID, req, &out))

	return out.Order.TotalDiscountAmount
}

func (s limitedSale) returnOne(r *wire.Redemption, line int64, policy string) int64 {
	s.t.Helper()
	refund, err := s.Orders.Return(s.t.Context(), s.Call, r.ID, &wire.ReturnRequest{Policy: policy, Items: []wire.ReturnItem{{Line: wire.Some(line)}}})
	s.OK(err)
	return refund.Amount
}

func (s limitedSale) rollBack(r *wire.Redemption) {
	s.t.Helper()
	_, err := s.Orders.Rollback(s.t.Context(), s.Call, r.ID, new(wire.RollbackRequest))
	s.OK(err)
}

func (s limitedSale) restartFromSnapshot() {
	_, err := s.Core.Shards[0].Log.Snapshot(s.t.Context())
	s.OK(err)
	s.Close()
	s.Open()
}

// usage returns the first campaign-wide limit.
func (s limitedSale) usage() wire.LimitUsage {
	s.t.Helper()
	s.OK(s.Customers.AwaitViews(s.t.Context()))
	summary, err := s.Reports.CampaignSummary(s.t.Context(), s.Call, "sale")
	s.OK(err)

	return summary.Limits[0]
}

func (s limitedSale) wantUsage(used, reserved int64) {
	s.t.Helper()
	if l := s.usage(); l.Used != used || l.Locked != reserved {
		s.t.Fatalf("%d used and %d reserved, want %d and %d", l.Used, l.Locked, used, reserved)
	}
}

func TestUnitLimitSpansOrders(t *testing.T) {
	s := newLimitedSale(t, everyItemFree, `{"scope":"per_code","units":3}`)
	s.buy(saleCart("a", 2, 2000), 4000)
	s.buy(saleCart("b", 1, 5000), 5000)
	s.Call.Languages = "en"
	e := s.Declined("SALE", saleCart("c", 1, 2000), wire.KeyQuantityExceeded)
	if e.LimitMeasure != wire.MeasureUnits || e.LimitScope != wire.ScopePerCode || e.ShopperMessage == "" {
		t.Errorf("%+v", e)
	}
}

func TestUnitLimitByDiscountType(t *testing.T) {
	t.Parallel()
	// The cart has three units at 30.00 and one at price, which is then returned.
	for name, c := range map[string]struct {
		discount, policy     string
		price, off, retained int64
	}{
		"highest price": {everyItemFree, wire.PolicyKeep, 4000, 7000, 1},
		"recomputed":    {everyItemFree, wire.PolicyRecompute, 4000, 7000, 2},
		"sale price":    {`{"type":"FIXED","fixed_amount":2500,"effect":"APPLY_TO_ITEMS"}`, wire.PolicyKeep, 1000, 1000, 2},
		"whole order":   {`{"type":"PERCENT","percent_off":10}`, wire.PolicyKeep, 4000, 700, 1},
		"bundle":        {`{"type":"AMOUNT","amount_off":500,"bundle":[{"quantity":2}]}`, wire.PolicyKeep, 1000, 500, 2},
		"free units":    {`{"type":"UNIT","unit_off":3,"unit_type":"p1000","effect":"ADD_MISSING_ITEMS"}`, wire.PolicyKeep, 1000, 2000, 1},
	} {
		t.Run(name, func(t *testing.T) {
			s := newLimitedSale(t, c.discount, `{"scope":"per_campaign","units":2}`)
			r := s.buy(saleCart("a", 3, 3000, 1, c.price), c.off)
			s.wantUsage(2, 0)
			s.returnOne(r, 1, c.policy)
			s.wantUsage(c.retained, 0)
		})
	}
}

func TestUnitLimitReservations(t *testing.T) {
	s := newLimitedSale(t, everyItemFree, `{"scope":"per_campaign","units":3,"period":"month"}`)
	first := s.buy(saleCart("a", 1, 100), 100)
	s.Validate("SALE", saleCart("b", 1, 100)+saleSession("phone"))
	cart := saleCart("b", 3, 100) + saleSession("laptop") // takes over the phone's unit
	if v := s.Validate("SALE", cart); v.Order.TotalDiscountAmount != 200 || v.Redeemables[0].Notice == "" {
		t.Fatalf("%+v", v)
	}
	s.restartFromSnapshot()
	s.wantUsage(1, 2)
	s.Declined("SALE", saleCart("c", 1, 100), wire.KeyLockedBySession)
	s.rollBack(first)
	s.buy(cart, 200) // as quoted
	s.wantUsage(2, 0)
}

func TestUnitLimitOfPromotion(t *testing.T) {
	w := bootstraptest.New(t, 1)
	tier := `{"name":"%s","action":{"discount":` + everyItemFree + `},"limits":[{"scope":"per_customer_per_code","units":2}]}`
	tiers := w.Campaign(`{"name":"sale","campaign_type":"PROMOTION","limits":[{"scope":"per_campaign","units":3}],
		"promotion":{"tiers":[` + fmt.Sprintf(tier, "one") + "," + fmt.Sprintf(tier, "two") + `]}}`).Promotion.Tiers
	req := bootstraptest.Request(t, "replaced", saleCart("a", 1, 100, 1, 200, 2, 400))
	req.Redeemables = []wire.Redeemable{{Object: wire.ObjectPromotionTier, ID: tiers[0].ID}, {Object: wire.ObjectPromotionTier, ID: tiers[1].ID}}
	var out wire.RedeemResponse
	w.OK(w.Redemption.Redeem(t.Context(), w.Call, req, &out))
	if out.Order.TotalAmount != 100 {
		t.Errorf("total %d, want 100", out.Order.TotalAmount)
	}
	s := limitedSale{w, t}
	s.wantUsage(3, 0)
	s.returnOne(&out.Redemptions[0], 1, wire.PolicyKeep)
	s.wantUsage(2, 0)
}

func TestUnitLimitsMatchModel(t *testing.T) {
	const total, perCustomer, price = 7, 3, 6000
	s := newLimitedSale(t, everyItemFree, `{"scope":"per_campaign","units":7},{"scope":"per_customer_per_campaign","units":3}`)
	rng := suite.Rand(t)
	var orders [8]struct { // orders 2k and 2k+1 have the same customer
		redemption      *wire.Redemption
		quantity, units int64
		earlier         [5][]int64 // the units before earlier changes, by quantity
		hasReturn       bool
	}
	var used int64
	for step := range 150 {
		i, quantity := rng.IntN(len(orders)), 1+rng.Int64N(4)
		o := &orders[i]
		used -= o.units
		granted := min(quantity, total-used, perCustomer-orders[i^1].units)
		cart := saleCart(fmt.Sprint("c", i/2), quantity, price)
		switch action := rng.IntN(5); {
		case o.redemption == nil && granted == 0:
			s.Declined("SALE", cart, wire.KeyQuantityExceeded)
		case o.redemption == nil:
			if action < 2 {
				cart += saleSession(fmt.Sprint("s", step))
				s.Validate("SALE", cart)
				s.wantUsage(used, granted)
			}
			o.redemption, o.quantity, o.units = s.buy(cart, granted*price), quantity, granted
		case action == 0 || o.quantity == 0:
			s.rollBack(o.redemption)
			o.redemption, o.units, o.earlier, o.hasReturn = nil, 0, [5][]int64{}, false
		case action < 3:
			// The order need not get the room that the limits have gained since its sale.
			discount := s.discountAfterChange(o.redemption, quantity, price)
			units := s.usage().Used - used
			undoesAddition := quantity < o.quantity && slices.Contains(o.earlier[quantity], units)
			o.earlier[o.quantity] = append(o.earlier[o.quantity], o.units)

			if units > granted || units < min(o.units, quantity) && !undoesAddition {
				t.Fatalf("step %d: %d of %d units are discounted, with %d before and room for %d", step, units, quantity, o.units, granted)
			}

			// A return takes its share of the discount from the units that stay.
			if discount > units*price || discount < units*price && !o.hasReturn {
				t.Fatalf("step %d: discount = %d for %d units", step, discount, units)
			}

			o.quantity, o.units = quantity, units
		default:
			policy := []string{wire.PolicyKeep, wire.PolicyRecompute}[action-3]
			s.returnOne(o.redemption, 0, policy)
			o.quantity, o.hasReturn = o.quantity-1, true
			o.units = min(o.units, o.quantity)

			// Like a change to the same goods, RECOMPUTE can undo an addition.
			if units := s.usage().Used - used; policy == wire.PolicyRecompute && slices.Contains(o.earlier[o.quantity], units) {
				o.units = min(o.units, units)
			}
		}
		used += o.units
		s.wantUsage(used, 0)
		if step%40 == 39 {
			s.ArchiveEarly()
		}
	}
}

func TestUndoneChangeStaysWithinAUnitLimit(t *testing.T) {
	t.Parallel()

	for others, discount := range map[int64]int64{1: 200, 2: 100} {
		s := newLimitedSale(t, everyItemFree, `{"scope":"per_campaign","units":3}`)

		r := s.buy(saleCart("a", 3, 100), 300)
		s.change(r, 100, 1, 100)
		s.buy(saleCart("b", others, 100), others*100)

		s.change(r, discount, 3, 100)
		s.wantUsage(3, 0)
	}
}

// The limit has room for all three units by then, but the order goes back to its one discounted unit.
func TestUndoneChangeCountsOnlyItsDiscountedUnits(t *testing.T) {
	t.Parallel()

	for name, discount := range map[string]string{
		"items":       `{"type":"PERCENT","percent_off":50,"effect":"APPLY_TO_ITEMS"}`,
		"whole order": `{"type":"PERCENT","percent_off":50}`,
	} {
		t.Run(name, func(t *testing.T) {
			s := newLimitedSale(t, discount, `{"scope":"per_campaign","units":3}`)

			other := s.buy(saleCart("b", 2, 100), 100)
			r := s.buy(saleCart("a", 1, 1000, 2, 100), 500)
			s.rollBack(other)

			s.change(r, 500, 1, 1000)
			s.change(r, 500, 1, 1000, 2, 100)
			s.wantUsage(1, 0)
		})
	}
}

func TestUndoneChangeCountsPartOfALine(t *testing.T) {
	t.Parallel()

	for name, c := range map[string]struct {
		discount string
		perUnit  int64
	}{
		"items":       {`{"type":"PERCENT","percent_off":50,"effect":"APPLY_TO_ITEMS"}`, 500},
		"whole order": {`{"type":"PERCENT","percent_off":50}`, 500},
		"gifts":       {`{"type":"UNIT","unit_off":3,"unit_type":"p1000","effect":"ADD_MISSING_ITEMS"}`, 1000},
	} {
		t.Run(name, func(t *testing.T) {
			s := newLimitedSale(t, c.discount, `{"scope":"per_campaign","units":5}`)

			other := s.buy(saleCart("b", 3, 1000), 3*c.perUnit)
			r := s.buy(saleCart("a", 3, 1000, 2, 100), 2*c.perUnit)
			s.rollBack(other)

			s.change(r, 2*c.perUnit, 3, 1000)
			s.change(r, 2*c.perUnit, 3, 1000, 2, 100)
			s.wantUsage(2, 0)
		})
	}
}

func TestUnitLimitIgnoresCheaperItems(t *testing.T) {
	t.Parallel()
	s := newLimitedSale(t, `{"type":"PERCENT","percent_off":50,"effect":"APPLY_TO_ITEMS"}`, `{"scope":"per_campaign","units":2}`)
	r := s.buy(saleCart("a", 2, 50000), 50000)
	s.change(r, 50000, 2, 50000, 2, 100)
	s.wantUsage(2, 0)
}

func TestUnitLimitRefunds(t *testing.T) {
	t.Parallel()
	const keep, recompute = wire.PolicyKeep, wire.PolicyRecompute
	type step struct {
		policy              string
		line, refund, units int64
	}
	// One unit is free, and the refunds add up to the 90.00 paid.
	for name, c := range map[string]struct {
		items []int64
		off   int64
		steps []step
	}{
		"discount moves":               {[]int64{3, 3000, 1, 4000}, 4000, []step{{recompute, 1, 3000, 1}, {recompute, 0, 3000, 1}, {recompute, 0, 3000, 1}, {recompute, 0, 0, 0}}},
		"released unit stays released": {[]int64{1, 4000, 1, 5000, 1, 6000}, 6000, []step{{keep, 2, 0, 0}, {recompute, 0, 4000, 0}, {recompute, 1, 5000, 0}}},
		"discount never grows":         {[]int64{4, 3000}, 3000, []step{{keep, 0, 3000, 1}, {recompute, 0, 3000, 1}, {recompute, 0, 3000, 1}, {recompute, 0, 0, 0}}},
	} {
		t.Run(name, func(t *testing.T) {
			discount := `{"type":"PERCENT","percent_off":100,"effect":"APPLY_TO_ITEMS"}`
			s := newLimitedSale(t, discount, `{"scope":"per_campaign","units":1}`)
			r := s.buy(saleCart("a", c.items...), c.off)
			for i, want := range c.steps {
				if got := s.returnOne(r, want.line, want.policy); got != want.refund {
					t.Fatalf("return %d refunds %d, want %d", i, got, want.refund)
				}
				s.wantUsage(want.units, 0)
			}
		})
	}
}

// The discount follows the cheapest item as in a new checkout, with or without a unit limit.
func TestUnitLimitOnCheapestItem(t *testing.T) {
	t.Parallel()
	for _, limits := range []string{"", `{"scope":"per_customer_per_campaign","units":2}`} {
		s := newLimitedSale(t, `{"type":"PERCENT","percent_off":50,"effect":"APPLY_TO_CHEAPEST","aggregated_quantity_limit":null}`, limits)
		r := s.buy(saleCart("a", 2, 5000), 5000)
		s.change(r, 5000, 2, 5000, 2, 9000)
		s.change(r, 100, 2, 5000, 2, 100)
		s.buy(saleCart("b", 2, 5000, 2, 100), 100)
		s.change(r, 100, 2, 5000) // removing goods never raises the discount
	}
}
