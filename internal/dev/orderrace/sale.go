package orderrace

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

const (
	saleOrders       = 8 // two per customer
	saleCustomers    = 3
	saleUnits        = 7
	unitsPerCustomer = 3
	unitDiscount     = unitPrice / 10
)

// RunSale has concurrent orders reserve, redeem, change, return and roll back under unit and customer
// limits. It checks the responses against the limits and counters. Its requirements are those of Run.
func RunSale(ctx context.Context, c *client.Client, seed uint64) error {
	code := fmt.Sprint("SALE-", seed)
	req := &wire.CampaignCreate{Name: code, Voucher: &wire.CampaignVoucher{Type: wire.VoucherDiscount,
		Discount: &wire.Discount{Type: wire.DiscountPercent, PercentOff: wire.Some(wire.Percent(1000)), Effect: wire.EffectApplyToItems}}}
	req.Voucher.Redemption.Quantity = wire.Cleared[int64]()
	req.Limits = []wire.CampaignLimit{
		{Scope: wire.ScopePerCampaign, Units: wire.Some[int64](saleUnits)},
		{Scope: wire.ScopePerCampaign, Customers: wire.Some[int64](saleCustomers)},
		{Scope: wire.ScopePerCustomerPerCampaign, Units: wire.Some[int64](unitsPerCustomer)},
	}
	if _, err := c.CreateCampaign(ctx, req); err != nil {
		return err
	}
	if _, err := c.AddVoucher(ctx, code, code, new(wire.GenerateRequest)); err != nil {
		return err
	}
	orders, errs := make([]saleOrder, saleOrders), make([]error, saleOrders)
	var wg sync.WaitGroup
	for i := range orders {
		orders[i] = saleOrder{name: fmt.Sprint(code, "-", i), customer: fmt.Sprint(code, "-", i/2)}
		wg.Go(func() { errs[i] = orders[i].run(ctx, c, code, rand.New(rand.NewPCG(seed, uint64(i)))) })
	}
	wg.Wait()
	if err := errors.Join(append(errs, auditSale(ctx, c, code, orders))...); err != nil {
		return fmt.Errorf("seed %d: %w", seed, err)
	}
	return nil
}

type saleOrder struct {
	name, customer string
	active         bool
	units          int64 // discounted, according to the responses
}

func (o *saleOrder) run(ctx context.Context, c *client.Client, code string, rng *rand.Rand) error {
	quantity := 1 + rng.Int64N(4)
	req := &wire.RedeemRequest{Redeemables: []wire.Redeemable{{Object: wire.ObjectVoucher, ID: code}},
		Order: orderOf(quantity), Customer: &wire.Customer{SourceID: o.customer}}
	req.Order.SourceID = o.name
	if rng.IntN(2) == 0 {
		req.Session = &wire.Session{Type: "LOCK", Key: o.name}
		if _, err := c.Validate(ctx, (*wire.ValidateRequest)(req)); err != nil {
			return err
		}
	}
	res, err := c.Redeem(ctx, req)
	if e, ok := errors.AsType[*wire.Error](err); ok && (e.Key == wire.KeyQuantityExceeded || e.Key == wire.KeyLockedBySession) {
		return nil
	} else if err != nil {
		return err
	}
	id := res.Redemptions[0].ID
	if rng.IntN(2) == 0 {
		quantity = 1 + rng.Int64N(4)
		if res, err = c.ChangeOrder(ctx, o.name, &wire.OrderChange{Order: orderOf(quantity)}); err != nil {
			return err
		}
	}
	o.active, o.units = true, res.Order.TotalDiscountAmount/unitDiscount
	if rng.IntN(3) == 0 {
		o.units = min(o.units, quantity-1)
		_, err = c.Return(ctx, id, &wire.ReturnRequest{Items: []wire.ReturnItem{{ProductID: "cup"}}})
	}
	if err == nil && rng.IntN(4) == 0 {
		o.active, o.units = false, 0
		_, err = c.Rollback(ctx, id, nil)
	}
	return err
}

func auditSale(ctx context.Context, c *client.Client, campaign string, orders []saleOrder) error {
	summary, err := c.CampaignSummary(ctx, campaign)
	if err != nil {
		return err
	}
	var total, highest int64
	byCustomer := map[string]int64{}
	for _, o := range orders {
		if o.active {
			total += o.units
			byCustomer[o.customer] += o.units
			highest = max(highest, byCustomer[o.customer])
		}
	}
	units, customers := summary.Limits[0].Used, summary.Limits[1].Used
	if units != total || customers != int64(len(byCustomer)) || units > saleUnits || customers > saleCustomers || highest > unitsPerCustomer {
		return fmt.Errorf("the campaign counts %d units and %d customers for the orders %+v", units, customers, orders)
	}
	return nil
}
