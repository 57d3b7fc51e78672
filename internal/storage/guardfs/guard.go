package guardfs

import (
	"strings"
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// Op identifies a file system mutation.
type Op struct {
	Name string // one of the constants below
	Path string
}

// Operation names.
const (
	Create  = "create"
	Reuse   = "reuse"
	Open    = "open for writing"
	Write   = "write"
	Sync    = "sync"
	SyncDir = "sync directory"
	Close   = "close"
	Remove  = "remove"
	Rename  = "rename"
	Link    = "link"
	MakeDir = "make directory"
)

func (o Op) String() string { return o.Name + " " + o.Path }

// Rule is a failure policy. Its functions must be safe for concurrent use.
type Rule struct {
	// Fatal reports whether the failure of an operation must not reach the caller.
	Fatal func(Op) bool
	// Fail terminates the process. If it returns, Rule.Stopped must report true.
	Fail func(Op, error)
	// Stopped reports whether the process is exiting and mutations must be discarded.
	Stopped func() bool
}

// Guard tracks in-flight mutations on the file systems it wraps. It is safe for concurrent use.
type Guard struct {
	now func() time.Time

	mu    sync.Mutex // guards the fields below
	calls []call
	free  []int // unused indexes in calls
}

// call is an in-flight operation, or the zero value in a free slot.
type call struct {
	op    Op
	since time.Time
}

// New returns a guard that reads the time from now.
func New(now func() time.Time) *Guard { return &Guard{now: now} }

// Watch tracks mutations of fs and passes errors through.
func (g *Guard) Watch(fs vfs.FS) vfs.FS {
	return g.Rule(fs, Rule{Fatal: func(Op) bool { return false }, Stopped: func() bool { return false }})
}

// Rule is Watch with a rule for failures.
func (g *Guard) Rule(fs vfs.FS, r Rule) vfs.FS { return &guarded{FS: fs, guard: g, rule: r} }

// Oldest returns the oldest in-flight operation and its age.
func (g *Guard) Oldest() (op Op, age time.Duration, ok bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	var oldest *call
	for i := range g.calls {
		if c := &g.calls[i]; c.op.Name != "" && (oldest == nil || c.since.Before(oldest.since)) {
			oldest = c
		}
	}
	if oldest == nil {
		return Op{}, 0, false
	}
	return oldest.op, g.now().Sub(oldest.since), true
}

// begin registers op and returns its slot. Slots are bounded by the number of concurrent writers.
func (g *Guard) begin(op Op) int {
	c := call{op, g.now()}
	g.mu.Lock()
	defer g.mu.Unlock()
	if n := len(g.free); n > 0 {
		slot := g.free[n-1]
		g.free = g.free[:n-1]
		g.calls[slot] = c
		return slot
	}
	g.calls = append(g.calls, c)
	return len(g.calls) - 1
}

func (g *Guard) end(slot int) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.calls[slot] = call{}
	g.free = append(g.free, slot)
}

// Any is a Rule.Fatal that treats every failure as fatal.
func Any(Op) bool { return true }

// PanicsPebble is a Rule.Fatal for failures that panic Pebble v2.1: directory syncs
// (vfs/atomicfs/marker.go) and WAL operations (rotateWAL in db.go).
func PanicsPebble(op Op) bool {
	return op.Name == SyncDir || strings.HasSuffix(op.Path, ".log") && op.Name != Remove
}
