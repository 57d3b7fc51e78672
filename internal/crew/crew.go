package crew

import "sync"

// Crew runs jobs. The zero value is ready.
type Crew struct {
	mu     sync.Mutex
	idle   []chan func() // guarded by mu; who came last is first to go, with a stack still in the cache
	closed bool          // guarded by mu
}

// idleMax is how many goroutines wait for a job at most.
const idleMax = 128

// Go runs job on a goroutine of the crew, or a new one if all are busy.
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
	next <- job // does not block: its goroutine has nothing else to do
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

// rest reports whether a goroutine may wait for a job from next.
func (c *Crew) rest(next chan func()) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed || len(c.idle) == idleMax {
		return false
	}
	c.idle = append(c.idle, next)
	return true
}

// Close lets the goroutines go that wait, and those at work when they have done it. Go may
// still be called.
func (c *Crew) Close() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.closed = true
	for _, next := range c.idle {
		close(next)
	}
	c.idle = nil
}
