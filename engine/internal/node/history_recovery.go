package node

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/storage/archive"
	"github.com/scrip-engine/scrip/shard"
)

// DropLostHistory removes records that a recovered journal does not have from its history. A segment
// can hold the newest records, so it can end after a restore point or the intact part of a log.
func (n *Node) DropLostHistory(g *core.ShardGroup) error {
	g.Writing.Lock()
	defer g.Writing.Unlock()

	end := g.History.Durable()
	if n.Recovery == nil || end <= g.State.LastSeq() {
		return nil
	}

	n.Log.Warn("the archive has records after the recovered state; their files are kept as *.discarded",
		"shard", g.Index, "archive_end", end, "journal_end", g.State.LastSeq())

	archived, _ := g.State.Archived()

	// Truncate rewrites the segment that ends after that record.
	if s, _ := g.History.SegmentWith(archived); s.Last > archived {
		if err := n.remote.ensureLocal(n.Running, g, archived); err != nil {
			return err
		}
	}

	return g.History.Truncate(archived, recordIndexer(n.Core))
}

// recordIndexer computes the lookup keys of a record. It uses only the core's secret.
func recordIndexer(c *core.Core) archive.Indexer {
	return func(before uint64, record []byte, out *archive.Entry) error {
		keys, traces, err := c.TracesOf(record)
		out.Stamp, out.Traces = keys.Stamp, traces
		out.Group, out.Number = keys.ID.Slot, uint32(keys.ID.Seq)
		out.Chain = shard.Chain(before, record)

		return err
	}
}
