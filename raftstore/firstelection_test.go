package raftstore

import (
	"context"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// Without it: after a loss of power customers wait for several election timeouts, one after the other.
func TestNodesThatStartTogetherWaitForNoTimer(t *testing.T) {
	c := newCluster(t, suite.Rand(t))
	c.change = func(cfg *Config) { cfg.HeartbeatTimeout = time.Hour }
	c.ids = []string{"a", "b", "c"}
	c.group.Voters = c.ids
	for _, id := range c.ids {
		c.disks[id] = vfs.NewCrashableMem()
	}
	for v := range uint64(3) {
		within(t, "nodes that start together have a leader", func() bool {
			for _, id := range c.ids {
				c.stop(id)
			}
			for _, id := range c.ids {
				c.start(id)
			}
			ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second) // all three may have stood at once
			defer cancel()
			_, err := c.nodes["b"].ReadIndex(ctx)
			return err == nil
		})
		c.propose(v)
	}
	c.equal()
}
