package orderrace

import "testing"

func TestConcurrentOrdersRespectUnitAndCustomerLimits(t *testing.T) {
	t.Parallel()
	c := serve(t)
	for seed := range uint64(25) {
		if err := RunSale(t.Context(), c, seed); err != nil {
			t.Fatal(err)
		}
	}
}
