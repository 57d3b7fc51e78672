package raftstore

import "sync"

// Waves groups the commands of requests that arrive together into one log entry. Otherwise the
// first would be written alone and the rest would wait for two syncs.
//
// Begin a wave after reading several requests, and end it once they have submitted their commands.
// An idle proposer waits for the current generation of waves to end. Later waves join the next
// generation, which bounds the wait.
//
// One Waves serves all of a host's groups. The zero value is ready to use.
type Waves struct {
	mu   sync.Mutex // guards the fields below
	both [2]generation
	now  int8 // generation that new waves join
}

// generation counts open waves and holds the callbacks to run when all have ended.
type generation struct {
	open  int
	start []func()
}

// Wave is a set of requests that arrived together. Ending the zero Wave is a no-op.
type Wave struct {
	waves *Waves
	in    int8
}

// Begin starts a wave. End it promptly, because other commands wait for it.
func (w *Waves) Begin() Wave {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.both[w.now].open++
	return Wave{w, w.now}
}

// End ends the wave and releases the commands waiting for it.
func (v Wave) End() {
	w := v.waves
	if w == nil {
		return
	}
	w.mu.Lock()
	r := &w.both[v.in]
	var start []func()
	if r.open--; r.open == 0 {
		start, r.start = r.start, nil
		w.turnLocked()
	}
	w.mu.Unlock()
	for _, f := range start {
		f()
	}
}

// wait schedules start for the end of the newest active generation. It returns false if none is
// active.
func (w *Waves) wait(start func()) bool {
	if w == nil {
		return false
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	r := &w.both[w.now]
	if r.open == 0 {
		r = &w.both[1-w.now]
	}
	if r.open == 0 {
		return false
	}
	r.start = append(r.start, start)
	w.turnLocked()
	return true
}

// turnLocked switches generations if the current one has waiters and the other has ended.
func (w *Waves) turnLocked() {
	if len(w.both[w.now].start) > 0 && w.both[1-w.now].open == 0 {
		w.now = 1 - w.now
	}
}
