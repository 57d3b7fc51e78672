package follower

import (
	"context"
	"errors"
	"slices"
)

type outcome struct {
	task *task
	err  error
}

// runLanes runs each task once its blockers have finished. After a failure it starts no more, and waits
// for those in flight.
func (f *Follower) runLanes(ctx context.Context, tasks []*task) (failure error) {
	ready := slices.DeleteFunc(slices.Clone(tasks), func(t *task) bool { return t.blockers > 0 })
	outcomes := make(chan outcome, min(f.consumer.Lanes, len(tasks)))

	for running := 0; ; running-- {
		for ; failure == nil && len(ready) > 0 && running < f.consumer.Lanes; running++ {
			t := ready[0]
			ready = ready[1:]

			f.startLane(func() { outcomes <- outcome{t, f.handle(ctx, t)} })
		}

		if running == 0 {
			return failure
		}

		done := <-outcomes

		switch {
		case done.err == nil:
			f.finished[done.task.ref] = true
			ready = done.task.unblock(ready)
			tasks = f.trackOldest(tasks)
		case failure == nil, errors.Is(failure, ErrLater):
			failure = done.err
		}
	}
}

// unblock appends the tasks that waited only for t.
func (t *task) unblock(ready []*task) []*task {
	for _, next := range t.dependents {
		next.blockers--

		if next.blockers == 0 {
			ready = append(ready, next)
		}
	}

	return ready
}

// trackOldest drops the leading finished tasks, and measures the lag from the next.
func (f *Follower) trackOldest(tasks []*task) []*task {
	for len(tasks) > 0 && f.finished[tasks[0].ref] {
		tasks = tasks[1:]
	}

	if len(tasks) > 0 {
		f.dueSince.Store(tasks[0].dueSince)
	}

	return tasks
}

func (f *Follower) handle(ctx context.Context, t *task) error {
	if err := ctx.Err(); err != nil {
		return err
	}

	if t.needsSync {
		if err := f.consumer.Sync(ctx); err != nil {
			return err
		}
	}

	rec, err := Stored(f.core, t.ref)
	if err != nil {
		return err
	}

	return f.consumer.Handle(ctx, rec)
}
