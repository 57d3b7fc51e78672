package shopsim

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
)

// probe reads an open order, and previews returns and changes of it.
type probe struct {
	*Accountant
	book *orderBook

	items       []object     // as read
	lines       []pricedLine // the same items, decoded
	isAutomatic bool         // its changes ask for automatic promotions
}

func (a *Accountant) newProbe(book *orderBook) *probe {
	p := &probe{Accountant: a, book: book, isAutomatic: book.isAutomatic() && a.shop.layout.chance(60)}

	var order struct{ Items json.RawMessage }
	a.fetch(get("/v1/orders/"+book.id), &order)

	if order.Items != nil {
		err := errors.Join(json.Unmarshal(order.Items, &p.items), json.Unmarshal(order.Items, &p.lines))
		book.require(validResponses, err == nil, "items = %s (%v)", order.Items, err)
	}

	return p
}

func (p *probe) String() string { return fmt.Sprint("the order shows ", p.lines) }

// evidence returns the order's trail for one invariant. Dry runs leave the books intact, so a
// violation hides none of another invariant.
func (p *probe) evidence(rule invariant, entries ...fmt.Stringer) *trail {
	t := p.book.probed[rule]
	if t == nil {
		t = p.newTrail()
		p.book.probed[rule] = t
	}

	t.entries = slices.Concat(p.book.entries, entries)

	return t
}

// dryChange previews a change to the given items. Without any, the order keeps its own.
func (p *probe) dryChange(items []object) *exchange {
	body := object{"dry": true}
	if items != nil {
		body["order"] = object{"items": items}
	}
	if p.isAutomatic {
		body["options"] = object{"automatic_promotions": true}
	}

	return p.try(kindChange, post("/v1/orders/"+p.book.id+"/changes", body))
}

func (p *probe) dryReturn(r removal, policy string) *exchange {
	body := object{"dry": true, "policy": policy, "items": []object{{"line": r.line, "quantity": r.quantity}}}

	return p.try(kindReturn, post("/v1/redemptions/"+p.book.activeUses()[0].id+"/returns", body))
}

// editableItems returns a copy of the items, without the fields that only responses have.
func editableItems(items []object) []object {
	calculated := []string{
		"product", "sku", "object", "adjustments", "subtotal_amount",
		"applied_discount_amount", "total_applied_discount_amount", "applied_payment_amount",
	}

	var copies []object
	for _, item := range items {
		item = maps.Clone(item)
		for _, field := range calculated {
			delete(item, field)
		}

		copies = append(copies, item)
	}

	return copies
}

// removal describes the same units for a return and for a change.
type removal struct {
	line, quantity int
	items          []object // the order without them
}

// chooseRemoval selects purchased units of one line.
func (p *probe) chooseRemoval() (r removal, found bool) {
	d := p.shop.layout

	for _, i := range d.Perm(len(p.lines)) {
		line, known := p.soldLine(i)
		if !known || line >= len(p.book.units) || p.book.lines[line].addedUnits() > 0 {
			continue
		}

		kept := min(p.lines[i].Quantity-p.lines[i].Returned, p.book.units[line])
		if kept <= 0 {
			continue
		}

		r = removal{line: line, quantity: d.between(1, kept), items: editableItems(p.items)}
		r.items[i]["returned_quantity"] = p.lines[i].Returned + r.quantity

		return r, true
	}

	return removal{}, false
}

// refund is what a return or change gives back. Charges are negative.
type refund struct {
	declined        string // the error key
	cash, giftCards int
	points          int // refunded by a return, or still spent after a change
}

func (r refund) String() string {
	if r.declined != "" {
		return r.declined
	}

	return fmt.Sprintf("refund of %d in cash and %d to gift cards (%d points)", r.cash, r.giftCards, r.points)
}

func (x *exchange) refund() refund {
	r := refund{declined: x.reply.Key, cash: x.reply.Amount}
	for _, m := range x.reply.Redemptions {
		r.giftCards += m.Gift.Amount
		r.points += m.Loyalty.Points
	}

	if x.Kind == kindChange {
		r.cash, r.giftCards = -x.reply.DifferenceDue, -x.reply.CreditsDue
	}

	return r
}
