package shopsim

import (
	"maps"
	"slices"
)

const taxPercent = 19

// sizes are the SKUs of every product. They share its price.
var sizes = []string{"s", "m", "l"}

type line struct {
	product
	quantity int
	size     string // empty without a SKU
	motif    int    // metadata that distinguishes otherwise equal lines; 0 without

	isMeasured bool // its quantity is a weight
}

// item returns the line as requests send it, without tax.
func (l line) item() object {
	item := object{"product_id": l.id, "price": l.price, "quantity": l.quantity}
	if l.size != "" {
		item["sku_id"] = l.id + "-" + l.size
	}
	if l.motif != 0 {
		item["metadata"] = object{"motif": l.motif}
	}

	if l.isMeasured {
		item["measured"] = true
	}

	return item
}

func (l line) tax() int { return l.price * l.quantity * taxPercent / 100 }

// addLine often repeats a product: as an equal line, in another size or at another price.
func (o *order) addLine() {
	added := line{product: pick(o.shop.dice, products...), quantity: o.shop.between(1, 3)}
	d := o.shop.layout

	switch {
	case len(o.lines) > 0 && o.lines[0].product != shipping && d.chance(20):
		added = o.lines[0]
	case d.chance(50):
		added.size = pick(d, sizes...)
	case d.chance(10):
		added.price /= 3
	}

	if d.chance(15) {
		added.motif = d.between(1, 99)
	}

	o.lines = append(o.lines, added)
}

// paymentBody sometimes includes the goods, as a warehouse lists them: split and in another sequence.
func (o *order) paymentBody(status string) object {
	d := o.shop.layout
	if !d.chance(30) {
		return object{"status": status}
	}

	var items []object
	for _, l := range o.lines {
		item := o.item(l)

		if l.quantity > 1 && d.chance(50) {
			unit := maps.Clone(item)
			unit["quantity"] = 1
			item["quantity"] = l.quantity - 1

			if o.uses(featureTax) {
				unit["exclusive_tax_amount"] = l.tax() / l.quantity
				item["exclusive_tax_amount"] = l.tax() - l.tax()/l.quantity
			}

			items = append(items, unit)
		}

		items = append(items, item)
	}

	body := o.cart()
	body["status"] = status
	body["items"] = sample(d, len(items), items)

	return body
}

// amend exchanges a size, removes a unit, or sends a change without lines.
func (o *order) amend() {
	s := o.shop
	body := object{}

	if s.chance(70) {
		o.amendLine(s.IntN(len(o.lines)))
		body["order"] = o.cart()
	}
	if s.chance(50) {
		o.requestPromotions(body)
	}

	o.addWrite(Operation{Kind: kindChange, Request: post(o.path()+"/changes", body)})
}

func (o *order) amendLine(i int) {
	switch l := &o.lines[i]; {
	case l.size != "" && o.shop.chance(50):
		l.size = pick(o.shop.dice, sizes...)
	case l.quantity > 1:
		l.quantity--
	case len(o.lines) > 1:
		o.lines = slices.Delete(o.lines, i, i+1)
	}
}
