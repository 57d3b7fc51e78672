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
		{name: "couponCode", mark: 1, to: code, how: text, says: "the code; automatic promotions have none and are rejected"},
		{name: "actions", to: value, says: "the discount: one of `order_percentage_discount` and `order_fixed_discount`; others are rejected"},
		{name: "conditions", how: loses, says: "order conditions other than a minimum amount including tax"},
		{name: "usageLimit", to: uses, how: limit, says: "the usage limit"},
		{name: "perCustomerUsageLimit", mark: 1, to: perCustomer, how: limit, says: "the usage limit per customer"},
		{name: "timesUsed", to: used, how: count, says: "the usage count"},
		{name: "startsAt", to: start, how: morning, says: "the start time"},
		{name: "endsAt", to: end, how: morning, says: "the expiration date"},
		{name: "enabled", to: active, how: state, says: "whether the code is active"},
		{name: "priorityScore", mark: 2, how: left, says: "not needed"},
		{name: "id|createdAt|updatedAt|deletedAt", how: left, says: "not needed"},
	},
	proof:  3,
	sets:   []target{kind, discountType, value, minimumAmount},
	needs:  []string{"actions", "timesUsed"},
	finish: finishVendure,
	notes:  []string{"amounts are read in the project's currency"},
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

func finishVendure(r *row) (refused string) {
	var actions, conditions []operation
	asked := r.theirs("conditions")
	switch {
	case r.out[code] == "":
		return "has no code: it is an automatic discount, so create a promotion for it"
	case !none(r.theirs("deletedAt")):
		return "was deleted"
	case r.theirs("usageLimit") == "0" || r.theirs("perCustomerUsageLimit") == "0":
		return "has a usage limit of 0 and cannot be used"
	case json.Unmarshal([]byte(r.theirs("actions")), &actions) != nil, !none(asked) && json.Unmarshal([]byte(asked), &conditions) != nil:
		return "has actions or conditions that cannot be read"
	case len(actions) != 1:
		return "must have exactly one action, because a code has one discount"
	}
	asksMore := false
	for i := range conditions {
		c := &conditions[i]
		isLeast := c.Code == "minimum_order_amount" && r.out[minimumAmount] == ""
		if isLeast {
			if r.out[minimumAmount], refused = r.amount(c.arg("amount")); refused != "" {
				return refused
			}
		}
		if !isLeast || c.arg("taxInclusive") != "true" {
			asksMore = true
		}
	}
	if asksMore {
		r.lose("conditions", r.o.sys.says("conditions"))
	}
	switch a := &actions[0]; a.Code {
	case "order_percentage_discount":
		return r.takes(percentOff, a.arg("discount"))
	case "order_fixed_discount":
		return r.takes(amountOff, a.arg("discount"))
	default:
		return "has the unsupported type " + short(a.Code)
	}
}
