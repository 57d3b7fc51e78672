package views

import (
	"sync/atomic"

	"github.com/cockroachdb/pebble/v2"

	"github.com/scrip-engine/scrip/internal/storage/pace"
)

// urgentFlushes is halfway between the start of a compaction of L0 and a stall of the store.
const urgentFlushes = (mergeFlushes/2 + stopFlushes) / 2

// compactionPace paces the compactions of one store while the node is busy, as long as they keep up.
type compactionPace struct {
	sources []Source

	flushes atomic.Int64 // and ingested tables, that no compaction has merged yet
	merging atomic.Int64 // of those, the ones that the running compaction merges
}

// newCondition returns the condition under which compactions rest.
func (c *compactionPace) newCondition() func() bool {
	load := pace.NewLoad(c.records)

	return func() bool { return c.keepsUp() && load.IsBusy() }
}

func (c *compactionPace) keepsUp() bool { return c.flushes.Load() < urgentFlushes }

func (c *compactionPace) records() (total uint64) {
	for _, source := range c.sources {
		total += source.LastSeq()
	}

	return total
}

// listener counts the flushes. Pebble's own metrics need its lock, which a compaction must not take.
func (c *compactionPace) listener() pebble.EventListener {
	return pebble.EventListener{
		FlushEnd:      func(pebble.FlushInfo) { c.flushes.Add(1) },
		TableIngested: func(pebble.TableIngestInfo) { c.flushes.Add(1) },

		CompactionBegin: func(info pebble.CompactionInfo) {
			if len(info.Input) > 0 && info.Input[0].Level == 0 {
				c.merging.Store(c.flushes.Load())
			}
		},
		CompactionEnd: func(pebble.CompactionInfo) { c.flushes.Add(-c.merging.Swap(0)) },
	}
}
