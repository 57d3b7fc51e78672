package released

import (
	"fmt"
	"net/http"
	"path/filepath"
	"regexp"
	"slices"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

const restOfOrder = `"rest":true`

var (
	// rolledBack is what steps.txt has rolled back of orders that the customer kept.
	rolledBack = map[any]int64{"o-9": 400, "p-1": 300}

	hasNothingToReturn = regexp.MustCompile(
		"was rolled back or its order canceled|rest was already returned|has no redemption|reservation is open")
)

// serve opens a release's data directory.
func (r *release) serve(t *testing.T) apiClient {
	t.Helper()

	dir := filepath.Join(t.TempDir(), "data")
	unpack(t, filepath.Join(r.folder, "data.tar.gz"), dir)

	n := open(t, dir, r.stopped.Add(time.Second), nil)
	viewed(t, n)

	return apiClient{t, n, appID, appToken}
}

func (r apiResponse) amount(path ...string) int64 {
	number, _ := r.at(path...).(float64)

	return int64(number)
}

func TestOrdersOfEveryReleaseRefundTheirPayment(t *testing.T) {
	eachRelease(t, "", func(t *testing.T, r *release) {
		for _, policy := range []string{wire.PolicyKeep, wire.PolicyRecompute} {
			a, refunded := r.serve(t), 0

			for _, order := range a.ok("GET /v1/orders?limit=100", "").list("orders") {
				if a.returnInParts(order, policy) {
					refunded++
				}
			}

			if refunded == 0 {
				t.Errorf("%s: no order had goods to return", policy)
			}
		}
	})
}

// returnInParts returns an order unit by unit, and reports whether it had anything to return.
func (a apiClient) returnInParts(order apiResponse, policy string) (isSale bool) {
	a.t.Helper()

	path := fmt.Sprint("/v1/orders/", order.at("id"))
	name := fmt.Sprint(policy, " ", order.at("source_id"), " ", order.at("id"))

	change := a.do("POST "+path+"/changes", `{"dry":true}`)
	if due := change.amount("difference_due"); due != rolledBack[order.at("source_id")] {
		a.t.Errorf("%s: a change of nothing makes %d due", name, due)
	}

	var returns []apiResponse

	for _, part := range partsOf(order) {
		body := fmt.Sprintf(`{"policy":%q,%s}`, policy, part)

		back := a.do("POST "+path+"/returns", body, "Idempotency-Key", fmt.Sprint(name, len(returns)))

		switch {
		case back.status == http.StatusOK:
			returns = append(returns, back)
		case part != restOfOrder:
			a.t.Errorf("%s: return of %s: %v", name, part, back.at("details"))
		case !hasNothingToReturn.MatchString(fmt.Sprint(back.at("details"))):
			a.t.Errorf("%s: return of the rest: %v", name, back.at("details"))
		}
	}

	if len(returns) == 0 {
		return false
	}

	var refunded int64
	for _, back := range returns {
		refunded += back.amount("amount")
	}

	left := returns[0].amount("amount") + returns[0].amount("refundable_amount")
	if order.at("paid_amount") != nil {
		left = order.amount("paid_amount") - order.amount("refunded_amount")
	}

	if last := returns[len(returns)-1]; refunded != left || last.amount("refundable_amount") != 0 {
		a.t.Errorf("%s: refunded %d of %d, and %d remain", name, refunded, left, last.amount("refundable_amount"))
	}

	return true
}

// partsOf returns the fields of a return for each unit of an order, and for its unitemized amount.
func partsOf(order apiResponse) (parts []string) {
	for line, item := range order.list("items") {
		units := max(item.amount("quantity"), 1) - item.amount("returned_quantity")
		parts = append(parts, slices.Repeat([]string{fmt.Sprintf(`"items":[{"line":%d,"quantity":1}]`, line)}, int(units))...)
	}

	return append(parts, restOfOrder)
}
