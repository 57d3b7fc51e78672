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
