package follower

import (
	"context"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/sys/workerpool"
)

// Worker is a consumer's work in one scope, which is a project or a program.
type Worker struct {
	// ID identifies the scope in the log.
	ID string
	// Round runs a round of each follower, and any work that must not overlap with them.
	Round func(ctx context.Context) error
	// Followers determine the lag.
	Followers []*Follower
}

// GroupConfig describes a consumer's workers.
type GroupConfig struct {
	// Name is the consumer's label in metrics and logs.
	Name string
	// Interval is the time between the starts of two rounds.
	Interval time.Duration
	// Scopes returns the ordinals of the projects or programs that need a worker.
	Scopes func(v catalog.View) []uint32
	// NewWorker returns the worker for one of the scopes of v.
	NewWorker func(v catalog.View, scope uint32) Worker
}

// Group runs the workers of one consumer, and reports their lag.
type Group struct {
	core   *core.Core
	config GroupConfig

	// lanes runs the handlers during Run. Their stacks are deep, and costly to grow for each record.
	lanes *workerpool.Pool

	mu      sync.Mutex
	running map[uint32]runningWorker
}

type runningWorker struct {
	followers []*Follower
	stop      context.CancelFunc
}

// NewGroup registers a consumer's lag gauge.
func NewGroup(co *core.Core, config GroupConfig) *Group {
	g := &Group{core: co, config: config}
	registerLag(co.Registerer, g)

	return g
}

// Run keeps a worker running for each scope. It returns when ctx has ended and all have stopped.
func (g *Group) Run(ctx context.Context) {
	var workers sync.WaitGroup
	var seen uint64

	g.lanes = new(workerpool.Pool)
	defer g.lanes.Close()

	g.repeat(ctx, func() {
		if v := g.core.Catalog.View(); v.Index() != seen {
			seen = v.Index()
			g.replace(g.workersFor(ctx, v, &workers))
		}
	})

	g.replace(nil)
	workers.Wait()
}

// workersFor returns a worker for each scope, and starts the missing ones.
func (g *Group) workersFor(ctx context.Context, v catalog.View, workers *sync.WaitGroup) map[uint32]runningWorker {
	wanted := map[uint32]runningWorker{}

	for _, scope := range g.config.Scopes(v) {
		if running, exists := g.running[scope]; exists {
			wanted[scope] = running
			continue
		}

		worker := g.config.NewWorker(v, scope)
		ctx, stop := context.WithCancel(ctx)
		wanted[scope] = runningWorker{worker.Followers, stop}

		workers.Go(func() { g.work(ctx, worker) })
	}

	return wanted
}

// replace stops the workers that are no longer wanted.
func (g *Group) replace(wanted map[uint32]runningWorker) {
	g.mu.Lock()
	defer g.mu.Unlock()

	for scope, running := range g.running {
		if _, stays := wanted[scope]; !stays {
			running.stop()
		}
	}

	g.running = wanted
}

func (g *Group) work(ctx context.Context, worker Worker) {
	polls := time.NewTicker(pollInterval)
	defer polls.Stop()

	for _, f := range worker.Followers {
		f.startLane, f.polls = g.lanes.Go, polls.C
	}

	round := func() {
		if err := worker.Round(ctx); err != nil && ctx.Err() == nil {
			g.core.WarnThrottled(g.config.Name, "journal consumer delayed", "consumer", g.config.Name, "id", worker.ID, "error", err)
		}
	}

	round()
	g.repeat(ctx, round)
}

// repeat calls do after each interval until ctx ends.
func (g *Group) repeat(ctx context.Context, do func()) {
	ticker := time.NewTicker(g.config.Interval)
	defer ticker.Stop()

	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
			do()
		}
	}
}

// IsCaughtUp reports whether the group has workers, and they have finished every record that they have read.
// The effect of a record does not show that, because it can overtake earlier ones.
func (g *Group) IsCaughtUp() bool {
	g.mu.Lock()
	defer g.mu.Unlock()

	for _, running := range g.running {
		for _, f := range running.followers {
			if !f.isCaughtUp.Load() {
				return false
			}
		}
	}

	return len(g.running) > 0
}

// lag is computed on demand, so that it keeps growing while a handler is blocked.
func (g *Group) lag() (longest time.Duration) {
	g.mu.Lock()
	defer g.mu.Unlock()

	for _, running := range g.running {
		for _, f := range running.followers {
			longest = max(longest, f.lag())
		}
	}

	return longest
}

func (f *Follower) lag() time.Duration {
	since := f.dueSince.Load()
	if since == 0 {
		return 0
	}

	return time.Duration(f.core.Clock.UnixMilli()-since) * time.Millisecond
}
