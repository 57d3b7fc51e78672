package offers

import (
	"errors"
	"fmt"
	"log/slog"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/history"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
	"github.com/scrip-engine/scrip/wire"
)

// A shard's journal is in two places: what is young in the shard's memory, what was
// archived in the history. Readers come here and do not see the difference: they look in
// memory first and then in the history, which is durable before memory lets go, so a
// record that moves meanwhile is found in one of the two.

// HistoryFiltersMax bounds the filters of all histories in memory.
const HistoryFiltersMax = history.DefaultFilterBytes

// OpenHistory opens what a shard has archived, before its log is replayed.
func (e *Offers) OpenHistory(g *core.ShardGroup) error {
	h, err := history.Open(history.Config{FS: e.core.FS, Seq: SeqOfRecord, SummaryMillis: coupon.KeyMemoryMillis,
		FilterBytes: HistoryFiltersMax / int64(e.core.Catalog.View().Cluster().Shards),
		Dir:         e.core.FS.PathJoin(e.node.Settings.Dir, node.HistoryDir, node.HistoryName(g))})
	if err != nil {
		return fmt.Errorf("history of shard %d: %w", g.Index, err)
	}
	g.History = h
	g.CatchUp = func() error { return e.node.CatchUpHistory(e.core.Running, g) }
	g.Show = e.showTexts
	return nil
}

// SeqOfRecord satisfies history.Config.
func SeqOfRecord(b []byte) uint64 {
	if !shard.IsRecord(b) {
		return 0
	}
	return shard.TracesOf(b).Seq
}

// CheckHistory compares the history with the journal, once it is loaded: it must hold
// what was archived, or else memory must, and be of the same journal and no other.
func CheckHistory(g *core.ShardGroup) error {
	archived, chain := g.State.Archived()
	behind := g.CatchUp()
	end, want := g.History.End()
	if behind != nil || end > g.State.LastSeq() {
		return errors.Join(fmt.Errorf("history of shard %d: it ends at record %d; the journal was archived up to %d and ends at %d",
			g.Index, end, archived, g.State.LastSeq()), behind)
	}
	var b []byte
	for seq := archived + 1; seq <= end; seq++ { // written, and not archived before a stop
		if b = g.State.AppendEncoded(b[:0], seq); len(b) == 0 {
			return CheckHistory(g) // the leader has archived it since
		}
		chain = shard.Chain(chain, b)
	}
	if end > 0 && chain != want {
		return fmt.Errorf("history of shard %d: it belongs to another journal", g.Index)
	}
	return nil
}

// old decodes what the history has found.
func old(b []byte, err error, rec *shard.Record) (bool, error) {
	switch {
	case errors.Is(err, history.ErrNotFound):
		return false, nil
	case err != nil:
		return false, fmt.Errorf("%w: %w", node.ErrHistory, err)
	}
	if err := shard.DecodeRecord(b, rec); err != nil {
		return false, fmt.Errorf("%w: %w", node.ErrHistory, err)
	}
	return true, nil
}

// Record reads the record with a sequence, as it may be shown; false when there is none.
func Record(g *core.ShardGroup, seq uint64, rec *shard.Record) (bool, error) {
	ok, err := storedRecord(g, seq, rec)
	if ok {
		g.Show(rec)
	}
	return ok, err
}

// Event reads the record with a public id, as it may be shown; false when there is none.
func Event(g *core.ShardGroup, id coupon.ID, rec *shard.Record) (bool, error) {
	ok, err := storedEvent(g, id, rec)
	if ok {
		g.Show(rec)
	}
	return ok, err
}

func storedRecord(g *core.ShardGroup, seq uint64, rec *shard.Record) (bool, error) {
	if g.State.Record(seq, rec) {
		return true, nil
	}
	if archived, _ := g.State.Archived(); seq == 0 || seq > archived {
		return false, nil
	}
	past, err := node.Past(g)
	if err != nil {
		return false, err
	}
	b, err := past.Record(nil, seq)
	return old(b, err, rec)
}

func storedEvent(g *core.ShardGroup, id coupon.ID, rec *shard.Record) (bool, error) {
	if g.State.Event(id, rec) {
		return true, nil
	}
	return archivedEvent(g, id, rec)
}

func archivedEvent(g *core.ShardGroup, id coupon.ID, rec *shard.Record) (bool, error) {
	if !g.State.IsArchived(id) {
		return false, nil
	}
	past, err := node.Past(g)
	if err != nil {
		return false, err
	}
	b, err := past.ByID(nil, id.Slot, uint32(id.Seq))
	found, err := old(b, err, rec)
	return found && rec.ID == id, err
}

// NewestRollback reads the newest rollback of a redemption whose record is red. One
// whose redemption is in memory is there too.
func NewestRollback(g *core.ShardGroup, red, rec *shard.Record) (bool, error) {
	return NewestReversal(g, shard.KindRollback, red, rec)
}

// NewestReversal is NewestRollback also for the newest return of goods (KindReturn) that a
// redemption or an order sold.
func NewestReversal(g *core.ShardGroup, kind shard.Kind, red, rec *shard.Record) (bool, error) {
	ok, err := storedReversal(g, kind, red, rec)
	if ok {
		g.Show(rec)
	}
	return ok, err
}

func storedReversal(g *core.ShardGroup, kind shard.Kind, red, rec *shard.Record) (bool, error) {
	return g.NewestReversal(kind, red.ID, red.Seq, rec)
}

// ReplayChunk completes the answer to a chunk that was applied before: its record may
// be archived, and then the shard says only where it is.
func ReplayChunk(g *core.ShardGroup, r *shard.Reply) error {
	var rec shard.Record
	ok, err := Record(g, r.Seq, &rec)
	if !ok {
		return errors.Join(node.ErrHistory, err)
	}
	return shard.ReplayChunk(&rec, r)
}

// HistoryError answers a request whose record could not be read, or was not there although
// it must be.
func HistoryError(c *core.Call, err error) *wire.Error {
	if err == nil {
		return core.Fail(c, wire.KeyInternalError, "a journal record is missing")
	}
	return core.Fail(c, wire.KeyInternalError, err.Error())
}

// WholeJournal is a shard as a source of the views: its journal from the beginning.
type WholeJournal struct {
	*shard.Shard
	G   *core.ShardGroup
	Log *slog.Logger
}

var _ views.Source = (*WholeJournal)(nil)

// Record satisfies views.Source. A record that cannot be read stops a view where it is.
func (w *WholeJournal) Record(seq uint64, rec *shard.Record) bool {
	return w.said(storedRecord(w.G, seq, rec)) // the views keep nothing of what requests said
}

// Event satisfies views.Source.
func (w *WholeJournal) Event(id coupon.ID, rec *shard.Record) bool {
	return w.said(storedEvent(w.G, id, rec))
}

func (w *WholeJournal) said(found bool, err error) bool {
	if err != nil {
		w.Log.Error("an archived record", "shard", w.G.Index, "error", err)
	}
	return found
}
