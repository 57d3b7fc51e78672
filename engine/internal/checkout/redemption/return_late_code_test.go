package redemption_test

import (
	"testing"
)

func TestLateCodeTakesTheLinesOfARolledBackOne(t *testing.T) {
	t.Parallel()

	s := newTermsShop(t)
	sale := s.sellPaid("1*shirt@4000 1*coat@6000 1*cap@1000",
		withCodes(s.offer(percentOffItems(50, "shirt")), s.offer(percentOffItems(10, "cap"))))

	s.wantSteps(sale, "RECOMPUTE cap = -900")
	s.rollBackChild(sale, 0)
	s.sell(1000, withCodes(s.offer(percentOffOrder(90))), `"order":{"source_id":"o"}`)

	s.wantSteps(sale, "KEEP shirt = -400", "KEEP coat = -600")
}
