package main

import (
	"context"
	"errors"
	"fmt"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

const returnedOrdersMax = 12

// firstWeekSale is an order, with the refunds that it had while its promotions were running.
type firstWeekSale struct {
	orderID string
	paid    int64
	tierIDs []string
	// everything returns all of its goods.
	everything wire.ReturnRequest
	refunds    []refund
}

type refund struct {
	policy string
	line   int64
	amount int64 // for one unit
}

// verifyReturns repeats the first sales of the history in the first week's shop. Their refunds must be
// the same years later, after a restore, and on a node that joins.
func (r *retailerRun) verifyReturns(ctx context.Context) (err error) {
	if err := r.serveCopy(ctx, r.firstWeek, 0); err != nil {
		return err
	}

	sales := make([]firstWeekSale, min(returnedOrdersMax, r.retailer.Size().Orders))
	for i := range sales {
		if sales[i], err = r.sellInFirstWeek(ctx, i); err != nil {
			return err
		}
	}

	deleted, err := countDeletedTiers(ctx, r.aged.api, sales)
	if err != nil {
		return err
	}
	if deleted == 0 {
		return errors.New("none of the orders has a deleted promotion")
	}

	if err := checkRefunds(ctx, r.aged.api, sales); err != nil {
		return err
	}
	if err := r.verifyRestored(ctx, sales); err != nil {
		return err
	}
	r.report.add("first-week orders with correct refunds on all three servers", "%d, with %d deleted promotions", len(sales), deleted)

	return nil
}

func (r *retailerRun) sellInFirstWeek(ctx context.Context, number int) (sale firstWeekSale, err error) {
	api := r.firstWeek.api

	var req wire.RedeemRequest
	if err := req.Decode(r.retailer.SaleBody(0, number)); err != nil {
		return sale, err
	}

	sold, err := api.Redeem(ctx, &req)
	if err != nil {
		return sale, err
	}

	sale = firstWeekSale{orderID: sold.Order.SourceID, paid: sold.Order.TotalAmount}
	if _, err := api.UpdateOrder(ctx, sale.orderID, &wire.OrderPut{Order: wire.Order{Status: wire.OrderPaid}}); err != nil {
		return sale, err
	}

	for _, offer := range sold.Order.Offers {
		if offer.Automatic {
			sale.tierIDs = append(sale.tierIDs, offer.ID)
		}
	}
	for line, item := range sold.Order.Items {
		sale.everything.Items = append(sale.everything.Items, wire.ReturnItem{Line: wire.Some(int64(line)), Quantity: item.Quantity})
	}
	sale.refunds, err = sale.previewRefunds(ctx, api)

	return sale, err
}

func (s *firstWeekSale) redemptionID(ctx context.Context, api *client.Client) (string, error) {
	order, err := api.Order(ctx, s.orderID)
	if err != nil {
		return "", err
	}

	for id := range order.Redemptions { // any of them identifies the order
		return id, nil
	}

	return "", fmt.Errorf("%s has no redemption", s.orderID)
}

// previewRefunds returns the refund for a unit of each line, under each policy.
func (s *firstWeekSale) previewRefunds(ctx context.Context, api *client.Client) (refunds []refund, err error) {
	id, err := s.redemptionID(ctx, api)
	if err != nil {
		return nil, err
	}

	for _, item := range s.everything.Items {
		for _, policy := range []string{wire.PolicyKeep, wire.PolicyRecompute} {
			preview, err := api.Return(ctx, id, &wire.ReturnRequest{Items: []wire.ReturnItem{{Line: item.Line}}, Policy: policy, Dry: true})
			if err != nil {
				return nil, fmt.Errorf("%s: %w", s.orderID, err)
			}
			refunds = append(refunds, refund{policy: policy, line: item.Line.Value, amount: preview.Amount})
		}
	}

	return refunds, nil
}

func countDeletedTiers(ctx context.Context, api *client.Client, sales []firstWeekSale) (int, error) {
	deleted := map[string]bool{}

	for _, sale := range sales {
		for _, id := range sale.tierIDs {
			if _, err := api.PromotionTier(ctx, id); client.IsNotFound(err) {
				deleted[id] = true
			} else if err != nil {
				return 0, err
			}
		}
	}

	return len(deleted), nil
}

func checkRefunds(ctx context.Context, api *client.Client, sales []firstWeekSale) error {
	for _, sale := range sales {
		refunds, err := sale.previewRefunds(ctx, api)
		if err != nil {
			return err
		}

		for i, want := range sale.refunds {
			if got := refunds[i].amount; got != want.amount {
				return fmt.Errorf("%s refund for line %d of %s = %d, want %d", want.policy, want.line, sale.orderID, got, want.amount)
			}
		}
	}

	return nil
}

// returnEverything records returns, which must refund what was paid under either policy.
func returnEverything(ctx context.Context, api *client.Client, sales []firstWeekSale) error {
	for i, sale := range sales {
		id, err := sale.redemptionID(ctx, api)
		if err != nil {
			return err
		}

		sale.everything.Policy = [...]string{wire.PolicyKeep, wire.PolicyRecompute}[i%2]
		returned, err := api.Return(ctx, id, &sale.everything)
		if err != nil {
			return fmt.Errorf("%s: %w", sale.orderID, err)
		}
		if returned.Amount != sale.paid {
			return fmt.Errorf("%s refund for all of %s = %d, want %d", returned.Policy, sale.orderID, returned.Amount, sale.paid)
		}
	}

	return nil
}
