package raftstore

import (
	"sync"

	"github.com/scrip-engine/scrip/internal/crew"
)

// errands tracks goroutines. Unlike sync.WaitGroup, it allows a task to start concurrently with a
// wait at zero, as the FSM goroutine and the fail-stop require.
type errands struct {
	crew    crew.Crew
	mu      sync.Mutex
	running int
	none    chan struct{} // closed when running reaches 0; nil without waiters
}

func (e *errands) begin() {
	e.mu.Lock()
	e.running++
	e.mu.Unlock()
}

func (e *errands) end() {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.running--; e.running == 0 && e.none != nil {
		close(e.none)
		e.none = nil
	}
}

// run runs f on another goroutine.
func (e *errands) run(f func()) {
	e.begin()
	e.crew.Go(func() {
		defer e.end()
		f()
	})
}

// wait blocks until no task is running.
func (e *errands) wait() {
	e.mu.Lock()
	if e.running == 0 {
		e.mu.Unlock()
		return
	}
	if e.none == nil {
		e.none = make(chan struct{})
	}
	none := e.none
	e.mu.Unlock()
	<-none
}
