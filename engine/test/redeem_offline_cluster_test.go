package test

import (
	"fmt"
	"sync"
	"testing"

	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a shop whose outbox reaches several nodes has an order redeemed and listed, or neither; or a new leader forgets which.
func TestOfflineSalesAreRecordedOnceAcrossNodes(t *testing.T) {
	c := newCluster(t, 3)
	c.nodes[0].shop().Create("THREE", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":3}}`)
	const orders = 8
	tellAll := func() {
		var all sync.WaitGroup
		for _, w := range c.nodes {
			for order := range orders {
				if w == nil {
					break
				}
				req, out := new(wire.RedeemRequest), new(wire.RedeemResponse)
				w.ok(req.Decode(fmt.Appendf(nil, `{"sold":true,"redeemables":[{"object":"voucher","id":"THREE","given":{"amount":7}}],"order":{"source_id":"o-%d","amount":100}}`, order)))
				all.Go(func() {
					err := w.Redeem(c.ctx, w.c, req, out)
					for e, ok := err.(*wire.Error); ok && e.Code >= 500 && c.ctx.Err() == nil; e, ok = err.(*wire.Error) { // as an outbox does
						err = w.Redeem(c.ctx, w.c, req, out)
					}
					if err != nil || len(out.Redemptions)+len(out.BeyondLimit) != 1 {
						t.Errorf("order %d: %v, %+v", order, err, out)
					}
				})
			}
		}
		all.Wait()
		w := c.leader()
		listed, err := w.redemption.BeyondLimit(c.ctx, w.c, queries.BeyondLimitQuery{Page: queries.Page{Limit: 100, Number: 1}})
		w.ok(err)
		if w.uses("THREE", 3); len(listed.Data) != orders-3 {
			t.Errorf("listed: %+v", listed.Data)
		}
	}
	tellAll()
	c.stop(0)
	c.leader()
	tellAll()
}
