package bench

import (
	"fmt"
	"math"

	"github.com/scrip-engine/scrip/wire"
)

// unitSale is a flash sale that limits units, in total and per customer.
type unitSale struct{ total, perCustomer int64 }

const unitPrice, unitDiscount = 2500, 1000

func (s unitSale) configure(req *wire.CampaignCreate) {
	req.Voucher.Discount = &wire.Discount{Type: wire.DiscountFixed, FixedAmount: wire.Some[int64](unitPrice - unitDiscount), Effect: wire.EffectApplyToItems}
	req.Limits = []wire.CampaignLimit{
		{Scope: wire.ScopePerCampaign, Units: wire.Some(s.total)},
		{Scope: wire.ScopePerCustomerPerCampaign, Units: wire.Some(s.perCustomer)},
	}
}

// orders has each new customer order one unit more than their limit.
func (s unitSale) orders() *orders {
	items := fmt.Sprintf(`"items":[{"product_id":"p1","quantity":%d,"price":%d}]`, s.perCustomer+1, unitPrice)
	return &orders{replay: []replayOrder{{members: items}}, customers: math.MaxUint64}
}

// checkUnits derives the units sold from the listed discounts. Only the last order may get fewer
// than the per-customer limit.
func (a *auditor) checkUnits(set *Set) {
	var discount, allowed int64
	for _, f := range a.found {
		if a.setOf(f.code) != set {
			continue
		}
		if f.discount > set.units.perCustomer*unitDiscount {
			a.addViolation("P2: a customer got %d units, and the limit is %d", f.discount/unitDiscount, set.units.perCustomer)
		}
		discount += f.discount
		allowed += set.units.perCustomer
	}

	want := min(allowed, set.units.total)
	// An order can get the remainder of the stock while reservations hold the rest.
	mayFallShort := a.shape.reservation > 0 && set.units.total%set.units.perCustomer != 0

	if discount > want*unitDiscount || discount < want*unitDiscount && !mayFallShort {
		a.addViolation("P2: %s discounted %d units instead of %d", set.Campaign, discount/unitDiscount, want)
	}
}
