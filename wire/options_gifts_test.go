package wire

import (
	"strings"
	"testing"
)

func TestUnavailableGiftsAreBounded(t *testing.T) {
	for name, tc := range map[string]struct {
		count, bytes int
		valid        bool
	}{
		"at the limits": {unavailableGiftsMax, IDBytesMax, true},
		"too many":      {unavailableGiftsMax + 1, 1, false},
		"too long":      {1, IDBytesMax + 1, false},
	} {
		t.Run(name, func(t *testing.T) {
			ids := strings.Repeat(`,"`+strings.Repeat("a", tc.bytes)+`"`, tc.count)[1:]
			body := []byte(`{"options":{"automatic_promotions":true,"unavailable_gifts":[` + ids + `]}}`)

			if err := new(RedeemRequest).Decode(body); (err == nil) != tc.valid {
				t.Errorf("redemption: error = %v, want valid = %t", err, tc.valid)
			}

			if err := Decode(body, new(OrderChange)); (err == nil) != tc.valid {
				t.Errorf("order change: error = %v, want valid = %t", err, tc.valid)
			}
		})
	}
}
