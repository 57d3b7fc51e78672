package reports

import (
	"context"
	"encoding/binary"
	"math"
	"slices"
	"sort"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// EventsNow returns the cursor after every event acknowledged before the call.
func (svc *Service) EventsNow(ctx context.Context, c core.Call) (string, error) {
	v, _, err := svc.lists.BeginList(ctx, &c)
	if err != nil {
		return "", err
	}
	at := make(EventCursor, 1+len(svc.core.Shards))
	at[0].Seq = v.JournalLast()
	for i, g := range svc.core.Shards {
		at[i+1].Seq = g.State.LastSeq()
	}
	return svc.EventCursorText(at), nil
}

// EventsFrom returns the cursor before the first event at or after a time.
func (svc *Service) EventsFrom(ctx context.Context, c core.Call, at wire.Time) (string, error) {
	v, _, err := svc.lists.BeginList(ctx, &c)
	if err != nil {
		return "", err
	}
	cursor := make(EventCursor, 1+len(svc.core.Shards))
	cursor[0].Seq = catalogUpTo(v, int64(at)-1)
	for i, g := range svc.core.Shards {
		cursor[i+1].Seq = journalUpTo(g, int64(at)-1)
	}
	return svc.EventCursorText(cursor), nil
}

// cursorAfter returns the cursor just after the first event of rec.
func (svc *Service) cursorAfter(g *core.ShardGroup, rec *journal.Record) string {
	return svc.CursorAt(g.Index+1, EventPosition{Seq: rec.Seq - 1}.Next(rec), rec.Stamp)
}

// CursorAt returns a cursor with one journal at a position and the others at stamp. Like the stream, it
// orders events by time, then by journal. Records appended later follow the cursor whatever their
// stamp.
func (svc *Service) CursorAt(journal int, position EventPosition, stamp int64) string {
	at := make(EventCursor, 1+len(svc.core.Shards))
	for i := range at {
		upTo := stamp // earlier journals win ties
		if i > journal {
			upTo--
		}
		switch i {
		case journal:
			at[i] = position
		case 0:
			at[i].Seq = catalogUpTo(svc.core.Catalog.View(), upTo)
		default:
			at[i].Seq = journalUpTo(svc.core.Shards[i-1], upTo)
		}
	}
	return svc.EventCursorText(at)
}

// journalUpTo returns the sequence number of the last record at or before stamp. Stamps are
// monotonic (P9).
func journalUpTo(g *core.ShardGroup, stamp int64) uint64 {
	return uint64(sort.Search(int(g.State.LastSeq()), func(i int) bool {
		var rec journal.Record
		ok, _ := domain.Record(g, uint64(i)+1, &rec) // an unreadable record moves the cursor back
		return !ok || rec.Stamp > stamp
	}))
}

// catalogUpTo is journalUpTo for the catalog, which retains only recent records.
func catalogUpTo(v catalog.View, stamp int64) uint64 {
	return uint64(sort.Search(int(v.JournalLast()), func(i int) bool {
		records, _ := v.JournalAfter(uint64(i), 1)
		return len(records) == 0 || records[0].Stamp > stamp
	}))
}

// EventPosition is a place between two events of one journal.
type EventPosition struct {
	Seq  uint64 // of the last record whose events all precede it
	Part int    // how many events of the next record precede it
}

// Next returns the position after the event at p, which belongs to rec.
func (p EventPosition) Next(rec *journal.Record) EventPosition {
	if TypeOfEvent(rec, p.Part+1) != "" {
		return EventPosition{p.Seq, p.Part + 1}
	}

	return EventPosition{Seq: p.Seq + 1}
}

// IsBefore reports whether p precedes another position in its journal.
func (p EventPosition) IsBefore(other EventPosition) bool {
	return p.Seq < other.Seq || p.Seq == other.Seq && p.Part < other.Part
}

// EventCursor holds the position in the catalog's journal, then in each shard's.
type EventCursor []EventPosition

// CursorPartsMark follows the sequences of a cursor that is inside a record, and precedes the Part of each
// position. No sequence is as large. Other cursors have the form that older releases read.
const CursorPartsMark = math.MaxUint64

func (svc *Service) EventCursorText(at EventCursor) string {
	b := binary.AppendUvarint(nil, svc.Generations())
	for _, p := range at {
		b = binary.AppendUvarint(b, p.Seq)
	}

	if slices.ContainsFunc(at, func(p EventPosition) bool { return p.Part > 0 }) {
		b = binary.AppendUvarint(b, CursorPartsMark)
		for _, p := range at {
			b = append(b, byte(p.Part))
		}
	}

	return svc.lists.SignCursor(lists.CursorEvents, b)
}

// Generations hashes the shard generations. The value changes with a restore.
func (svc *Service) Generations() (mark uint64) {
	for _, g := range svc.core.Shards {
		mark = mark*31 + uint64(g.State.Generation())
	}
	return mark
}
