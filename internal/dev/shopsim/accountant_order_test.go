package shopsim

import "testing"

func TestOnlyAnotherAmountBypassesTheTill(t *testing.T) {
	t.Parallel()

	for name, tc := range map[string]struct {
		amounts []int
		want    bool
	}{
		"first amount":   {[]int{18000}, false},
		"same amount":    {[]int{18000, 18000}, false},
		"another amount": {[]int{6000, 18000}, true},
		"only gifts":     {[]int{0, 18000}, true},
	} {
		t.Run(name, func(t *testing.T) {
			var book orderBook
			for _, amount := range tc.amounts {
				book.recordAmount(amount)
			}

			if got := book.till.bypassed; got != tc.want {
				t.Errorf("bypassed = %t, want %t", got, tc.want)
			}
		})
	}
}
