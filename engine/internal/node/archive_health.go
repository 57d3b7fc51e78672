package node

import (
	"maps"
	"slices"
	"sync"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/storage/archive"
)

// archiveSegment identifies a segment of this node's archive.
type archiveSegment struct {
	shard *core.ShardGroup
	name  string
}

// info returns the segment's current description.
func (s archiveSegment) info() archive.Info {
	first, _, _ := archive.SegmentRange(s.name)
	info, _ := s.shard.History.SegmentWith(first)

	return info
}

// archiveHealth tracks the segments that need attention. It is safe for concurrent use.
type archiveHealth struct {
	changed chan struct{} // signals a new suspect or new damage
	scanNow chan struct{} // ends the pause between scans

	repairing sync.Mutex // serializes repairs and moves

	mu       sync.Mutex              // guards the maps
	suspects map[archiveSegment]bool // failed a read, and are not verified yet
	damaged  map[archiveSegment]error
}

func newArchiveHealth(reg prometheus.Registerer) *archiveHealth {
	h := &archiveHealth{
		changed:  make(chan struct{}, 1),
		scanNow:  make(chan struct{}, 1),
		suspects: map[archiveSegment]bool{},
		damaged:  map[archiveSegment]error{},
	}

	if reg != nil {
		reg.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{
			Name: "scrip_engine_archive_damaged_segments",
			Help: "Archive segments of this node that are damaged or missing, and not repaired yet.",
		}, func() float64 { return float64(len(h.damagedSegments())) }))
	}

	return h
}

// suspect requests the verification of a segment. It does not block.
func (h *archiveHealth) suspect(s archiveSegment) {
	h.mu.Lock()
	defer h.mu.Unlock()

	if h.damaged[s] == nil {
		h.suspects[s] = true
		wake(h.changed)
	}
}

func (h *archiveHealth) takeSuspects() []archiveSegment {
	h.mu.Lock()
	defer h.mu.Unlock()

	all := slices.Collect(maps.Keys(h.suspects))
	clear(h.suspects)

	return all
}

func (h *archiveHealth) markDamaged(s archiveSegment, cause error) {
	h.mu.Lock()
	defer h.mu.Unlock()

	h.damaged[s] = cause
	wake(h.changed)
}

func (h *archiveHealth) markRepaired(s archiveSegment) {
	h.mu.Lock()
	defer h.mu.Unlock()

	delete(h.damaged, s)
}

// damageOf returns the known damage of a segment, or nil.
func (h *archiveHealth) damageOf(s archiveSegment) error {
	h.mu.Lock()
	defer h.mu.Unlock()

	return h.damaged[s]
}

func (h *archiveHealth) damagedSegments() []archiveSegment {
	h.mu.Lock()
	defer h.mu.Unlock()

	return slices.Collect(maps.Keys(h.damaged))
}
