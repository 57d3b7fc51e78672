package redemption_test

import (
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

type answerFunc func(error)

func (f answerFunc) Answered(err error) { f(err) }

// reserveLater starts a reservation, whose response is passed to use.
func (s storefront) reserveLater(req *wire.RedeemRequest, use func(*wire.ValidationResponse)) <-chan error {
	out, done := new(wire.ValidationResponse), make(chan error, 1)
	req.Session = &wire.Session{Type: "LOCK", Key: s.newName()}

	s.Redemption.ReserveLater(s.Context(), s.Call, req, out, answerFunc(func(err error) {
		if err == nil {
			use(out)
		}
		done <- err
	}))

	return done
}

func TestReserveLaterEqualsValidate(t *testing.T) {
	s := newStorefront(t)
	encode := func(out *wire.ValidationResponse) string {
		if out.Session == nil {
			t.Error("nothing was reserved")
		}

		out.AsOf, out.Session = 0, nil

		return string(out.AppendJSON(nil))
	}

	for i, req := range s.borrowingRequests() {
		var got string
		s.OK(<-s.reserveLater(req, func(out *wire.ValidationResponse) { got = encode(out) }))
		s.OK(s.Redemption.EndSession(s.Context(), s.Call, req.Session.Key))

		var owned wire.ValidationResponse
		s.OK(s.Redemption.Validate(s.Context(), s.Call, req, &owned))
		s.OK(s.Redemption.EndSession(s.Context(), s.Call, req.Session.Key))

		if want := encode(&owned); got != want {
			t.Errorf("request %d: response = %s, want %s", i, got, want)
		}
	}
}

// The wave holds back the commit, so both requests find the code free and the shard declines one.
func TestReserveLaterLosesARace(t *testing.T) {
	s := newStorefront(t)
	s.Create("LAST", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":1}}`)

	var valid [3]bool
	reserve := func(i int) <-chan error {
		req := s.request(withCodes("LAST"), orderOf(s.newName(), "1*hat@500"))
		return s.reserveLater(req, func(out *wire.ValidationResponse) { valid[i] = out.Valid })
	}

	wave := s.Redemption.BeginWave()
	first, second := reserve(0), reserve(1)
	wave.End()

	s.OK(<-first)
	s.OK(<-second)
	s.OK(<-reserve(2))

	if valid != [3]bool{true, false, false} {
		t.Errorf("valid = %v, want only the first", valid)
	}
}

// The wave makes the reservation read the order before its first redemption is applied, as a lagging
// follower does.
func TestReservationIncludesEarlierRedemptionsOfItsOrder(t *testing.T) {
	s := newStorefront(t)
	s.Create("FIRST", `{"discount":{"type":"AMOUNT","amount_off":400},"redemption":{"quantity":null}}`)
	s.Create("HALF", `{"discount":{"type":"PERCENT","percent_off":50}}`)
	s.Create("CARD", `{"gift":{"amount":250}}`)

	for code, want := range map[string]int64{"HALF": 300, "CARD": 350} {
		order := orderOf(s.newName(), "1*hat@1000")
		first, second := s.request(withCodes("FIRST"), order), s.request(withCodes(code), order)
		first.Options.AutomaticPromotions, second.Options.AutomaticPromotions = false, false

		var total int64
		redeemed := make(chan error, 1)

		wave := s.Redemption.BeginWave()
		_, err := s.Redemption.RedeemLater(s.Context(), s.Call, first, new(wire.RedeemResponse), answerFunc(func(err error) { redeemed <- err }))
		reserved := s.reserveLater(second, func(out *wire.ValidationResponse) { total = out.Order.TotalAmount })
		wave.End()

		s.OK(err)
		s.OK(<-redeemed)
		s.OK(<-reserved)

		if total != want {
			t.Errorf("%s: total = %d, want %d", code, total, want)
		}
	}
}

// Both responses are rendered with the promotion before the commit, which grants it only to the first.
func TestReserveLaterPricesAgainAfterLosingAPromotion(t *testing.T) {
	s := newStorefront(t)
	s.promotion("last", amountOffOrder(100), campaignLimit("discount_amount", 100))

	var totals [2]int64

	done := make(chan error, len(totals))
	wave := s.Redemption.BeginWave()

	for i := range totals {
		req, out := s.request(automatically, orderOf(s.newName(), "1*hat@500")), new(wire.ValidationResponse)
		req.Session = &wire.Session{Type: "LOCK", Key: s.newName(), Paying: true}

		s.Redemption.ReserveLater(s.Context(), s.Call, req, out, answerFunc(func(err error) {
			if err == nil && out.Session != nil {
				totals[i] = out.Order.TotalAmount
			}
			done <- err
		}))
	}

	wave.End()
	s.OK(<-done)
	s.OK(<-done)

	if want := [2]int64{400, 500}; totals != want {
		t.Errorf("totals = %v, want %v", totals, want)
	}
}
