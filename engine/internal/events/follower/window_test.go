package follower

import "testing"

func addTask(w *window, cards ...uint32) *task {
	t := new(task)
	for _, card := range cards {
		t.keys = append(t.keys, CardKey(0, card))
	}
	w.add(t)

	return t
}

// attemptAll settles tasks until none is ready, and returns their number.
func attemptAll(w *window, settle func(*task)) (attempts int) {
	for ; len(w.ready) > 0; attempts++ {
		settle(w.take())
	}

	return attempts
}

func TestTaskSyncsAfterAFinishedOneWithItsKey(t *testing.T) {
	t.Parallel()

	w := newWindow()
	addTask(w, 1, 2)
	attemptAll(w, w.finish)

	if !addTask(w, 1).needsSync {
		t.Error("a task does not wait for the effects of the previous one")
	}

	w.markSynced()

	if addTask(w, 2).needsSync {
		t.Error("a task waits for effects that are readable")
	}
}

func TestManyFailuresBackOffAndRecoverTogether(t *testing.T) {
	t.Parallel()

	const tasks, ticks = 1000, 1000

	w := newWindow()
	for card := range uint32(tasks) {
		addTask(w, card)
	}

	fail := func() (attempts int) {
		for range ticks {
			attempts += attemptAll(w, w.fail)
			w.tick()
		}

		return attempts
	}

	fail()
	if got, want := fail(), ticks*retriesPerTick; got > want {
		t.Errorf("attempts = %d, want at most %d", got, want)
	}

	for len(w.ready) == 0 {
		w.tick()
	}

	if got := attemptAll(w, w.finish); got != tasks {
		t.Errorf("tasks that follow the first success = %d, want %d", got, tasks)
	}
	if got := w.len() + w.failing + len(w.queues); got != 0 {
		t.Errorf("remaining entries = %d, want 0", got)
	}
}

func TestExtendedKeysWaitForEveryRunningTask(t *testing.T) {
	t.Parallel()

	w := newWindow()
	oldest, first, second := addTask(w, 1), addTask(w, 2), addTask(w, 3)
	attemptAll(w, func(*task) {})
	w.retry(oldest)

	w.extendKeys(func([]Key) []Key { return []Key{CardKey(0, 4)} })

	for _, running := range []*task{second, first} {
		if oldest.state != taskWaiting {
			t.Fatal("a task is ready beside a running one with its key")
		}

		w.finish(running)
	}

	if got := attemptAll(w, w.finish); got != 1 {
		t.Errorf("ready tasks = %d, want 1", got)
	}
}
