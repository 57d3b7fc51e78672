package raftstore

import (
	"context"
	"errors"
	"math/rand/v2"
	"testing"
)

// Without it: of requests that arrive together the first would have an entry of its own, and the
// others wait for two writes to the disk.
func TestWaveSharesOneEntry(t *testing.T) {
	b := newBench(t, GroupConfig{})
	b.waves = new(Waves)
	one, other := b.waves.Begin(), b.waves.Begin()
	told := []told{b.hand(t, context.Background(), "a"), b.hand(t, context.Background(), "b")}
	one.End()
	late := b.waves.Begin()
	told = append(told, b.hand(t, context.Background(), "c"))
	if len(b.entries) != 0 {
		t.Fatal("an entry was proposed before the wave ended")
	}
	other.End() // late is another generation's
	if e := b.commit(t); len(e.commands) != 3 {
		t.Errorf("%d commands in the entry, want 3", len(e.commands))
	}
	for _, to := range told {
		if r := <-to; r.err != nil {
			t.Error(r.err)
		}
	}
	late.End()
	b.hand(t, context.Background(), "no wave")
	b.commit(t)
}

// Without it: who waits for an answer, or ends a deadline, a leadership or a group, would find a
// queue that does not move, or be told twice.
func TestWaveDoesNotBlockCallers(t *testing.T) {
	b := newBench(t, GroupConfig{})
	b.waves = new(Waves)
	w := b.waves.Begin()
	submitted := b.hand(t, context.Background(), "submitted")
	waits := b.propose(context.Background(), "waits") // and cannot belong to the wave
	if e := b.commit(t); len(e.commands) != 2 {
		t.Errorf("%d commands in the entry, want 2", len(e.commands))
	}
	if a, b := <-submitted, <-waits; a.err != nil || b.err != nil {
		t.Error(a.err, b.err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	withdrawn := b.hand(t, ctx, "withdrawn")
	cancel()
	if r := <-withdrawn; !errors.Is(r.err, ErrNotProposed) {
		t.Errorf("withdrawn: %+v", r)
	}
	w.End()
	w = b.waves.Begin()
	dropped := b.hand(t, context.Background(), "dropped")
	b.follow()
	if r := <-dropped; !errors.Is(r.err, ErrNotLeader) {
		t.Errorf("of a former leader: %+v", r)
	}
	w.End()
	b.lead(2, 1)
	b.commit(t) // its TermStart
	w = b.waves.Begin()
	refused := b.hand(t, context.Background(), "refused")
	b.shut(ErrClosed)
	if r := <-refused; !errors.Is(r.err, ErrClosed) {
		t.Errorf("of a group that closes: %+v", r)
	}
	w.End()
	if len(b.entries) != 0 {
		t.Error("an entry was proposed for nobody")
	}
}

// Without it: what waits for a wave could start twice, never, or only when no wave is left, which
// under load is never.
func TestWavesStartEachWaiterOnce(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for range 2000 {
		var w Waves
		var open []Wave
		var started []*int
		for range 40 {
			switch r.IntN(3) {
			case 0:
				open = append(open, w.Begin())
			case 1:
				times := new(int)
				if w.wait(func() { *times++ }) != (len(open) > 0) {
					t.Fatalf("waits: %v, with %d waves under way", len(open) == 0, len(open))
				}
				if len(open) > 0 {
					started = append(started, times)
				}
			case 2:
				if len(open) > 0 {
					i := r.IntN(len(open))
					open[i].End()
					open = append(open[:i], open[i+1:]...)
				}
			}
		}
		// A new wave for each that ends: there is always one under way.
		for range 2 * (len(open) + 1) {
			open = append(open, w.Begin())
			open[0].End()
			open = open[1:]
		}
		for i, times := range started {
			if *times != 1 {
				t.Fatalf("waiter %d started %d times", i, *times)
			}
		}
	}
}
