package raftstore

import (
	"sync/atomic"

	"github.com/hashicorp/raft"
)

// heartbeats lets a follower acknowledge heartbeats while raft's main loop is writing entries. A
// heartbeat queued behind a slow write could make a healthy leader step down.
//
// During the write the loop can neither vote nor change terms, so a heartbeat from the same leader
// and term carries no new information. Safety does not depend on the response, because reads probe
// terms directly (readindex.go).
type heartbeats struct {
	accepted leaderTerm                 // source of the last accepted append; used only by deliver
	writing  atomic.Pointer[leaderTerm] // source of the append in progress, if equal to accepted
}

type leaderTerm struct {
	node string
	term uint64
}

// begin marks an append as in progress. The caller must call end with raft's response.
func (h *heartbeats) begin(from string, q *raft.AppendEntriesRequest) {
	if by := (leaderTerm{from, q.Term}); len(q.Entries) > 0 && h.accepted == by {
		h.writing.Store(&by)
	}
}

func (h *heartbeats) end(from string, response any) {
	h.writing.Store(nil)
	if a, ok := response.(*raft.AppendEntriesResponse); ok && a.Success {
		h.accepted = leaderTerm{from, a.Term}
	}
}

const heartbeatBytesMax = 64

// tryFastHeartbeat responds to a heartbeat that would wait behind a write, and reports whether it did.
func (t *peerTransport) tryFastHeartbeat(in inbound) bool {
	by := t.heartbeats.writing.Load()
	if by == nil || in.from != by.node || in.frame.Kind != rpcAppend || len(in.frame.Body) > heartbeatBytesMax {
		return false
	}
	q, err := decodeRequest(in.frame.Kind, in.from, in.frame.Body)
	if err != nil {
		return false
	}
	a, ok := q.(*raft.AppendEntriesRequest)
	if _, now := t.currentLeader(); !ok || !isHeartbeat(a) || a.Term != by.term || now != by.term {
		return false
	}
	in.reply(encodeResponse(&raft.AppendEntriesResponse{Term: by.term, Success: true}), nil)
	return true
}

func isHeartbeat(q *raft.AppendEntriesRequest) bool {
	return q.PrevLogEntry == 0 && len(q.Entries) == 0
}
