package raftstore

import (
	"errors"
	"io"

	"github.com/hashicorp/raft"
)

// standaloneTransport is the raft.Transport of a standalone node. Its address is the node ID, so the
// configuration stays valid in a cluster.
//
// SetHeartbeatHandler must be a no-op in every transport: the fast path races with raft's main loop
// and can give an old leader's entry the new term (raft #695). Pipelining is also disabled (raft
// #612).
type standaloneTransport struct {
	id       raft.ServerAddress
	consumer chan raft.RPC // never fed
}

var (
	_ raft.Transport   = (*standaloneTransport)(nil)
	_ raft.WithPreVote = (*standaloneTransport)(nil)
)

var errNoPeers = errors.New("this node has no connections to other nodes")

func newStandaloneTransport(nodeID string) *standaloneTransport {
	return &standaloneTransport{id: raft.ServerAddress(nodeID), consumer: make(chan raft.RPC)}
}

func (t *standaloneTransport) Consumer() <-chan raft.RPC          { return t.consumer }
func (t *standaloneTransport) LocalAddr() raft.ServerAddress      { return t.id }
func (t *standaloneTransport) SetHeartbeatHandler(func(raft.RPC)) {}

func (t *standaloneTransport) AppendEntriesPipeline(raft.ServerID, raft.ServerAddress) (raft.AppendPipeline, error) {
	return nil, raft.ErrPipelineReplicationNotSupported
}

func (t *standaloneTransport) AppendEntries(raft.ServerID, raft.ServerAddress, *raft.AppendEntriesRequest, *raft.AppendEntriesResponse) error {
	return errNoPeers
}

func (t *standaloneTransport) RequestVote(raft.ServerID, raft.ServerAddress, *raft.RequestVoteRequest, *raft.RequestVoteResponse) error {
	return errNoPeers
}

func (t *standaloneTransport) RequestPreVote(raft.ServerID, raft.ServerAddress, *raft.RequestPreVoteRequest, *raft.RequestPreVoteResponse) error {
	return errNoPeers
}

func (t *standaloneTransport) InstallSnapshot(raft.ServerID, raft.ServerAddress, *raft.InstallSnapshotRequest, *raft.InstallSnapshotResponse, io.Reader) error {
	return errNoPeers
}

func (t *standaloneTransport) TimeoutNow(raft.ServerID, raft.ServerAddress, *raft.TimeoutNowRequest, *raft.TimeoutNowResponse) error {
	return errNoPeers
}

func (t *standaloneTransport) EncodePeer(_ raft.ServerID, a raft.ServerAddress) []byte {
	return []byte(a)
}
func (t *standaloneTransport) DecodePeer(b []byte) raft.ServerAddress { return raft.ServerAddress(b) }
