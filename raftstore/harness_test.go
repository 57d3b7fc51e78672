package raftstore

import (
	"context"
	"encoding/binary"
	"errors"
	"io"
	"log/slog"
	"maps"
	"os"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/cespare/xxhash/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
	"go.uber.org/goleak"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

func TestMain(m *testing.M) {
	if os.Getenv(reexecEnv) != "" {
		reexecuted() // ends the process
	}
	suite.Configure(m)
	// Pebble leaves this one behind when Close meets a WAL that has failed. Its
	// other goroutines would still tell of a DB that was not closed.
	goleak.VerifyTestMain(m, goleak.IgnoreTopFunction("github.com/cockroachdb/pebble/v2.(*ConcurrencyLimitScheduler).periodicGranter"),
		// A leader that steps down while it hands over leadership leaves both behind (raft #696).
		goleak.IgnoreTopFunction("github.com/hashicorp/raft.(*Raft).leadershipTransfer"),
		goleak.IgnoreTopFunction("github.com/hashicorp/raft.(*Raft).leaderLoop.func2"))
}

// ledger is the test machine: it counts how often each id was applied. A command
// is an id of eight bytes; the answer is the count after it.
type ledger struct {
	mu      sync.Mutex // readers of the test run beside Apply
	counts  map[uint64]uint32
	stamps  []int64
	fail    bool // the next Apply does not understand its command
	entries int
	version uint32
}

func newLedger() *ledger { return &ledger{counts: make(map[uint64]uint32)} }

func id(n uint64) []byte { return binary.BigEndian.AppendUint64(nil, n) }

func (l *ledger) Apply(e *Entry, replies []uint32) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.fail {
		return errors.New("injected: command not understood")
	}
	l.entries++
	l.version = e.Version
	l.stamps = append(l.stamps, e.Stamp)
	for i, c := range e.Commands {
		n := binary.BigEndian.Uint64(c)
		l.counts[n]++
		if replies != nil {
			replies[i] = l.counts[n]
		}
	}
	return nil
}

type savedLedger struct{ bytes []byte }

func (l *ledger) Snapshot() (Snapshot, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	var b []byte
	for _, n := range slices.Sorted(maps.Keys(l.counts)) { // the same bytes on every node
		b = binary.BigEndian.AppendUint64(b, n)
		b = binary.BigEndian.AppendUint32(b, l.counts[n])
	}
	return savedLedger{b}, nil
}

func (f savedLedger) WriteTo(w io.Writer) (int64, error) {
	n, err := w.Write(f.bytes)
	return int64(n), err
}
func (f savedLedger) Release() {}

func (l *ledger) Restore(r io.Reader) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	b, err := io.ReadAll(r)
	if err != nil {
		return err
	}
	l.counts = make(map[uint64]uint32)
	for ; len(b) >= 12; b = b[12:] {
		l.counts[binary.BigEndian.Uint64(b)] = binary.BigEndian.Uint32(b[8:])
	}
	return nil
}

func (l *ledger) count(n uint64) uint32 {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.counts[n]
}

// digest is equal where the counts are.
func (l *ledger) digest() (sum uint64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for n, c := range l.counts {
		sum += xxhash.Sum64(binary.BigEndian.AppendUint32(id(n), c))
	}
	return sum
}

func (l *ledger) size() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.counts)
}

func (l *ledger) applied() []uint64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	var out []uint64
	for n := range l.counts {
		out = append(out, n)
	}
	slices.Sort(out)
	return out
}

// exits records fail-stops instead of ending the process.
type exits struct {
	once   sync.Once
	ch     chan struct{} // closed by the first
	code   int
	reason string
}

func newExits() *exits { return &exits{ch: make(chan struct{})} }

func (x *exits) exit(code int, reason string) {
	x.once.Do(func() {
		x.code, x.reason = code, reason
		close(x.ch)
	})
}

func (x *exits) happened() bool {
	select {
	case <-x.ch:
		return true
	default:
		return false
	}
}

const testHeartbeat = 5 * time.Millisecond // the least that raft allows

// testConfig is a host on fs that records fail-stops in x; nil means that one
// fails the test.
func testConfig(t testing.TB, fs vfs.FS, x *exits) Config {
	cfg := Config{
		FS: fs, Dir: "data", NodeID: "node", ClusterID: "cluster",
		HeartbeatTimeout: testHeartbeat,
		StallLimit:       time.Minute,
		Logger:           slog.New(slog.DiscardHandler),
		Exit: func(code int, reason string) {
			if x == nil {
				t.Errorf("unexpected fail-stop with code %d: %s", code, reason)
				return
			}
			x.exit(code, reason)
		},
	}
	return cfg
}

// node is a host with one group and its ledger.
type node struct {
	*Group[uint32]
	host   *Host
	ledger *ledger
}

func openNode(cfg Config, gc GroupConfig) (*node, error) {
	h, err := Open(cfg)
	if err != nil {
		return nil, err
	}
	l := newLedger()
	g, err := OpenGroup(h, gc, Machine[uint32](l))
	if err != nil {
		return nil, errors.Join(err, h.Close())
	}
	return &node{g, h, l}, nil
}

// testGroup refuses nobody because a busy machine made others wait.
var testGroup = GroupConfig{ID: 7, Name: "test", MaxQueueAge: time.Hour}

// start opens a node that is ready to serve and closed by the test's end.
func start(t testing.TB, cfg Config) *node {
	t.Helper()
	n, err := openNode(cfg, testGroup)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = n.host.Close() }) // tests that care close themselves
	ready(t, n)
	return n
}

func ready(t testing.TB, n *node) {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Minute)
	defer cancel()
	if err := n.WaitReady(ctx); err != nil {
		t.Fatal(err)
	}
}

// halts runs f, which must end in a fail-stop and never return.
func halts(t testing.TB, x *exits, f func()) {
	t.Helper()
	returned, ended := false, make(chan struct{})
	go func() {
		defer close(ended)
		f()
		returned = true
	}()
	<-ended
	if returned || !x.happened() {
		t.Errorf("returned: %v, fail-stop: %q; want a fail-stop and no return", returned, x.reason)
	}
}

func mustPropose(t testing.TB, n *node, ids ...uint64) {
	t.Helper()
	ctx := soon(t)
	for _, v := range ids {
		if got, _, err := n.Propose(ctx, id(v)); err != nil || got != 1 {
			t.Fatalf("propose %d: count %d, %v", v, got, err)
		}
	}
}

func mustClose(t testing.TB, n *node) {
	t.Helper()
	if err := n.host.Close(); err != nil {
		t.Fatal(err)
	}
}
