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
func (r *Redemption) unpriced() coupon.Outcome {
	switch {
	case r.AnyOrder:
		return coupon.OK
	case !r.cart.has:
		return coupon.MissingOrder
	case r.priced == coupon.OK && r.cart.isForeign():
		return coupon.CurrencyMismatch
	}
	return r.priced
}

// countOrder notes what the order costs, as its record will have it.
func (r *Redemption) countOrder(p *part) {
	if !p.countsOrder(false) || r.unpriced() != coupon.OK {
		return
	}
	result := r.stack.Result()
	if p.use.Order = result.InitialAmount; !r.several() {
		p.use.Order = result.Amount - r.addedAlone(p, result)
	}
}

// addedAlone is what the free units cost that the only code of a request has put into the order. Its record has them in the
// amount of the order, and sums leave them out, but for discounts of v1.1.0.
func (r *Redemption) addedAlone(p *part, result *promo.Result) int64 {
	if !r.isOfGoods(p) {
		return 0
	}
	return result.Amount - result.InitialAmount
}

// withAdded is the details of the only code, with that.
func (r *Redemption) withAdded(p *part, result *promo.Result) []byte {
	cost := r.addedAlone(p, result)
	if cost == 0 {
		return p.use.Details
	}
	return shard.AppendDetail(p.use.Details, shard.TagAdded, binary.AppendUvarint(nil, uint64(cost)))
}

// countOnce leaves the order out where a code before this one counts it already.
func (r *Redemption) countOnce(p *part) {
	for i := range p.takes {
		t := &p.takes[i]
		t.Again = t.Measure == shard.MeasureOrder &&
			slices.ContainsFunc(r.chosen, func(before *part) bool { return t.IsAmong(before.takes) })
	}
}

// shareOrder has the order count until the last of the codes is given back that count it, once all nodes know that rule.
func (r *Redemption) shareOrder(ctx context.Context) (err error) {
	r.shares = false
	if slices.ContainsFunc(r.chosen, func(p *part) bool {
		return slices.ContainsFunc(p.takes, func(t shard.Take) bool { return t.Again })
	}) {
		r.shares, err = r.E.sparesOrders(ctx)
	}
	return OrNil(r.C, err)
}
