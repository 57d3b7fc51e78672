package pace

import (
	"sync"
	"time"
)

// activeTime is how long a task counts as running after its last slice. It exceeds the usual rests.
const activeTime = 100 * time.Millisecond

// Share is the quarter of a core and of the disk that the background tasks of a node divide between them.
// With a quarter each, three tasks that happened to overlap would leave too little for requests.
//
// The zero value is ready, and safe for concurrent use. With a nil Share, each task has a quarter of its own.
type Share struct {
	mu    sync.Mutex
	tasks map[*Pacer]lastSlice
}

type lastSlice struct {
	ended    time.Time
	isUrgent bool
}

// NewPacer returns a pacer that rests after each slice for which mayRest returns true.
func (s *Share) NewPacer(mayRest func() bool) *Pacer {
	return &Pacer{share: s, mayRest: mayRest, resumed: time.Now()}
}

// divide records the end of a task's slice, and returns the number of parts into which the share is divided.
// An urgent task uses a whole core, so the others make more room for it.
func (s *Share) divide(task *Pacer, isUrgent bool) (parts int) {
	if s == nil {
		return 1
	}

	s.mu.Lock()
	defer s.mu.Unlock()

	if s.tasks == nil {
		s.tasks = map[*Pacer]lastSlice{}
	}

	now := time.Now()
	s.tasks[task] = lastSlice{ended: now, isUrgent: isUrgent}

	for other, slice := range s.tasks {
		switch {
		case now.Sub(slice.ended) > activeTime:
			delete(s.tasks, other)
		case slice.isUrgent:
			parts += sharesPerCore
		default:
			parts++
		}
	}

	return parts
}

// leave stops counting a task before activeTime has passed.
func (s *Share) leave(task *Pacer) {
	if s == nil {
		return
	}

	s.mu.Lock()
	defer s.mu.Unlock()

	delete(s.tasks, task)
}
