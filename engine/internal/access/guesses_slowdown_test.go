package access

import (
	"fmt"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/wire"
)

// delayOf validates a code, and returns how long the response must be held back.
func delayOf(t *testing.T, p *page, code string) (time.Duration, error) {
	shopper := p.who
	shopper.Delay = new(time.Duration)
	err := p.access.PublicValidate(t.Context(), p.call, shopper, bootstraptest.Request(t, code, ""), new(wire.ValidationResponse))

	return *shopper.Delay, err
}

func TestGuessesBehindAProxyAreSlowedDown(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("RIGHT", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":1}}`)
	proxied := w.page("")

	expect := func(p *page, code string, want time.Duration) {
		t.Helper()

		if got, err := delayOf(t, p, code); err != nil || got != want {
			t.Fatalf("delay of %s = %v, %v, want %v", code, got, err, want)
		}
	}

	for i := range domain.WrongGuessesMax {
		expect(proxied, fmt.Sprint("TYPO-", i), 0)
	}
	for i := range 30 {
		expect(proxied, fmt.Sprint("GUESS-", i), min(time.Duration(i+1)*slowdownStep, slowdownMax))
	}

	expect(proxied, "GUESS-29", 0)
	expect(proxied, "RIGHT", 0)
	expect(proxied.from("192.0.2.1"), "OWN-TYPO", 0)

	w.Clock.Advance(guessWindow)
	expect(proxied, "NEXT-TYPO", 0)
}

func TestDelayedGuessesAreBounded(t *testing.T) {
	w := newWorld(t, 1)
	proxied := w.page("")

	for i := range domain.WrongGuessesMax + delayedGuessesMax {
		_, err := delayOf(t, proxied, fmt.Sprint("GUESS-", i))
		w.OK(err)
	}

	_, err := delayOf(t, proxied, "ONE-MORE")
	w.Wants(err, wire.KeyTooManyRequests)
	_, err = delayOf(t, proxied.from("192.0.2.1"), "ONE-MORE")
	w.OK(err)

	w.Clock.Advance(slowdownMax)
	_, err = delayOf(t, proxied, "ONE-MORE")
	w.OK(err)
}
