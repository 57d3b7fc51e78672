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

// Without it a card that a customer has reserved is spent by somebody else before she pays:
// where her request names more credits than its order needs, the rest was taken for promised.
func TestAReservedCardPaysWhatItReserved(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":500}}`)
		ann := strings.Replace(lock("ann", 60), "1000", "100", 1)
		v := w.validateStackOf("CARD", 400, ann)
		if !v.Valid || w.shop().Voucher("CARD").Gift.LockedBalance.Value != 100 {
			t.Fatalf("%s", v.AppendJSON(nil))
		}
		// Bob's order needs what is free, though he names more than that.
		if v := w.validateStackOf("CARD", 450, `,"order":{"amount":50}`); !v.Valid {
			t.Errorf("the rest is free: %s", v.AppendJSON(nil))
		}
		w.shop().Redeem("CARD", `,"order":{"amount":400}`)
		if v := w.validateStackOf("CARD", 400, ann); !v.Valid {
			t.Errorf("reserved again: %s", v.AppendJSON(nil))
		}
		// Without the session it is what it always was.
		_, err := w.tryCredits("CARD", 400, `,"order":{"amount":100}`)
		w.wants(err, wire.KeyGiftAmountExceeded)
		r, err := w.tryCredits("CARD", 400, ann)
		w.ok(err)
		if r.Gift.Amount != 100 || w.shop().Voucher("CARD").Gift.Balance.Value != 0 {
			t.Errorf("%s", r.AppendJSON(nil))
		}
	})
}

func (w *world) creditsRequest(code string, credits int64, more string) *wire.RedeemRequest {
	w.t.Helper()
	r := bootstraptest.Request(w.t, code, more)
	r.Redeemables[0].Gift.Credits = wire.Some(credits)
	return r
}

func (w *world) validateStackOf(code string, credits int64, more string) *wire.ValidationResponse {
	w.t.Helper()
	out := new(wire.ValidationResponse)
	w.ok(w.redemption.Validate(context.Background(), w.c, w.creditsRequest(code, credits, more), out))
	return out
}

func (w *world) tryCredits(code string, credits int64, more string) (*wire.Redemption, error) {
	w.t.Helper()
	var out wire.RedeemResponse
	if err := w.Redeem(context.Background(), w.shop().Keyed(fmt.Sprint("credits", w.keys.Add(1))), w.creditsRequest(code, credits, more), &out); err != nil {
		return nil, err
	}
	return &out.Redemptions[0], nil
}

// shopper is somebody with a cart, in the test below.
type shopper struct {
	cart     *wire.RedeemRequest
	reserved map[string]int64 // what each card is to pay
}

// Without it some order of reservations, payments, refunds and changes of a balance takes
// from a card what was promised to a cart: whoever has reserved pays
// with just as much, since the rest is charged elsewhere by then.
func TestCardReservationsSurviveOtherOperations(t *testing.T) {
	rnd := suite.Rand(t)
	for range 12 {
		w := newWorld(t, 1)
		w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
		for _, card := range []string{"C0", "C1"} {
			w.shop().Create(card, `{"type":"GIFT_VOUCHER","gift":{"amount":500}}`)
		}
		w.shop().Create("P0", `{"type":"LOYALTY_CARD","loyalty_card":{"points":500}}`)
		shoppers := map[string]*shopper{}
		var paid []string
		for range 60 {
			name := fmt.Sprint("s", rnd.IntN(4))
			switch s := shoppers[name]; {
			case s != nil && rnd.IntN(2) == 0:
				paid = append(paid, w.pays(name, s))
				delete(shoppers, name)
			case rnd.IntN(2) == 0:
				if s := w.reserves(rnd, name); s != nil {
					shoppers[name] = s
				}
			default:
				paid = append(paid, w.somethingElse(rnd, paid)...)
			}
		}
	}
}

func randomCart(rnd *rand.Rand, session string) string {
	var codes []string
	for _, code := range []string{"TEN", "C0", "C1", "P0"} {
		body := fmt.Sprintf(`{"object":"voucher","id":%q`, code)
		switch {
		case rnd.IntN(2) == 0:
			continue
		case code == "P0":
			body += fmt.Sprintf(`,"reward":{"points":%d}`, 1+rnd.IntN(300))
		case code != "TEN" && rnd.IntN(2) == 0:
			body += fmt.Sprintf(`,"gift":{"credits":%d}`, 1+rnd.IntN(400))
		}
		codes = append(codes, body+"}")
	}
	if len(codes) == 0 {
		codes = []string{`{"object":"voucher","id":"C0"}`}
	}
	rnd.Shuffle(len(codes), func(i, k int) { codes[i], codes[k] = codes[k], codes[i] })
	return fmt.Sprintf(`{"redeemables":[%s],"order":{"amount":%d}%s}`, strings.Join(codes, ","), 1+rnd.IntN(400), session)
}

// reserves returns nil where the cart is refused: then an earlier reservation stays.
func (w *world) reserves(rnd *rand.Rand, name string) *shopper {
	w.t.Helper()
	cart := randomCart(rnd, fmt.Sprintf(`,"session":{"type":"LOCK","key":%q}`, name))
	s := &shopper{cart: redeemTB(w.t, cart), reserved: map[string]int64{}}
	out := new(wire.ValidationResponse)
	w.ok(w.redemption.Validate(context.Background(), w.c, s.cart, out))
	if !out.Valid {
		return nil
	}
	for _, r := range out.Redeemables {
		if r.Result.Gift != nil {
			s.reserved[r.ID] = r.Result.Gift.Credits
		}
	}
	return s
}

func (w *world) pays(name string, s *shopper) string {
	w.t.Helper()
	var out wire.RedeemResponse
	if err := w.Redeem(context.Background(), w.shop().Keyed(fmt.Sprint(name, w.keys.Add(1))), s.cart, &out); err != nil {
		w.t.Fatalf("%s has reserved %v and is told: %v", name, s.reserved, err)
	}
	for _, r := range out.Redemptions {
		if r.Gift != nil && r.Gift.Amount != s.reserved[r.Voucher.Code] {
			w.t.Fatalf("%s has reserved %v and paid with %d of %s", name, s.reserved, r.Gift.Amount, r.Voucher.Code)
		}
	}
	return out.Redemptions[0].ID
}

// somethingElse is what people without a reservation do; it may be refused.
func (w *world) somethingElse(rnd *rand.Rand, paid []string) []string {
	ctx := context.Background()
	may := func(err error) {
		if err != nil && bootstraptest.KeyOf(err) == wire.KeyInternalError {
			w.t.Fatal(err)
		}
	}
	switch rnd.IntN(4) {
	case 0, 1:
		var out wire.RedeemResponse
		err := w.Redeem(ctx, w.shop().Keyed(fmt.Sprint("other", w.keys.Add(1))), redeemTB(w.t, randomCart(rnd, "")), &out)
		if may(err); err == nil {
			return []string{out.Redemptions[0].ID}
		}
	case 2:
		if len(paid) > 0 {
			_, err := w.orders.Rollback(ctx, w.c, paid[rnd.IntN(len(paid))], &wire.RollbackRequest{})
			may(err)
		}
	case 3:
		card := fmt.Sprint("C", rnd.IntN(2))
		_, err := w.vouchers.ChangeBalance(ctx, w.c, card, &wire.BalanceChange{Amount: wire.Some(int64(rnd.IntN(600) - 300))})
		may(err)
	}
	return nil
}

func redeemTB(t testing.TB, body string) *wire.RedeemRequest {
	t.Helper()
	r := new(wire.RedeemRequest)
	if err := r.Decode([]byte(body)); err != nil {
		t.Fatalf("%s: %v", body, err)
	}
	return r
}
