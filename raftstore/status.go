package raftstore

import (
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/hashicorp/raft"
)

// HostStatus describes a host for monitoring.
type HostStatus struct {
	NodeID    string
	ClusterID string
	Failed    bool // the host has fail-stopped
	WALBytes  uint64
	DiskBytes uint64 // of the log Pebble
	Groups    []GroupStatus
}

// GroupStatus describes a group for monitoring.
type GroupStatus struct {
	ID    uint32
	Name  string
	State string // Leader, Follower, Candidate, Shutdown
	Ready bool   // it leads, and has applied an entry of its term
	// Serves is true on a ready leader or a follower that has caught up.
	Serves bool
	Leader string // node ID; empty if unknown
	// Age is the replica's staleness, if AgeKnown. See Group.Age.
	Age         time.Duration
	AgeKnown    bool
	Members     []MemberStatus
	Term        uint64
	FirstIndex  uint64
	LastIndex   uint64
	CommitIndex uint64
	Applied     uint64
	LastStamp   int64
	// Leapt is the jump in replicated time at the start of this term, in ms: the time without a
	// leader, or the new leader's clock skew.
	Leapt         int64
	ActiveVersion uint32
	QueueCommands int
	QueueBytes    int
	LogBytes      int64 // applied since the newest snapshot
	Snapshots     []SnapshotInfo
	Spare         SnapshotInfo // dropped file awaiting reuse; zero if none
}

// Status returns the status of the host and its open groups, ordered by ID.
func (h *Host) Status() HostStatus {
	var m *pebble.Metrics = h.db.Metrics()
	s := HostStatus{
		NodeID: h.identity.NodeID, ClusterID: h.identity.ClusterID, Failed: h.failStop.failed.Load(),
		WALBytes: m.WAL.Size, DiskBytes: m.DiskSpaceUsage(),
	}
	for _, g := range h.groupHandles() {
		if g.status != nil {
			s.Groups = append(s.Groups, g.status())
		}
	}
	return s
}

// servedAgeMax is the staleness beyond which a follower is partitioned, or too slow to serve
// clients.
const servedAgeMax = 5 * time.Second

// ActiveVersion returns the active log version. It is much cheaper than Status.
func (g *Group[R]) ActiveVersion() uint32 { return g.prog.version.Load() }

// Status returns the group's status.
func (g *Group[R]) Status() GroupStatus {
	first, _ := g.log.FirstIndex()
	last, _ := g.log.LastIndex()
	s := GroupStatus{
		ID: g.cfg.ID, Name: g.cfg.Name,
		State: g.raft.State().String(), Ready: g.ready.isOpen() && !g.host.failStop.failed.Load(), Term: g.raft.CurrentTerm(),
		Leader: g.Leader(), FirstIndex: first, LastIndex: last, CommitIndex: g.raft.CommitIndex(),
		Applied: g.prog.applied.Load(), LastStamp: g.prog.stamp.Load(), Leapt: g.prog.leapt.Load(), ActiveVersion: g.prog.version.Load(),
		LogBytes: g.prog.logBytes.Load(), Snapshots: g.snapshots.infos(), Spare: g.snapshots.spare.holds(),
	}
	s.Age, s.AgeKnown = g.Age()
	s.Serves = s.Ready || !g.host.failStop.failed.Load() && s.Leader != "" && s.AgeKnown && s.Age < servedAgeMax
	s.Members = g.memberStatus(s.State == raft.Leader.String(), last)
	s.QueueCommands, s.QueueBytes = g.prop.depth()
	return s
}
