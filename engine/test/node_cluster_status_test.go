package test

import (
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/node"
)

// Without it: all looks well while one node's clock is an hour ahead, and it cannot lead.
func TestTheStatusNamesAWrongClock(t *testing.T) {
	w := newWorld(t, 1)
	f := func(c *node.Comparison, want bool) {
		t.Helper()
		w.node.Stamper.Compared.Store(c)
		s, err := w.node.ClusterStatus(t.Context())
		w.ok(err)
		if got := strings.Contains(s.Nodes[0].Trouble, "clock"); got != want {
			t.Errorf("%+v: %q", c, s.Nodes[0].Trouble)
		}
	}
	now := w.clock.Now()
	f(&node.Comparison{At: now}, false)
	f(&node.Comparison{At: now, Wrong: []string{w.core.Host.NodeID()}}, true)
	f(&node.Comparison{At: now.Add(-time.Hour), Wrong: []string{w.core.Host.NodeID()}}, false)
}
