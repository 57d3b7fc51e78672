package raftstore

import (
	"encoding/binary"
	"fmt"
	"time"

	"github.com/hashicorp/raft"

	"github.com/scrip-engine/scrip/internal/encoding/binread"
)

// RPC frame kinds, pinned by messages_test.go.
const (
	rpcAppend         uint8 = 1 // raft's AppendEntries
	rpcVote           uint8 = 2
	rpcPreVote        uint8 = 3
	rpcTimeoutNow     uint8 = 4 // raft's TimeoutNow
	rpcInstall        uint8 = 5 // with the snapshot as its body
	rpcProbe          uint8 = 6 // for many groups; see probe.go
	rpcReadIndex      uint8 = 7
	rpcApplication    uint8 = 8 // Host.Ask: kind u8 | request
	rpcFetch          uint8 = 9 // see fetch.go
	sendFile          uint8 = 10
	rpcForward        uint8 = 11 // commands for the leader, see forwarded.go
	rpcSnapshotOffset uint8 = 12 // snapshot resume offset; see snapshotpart.go
)

// Bodies are little endian, with u64 fields unless noted. Readers ignore trailing bytes, so later
// versions can append fields. The network identifies the sender.
//
//	append    term | previous index | previous term | commit | count u32 | entries:
//	          term | type u8 | appended at i64 ns | length u32 | data
//	          response: term | last index | flags u8 (1 success, 2 no retry backoff)
//	vote      term | last index | last term | flags u8 (1 leadership transfer)
//	          response: term | flags u8 (1 granted); pre-vote is the same
//	election  empty
//	install   term | index | its term | configuration index | snapshot size |
//	          length u32 | configuration | resume offset
//	          response: term | flags u8 (1 success)
//	offset    same as install
//	          response: bytes received
const (
	// appendBytesMax limits the entries in a frame, which always carries at least one.
	appendBytesMax = 4 << 20
	entryHeadBytes = 8 + 1 + 8 + 4
	appendHead     = 4*8 + 4
)

func flag(on bool, bit uint8) uint8 {
	if on {
		return bit
	}
	return 0
}

// trimEntries trims q.Entries to fit one frame. raft reads the slice afterward to see what was
// sent.
func trimEntries(q *raft.AppendEntriesRequest) (size int) {
	size = appendHead
	for i, l := range q.Entries {
		n := entryHeadBytes + len(l.Data)
		if i > 0 && size+n > appendBytesMax {
			q.Entries = q.Entries[:i]
			break
		}
		size += n
	}
	return size
}

func encodeAppend(q *raft.AppendEntriesRequest) []byte {
	b := make([]byte, 0, trimEntries(q))
	for _, v := range [...]uint64{q.Term, q.PrevLogEntry, q.PrevLogTerm, q.LeaderCommitIndex} {
		b = binary.LittleEndian.AppendUint64(b, v)
	}
	b = binary.LittleEndian.AppendUint32(b, uint32(len(q.Entries)))
	for _, l := range q.Entries {
		var at int64
		if !l.AppendedAt.IsZero() {
			at = l.AppendedAt.UnixNano()
		}
		b = append(binary.LittleEndian.AppendUint64(b, l.Term), byte(l.Type))
		b = binary.LittleEndian.AppendUint64(b, uint64(at))
		b = append(binary.LittleEndian.AppendUint32(b, uint32(len(l.Data))), l.Data...)
	}
	return b
}

// decodeAppend returns a request whose entries alias the body. It caps the commit index at the last
// entry sent, because raft would otherwise commit later local entries, possibly from another
// leader.
func decodeAppend(r *binread.Reader) *raft.AppendEntriesRequest {
	q := &raft.AppendEntriesRequest{Term: r.U64(), PrevLogEntry: r.U64(), PrevLogTerm: r.U64(), LeaderCommitIndex: r.U64()}
	n := int(r.U32())
	if n > r.Len()/entryHeadBytes {
		r.Fail("count")
		return q
	}
	q.Entries = make([]*raft.Log, n)
	for i := range q.Entries {
		l := &raft.Log{Index: q.PrevLogEntry + uint64(i) + 1, Term: r.U64(), Type: raft.LogType(r.U8())}
		if at := int64(r.U64()); at != 0 {
			l.AppendedAt = time.Unix(0, at)
		}
		l.Data = r.Take(int(r.U32()))
		q.Entries[i] = l
	}
	q.LeaderCommitIndex = min(q.LeaderCommitIndex, q.PrevLogEntry+uint64(n))
	return q
}

func encodeVote(term, index, logTerm uint64, moved bool) []byte {
	b := binary.LittleEndian.AppendUint64(make([]byte, 0, 25), term)
	b = binary.LittleEndian.AppendUint64(b, index)
	return append(binary.LittleEndian.AppendUint64(b, logTerm), flag(moved, 1))
}

// encodeInstall announces a snapshot whose body begins at from.
func encodeInstall(q *raft.InstallSnapshotRequest, from int64) []byte {
	b := make([]byte, 0, 5*8+4+len(q.Configuration)+8)
	for _, v := range [...]uint64{q.Term, q.LastLogIndex, q.LastLogTerm, q.ConfigurationIndex, uint64(q.Size)} {
		b = binary.LittleEndian.AppendUint64(b, v)
	}
	b = append(binary.LittleEndian.AppendUint32(b, uint32(len(q.Configuration))), q.Configuration...)
	return binary.LittleEndian.AppendUint64(b, uint64(from))
}

// decodeInstall reverses encodeInstall. Older versions omit the offset, which defaults to 0.
func decodeInstall(body []byte) (q *raft.InstallSnapshotRequest, from int64, err error) {
	r := binread.New(body)
	q = readInstall(&r)
	if r.Ok() && r.Len() >= 8 {
		from = int64(r.U64())
	}
	if !r.Ok() || from < 0 || from > q.Size {
		return nil, 0, fmt.Errorf("%w: announcement of a snapshot: %s", ErrCorrupt, r.Fault())
	}
	return q, from, nil
}

func readInstall(r *binread.Reader) *raft.InstallSnapshotRequest {
	q := &raft.InstallSnapshotRequest{
		RPCHeader: raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax}, SnapshotVersion: raft.SnapshotVersionMax,
		Term: r.U64(), LastLogIndex: r.U64(), LastLogTerm: r.U64(), ConfigurationIndex: r.U64(), Size: int64(r.U64()),
	}
	q.Configuration = r.Take(int(r.U32()))
	return q
}

func decodeRequest(kind uint8, from string, body []byte) (any, error) {
	head := raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte(from), Addr: []byte(from)}
	r := binread.New(body)
	var q any
	switch kind {
	case rpcAppend:
		a := decodeAppend(&r)
		a.RPCHeader = head
		q = a
	case rpcVote:
		q = &raft.RequestVoteRequest{RPCHeader: head, Term: r.U64(), LastLogIndex: r.U64(), LastLogTerm: r.U64(), LeadershipTransfer: r.U8()&1 != 0}
	case rpcPreVote:
		q = &raft.RequestPreVoteRequest{RPCHeader: head, Term: r.U64(), LastLogIndex: r.U64(), LastLogTerm: r.U64()}
	case rpcTimeoutNow:
		q = &raft.TimeoutNowRequest{RPCHeader: head}
	case rpcInstall:
		i := readInstall(&r)
		i.RPCHeader = head
		q = i
	default:
		return nil, fmt.Errorf("a request of kind %d is unknown here", kind)
	}
	if !r.Ok() {
		return nil, fmt.Errorf("%w: request of kind %d: %s", ErrCorrupt, kind, r.Fault())
	}
	return q, nil
}

func encodeResponse(response any) []byte {
	b := make([]byte, 0, 17)
	switch a := response.(type) {
	case *raft.AppendEntriesResponse:
		b = binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint64(b, a.Term), a.LastLog)
		return append(b, flag(a.Success, 1)|flag(a.NoRetryBackoff, 2))
	case *raft.RequestVoteResponse:
		return append(binary.LittleEndian.AppendUint64(b, a.Term), flag(a.Granted, 1))
	case *raft.RequestPreVoteResponse:
		return append(binary.LittleEndian.AppendUint64(b, a.Term), flag(a.Granted, 1))
	case *raft.InstallSnapshotResponse:
		return append(binary.LittleEndian.AppendUint64(b, a.Term), flag(a.Success, 1))
	}
	return nil
}

// decodeResponse overwrites every field, because raft reuses response structs.
func decodeResponse(body []byte, response any) error {
	r := binread.New(body)
	switch a := response.(type) {
	case *raft.AppendEntriesResponse:
		*a = raft.AppendEntriesResponse{Term: r.U64(), LastLog: r.U64()}
		flags := r.U8()
		a.Success, a.NoRetryBackoff = flags&1 != 0, flags&2 != 0
	case *raft.RequestVoteResponse:
		*a = raft.RequestVoteResponse{Term: r.U64(), Granted: r.U8()&1 != 0}
	case *raft.RequestPreVoteResponse:
		*a = raft.RequestPreVoteResponse{Term: r.U64(), Granted: r.U8()&1 != 0}
	case *raft.InstallSnapshotResponse:
		*a = raft.InstallSnapshotResponse{Term: r.U64(), Success: r.U8()&1 != 0}
	}
	if !r.Ok() {
		return fmt.Errorf("%w: answer: %s", ErrCorrupt, r.Fault())
	}
	return nil
}
