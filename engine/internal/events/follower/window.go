package follower

import (
	"cmp"
	"container/heap"
	"maps"
	"slices"

	"github.com/scrip-engine/scrip/internal/storage/views"
)

const (
	// backoffShiftMax limits a backoff to 256 ticks.
	backoffShiftMax = 8
	// retriesPerTick is how many records can keep failing before their backoff exceeds one tick.
	retriesPerTick = 4
)

type taskState uint8

const (
	taskWaiting taskState = iota // for an earlier task with one of its keys
	taskReady
	taskRunning
	taskFailed // until retryAt
)

// task is a record to handle. It holds only a reference, so that large orders do not enlarge the window.
type task struct {
	ref      views.Ref
	keys     []Key
	dueSince int64 // Unix milliseconds

	order     uint64 // of admission
	state     taskState
	needsSync bool
	failures  int
	retryAt   uint64 // a tick
}

// window holds the unfinished tasks, and orders those that share a key. It forgets finished ones, so its
// size does not depend on the distance to the checkpoint.
type window struct {
	tasks  map[*task]struct{}
	queues map[Key][]*task // a task may run once it is first in the queues of all its keys
	ready  oldestFirst
	failed []*task

	unsynced map[Key]struct{} // of the tasks that have finished since markSynced
	failing  int              // tasks that have failed at least once

	added, ticks uint64
}

func newWindow() *window {
	return &window{tasks: map[*task]struct{}{}, queues: map[Key][]*task{}, unsynced: map[Key]struct{}{}}
}

func (w *window) len() int { return len(w.tasks) }

func (w *window) refs() []views.Ref {
	refs := make([]views.Ref, 0, len(w.tasks))
	for t := range w.tasks {
		refs = append(refs, t.ref)
	}

	return refs
}

func (w *window) oldestDue() (since int64, exists bool) {
	for t := range w.tasks {
		if !exists || t.dueSince < since {
			since, exists = t.dueSince, true
		}
	}

	return since, exists
}

// markSynced records that the effects of all finished tasks are readable.
func (w *window) markSynced() { clear(w.unsynced) }

// add appends a task after all others.
func (w *window) add(t *task) {
	w.added++
	t.order = w.added
	w.tasks[t] = struct{}{}

	w.enqueue(t)
}

func (w *window) enqueue(t *task) {
	for _, key := range t.keys {
		queue := w.queues[key]
		if len(queue) > 0 && queue[len(queue)-1] == t { // a repeated key
			continue
		}

		_, isUnsynced := w.unsynced[key]
		t.needsSync = t.needsSync || isUnsynced || len(queue) > 0
		w.queues[key] = append(queue, t)
	}

	w.offer(t)
}

// offer makes a waiting task ready if no other precedes it.
func (w *window) offer(t *task) {
	isBlocked := func(key Key) bool { return w.queues[key][0] != t }

	if t.state == taskWaiting && !slices.ContainsFunc(t.keys, isBlocked) {
		t.state = taskReady
		heap.Push(&w.ready, t)
	}
}

// take marks the oldest ready task as running.
func (w *window) take() *task {
	t := heap.Pop(&w.ready).(*task)
	t.state = taskRunning

	return t
}

// finish removes a task that has succeeded.
func (w *window) finish(t *task) {
	delete(w.tasks, t)

	for _, key := range t.keys {
		w.dequeue(key, t)
		w.unsynced[key] = struct{}{}
	}

	if t.failures > 0 {
		w.failing--
		w.retryEarly()
	}
}

func (w *window) dequeue(key Key, t *task) {
	queue := w.queues[key]

	if len(queue) > 0 && queue[0] == t {
		queue[0], queue = nil, queue[1:]
	} else { // a repeated key, or one that it gained while it ran
		queue = slices.DeleteFunc(queue, func(other *task) bool { return other == t })
	}

	if len(queue) == 0 {
		delete(w.queues, key)
		return
	}

	w.queues[key] = queue
	w.offer(queue[0])
}

// fail makes a task back off, with its keys. The backoff doubles, but only as far as the number of failing
// tasks requires, so that a few of them recover at once.
func (w *window) fail(t *task) {
	if t.failures == 0 {
		w.failing++
	}

	backoff := min(1<<min(t.failures, backoffShiftMax), 1+(w.failing-1)/retriesPerTick)

	t.failures++
	t.state, t.retryAt = taskFailed, w.ticks+uint64(backoff)
	w.failed = append(w.failed, t)
}

// retry returns a running or failed task to its queues.
func (w *window) retry(t *task) {
	t.state, t.needsSync = taskWaiting, true // the attempt may have had some of its effects
	w.offer(t)
}

// retryEarly ends two backoffs after a retry has succeeded. If a common cause has gone, all of them end
// quickly. If not, it has cost two attempts.
func (w *window) retryEarly() {
	count := min(2, len(w.failed))
	for _, t := range w.failed[:count] {
		w.retry(t)
	}

	w.failed = w.failed[count:]
}

// tick advances the clock of backoffs.
func (w *window) tick() {
	w.ticks++

	w.failed = slices.DeleteFunc(w.failed, func(t *task) bool {
		isDue := t.retryAt <= w.ticks
		if isDue {
			w.retry(t)
		}

		return isDue
	})
}

// extendKeys adds the keys that missing returns to each task, and orders the tasks again. Those that are
// running come first.
func (w *window) extendKeys(missing func(keys []Key) []Key) {
	rank := func(t *task) uint64 {
		if t.state == taskRunning {
			return 0
		}

		return t.order
	}

	clear(w.queues)
	w.ready = nil

	for _, t := range slices.SortedFunc(maps.Keys(w.tasks), func(a, b *task) int { return cmp.Compare(rank(a), rank(b)) }) {
		if t.state == taskReady {
			t.state = taskWaiting
		}

		t.keys = append(t.keys, missing(t.keys)...)
		w.enqueue(t)
	}
}

// oldestFirst is a heap.Interface. Starting the oldest task moves the checkpoint soonest.
type oldestFirst []*task

func (h oldestFirst) Len() int           { return len(h) }
func (h oldestFirst) Less(i, j int) bool { return h[i].order < h[j].order }
func (h oldestFirst) Swap(i, j int)      { h[i], h[j] = h[j], h[i] }
func (h *oldestFirst) Push(t any)        { *h = append(*h, t.(*task)) }

func (h *oldestFirst) Pop() any {
	last := len(*h) - 1
	t := (*h)[last]
	(*h)[last], *h = nil, (*h)[:last]

	return t
}
