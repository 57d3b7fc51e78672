package raftstore

import (
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// contacts is the leader's record of each member's last response time and match index.
type contacts struct {
	opened time.Time

	mu     sync.Mutex // guards of
	byNode map[raft.ServerID]contact
}

type contact struct {
	at         time.Time
	matchIndex uint64
}

func newContacts() *contacts {
	return &contacts{opened: time.Now(), byNode: map[raft.ServerID]contact{}}
}

// recordAppend records an append response. A rejection also counts as contact.
func (c *contacts) recordAppend(node raft.ServerID, q *raft.AppendEntriesRequest, a *raft.AppendEntriesResponse) {
	c.mu.Lock()
	defer c.mu.Unlock()
	now := contact{time.Now(), c.byNode[node].matchIndex}
	switch {
	case q.PrevLogEntry == 0 && len(q.Entries) == 0: // heartbeat: no log information
	case a.Success:
		now.matchIndex = q.PrevLogEntry + uint64(len(q.Entries))
	default:
		now.matchIndex = min(a.LastLog, q.PrevLogEntry)
	}
	c.byNode[node] = now
}

// recordVote records a vote response.
func (c *contacts) recordVote(node raft.ServerID) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.byNode[node] = contact{time.Now(), c.byNode[node].matchIndex}
}

// lookup returns the time since a member's last response, and its match index.
func (c *contacts) lookup(node raft.ServerID, now time.Time) (silent time.Duration, matchIndex uint64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	last, ok := c.byNode[node]
	if !ok {
		last.at = c.opened
	}
	return max(0, now.Sub(last.at)), last.matchIndex
}

// majorityAt returns when a majority of voters, including self, last responded, or zero if never.
func (c *contacts) majorityAt(self string, members []Member) time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	var at []time.Time
	for _, m := range members {
		switch {
		case !m.Voter:
		case m.Node == self:
			at = append(at, time.Now())
		default:
			at = append(at, c.byNode[raft.ServerID(m.Node)].at)
		}
	}
	if len(at) == 0 {
		return time.Time{}
	}
	slices.SortFunc(at, time.Time.Compare)
	return at[(len(at)-1)/2]
}

// silentMax is the silence after which a member counts as unavailable. It outlasts several
// heartbeats and a brief disk stall.
const silentMax = 3 * time.Second

// MemberStatus reports a member's replication health.
type MemberStatus struct {
	Member
	// Silent is the time since the last response, and Behind the number of unconfirmed entries.
	// Both are 0 except on the leader.
	Silent time.Duration
	Behind uint64
}

// SpareVoters returns how many more voters can fail without losing quorum, as seen by the leader.
// It is negative once quorum is lost.
func (s *GroupStatus) SpareVoters() int {
	voters, response := 0, 0
	for _, m := range s.Members {
		if m.Voter {
			voters++
			if m.Silent < silentMax {
				response++
			}
		}
	}
	return response - (voters/2 + 1)
}

// memberStatus describes the members relative to last, the local log's last index.
func (g *Group[R]) memberStatus(leads bool, last uint64) (all []MemberStatus) {
	now := time.Now()
	for _, m := range g.Members().All {
		s := MemberStatus{Member: m}
		if leads && g.transport != nil && m.Node != g.host.NodeID() {
			var matchIndex uint64
			s.Silent, matchIndex = g.transport.contacts.lookup(raft.ServerID(m.Node), now)
			s.Behind = last - min(last, matchIndex)
		}
		all = append(all, s)
	}
	return all
}
