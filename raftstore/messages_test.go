package raftstore

import (
	"encoding/hex"
	"reflect"
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

func someAppend() *raft.AppendEntriesRequest {
	return &raft.AppendEntriesRequest{
		RPCHeader: raft.RPCHeader{ProtocolVersion: 3, ID: []byte("a"), Addr: []byte("a")},
		Term:      3, PrevLogEntry: 8, PrevLogTerm: 2, LeaderCommitIndex: 9,
		Entries: []*raft.Log{
			{Index: 9, Term: 2, Type: raft.LogCommand, Data: []byte("x"), AppendedAt: time.Unix(0, 77)},
			{Index: 10, Term: 3, Type: raft.LogNoop, Data: []byte{}},
		},
	}
}

// Without it: nodes of two versions could not talk to each other during an upgrade.
func TestMessageFormatIsGolden(t *testing.T) {
	request := func(kind uint8, body []byte, want any, golden string) {
		t.Helper()
		if hex.EncodeToString(body) != golden {
			t.Errorf("kind %d: %x\nwant %s", kind, body, golden)
		}
		got, err := decodeRequest(kind, "a", append(body, "what a later version adds"...))
		if err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("kind %d: %+v, %v", kind, got, err)
		}
		if _, err := decodeRequest(kind, "a", body[:max(0, len(body)-1)]); err == nil && len(body) > 0 {
			t.Errorf("kind %d: a byte is missing and nobody notices", kind)
		}
	}
	head := someAppend().RPCHeader
	request(rpcAppend, encodeAppend(someAppend()), someAppend(), "0300000000000000080000000000000002000000000000000900000000000000020000000200000000000000004d000000000000000100000078030000000000000001000000000000000000000000")
	request(rpcVote, encodeVote(3, 8, 2, true), &raft.RequestVoteRequest{RPCHeader: head, Term: 3, LastLogIndex: 8, LastLogTerm: 2, LeadershipTransfer: true}, "03000000000000000800000000000000020000000000000001")
	request(rpcPreVote, encodeVote(3, 8, 2, false)[:24], &raft.RequestPreVoteRequest{RPCHeader: head, Term: 3, LastLogIndex: 8, LastLogTerm: 2}, "030000000000000008000000000000000200000000000000")
	request(rpcTimeoutNow, nil, &raft.TimeoutNowRequest{RPCHeader: head}, "")
	install := &raft.InstallSnapshotRequest{RPCHeader: head, SnapshotVersion: 1, Term: 3, LastLogIndex: 8, LastLogTerm: 2, ConfigurationIndex: 1, Size: 100, Configuration: []byte("c")}
	request(rpcInstall, encodeInstall(install, 9)[:45], install, "030000000000000008000000000000000200000000000000010000000000000064000000000000000100000063")
	if q, from, err := decodeInstall(encodeInstall(install, 9)); err != nil || from != 9 || q.Size != 100 {
		t.Errorf("a snapshot that goes on: from %d, %v", from, err)
	}

	response := func(want, into any, golden string) {
		t.Helper()
		body := encodeResponse(want)
		if hex.EncodeToString(body) != golden {
			t.Errorf("%T: %x\nwant %s", want, body, golden)
		}
		if err := decodeResponse(body, into); err != nil || !reflect.DeepEqual(want, into) {
			t.Errorf("%+v became %+v, %v", want, into, err)
		}
	}
	response(&raft.AppendEntriesResponse{Term: 3, LastLog: 9, NoRetryBackoff: true}, &raft.AppendEntriesResponse{Success: true}, "0300000000000000090000000000000002")
	response(&raft.RequestVoteResponse{Term: 3, Granted: true}, new(raft.RequestVoteResponse), "030000000000000001")
	response(&raft.RequestPreVoteResponse{Term: 3}, &raft.RequestPreVoteResponse{Granted: true}, "030000000000000000")
	response(&raft.InstallSnapshotResponse{Term: 3, Success: true}, new(raft.InstallSnapshotResponse), "030000000000000001")
}

// Without it: a batch of large commands would be a frame that no node accepts, sent again for
// ever; or its end would be taken for sent.
func TestEntryBatchIsTruncatedToFrameLimit(t *testing.T) {
	q := &raft.AppendEntriesRequest{}
	for i := range 10 {
		q.Entries = append(q.Entries, &raft.Log{Index: uint64(i + 1), Data: make([]byte, commandBytesMax)})
	}
	if body := encodeAppend(q); len(q.Entries) != 3 || len(body) > appendBytesMax {
		t.Errorf("%d entries, %d bytes", len(q.Entries), len(body))
	}
}

// Without it: a follower would apply what another leader once left in its log, when the
// entries that it has just got end before that. raft itself looks at its whole log.
func TestNothingBehindWhatTheLeaderSentIsCommitted(t *testing.T) {
	q := someAppend()
	q.LeaderCommitIndex = 1000
	got, err := decodeRequest(rpcAppend, "a", encodeAppend(q))
	if err != nil || got.(*raft.AppendEntriesRequest).LeaderCommitIndex != 10 {
		t.Errorf("%+v, %v", got, err)
	}
}

func FuzzRequest(f *testing.F) {
	f.Add(rpcAppend, encodeAppend(someAppend()))
	f.Add(rpcVote, encodeVote(3, 8, 2, true))
	f.Add(rpcInstall, encodeInstall(&raft.InstallSnapshotRequest{Term: 3, Configuration: []byte("c")}, 0))
	f.Fuzz(func(t *testing.T, kind uint8, body []byte) {
		got, err := decodeRequest(kind, "a", body)
		q, ok := got.(*raft.AppendEntriesRequest)
		if err != nil || !ok {
			return
		}
		again, err := decodeRequest(kind, "a", encodeAppend(q))
		if err != nil || !reflect.DeepEqual(again, got) {
			t.Errorf("%+v became %+v, %v", got, again, err)
		}
	})
}
