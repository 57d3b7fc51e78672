package raftstore

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"github.com/scrip-engine/scrip/raftstore/network"
)

// peerTransport implements raft.Transport for a clustered group. Like standaloneTransport, it disables
// raft's heartbeat fast path and pipelining.
//
// One goroutine passes requests from inbox to raft in order. It skips expired ones, so that after a
// slow write a follower does not process requests the leader has already resent.
type peerTransport struct {
	peers    *peers
	group    uint32
	name     string // of the group
	consumer chan raft.RPC
	inbox    chan inbound
	stop     chan struct{}
	stopOnce sync.Once
	loops    sync.WaitGroup

	// raftMu is held while raft handles a peer's request, so that checks made before an install
	// remain valid.
	raftMu sync.Mutex

	contacts         *contacts
	fresh            freshness
	applied          *atomic.Uint64
	commits          commitNotifier
	backoff          *backoff
	beats            pendingHeartbeats
	heartbeats       heartbeats
	currentLeader    func() (leader string, term uint64)
	onStaleCandidate func(candidate, leader string, term uint64)
	preVotes         preVoteArbiter
	dropSilentLeader func(candidate string)
	replicatesTo     func(id raft.ServerID, term uint64) bool
	voterIDOf        func(candidate raft.ServerID, lastLogIndex uint64) raft.ServerID
}

// inboxMax is ample: each current or stale leader has about two requests in flight.
const inboxMax = 64

var (
	_ raft.Transport   = (*peerTransport)(nil)
	_ raft.WithPreVote = (*peerTransport)(nil)
)

func newPeerTransport(p *peers, group uint32, applied *atomic.Uint64) *peerTransport {
	t := &peerTransport{
		peers: p, group: group, consumer: make(chan raft.RPC), inbox: make(chan inbound, inboxMax), stop: make(chan struct{}),
		contacts: newContacts(), applied: applied, backoff: new(backoff),
	}
	t.commits.wake = make(chan struct{}, 1)
	t.loops.Go(t.deliver)
	return t
}

// shut cancels all calls so that raft's goroutines can exit.
func (t *peerTransport) shut() {
	t.stopOnce.Do(func() { close(t.stop) })
	t.loops.Wait()
}

func (t *peerTransport) Consumer() <-chan raft.RPC          { return t.consumer }
func (t *peerTransport) LocalAddr() raft.ServerAddress      { return raft.ServerAddress(t.peers.self) }
func (t *peerTransport) SetHeartbeatHandler(func(raft.RPC)) {}

func (t *peerTransport) AppendEntriesPipeline(raft.ServerID, raft.ServerAddress) (raft.AppendPipeline, error) {
	return nil, raft.ErrPipelineReplicationNotSupported
}

func (t *peerTransport) EncodePeer(_ raft.ServerID, a raft.ServerAddress) []byte { return []byte(a) }
func (t *peerTransport) DecodePeer(b []byte) raft.ServerAddress                  { return raft.ServerAddress(b) }

func (t *peerTransport) roundTrip(node raft.ServerID, kind uint8, body []byte, response any) error {
	f := network.Frame{Kind: kind, Group: t.group, Body: body}
	if by := t.backoff.multiplier(); by > 1 {
		f.Patience = by * (t.peers.rpcTimeout + time.Duration(len(body)/bytesPerMilli)*time.Millisecond)
	}
	sentAt := time.Now()
	got, err := t.peers.roundTrip(t.stop, string(node), f)
	if err != nil {
		return err
	}
	t.backoff.recordResponse(node, time.Since(sentAt))
	return decodeResponse(got, response)
}

func (t *peerTransport) AppendEntries(id raft.ServerID, _ raft.ServerAddress, q *raft.AppendEntriesRequest, a *raft.AppendEntriesResponse) error {
	if t.backoff.multiplier() > 1 && isHeartbeat(q) {
		return t.beat(id, q, a)
	}
	if err := t.roundTrip(id, rpcAppend, encodeAppend(q), a); err != nil {
		if !isHeartbeat(q) {
			t.awaitPeer(id, q.Term)
		}

		return err
	}
	t.contacts.recordAppend(id, q, a)
	return nil
}

func (t *peerTransport) RequestVote(id raft.ServerID, _ raft.ServerAddress, q *raft.RequestVoteRequest, a *raft.RequestVoteResponse) error {
	err := t.roundTrip(id, rpcVote, encodeVote(q.Term, q.LastLogIndex, q.LastLogTerm, q.LeadershipTransfer), a)
	if err == nil {
		t.contacts.recordVote(id)
	}
	return err
}

func (t *peerTransport) RequestPreVote(id raft.ServerID, _ raft.ServerAddress, q *raft.RequestPreVoteRequest, a *raft.RequestPreVoteResponse) error {
	if !t.preVotes.mayCampaign(q, t.backoff.electionTime()) {
		*a = raft.RequestPreVoteResponse{Term: q.Term}
		return nil
	}
	return t.roundTrip(id, rpcPreVote, encodeVote(q.Term, q.LastLogIndex, q.LastLogTerm, false), a)
}

func (t *peerTransport) TimeoutNow(id raft.ServerID, _ raft.ServerAddress, _ *raft.TimeoutNowRequest, a *raft.TimeoutNowResponse) error {
	return t.roundTrip(id, rpcTimeoutNow, nil, a)
}

func (t *peerTransport) InstallSnapshot(id raft.ServerID, _ raft.ServerAddress, q *raft.InstallSnapshotRequest, a *raft.InstallSnapshotResponse, body io.Reader) error {
	err := t.sendSnapshot(id, q, a, body)
	if err == nil {
		return nil
	}

	// An open snapshot would retain disk space for the whole outage. raft's second Close is harmless.
	if snapshot, ok := body.(io.Closer); ok {
		err = errors.Join(err, snapshot.Close())
	}

	t.awaitPeer(id, q.Term)

	return err
}

func (t *peerTransport) sendSnapshot(id raft.ServerID, q *raft.InstallSnapshotRequest, a *raft.InstallSnapshotResponse, body io.Reader) error {
	if err := t.peers.failStop.err(); err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	ended := make(chan struct{})
	defer close(ended)
	go func() {
		select {
		case <-t.stop:
			cancel()
		case <-ended:
		}
	}()
	from, err := t.skipReceived(string(id), q, body)
	if err != nil {
		return err
	}
	o, done := t.peers.copies.begin(Copying{Node: string(id), What: "a snapshot of " + t.name, Sent: from, Bytes: q.Size})
	defer done()
	f, err := t.peers.net.Stream(ctx, string(id), network.Frame{Kind: rpcInstall, Group: t.group, Body: encodeInstall(q, from)},
		&throttledReader{ctx, t.peers.copies, o, body})
	if err != nil {
		return err
	}
	got, err := responseBody(f)
	if err != nil {
		return err
	}
	return decodeResponse(got, a)
}

func (t *peerTransport) receive(in inbound) {
	if t.tryFastHeartbeat(in) {
		return
	}
	select {
	case t.inbox <- in:
	default:
		in.reply(nil, errors.New("too many pending requests"))
	}
}

func (t *peerTransport) deliver() {
	for {
		select {
		case <-t.stop:
			return
		case <-t.commits.wake:
			if q := t.commits.request(); q != nil {
				t.raftMu.Lock()
				// the next append repeats the commit index
				_, _ = t.toRaft(raft.RPC{Command: q}, time.Now().Add(t.peers.rpcTimeout))
				t.raftMu.Unlock()
			}
		case in := <-t.inbox:
			q, err := decodeRequest(in.frame.Kind, in.from, in.frame.Body)
			if err != nil {
				in.reply(nil, err)
				continue
			}
			if a, ok := q.(*raft.AppendEntriesRequest); ok {
				t.commits.raise(a)
			}
			a, err := t.handle(in, q)
			t.observeAppend(in, a)
			// even a late response shows that this node is only slow
			if !errors.Is(err, ErrClosed) {
				in.reply(encodeResponse(a), err)
			}
		}
	}
}

func (t *peerTransport) handle(in inbound, q any) (any, error) {
	t.raftMu.Lock()
	defer t.raftMu.Unlock()
	if entries, ok := q.(*raft.AppendEntriesRequest); ok {
		t.heartbeats.begin(in.from, entries)
		a, err := t.toRaft(raft.RPC{Command: q}, in.deadline)
		t.heartbeats.end(in.from, a)
		return a, err
	}
	if pre, ok := q.(*raft.RequestPreVoteRequest); ok {
		pre.ID = []byte(t.voterIDOf(raft.ServerID(in.from), pre.LastLogIndex))
		return t.preVote(in, pre)
	}
	vote, ok := q.(*raft.RequestVoteRequest)
	if !ok {
		return t.toRaft(raft.RPC{Command: q}, in.deadline)
	}
	vote.ID = []byte(t.voterIDOf(raft.ServerID(in.from), vote.LastLogIndex))
	leader, term := t.currentLeader()
	a, err := t.toRaft(raft.RPC{Command: q}, in.deadline)
	// In a new term, a vote is denied only if the candidate's log is behind.
	if v, ok := a.(*raft.RequestVoteResponse); ok && !v.Granted && term < vote.Term && v.Term == vote.Term {
		t.onStaleCandidate(in.from, leader, vote.Term)
	}
	return a, err
}

// observeAppend updates freshness from an accepted append.
func (t *peerTransport) observeAppend(in inbound, response any) {
	a, ok := response.(*raft.AppendEntriesResponse)
	if !ok || !a.Success {
		return
	}
	if commit := committedAtLeader(in.frame.Body); commit > 0 {
		t.fresh.observeCommit(commit, t.applied.Load(), in.deadline.Add(-in.frame.Patience))
	}
}

// toRaft passes a request to raft's main loop and waits for the response. The deadline applies only
// until raft accepts it.
func (t *peerTransport) toRaft(q raft.RPC, until time.Time) (any, error) {
	response := make(chan raft.RPCResponse, 1)
	q.RespChan = response
	left := time.Until(until)
	if left <= 0 {
		return nil, errRPCTimeout
	}
	timer := time.NewTimer(left)
	defer timer.Stop()
	select {
	case t.consumer <- q:
	case <-timer.C:
		return nil, errRPCTimeout
	case <-t.stop:
		return nil, ErrClosed
	}
	select {
	case a := <-response:
		return a.Response, a.Error
	case <-t.stop:
		return nil, ErrClosed
	}
}

// elect starts an election immediately. That is always safe, because Raft's safety does not depend
// on timing.
func (t *peerTransport) elect() error {
	head := raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte(t.peers.self), Addr: []byte(t.peers.self)}
	_, err := t.toRaft(raft.RPC{Command: &raft.TimeoutNowRequest{RPCHeader: head}}, time.Now().Add(t.peers.rpcTimeout))
	return err
}

// load makes raft install an already received snapshot. The caller must hold peerTransport.raftMu.
func (t *peerTransport) load(q *raft.InstallSnapshotRequest) (*raft.InstallSnapshotResponse, error) {
	q.Size = 1 // raft wants a body: see receivedSnapshot
	a, err := t.toRaft(raft.RPC{Command: q, Reader: strings.NewReader("-")}, time.Now().Add(t.peers.rpcTimeout))
	if err != nil {
		return nil, err
	}
	response, ok := a.(*raft.InstallSnapshotResponse)
	if !ok {
		return nil, fmt.Errorf("unexpected raft response to a snapshot install: %T", a)
	}
	return response, nil
}
