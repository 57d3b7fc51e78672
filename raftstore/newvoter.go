package raftstore

import (
	"slices"

	"github.com/hashicorp/raft"
)

// raft denies its vote to a candidate that is not a voter in the local configuration. A node that has
// missed a promotion would therefore never vote for the promoted node, and with a shorter log could not
// win itself: two of three nodes would run without a leader.
//
// Elections are safe without that check (Ongaro's dissertation, 4.1). It only keeps former members from
// disrupting the group, and their logs end before the entry that removed them.

// voterIDOf returns the ID under which raft should check a candidate's membership. raft records the
// vote by the request's address, which stays the candidate's.
func (g *Group[R]) voterIDOf(candidate raft.ServerID, lastLogIndex uint64) raft.ServerID {
	voters, isVoter := g.reads.view.others()
	if isVoter {
		voters = append(voters, raft.ServerID(g.host.NodeID()))
	}

	mayHaveNewerMembers := lastLogIndex > g.Members().Index
	if !mayHaveNewerMembers || len(voters) == 0 || slices.Contains(voters, candidate) {
		return candidate
	}

	return voters[0]
}
