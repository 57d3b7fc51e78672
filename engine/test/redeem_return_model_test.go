package test

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// shop sells, takes goods back, refunds by hand and cancels, and keeps books of its own
// from the answers alone.
type shop struct {
	*world
	rng     *rand.Rand
	stacked int // codes on one order at most
	cards   map[string]int64
	budget  int64 // what all discounts of the campaign took and did not give back
	sales   []*sale
	answers map[string]string // of returns, by their ids
}

// sale is one order.
type sale struct {
	id             string
	left           []int64 // units of each line
	rest           bool    // what no line names is still there
	paid, refunded int64
	uses           []*saleUse
}

type saleUse struct {
	id   string // of the redemption
	code string
	gift bool
	left int64 // of its credits or discount
	over bool
}

const shopCard = 40_000

// openShop has codes of every kind that a return computes with.
func openShop(w *world, rng *rand.Rand, stacked int) *shop {
	s := &shop{world: w, rng: rng, stacked: stacked, cards: map[string]int64{"CARD": shopCard, "CARD2": shopCard}, answers: map[string]string{}}
	s.shop().TenPercent("Sale", "", `,"redemption":{"quantity":null}`)
	s.shop().Add("Sale", "TEN", `{}`)
	for code, discount := range map[string]string{ // order: they are independent
		"OFF":   `{"type":"AMOUNT","amount_off":700}`,
		"IF3":   `{"type":"PERCENT","percent_off":20,"buy":{"quantity":3}}`,
		"CHEAP": `{"type":"PERCENT","percent_off":50,"effect":"APPLY_TO_CHEAPEST","aggregated_quantity_limit":null}`,
		"GIFT":  `{"type":"UNIT","unit_off":1,"unit_type":"pen","effect":"ADD_NEW_ITEMS","product":{"id":"pen","price":99}}`,
		"TWO1":  `{"type":"UNIT","unit_off":1,"unit_type":"mug","effect":"ADD_NEW_ITEMS","product":{"id":"mug","price":350},"buy":{"quantity":2}}`,
	} {
		s.shop().Create(code, `{"redemption":{"quantity":null},"discount":`+discount+`}`)
	}
	for code := range s.cards { // order: they are independent
		s.shop().Create(code, fmt.Sprintf(`{"type":"GIFT_VOUCHER","gift":{"amount":%d}}`, shopCard))
	}
	return s
}

func (s *shop) sell(n int) {
	codes := []string{"TEN", "OFF", "IF3", "CHEAP", "GIFT", "TWO1", "CARD", "CARD2"}
	s.rng.Shuffle(len(codes), func(i, j int) { codes[i], codes[j] = codes[j], codes[i] })
	codes = codes[:1+s.rng.IntN(s.stacked)]
	var lines []string
	sum := int64(0)
	for i, product := range []string{"mug", "cap", "pen"}[:1+s.rng.IntN(3)] {
		quantity, price := 1+s.rng.Int64N(4), 1+s.rng.Int64N(2000)
		sum += quantity * price
		lines = append(lines, fmt.Sprintf(`{"product_id":%q,"source_id":"l%d","quantity":%d,"price":%d}`, product, i, quantity, price))
	}
	amount := ""
	if s.rng.IntN(3) == 0 {
		amount = fmt.Sprintf(`,"amount":%d`, sum+s.rng.Int64N(500))
	}
	out, err := s.tryStack(fmt.Sprint("sale-", n), strings.Join(codes, " "), `,"order":{"items":[`+strings.Join(lines, ",")+`]`+amount+`}`)
	if err != nil {
		return // an empty card, or a condition that is not met
	}
	o := &sale{id: out.Redemptions[0].ID, paid: out.Order.TotalAmount, rest: true}
	if out.Parent != nil {
		o.id = out.Parent.ID
	}
	for i := range out.Order.Items {
		o.left = append(o.left, out.Order.Items[i].Quantity.Value)
	}
	for i := range out.Redemptions {
		r := &out.Redemptions[i]
		u := &saleUse{id: r.ID, code: r.Voucher.Code, left: r.Order.TotalAppliedDiscountAmount}
		if u.gift = r.Gift != nil; u.gift {
			u.left = r.Gift.Amount
		}
		o.uses = append(o.uses, u)
		s.moved(u, -u.left)
	}
	s.sales = append(s.sales, o)
}

// moved notes what a code gave back, or took.
func (s *shop) moved(u *saleUse, back int64) {
	if u.gift {
		s.cards[u.code] += back
	} else if u.code == "TEN" {
		s.budget -= back
	}
}

func (o *sale) over() bool {
	return !slices.ContainsFunc(o.uses, func(u *saleUse) bool { return !u.over })
}

// takeBack returns some units of an order, or all that the customer has, twice with one key.
func (s *shop) takeBack(o *sale, n int, all bool) {
	s.t.Helper()
	req := &wire.ReturnRequest{Policy: []string{"", wire.PolicyKeep, wire.PolicyRecompute}[s.rng.IntN(3)], Rest: o.rest && (all || s.rng.IntN(5) == 0)}
	for i, left := range o.left {
		back := left
		if !all {
			back = s.rng.Int64N(left + 1)
		}
		if back > 0 {
			req.Items = append(req.Items, wire.ReturnItem{Line: wire.Some(int64(i)), Quantity: wire.Some(back)})
		}
	}
	if len(req.Items) == 0 && !req.Rest {
		return
	}
	ctx, c := context.Background(), s.shop().Keyed(fmt.Sprint("return-", n))
	req.Dry = true
	tried, refusal := s.orders.Return(ctx, c, o.id, req)
	req.Dry = false
	out, err := s.orders.Return(ctx, c, o.id, req)
	if o.over() {
		s.wants(refusal, wire.KeyAlreadyRolledBack)
		s.wants(err, wire.KeyAlreadyRolledBack)
		return
	}
	s.ok(err)
	s.foretold(tried, refusal, out)
	o.rest = o.rest && !req.Rest
	sum := out.RestAmount
	for _, it := range out.Items {
		sum += it.Amount
		if o.left[it.Line] -= it.Quantity; o.left[it.Line] != it.Left || it.Amount < 0 {
			s.t.Fatalf("%+v; %d are left", it, o.left[it.Line])
		}
	}
	o.refunded += out.Amount
	if sum != out.Amount || out.Amount < 0 || o.paid-o.refunded != out.RefundableAmount || out.RefundableAmount < 0 {
		s.t.Fatalf("%+v: the lines are %d, %d of %d are refunded", out, sum, o.refunded, o.paid)
	}
	for _, r := range out.Redemptions {
		u := o.uses[slices.IndexFunc(o.uses, func(u *saleUse) bool { return u.id == r.Redemption })]
		back := r.DiscountAmount.Value
		if r.Gift != nil {
			back = r.Gift.Amount
		}
		if u.left -= back; u.left < 0 || back <= 0 || u.over {
			s.t.Fatalf("%+v gave back more than was taken: %+v", r, u)
		}
		s.moved(u, back)
	}
	s.answers[out.ID] = s.read(out.ID)
	again, err := s.orders.Return(ctx, c, o.id, req)
	s.ok(err)
	if !again.Replayed {
		s.t.Fatalf("a retry moved something: %+v", again)
	}
	again.Replayed = false
	if first, then := jsonOf(s.t, out), jsonOf(s.t, again); first != then {
		s.t.Fatalf("first %s\nthen  %s", first, then)
	}
}

// foretold compares a return with what a dry run said of it.
func (s *shop) foretold(tried *wire.Return, err error, out *wire.Return) {
	s.t.Helper()
	s.ok(err)
	want := *out
	want.ID, want.Date, want.Dry, want.Redemptions = "", tried.Date, true, slices.Clone(out.Redemptions)
	for i := range want.Redemptions {
		want.Redemptions[i].Rollback = ""
	}
	if a, b := jsonOf(s.t, tried), jsonOf(s.t, want); a != b {
		s.t.Fatalf("a dry run said %s\nand it is %s", a, b)
	}
}

func (s *shop) read(id string) string {
	s.t.Helper()
	entry, err := s.orders.Redemption(context.Background(), s.c, id)
	s.ok(err)
	return jsonOf(s.t, entry)
}

func jsonOf(t testing.TB, v any) string {
	t.Helper()
	text, err := json.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// cancel rolls the whole order back.
func (s *shop) cancel(o *sale) {
	s.t.Helper()
	_, err := s.orders.Rollbacks(context.Background(), s.c, o.id, &wire.RollbackRequest{})
	if o.over() {
		s.wants(err, wire.KeyAlreadyRolledBack)
		return
	}
	s.ok(err)
	for _, u := range o.uses {
		s.moved(u, u.left)
		u.left, u.over = 0, true
	}
}

// refund gives credits back by hand, or cancels one code.
func (s *shop) refund(o *sale) {
	s.t.Helper()
	u, req := o.uses[s.rng.IntN(len(o.uses))], &wire.RollbackRequest{}
	back := u.left
	if u.gift && u.left > 0 && s.rng.IntN(3) > 0 {
		back = 1 + s.rng.Int64N(u.left)
		req.Amount = wire.Some(back)
	}
	_, err := s.orders.Rollback(context.Background(), s.c, u.id, req)
	if u.over {
		s.wants(err, wire.KeyAlreadyRolledBack)
		return
	}
	s.ok(err)
	u.left -= back
	u.over = u.left == 0
	s.moved(u, back)
}

// check compares the books with those of the engine.
func (s *shop) check() {
	s.t.Helper()
	for code, want := range s.cards { // order: each for itself
		s.ledger(code, want)
	}
	campaign, ok := s.core.Catalog.View().CampaignByRef(s.c.Caller.Project, "Sale")
	if !ok {
		s.t.Fatal("the campaign is gone")
	}
	taken := int64(0)
	for _, g := range s.core.Shards {
		info, _ := g.State.Campaign(campaign.Ordinal)
		taken += info.Applied - info.AppliedBack
	}
	if taken != s.budget {
		s.t.Fatalf("the campaign counts %d, of which the answers said %d", taken, s.budget)
	}
}

// A customer who is refunded more than was paid, a card that gets credits twice, a budget
// that goods never give back to, a retry or a restart that says something else: each shows
// here as books that differ.
func TestReturnsAddUp(t *testing.T) {
	suite.Parallel(t)
	for _, stacked := range []int{4, 1} {
		t.Run(fmt.Sprint("stacked=", stacked), func(t *testing.T) {
			s := openShop(newWorld(t, 1), suite.Rand(t), stacked)
			for n := range 250 {
				if len(s.sales) == 0 || s.rng.IntN(3) == 0 {
					s.sell(n)
					continue
				}
				o := s.sales[max(0, len(s.sales)-1-s.rng.IntN(5))]
				switch s.rng.IntN(12) {
				case 0:
					s.cancel(o)
				case 1, 2:
					s.refund(o)
				case 3:
					s.reopen()
				case 4:
					s.advance(day)
					s.archiveAll()
				default:
					s.takeBack(o, n, s.rng.IntN(4) == 0)
				}
				if n%10 == 0 {
					s.check()
				}
			}
			s.reopen()
			for id, was := range s.answers { // order: each for itself
				if now := s.read(id); now != was {
					t.Fatalf("a return was %s\nand is %s", was, now)
				}
			}
			for n, o := range s.sales {
				if s.takeBack(o, 1000+n, true); !o.over() && o.refunded != o.paid {
					t.Errorf("everything came back, and %d of %d are refunded", o.refunded, o.paid)
				}
				for _, u := range o.uses {
					if u.left != 0 {
						t.Errorf("everything came back, and %+v kept it", u)
					}
				}
				s.cancel(o)
			}
			for _, balance := range s.cards { // order: each for itself
				if balance != shopCard {
					t.Errorf("a card has %d", balance)
				}
			}
			s.check()
			if s.used("TEN") != 0 {
				t.Errorf("%d uses are left", s.used("TEN"))
			}
		})
	}
}
