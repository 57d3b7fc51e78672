package crew

import "sync"

// Crew runs jobs. The zero value is ready.
type Crew struct {
	mu     sync.Mutex
	idle   []chan func() // guarded by mu; LIFO keeps stacks warm
	closed bool          // guarded by mu
}

const idleMax = 128

// Go runs job on an idle worker, or starts a new one.
func (c *Crew) Go(job func()) {
	c.mu.Lock()
	last := len(c.idle) - 1
	if last < 0 {
		c.mu.Unlock()
		go c.work(job)
		return
	}
	next := c.idle[last]
	c.idle = c.idle[:last]
	c.mu.Unlock()
	next <- job // never blocks: the worker is idle
}

func (c *Crew) work(job func()) {
	next := make(chan func(), 1)
	for more := true; more; {
		job()
		if !c.rest(next) {
			return
		}
		job, more = <-next
	}
}

// rest marks a worker idle, or returns false if it should exit.
func (c *Crew) rest(next chan func()) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed || len(c.idle) == idleMax {
		return false
	}
	c.idle = append(c.idle, next)
	return true
}

// Close stops workers once they are idle. Go may still be called.
func (c *Crew) Close() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.closed = true
	for _, next := range c.idle {
		close(next)
	}
	c.idle = nil
}
