package raftstore

import (
	"context"
	"errors"
	"testing"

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
	p := new(readIndexer)
	p.open(v)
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
	s := newScene("b")
	p := newReadIndexer(t, s)

	first := p.join()
	firstProbe := <-s.asked

	// The second round neither joins the first nor waits for it.
	second := p.join()
	secondProbe := <-s.asked

	firstProbe <- true
	if _, err := first.wait(t.Context()); err != nil {
		t.Fatal(err)
	}

	secondProbe <- false
	if _, err := second.wait(t.Context()); !errors.Is(err, ErrNotLeader) {
		t.Errorf("error of the later caller = %v, want ErrNotLeader", err)
	}
}

func TestCallersShareARoundAtTheLimit(t *testing.T) {
	s := newScene("b")
	p := newReadIndexer(t, s)

	var probe chan bool
	for range roundsMax {
		p.join()
		probe = <-s.asked
	}

	waiting := p.join()
	if p.join() != waiting {
		t.Fatal("a round started above the limit")
	}

	probe <- false
	(<-s.asked) <- true

	if _, err := waiting.wait(t.Context()); err != nil {
		t.Error(err)
	}
}

func TestFollowerCompletesOnlyAMajorityOfItsTerm(t *testing.T) {
	cases := map[string]struct {
		edit func(*scene)
		want bool
	}{
		"three voters":         {func(*scene) {}, true},
		"two voters":           {func(s *scene) { s.voters = s.voters[:1] }, true},
		"four voters":          {func(s *scene) { s.voters = append(s.voters, "d") }, false},
		"five voters":          {func(s *scene) { s.voters = append(s.voters, "d", "e") }, false},
		"non-voter":            {func(s *scene) { s.voters[0] = "d" }, false},
		"non-voting leader":    {func(s *scene) { s.self = false }, false},
		"follower is ahead":    {func(s *scene) { s.term, s.applied = 2, 2 }, false},
		"follower is behind":   {func(s *scene) { s.term, s.applied = 4, 4 }, false},
		"no entry of the term": {func(s *scene) { s.applied = 2 }, false},
		"not the leader":       {func(s *scene) { s.leads = false }, false},
		"elected again":        {func(s *scene) { s.change = func(s *scene) { s.term = 5 } }, false},
	}

	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			s := newScene("b", "c")
			c.edit(s)

			index, ok := newReadIndexer(t, s).confirmWith("b", 3)
			if ok != c.want || ok && index != s.commit {
				t.Errorf("confirmWith = %d, %v, want %d, %v", index, ok, s.commit, c.want)
			}
		})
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
