package redemption_test

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/auth/staff"
)

func TestLineMetadataOfAnEarlierRedemption(t *testing.T) {
	t.Parallel()

	for role, wantShown := range map[staff.Role]bool{staff.Checkout: false, 0: true} {
		s := newStorefront(t)
		first, second := s.offer(amountOffOrder(100)), s.offer(amountOffOrder(200))
		s.sell(900, withCodes(first), `"order":{"source_id":"o","items":[{"source_id":"ring","price":1000,"quantity":1,"metadata":{"note":"private"}}]}`)

		s.Call.Caller.Limits = staff.KeyLimits(role, nil)
		line := s.price(700, withCodes(second), `"order":{"source_id":"o"}`).Order.Items[0]

		if shown := strings.Contains(string(line.Metadata), "private"); shown != wantShown {
			t.Errorf("role %d: metadata = %s, want it shown: %t", role, line.Metadata, wantShown)
		}
	}
}
