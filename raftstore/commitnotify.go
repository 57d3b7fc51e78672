package raftstore

import (
	"sync"

	"github.com/hashicorp/raft"
)

// commitNotifier advances a follower's commit index early. raft sends it only with the next entries or
// after up to twice CommitTimeout, which would add 50 ms to forwarded commands and reads.
//
// It turns commit indexes from other leader responses into empty AppendEntries requests that the
// leader could have sent itself.
type commitNotifier struct {
	wake chan struct{} // signals a new commit index
	// behind reports whether an entry is in the local log but not known to be committed.
	behind func(index uint64) bool

	mu     sync.Mutex // guards the fields below
	leader string
	term   uint64 // of the leader, and of the entry at index
	index  uint64
}

// observe records an entry that the leader committed in its own term.
func (l *commitNotifier) observe(leader string, term, index uint64) {
	l.mu.Lock()
	newer := term > l.term || term == l.term && index > l.index
	if newer {
		l.leader, l.term, l.index = leader, term, index
	}
	l.mu.Unlock()
	if !newer {
		return
	}
	select {
	case l.wake <- struct{}{}:
	default:
	}
}

// request returns the request to give raft, or nil if it would have no effect.
func (l *commitNotifier) request() *raft.AppendEntriesRequest {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.behind(l.index) {
		return nil
	}
	return &raft.AppendEntriesRequest{
		RPCHeader: raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte(l.leader), Addr: []byte(l.leader)},
		Term:      l.term, PrevLogEntry: l.index, PrevLogTerm: l.term, LeaderCommitIndex: l.index,
	}
}

// raise updates a leader's request with commits observed since it was sent.
func (l *commitNotifier) raise(q *raft.AppendEntriesRequest) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if q.Term == l.term {
		q.LeaderCommitIndex = max(q.LeaderCommitIndex, min(l.index, q.PrevLogEntry+uint64(len(q.Entries))))
	}
}
