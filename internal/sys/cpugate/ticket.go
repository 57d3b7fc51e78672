package cpugate

import (
	"context"
	"time"
)

// Task is work that waits without a goroutine.
type Task interface {
	// RunTask is called once and must not panic. admitted is false if the task waited too long.
	RunTask(admitted bool)
}

// Ticket is one task's claim to a core. It is never reused, because a context can outlive its task.
type Ticket struct {
	gate  *Gate
	task  Task      // set by Go
	wake  chan bool // set once a goroutine waits; capacity 1
	since time.Time // start of the current wait or run
	left  bool

	attached ticketContext // the first result of Attach, which then allocates nothing
}

// NewTicket returns a ticket that has not entered the gate.
func (g *Gate) NewTicket() *Ticket { return &Ticket{gate: g} }

type ticketKey struct{}

// ticketContext is a context that carries a ticket.
type ticketContext struct {
	context.Context
	ticket *Ticket
}

func (c *ticketContext) Value(key any) any {
	if key == (ticketKey{}) {
		return c.ticket
	}

	return c.Context.Value(key)
}

// Attach returns a context through which Suspend finds t. Only the ticket's owner may call it.
func (t *Ticket) Attach(ctx context.Context) context.Context {
	if t.attached.ticket != nil {
		return &ticketContext{ctx, t}
	}

	t.attached = ticketContext{ctx, t}

	return &t.attached
}

// TryEnter takes a core if one is free and no task is waiting.
func (t *Ticket) TryEnter() bool {
	g := t.gate

	g.mu.Lock()
	now := time.Now()
	free := len(g.resuming)+len(g.queue) == 0 && g.hasRoomLocked(now)
	if free {
		g.startLocked(t, now)
	}
	g.mu.Unlock()

	if free {
		g.yieldIfDue()
	}

	return free
}

// Enter waits for a core. It returns false after Config.WaitMax.
func (t *Ticket) Enter() bool { return t.TryEnter() || t.waitIn(&t.gate.queue) }

func (t *Ticket) waitIn(queue *[]*Ticket) bool {
	g, wake := t.gate, make(chan bool, 1)

	g.mu.Lock()
	t.wake = wake
	g.enqueueLocked(queue, t)
	g.mu.Unlock()

	admitted := <-wake
	if admitted {
		g.yieldIfDue()
	}

	return admitted
}

// Go runs task on another goroutine once a core is free, and leaves the gate afterwards.
func (t *Ticket) Go(task Task) {
	g := t.gate
	g.mu.Lock()
	defer g.mu.Unlock()

	t.task = task
	g.enqueueLocked(&g.queue, t)
}

// Leave frees the core taken by Enter or TryEnter.
func (t *Ticket) Leave() {
	g := t.gate
	g.mu.Lock()
	defer g.mu.Unlock()

	now := time.Now()
	t.left = true
	g.stopLocked(t, now)
	g.dispatchLocked(now)
}

// Suspension is a task's pause. The zero value stands for work without a core to give up.
type Suspension struct{ ticket *Ticket }

// Suspend frees the core of the task in ctx, if there is one, until Resume.
func Suspend(ctx context.Context) Suspension {
	t, ok := ctx.Value(ticketKey{}).(*Ticket)
	if !ok {
		return Suspension{}
	}

	g := t.gate
	g.mu.Lock()
	defer g.mu.Unlock()

	now := time.Now()
	if !g.stopLocked(t, now) {
		return Suspension{}
	}
	g.dispatchLocked(now)

	return Suspension{t}
}

// Resume waits for a core, ahead of tasks that have not started. A started task cannot be rejected,
// so after Config.WaitMax it continues without one.
func (s Suspension) Resume() {
	if t := s.ticket; t != nil && !t.TryEnter() {
		t.waitIn(&t.gate.resuming)
	}
}
