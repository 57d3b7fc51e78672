package access

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/wire"
)

// Without this somebody tries codes through a shop's page until one fits; or stops everybody
// else by doing so.
func TestOnlyBruteForceClientIsBlocked(t *testing.T) {
	reg := prometheus.NewRegistry()
	w := newWorld(t, 1, func(c *config) { c.Registerer = reg })
	ctx := context.Background()
	w.Create("RIGHT", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":1}}`)
	p := w.page("")
	home, other := p.from("192.0.2.1"), p.from("192.0.2.2")
	ask := func(p *page, code string) error {
		return p.access.PublicValidate(ctx, p.call, p.who, bootstraptest.Request(t, code, ""), new(wire.ValidationResponse))
	}
	for range 3 * domain.WrongGuessesMax { // a mistyped code, sent again with each change of the cart
		w.OK(ask(home, "TYPO"))
	}
	for i := range domain.WrongGuessesMax - 1 {
		w.OK(ask(home, fmt.Sprint("GUESS-", i)))
	}
	w.Wants(ask(home, "RIGHT"), wire.KeyTooManyRequests)
	w.Clock.Advance(guesserBlockDuration / 2)
	var stopped *wire.Error
	if err := ask(home, "RIGHT"); !errors.As(err, &stopped) || stopped.RetryAfter != int64(guesserBlockDuration.Seconds())/2 {
		t.Errorf("is told to come back after %+v", err)
	}
	w.OK(ask(other, "RIGHT"))
	for i := range 3 * domain.WrongGuessesMax {
		w.OK(ask(p, fmt.Sprint("FROM-NOWHERE-", i))) // and nobody knows where
	}
	w.OK(ask(p, "RIGHT"))
	list, err := w.access.Guessers(ctx, w.Call)
	w.OK(err)
	if len(list.Data) != 2 || list.Data[0].KeyID == "" || list.Data[1].Network != "192.0.2.1/32" || list.Data[1].StoppedUntil == 0 {
		t.Errorf("%+v", list)
	}
	if now := bootstraptest.Gathered(t, reg, "scrip_engine_guessers_stopped")[""]; now != 1 {
		t.Errorf("%v are stopped", now)
	}
	w.OK(w.access.ForgetGuesser(ctx, w.Call, "192.0.2.1"))
	w.Wants(w.access.ForgetGuesser(ctx, w.Call, "192.0.2.1"), wire.KeyNotFound)
	w.OK(ask(home, "RIGHT"))
	for i := range domain.WrongGuessesMax {
		w.OK(ask(home, fmt.Sprint("AGAIN-", i)))
	}
	w.Wants(ask(home, "RIGHT"), wire.KeyTooManyRequests)
	w.Clock.Advance(guesserBlockDuration)
	w.OK(ask(home, "RIGHT"))
	// A server key may try whatever it likes.
	for i := range 3 * domain.WrongGuessesMax {
		w.Validate(fmt.Sprint("SERVER-", i), "")
	}
	w.Validate("RIGHT", "")
}
