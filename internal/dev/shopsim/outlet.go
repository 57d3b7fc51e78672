package shopsim

import "fmt"

// The outlet's codes. Each takes its result from stored data that the cart does not contain.
const (
	outletAny        = "OUTLET-ANY"        // the product's price
	outletRule       = "OUTLET-RULE"       // a rule on the product's metadata
	outletFiltered   = "OUTLET-FILTERED"   // a collection that filters by that metadata
	outletNewsletter = "OUTLET-NEWSLETTER" // a rule on the customer's metadata
)

const (
	outletProduct    = "lamp"
	outletCustomer   = "gil"
	outletCollection = "outlet"
)

// outlet is the part of a shop whose product, collection and customer are edited. Each edit changes
// the result of the checkout that follows it, so a node that misses the edit differs from the twin.
type outlet struct {
	dice
	orders int

	isOnSale     bool // the product's metadata
	filterOnSale bool // the value that the filtered collection selects
	isSubscribed bool
}

func (o *outlet) setup() []Operation {
	var s shop

	s.setUp(post("/v1/products", object{"source_id": outletProduct, "name": outletProduct, "price": 1500, "metadata": o.metadata()}))
	s.setUp(post("/v1/customers", o.profile()))
	s.setUp(post("/v1/vouchers/"+outletAny, reusable(tenPercent())))

	withRule := func(code, subject, property string) {
		condition := object{"name": subject, "property": property, "conditions": object{"$is": []bool{true}}}
		rule := s.create(code, post("/v1/validation-rules", object{"name": code, "rules": object{"1": condition}}))

		body := reusable(tenPercent())
		body["validation_rules"] = []string{rule}
		s.setUp(post("/v1/vouchers/"+code, body))
	}
	withRule(outletRule, "product.metadata", "sale")
	withRule(outletNewsletter, "customer.metadata", "newsletter")

	collection := s.create(outletCollection, post("/v1/product-collections", o.collection()))
	discount := tenPercent()
	discount["effect"] = "APPLY_TO_ITEMS"
	discount["applicable_to"] = []object{{"object": "products_collection", "id": collection}}
	s.setUp(post("/v1/vouchers/"+outletFiltered, reusable(discount)))

	return s.setup
}

func (o *outlet) metadata() object { return object{"sale": o.isOnSale} }

func (o *outlet) profile() object {
	return object{"source_id": outletCustomer, "metadata": object{"newsletter": o.isSubscribed}}
}

func (o *outlet) collection() object {
	condition := object{"conditions": object{"$is": []bool{o.filterOnSale}}}

	return object{"name": outletCollection, "type": "AUTO_UPDATE", "filter": object{"metadata.sale": condition}}
}

// editAndCheckOut returns an edit, followed by a checkout that depends on it and by a return on
// the previous order, which must not.
func (o *outlet) editAndCheckOut() []Operation {
	previous := o.orderID()
	operations := pick(o.dice, o.editPrice, o.editMetadata, o.editMetadata, o.editFilter, o.editProfile, o.revertProfile)()

	refund := post("/v1/redemptions/"+placeholder(previous)+"/returns", object{"items": []object{{"line": 0}}, "policy": "RECOMPUTE"})

	return append(operations, Operation{Kind: kindReturn, Request: refund, order: previous})
}

func (o *outlet) editPrice() []Operation {
	body := o.checkoutBody(outletAny, object{"product_id": outletProduct, "quantity": 2})

	return o.checkOutAfter(o.editProduct(object{"price": o.between(1000, 9000)}), body)
}

func (o *outlet) editMetadata() []Operation {
	o.isOnSale = !o.isOnSale
	body := o.checkoutBody(pick(o.dice, outletRule, outletFiltered), outletLine())

	return o.checkOutAfter(o.editProduct(object{"metadata": o.metadata()}), body)
}

func (o *outlet) editProduct(change object) Operation {
	if o.chance(65) {
		return Operation{Kind: kindEditProduct, Request: put("/v1/products/"+outletProduct, change)}
	}

	change["source_id"] = outletProduct
	name := fmt.Sprint("job-", o.orders)

	return Operation{
		Kind:    kindBulkEdit,
		Request: post("/v1/products/bulk/async", []object{change}),
		Binds:   name,
		Job:     new(get("/v1/async-actions/" + placeholder(name))),
	}
}

func (o *outlet) editFilter() []Operation {
	o.filterOnSale = !o.filterOnSale
	edit := Operation{Kind: kindEditCollection, Request: put("/v1/product-collections/"+placeholder(outletCollection), o.collection())}

	return o.checkOutAfter(edit, o.checkoutBody(outletFiltered, outletLine()))
}

func (o *outlet) editProfile() []Operation {
	return o.checkOutAfter(o.toggleNewsletter(), o.checkoutBody(outletNewsletter, outletLine()))
}

// revertProfile undoes an edit in a checkout. To a node that missed the edit, the profile looks unchanged.
func (o *outlet) revertProfile() []Operation {
	body := o.checkoutBody(outletAny, outletLine())
	body["customer"] = o.profile()

	edit := o.toggleNewsletter()
	o.isSubscribed = !o.isSubscribed

	return append(o.checkOutAfter(edit, body), report("/v1/customers/"+outletCustomer))
}

func (o *outlet) toggleNewsletter() Operation {
	o.isSubscribed = !o.isSubscribed

	return Operation{Kind: kindEditProfile, Request: put("/v1/customers/"+outletCustomer, o.profile())}
}

func outletLine() object { return object{"product_id": outletProduct, "quantity": 1, "price": 1500} }

func (o *outlet) orderID() string { return fmt.Sprint("outlet-", o.orders) }

// checkoutBody starts a new order.
func (o *outlet) checkoutBody(code string, line object) object {
	o.orders++

	return object{
		"redeemables": []object{voucher(code).entry},
		"customer":    object{"source_id": outletCustomer},
		"order":       object{"source_id": o.orderID(), "items": []object{line}},
	}
}

// checkOutAfter redeems directly after an edit, or first prices the cart and redeems the returned order.
func (o *outlet) checkOutAfter(edit Operation, body object) []Operation {
	if o.chance(60) {
		return []Operation{edit, {Kind: kindRedeem, Request: post("/v1/redemptions", body), Binds: o.orderID(), order: o.orderID()}}
	}

	kind := pick(o.dice, kindValidate, kindReserve, kindReserve)
	if kind == kindReserve {
		body["session"] = object{"type": "LOCK", "key": o.orderID(), "paying": o.chance(50)}
	}

	pricing := Operation{Kind: kind, Request: post("/v1/validations", body), Binds: o.orderID() + "-price", order: o.orderID()}
	body["order"] = placeholder(pricing.Binds + returnedOrder)

	return []Operation{edit, pricing, {Kind: kindEcho, Request: post("/v1/redemptions", body), Binds: o.orderID(), order: o.orderID()}}
}
