package access

import (
	"fmt"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

// Without it: whoever guesses codes has as many guesses more as there are nodes.
func TestGuessesAtAllNodesAreCountedTogether(t *testing.T) {
	c := newCluster(t, 3)
	a := c.lead(0)
	p := a.page("")
	var pages []*page
	for _, w := range c.nodes {
		await.Until(t, "the key is known", func() bool { return w.Core.Catalog.View().Index() >= a.Core.Catalog.View().Index() })
		pages = append(pages, (&page{world: w, call: p.call}).from("192.0.2.1"))
	}
	ask := func(p *page, code string) error {
		return p.access.PublicValidate(t.Context(), p.call, p.who, bootstraptest.Request(t, code, ""), new(wire.ValidationResponse))
	}
	for i := range domain.WrongGuessesMax {
		a.OK(ask(pages[i%len(pages)], fmt.Sprint("GUESS-", i)))
	}
	who := coupon.Hash{Lo: 7}
	for i := range customerActsMax {
		call := pages[i%len(pages)].call
		core.CallerState(&call.Caller).Shopper = &core.CheckedShopper{}
		a.OK(pages[i%len(pages)].access.publicActs.admit(&call, who, bootstraptest.Epoch))
	}
	for _, p := range pages {
		await.Until(t, "the network is stopped here", func() bool { return bootstraptest.KeyOf(ask(p, "GUESS-0")) == wire.KeyTooManyRequests })
		await.Until(t, "what the customer did is counted here", func() bool {
			p.access.publicActs.mu.Lock()
			defer p.access.publicActs.mu.Unlock()
			return p.access.publicActs.done[actor{project: p.call.Caller.Project, customer: who}] == customerActsMax
		})
	}
	for i := range wrongPasswordsMax {
		tries := pages[i%len(pages)].access.signIns.attempt("ann@example.com", pages[0].who.Network, "")
		tries.failed()
	}
	opens := func(p *page) bool {
		tries := p.access.signIns.attempt("ann@example.com", pages[0].who.Network, "")
		return tries.admit(&core.Call{}) == nil
	}
	for _, p := range pages {
		await.Until(t, "wrong passwords are counted here", func() bool { return !opens(p) })
	}
	right := a.access.signIns.attempt("ann@example.com", pages[0].who.Network, "")
	right.passed()
	for _, p := range pages {
		await.Until(t, "the right one is known here", func() bool { return opens(p) })
	}
	a.OK(a.access.ForgetGuesser(t.Context(), a.Call, "192.0.2.1"))
	for _, p := range pages {
		await.Until(t, "the network may go on here", func() bool { return ask(p, "GUESS-0") == nil })
	}
	c.Advance(time.Hour)
	nobody := core.Call{}
	core.CallerState(&nobody.Caller).Shopper = &core.CheckedShopper{}
	a.OK(pages[1].access.publicActs.admit(&nobody, who, a.Clock.UnixMilli()))
}
