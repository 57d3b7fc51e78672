package follower

import "sync"

// Locks provides mutual exclusion by key, for state that several consumers change or that a handler
// finds only as it runs. The zero value is ready to use.
type Locks struct {
	mu   sync.Mutex
	held map[Key]chan struct{} // closed on release
}

// Lock acquires all keys at once, so their order does not matter.
func (l *Locks) Lock(keys ...Key) (unlock func()) {
	released := make(chan struct{})

	for busy := l.tryLock(keys, released); busy != nil; busy = l.tryLock(keys, released) {
		<-busy
	}

	return func() {
		l.mu.Lock()
		defer l.mu.Unlock()

		for _, key := range keys {
			delete(l.held, key)
		}

		close(released)
	}
}

// tryLock acquires the keys and returns nil, or returns the channel of one that is held.
func (l *Locks) tryLock(keys []Key, released chan struct{}) <-chan struct{} {
	l.mu.Lock()
	defer l.mu.Unlock()

	for _, key := range keys {
		if busy := l.held[key]; busy != nil {
			return busy
		}
	}

	if l.held == nil {
		l.held = map[Key]chan struct{}{}
	}

	for _, key := range keys {
		l.held[key] = released
	}

	return nil
}
