package test

import (
	"fmt"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

func TestResendingWithoutAnOrderNumberRecreatesNoErasedCustomer(t *testing.T) {
	t.Parallel()

	for name, send := range map[string]func(w *world, key string){
		"one code": func(w *world, key string) {
			w.mustSend(key, `{`+lostCard+`,`+lostCustomer+`,"order":{"amount":100}}`)
		},
		"no order": func(w *world, key string) {
			w.mustSend(key, `{"redeemables":[{"object":"voucher","id":"FIVE"}],`+lostCustomer+`}`)
		},
		"two codes": func(w *world, key string) {
			w.mustSend(key, `{`+lostCodes+`,`+lostCustomer+`,"order":{"amount":100}}`)
		},
		"paid": func(w *world, key string) {
			w.mustSend(key, `{`+lostCard+`,`+lostCustomer+`,"order":{"amount":100,"status":"PAID"}}`)
		},
		"automatic promotions": func(w *world, key string) {
			w.mustSend(key, `{`+lostCard+`,`+lostCustomer+`,"order":{"amount":100},"options":{"automatic_promotions":true}}`)
		},
		"paid batch": func(w *world, key string) {
			w.mustSendBatch(key, `{"amount":100,"status":"PAID"}`)
		},
		"batch": func(w *world, key string) {
			w.mustSendBatch(key, `{"amount":100}`)
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newShopBeforeLoss(t)
			w.shop().Create("FIVE", `{"discount":{"type":"AMOUNT","amount_off":500}}`)
			w.backUp("backup")

			send(w, "pay")
			w.ok(w.customers.DeleteCustomer(t.Context(), w.c, "zoe"))

			r := w.afterRestore("restored")
			for range 2 {
				send(r, "pay")
				r.hasCustomers(0)
			}

			r.cardHas(w.shop().Voucher("CARD").Gift.Balance.Value)
			r.usedTimes(map[string]int64{"FIVE": w.shop().Voucher("FIVE").Redemption.RedeemedQuantity})

			r.mustSend("another", `{`+lostCard+`,`+lostCustomer+`,"order":{"amount":100}}`)
			r.hasCustomers(1)
		})
	}
}

func (w *world) mustSendBatch(key, order string) {
	var batch wire.BatchRequest
	w.ok(batch.Decode([]byte(`{"redemptions":[{"idempotency_key":"` + key + `",` + lostCard + `,` + lostCustomer + `,"order":` + order + `}]}`)))
	w.ok(w.redemption.RedeemBatch(w.t.Context(), w.c, &batch, new(wire.BatchResponse)))
}

func TestResendingEveryOrderRecreatesNoErasedCustomer(t *testing.T) {
	const orders = 1010

	write := func(w *world, number int) {
		w.shop().PutOrder(fmt.Sprintf(`{"source_id":"o-%d","amount":100,%s}`, number, lostCustomer))
	}

	w := newShopBeforeLoss(t)
	write(w, 0)
	w.advance((100 * 24 * time.Hour).Milliseconds())
	w.backUp("backup")

	for number := range orders {
		write(w, number)
	}

	w.ok(w.customers.DeleteCustomer(t.Context(), w.c, "zoe"))
	await.Until(t, "the erased orders are listed", func() bool { return w.node.ListErasedOrders(t.Context()) })

	r := w.afterRestore("restored")
	for _, number := range []int{0, 1, orders - 1} {
		write(r, number)
		r.hasCustomers(0)
	}
}
