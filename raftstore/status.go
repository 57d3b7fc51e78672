package raftstore

import (
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/hashicorp/raft"
)

// HostStatus is what an operator sees of a host.
type HostStatus struct {
	NodeID    string
	ClusterID string
	Failed    bool // a fail-stop whose exit returned
	WALBytes  uint64
	DiskBytes uint64 // of the log Pebble
	Groups    []GroupStatus
}

// GroupStatus is what an operator sees of a group.
type GroupStatus struct {
	ID    uint32
	Name  string
	State string // Leader, Follower, Candidate, Shutdown
	Ready bool   // it leads, and has applied an entry of its term
	// Serves tells that requests for the group can be answered here: it leads, or follows a leader
	// closely. A node that was away does not serve until it has caught up.
	Serves bool
	Leader string // a node's id, as far as this one knows; empty if it knows none
	// Age is how old what the replica holds may be, where that is known: see Group.Age.
	Age         time.Duration
	AgeKnown    bool
	Members     []MemberStatus
	Term        uint64
	FirstIndex  uint64
	LastIndex   uint64
	CommitIndex uint64
	Applied     uint64
	LastStamp   int64
	// Leapt is how far replicated time went on when the present term began, ms: how
	// long nobody led, or how far the clock of the new leader is ahead.
	Leapt         int64
	ActiveVersion uint32
	QueueCommands int
	QueueBytes    int
	LogBytes      int64 // applied since the newest snapshot
	Snapshots     []SnapshotInfo
	Spare         SnapshotInfo // no longer kept, its file is for the next snapshot to write over; none without bytes

	// Deprecated: Use Snapshots.
	Images []SnapshotInfo
}

// Status of the host and its open groups, in the order of their ids.
func (h *Host) Status() HostStatus {
	var m *pebble.Metrics = h.db.Metrics()
	s := HostStatus{
		NodeID: h.identity.NodeID, ClusterID: h.identity.ClusterID, Failed: h.failStop.failed.Load(),
		WALBytes: m.WAL.Size, DiskBytes: m.DiskSpaceUsage(),
	}
	for _, g := range h.members() {
		if g.status != nil {
			s.Groups = append(s.Groups, g.status())
		}
	}
	return s
}

// servedAgeMax: a follower that is further behind makes its clients wait longer than another node
// would, and one that has heard nothing for so long is cut off.
const servedAgeMax = 5 * time.Second

// Status of the group.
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
	s.Images = s.Snapshots
	return s
}
