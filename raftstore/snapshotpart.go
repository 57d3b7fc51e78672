package raftstore

import (
	"encoding/binary"
	"fmt"
	"io"
	"strings"

	"github.com/hashicorp/raft"

	"github.com/scrip-engine/scrip/raftstore/network"
)

// partSuffix marks a partially received snapshot, so that the transfer can resume even after either
// node restarts. The completed file is verified in full.

const partSuffix = ".part"

func partName(q *raft.InstallSnapshotRequest) string {
	return fmt.Sprintf("%016x-%016x-%x%s", q.LastLogIndex, q.LastLogTerm, q.Size, partSuffix)
}

// snapshotOffset implements peerGroup.
func (g *Group[R]) snapshotOffset(request []byte) ([]byte, error) {
	q, _, err := decodeInstall(request)
	if err != nil {
		return nil, err
	}
	return binary.LittleEndian.AppendUint64(nil, uint64(g.snapshots.receivedBytes(q))), nil
}

func (s *snapshotStore) receivedBytes(q *raft.InstallSnapshotRequest) int64 {
	info, err := s.fs.Stat(s.fs.PathJoin(s.dir, partName(q)))
	if err != nil {
		return 0
	}
	return min(info.Size(), q.Size)
}

// skipReceived skips the bytes that the node already has, assuming none if the query fails.
func (t *peerTransport) skipReceived(node string, q *raft.InstallSnapshotRequest, body io.Reader) (from int64, err error) {
	response, err := t.peers.roundTrip(t.stop, node, network.Frame{Kind: rpcSnapshotOffset, Group: t.group, Body: encodeInstall(q, 0)})
	if err != nil || len(response) < 8 {
		return 0, nil
	}
	from = int64(binary.LittleEndian.Uint64(response))
	if from < 0 || from > q.Size {
		return 0, nil
	}
	return io.CopyN(io.Discard, body, from)
}

// setActivePart protects a part from dropParts, or none if name is empty.
func (s *snapshotStore) setActivePart(name string) {
	s.partsMu.Lock()
	defer s.partsMu.Unlock()

	s.activePart = name
}

// dropParts removes all partial snapshots except the active one. A local snapshot calls it, and can
// finish during a transfer.
func (s *snapshotStore) dropParts() error {
	s.partsMu.Lock()
	defer s.partsMu.Unlock()

	names, err := s.fs.List(s.dir)
	if err != nil {
		return err
	}
	for _, name := range names {
		if strings.HasSuffix(name, partSuffix) && name != s.activePart {
			if err := s.fs.Remove(s.fs.PathJoin(s.dir, name)); err != nil {
				return err
			}
		}
	}
	return nil
}
