package shopsim

import (
	"cmp"
	"slices"
)

// order generates the lifecycle of one order. It assumes that each step succeeds (G1); the steps
// that follow a decline exercise the server's rejections.
type order struct {
	shop     *shop
	id       string
	customer string
	lines    []line
	features []Feature
	named    []string // IDs of the redeemables in its requests
	soldOut  []string // products that its promotions must not add
	deposit  int      // returned in a negative line, which follows the others

	// A register sends no order number, and then uses the ID that the server has assigned.
	isUnnumbered bool
	assignedID   string

	sale    *Operation // the first redemption request, once generated
	pending []Operation
}

func newOrder(s *shop, id string) *order {
	o := &order{shop: s, id: id, customer: pick(s.dice, customers...)}

	o.maybeUse(featureCurrencies, 15)
	o.maybeUse(featureReferrals, 12)
	o.maybeUse(featureShipping, 70)
	o.maybeUse(featureTax, 50)
	o.maybeUse(featureStacking, 100)

	for range s.between(1, 4) {
		o.addLine()
	}
	if o.uses(featureShipping) {
		o.lines = append(o.lines, line{product: shipping, quantity: 1})
	}

	return o
}

func (o *order) uses(f Feature) bool { return slices.Contains(o.features, f) }

func (o *order) maybeUse(f Feature, percent int) {
	if o.shop.sometimes(f, percent) {
		o.features = append(o.features, f)
	}
}

func (o *order) path() string { return "/v1/orders/" + cmp.Or(o.assignedID, o.id) }

// cart returns the order as requests send it.
func (o *order) cart() object {
	var items []object
	total := 0

	for _, l := range o.lines {
		items = append(items, o.item(l))
		total += l.price * l.quantity

		if o.uses(featureTax) {
			total += l.tax()
		}
	}

	if o.deposit > 0 {
		items = append(items, object{"product_id": "empties", "price": -o.deposit, "quantity": 1})
	}

	cart := object{"items": items, "amount": total - o.deposit}
	if !o.isUnnumbered {
		cart["source_id"] = o.id
	}
	if o.uses(featureCurrencies) {
		cart["currency"] = secondCurrency
	}

	return cart
}

func (o *order) item(l line) object {
	item := l.item()
	if o.uses(featureTax) {
		item["exclusive_tax_amount"] = l.tax()
	}

	return item
}

// name returns the request entries for redeemables, and adds their features to the order.
func (o *order) name(redeemables []redeemable) []object {
	var entries []object
	for _, r := range redeemables {
		entries = append(entries, r.entry)
		o.named = append(o.named, r.id)
		o.features = append(o.features, r.features...)
	}

	return entries
}

// add appends an operation that starts no background work.
func (o *order) add(op Operation) {
	op.order = o.id
	op.Features = slices.Compact(slices.Sorted(slices.Values(o.features)))
	o.pending = append(o.pending, op)
}

// addWrite appends an operation that can change points or referral rewards.
func (o *order) addWrite(op Operation) {
	_, isMember := o.shop.points[o.customer]

	switch {
	case o.uses(featureReferrals):
		op.Barriers = []Barrier{referralBarrier(), earningsBarrier()}
	case isMember:
		op.Barriers = []Barrier{earningsBarrier()}
	}

	o.add(op)
}

// take removes and returns the operations generated so far.
func (o *order) take() []Operation {
	taken := o.pending
	o.pending = nil

	return taken
}
