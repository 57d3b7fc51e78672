package wire

import "encoding/json"

// A client can send back the order of a response, whose discounts then request nothing. This file
// recognizes such an order by the fields that only Scrip calculates. It reads the body again, so call it
// only for a discount that needs an explanation.

// echoMarks has the fields by which an order or line of a response is recognized.
type echoMarks struct {
	Object  string          `json:"object"`
	Applied json.RawMessage `json:"total_applied_discount_amount"`
}

func (m echoMarks) isEcho(object string) bool { return m.Object == object || m.Applied != nil }

type echoedOrder struct {
	echoMarks
	Items         []echoMarks `json:"items"`
	ItemsDiscount int64       `json:"items_discount_amount"`
	TotalDiscount int64       `json:"total_discount_amount"`
}

// echoedOrder returns the zero value for a request without a body, or with values that no response has.
func (r *RedeemRequest) echoedOrder() echoedOrder {
	var body struct{ Order echoedOrder }
	if json.Unmarshal(r.in.body, &body) != nil {
		return echoedOrder{}
	}

	return body.Order
}

// EchoesOrderDiscount reports whether order.discount_amount was copied, unchanged, from a response.
func (r *RedeemRequest) EchoesOrderDiscount() bool {
	order := r.echoedOrder()

	return order.isEcho("order") && order.TotalDiscount == r.Order.DiscountAmount.Value+order.ItemsDiscount
}

// OwnLineDiscount returns the path of the first line's discount_amount that was not copied from a
// response, or "".
func (r *RedeemRequest) OwnLineDiscount() string {
	order := r.echoedOrder()

	for i := range r.Order.Items {
		line := &r.Order.Items[i]

		hasFreeUnits := line.DiscountQuantity.Value > 0 // that Scrip has added
		isEcho := hasFreeUnits || i < len(order.Items) && order.Items[i].isEcho("order_item")

		if line.DiscountAmount.Value > 0 && !isEcho {
			return "order.items" + IndexPath(i) + ".discount_amount"
		}
	}

	return ""
}
