package test

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/core"
)

// Without it what Scrip or a customer does looks like the work of a colleague, or a customer reads who works in the shop.
func TestChangeActor(t *testing.T) {
	w := newWorld(t, 1)
	for by, want := range map[uint32]string{core.ActorServer: "server", core.ActorCustomer: "customer", core.ActorProgram: "program"} {
		if got := w.Domain.RenderActor(&w.Call, w.Core.Catalog.View(), by); got.Type != want || got.ID+got.Name != "" {
			t.Errorf("%+v", got)
		}
	}
	var c core.Call
	core.CallerState(&c.Caller).Shopper = &core.CheckedShopper{InPortal: true}
	if got := w.Domain.RenderActor(&c, w.Core.Catalog.View(), core.ActorServer); got != nil {
		t.Errorf("a customer reads %+v", got)
	}
}
