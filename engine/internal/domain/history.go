package domain

import (
	"errors"
	"fmt"
	"log/slog"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/archive"
	"github.com/scrip-engine/scrip/internal/storage/retiredindex"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Recent journal records are in the shard's memory and archived ones in the history. The functions
// here try memory first. A record is durable in the history before it is evicted, so a concurrent
// move cannot hide it.

// HistoryFiltersMax bounds the memory of all history filters.
const HistoryFiltersMax = archive.DefaultFilterBytes

// OpenHistory opens a shard's archive. It must run before log replay.
func (svc *Service) OpenHistory(g *core.ShardGroup) error {
	err := svc.node.OpenArchive(g, archive.Config{Seq: SeqOfRecord, SummaryMillis: coupon.KeyMemoryMillis,
		FilterBytes: HistoryFiltersMax / int64(svc.core.Catalog.View().Cluster().Shards)})
	if err != nil {
		return fmt.Errorf("history of shard %d: %w", g.Index, err)
	}
	g.CatchUp = func() error { return svc.node.CatchUpHistory(svc.core.Running, g) }
	g.Show = svc.decryptOrRedact
	g.LocateReversal = func(kind journal.Kind, of coupon.ID) core.Candidates { return svc.reversalCandidates(g, kind, of) }
	return nil
}

// SeqOfRecord satisfies archive.Config.
func SeqOfRecord(b []byte) uint64 {
	if !journal.IsRecord(b) {
		return 0
	}
	return journal.TracesOf(b).Seq
}

// CheckHistory verifies that the history belongs to the loaded journal and that no archived record
// is missing.
func CheckHistory(g *core.ShardGroup) error {
	archived, chain := g.State.Archived()
	behind := g.CatchUp()
	end, want := g.History.End()
	if behind != nil || end > g.State.LastSeq() {
		return errors.Join(fmt.Errorf("history of shard %d: it ends at record %d; the journal was archived up to %d and ends at %d",
			g.Index, end, archived, g.State.LastSeq()), behind)
	}
	var b []byte
	for seq := archived + 1; seq <= end; seq++ { // written, but not marked archived before shutdown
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

func decodeArchived(b []byte, err error, rec *journal.Record) (bool, error) {
	switch {
	case errors.Is(err, archive.ErrNotFound):
		return false, nil
	case err != nil:
		return false, fmt.Errorf("%w: %w", node.ErrHistory, err)
	}
	if err := journal.DecodeRecord(b, rec); err != nil {
		return false, fmt.Errorf("%w: %w", node.ErrHistory, err)
	}
	return true, nil
}

// Record reads a record by sequence number and completes it. It returns false if there is none.
func Record(g *core.ShardGroup, seq uint64, rec *journal.Record) (bool, error) {
	if found, err := StoredRecord(g, seq, rec); !found {
		return false, err
	}

	err := Complete(g, rec)

	return err == nil, err
}

// Event is like Record, but looks up a public ID.
func Event(g *core.ShardGroup, id coupon.ID, rec *journal.Record) (bool, error) {
	if found, err := storedEvent(g, id, rec); !found {
		return false, err
	}

	err := Complete(g, rec)

	return err == nil, err
}

// Complete decrypts or redacts a stored record, and adds the lines to which it refers.
func Complete(g *core.ShardGroup, rec *journal.Record) error {
	g.Show(rec)

	id, refers := rec.LinesOf()
	if !refers {
		return nil
	}

	var holder journal.Record
	if found, err := storedEvent(g, id, &holder); !found {
		return errors.Join(fmt.Errorf("%w: the lines of record %d", node.ErrHistory, rec.Seq), err)
	}

	g.Show(&holder)
	rec.AdoptLines(&holder)

	return nil
}

func StoredRecord(g *core.ShardGroup, seq uint64, rec *journal.Record) (bool, error) {
	if g.State.Record(seq, rec) {
		return true, nil
	}
	if archived, _ := g.State.Archived(); seq == 0 || seq > archived {
		return false, nil
	}
	past, err := node.CaughtUpHistory(g)
	if err != nil {
		return false, err
	}
	b, err := past.Record(nil, seq)
	return decodeArchived(b, err, rec)
}

func storedEvent(g *core.ShardGroup, id coupon.ID, rec *journal.Record) (bool, error) {
	if g.State.Event(id, rec) {
		return true, nil
	}
	return ArchivedEvent(g, id, rec)
}

func ArchivedEvent(g *core.ShardGroup, id coupon.ID, rec *journal.Record) (bool, error) {
	if !g.State.IsArchived(id) {
		return false, nil
	}
	past, err := node.CaughtUpHistory(g)
	if err != nil {
		return false, err
	}
	b, err := past.ByID(nil, id.Slot, uint32(id.Seq))
	found, err := decodeArchived(b, err, rec)
	return found && rec.ID == id, err
}

// NewestRollback reads the latest rollback of red. If red is in memory, so are its rollbacks.
func NewestRollback(g *core.ShardGroup, red, rec *journal.Record) (bool, error) {
	return NewestReversal(g, journal.KindRollback, red, rec)
}

// NewestReversal generalizes NewestRollback to returns (KindReturn).
func NewestReversal(g *core.ShardGroup, kind journal.Kind, red, rec *journal.Record) (bool, error) {
	ok, err := StoredReversal(g, kind, red, rec)
	if ok {
		shown := *rec // so that rec stays on the stack: most redemptions have no reversal
		g.Show(&shown)
		*rec = shown
	}
	return ok, err
}

func StoredReversal(g *core.ShardGroup, kind journal.Kind, red, rec *journal.Record) (bool, error) {
	return g.NewestReversal(kind, red.ID, red.Seq, rec)
}

// ReplayChunk completes the reply to a replayed chunk. For an archived record, the shard returns
// only its position.
func ReplayChunk(g *core.ShardGroup, r *shard.Reply) error {
	var rec journal.Record
	ok, err := Record(g, r.Seq, &rec)
	if !ok {
		return errors.Join(node.ErrHistory, err)
	}
	return shard.ReplayChunk(&rec, r)
}

// HistoryError returns the API error for an unreadable or missing record.
func HistoryError(c *core.Call, err error) *wire.Error {
	if err == nil {
		return core.Fail(c, wire.KeyInternalError, "a journal record is missing")
	}

	return core.AsWire(c, err)
}

// WholeJournal exposes a shard's journal, including archived records, to the views and the index of
// retired codes.
type WholeJournal struct {
	*shard.Shard
	Group *core.ShardGroup
	Log   *slog.Logger
}

var (
	_ views.Source         = (*WholeJournal)(nil)
	_ retiredindex.Journal = (*WholeJournal)(nil)
)

// Record implements views.Source. An unreadable record halts the view.
func (w *WholeJournal) Record(seq uint64, rec *journal.Record) bool {
	return w.logError(StoredRecord(w.Group, seq, rec)) // views store no metadata, so skip decryption
}

// Event satisfies views.Source.
func (w *WholeJournal) Event(id coupon.ID, rec *journal.Record) bool {
	return w.logError(storedEvent(w.Group, id, rec))
}

// ReadBatch implements retiredindex.Journal.
func (w *WholeJournal) ReadBatch(seq uint64) ([]byte, error) {
	var rec journal.Record
	if found, err := StoredRecord(w.Group, seq, &rec); !found {
		return nil, errors.Join(fmt.Errorf("%w: record %d", node.ErrHistory, seq), err)
	}

	return journal.DetailOf(rec.Details, journal.TagRetired), nil
}

func (w *WholeJournal) logError(found bool, err error) bool {
	if err != nil {
		w.Log.Error("an archived record", "shard", w.Group.Index, "error", err)
	}
	return found
}
