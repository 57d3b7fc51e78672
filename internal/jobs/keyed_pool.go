package jobs

import (
	"sync"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// keyedPool runs tasks concurrently, and tasks that share a key in submission order. Only one goroutine
// may submit.
type keyedPool struct {
	// tasks feeds idle workers, which are reused to keep their grown stacks.
	tasks       chan func()
	concurrency int
	freeSlots   int // workers that may still be started
	all         sync.WaitGroup

	mu   sync.Mutex
	last map[coupon.Hash]chan struct{} // guarded by mu; closed when the key's latest task finishes
	err  error                         // guarded by mu; first error
}

func newKeyedPool(atOnce int) *keyedPool {
	return &keyedPool{tasks: make(chan func()), concurrency: atOnce, freeSlots: atOnce, last: make(map[coupon.Hash]chan struct{})}
}

// add schedules do. Its predecessors already have workers, so it cannot deadlock. No task starts
// after an error.
func (c *keyedPool) add(names []coupon.Hash, do func() error) error {
	finished := make(chan struct{})
	var before []chan struct{}
	c.mu.Lock()
	err := c.err
	if err == nil {
		for _, name := range names {
			if earlier := c.last[name]; earlier != nil && earlier != finished {
				before = append(before, earlier)
			}
			c.last[name] = finished
		}
	}
	c.mu.Unlock()
	if err != nil {
		return err
	}
	c.begin(func() {
		for _, earlier := range before {
			<-earlier
		}
		err := c.failed()
		if err == nil {
			err = do()
		}
		c.mu.Lock()
		if c.err == nil {
			c.err = err
		}
		for _, name := range names {
			if c.last[name] == finished {
				delete(c.last, name)
			}
		}
		c.mu.Unlock()
		close(finished)
	})
	return nil
}

// begin blocks until a worker accepts task.
func (c *keyedPool) begin(task func()) {
	select {
	case c.tasks <- task:
		return
	default:
	}
	if c.freeSlots == 0 {
		c.tasks <- task
		return
	}
	c.freeSlots--
	c.all.Go(func() {
		for ; task != nil; task = <-c.tasks {
			task()
		}
	})
}

func (c *keyedPool) failed() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.err
}

func (c *keyedPool) wait() error {
	close(c.tasks)
	c.all.Wait()
	c.tasks, c.freeSlots = make(chan func()), c.concurrency
	return c.failed()
}
