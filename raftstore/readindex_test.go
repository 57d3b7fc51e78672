package raftstore

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/hashicorp/raft"
)

// scene is a leaderView that the test directs.
type scene struct {
	term, applied, commit uint64
	leads                 bool
	voters                []raft.ServerID
	self                  bool
	asked                 chan chan bool // a probe asks here and waits for its answer
	waited                chan uint64
	change                func(*scene) // after the first look
	failure               error
}

func (s *scene) failed() error { return s.failure }

func (s *scene) state() (uint64, bool, uint64) {
	t, l, c := s.term, s.leads, s.commit
	if s.change != nil {
		s.change(s)
		s.change = nil
	}
	return t, l, c
}
func (s *scene) appliedTerm() uint64             { return s.applied }
func (s *scene) others() ([]raft.ServerID, bool) { return s.voters, s.self }
func (s *scene) wait(_ context.Context, i uint64) error {
	s.waited <- i
	return nil
}
func (s *scene) probe(ctx context.Context, _ raft.ServerID, _ uint64) bool {
	response := make(chan bool, 1)
	select {
	case s.asked <- response:
	case <-ctx.Done():
		return false
	}
	select {
	case yes := <-response:
		return yes
	case <-ctx.Done():
		return false
	}
}

func newScene(voters ...raft.ServerID) *scene {
	return &scene{term: 3, applied: 3, commit: 9, leads: true, self: true, voters: voters,
		asked: make(chan chan bool), waited: make(chan uint64, 16)}
}

func newReadIndexer(t *testing.T, v leaderView) *readIndexer {
	p := &readIndexer{view: v}
	p.ctx, p.cancel = context.WithCancel(context.Background())
	t.Cleanup(func() { p.cancel(); p.rounds.Wait() })
	return p
}

// Without it: a deposed, restarted or isolated leader would answer from old memory
// (P1, R9).
func TestReadIndexNeedsTermMajorityAndState(t *testing.T) {
	try := func(want bool, s *scene, responses ...bool) {
		t.Helper()
		p := newReadIndexer(t, s)
		done := make(chan error, 1)
		var got uint64
		go func() {
			var err error
			got, err = p.index(context.Background())
			done <- err
		}()
		for _, yes := range responses {
			(<-s.asked) <- yes
		}
		err := <-done
		if (err == nil) != want || err != nil && !errors.Is(err, ErrNotProposed) {
			t.Errorf("got %v, want success %v", err, want)
		}
		if err == nil && (got != 9 || <-s.waited != 9) {
			t.Errorf("read index %d", got)
		}
	}
	with := func(s *scene, f func(*scene)) *scene { f(s); return s }
	try(true, newScene())
	try(true, newScene("b", "c"), true)
	try(true, newScene("b", "c"), false, true)
	try(false, newScene("b", "c"), false, false)
	try(false, newScene("b"), false) // two voters need both
	try(true, newScene("b", "c", "d", "e"), true, false, true)
	try(false, newScene("b", "c", "d", "e"), true, false, false, false)
	try(false, with(newScene("b"), func(s *scene) { s.self = false }), false) // not a voter itself
	try(false, with(newScene(), func(s *scene) { s.leads = false }))
	try(false, with(newScene(), func(s *scene) { s.failure = ErrFailed }))
	try(false, with(newScene("b", "c"), func(s *scene) { s.failure = ErrFailed }), true)
	try(false, with(newScene(), func(s *scene) { s.applied = 2 })) // own entry of the term missing
	try(false, with(newScene("b", "c"), func(s *scene) { s.change = func(s *scene) { s.term = 4 } }), true)
	try(false, with(newScene("b", "c"), func(s *scene) { s.change = func(s *scene) { s.leads = false } }), true)
}

// Without it: an answer given before a request arrived would count for it;
// that is the hole in raft's VerifyLeader.
func TestReadIndexRoundStartsAfterItsCallers(t *testing.T) {
	s := newScene("b", "c")
	p := newReadIndexer(t, s)
	call := func() chan error {
		out := make(chan error, 1)
		go func() {
			_, err := p.index(context.Background())
			out <- err
		}()
		return out
	}
	first := call()
	request := <-s.asked
	<-s.asked // the other voter is silent
	var late []chan error
	for range 3 {
		late = append(late, call())
	}
	for { // until somebody waits for the next round
		p.mu.Lock()
		waiting := p.next != nil
		p.mu.Unlock()
		if waiting {
			break
		}
		time.Sleep(time.Millisecond) // sleep: polls a state; nothing depends on how long
	}
	request <- true
	if err := <-first; err != nil {
		t.Fatal(err)
	}
	for _, c := range late {
		select {
		case err := <-c:
			t.Fatalf("answered by a round that had started before: %v", err)
		default:
		}
	}
	// However many wait, they are answered by rounds of their own: at most two more.
	go func() {
		for {
			select {
			case q := <-s.asked:
				q <- true
			case <-p.ctx.Done():
				return
			}
		}
	}()
	for _, c := range late {
		if err := <-c; err != nil {
			t.Fatal(err)
		}
	}
}

// Without it: a caller's deadline would be ignored while voters are silent.
func TestReadIndexRespectsItsCallersDeadline(t *testing.T) {
	s := newScene("b", "c")
	p := newReadIndexer(t, s)
	ctx, cancel := context.WithCancel(context.Background())
	out := make(chan error, 1)
	go func() {
		_, err := p.index(ctx)
		out <- err
	}()
	<-s.asked
	cancel()
	if err := <-out; !errors.Is(err, context.Canceled) || !errors.Is(err, ErrNotProposed) {
		t.Fatal(err)
	}
}

// Without it: a node would answer from its snapshot, before it has replayed what it
// acknowledged in its life before (R9).
func TestNoReadIndexBeforeTheOwnTermIsApplied(t *testing.T) {
	fs := vfs.NewMem()
	n := start(t, testConfig(t, fs, nil))
	mustPropose(t, n, 1, 2, 3)
	mustClose(t, n)
	n, err := openNode(testConfig(t, fs, nil), testGroup)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = n.host.Close() }()
	for {
		index, err := n.ReadIndex(context.Background())
		if err == nil {
			if n.ledger.size() != 3 || n.Applied() < index {
				t.Fatalf("a read index with %d of 3 applied", n.ledger.size())
			}
			return
		}
		if !errors.Is(err, ErrNotLeader) {
			t.Fatal(err)
		}
		if err := n.WaitReady(context.Background()); err != nil {
			t.Fatal(err)
		}
	}
}
