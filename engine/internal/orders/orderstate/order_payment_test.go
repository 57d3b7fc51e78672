package orderstate

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

func TestContinuesWithRequestsThatLeadToEachOther(t *testing.T) {
	t.Parallel()
	request := func(redeemed, rolledBack uint64) *OrderRequest {
		parent := &journal.Record{Seq: redeemed, ID: coupon.ID{Seq: redeemed}}
		return &OrderRequest{
			StoredOrder:  &render.StoredOrder{Parent: parent, Children: make([]journal.Record, 1)},
			RolledBackAt: []ledger.Moment{ledger.MomentOf(&journal.Record{Seq: rolledBack})},
		}
	}
	original, replacement := request(1, 5), request(2, 3)
	original.replacedBy = replacement.Parent.ID
	for name, tc := range map[string]struct {
		third *OrderRequest
		want  bool
	}{
		"all rolled back":    {request(4, 6), false},
		"overlapping":        {request(4, 0), true},
		"placed again later": {request(6, 0), false},
	} {
		if got := replacement.Continues([]*OrderRequest{original, replacement, tc.third}); got != tc.want {
			t.Errorf("%s: got %t, want %t", name, got, tc.want)
		}
	}
}
