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

func TestPurgeIntervalDelaysOnlyTheFiles(t *testing.T) {
	const interval = 10 * time.Minute

	w := newWorld(t, 1, func(c *Config) { c.PurgeInterval = interval })

	erase := func(name string) {
		_, err := w.put("", `{"source_id":"`+name+`","name":"Customer"}`)
		w.ok(err)
		w.ok(w.forget("", name))
	}

	wantPending := func(after time.Duration, want bool) {
		t.Helper()
		w.advance(after.Milliseconds())
		w.node.PurgeIfDue(t.Context())

		if got := w.node.PurgePending(); got != want {
			t.Fatalf("purge pending = %t, want %t", got, want)
		}
	}

	erase("first")
	wantPending(time.Second, false)

	erase("second")
	wantPending(interval-time.Second, true)

	if listed, _ := w.node.Erasures.Usage(); listed != 2 {
		t.Errorf("erasure list has %d entries, want 2", listed)
	}

	wantPending(time.Second, false)
}
