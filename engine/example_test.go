package engine_test

import (
	"context"
	"errors"
	"fmt"
	"log"
	"log/slog"
	"os"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

// Embed the engine and redeem a single-use code. A retry with the same idempotency key returns the
// original result, and a second order is declined.
func Example() {
	dir, err := os.MkdirTemp("", "scrip-example")
	if err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(dir)

	e, err := engine.Open(engine.Config{Dir: dir, Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		log.Fatal(err)
	}
	defer e.Close()

	ctx, call := context.Background(), e.Default()
	_, err = e.CreateVoucher(ctx, call, "WELCOME", &wire.VoucherCreate{
		Discount: &wire.Discount{Type: wire.DiscountAmount, AmountOff: wire.Some[int64](500)},
	})
	if err != nil {
		log.Fatal(err)
	}

	for _, id := range []string{"order-17", "order-17", "order-18"} {
		call.Key = id
		var res wire.RedeemResponse
		err := e.Redeem(ctx, call, &wire.RedeemRequest{
			Redeemables: []wire.Redeemable{{Object: wire.ObjectVoucher, ID: "WELCOME"}},
			Order:       &wire.Order{SourceID: id, Amount: wire.Some[int64](2000)},
		}, &res)
		var failure *wire.Error
		switch {
		case err == nil:
			fmt.Println(id, "total:", res.Order.TotalAmount, "replayed:", res.Redemptions[0].Replayed)
		case errors.As(err, &failure):
			fmt.Println(id, "failed:", failure.Key)
		default:
			log.Fatal(err)
		}
	}
	// Output:
	// order-17 total: 1500 replayed: false
	// order-17 total: 1500 replayed: true
	// order-18 failed: quantity_exceeded
}
