package main

// usualValues lists the value that a string field has in most checkouts, by type and JSON name. It is
// appended together with the name, and needs no check for escapes.
var usualValues = map[string]string{
	"Assignments.data_ref":               "data",
	"Assignments.object":                 "list",
	"Channel.channel_type":               "API",
	"Discount.effect":                    "APPLY_TO_ORDER",
	"Discount.type":                      "PERCENT",
	"OrderCalculated.object":             "order",
	"OrderCalculated.status":             "CREATED",
	"OrderItem.related_object":           "product",
	"OrderItemCalculated.object":         "order_item",
	"OrderItemCalculated.related_object": "product",
	"PublishSummary.object":              "list",
	"Redemption.object":                  "redemption",
	"Redemption.related_object_type":     "voucher",
	"Redemption.result":                  "SUCCESS",
	"Redemption.status":                  "SUCCEEDED",
	"RedemptionSummary.object":           "list",
	"SimpleCustomer.object":              "customer",
	"Voucher.object":                     "voucher",
	"Voucher.type":                       "DISCOUNT_VOUCHER",
}

// usualValue begins an if statement that appends a field's usual value, and leaves it open after "else".
// It reports false, and writes nothing, if the field has no such value.
func (g *generator) usualValue(owner, name, v string) bool {
	usual, ok := usualValues[owner+"."+name]
	if ok {
		g.printf("if %s == %q {\nb = append(b, `,%q:%[2]q`...)\n} else ", v, usual, name)
	}

	return ok
}
