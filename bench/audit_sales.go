package bench

import (
	"context"
	"fmt"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/workload/shopload"
	"github.com/scrip-engine/scrip/wire"
)

// sale is a visit that has, or may have, redeemed its cart.
type sale struct {
	key    uint64
	quote  int64
	refund int64
	state  saleState
}

type saleState uint8

const (
	saleUnknown  saleState = iota // the redemption's outcome is unknown
	saleRedeemed                  // marking the order as paid needs a retry
	saleFinished
	saleRefundUnknown // a return got no response
)

// auditSales checks that each listed redemption has a paid order with the quoted total, and returns
// the sales of those orders.
func auditSales(ctx context.Context, t *Target, shape *Shape, sales []sale, a *Audit) (correct []sale, err error) {
	start := time.Now()
	c, err := t.newClient()
	if err != nil {
		return nil, err
	}
	defer c.Close()

	stored := make([]storedOrder, len(sales))
	err = shopload.InParallel(len(sales), func(i int) (err error) {
		needsPayment := sales[i].state != saleFinished && !shape.paysInRedemption
		stored[i], err = finishSale(ctx, c, shape.Key(sales[i].key), needsPayment)
		return err
	})
	if err != nil {
		return nil, err
	}

	for i, s := range sales {
		if a.checkSale(shape.Key(s.key), s, stored[i]) {
			s.refund = s.quote - stored[i].total // in case it was unknown
			correct = append(correct, s)
		}
	}
	if int64(len(correct)) != a.Listed {
		a.addViolation("%d orders are paid as quoted, and %d redemptions are listed", len(correct), a.Listed)
	}
	a.Seconds += time.Since(start).Seconds()

	return correct, nil
}

type storedOrder struct {
	exists, paid bool
	total        int64 // of the items that were not returned
}

// finishSale reads an order, and marks it as paid if its visit was interrupted.
func finishSale(ctx context.Context, c *client.Client, id string, needsPayment bool) (storedOrder, error) {
	o, err := c.Order(ctx, id)
	if err == nil && needsPayment {
		o, err = c.UpdateOrder(ctx, id, &wire.OrderPut{Order: wire.Order{Status: wire.OrderPaid}})
	}

	switch {
	case client.IsNotFound(err):
		return storedOrder{}, nil
	case err != nil:
		return storedOrder{}, fmt.Errorf("audit: order %s: %w", id, err)
	}

	return storedOrder{exists: true, paid: o.Status == wire.OrderPaid, total: o.TotalAmount - o.ReturnedAmount.Or(0)}, nil
}

// checkSale reports whether the order is paid as quoted.
func (a *Audit) checkSale(id string, s sale, o storedOrder) bool {
	switch {
	case !o.exists && s.state == saleUnknown: // the retry was declined
	case !o.exists:
		a.addViolation("order %s was redeemed and does not exist", id)
	case !o.paid:
		a.addViolation("order %s is not paid", id)
	case s.state == saleRefundUnknown && o.total <= s.quote:
		return true
	case o.total+s.refund != s.quote:
		a.addViolation("order %s has a total of %d, and %d was quoted", id, o.total+s.refund, s.quote)
	default:
		return true
	}

	return false
}
