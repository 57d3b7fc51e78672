package test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// fair is a shop where everything happens at once: orders of several codes under limits, with
// sessions, points and gift cards, of customers who are merged and forgotten, whose goods
// come back before and after the journal was archived.
type fair struct {
	*world
	rng   *rand.Rand
	sales []*fairSale
	done  map[string]int // how often each thing was done, and not refused
}

type fairSale struct {
	id       string
	parts    []string
	left     [2]int64 // of each line of wardrobe
	paid     int64
	refunded int64
}

// fairCards are what the cards begin with.
var fairCards = map[string]int64{"CARD": 500_000, "P": 50_000, "Q": 50_000}

func openFair(w *world, rng *rand.Rand) *fair {
	w.limited("Off", `{"scope":"per_customer_per_campaign","period":"month","discount_amount":9000},
		{"scope":"per_customer_per_campaign","redemptions":90},{"scope":"per_identifier","identifier":"device","period":"day","discount_amount":2000},
		{"scope":"per_campaign","period":"day","discount_amount":5000},{"scope":"per_customer_per_code","period":"week","redemptions":60}`, "")
	w.shop().Add("Off", "A", `{"redemption":{"quantity":null,"per_customer":80}}`)
	w.shop().Add("Off", "B", `{}`)
	w.shop().Campaign(`{"name":"Cards","limits":[{"scope":"per_customer_per_campaign","period":"day","gift_amount":60000},{"scope":"per_campaign","gift_amount":450000}],
		"voucher":{"type":"GIFT_VOUCHER","gift":{"amount":500000}}}`)
	w.shop().Add("Cards", "CARD", `{}`)
	for _, code := range []string{"P", "Q"} {
		w.shop().Create(code, `{"type":"LOYALTY_CARD","loyalty_card":{"points":50000}}`)
	}
	return &fair{world: w, rng: rng, done: map[string]int{}}
}

func (f *fair) somebody() string { return fmt.Sprint("c", f.rng.IntN(4)) }

// sell places an order, of which a session may have reserved the codes for some minutes.
func (f *fair) sell(key string) error {
	codes := "A 0"
	for _, code := range []string{" B 0", " CARD 0", " P 70", " Q 3"} {
		if f.rng.IntN(2) == 0 {
			codes += code
		}
	}
	identity := []string{`"source_id":"NAME"`, `"email":"NAME@x.de"`, `"source_id":"NAME","email":"NAME@x.de"`}[f.rng.IntN(3)]
	more := wardrobe + customer(strings.ReplaceAll(identity, "NAME", f.somebody())) + fmt.Sprintf(`,"identifiers":{"device":"d%d"}`, f.rng.IntN(3))
	if f.rng.IntN(3) == 0 {
		more += fmt.Sprintf(`,"session":{"type":"LOCK","key":%q}`, key)
		f.ok(f.redemption.Validate(context.Background(), f.c, spending(f.t, codes, more), new(wire.ValidationResponse)))
		f.advance(f.rng.Int64N(20) * 60_000)
	}
	out, err := f.trySpend(key, codes, more)
	if err != nil {
		return err
	}
	s := &fairSale{id: out.Redemptions[0].ID, left: [2]int64{1, 2}, paid: out.Order.TotalAmount}
	for i := range out.Redemptions {
		s.parts = append(s.parts, out.Redemptions[i].ID)
	}
	f.sales = append(f.sales, s)
	return nil
}

func (f *fair) takeBack(key string, s *fairSale) error {
	line := f.rng.IntN(2)
	if s.left[line] == 0 {
		return nil
	}
	out, err := f.orders.Return(context.Background(), f.shop().Keyed(key), s.id, &wire.ReturnRequest{
		Items: []wire.ReturnItem{{Line: wire.Some(int64(line))}}, Policy: []string{wire.PolicyKeep, wire.PolicyRecompute}[f.rng.IntN(2)]})
	if err != nil {
		return err
	}
	s.left[line]--
	if s.refunded += out.Amount; s.refunded+out.RefundableAmount != s.paid {
		f.t.Fatalf("%d of %d are refunded: %+v", s.refunded, s.paid, out)
	}
	return nil
}

// act does one thing and says what. A refusal is fine; what it left behind shows at the end.
func (f *fair) act(key string) (what string, err error) {
	ctx := context.Background()
	d := f.rng.IntN(20)
	if d < 9 || len(f.sales) == 0 {
		return "sell", f.sell(key)
	}
	s := f.sales[f.rng.IntN(len(f.sales))]
	switch {
	case d < 14:
		return "take back", f.takeBack(key, s)
	case d < 15:
		_, err = f.orders.Rollback(ctx, f.shop().Keyed(key), s.parts[f.rng.IntN(len(s.parts))], &wire.RollbackRequest{})
		return "cancel one", err
	case d < 16:
		_, err = f.orders.Rollback(ctx, f.shop().Keyed(key), s.parts[len(s.parts)-1], &wire.RollbackRequest{Amount: wire.Some(1 + f.rng.Int64N(80))})
		return "refund", err
	case d < 17:
		_, err = f.merge(key, f.somebody(), f.somebody())
		return "merge", err
	case d < 18:
		f.advance(day / 2)
		f.archiveAll()
		return "archive", nil
	case d < 19:
		f.reopen()
		return "restart", nil
	}
	return "forget", f.forget(key, f.somebody())
}

// Without it something of an order could be left when all of it was given back, where two
// features meet that are each right alone: a use, a budget, points, a sum of a customer.
func TestRollbackLeavesNoRemainder(t *testing.T) {
	f := openFair(newWorld(t, 1), suite.Rand(t))
	ctx := context.Background()
	for n := range 400 {
		if what, err := f.act(fmt.Sprint("k", n)); err == nil {
			f.done[what]++
		} else if bootstraptest.KeyOf(err) == wire.KeyInternalError || bootstraptest.KeyOf(err) == wire.KeyUnavailable {
			t.Fatalf("%s: %v", what, err)
		}
	}
	t.Log(f.done)
	for _, s := range f.sales {
		if _, err := f.orders.Rollbacks(ctx, f.c, f.whole(s), &wire.RollbackRequest{}); err != nil {
			f.wants(err, wire.KeyAlreadyRolledBack)
		}
	}
	f.advance(3_600_000)                // what sessions reserved is free
	for code, want := range fairCards { // order: each for itself
		f.ledger(code, want)
	}
	for _, code := range []string{"A", "B", "CARD", "P", "Q"} {
		if v := f.shop().Voucher(code).Redemption; v.RedeemedQuantity != 0 || v.LockedQuantity.Value != 0 {
			t.Errorf("%s: %+v", code, v)
		}
	}
	f.ok(f.domain.Views.WaitFor(ctx, 0, f.core.Shards[0].State.LastSeq()))
	f.sumsAreZero()
}

// whole is the redemption that stands for the order.
func (f *fair) whole(s *fairSale) string {
	r, err := f.orders.Redemption(context.Background(), f.c, s.id)
	f.ok(err)
	if parent := string(r.Redemption.Parent); parent != "" {
		return parent
	}
	return s.id
}

func (f *fair) sumsAreZero() {
	f.t.Helper()
	ctx := context.Background()
	for _, name := range []string{"Off", "Cards"} {
		sum, err := f.reports.CampaignSummary(ctx, f.c, name)
		f.ok(err)
		if r := sum.Redemptions; r.Succeeded != r.RolledBack || r.OrderAmount != 0 || r.DiscountAmount != 0 || r.GiftAmount != 0 {
			f.t.Errorf("%s: %+v", name, r)
		}
		for _, l := range sum.Limits {
			if l.Used != 0 || l.Locked != 0 {
				f.t.Errorf("%s: %+v", name, l)
			}
		}
	}
	list, err := f.customers.Customers(ctx, f.c, CustomerQuery{Page: Page{Limit: 100, Number: 1}})
	f.ok(err)
	for i := range list.Data {
		if s := &list.Data[i].Summary; s.Orders.TotalCount != 0 || s.Orders.TotalAmount != 0 || s.Redemptions.Gift.RedeemedAmount != 0 ||
			s.Redemptions.TotalRedeemed != s.Redemptions.TotalRolledBack {
			f.t.Errorf("%+v", s)
		}
	}
}
