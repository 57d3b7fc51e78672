package demo

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

const cardProduct = "gift-card"

func (s *demoShop) createCardProduct(ctx context.Context) error {
	_, err := s.services.Campaigns.PutProduct(ctx, s.call, "", &wire.ProductPut{SourceID: cardProduct, Name: wire.Some("Bicicleta gift card"),
		GiftCard: wire.Some(wire.ProductGiftCard{Campaign: "gift-cards", MinAmount: 1000, MaxAmount: 25000})})
	return err
}

// planCardSales schedules a few bulk orders, because each one waits for a background task.
func (s *demoShop) planCardSales() {
	for _, daysAgo := range []int{12, 1} {
		s.at(s.now.AddDate(0, 0, -daysAgo), func(ctx context.Context) error { return s.sellCards(ctx, fmt.Sprint("G-", 720-daysAgo)) })
	}
}

// sellCards records a paid order and waits for its cards, so that they have the order's date.
func (s *demoShop) sellCards(ctx context.Context, order string) error {
	item := wire.OrderItem{ProductID: cardProduct, Quantity: wire.Some[int64](8), Price: wire.Some[int64](10000)}
	if _, err := s.e.PutOrder(ctx, s.call, &wire.OrderPut{Order: wire.Order{SourceID: order, Status: wire.OrderPaid, Items: []wire.OrderItem{item}}}); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	ticker := time.NewTicker(demoPoll)
	defer ticker.Stop()
	for {
		cards, err := s.services.Automation.SoldCards(ctx, s.call, order)
		if err != nil || !slices.ContainsFunc(cards.Data, func(c wire.SoldCard) bool { return c.Status == wire.CardPending }) {
			return err
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-ticker.C:
		}
	}
}
