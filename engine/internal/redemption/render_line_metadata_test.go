package redemption_test

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/staff"
)

func TestLineMetadataOfAnEarlierRedemption(t *testing.T) {
	t.Parallel()

	cases := map[string]struct {
		legacyRights bool
		wantShown    bool
	}{
		"checkout key":  {false, false},
		"legacy rights": {true, true},
	}

	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			s := newStorefront(t)
			first, second := s.offer(amountOffOrder(100)), s.offer(amountOffOrder(200))
			s.sell(900, withCodes(first), `"order":{"source_id":"o","items":[{"source_id":"ring","price":1000,"quantity":1,"metadata":{"note":"private"}}]}`)

			s.Call.Caller.Limits, s.Call.Caller.LegacyRights = staff.KeyLimits(staff.Checkout, nil), c.legacyRights
			line := s.price(700, withCodes(second), `"order":{"source_id":"o"}`).Order.Items[0]

			if shown := strings.Contains(string(line.Metadata), "private"); shown != c.wantShown {
				t.Errorf("metadata = %s, want it shown: %t", line.Metadata, c.wantShown)
			}
		})
	}
}
