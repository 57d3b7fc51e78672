package httpapi

import (
	"encoding/json"

	"github.com/scrip-engine/scrip/wire"
)

// updateConsents handles PUT /v1/customers/{customerId}/consents.
func updateConsents(x *exchange) error {
	customer, input, err := x.consents()
	if err != nil {
		return err
	}
	return x.respondEmpty(x.server.engine.Customers.UpdateConsents(x.ctx, x.call, customer, input))
}

// publicUpdateConsents handles PUT /client/v1/customers/{customerId}/consents.
func publicUpdateConsents(x *exchange) error {
	customer, input, err := x.consents()
	if err != nil {
		return err
	}
	return x.respondEmpty(x.server.engine.Access.PublicUpdateConsents(x.ctx, x.call, x.shopper, customer, input))
}

// consents reads the customer ID and a body such as {"newsletter": true}.
func (x *exchange) consents() (customer string, input map[string]bool, err error) {
	if customer, err = x.idParam(); err != nil {
		return "", nil, err
	}
	input, err = x.decodeConsents()
	return customer, input, err
}

func (x *exchange) decodeConsents() (input map[string]bool, err error) {
	var body wire.Raw
	if err := wire.Decode(x.body, &body); err != nil {
		return nil, err
	}
	if len(body) > 0 && json.Unmarshal(body, &input) != nil {
		return nil, reject(wire.KeyInvalidPayload, "The body must set each consent to true or false")
	}
	return input, nil
}
