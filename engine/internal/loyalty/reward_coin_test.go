package loyalty

import (
	"fmt"
	"sync"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// payer is Ann with 500 points, of which 100 are worth 20.00.
type payer struct {
	*world
	card, reward string
}

func newPayer(t *testing.T) *payer {
	w := newWorld(t, 1)
	card := w.club(`[{"event":"review","loyalty":{"type":"FIXED","points":1}}]`)
	w.give(card, 500)
	return &payer{w, card, w.priced(`"parameters":{"coin":{"exchange_ratio":"20","points_ratio":"100"}}`, "")}
}

// pay redeems her card with so many points, 0 for no number, and other codes behind it.
func (p *payer) pay(points int64, order string, others ...string) (*wire.RedeemResponse, error) {
	req, out := bootstraptest.Request(p, p.card, `,"customer":"ann"`+order), new(wire.RedeemResponse)
	req.Redeemables[0].Reward = wire.RewardUse{ID: p.reward, Points: wire.Opt[int64]{Value: points, Set: points > 0}}
	for _, code := range others {
		req.Redeemables = append(req.Redeemables, wire.Redeemable{Object: wire.ObjectVoucher, ID: code})
	}
	return out, p.Redemption.Redeem(p.Context(), p.Keyed(fmt.Sprint("pay-", p.Keys.Add(1))), req, out)
}

// discounts compares what stands of all discounts of the club.
func (p *payer) discounts(want int64) {
	p.Helper()
	p.OK(p.Customers.AwaitViews(p.Context()))
	sums, err := p.Reports.CampaignSummary(p.Context(), p.Call, "club")
	if p.OK(err); sums.Redemptions.DiscountAmount != want {
		p.Errorf("the club has taken off %d, want %d", sums.Redemptions.DiscountAmount, want)
	}
}

// Without it points are spent for more than the order needs, or the order gets more off than they are worth.
func TestPayWithPoints(t *testing.T) {
	p := newPayer(t)
	f := func(points int64, order string, spent, left int64) {
		t.Helper()
		out, err := p.pay(points, `,"order":`+order)
		p.OK(err)
		item := &out.Redemptions[0]
		read, err := p.Orders.Redemption(p.Context(), p.Call, item.ID)
		if p.OK(err); item.Amount.Value != spent || out.Order.TotalAmount != left || read.Redemption.Order.TotalAmount != left {
			t.Errorf("%s: %d points, %d to pay; want %d and %d", order, item.Amount.Value, out.Order.TotalAmount, spent, left)
		}
		p.Ledger(p.card, 500-spent)
		p.discounts(out.Order.Amount - left)
		p.rollBack(item.ID)
		p.Ledger(p.card, 500)
		p.discounts(0)
	}
	f(100, `{"amount":4500}`, 100, 2500)
	f(500, `{"amount":4500}`, 225, 0)
	f(0, `{"amount":4501}`, 226, 0)
	f(0, `{"amount":12000}`, 500, 2000)
	f(0, `{"items":[{"product_id":"tea","price":1000},{"product_id":"prod_5h1pp1ng","price":490}]}`, 50, 490)

	refused := func(points int64, order, key string) {
		t.Helper()
		_, err := p.pay(points, order)
		p.Wants(err, key)
		p.Ledger(p.card, 500)
	}
	refused(501, `,"order":{"amount":100}`, wire.KeyPointsExceeded)
	refused(10, ``, wire.KeyMissingOrder)
	refused(10, `,"order":{"amount":0}`, wire.KeyNoEffect)
	refused(10, `,"order":{"amount":1000,"currency":"JPY"}`, wire.KeyCurrencyMismatch)
}

// Without it points pay what a discount takes off, or an order is paid twice by two requests.
func TestPointsPayAmongOtherCodes(t *testing.T) {
	p := newPayer(t)
	p.Create("HALF", `{"discount":{"type":"PERCENT","percent_off":50}}`)
	p.Create("GIFT", `{"gift":{"amount":9000}}`)
	out, err := p.pay(100, `,"order":{"source_id":"o-1","amount":10000}`, "GIFT", "HALF")
	if p.OK(err); out.Order.TotalAmount != 0 {
		t.Errorf("%+v", out.Order)
	}
	p.Ledger(p.card, 400)
	p.Ledger("GIFT", 6000)
	_, err = p.Orders.Rollback(p.Context(), p.Call, out.Parent.ID, new(wire.RollbackRequest))
	p.OK(err)
	p.Ledger(p.card, 500)
	p.discounts(0)

	const order = `,"order":{"source_id":"o-2","amount":5000}`
	first, err := p.pay(100, order)
	p.OK(err)
	if left := p.Redeem("GIFT", `,"order":{"source_id":"o-2"}`).Order.TotalAmount; left != 0 {
		t.Errorf("%d are left to pay", left)
	}
	p.Ledger("GIFT", 6000)
	again, err := p.pay(100, order)
	if p.OK(err); again.Redemptions[0].ID != first.Redemptions[0].ID {
		t.Errorf("under a new key the points pay by another redemption: %s", again.AppendJSON(nil))
	}
	_, err = p.pay(50, order)
	p.Wants(err, wire.KeyIdempotencyKeyConflict)
	p.Ledger(p.card, 400)
	kept, err := p.Orders.Order(p.Context(), p.Call, "o-2")
	if p.OK(err); kept.TotalAmount != 0 || kept.Amount != 5000 {
		t.Errorf("%+v", kept)
	}

	// A code that comes later is computed from what the points have left.
	p.Create("LATER", `{"discount":{"type":"PERCENT","percent_off":50}}`)
	_, err = p.pay(100, `,"order":{"source_id":"o-3","amount":5000}`)
	p.OK(err)
	if left := p.Redeem("LATER", `,"order":{"source_id":"o-3","amount":5000}`).Order.TotalAmount; left != 1500 {
		t.Errorf("%d are left to pay, want half of 3000", left)
	}
}

func TestPointsPaymentIsRolledBackInFull(t *testing.T) {
	p := newPayer(t)
	out, err := p.pay(100, `,"order":{"source_id":"o-1","items":[{"product_id":"mug","price":2500,"quantity":2}]}`)
	p.OK(err)
	id := out.Redemptions[0].ID
	_, err = p.Orders.Rollback(p.Context(), p.Call, id, &wire.RollbackRequest{Amount: wire.Some[int64](99)})
	p.Wants(err, wire.KeyNotSupported)
	p.reopen()
	p.Ledger(p.card, 400)
	p.rollBack(id)
	p.Ledger(p.card, 500)

	// What she keeps is sold anew, and is an order like any other.
	p.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10}}`)
	anew := p.Redeem("TEN", `,"order":{"source_id":"o-1","items":[{"product_id":"mug","price":2500}]}`)
	back, err := p.Orders.Return(p.Context(), p.Call, anew.ID, bootstraptest.Decode[wire.ReturnRequest](p, `{"items":[{"product_id":"mug"}]}`))
	if p.OK(err); back.Amount != 2250 {
		t.Errorf("%+v", back)
	}
}

// Without it two checkouts at once are refused though the card has points for both, or spend more than it has.
func TestPointsPayOnceEach(t *testing.T) {
	p := newPayer(t)
	var at sync.WaitGroup
	for range 3 {
		at.Go(func() {
			if _, err := p.pay(0, `,"order":{"amount":4000}`); err != nil {
				t.Error(err)
			}
		})
	}
	at.Wait()
	p.Ledger(p.card, 0)
	p.discounts(10000)
	_, err := p.pay(0, `,"order":{"amount":4000}`)
	p.Wants(err, wire.KeyPointsExceeded)
}
