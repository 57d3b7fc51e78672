package client_test

import (
	"context"
	"errors"
	"fmt"
	"log"
	"log/slog"
	"net"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/httpapi"
	"github.com/scrip-engine/scrip/wire"
)

// Create a single-use code and redeem it. A second order is declined.
func Example() {
	url, stop := startServer()
	defer stop()

	c, err := client.New(client.Config{URL: url, AppID: "app", AppToken: "token"})
	if err != nil {
		log.Fatal(err)
	}
	defer c.Close()

	ctx := context.Background()
	_, err = c.CreateVoucher(ctx, "WELCOME", &wire.VoucherCreate{
		Discount: &wire.Discount{Type: wire.DiscountAmount, AmountOff: wire.Some[int64](500)},
	})
	if err != nil {
		log.Fatal(err)
	}

	for _, id := range []string{"order-17", "order-18"} {
		order := &wire.Order{SourceID: id, Amount: wire.Some[int64](2000)}
		res, err := c.Redeem(ctx, client.ForCode("WELCOME", "customer-1", order), client.Key(id))
		switch {
		case err == nil:
			fmt.Println(id, "total:", res.Order.TotalAmount)
		case client.IsRefusal(err):
			decline, _ := errors.AsType[*wire.Error](err)
			fmt.Println(id, "declined:", decline.Key)
		case client.IsUnknown(err):
			fmt.Println(id, "may have succeeded: retry with the same idempotency key")
		default:
			log.Fatal(err)
		}
	}
	// Output:
	// order-17 total: 1500
	// order-18 declined: quantity_exceeded
}

// Price a cart with automatic promotions, and redeem it only at the expected total.
func ExampleForCart() {
	url, stop := startServer()
	defer stop()

	c, err := client.New(client.Config{URL: url, AppID: "app", AppToken: "token"})
	if err != nil {
		log.Fatal(err)
	}
	defer c.Close()

	ctx := context.Background()
	discount := &wire.Discount{Type: wire.DiscountAmount, AmountOff: wire.Some[int64](500)}
	tier := wire.PromotionTierCreate{Name: "Autumn sale", Action: &wire.PromotionAction{Discount: discount}}

	campaign := &wire.CampaignCreate{
		Name:         "Autumn",
		CampaignType: wire.CampaignPromotion,
		Promotion:    &wire.PromotionTiers{Tiers: []wire.PromotionTierCreate{tier}},
	}
	campaign.Automatic = wire.Some(true)

	if _, err := c.CreateCampaign(ctx, campaign); err != nil {
		log.Fatal(err)
	}

	req := client.ForCart("customer-1", &wire.Order{SourceID: "order-17", Amount: wire.Some[int64](2000)})

	priced, err := c.Validate(ctx, req)
	if err != nil {
		log.Fatal(err)
	}

	for _, offer := range priced.Order.Offers {
		fmt.Println(offer.Name, "saves", offer.Amount)
	}

	for _, total := range []int64{1400, priced.Order.TotalAmount} {
		req.ExpectedTotal = wire.Some(total)

		_, err := c.Redeem(ctx, req)
		if failure, ok := errors.AsType[*wire.Error](err); ok {
			fmt.Println(total, failure.Key)
			continue
		}
		if err != nil {
			log.Fatal(err)
		}

		fmt.Println(total, "redeemed")
	}
	// Output:
	// Autumn sale saves 500
	// 1400 outdated_copy
	// 1500 redeemed
}

// startServer runs an in-memory server. In production, connect to `scrip serve` instead.
func startServer() (url string, stop func()) {
	logger := slog.New(slog.DiscardHandler)
	e, err := engine.Open(engine.Config{Dir: "data", FS: vfs.NewMem(), Logger: logger, AppID: "app", AppToken: "token"})
	if err != nil {
		log.Fatal(err)
	}
	server, err := httpapi.New(httpapi.Config{Engine: e, Logger: logger})
	if err != nil {
		log.Fatal(err)
	}
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		log.Fatal(err)
	}
	served := make(chan error, 1)
	go func() { served <- server.Serve(ln) }()
	return "http://" + ln.Addr().String(), func() {
		if err := errors.Join(server.Shutdown(context.Background()), <-served, e.Close()); err != nil {
			log.Fatal(err)
		}
	}
}
