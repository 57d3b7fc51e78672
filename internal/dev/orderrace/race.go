package orderrace

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/dev/linear"
	"github.com/scrip-engine/scrip/wire"
)

const (
	clients      = 3
	opsPerClient = 3
	cardAmount   = 100_000
	unitPrice    = 1000 // less 10%, this is linear.UnitCharge
)

// Run creates an order and its codes, races operations on it, and checks the history. Each call
// needs a different seed. The client must retry until it has a definite response.
func Run(ctx context.Context, c *client.Client, seed uint64) error {
	rng := rand.New(rand.NewPCG(seed, 0))
	r := &race{client: c, name: fmt.Sprint("RACE-", seed)}
	v := variant{numbered: rng.IntN(4) > 0, written: rng.IntN(3) == 0, points: rng.IntN(3) == 0}
	if err := r.checkout(ctx, v); err != nil {
		return fmt.Errorf("seed %d, %+v: checkout: %w", seed, v, err)
	}
	actions := []linear.Action{linear.Change, linear.Change, linear.Change, linear.Change, linear.ReturnUnit,
		linear.ReturnUnit, linear.ReturnUnit, linear.ReadCharge, linear.RollbackOrder, linear.Cancel}
	errs := make([]error, clients)
	var wg sync.WaitGroup
	for id := range clients {
		rng := rand.New(rand.NewPCG(seed, uint64(id+1)))
		wg.Go(func() {
			for i := 0; i < opsPerClient && errs[id] == nil; i++ {
				errs[id] = r.record(ctx, id, linear.LifecycleInput{Action: actions[rng.IntN(len(actions))], Units: 1 + rng.Int64N(4)})
			}
		})
	}
	wg.Wait()
	err := errors.Join(append(errs, r.record(ctx, 0, linear.LifecycleInput{Action: linear.ReadCharge}))...)
	if err == nil {
		err = r.history.Check(await.Max())
	}
	if err != nil {
		return fmt.Errorf("seed %d, %+v: %w", seed, v, err)
	}
	return nil
}

// variant selects among the ways in which an order can be stored.
type variant struct {
	numbered bool // the order has a source ID
	written  bool // the shop has updated the order
	points   bool // the checkout spends points, which stay with the original redemption after a change
}

type race struct {
	client     *client.Client
	history    linear.History
	name       string
	order      string
	redemption string // the original ID, which must keep working after changes

	rollbacks atomic.Int64 // numbers their reasons
}

func (r *race) card() string { return r.name + "-CARD" }

func (r *race) redeemables() []wire.Redeemable {
	return []wire.Redeemable{{Object: "voucher", ID: r.name}, {Object: "voucher", ID: r.card()}}
}

func orderOf(units int64) *wire.Order {
	return &wire.Order{Items: []wire.OrderItem{{ProductID: "cup", Quantity: wire.Some(units), Price: wire.Some[int64](unitPrice)}}}
}

func (r *race) checkout(ctx context.Context, v variant) error {
	const units = 2
	req := &wire.RedeemRequest{Redeemables: r.redeemables(), Order: orderOf(units)}
	codes := []wire.VoucherCreate{
		{Discount: &wire.Discount{Type: "PERCENT", PercentOff: wire.Some(wire.Percent(1000))}},
		{Gift: &wire.Gift{Amount: wire.Some[int64](cardAmount)}},
		{LoyaltyCard: &wire.LoyaltyCard{Points: wire.Some[int64](10)}},
	}
	if v.points {
		req.Redeemables = append(req.Redeemables, wire.Redeemable{Object: "voucher", ID: r.name + "-POINTS", Reward: wire.RewardUse{Points: wire.Some[int64](5)}})
	}
	if v.numbered {
		req.Order.SourceID = r.name
	}
	for i, code := range req.Redeemables {
		if _, err := r.client.CreateVoucher(ctx, code.ID, &codes[i]); err != nil {
			return err
		}
	}
	op := r.history.BeginLifecycle(0, linear.LifecycleInput{Action: linear.Checkout, Units: units})
	res, err := r.client.Redeem(ctx, req)
	if err != nil {
		return err
	}
	charge, err := r.charge(ctx)
	op.EndLifecycle(linear.LifecycleOutput{Charge: charge})
	r.order, r.redemption = res.Order.ID, res.Parent.ID
	if err == nil && v.written {
		err = r.setStatus(ctx, wire.OrderPaid)
	}
	return err
}

// record sends one operation and adds it to the history.
func (r *race) record(ctx context.Context, id int, in linear.LifecycleInput) error {
	op := r.history.BeginLifecycle(id, in)
	out, err := r.send(ctx, id, in)
	declines := []string{wire.KeyAlreadyRolledBack, wire.KeyInvalidRollbackParams, wire.KeyOrderRulesViolated}
	if e, ok := errors.AsType[*wire.Error](err); ok && slices.Contains(declines, e.Key) {
		out.Declined = true
	} else if err != nil {
		return fmt.Errorf("%s: %w", in.Action, err)
	}
	op.EndLifecycle(out)
	return nil
}

func (r *race) send(ctx context.Context, id int, in linear.LifecycleInput) (out linear.LifecycleOutput, err error) {
	switch in.Action {
	case linear.Change:
		res, err := r.client.ChangeOrder(ctx, r.order, &wire.OrderChange{Order: orderOf(in.Units), Redeemables: wire.Some(r.redeemables())})
		if err != nil {
			return out, err
		}
		if due := res.DifferenceDue.Value; due != 0 {
			return out, fmt.Errorf("%d is due in cash, but the card pays for the whole order", due)
		}
		out.Charge = res.CreditsDue.Value
	case linear.ReturnUnit:
		res, err := r.client.Return(ctx, r.redemption, &wire.ReturnRequest{Items: []wire.ReturnItem{{ProductID: "cup"}}})
		if err != nil {
			return out, err
		}
		for _, use := range res.Redemptions {
			if use.Gift != nil {
				out.Charge -= use.Gift.Amount
			}
		}
	case linear.RollbackOrder:
		reason := fmt.Sprint("rollback ", r.rollbacks.Add(1))
		res, err := r.client.RollbackAll(ctx, r.redemption, &wire.RollbackRequest{Reason: reason})
		if err != nil {
			return out, err
		}
		i := slices.IndexFunc(res.Rollbacks, func(b wire.Rollback) bool { return b.Gift != nil })
		if onlyPoints := i < 0; onlyPoints {
			return linear.LifecycleOutput{Declined: true}, nil
		}
		// After a cancellation, the response lists whichever rollback has ended the order.
		if top := cmp.Or(res.Parent, &res.Rollbacks[i]); string(top.Reason) != reason {
			return linear.LifecycleOutput{Declined: true}, nil
		}
		out.Charge = -res.Rollbacks[i].Amount.Value
	case linear.Cancel:
		err = r.cancel(ctx, id)
	default:
		out.Charge, err = r.charge(ctx)
	}
	return out, err
}

// cancel cancels the order and waits for its refund, which a fault can delay past the response.
func (r *race) cancel(ctx context.Context, id int) error {
	refund := r.history.BeginLifecycle(clients+id, linear.LifecycleInput{Action: linear.CancelRefund})
	if err := r.setStatus(ctx, wire.OrderCanceled); err != nil {
		return err
	}
	ctx, stop := context.WithTimeout(ctx, await.Max())
	defer stop()
	for poll := time.Tick(20 * time.Millisecond); ; <-poll {
		card, err := r.client.Voucher(ctx, r.card())
		if err != nil {
			return fmt.Errorf("waiting for the refund: %w", err)
		}
		if card.Redemption.RedeemedQuantity == 0 {
			refund.EndLifecycle(linear.LifecycleOutput{})
			return nil
		}
	}
}

func (r *race) setStatus(ctx context.Context, status string) error {
	_, err := r.client.PutOrder(ctx, &wire.OrderPut{Order: wire.Order{ID: r.order, Status: status}})
	return err
}

func (r *race) charge(ctx context.Context) (int64, error) {
	card, err := r.client.Voucher(ctx, r.card())
	if err != nil {
		return 0, err
	}
	return cardAmount - card.Gift.Balance.Value, nil
}
