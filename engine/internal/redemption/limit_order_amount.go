package redemption

import (
	"context"
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
)

// An order amount budget counts each order once, however many of the campaign's codes it uses,
// until the last of them is rolled back. It counts the undiscounted amount in the project's
// currency.

// countsOrder reports whether a limit counts the order amount. The flag excludes counters that only
// feed a rule.
func (p *Part) countsOrder(enforcedOnly bool) bool {
	for i := range p.usages {
		if p.usages[i].Measure == shard.MeasureOrder && (!enforcedOnly || p.limits[i].Most != countOnly) {
			return true
		}
	}
	return false
}

// checkPriced returns why the order has no amount in the project's currency, or OK.
func (ev *Evaluation) checkPriced() coupon.Outcome {
	switch {
	case ev.assume.AnyOrder:
		return coupon.OK
	case !ev.Cart.HasOrder:
		return coupon.MissingOrder
	case ev.priced == coupon.OK && ev.Cart.IsForeign():
		return coupon.CurrencyMismatch
	}
	return ev.priced
}

// countOrder sets the order amount that p's limits count.
func (ev *Evaluation) countOrder(p *Part) {
	if !p.countsOrder(false) || ev.checkPriced() != coupon.OK {
		return
	}
	if ev.automatic.extent == eligibleSales {
		p.use.Order = 1 // each line is checked on its own
		return
	}
	result := ev.Stack.Result()
	if p.use.Order = result.InitialAmount; !ev.isStacked() {
		p.use.Order = result.Amount - ev.addedItemsCost(p, result)
	}
}

// addedItemsCost returns the cost of the free items that a single code added. Its record includes them
// in the order amount; totals exclude them, except for v1.1.0 discounts.
func (ev *Evaluation) addedItemsCost(p *Part, result *promo.Result) int64 {
	if !ev.isPurchasedOnly(p) {
		return 0
	}
	return result.Amount - result.InitialAmount
}

// withAdded appends that cost to the code's details.
func (ev *Evaluation) withAdded(p *Part, result *promo.Result) []byte {
	cost := ev.addedItemsCost(p, result)
	if cost == 0 {
		return p.use.Details
	}
	return shard.AppendDetail(p.use.Details, shard.TagAdded, binary.AppendUvarint(nil, uint64(cost)))
}

// countOrderOnce skips the order amount or customer if a preceding code already counts it.
func (ev *Evaluation) countOrderOnce(p *Part) {
	for i := range p.usages {
		t := &p.usages[i]
		t.Again = (t.Measure == shard.MeasureOrder || t.Measure == shard.MeasureCustomers) &&
			slices.ContainsFunc(ev.chosen, func(before *Part) bool { return t.IsAmong(before.usages) })
	}
}

// shareOrder makes the order count until its last counting code is rolled back, if every node
// supports that.
func (co *checkout) shareOrder(ctx context.Context) (err error) {
	co.sharesOrder = false
	if slices.ContainsFunc(co.Evaluation.chosen, func(p *Part) bool {
		return slices.ContainsFunc(p.usages, func(t shard.Take) bool { return t.Again })
	}) {
		co.sharesOrder, err = co.Service.OrdersEnabled(ctx)
	}
	return domain.WireError(co.Call, err)
}
