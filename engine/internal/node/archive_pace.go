package node

import (
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/storage/pace"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Archiving starts when the records take half of their room in memory, and writes wait for it from three
// quarters on. While the node is busy it uses most of that margin, instead of a whole core (docs/adr/0093).

// pacedBytesMax returns the size of the records in memory by which archiving must have finished.
func pacedBytesMax(p tables.Pressure) int64 { return p.Room / 16 * 11 }

// recordsShare is the part of a segment's work that its records take. Its indexes take the rest.
const recordsShare = 0.6

// segmentSchedule compares the writing of a segment with the growth of the records in memory.
type segmentSchedule struct {
	first, last uint64 // the segment's records
	current     uint64 // the one that is being written
	startBytes  int64  // of the records in memory
}

func newSegmentSchedule(g *core.ShardGroup, last uint64) *segmentSchedule {
	first := g.History.Durable() + 1

	return &segmentSchedule{first: first, last: last, current: first, startBytes: g.State.Pressure().Records}
}

// isAhead reports whether a larger part of the work is done than of the margin is used.
func (s *segmentSchedule) isAhead(p tables.Pressure) bool {
	margin := pacedBytesMax(p) - s.startBytes
	if margin <= 0 {
		return false
	}

	used := float64(p.Records-s.startBytes) / float64(margin)

	if writesIndexes := s.current == s.last; writesIndexes {
		return used < 1
	}

	return used <= recordsShare*float64(s.current-s.first)/float64(s.last-s.first)
}

func newSegmentPacer(share *pace.Share, g *core.ShardGroup, schedule *segmentSchedule) *pace.Pacer {
	load := pace.NewLoad(g.State.LastSeq)

	return share.NewPacer(func() bool {
		isAwaited := g.Evicted() >= schedule.first // readers cannot find those records until it is written

		return !isAwaited && schedule.isAhead(g.State.Pressure()) && load.IsBusy()
	})
}

// newEvictionPacer paces the commands that drop archived records from memory.
func newEvictionPacer(share *pace.Share, g *core.ShardGroup) *pace.Pacer {
	load := pace.NewLoad(g.State.LastSeq)

	return share.NewPacer(func() bool {
		p := g.State.Pressure()

		return p.Records < pacedBytesMax(p) && load.IsBusy()
	})
}

// pacedSnapshotMax bounds the time for which a snapshot rests, because the log grows until it is written.
const pacedSnapshotMax = 10 * time.Second

// newSnapshotPacer paces the writing of a snapshot, unless it keeps many archived records in memory.
func newSnapshotPacer(share *pace.Share, g *core.ShardGroup) *pace.Pacer {
	load, began := pace.NewLoad(g.State.LastSeq), time.Now()

	return share.NewPacer(func() bool {
		p := g.State.Pressure()
		isUrgent := p.Unfreed > p.Budget/4 || time.Since(began) > pacedSnapshotMax

		return !isUrgent && load.IsBusy()
	})
}
