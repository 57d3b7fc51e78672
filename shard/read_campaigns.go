package shard

import (
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Campaign returns a campaign's state as applied on this replica.
func (s *Shard) Campaign(ordinal uint32) (tables.CampaignInfo, bool) {
	defer s.tables.ViewShared().Close()

	info, exists := s.tables.Campaigns.Info(ordinal)
	if !exists {
		return info, false
	}

	reserved := func(m journal.Measure) int64 { return s.tables.Reservations.Meter(journal.CampaignMeter(ordinal, m)) }
	info.ReservedUses, info.ReservedApplied, info.ReservedCredits = reserved(journal.MeasureUses), reserved(journal.MeasureDiscount), reserved(journal.MeasureCredits)

	return info, true
}

// Fence returns the catalog index below which evaluations for a project and campaign (0 for none)
// are stale.
func (s *Shard) Fence(project, campaign uint32) uint64 {
	defer s.tables.ViewShared().Close()
	return s.tables.Campaigns.Fence(project, campaign)
}

// SoftFence returns the catalog index below which a project's evaluations are stale, unless they
// have Header.AfterBarrier.
func (s *Shard) SoftFence(project uint32) uint64 {
	defer s.tables.ViewShared().Close()
	return max(s.tables.Campaigns.ProjectFence(project), s.tables.Campaigns.SoftFence(project))
}

// JobInfo is the progress of a job.
type JobInfo struct {
	Chunk           uint32 // highest applied
	Created, Failed uint64
}

// Job reads a job's progress.
func (s *Shard) Job(id uint64) (JobInfo, bool) {
	defer s.tables.ViewShared().Close()

	job, isTracked := s.tables.Jobs.Get(id)

	return JobInfo{Chunk: job.Chunk, Created: job.Created, Failed: job.Failed}, isTracked
}
