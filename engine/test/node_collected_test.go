package test

import (
	"runtime"
	"strings"
	"testing"
	"time"
	"weak"

	"github.com/scrip-engine/scrip/wire"
)

// Without it: a program that opens one directory after the other keeps a part of each in its memory.
func TestAClosedEngineIsCollected(t *testing.T) {
	var left []func() string // each says what is still there
	remember := func(e *Engine) {
		a, b, c := weak.Make(e.Engine), weak.Make(e.core.Shards[0].State), weak.Make(e.redemption.RefusalLog)
		left = append(left, held("an engine", a), held("a shard", b), held("refusals", c))
	}
	t.Run("alone", func(t *testing.T) {
		w := newWorld(t, 1)
		w.shop().TenPercent("SALE", "", "")
		w.shop().Add("SALE", "ONCE", `{"redemption":{"quantity":1}}`)
		w.shop().Redeem("ONCE", "")
		w.shop().Declined("ONCE", "", wire.KeyQuantityExceeded)
		remember(w.Engine)
	})
	t.Run("several nodes", func(t *testing.T) {
		c := newCluster(t, 3)
		for _, w := range c.nodes {
			remember(w.Engine)
		}
	})
	for over := time.Now().Add(patience); ; runtime.GC() {
		all := ""
		for _, f := range left {
			all += f()
		}
		if all == "" {
			return
		}
		if time.Now().After(over) {
			t.Fatalf("something of this process holds what was closed: %s", strings.TrimSpace(all))
		}
	}
}

func held[T any](what string, p weak.Pointer[T]) func() string {
	return func() string {
		if p.Value() == nil {
			return ""
		}
		return what + " "
	}
}
