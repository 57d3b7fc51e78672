package shopsim

import (
	"encoding/json"
	"maps"
	"slices"
)

// respell returns a version of the order as another system would write it.
func (o *paidOrder) respell(version object) object {
	written := maps.Clone(version)
	items := slices.Clone(version["items"].([]object))

	// The lines of an order without a redemption are numbered as they were last written.
	if !o.isOnlyWritten && o.chance(40) {
		items = inSingleUnits(items)
	}

	if o.chance(40) {
		items = append(items, object{"product_id": "leaflet", "price": 0, "quantity": 1})
	}

	if !o.isOnlyWritten && o.chance(40) {
		items = sample(o.dice, len(items), items)
	}

	if _, hasOwnDiscount := o.versions[0]["discount_amount"]; !hasOwnDiscount && o.chance(40) {
		written["discount_amount"] = 0
	}

	if !o.cart.uses(featureTax) && o.chance(40) {
		delete(written, "amount")
	}

	written["items"] = items

	return written
}

// inSingleUnits gives each unit its own line. The first has the tax.
func inSingleUnits(items []object) (units []object) {
	for _, item := range items {
		for i := range item["quantity"].(int) {
			unit := maps.Clone(item)
			unit["quantity"] = 1

			if i > 0 {
				delete(unit, "exclusive_tax_amount")
			}

			units = append(units, unit)
		}
	}

	return units
}

// editByWrite reports an edit by writing the order, as a shop's order sync does. The response lists no gifts, so
// the books could not follow an order that has any.
func (o *paidOrder) editByWrite() {
	if slices.ContainsFunc(o.gifts, func(units int) bool { return units > 0 }) {
		return
	}

	kept := o.amendCart()
	version := o.cart.cart()

	x := o.attempt(kindRecord, put(o.cart.path(), o.written(version, "PAID")))

	var stored struct {
		Due         *int `json:"difference_due"`
		Total       int  `json:"total_amount"`
		Redemptions map[string]storedRequest
	}

	err := json.Unmarshal(x.body, &stored)
	o.evidence.require(paidIsRefundable, err == nil && (x.succeeded() || x.reply.Key == "outdated_copy"), "the write failed (%v)", err)

	if stored.Due == nil { // it repeats a version, or misses one
		o.cart.lines = kept

		return
	}

	x.reply.DifferenceDue = *stored.Due

	o.recordUses(o.activeRedemptions(stored.Redemptions))
	o.recordChange(x, version, stored.Total)
}

// storedRequest is an entry of a stored order's redemptions.
type storedRequest struct {
	RolledBack string `json:"rollback_date"`
	Stacked    []string
}

// activeRedemptions reads what a change would have listed in its response.
func (o *paidOrder) activeRedemptions(requests map[string]storedRequest) *exchange {
	x := new(exchange)

	for _, parent := range slices.Sorted(maps.Keys(requests)) {
		if requests[parent].RolledBack != "" {
			continue
		}

		for _, id := range requests[parent].Stacked {
			var child movement
			o.fetch(get("/v1/redemptions/"+id), &child)

			x.reply.Redemptions = append(x.reply.Redemptions, child)
		}
	}

	return x
}
