package engine_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/dev/datadir"
	"github.com/scrip-engine/scrip/wire"
)

func jacket(price int64) *wire.Order {
	return &wire.Order{SourceID: "o", Status: wire.OrderPaid, Items: []wire.OrderItem{{ProductID: "jacket", Price: wire.Some(price)}}}
}

func openInMemory(t *testing.T) *engine.Engine {
	t.Helper()

	e, err := engine.Open(engine.Config{Dir: "data", FS: datadir.InMemory(t)})
	if err != nil {
		t.Fatal(err)
	}

	t.Cleanup(func() {
		if err := e.Close(); err != nil {
			t.Error(err)
		}
	})

	return e
}

func TestEmbeddedRequestsPassTheChecksOfTheAPI(t *testing.T) {
	t.Parallel()

	e := openInMemory(t)
	ctx, c := t.Context(), e.Default()

	if _, err := e.PutOrder(ctx, c, &wire.OrderPut{Order: *jacket(6000)}); err != nil {
		t.Fatal(err)
	}

	returned := []wire.ReturnItem{{ProductID: "jacket"}}
	invalid := jacket(6000)
	invalid.Items[0].Quantity = wire.Some[int64](-1)
	negative := &wire.RedeemRequest{Order: invalid, Options: wire.Options{AutomaticPromotions: true}}

	for name, test := range map[string]struct {
		err   error
		field string
	}{
		"fee":        {second(e.ReturnFromOrder(ctx, c, "o", &wire.ReturnRequest{Items: returned, Fee: -1000})), "fee"},
		"policy":     {second(e.ReturnFromOrder(ctx, c, "o", &wire.ReturnRequest{Items: returned, Policy: "recompute"})), "policy"},
		"status":     {second(e.UpdateOrder(ctx, c, "o", &wire.OrderPut{Order: wire.Order{Status: "CANCELLED"}})), "status"},
		"rollback":   {second(e.RollBackOrder(ctx, c, "o", &wire.RollbackRequest{Amount: wire.Some[int64](-1)})), "amount"},
		"change":     {e.ChangeOrder(ctx, c, "o", &wire.OrderChange{Order: invalid}, new(wire.RedeemResponse)), "order.items[0].quantity"},
		"validation": {e.Validate(ctx, c, negative, new(wire.ValidationResponse)), "order.items[0].quantity"},
		"redemption": {e.Redeem(ctx, c, negative, new(wire.RedeemResponse)), "order.items[0].quantity"},
	} {
		if failure, ok := errors.AsType[*wire.Error](test.err); !ok || failure.Field != test.field {
			t.Errorf("%s: error = %v, want one for the field %s", name, test.err, test.field)
		}
	}

	order, err := e.Order(ctx, c, "o")
	if err != nil {
		t.Fatal(err)
	}

	if order.Status != wire.OrderPaid || order.RefundedAmount.Value != 0 {
		t.Errorf("the order is %s with %d refunded, want PAID with 0", order.Status, order.RefundedAmount.Value)
	}
}

func second[T any](_ T, err error) error { return err }

func TestEmbeddedChangeCanRemoveAllItems(t *testing.T) {
	t.Parallel()

	e := openInMemory(t)

	if _, err := e.PutOrder(t.Context(), e.Default(), &wire.OrderPut{Order: *jacket(6000)}); err != nil {
		t.Fatal(err)
	}

	var out wire.RedeemResponse

	change := &wire.OrderChange{Order: &wire.Order{Items: []wire.OrderItem{}, Amount: wire.Some[int64](0)}}
	if err := e.ChangeOrder(t.Context(), e.Default(), "o", change, &out); err != nil {
		t.Fatal(err)
	}

	if out.RefundAmount.Value != 6000 || len(out.Order.Items) != 0 {
		t.Errorf("refund = %d with %d items left, want 6000 and none", out.RefundAmount.Value, len(out.Order.Items))
	}
}

func TestEmbeddedRedemptionUsesTheKeyOfItsRequest(t *testing.T) {
	t.Parallel()

	e := openInMemory(t)
	ctx, c := t.Context(), e.Default()

	coupon := &wire.VoucherCreate{Discount: &wire.Discount{Type: "AMOUNT", AmountOff: wire.Some[int64](500)}}
	if _, err := e.CreateVoucher(ctx, c, "FIVE", coupon); err != nil {
		t.Fatal(err)
	}

	req := &wire.RedeemRequest{
		Redeemables:    []wire.Redeemable{{Object: wire.ObjectVoucher, ID: "FIVE"}},
		Order:          &wire.Order{Amount: wire.Some[int64](6000)},
		IdempotencyKey: "once",
	}

	var first, again wire.RedeemResponse
	if err := errors.Join(e.Redeem(ctx, c, req, &first), e.Redeem(ctx, c, req, &again)); err != nil {
		t.Fatal(err)
	}

	if first.Redemptions[0].ID != again.Redemptions[0].ID {
		t.Errorf("the retry made %s, want %s again", again.Redemptions[0].ID, first.Redemptions[0].ID)
	}

	c.Key = strings.Repeat("k", wire.KeyCharsMax+1)

	err := e.Redeem(ctx, c, req, &again)
	if failure, ok := errors.AsType[*wire.Error](err); !ok || failure.Key != wire.KeyInvalidIdempotencyKey {
		t.Errorf("error = %v for a key that is too long, want %s", err, wire.KeyInvalidIdempotencyKey)
	}

	var none []wire.Redeemable
	if err := e.ChangeOrder(ctx, e.Default(), first.Order.ID, &wire.OrderChange{Redeemables: wire.Some(none)}, &again); err != nil {
		t.Fatal(err)
	}

	if got := again.Order.TotalAmount; got != 6000 {
		t.Errorf("total = %d after a change to a nil list of codes, want 6000", got)
	}
}
