package tables

import (
	"cmp"
	"slices"
)

// Jobs tracks the progress of imports. It is shared state.
type Jobs struct {
	locks *locks
	rows  []Job // by ascending ID
}

// Job is the progress of one import.
type Job struct {
	ID              uint64
	Chunk           uint32 // highest applied
	Created, Failed uint64
	Last            uint64 // journal sequence of the newest chunk
}

func (t *Jobs) open(locks *locks) { t.locks = locks }

func (t *Jobs) search(id uint64) (at int, found bool) {
	return slices.BinarySearchFunc(t.rows, id, func(job Job, id uint64) int { return cmp.Compare(job.ID, id) })
}

// Get returns a job and whether it is tracked. An unknown job has no progress.
func (t *Jobs) Get(id uint64) (Job, bool) {
	if at, found := t.search(id); found {
		return t.rows[at], true
	}

	return Job{ID: id}, false
}

// HasRoom reports whether another job can be tracked. Only finished jobs are evicted, because
// evicting an active one could apply its chunks twice.
func (t *Jobs) HasRoom(oldestActive uint64) bool {
	return len(t.rows) < JobsMax || t.rows[0].ID < oldestActive
}

// Put stores a job. A new one evicts the oldest from a full table; see HasRoom.
func (t *Jobs) Put(job Job) {
	t.locks.holdShared()

	if _, isTracked := t.search(job.ID); !isTracked && len(t.rows) == JobsMax {
		t.rows = t.rows[1:]
	}

	t.upsert(job)
}

func (t *Jobs) upsert(job Job) {
	if at, found := t.search(job.ID); found {
		t.rows[at] = job
	} else {
		t.rows = slices.Insert(t.rows, at, job)
	}
}

// capturedJobs is a copy of Jobs for a snapshot.
type capturedJobs []Job

func (t *Jobs) capture() capturedJobs { return slices.Clone(t.rows) }

func (c capturedJobs) write(w *snapshotWriter) {
	w.u32(uint32(len(c)))

	for _, job := range c {
		w.u64(job.ID)
		w.u32(job.Chunk)
		w.u64(job.Created)
		w.u64(job.Failed)
		w.u64(job.Last)
	}
}

func (t *Jobs) read(r *snapshotReader) {
	n := r.u32()
	if n > JobsMax {
		r.fail("jobs")
		return
	}

	for i := range n {
		job := Job{ID: r.u64(), Chunk: r.u32(), Created: r.u64(), Failed: r.u64(), Last: r.u64()}
		if i > 0 && t.rows[i-1].ID >= job.ID {
			r.fail("order of jobs")
			return
		}

		t.rows = append(t.rows, job)
	}
}
