package raftstore

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"time"

	"github.com/hashicorp/go-hclog"

	"github.com/scrip-engine/scrip/internal/sys/loglimit"
)

// raftLog forwards raft's warnings and errors to slog; lower levels log every election step. It
// rate-limits repeats, since raft reports a down peer ten times a second.
type raftLog struct {
	log      *slog.Logger
	repeated *loglimit.Lines
	gaveUp   func() // called on raft's main goroutine; see backoff
}

func newRaftLogger(log *slog.Logger, gaveUp func()) hclog.Logger {
	l := hclog.NewInterceptLogger(&hclog.LoggerOptions{Level: hclog.Warn, Output: io.Discard})
	l.RegisterSink(&raftLog{log, new(loglimit.Lines), gaveUp}) // it has to be comparable
	return l
}

// electionMessage is logged for every election, including a single voter's normal startup.
const electionMessage = "heartbeat timeout reached, starting election"

// snapshotMessage is logged for every failed snapshot, even at shutdown. The requester receives and
// reports the error.
const snapshotMessage = "failed to take snapshot"

// These messages are raft's only signal of a quorum timeout. See backoff_test.go.
const (
	noVotesMessage  = "Election timeout reached, restarting election"
	noQuorumMessage = "failed to contact quorum of nodes, stepping down"
)

// Accept implements hclog.SinkAdapter. Sinks get every level, so filter again.
func (r raftLog) Accept(_ string, level hclog.Level, msg string, args ...any) {
	if msg == electionMessage || msg == snapshotMessage {
		r.log.Debug("raft: "+msg, args...)
		return
	}
	if msg == noVotesMessage || msg == noQuorumMessage {
		r.gaveUp()
	}
	as := slog.LevelWarn
	switch {
	case level < hclog.Warn:
		return
	case level >= hclog.Error:
		as = slog.LevelError
	}
	left, due := r.repeated.Due(msg, time.Now())
	if !due {
		return
	}
	if left > 0 {
		args = append(args[:len(args):len(args)], "left_out", left)
	}
	r.log.Log(context.Background(), as, "raft: "+msg, args...)
}

// pebbleLog fail-stops on Fatalf. After a failed WAL write Pebble calls Fatalf and then reports the
// commit as successful.
type pebbleLog struct{ failStop *failStop }

func (p pebbleLog) Infof(string, ...any) {}

func (p pebbleLog) Errorf(format string, args ...any) {
	p.failStop.log.Error("pebble: " + fmt.Sprintf(format, args...))
}

func (p pebbleLog) Fatalf(format string, args ...any) {
	p.failStop.fail("pebble: "+format, args...)
}
