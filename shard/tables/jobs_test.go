package tables

import "testing"

func TestJobsEvictOnlyForANewJob(t *testing.T) {
	s := newSet(t)
	for id := range uint64(JobsMax) {
		s.Jobs.Put(Job{ID: id + 1})
	}

	s.Jobs.Put(Job{ID: 2, Chunk: 7})
	equal(t, "room while the oldest is active", s.Jobs.HasRoom(1), false)
	equal(t, "room afterward", s.Jobs.HasRoom(2), true)

	s.Jobs.Put(Job{ID: JobsMax + 1})

	for _, s := range andRestored(t, s) {
		_, hasOldest := s.Jobs.Get(1)
		second, _ := s.Jobs.Get(2)

		equal(t, "has the oldest", hasOldest, false)
		equal(t, "chunk of the second", second.Chunk, 7)
	}
}
