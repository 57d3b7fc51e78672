package cpugate

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/scrip-engine/scrip/internal/dev/await"
)

const testWaitMax = time.Second

// inBubble runs a test with a simulated clock and a gate for one task.
func inBubble(t *testing.T, test func(*testing.T, *Gate)) {
	t.Parallel()

	synctest.Test(t, func(t *testing.T) {
		g := New(Config{Limit: func() int { return 1 }, WaitMax: testWaitMax})
		defer g.Close()

		test(t, g)
	})
}

type taskFunc func(admitted bool)

func (f taskFunc) RunTask(admitted bool) { f(admitted) }

func enter(t *testing.T, g *Gate) *Ticket {
	t.Helper()

	ticket := g.NewTicket()
	if !ticket.TryEnter() {
		t.Fatal("the gate is full")
	}

	return ticket
}

func TestOrder(t *testing.T) {
	inBubble(t, func(t *testing.T, g *Gate) {
		var order []string
		suspended := enter(t, g)
		pause := Suspend(suspended.Attach(t.Context()))
		holder := enter(t, g)

		g.NewTicket().Go(taskFunc(func(bool) { order = append(order, "first") }))
		go func() {
			ticket := g.NewTicket()
			ticket.Enter()
			order = append(order, "second")
			ticket.Leave()
		}()
		synctest.Wait()

		g.NewTicket().Go(taskFunc(func(bool) { order = append(order, "third") }))
		go func() {
			pause.Resume()
			order = append(order, "resumed")
			suspended.Leave()
		}()
		synctest.Wait()

		if g.Waiting() != 4 {
			t.Fatalf("waiting = %d, want 4", g.Waiting())
		}

		holder.Leave()
		synctest.Wait()

		if want := []string{"resumed", "first", "second", "third"}; !slices.Equal(order, want) {
			t.Errorf("order = %v, want %v", order, want)
		}
		enter(t, g)
	})
}

func TestSlowTasksAreBypassedUpToABound(t *testing.T) {
	inBubble(t, func(t *testing.T, g *Gate) {
		suspended := enter(t, g)
		pause := Suspend(suspended.Attach(t.Context()))

		start := time.Now()
		for i := range time.Duration(overdueMax + 1) {
			if admitted := g.NewTicket().Enter(); !admitted || time.Since(start) != i*lease {
				t.Fatalf("task %d: admitted = %t after %v, want true after %v", i, admitted, time.Since(start), i*lease)
			}
		}

		start = time.Now()
		result := make(chan bool, 1)
		g.NewTicket().Go(taskFunc(func(admitted bool) { result <- admitted }))
		if g.NewTicket().Enter() || <-result {
			t.Error("a task was admitted beyond the bound")
		}

		pause.Resume()
		if waited := time.Since(start); waited != 2*testWaitMax {
			t.Errorf("a rejection and a resumption took %v, want %v", waited, 2*testWaitMax)
		}
	})
}

func TestContextOutlivesItsTask(t *testing.T) {
	inBubble(t, func(t *testing.T, g *Gate) {
		ticket := enter(t, g)
		ctx := ticket.Attach(t.Context())
		outer := Suspend(ctx)

		Suspend(ctx).Resume()
		enter(t, g).Leave()

		ticket.Leave()
		outer.Resume()
		Suspend(ctx).Resume()
		enter(t, g)
	})
}

func TestAttachKeepsEarlierContexts(t *testing.T) {
	inBubble(t, func(t *testing.T, g *Gate) {
		ticket := enter(t, g)
		parent, cancel := context.WithCancel(t.Context())
		first, second := ticket.Attach(parent), ticket.Attach(t.Context())

		cancel()
		if first.Err() == nil || second.Err() != nil {
			t.Errorf("errors = %v and %v, want only the first context cancelled", first.Err(), second.Err())
		}

		for _, ctx := range []context.Context{first, second} {
			pause := Suspend(ctx)
			enter(t, g).Leave()
			pause.Resume()
		}
	})
}

func TestLimitHoldsUnderLoad(t *testing.T) {
	inBubble(t, func(t *testing.T, g *Gate) {
		var running, yields atomic.Int32
		g.cfg.Yield = func() { yields.Add(1) }
		compute := func() {
			if n := running.Add(1); n > 1 {
				t.Errorf("%d tasks are running, want 1", n)
			}
			<-time.After(pollEvery)
			running.Add(-1)
		}

		var tasks sync.WaitGroup
		for i := range time.Duration(50) {
			tasks.Add(1)
			ticket := g.NewTicket()
			ticket.Go(taskFunc(func(bool) {
				defer tasks.Done()

				compute()
				pause := Suspend(ticket.Attach(t.Context()))
				<-time.After(i % 7 * time.Millisecond)
				pause.Resume()
				compute()
			}))
		}
		tasks.Wait()

		if yields.Load() != 99 {
			t.Errorf("yields = %d, want one between each two of 100 runs", yields.Load())
		}
	})
}

func TestYielderLosesNoWakeup(t *testing.T) {
	t.Parallel()

	var y Yielder
	defer y.Close()

	var finished atomic.Int32
	for range 4 {
		go func() {
			for range 200 {
				y.Yield()
			}
			finished.Add(1)
		}()
	}

	await.Until(t, "all yields return", func() bool { return finished.Load() == 4 })
}
