package shopsim

import (
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/wire"
)

// WithReversalsByOrder returns the workload in which some returns and rollbacks name the order, as those of
// a checkout in two calls do. Some cancellations use their own endpoint.
func (w Workload) WithReversalsByOrder() Workload {
	w.Traffic, w.Closing = reverseByOrder(w.Traffic), reverseByOrder(w.Closing)

	return w
}

func reverseByOrder(operations []Operation) []Operation {
	operations = slices.Clone(operations)

	for i := range operations {
		op := &operations[i]
		op.Extras = reverseByOrder(op.Extras)

		action, namesSale := strings.CutPrefix(op.Path, "/v1/redemptions/"+placeholder(op.order)+"/")
		if namesSale && op.isSampled() {
			op.Path = "/v1/orders/" + op.order + "/" + action
		}

		onlyCancels := op.Kind == kindCancel && op.Method == http.MethodPut && op.Body == encode(object{"status": wire.OrderCanceled})
		if onlyCancels && isSampled(op.Path) {
			op.Method, op.Path, op.Body = http.MethodPost, op.Path+"/cancellation", encode(object{})
		}
	}

	return operations
}

// isSampled selects two thirds of the operations, and their retries, without drawing a random number (G4).
func (op Operation) isSampled() bool { return isSampled(op.Key) }

func isSampled(name string) bool { return crc32.ChecksumIEEE([]byte(name))%3 != 0 }

// MayPay reports whether op is one of the redemptions that complete the payment of an open order.
func (op Operation) MayPay() bool {
	return slices.Contains([]Kind{kindRedeem, kindRedeemMore, kindCapture, kindResend}, op.Kind) && op.order != "" && op.isSampled()
}

// ReadOrder returns the operation that reads op's order.
func (op Operation) ReadOrder() Operation { return Operation{Request: get("/v1/orders/" + op.order)} }

// ThirdCall returns the operation that marks op's order as paid after its redemption.
func (op Operation) ThirdCall() Operation {
	request := put("/v1/orders/"+op.order, object{"status": wire.OrderPaid})

	return Operation{Kind: kindPay, Request: request, Features: op.Features, order: op.order, isUnbooked: op.isUnbooked}
}

// AsPaid returns a resolved redemption with the status that replaces the third call.
func (r Request) AsPaid() Request {
	var body, order map[string]json.RawMessage

	if err := errors.Join(json.Unmarshal([]byte(r.Body), &body), json.Unmarshal(body["order"], &order)); err != nil {
		panic(fmt.Sprintf("shopsim: generated a redemption without an order: %v", err))
	}

	order["status"] = json.RawMessage(encode(wire.OrderPaid))
	body["order"] = json.RawMessage(encode(order))
	r.Body = encode(body)

	return r
}

// WithoutRequestedStatus omits from the outcome what differs between two and three calls: the confirmation,
// and the status with which a redemption was requested. The status of an order itself remains.
func (r Response) WithoutRequestedStatus() Response {
	r.outcome = maps.Clone(r.outcome)
	maps.DeleteFunc(r.outcome, func(path, _ string) bool { return path == "paid" || strings.HasSuffix(path, "order.status") })

	return r
}
