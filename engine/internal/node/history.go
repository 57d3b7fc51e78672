package node

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/encoding/binread"
	"github.com/scrip-engine/scrip/internal/storage/archive"
	"github.com/scrip-engine/scrip/internal/storage/diskspace"
	"github.com/scrip-engine/scrip/internal/storage/pace"
	"github.com/scrip-engine/scrip/raftstore"
)

// Each node writes its own copy of the history:
//
//   - The leader and all reachable followers write a segment before an Archive command drops its
//     records.
//   - A node that applies an Archive without the segment keeps the records in memory until it has
//     written them. Readers and snapshots wait for that.
//   - A node that receives a snapshot first copies the sender's history, or the indexes of its old
//     segments (archive_remote.go).
//
// So at least the index of a snapshot's history is always on the same disk.

// WriteHistory writes one segment of in-memory records up to upTo, unless they are already durable.
func (n *Node) WriteHistory(ctx context.Context, g *core.ShardGroup, upTo uint64) error {
	g.Writing.Lock()
	defer g.Writing.Unlock()
	if g.History.Durable() >= upTo {
		return nil
	}
	_, bytes := g.State.Archivable(n.Clock.UnixMilli())
	if _, err := n.Disk.Space.Ask(min(bytes+bytes/4, archive.SegmentBytesMax)); err != nil {
		return err // the extra quarter is for indexes, and records may not compress
	}
	var b []byte
	indexer, schedule := HistoryIndexer(n.Core, g.History), newSegmentSchedule(g, upTo)
	next := func(seq uint64, out *archive.Entry) error {
		if b = g.State.AppendEncoded(b[:0], seq); len(b) == 0 {
			return fmt.Errorf("record %d is not in memory", seq)
		}
		out.Record, schedule.current = b, seq
		return errors.Join(indexer(b, out), ctx.Err())
	}
	return g.History.WritePaced(upTo, next, newSegmentPacer(&n.Background, g, schedule).RestIfDue)
}

// HistoryIndexer returns a function that computes index entries for records appended to h. It uses only the
// core's secret.
func HistoryIndexer(e *core.Core, h *archive.Store) func(record []byte, out *archive.Entry) error {
	_, chain := h.End()
	index := recordIndexer(e)
	return func(b []byte, out *archive.Entry) error {
		err := index(chain, b, out)
		chain = out.Chain
		return err
	}
}

// CatchUpHistory writes archived records that the local history lacks. It includes all archivable
// ones, to produce fewer segments.
func (n *Node) CatchUpHistory(ctx context.Context, g *core.ShardGroup) error {
	for {
		archived := g.Evicted()
		if g.History.Durable() >= archived {
			return nil
		}
		old, _ := g.State.Archivable(n.Clock.UnixMilli())
		requested := min(g.HistoryAsked.Load(), g.State.LastSeq())
		err := n.WriteHistory(ctx, g, max(archived, old, requested))
		g.HistoryFull.Store(diskspace.IsFull(err))
		if err != nil {
			return fmt.Errorf("write archived records: %w", err)
		}
	}
}

// CaughtUpHistory returns the history once it contains every archived record.
func CaughtUpHistory(g *core.ShardGroup) (*archive.Store, error) {
	if err := g.CompleteHistory(); err != nil {
		return nil, err
	}
	return g.History, nil
}

// shardSnapshot catches up the history before writing a snapshot that depends on it.
type shardSnapshot struct {
	raftstore.Snapshot
	g          *core.ShardGroup
	background *pace.Share
}

// WriteTo satisfies raftstore.Snapshot.
func (s *shardSnapshot) WriteTo(w io.Writer) (int64, error) {
	if _, err := CaughtUpHistory(s.g); err != nil {
		return 0, err
	}
	return s.Snapshot.WriteTo(pace.Writer(w, newSnapshotPacer(s.background, s.g)))
}

// ShareHistory starts history replication, which a standalone node does not need.
func (n *Node) ShareHistory() {
	if !n.IsStandalone() {
		n.Host.Handle(core.RPCWriteHistory, n.handleWriteHistory)
		n.Host.Handle(core.RPCApplied, n.handleApplied)
		n.remote.registerRPCs()
		n.GoWork(n.runHistory)
	}
}

// runHistory writes records that the leader is about to archive or has already archived.
func (n *Node) runHistory(ctx context.Context) {
	t := time.NewTicker(archivePollInterval)
	defer t.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		case <-n.historyKick:
		}
		for _, g := range n.Shards {
			if err := errors.Join(n.CatchUpHistory(ctx, g), n.writeRequested(ctx, g)); err != nil && ctx.Err() == nil {
				n.recordArchiveFailure("the history was not written", g, err)
			}
		}
	}
}

// writeRequested writes up to the leader's requested position, unless the disk is low.
func (n *Node) writeRequested(ctx context.Context, g *core.ShardGroup) error {
	upTo := g.HistoryAsked.Load()
	for upTo <= g.State.LastSeq() && g.History.Durable() < upTo && !n.Disk.Low.Load() {
		if err := n.WriteHistory(ctx, g, upTo); err != nil {
			return err
		}
	}
	return nil
}

const historyRPCTimeout = 2 * time.Second

// writtenByAll requests that peers write the history up to upTo, and returns the lowest position of
// those that respond. Slow peers delay archiving only until memory is short.
func (n *Node) writtenByAll(ctx context.Context, g *core.ShardGroup, upTo uint64) uint64 {
	ctx, cancel := context.WithTimeout(ctx, historyRPCTimeout)
	defer cancel()
	nodes := n.Host.Nodes()
	responses := make(chan uint64, len(nodes))
	for _, node := range nodes {
		if node == n.Host.NodeID() {
			responses <- upTo
			continue
		}
		go func() {
			b, err := n.Host.Ask(ctx, node, core.RPCWriteHistory, historyRequest(g, upTo))
			r := binread.New(b)
			if end := r.U64(); err == nil && r.Ok() {
				responses <- end
				return
			}
			responses <- upTo // unreachable; it catches up later
		}()
	}
	written := upTo
	for range nodes {
		written = min(written, <-responses)
	}
	if written < upTo && n.shortOfMemory(g) {
		return upTo
	}
	return written
}

// historyRequest encodes a shard index and sequence number.
func historyRequest(g *core.ShardGroup, seq uint64) []byte {
	return binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint16(nil, uint16(g.Index)), seq)
}

func (n *Node) decodeHistoryRequest(request []byte) (g *core.ShardGroup, seq uint64, err error) {
	r := binread.New(request)
	index, seq := r.U16(), r.U64()
	if !r.Ok() || int(index) >= len(n.Shards) {
		return nil, 0, errors.New("invalid history request")
	}
	return n.Shards[index], seq, nil
}

// handleWriteHistory handles the RPC from writtenByAll. It writes asynchronously, since a segment
// can outlast the timeout.
func (n *Node) handleWriteHistory(_ context.Context, _ string, request []byte) ([]byte, error) {
	g, upTo, err := n.decodeHistoryRequest(request)
	if err != nil {
		return nil, err
	}
	end := g.History.Durable()
	if end < upTo {
		g.HistoryAsked.Store(upTo)
		wake(n.historyKick)
	}
	return binary.LittleEndian.AppendUint64(nil, end), nil
}

// HistoryDir holds the histories of the shards, in a data directory and in a backup.
const HistoryDir = "history"

func HistoryName(g *core.ShardGroup) string { return fmt.Sprintf("shard-%d", g.Index) }

// ErrHistory means that the history is unreadable, so the record may or may not exist.
var ErrHistory = core.ErrHistory
