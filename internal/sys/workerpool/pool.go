package workerpool

import "sync"

// Pool runs jobs. The zero value is ready.
type Pool struct {
	mu     sync.Mutex
	idle   []chan func() // guarded by mu; LIFO keeps stacks warm
	closed bool          // guarded by mu
}

const idleMax = 128

// Go runs job on an idle worker, or starts a new one.
func (p *Pool) Go(job func()) {
	p.mu.Lock()
	last := len(p.idle) - 1
	if last < 0 {
		p.mu.Unlock()
		go p.work(job)
		return
	}
	next := p.idle[last]
	p.idle = p.idle[:last]
	p.mu.Unlock()
	next <- job // never blocks: the worker is idle
}

func (p *Pool) work(job func()) {
	next := make(chan func(), 1)
	for more := true; more; {
		job()
		if !p.park(next) {
			return
		}
		job, more = <-next
	}
}

// park marks a worker idle, or returns false if it should exit.
func (p *Pool) park(next chan func()) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.closed || len(p.idle) == idleMax {
		return false
	}
	p.idle = append(p.idle, next)
	return true
}

// Close stops workers once they are idle. Go may still be called.
func (p *Pool) Close() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.closed = true
	for _, next := range p.idle {
		close(next)
	}
	p.idle = nil
}
