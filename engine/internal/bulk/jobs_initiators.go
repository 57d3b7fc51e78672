package bulk

import (
	"sync"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
)

// initiators caches the initiator of each active job.
type initiators struct {
	mu    sync.Mutex
	byJob map[uint32]uint32 // guarded by mu; keyed by job ordinal
}

func systemCall(project uint32) core.Call {
	c := core.SystemCall(project)
	core.CallerState(&c.Caller).Disk = core.DiskLeaveHeadroom
	return c
}

// callOf returns a call attributed to the job's initiator. A canceled job may finish in-flight
// writes on a full disk, because that frees space.
func (j *jobRunner) callOf(project, job uint32) core.Call {
	c := systemCall(project)
	if other := j.Job(job); other != nil && other.Cancelled != 0 {
		core.CallerState(&c.Caller).Disk = core.DiskAllowFull
	}
	s := &j.initiators
	s.mu.Lock()
	defer s.mu.Unlock()
	by, known := s.byJob[job]
	if !known {
		if by = domain.JobCreator(j.e.core.Catalog.View(), job); s.byJob == nil || len(s.byJob) >= catalog.JobsActiveMax {
			s.byJob = map[uint32]uint32{}
		}
		s.byJob[job] = by
	}
	if by != 0 {
		core.CallerState(&c.Caller).Actor = by
	}
	return c
}
