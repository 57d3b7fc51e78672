package test

import (
	"context"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/internal/dev/faultnet"
)

// simFault is a kind of fault. The nodes other than the victim must keep serving while it lasts.
type simFault struct {
	name   string
	steps  int // mean duration; short where each request to the victim has to time out
	inject func(s *simulation, victim *simNode, rng *rand.Rand) (heal func())
}

const (
	simLowDisk      = "low disk"
	simDeletedViews = "deleted views"
)

// pausesJobs reports whether the fault can fill a disk, which pauses the jobs of the whole cluster.
func (f simFault) pausesJobs() bool { return f.name == simLowDisk || f.name == simDeletedViews }

func simFaults() []simFault {
	return []simFault{
		{"kill", 14, (*simulation).kill},
		{"power loss", 14, (*simulation).cutPower},
		{"total power loss", 10, (*simulation).cutAllPower},
		{"partition", 6, (*simulation).partition},
		{"slow network", 12, (*simulation).degradeNetwork},
		{"join", 14, (*simulation).join},
		{"wipe", 14, (*simulation).wipe},
		{simLowDisk, 30, (*simulation).fillDisk},
		{"stalled views", 14, (*simulation).stallViews},
		{simDeletedViews, 20, (*simulation).deleteViews},
		{"damaged segment", 14, (*simulation).damageSegment},
	}
}

func (s *simulation) kill(victim *simNode, rng *rand.Rand) func() {
	victim.crash(rng, 100)

	return victim.start
}

func (s *simulation) cutPower(victim *simNode, rng *rand.Rand) func() {
	victim.crash(rng, rng.IntN(100))

	return victim.start
}

// cutAllPower crashes every node. The victim is the last to return.
func (s *simulation) cutAllPower(victim *simNode, rng *rand.Rand) func() {
	for _, n := range s.cluster.nodes {
		n.crash(rng, rng.IntN(100))
	}
	for _, n := range s.cluster.healthy() {
		n.start()
	}

	return victim.start
}

// partition drops what the victim sends, and in half of the cases also what it would receive.
func (s *simulation) partition(victim *simNode, rng *rand.Rand) func() {
	bothWays := rng.IntN(2) == 0

	for _, peer := range s.cluster.healthy() {
		s.network.Cut(victim.id, peer.id)
		if bothWays {
			s.network.Cut(peer.id, victim.id)
		}
	}
	s.network.Reset(victim.id)

	return func() {
		s.network.Heal()
		s.network.Reset(victim.id)
	}
}

// degradeNetwork delays, reorders and duplicates the frames between all nodes.
func (s *simulation) degradeNetwork(*simNode, *rand.Rand) func() {
	s.network.Set(faultnet.Faults{Repeat: 0.1, Delay: 3 * time.Millisecond})

	return func() { s.network.Set(faultnet.Faults{}) }
}

// join adds a node, which gets the victim's requests from the moment it opens. The victim leaves
// the cluster afterwards.
func (s *simulation) join(victim *simNode, _ *rand.Rand) func() {
	cluster := s.cluster
	cluster.nodes[slices.Index(cluster.nodes, victim)] = s.addMember()
	cluster.nodes = append(cluster.nodes, victim)

	return func() {
		cluster.nodes = cluster.healthy()
		s.removeMember(victim)
	}
}

// wipe destroys the victim's disk, so that an empty node has to replace it.
func (s *simulation) wipe(victim *simNode, _ *rand.Rand) func() {
	victim.stop()
	s.cluster.nodes[slices.Index(s.cluster.nodes, victim)] = s.replaceMember(victim)

	return func() { s.awaitDeparture(victim) }
}

// fillDisk leaves less than the watermark, which stops the archive, or less than half of it, which
// also stops the views.
func (s *simulation) fillDisk(victim *simNode, rng *rand.Rand) func() {
	levels := []uint64{simDiskLow * 3 / 4, simDiskLow / 4}
	s.setFreeSpace(victim, levels[rng.IntN(len(levels))])

	return func() { s.setFreeSpace(victim, simDiskAmple) }
}

func (s *simulation) setFreeSpace(n *simNode, bytes uint64) {
	n.disk.free.Store(bytes)
	s.processOf(n).node.Disk.Refresh()
}

// stallViews makes the victim's views lag without any other symptom, as on an overloaded machine.
func (s *simulation) stallViews(victim *simNode, _ *rand.Rand) func() {
	stalled := s.processOf(victim).domain
	stalled.MutesViews.Store(true)

	return func() {
		stalled.MutesViews.Store(false)
		stalled.Views.Notify(0)
	}
}

// unblockWorkers moves leadership away from a node with stalled views. Background workers wait for
// the leader's views, and the stall cannot end while the simulation waits for those workers.
func (s *simulation) unblockWorkers() {
	leader, err := s.cluster.leader()
	if err == nil && leader.domain.MutesViews.Load() {
		s.makeLeader(s.cluster.healthy()[0])
	}
}

// deleteViews restarts the victim without its views. So few records are indexed in an instant, so
// in half of the cases a full disk holds up the rebuild.
func (s *simulation) deleteViews(victim *simNode, rng *rand.Rand) func() {
	heldUp := rng.IntN(2) == 0

	victim.crash(rng, 100)
	s.must(victim.files.RemoveAll(victim.files.PathJoin(simDataDir, "views")))

	if heldUp {
		victim.disk.free.Store(simDiskLow / 4)
	}

	victim.start()

	// The next requests should reach the victim, unless its disk keeps it from opening.
	const startupWait = 10 * time.Second
	began := time.Now()

	s.eventually(func() error {
		if victim.process.Load() == nil && time.Since(began) < startupWait {
			return errNodeDown
		}

		return nil
	})

	return func() { s.setFreeSpace(victim, simDiskAmple) }
}

// simChore is routine work that a real cluster does too rarely for a short run. Chores also happen
// during faults.
type simChore struct {
	name string
	run  func(*simulation)
}

func simChores() []simChore {
	return []simChore{
		{"archiving", (*simulation).archiveOld},
		{"early archiving", (*simulation).archiveEarly},
		{"snapshots", (*simulation).takeSnapshots},
	}
}

func (s *simulation) archiveOld() {
	s.onLeader(s.cluster, func(ctx context.Context, p *simProcess) error {
		return p.node.ArchiveOld(ctx, p.core.Shards[0])
	})
}

func (s *simulation) archiveEarly() {
	s.onLeader(s.cluster, func(ctx context.Context, p *simProcess) error {
		g := p.core.Shards[0]

		return p.node.ArchiveEarly(ctx, g, g.State.LastSeq())
	})
}

// takeSnapshots truncates the log, so that an absent or new node needs a snapshot and the archive.
func (s *simulation) takeSnapshots() {
	for _, n := range s.cluster.healthy() {
		s.eventually(func() error {
			_, err := s.processOf(n).core.Shards[0].Log.Snapshot(s.t.Context())

			return err
		})
	}
}
