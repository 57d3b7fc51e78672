package shopsim

import (
	"github.com/scrip-engine/scrip/wire"
)

// seller names an API key whose card sales count against the daily limit. Its orders and their sessions
// have that name as a prefix.
type seller string

// cardHold has quotes compete for the daily limit of a key of their own. The results are the same if
// midnight resets the sum of its sales.
func cardHold(d dice, name string) scenario {
	s := seller(name)

	var setup shop
	setup.create(name, post(keysPath, object{"role": "SHOP"}))

	unquoted := object{"source_id": s.order("unquoted"), "status": wire.OrderPaid, "items": cardLines(cardValue, 1)}

	hold := []Operation{s.quote("abandoned", cardValue, isValid())}
	handOver := []Operation{
		s.quote("paid", cardValue, isForbidden()),
		expecting(post("/v1/orders", unquoted).as(name), isForbidden()),
		s.abandon(d, "abandoned"),
		s.quote("paid", cardValue, isValid()),
	}

	// A redemption without a status consumes the session, but keeps its hold until the payment.
	payment := s.redeem("paid", wire.OrderPaid)
	if d.chance(50) {
		handOver = append(handOver, s.redeem("paid", wire.OrderCreated))
		payment = expecting(put("/v1/orders/"+s.order("paid"), object{"status": wire.OrderPaid}).as(name), fields{"status": wire.OrderPaid})
	}

	// The sale replaces its hold, so exactly the rest of the limit is left.
	pay := []Operation{
		s.quote("late", cardValue, isForbidden()),
		payment,
		issuedCard(s.order("paid")),
		s.quote("late", cardSalesADay-cardValue, isValid()),
	}

	return scenario{
		name:    name,
		kind:    kindCardHold,
		setup:   setup.setup,
		parts:   [][]Operation{hold, handOver, pay},
		audit:   []Operation{issuedCard(s.order("paid"))},
		expires: true,
	}
}

func isValid() fields { return fields{"valid": "true"} }

func isForbidden() fields { return fields{"key": wire.KeyForbidden} }

func (s seller) order(name string) string { return string(s) + "-" + name }

func (s seller) checkout(name string, order object) object {
	order["source_id"] = s.order(name)

	body := scenarioCheckout(order)
	body["session"] = object{"type": "LOCK", "key": s.order(name), "paying": true}

	return body
}

func (s seller) validate(body object, want fields) Operation {
	op := expecting(post("/v1/validations", body).as(string(s)), want)
	op.Kind = kindReserve

	return op
}

func (s seller) quote(name string, value int, want fields) Operation {
	return s.validate(s.checkout(name, object{"items": cardLines(value, 1)}), want)
}

func (s seller) redeem(name, status string) Operation {
	body := s.checkout(name, object{"status": status, "items": cardLines(cardValue, 1)})

	return expecting(post("/v1/redemptions", body).as(string(s)), fields{"order.status": status})
}

// abandon ends a quote's hold: it releases the session, removes the card, or lets the session expire
// before the next operation.
func (s seller) abandon(d dice, name string) Operation {
	release := expecting(endSession(s.order(name)).as(string(s)), nil)
	withoutCard := s.checkout(name, object{"amount": 1000})

	expiring := s.checkout(name, object{"items": cardLines(cardValue, 1)})
	expiring["session"] = object{"type": "LOCK", "key": s.order(name), "paying": true, "ttl": stepDelay.Seconds() - 1, "ttl_unit": "SECONDS"}

	return pick(d, release, s.validate(withoutCard, isValid()), s.validate(expiring, isValid()))
}
