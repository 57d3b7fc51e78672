package access

import (
	"testing"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// Without this nobody dares to revoke an old key, or every request writes to the log.
func TestKeyLastUsedTime(t *testing.T) {
	c := newCluster(t, 3)
	w, other := c.nodes[0], c.nodes[1]
	key, err := w.access.CreateKey(t.Context(), w.Call, &wire.APIKeyCreate{Name: "shop"})
	w.OK(err)
	used := func(on *world) wire.Time {
		t.Helper()
		all, err := on.access.FilteredKeys(t.Context(), on.Call, "")
		on.OK(err)
		for _, k := range all.Data {
			if k.ID == key.ID {
				return k.LastUsedAt
			}
		}
		t.Fatal("the key is gone")
		return 0
	}
	if at := used(w); at != 0 {
		t.Errorf("used at %v before anybody did", at)
	}
	before := w.Core.Catalog.View().Index()
	for range 100 {
		if _, ok := w.access.Authenticate([]byte(key.AppID), []byte(key.Secret)); !ok {
			t.Fatal("the key does not open")
		}
	}
	hour := wire.Time(w.Clock.UnixMilli() / time.Hour.Milliseconds() * time.Hour.Milliseconds())
	if at := used(w); at != hour || w.Core.Catalog.View().Index() != before {
		t.Errorf("used at %v, want %v; %d entries were written", at, hour, w.Core.Catalog.View().Index()-before)
	}
	w.OK(w.access.storeKeyUses(t.Context()))
	if at := used(other); at != hour {
		t.Errorf("another node says %v", at)
	}
	before = w.Core.Catalog.View().Index()
	if w.OK(w.access.storeKeyUses(t.Context())); w.Core.Catalog.View().Index() != before {
		t.Error("the same hour is written twice")
	}
}

// Without it somebody revokes a key that nobody seems to use, and the commands of a queue stop.
func TestActsAsRecordsKeyUse(t *testing.T) {
	w := newCluster(t, 1).nodes[0]
	key, err := w.access.CreateKey(t.Context(), w.Call, &wire.APIKeyCreate{Name: "queue"})
	w.OK(err)
	if _, ok := w.access.ActsAs(w.Call.Caller.Project, key.ID); !ok {
		t.Fatal("nobody has its rights")
	}
	all, err := w.access.FilteredKeys(t.Context(), w.Call, "")
	w.OK(err)
	for _, k := range all.Data {
		if k.ID == key.ID && k.LastUsedAt == 0 {
			t.Error("it was never used")
		}
	}
}
