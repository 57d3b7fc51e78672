package raftstore

import (
	"sync"

	"github.com/scrip-engine/scrip/internal/sys/serial"
	"github.com/scrip-engine/scrip/internal/sys/workerpool"
)

// taskGroup tracks goroutines. Unlike sync.WaitGroup, it allows a task to start concurrently with a
// wait at zero, as the FSM goroutine and the fail-stop require.
type taskGroup struct {
	crew    workerpool.Pool
	mu      sync.Mutex
	running int
	none    chan struct{} // closed when running reaches 0; nil without waiters
}

func (g *taskGroup) begin() {
	g.mu.Lock()
	g.running++
	g.mu.Unlock()
}

func (g *taskGroup) end() {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.running--; g.running == 0 && g.none != nil {
		close(g.none)
		g.none = nil
	}
}

// run runs f on another goroutine.
func (g *taskGroup) run(f func()) {
	g.begin()
	g.crew.Go(func() {
		defer g.end()

		serial.Unlabel()
		f()
	})
}

// wait blocks until no task is running.
func (g *taskGroup) wait() {
	g.mu.Lock()
	if g.running == 0 {
		g.mu.Unlock()
		return
	}
	if g.none == nil {
		g.none = make(chan struct{})
	}
	none := g.none
	g.mu.Unlock()
	<-none
}
