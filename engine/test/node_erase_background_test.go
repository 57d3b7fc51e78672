package test

import (
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/dev/await"
)

func TestErasedCustomerIsPurgedInTheBackground(t *testing.T) {
	w := newWorld(t, 1, func(c *Config) { nodeConfig(c).PurgeDelay = time.Millisecond })
	ann, err := w.put("", `{"source_id":"ann","name":"Ann"}`)
	w.ok(err)
	key := w.dataKey(ann.ID)

	w.ok(w.forget("", "ann"))
	w.advance(1000) // only a snapshot with a later timestamp is known to follow the erasure
	await.Until(t, "the purge", func() bool { return !w.node.PurgePending() })

	w.ok(w.Close()) // so that no file changes during the search
	if files := w.filesWith(key); len(files) > 0 {
		t.Errorf("the customer's key is still in %q", files)
	}
}
