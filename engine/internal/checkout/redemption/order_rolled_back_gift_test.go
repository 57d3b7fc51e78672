package redemption_test

import (
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func TestCodeAfterTheReturnOfARolledBackGift(t *testing.T) {
	t.Parallel()

	for name, tc := range map[string]struct {
		step  string
		total int64
	}{
		"returned": {"KEEP mug = 0", 29900},
		"kept":     {"RECOMPUTE coat = -20000", 9900},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTermsShop(t)
			s.Product(`{"source_id":"mug","price":4000}`)
			s.Product(`{"source_id":"bag","price":5000}`)

			codes := withCodes(s.offer(giftOf("mug"), s.minimum(20000)), s.offer(giftOf("bag")))
			sale := s.sellPaid("1*coat@20000 1*shoe@10000", codes)

			s.must(s.Orders.Rollback(s.Context(), s.Call, sale.Redemptions[0].ID, new(wire.RollbackRequest)))
			s.wantSteps(sale, tc.step)

			s.sell(tc.total, withCodes(s.offer(amountOffOrder(100))), `"order":{"source_id":"o"}`)
		})
	}
}
