package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"os"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/wire"
)

const (
	recoveryWait = time.Hour
	// recoveryPoll is long enough that polling adds little to a node's CPU time.
	recoveryPoll = 100 * time.Millisecond
)

func (s *scrip) awaitRecovery(ctx context.Context, check func(context.Context) error) error {
	return s.awaitEvery(ctx, recoveryWait, recoveryPoll, check)
}

// awaitSale waits until the node is ready, and has sold a new order to a returning customer.
func (s *scrip) awaitSale(ctx context.Context, order string) error {
	if err := s.awaitRecovery(ctx, s.ready); err != nil {
		return err
	}

	sale := []string{fmt.Sprintf(`{"idempotency_key":%q,`+saleJSON+`}`, order, 0, order)}

	return s.awaitRecovery(ctx, func(ctx context.Context) error { return s.redeemBatch(ctx, sale) })
}

// awaitReports waits until the views have caught up, and a report has the discounts of these orders.
func (s *scrip) awaitReports(ctx context.Context, orders int64) error {
	if err := s.awaitRecovery(ctx, s.checkViewsCurrent); err != nil {
		return err
	}

	// Nothing is left to index, so a report that stays incomplete is wrong.
	return s.awaitEvery(ctx, idleWait, recoveryPoll, func(ctx context.Context) error {
		reported, err := s.reportedDiscounts(ctx)
		if err == nil && reported < orders*saleDiscount {
			return fmt.Errorf("reported discounts = %d, want at least %d", reported, orders*saleDiscount)
		}

		return err
	})
}

func (s *scrip) checkViewsCurrent(ctx context.Context) error {
	text, err := s.ops(ctx, "/metrics")
	if err != nil {
		return err
	}

	lag, lagErr := sumMetric(text, "scrip_views_lag_records")
	upgrade, upgradeErr := sumMetric(text, "scrip_views_upgrade_remaining_records")
	if err := errors.Join(lagErr, upgradeErr); err != nil {
		return err
	}

	if lag+upgrade > 0 {
		return fmt.Errorf("the views lack %.0f records", lag+upgrade)
	}

	return nil
}

// reportedDiscounts covers a year, since the orders may be from an earlier run.
func (s *scrip) reportedDiscounts(ctx context.Context) (int64, error) {
	from := time.Now().AddDate(-1, 0, 0).Format(time.DateOnly)

	text, err := s.request(ctx, http.MethodGet, "/v1/discount-costs?from="+from, "")
	if err != nil {
		return 0, err
	}

	var costs wire.DiscountCosts
	err = json.Unmarshal([]byte(text), &costs)

	return costs.Total.DiscountAmount, err
}

// checkVotes fails unless the named node votes in every group.
func (s *scrip) checkVotes(ctx context.Context, name string) error {
	status, err := s.clusterStatus(ctx)
	if err != nil {
		return err
	}

	if !slices.ContainsFunc(status.Nodes, func(n opsapi.ClusterNode) bool { return n.Name == name && n.State == opsapi.NodeMember }) {
		return fmt.Errorf("%s does not vote", name)
	}

	return nil
}

// returnSale reads an order and returns it line by line. Each refund must be what the line cost.
func (s *scrip) returnSale(ctx context.Context, orderID string) error {
	api, err := client.New(client.Config{URL: s.url, AppID: appID, AppToken: appToken})
	if err != nil {
		return err
	}
	defer api.Close()

	order, err := api.Order(ctx, orderID)
	if err != nil {
		return err
	}

	redemptions := slices.Collect(maps.Keys(order.Redemptions))
	if order.TotalAmount != salePaid || len(order.Items) != 3 || len(redemptions) != 1 {
		return fmt.Errorf("total, lines and redemptions = %d, %d and %d, want %d, 3 and 1", order.TotalAmount, len(order.Items), len(redemptions), salePaid)
	}

	for line := range int64(len(order.Items)) {
		units := line + 1
		item := wire.ReturnItem{Line: wire.Some(line), Quantity: wire.Some(units)}

		returned, err := api.Return(ctx, redemptions[0], &wire.ReturnRequest{Items: []wire.ReturnItem{item}})
		if err != nil {
			return err
		}
		if want := units * saleUnitPaid; returned.Amount != want {
			return fmt.Errorf("refund for line %d = %d, want %d", line, returned.Amount, want)
		}
	}

	return nil
}

// discard kills a server and deletes its data.
func (s *scrip) discard() error {
	s.release()

	return errors.Join(s.kill(), os.RemoveAll(s.data))
}
