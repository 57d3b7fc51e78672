package node

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/history"
	"github.com/scrip-engine/scrip/internal/binread"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/shard"
)

// Each node writes its own complete copy of the history:
//
//   - The leader and all reachable followers write a segment before an Archive command drops its
//     records.
//   - A node that applies an Archive without the segment keeps the records in memory until it has
//     written them. Readers and snapshots wait for that.
//   - A node that receives a snapshot first copies the sender's history.
//
// So a snapshot's history is always on the same disk.

// WriteHistory writes one segment of in-memory records up to upTo, unless they are already durable.
func (e *Node) WriteHistory(ctx context.Context, g *core.ShardGroup, upTo uint64) error {
	g.Writing.Lock()
	defer g.Writing.Unlock()
	if g.History.Durable() >= upTo {
		return nil
	}
	_, bytes := g.State.Archivable(e.Clock.UnixMilli())
	if _, err := e.Disk.Room.Ask(min(bytes+bytes/4, history.SegmentBytesMax)); err != nil {
		return err // the extra quarter is for indexes
	}
	var b []byte
	ways := WaysTo(e.Core, g.History)
	return g.History.Write(upTo, func(seq uint64, out *history.Entry) error {
		if b = g.State.AppendEncoded(b[:0], seq); len(b) == 0 {
			return fmt.Errorf("record %d is not in memory", seq)
		}
		out.Record = b
		return errors.Join(ways(b, out), ctx.Err())
	})
}

// WaysTo returns a function that computes index entries for records appended to h. It uses only the
// core's secret.
func WaysTo(e *core.Core, h *history.Store) func(record []byte, out *history.Entry) error {
	_, chain := h.End()
	return func(b []byte, out *history.Entry) error {
		t, traces, err := e.TracesOf(b)
		chain = shard.Chain(chain, b)
		*out = history.Entry{Record: out.Record, Stamp: t.Stamp, Group: t.ID.Slot, Number: uint32(t.ID.Seq), Chain: chain, Traces: traces}
		return err
	}
}

// CatchUpHistory writes archived records that the local history lacks. It includes all archivable
// ones, to produce fewer segments.
func (e *Node) CatchUpHistory(ctx context.Context, g *core.ShardGroup) error {
	for {
		archived := g.Evicted()
		if g.History.Durable() >= archived {
			return nil
		}
		old, _ := g.State.Archivable(e.Clock.UnixMilli())
		asked := min(g.HistoryAsked.Load(), g.State.LastSeq())
		if err := e.WriteHistory(ctx, g, max(archived, old, asked)); err != nil {
			return fmt.Errorf("write archived records: %w", err)
		}
	}
}

// Past returns the history once it contains every archived record.
func Past(g *core.ShardGroup) (*history.Store, error) {
	if err := g.CompleteHistory(); err != nil {
		return nil, err
	}
	return g.History, nil
}

// shardSnapshot catches up the history before writing a snapshot that depends on it.
type shardSnapshot struct {
	raftstore.Snapshot
	g *core.ShardGroup
}

// WriteTo satisfies raftstore.Snapshot.
func (s *shardSnapshot) WriteTo(w io.Writer) (int64, error) {
	if _, err := Past(s.g); err != nil {
		return 0, err
	}
	return s.Snapshot.WriteTo(w)
}

// ShareHistory starts history replication, which a standalone node does not need.
func (e *Node) ShareHistory() {
	if !e.IsAlone() {
		e.Host.Handle(core.QuestionWriteHistory, e.answerWriteHistory)
		e.Host.Handle(core.QuestionApplied, e.answerApplied)
		e.GoWork(e.runHistory)
	}
}

// runHistory writes records that the leader is about to archive or has already archived.
func (e *Node) runHistory(ctx context.Context) {
	t := time.NewTicker(archiveLookEvery)
	defer t.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		case <-e.historyKick:
		}
		for _, g := range e.Shards {
			if err := errors.Join(e.CatchUpHistory(ctx, g), e.writeAsked(ctx, g)); err != nil && ctx.Err() == nil {
				e.noteArchiveFailure("the history was not written", g, err)
			}
		}
	}
}

// writeAsked writes up to the leader's requested position, unless the disk is low.
func (e *Node) writeAsked(ctx context.Context, g *core.ShardGroup) error {
	upTo := g.HistoryAsked.Load()
	for upTo <= g.State.LastSeq() && g.History.Durable() < upTo && !e.Disk.Low.Load() {
		if err := e.WriteHistory(ctx, g, upTo); err != nil {
			return err
		}
	}
	return nil
}

const historyWait = 2 * time.Second

// writtenByAll requests that peers write the history up to upTo, and returns the lowest position of
// those that respond. Slow peers delay archiving only until memory is short.
func (e *Node) writtenByAll(ctx context.Context, g *core.ShardGroup, upTo uint64) uint64 {
	ctx, cancel := context.WithTimeout(ctx, historyWait)
	defer cancel()
	nodes := e.Host.Nodes()
	answers := make(chan uint64, len(nodes))
	for _, node := range nodes {
		if node == e.Host.NodeID() {
			answers <- upTo
			continue
		}
		go func() {
			b, err := e.Host.Ask(ctx, node, core.QuestionWriteHistory, historyQuestion(g, upTo))
			r := binread.New(b)
			if end := r.U64(); err == nil && r.Ok() {
				answers <- end
				return
			}
			answers <- upTo // unreachable; it catches up later
		}()
	}
	written := upTo
	for range nodes {
		written = min(written, <-answers)
	}
	if written < upTo && e.shortOfMemory(g) {
		return upTo
	}
	return written
}

// historyQuestion encodes a shard index and sequence number.
func historyQuestion(g *core.ShardGroup, seq uint64) []byte {
	return binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint16(nil, uint16(g.Index)), seq)
}

func (e *Node) readHistoryQuestion(question []byte) (g *core.ShardGroup, seq uint64, err error) {
	r := binread.New(question)
	index, seq := r.U16(), r.U64()
	if !r.Ok() || int(index) >= len(e.Shards) {
		return nil, 0, errors.New("invalid history request")
	}
	return e.Shards[index], seq, nil
}

// answerWriteHistory handles the RPC from writtenByAll. It writes asynchronously, since a segment
// can outlast the timeout.
func (e *Node) answerWriteHistory(_ context.Context, _ string, question []byte) ([]byte, error) {
	g, upTo, err := e.readHistoryQuestion(question)
	if err != nil {
		return nil, err
	}
	end := g.History.Durable()
	if end < upTo {
		g.HistoryAsked.Store(upTo)
		wake(e.historyKick)
	}
	return binary.LittleEndian.AppendUint64(nil, end), nil
}

// SendHistory serves FetchHistory.
func (e *Node) SendHistory(ctx context.Context, node string, question []byte, w io.Writer) error {
	g, after, err := e.readHistoryQuestion(question)
	if err != nil {
		return err
	}
	w, done := e.Host.Slowly(ctx, node, "the history of "+g.Name(), w)
	defer done()
	return g.History.Send(w, after)
}

// FetchHistory copies missing segments from node. Completed segments survive an interruption.
func (e *Node) FetchHistory(ctx context.Context, g *core.ShardGroup, node string) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(e.Running, cancel)()
	for {
		more, err := e.fetchSegment(ctx, g, node)
		if err != nil {
			return fmt.Errorf("copy the history of shard %d after record %d: %w", g.Index, g.History.Durable(), err)
		}
		if !more {
			return nil
		}
		e.Log.Info("copied a part of the history", "shard", g.Index, "from", node, "up_to", g.History.Durable())
	}
}

func (e *Node) fetchSegment(ctx context.Context, g *core.ShardGroup, node string) (more bool, err error) {
	g.Writing.Lock()
	defer g.Writing.Unlock()
	r, w := io.Pipe()
	fetched := make(chan error, 1)
	go func() {
		err := e.Host.Fetch(ctx, node, core.QuestionHistory, historyQuestion(g, g.History.Durable()), w)
		_ = w.CloseWithError(err) // never fails
		fetched <- err
	}()
	defer func() {
		_ = r.Close() // aborts an unfinished fetch
		<-fetched
	}()
	o, err := history.ReadOffer(r)
	if err != nil || o.Last <= g.History.Durable() {
		return false, err
	}
	if _, err := e.Disk.Room.Ask(o.Bytes + o.Bytes/4); err != nil {
		return false, err
	}
	return true, g.History.Receive(r, o, WaysTo(e.Core, g.History))
}

// HistoryDir holds the histories of the shards, in a data directory and in a backup.
const HistoryDir = "history"

func HistoryName(g *core.ShardGroup) string { return fmt.Sprintf("shard-%d", g.Index) }

// ErrHistory means that the history is unreadable, so the record may or may not exist.
var ErrHistory = core.ErrHistory
