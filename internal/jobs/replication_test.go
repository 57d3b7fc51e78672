package jobs

import (
	"context"
	"errors"
	"io"
	"math/rand/v2"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/sys/clock"
)

// spools are those of three nodes, which share a city.
type spools struct {
	mu   sync.Mutex
	up   [3]*Runner // nil for a node that is down; guarded by mu
	runs uint64     // guarded by mu
}

// copiesOf are the other nodes, as one sees them.
type copiesOf struct {
	city *city
	all  *spools
	self int
	own  *Runner
}

var errTooFew = errors.New("too few nodes answer")

// others calls f for the other nodes that answer, and returns an error unless it succeeds on one:
// that is a majority.
func (c *copiesOf) others(f func(*Runner) error) error {
	c.all.mu.Lock()
	up := c.all.up
	c.all.mu.Unlock()
	reason := errTooFew
	for i, r := range up {
		if i == c.self || r == nil {
			continue
		}
		if err := f(r); err == nil {
			reason = nil
		}
	}
	return reason
}

func (c *copiesOf) Keep(ctx context.Context, name string, to Standing) error {
	if err := c.city.pass(ctx, "keep"); err != nil {
		return err
	}
	err := c.others(func(r *Runner) error { return r.Take(name, to, false, sentBy(c.own, name, to)) })
	return errors.Join(err, c.city.pass(ctx, "kept"))
}

func sentBy(r *Runner, name string, to Standing) func(io.Writer, int64) error {
	return func(w io.Writer, from int64) error { return r.Send(w, name, from, to.Bytes) }
}

func (c *copiesOf) Begin(ctx context.Context, name string) (uint64, error) {
	if err := c.city.pass(ctx, "begin"); err != nil {
		return 0, err
	}
	c.all.mu.Lock()
	c.all.runs++
	run := c.all.runs
	c.all.mu.Unlock()
	newest, err := c.own.Standing(name, 0)
	if err != nil {
		return 0, err
	}
	var at *Runner
	err = c.others(func(r *Runner) error {
		s, err := r.Standing(name, run)
		if err == nil && newest.Less(s) {
			newest, at = s, r
		}
		return err
	})
	if err == nil && at != nil {
		err = c.own.Take(name, newest, true, sentBy(at, name, newest))
	}
	return run, err
}

func (c *copiesOf) Drop(name string) {
	_ = c.others(func(r *Runner) error { return r.Forget(name) }) // who is down sweeps
}

// open starts a node, which works on jobs or only keeps copies.
func (s *spools) open(c *city, i int, fs vfs.FS, works bool) *Runner {
	c.t.Helper()
	copies := &copiesOf{city: c, all: s, self: i}
	r, err := New(Config{Host: c, FS: fs, Dir: spoolDir, Logger: quiet(), Copies: copies, Clock: clock.NewFakeMilli(c.now)})
	if err != nil {
		c.t.Fatal(err)
	}
	copies.own = r
	r.backoffMin = 10 * time.Microsecond
	smallChunks(r)
	s.mu.Lock()
	s.up[i] = r
	s.mu.Unlock()
	if works {
		c.mu.Lock()
		c.life++
		c.mu.Unlock()
		go r.Work(context.Background())
		r.Wake()
	}
	return r
}

func (s *spools) close(i int) {
	s.mu.Lock()
	r := s.up[i]
	s.up[i] = nil
	s.mu.Unlock()
	if r != nil {
		r.Close()
	}
}

// Without it a row could get lost or come twice when the node that works on an import ends, and
// another one goes on that has the file and the list of failed rows from it, or from a third.
func TestAnotherNodeResumesImport(t *testing.T) {
	seed := suite.Seed(t)
	for point := range suite.CrashPoints(t) {
		rng := rand.New(rand.NewPCG(seed, uint64(point)))
		c := newCity(t, 1+rng.IntN(3))
		e, s := randomFile(rng), &spools{}
		var disks [3]*vfs.MemFS
		for i := range disks {
			disks[i] = newDisk(t)
			s.open(c, i, disks[i], false)
		}
		c.importOld()
		job := c.importJob(s.up[0], FormatCSV, csvOf(e.rows...))
		name := c.Job(job).Spool
		at, err := s.up[0].Standing(name, 0)
		if err := errors.Join(err, s.up[0].cfg.Copies.Keep(t.Context(), name, at)); err != nil {
			t.Fatal(err)
		}
		c.spec = fickle
		f, last := s.untilEnd(c, &disks, rng, 1+rng.IntN(4))
		if !e.check(t, c, s.up[last], job, f) {
			t.Fatalf("point %d", point)
		}
		c.setGate(nil)
		for i := range disks {
			if s.up[i] == nil {
				s.open(c, i, disks[i], false)
			}
			if err := s.up[i].Sweep(time.Now().Add(2 * orphanAge)); err != nil {
				t.Fatal(err)
			}
			s.close(i)
			if got := spooled(t, disks[i]); got != RejectsName(job) && got != "" {
				t.Fatalf("point %d: node %d is left with %q", point, i, got)
			}
		}
		c.close()
	}
}

// Without it two nodes that get an import at the same moment wait for each other until both refuse theirs, and a small file is
// refused while a large one comes.
func TestNodesCopyFromEachOtherAtOnce(t *testing.T) {
	c, s := newCity(t, 1), &spools{}
	defer c.close()
	const each = 2
	var begun, taken atomic.Int32
	var takers sync.WaitGroup
	for i := range 2 {
		s.open(c, i, newDisk(t), false)
		defer s.close(i)
	}
	for i := range 2 * each {
		from, to := s.up[i%2], s.up[1-i%2]
		name, _, size, err := from.Spool(t.Context(), strings.NewReader("code\nA\n"), 0)
		if err != nil {
			t.Fatal(err)
		}
		takers.Go(func() {
			err := to.Take(name, Standing{Bytes: size}, false, func(w io.Writer, at int64) error {
				for begun.Add(1); begun.Load() < 2*each && !t.Failed(); {
					runtime.Gosched()
				}
				return from.Send(w, name, at, size)
			})
			if taken.Add(1); err != nil {
				t.Error(err)
			}
		})
	}
	await.Until(t, "all files are copied", func() bool { return taken.Load() == 2*each })
	takers.Wait()
	if left := len(s.up[0].copies) + len(s.up[1].copies); left != 0 {
		t.Errorf("%d uploads are still remembered", left)
	}
}

// importOld makes the code that a random file has again.
func (c *city) importOld() {
	c.t.Helper()
	r := c.runner(newDisk(c.t), nil)
	c.importJob(r, FormatCSV, csvOf("OLD,"))
	r.Wake()
	c.finish()
	r.Close()
}

// untilEnd has one node after the other work, each but the last until it crashes. The one that
// crashed is back as soon as the next one crashes, with what was on its disk, or with another one.
func (s *spools) untilEnd(c *city, disks *[3]*vfs.MemFS, rng *rand.Rand, lives int) (f *catalog.JobFinish, last int) {
	for life := 0; ; life++ {
		steps, i := 1+rng.IntN(90), life%3
		if life >= lives {
			steps = -1
		}
		k := newCrash(disks[i], steps, 8, rng)
		c.setGate(k.host)
		s.close(i)
		s.open(c, i, errorfs.Wrap(disks[i], errorfs.InjectorFunc(func(errorfs.Op) error { k.step(); return nil })), true)
		select {
		case f := <-c.ended:
			k.mu.Lock()
			k.left, k.flaky = -1, 0
			k.mu.Unlock()
			return f, i
		case <-k.gone:
			s.close(i)
			disks[i] = k.disk
			if before := (i + 2) % 3; s.up[before] == nil {
				s.open(c, before, disks[before], false)
			}
		}
	}
}
