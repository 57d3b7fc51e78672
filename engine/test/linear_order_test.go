package test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"sync"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/dev/linear"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// Every history of orders that share codes is that of orders that come one after the
// other: all codes or none, sessions and refusals included (P1 to P3).
func TestOrdersAreLinearizable(t *testing.T) {
	w, rng := newWorld(t, 1), suite.Rand(t)
	for _, code := range []string{"a", "b", "c", "d"} {
		w.shop().Create(code, fmt.Sprintf(`{"discount":{"type":"AMOUNT","amount_off":1},"redemption":{"quantity":%d}}`, linear.OrderUses))
	}
	h := new(linear.History)
	var wg sync.WaitGroup
	for id := range 5 {
		c := &buyer{w: w, h: h, id: id, rng: rand.New(rand.NewPCG(rng.Uint64(), uint64(id)))}
		wg.Go(func() {
			for n := range 60 {
				c.act(n)
			}
		})
	}
	wg.Wait()
	if err := h.Check(patience); err != nil {
		t.Fatal(err)
	}
}

// buyer is a client that notes what it asks of several codes, and is told.
type buyer struct {
	w    *world
	h    *linear.History
	id   int
	rng  *rand.Rand
	mine []linear.OrderInput // that succeeded
}

func (c *buyer) act(n int) {
	codes := ""
	for _, letter := range c.rng.Perm(4)[:1+c.rng.IntN(3)] {
		codes += string(rune('a' + letter))
	}
	in := linear.OrderInput{Kind: linear.RedeemAll, Codes: codes, Key: fmt.Sprint(c.id, "-", n), Session: fmt.Sprint("s", c.id)}
	switch p := c.rng.IntN(100); {
	case p < 30 && len(c.mine) > 0:
		in = linear.OrderInput{Kind: linear.RollbackAll, Order: c.mine[c.rng.IntN(len(c.mine))].Order}
	case p < 36 && len(c.mine) > 0:
		in = c.mine[c.rng.IntN(len(c.mine))]
		in.Order = ""
	case p < 50:
		in.Kind = linear.Reserve
	case p < 60:
		in.Kind, in.Codes = linear.Release, codes[:1]
	case p < 72:
		in.Kind, in.Codes = linear.Count, codes[:1]
	}
	op := c.h.BeginOrder(c.id, in)
	out, err := c.ask(&in)
	refusal, ok := refusalOf(err)
	if err != nil && !ok {
		c.w.t.Errorf("%+v: %v", in, err)
		return
	}
	out.Refusal = refusal
	op.EndOrder(out)
	if in.Kind == linear.RedeemAll && refusal == linear.OK && !out.Replayed {
		in.Order = out.Order
		c.mine = append(c.mine, in)
	}
}

func (c *buyer) ask(in *linear.OrderInput) (out linear.OrderOutput, err error) {
	ctx, w := context.Background(), c.w
	req := &wire.RedeemRequest{Session: &wire.Session{Type: wire.SessionLock, Key: in.Session}}
	for _, code := range in.Codes {
		req.Redeemables = append(req.Redeemables, wire.Redeemable{Object: wire.ObjectVoucher, ID: string(code)})
	}
	switch in.Kind {
	case linear.RedeemAll:
		var r wire.RedeemResponse
		if err = w.Redeem(ctx, w.shop().Keyed(in.Key), req, &r); err == nil {
			out.Order, out.Replayed = r.Redemptions[0].ID, r.Redemptions[0].Replayed
			if r.Parent != nil {
				out.Order = r.Parent.ID
			}
		}
	case linear.RollbackAll:
		_, err = w.orders.Rollbacks(ctx, w.c, in.Order, &wire.RollbackRequest{})
	case linear.Reserve:
		var v wire.ValidationResponse
		err = w.redemption.Validate(ctx, w.c, req, &v)
		for i := range v.Redeemables { // what a redemption would be told
			if reason := v.Redeemables[i].Result.Error; reason != nil && (bootstraptest.KeyOf(err) == "" || bootstraptest.KeyOf(err) == wire.KeyLockedBySession) {
				err = reason
			}
		}
	case linear.Release:
		err = w.redemption.ReleaseSession(ctx, w.c, in.Codes, in.Session)
	case linear.Count:
		var v *wire.Voucher
		if v, err = w.vouchers.Voucher(ctx, w.c, in.Codes); err == nil {
			out.Used, out.Held = v.Redemption.RedeemedQuantity, v.Redemption.LockedQuantity.Value
		}
	}
	return out, err
}
