package dialect

import "encoding/json"

var vendure = system{
	name:  "vendure",
	title: "Vendure promotions",
	about: "From PostgreSQL, with `psql --csv` and the query `SELECT p.*, (SELECT count(*) FROM order_promotions_promotion u JOIN " +
		"\"order\" o ON o.id = u.\"orderId\" WHERE u.\"promotionId\" = p.id AND NOT o.active AND o.state NOT IN ('Cancelled', 'Draft') " +
		"AND o.type <> 'Seller') AS \"timesUsed\" FROM promotion p WHERE p.\"deletedAt\" IS NULL`. Channel restrictions and " +
		"per-customer usage are not included.",
	unit: Minor,
	columns: []column{
		{name: "couponCode", score: 1, to: code, parse: text, doc: "the code; automatic promotions have none and are rejected"},
		{name: "actions", to: value, doc: "the discount: one of `order_percentage_discount` and `order_fixed_discount`; others are rejected"},
		{name: "conditions", parse: maybeUnsupported, doc: "order conditions other than a minimum amount including tax"},
		{name: "usageLimit", to: uses, parse: limit, doc: "the usage limit"},
		{name: "perCustomerUsageLimit", score: 1, to: perCustomer, parse: limit, doc: "the usage limit per customer"},
		{name: "timesUsed", to: used, parse: count, doc: "the usage count"},
		{name: "startsAt", to: start, parse: startOfDay, doc: "the start time"},
		{name: "endsAt", to: end, parse: startOfDay, doc: "the expiration date"},
		{name: "enabled", to: active, parse: state, doc: "whether the code is active"},
		{name: "deletedAt", doc: "deleted promotions are rejected"},
		{name: "priorityScore", score: 2, parse: ignored, doc: "not needed"},
		{name: "id|createdAt|updatedAt", parse: ignored, doc: "not needed"},
	},
	minScore: 3,
	sets:     []target{kind, discountType, value, minimumAmount},
	required: []string{"actions", "timesUsed"},
	finish:   finishVendure,
	notes:    []string{"amounts are read in the project's currency"},
}

// operation is an action or a condition of a promotion.
type operation struct {
	Code string
	Args []struct{ Name, Value string }
}

func (o *operation) arg(name string) string {
	for _, a := range o.Args {
		if a.Name == name {
			return a.Value
		}
	}
	return ""
}

func finishVendure(r *row) (rejection string) {
	var actions, conditions []operation
	raw := r.cell("conditions")
	switch {
	case r.out[code] == "":
		return "has no code: it is an automatic discount, so create a promotion for it"
	case !isNull(r.cell("deletedAt")):
		return "was deleted"
	case r.cell("usageLimit") == "0" || r.cell("perCustomerUsageLimit") == "0":
		return "has a usage limit of 0 and cannot be used"
	case json.Unmarshal([]byte(r.cell("actions")), &actions) != nil, !isNull(raw) && json.Unmarshal([]byte(raw), &conditions) != nil:
		return "has actions or conditions that cannot be read"
	case len(actions) != 1:
		return "must have exactly one action, because a code has one discount"
	}
	hasOtherConditions := false
	for i := range conditions {
		c := &conditions[i]
		isLeast := c.Code == "minimum_order_amount" && r.out[minimumAmount] == ""
		if isLeast {
			if r.out[minimumAmount], rejection = r.amount(c.arg("amount")); rejection != "" {
				return rejection
			}
		}
		if !isLeast || c.arg("taxInclusive") != "true" {
			hasOtherConditions = true
		}
	}
	if hasOtherConditions {
		r.addLoss("conditions", r.o.sys.describe("conditions"))
	}
	switch a := &actions[0]; a.Code {
	case "order_percentage_discount":
		return r.setDiscount(percentOff, a.arg("discount"))
	case "order_fixed_discount":
		return r.setDiscount(amountOff, a.arg("discount"))
	default:
		return "has the unsupported type " + truncate(a.Code)
	}
}
