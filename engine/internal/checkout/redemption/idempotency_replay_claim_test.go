package redemption_test

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

func TestKeyOfAReplayDoesNotRedeemAfterARollback(t *testing.T) {
	for name, fields := range map[string]string{
		"code":      withCodes("TEN"),
		"card":      withCodes("CARD"),
		"stack":     withCodes("TEN", "CARD"),
		"automatic": automatically,
		"batch":     withCodes("TEN"),
	} {
		t.Run(name, func(t *testing.T) {
			s := newStorefront(t)
			s.Create("TEN", `{"discount":`+percentOffOrder(10)+`}`)
			s.Create("CARD", `{"gift":{"amount":5000}}`)
			req := s.request(fields, orderOf("o", "1*a@1000"))

			redeem := func(key string) error {
				if name != "batch" {
					return s.Redemption.Redeem(s.Context(), s.Keyed(key), req, new(wire.RedeemResponse))
				}

				var out wire.BatchResponse

				batch := &wire.BatchRequest{Redemptions: []wire.BatchItem{{RedeemRequest: *req}}}
				batch.Redemptions[0].IdempotencyKey = key
				s.OK(s.Redemption.RedeemBatch(s.Context(), s.Call, batch, &out))

				if declined := out.Results[0].Error; declined != nil {
					return declined
				}

				return nil
			}

			sale := new(wire.RedeemResponse)
			s.OK(s.Redemption.Redeem(s.Context(), s.Call, req, sale))
			s.OK(redeem("resent"))
			s.OK(redeem("resent"))

			s.rollBack(sale)
			s.Wants(redeem("resent"), coupon.AlreadyRolledBack.Key())

			s.OK(redeem("new"))
			s.ArchiveEarly()
			s.reopen()
			s.Wants(redeem("resent"), coupon.AlreadyRolledBack.Key())
		})
	}
}

func TestRetryIsReplayedAfterItsCustomerWasErasedAndReturned(t *testing.T) {
	const customer = `"customer":{"source_id":"c"}`

	s := newStorefront(t)
	code := s.offer(amountOffOrder(100))

	redeem := func() {
		for _, key := range []string{"first", "resent"} {
			req := s.request(withCodes(code), customer, orderOf("o", "1*a@1000"))
			s.OK(s.Redemption.Redeem(s.Context(), s.Keyed(key), req, new(wire.RedeemResponse)))
		}
	}

	redeem()
	s.OK(s.Customers.DeleteCustomer(s.Context(), s.Call, "c"))
	s.sell(900, withCodes(code), customer, orderOf("next", "1*a@1000"))

	redeem()
	s.uses(code, 2)
}

func TestBatchItemReplaysACodeThatAChangeAdded(t *testing.T) {
	s := newStorefront(t)
	s.Create("TEN", `{"discount":`+percentOffOrder(10)+`}`)
	s.Create("FIVE", `{"discount":`+percentOffOrder(5)+`}`)
	s.Redeem("TEN", ","+orderOf("o", "1*a@1000"))

	sale, err := s.changeOrder("o", withCodes("TEN", "FIVE"))
	s.OK(err)

	item := wire.BatchItem{RedeemRequest: *s.request(withCodes("FIVE"), orderOf("o", "1*a@1000"))}
	item.IdempotencyKey = "again"

	var out wire.BatchResponse
	s.OK(s.Redemption.RedeemBatch(s.Context(), s.Call, &wire.BatchRequest{Redemptions: []wire.BatchItem{item}}, &out))

	got, want := out.Results[0].Redemption, sale.Redemptions[1].ID
	if got == nil || got.ID != want || !got.Replayed {
		t.Errorf("result = %s, want a replay of %s", jsonOf(t, out.Results[0]), want)
	}
}
