package raftstore

import (
	"errors"
	"io"

	"github.com/hashicorp/raft"
)

// loneTransport is the raft.Transport of a standalone node. Its address is the node ID, so the
// configuration stays valid in a cluster.
//
// SetHeartbeatHandler must be a no-op in every transport: the fast path races with raft's main loop
// and can give an old leader's entry the new term (raft #695). Pipelining is also disabled (raft
// #612).
type loneTransport struct {
	id       raft.ServerAddress
	consumer chan raft.RPC // never fed
}

var (
	_ raft.Transport   = (*loneTransport)(nil)
	_ raft.WithPreVote = (*loneTransport)(nil)
)

var errNoPeers = errors.New("this node has no connections to other nodes")

func newLoneTransport(nodeID string) *loneTransport {
	return &loneTransport{id: raft.ServerAddress(nodeID), consumer: make(chan raft.RPC)}
}

func (t *loneTransport) Consumer() <-chan raft.RPC          { return t.consumer }
func (t *loneTransport) LocalAddr() raft.ServerAddress      { return t.id }
func (t *loneTransport) SetHeartbeatHandler(func(raft.RPC)) {}

func (t *loneTransport) AppendEntriesPipeline(raft.ServerID, raft.ServerAddress) (raft.AppendPipeline, error) {
	return nil, raft.ErrPipelineReplicationNotSupported
}

func (t *loneTransport) AppendEntries(raft.ServerID, raft.ServerAddress, *raft.AppendEntriesRequest, *raft.AppendEntriesResponse) error {
	return errNoPeers
}

func (t *loneTransport) RequestVote(raft.ServerID, raft.ServerAddress, *raft.RequestVoteRequest, *raft.RequestVoteResponse) error {
	return errNoPeers
}

func (t *loneTransport) RequestPreVote(raft.ServerID, raft.ServerAddress, *raft.RequestPreVoteRequest, *raft.RequestPreVoteResponse) error {
	return errNoPeers
}

func (t *loneTransport) InstallSnapshot(raft.ServerID, raft.ServerAddress, *raft.InstallSnapshotRequest, *raft.InstallSnapshotResponse, io.Reader) error {
	return errNoPeers
}

func (t *loneTransport) TimeoutNow(raft.ServerID, raft.ServerAddress, *raft.TimeoutNowRequest, *raft.TimeoutNowResponse) error {
	return errNoPeers
}

func (t *loneTransport) EncodePeer(_ raft.ServerID, a raft.ServerAddress) []byte { return []byte(a) }
func (t *loneTransport) DecodePeer(b []byte) raft.ServerAddress                  { return raft.ServerAddress(b) }
