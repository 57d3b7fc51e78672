package redemption_test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// sharedAccount is a customer whose orders are all for 10.00.
type sharedAccount struct {
	storefront
	name string
	code string // has no rules
}

func (s storefront) newSharedAccount() sharedAccount {
	return sharedAccount{storefront: s, name: s.newName(), code: s.offer(amountOffOrder(100))}
}

func (a sharedAccount) cart(order string, codes ...string) []string {
	return []string{withCodes(codes...), orderOf(a.name+order, "1*a@1000"), fmt.Sprintf(`"customer":{"source_id":%q}`, a.name)}
}

func (a sharedAccount) buy(order string) *wire.RedeemResponse {
	return a.sell(900, a.cart(order, a.code)...)
}

func (a sharedAccount) write(order, fields string) {
	a.PutOrder(fmt.Sprintf(`{"source_id":%q,%s}`, a.name+order, fields))
}

// conflicts evaluates a checkout with a code for each condition, and commits it after meanwhile. It
// reports whether the shard demands another evaluation.
func (a sharedAccount) conflicts(meanwhile func(), conditions ...string) bool {
	a.Helper()

	var codes []string
	for _, condition := range conditions {
		codes = append(codes, a.offer(amountOffOrder(10), a.rule(condition)))
	}

	r := a.Redemption.NewRedemption(&a.Call, a.request(a.cart(a.newName(), codes...)...))
	defer r.Release()

	a.OK(r.Begin(a.Context()))
	_, _, err := r.Decide(a.Context())
	a.OK(err)

	meanwhile()

	reply, err := r.Propose(a.Context())
	a.OK(err)

	if reply.Outcome != coupon.OK && reply.Outcome != coupon.Reevaluate {
		a.Fatalf("outcome = %v, want a success or a reevaluation", reply.Outcome)
	}

	return reply.Outcome == coupon.Reevaluate
}

func onHistory(name, operator string, operand any) string {
	return fmt.Sprintf(`{"name":"customer.%s","conditions":{%q:[%v]}}`, name, operator, operand)
}

func TestHistoryConflicts(t *testing.T) {
	t.Parallel()

	returning := onHistory("first_order", "$is", false)
	spender := onHistory("orders.amount", "$more_than", 1999)
	exceeded := []string{returning, spender, onHistory("orders.count", "$more_than", 1), onHistory("redemptions.count", "$more_than", 1)}

	writes := func(order, fields string) func(sharedAccount) {
		return func(a sharedAccount) { a.write(order, fields) }
	}
	sells := func(a sharedAccount) {
		a.buy("next")
		a.write("next", `"status":"PAID"`)
	}

	for _, test := range []struct {
		name       string
		conditions []string
		meanwhile  func(sharedAccount)
		want       bool
	}{
		{"paid sale", exceeded, sells, false},
		{"payment", exceeded, writes("open", `"status":"PAID"`), false},
		{"fulfillment", exceeded, writes("paid", `"status":"FULFILLED"`), false},

		{"count at its operand", []string{onHistory("orders.count", "$is", 2), returning}, sells, true},
		{"amount below its operand", []string{onHistory("orders.amount", "$less_than", 2001), spender}, sells, true},
		{"redemptions below their operand", []string{onHistory("redemptions.count", "$less_than", 3)}, sells, true},

		{"lower payment", exceeded, writes("open", `"status":"PAID","amount":999`), true},
		{"lower amount after the payment", exceeded, writes("paid", `"amount":999`), true},
		{"canceled before the payment", exceeded, writes("open", `"status":"CANCELED"`), true},
		{"canceled after the payment", exceeded, writes("paid", `"status":"CANCELED"`), true},
		{"rollback", exceeded, func(a sharedAccount) { a.rollBack(a.buy("next")) }, true},
	} {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()

			a := newStorefront(t).newSharedAccount()

			a.buy("paid")
			a.write("paid", `"status":"PAID"`)
			a.buy("open")

			if got := a.conflicts(func() { test.meanwhile(a) }, test.conditions...); got != test.want {
				t.Errorf("conflict = %t, want %t", got, test.want)
			}
		})
	}
}

func TestSimultaneousFirstOrdersConflict(t *testing.T) {
	t.Parallel()

	a := newStorefront(t).newSharedAccount()
	a.Customer(fmt.Sprintf(`{"source_id":%q}`, a.name))

	if !a.conflicts(func() { a.buy("first") }, onHistory("first_order", "$is", true)) {
		t.Error("conflict = false, want true")
	}
}
