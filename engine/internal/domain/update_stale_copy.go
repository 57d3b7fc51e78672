package domain

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"sync"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// Clients often read an object once and save it several times, so their first save makes their own
// copy stale. The engine tracks recent edits and accepts such a copy if only the same API key has
// changed the object since, and the copy includes those changes. The latter guards against clients
// that share a key.
//
// An untracked edit, such as one before a restart, counts as foreign, and the client must read the
// object again.

const (
	// recentEditsMax bounds the tracked edits.
	recentEditsMax = 4096
	// recentEditBytesMax bounds each edit, for 8 MiB in total. Typical terms take 300 bytes.
	recentEditBytesMax = 2 << 10
)

// Edit describes an in-flight update for the stale copy check.
type Edit struct {
	Kind, ID string
	Updated  wire.Time // before this edit; 0 if never updated
	Was      any       // the guarded fields before this edit
	// Moves is set if values progress, like an order's status.
	Moves bool
	// Since returns the guarded fields at the time of a copy. It defaults to recentEdits.
	Since func(copied wire.Time) (was []byte, own bool, err error)
}

type recentEdit struct {
	project, by   uint32 // by is the API key
	kind, id      string
	before, after wire.Time // updated_at
	previous      []byte
}

type recentEdits struct {
	mu   sync.Mutex
	ring []recentEdit // guarded by mu
	next int          // oldest entry once full; guarded by mu
}

// Record tracks a committed edit and the object's new update time.
func (s *recentEdits) Record(c *core.Call, edit *Edit, updated wire.Time) {
	was, err := json.Marshal(edit.Was)
	if err != nil || len(was) > recentEditBytesMax || updated == edit.Updated {
		return // safe: a stale copy is then rejected
	}
	change := recentEdit{c.Caller.Project, c.Caller.Key, edit.Kind, edit.ID, edit.Updated, updated, was}
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.ring) < recentEditsMax {
		s.ring = append(s.ring, change)
		return
	}
	s.ring[s.next] = change
	s.next = (s.next + 1) % recentEditsMax
}

// since returns the guarded fields as of copied. It returns false if another or an unknown key has
// changed the object since.
func (s *recentEdits) since(c *core.Call, edit *Edit, copied wire.Time) (was []byte, own bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	at := edit.Updated
	for i := range s.ring { // newest first
		ch := &s.ring[(s.next+len(s.ring)-1-i)%len(s.ring)]
		if ch.after != at || ch.id != edit.ID || ch.kind != edit.Kind || ch.project != c.Caller.Project {
			continue
		}
		switch at = ch.before; {
		case ch.by != c.Caller.Key || at < copied:
			return nil, false
		case at == copied:
			return ch.previous, true
		}
	}
	return nil, false
}

// CheckStaleCopy rejects an update from a stale copy that would revert or overwrite later changes. next
// holds the guarded fields after the update; descriptive fields may always change.
func (svc *Service) CheckStaleCopy(c *core.Call, s *Edit, copied *wire.Copied, next any) error {
	if !copied.UpdatedAt.Set && !copied.CreatedAt.Set || copied.UpdatedAt.Or(0) >= s.Updated {
		return nil
	}
	now, err := json.Marshal(s.Was)
	then, err2 := json.Marshal(next)
	if err = errors.Join(err, err2); err != nil {
		return core.AsWire(c, err)
	}
	if bytes.Equal(now, then) {
		return nil
	}
	since := s.Since
	if since == nil {
		since = func(copied wire.Time) ([]byte, bool, error) {
			was, own := svc.RecentEdits.since(c, s, copied)
			return was, own, nil
		}
	}
	switch was, own, err := since(copied.UpdatedAt.Or(0)); {
	case err != nil:
		return core.AsWire(c, err)
	case own && !undoes(was, now, then, s.Moves):
		return nil
	}
	return errStaleCopy(c, s.Kind, s.Updated)
}

// undoes reports whether next overwrites a value that changed between was and now. If moves is set,
// only reverting it counts. All three are JSON.
func undoes(was, now, next []byte, moves bool) bool {
	old, is, becomes := leavesOf(was), leavesOf(now), leavesOf(next)
	for _, all := range [...]map[string]string{old, is} {
		for path := range all { // order: any will do
			if old[path] != is[path] && becomes[path] != is[path] && (!moves || becomes[path] == old[path]) {
				return true
			}
		}
	}
	return false
}

// leavesOf maps the paths of a JSON text to its scalar values.
func leavesOf(text []byte) map[string]string {
	leaves := map[string]string{}
	var walk func(path string, b []byte)
	walk = func(path string, b []byte) {
		var members map[string]json.RawMessage
		var elements []json.RawMessage
		switch {
		case json.Unmarshal(b, &members) == nil && members != nil:
			for name, v := range members { // order: each has its own place
				walk(path+"."+name, v)
			}
		case json.Unmarshal(b, &elements) == nil && elements != nil:
			for i, v := range elements {
				walk(path+"."+strconv.Itoa(i), v)
			}
		default:
			leaves[path] = string(b)
		}
	}
	walk("", text)
	return leaves
}

func errStaleCopy(c *core.Call, kind string, changed wire.Time) error {
	return core.Field(c, wire.KeyOutdatedCopy, "updated_at", "is older than the last change to the "+kind+", at "+changed.String()+
		". Fetch it again, or send only the fields to change")
}

func FormatTimes(n int64) string {
	if n == 1 {
		return "once"
	}
	return fmt.Sprintf("%d times", n)
}
