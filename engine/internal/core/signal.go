package core

import (
	"sync"
	"sync/atomic"
)

// Signal broadcasts to any number of waiters. Without waiters a notification is one atomic load,
// cheap enough for every applied entry.
type Signal struct {
	waiting atomic.Int32
	mu      sync.Mutex
	ch      chan struct{}
}

// Wait returns a channel closed by the next notification. Check the condition after calling it, and
// call done when finished.
func (s *Signal) Wait() (c <-chan struct{}, done func()) {
	s.waiting.Add(1)
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.ch == nil {
		s.ch = make(chan struct{})
	}
	return s.ch, func() { s.waiting.Add(-1) }
}

func (s *Signal) Notify() {
	if s.waiting.Load() == 0 {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.ch != nil {
		close(s.ch)
		s.ch = nil
	}
}
