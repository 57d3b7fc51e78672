package offers

import (
	"context"
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
)

// A budget over the value of orders counts each order once, whatever number of the campaign's
// codes it has, and until the last of them is given back: with what it costs before discounts, and in the project's
// currency.

// countsOrder reports whether a limit of the code counts what the order costs; refuses: one that
// is not only there for a rule, which knows itself what it needs.
func (p *part) countsOrder(refuses bool) bool {
	for i := range p.takes {
		if p.takes[i].Measure == shard.MeasureOrder && (!refuses || p.limits[i].Most != boundless) {
			return true
		}
	}
	return false
}

// unpriced says why nobody knows what the order costs in the project's currency. Whoever asks
// without an order asks for any.
func (ev *Evaluation) unpriced() coupon.Outcome {
	switch {
	case ev.assume.AnyOrder:
		return coupon.OK
	case !ev.cart.has:
		return coupon.MissingOrder
	case ev.priced == coupon.OK && ev.cart.isForeign():
		return coupon.CurrencyMismatch
	}
	return ev.priced
}

// countOrder notes what the order costs, as its record will have it.
func (ev *Evaluation) countOrder(p *part) {
	if !p.countsOrder(false) || ev.unpriced() != coupon.OK {
		return
	}
	result := ev.stack.Result()
	if p.use.Order = result.InitialAmount; !ev.several() {
		p.use.Order = result.Amount - ev.addedAlone(p, result)
	}
}

// addedAlone is what the free units cost that the only code of a request has put into the order. Its record has them in the
// amount of the order, and sums leave them out, but for discounts of v1.1.0.
func (ev *Evaluation) addedAlone(p *part, result *promo.Result) int64 {
	if !ev.isOfGoods(p) {
		return 0
	}
	return result.Amount - result.InitialAmount
}

// withAdded is the details of the only code, with that.
func (ev *Evaluation) withAdded(p *part, result *promo.Result) []byte {
	cost := ev.addedAlone(p, result)
	if cost == 0 {
		return p.use.Details
	}
	return shard.AppendDetail(p.use.Details, shard.TagAdded, binary.AppendUvarint(nil, uint64(cost)))
}

// countOnce leaves the order out where a code before this one counts it already.
func (ev *Evaluation) countOnce(p *part) {
	for i := range p.takes {
		t := &p.takes[i]
		t.Again = t.Measure == shard.MeasureOrder &&
			slices.ContainsFunc(ev.chosen, func(before *part) bool { return t.IsAmong(before.takes) })
	}
}

// shareOrder has the order count until the last of the codes is given back that count it, once all nodes know that rule.
func (co *checkout) shareOrder(ctx context.Context) (err error) {
	co.shares = false
	if slices.ContainsFunc(co.ev.chosen, func(p *part) bool {
		return slices.ContainsFunc(p.takes, func(t shard.Take) bool { return t.Again })
	}) {
		co.shares, err = co.E.sparesOrders(ctx)
	}
	return OrNil(co.C, err)
}
