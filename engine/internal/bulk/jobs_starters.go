package bulk

import (
	"sync"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
)

// starters caches the initiator of each active job.
type starters struct {
	mu sync.Mutex
	of map[uint32]uint32 // guarded by mu; keyed by job ordinal
}

func ownCall(project uint32) core.Call {
	c := core.OwnCall(project)
	core.Proof(&c.Caller).Space = core.SpaceLeft
	return c
}

// callOf returns a call attributed to the job's initiator. A canceled job may finish in-flight
// writes on a full disk, because that frees space.
func (j *jobRunner) callOf(project, job uint32) core.Call {
	c := ownCall(project)
	if its := j.Job(job); its != nil && its.Cancelled != 0 {
		core.Proof(&c.Caller).Space = core.SpaceGiven
	}
	s := &j.starters
	s.mu.Lock()
	defer s.mu.Unlock()
	by, known := s.of[job]
	if !known {
		if by = offers.StarterOf(j.e.core.Catalog.View(), job); s.of == nil || len(s.of) >= catalog.JobsActiveMax {
			s.of = map[uint32]uint32{}
		}
		s.of[job] = by
	}
	if by != 0 {
		core.Proof(&c.Caller).By = by
	}
	return c
}
