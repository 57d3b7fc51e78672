package events

import (
	"cmp"
	"context"
	"encoding/binary"
	"errors"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/reports"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

// The event stream merges the shard and catalog journals by time, preserving the order within each.
// A cursor holds one position per journal.

func (e *Events) parseEventCursor(c *core.Call, text string) (reports.EventCursor, error) {
	at := make(reports.EventCursor, 1+len(e.core.Shards))
	if text == "" {
		return at, nil
	}
	b, err := e.lists.OpenCursor(c, lists.CursorEvents, text)
	if err != nil {
		return nil, err
	}
	mark, n := binary.Uvarint(b)
	restored := func() (reports.EventCursor, error) {
		return nil, core.Field(c, wire.KeyInvalidQueryParams, "cursor",
			"is from before a restore from backup, and later events were lost; start again without a cursor")
	}
	if n <= 0 || mark != e.reports.Generations() {
		return restored()
	}
	b = b[n:]
	for i := range at {
		v, n := binary.Uvarint(b)
		if n <= 0 {
			return nil, core.Field(c, wire.KeyInvalidQueryParams, "cursor", "was issued for a different number of shards; start again without a cursor")
		}
		at[i].Seq, b = v, b[n:]
	}
	if next, n := binary.Uvarint(b); next == reports.CursorPartsMark && len(b) == n+len(at) {
		for i, part := range b[n:] {
			at[i].Part = int(part)
		}
		b = nil
	}
	// logs were merged, or recovery has yet to change the generation
	if len(b) > 0 || e.node.Recovery != nil && e.isCursorAhead(at) {
		return restored()
	}
	return at, nil
}

// eventScanMax bounds the records scanned per call to a few milliseconds. Most may belong to other
// projects, so a short or empty page does not imply the end.
const eventScanMax = 10_000

// hasEventsAfter reports whether any journal has records after the cursor.
func (e *Events) hasEventsAfter(at reports.EventCursor) bool {
	if at[0].Seq < e.core.Catalog.View().JournalLast() {
		return true
	}
	for i, g := range e.core.Shards {
		if at[i+1].Seq < g.State.LastSeq() {
			return true
		}
	}
	return false
}

// isCursorAhead reports whether the cursor is past the end of any journal.
func (e *Events) isCursorAhead(at reports.EventCursor) bool {
	before := at[0].Seq > e.core.Catalog.View().JournalLast()
	for i, g := range e.core.Shards {
		before = before || at[i+1].Seq > g.State.LastSeq()
	}
	return before
}

// Events lists events after a cursor, the oldest first; "" is the beginning.
func (e *Events) Events(ctx context.Context, c core.Call, cursor string, limit int) (*wire.List[wire.Event], error) {
	if err := e.core.Admit(ctx, &c, core.RoleViewer); err != nil {
		return nil, err
	}
	if err := core.StillAllowed(&c, e.core.Catalog.View()); err != nil {
		return nil, err
	}
	at, err := e.parseEventCursor(&c, cursor)
	if err != nil {
		return nil, err
	}
	out := &wire.List[wire.Event]{DataRef: wire.ListData, Data: []wire.Event{}, TotalIsEstimate: true}
	scan := newEventScan(everyType)
	limit = lists.SizeOf(queries.Page{Limit: limit})
	for len(out.Data) < limit && !scan.isExhausted() {
		ev, place, err := e.nextEvent(&c, at, scan)
		if err != nil {
			return nil, domain.HistoryError(&c, err)
		}
		if place.journal == noJournal {
			break
		}
		out.Data = append(out.Data, ev)
	}
	out.Total = int64(len(out.Data))
	out.NextCursor = e.reports.EventCursorText(at)
	out.HasMore = e.hasEventsAfter(at)
	return out, nil
}

// FollowEvents delivers events after a cursor until ctx ends or deliver fails.
func (e *Events) FollowEvents(ctx context.Context, c core.Call, cursor string, deliver func(wire.Event) error) error {
	if err := e.core.Admit(ctx, &c, core.RoleViewer); err != nil {
		return err
	}
	at, err := e.parseEventCursor(&c, cursor)
	if err != nil {
		return err
	}
	ctx, cancel := e.reports.UntilExpired(ctx, &c)
	defer cancel()
	for {
		more, done := e.core.Applied.Wait()
		for {
			scan := newEventScan(everyType)
			ev, place, err := e.nextEvent(&c, at, scan)
			if err != nil {
				err = domain.HistoryError(&c, err)
			} else {
				err = e.reports.StillOpen(&c) // check after reading, so no event follows a revocation
			}
			if err != nil {
				done()
				return err
			}
			if place.journal == noJournal && scan.isExhausted() && ctx.Err() == nil && e.core.Running.Err() == nil {
				continue // scan limit reached
			}
			if place.journal == noJournal {
				break
			}
			if err := deliver(ev); err != nil {
				done()
				return err
			}
		}
		select {
		case <-more:
			done()
		case <-ctx.Done():
			done()
			if err := e.reports.StillOpen(&c); err != nil {
				return err
			}
			return core.Fail(&c, wire.KeyUnavailable, ctx.Err().Error())
		case <-e.core.Running.Done():
			done()
			return core.Fail(&c, wire.KeyDraining, "")
		}
	}
}

var errNoEvent = errors.New("no event")

const noJournal = -1

// eventScan is the state of one bounded pass over the journals.
type eventScan struct {
	types   []string // the shards' records of other types are not rendered; catalog events always are
	records int      // read so far
	reader  domain.RecordScanner
}

func newEventScan(types []string) *eventScan { return &eventScan{types: types} }

func (s *eventScan) isExhausted() bool { return s.records >= eventScanMax }

// eventPlace locates an event in the journals.
type eventPlace struct {
	journal       int // as in an EventCursor, or noJournal
	before, after reports.EventPosition
}

// nextEvent returns the project's oldest event after at, and advances at. It stops when the scan is
// exhausted. Errors are history read errors.
func (e *Events) nextEvent(c *core.Call, at reports.EventCursor, scan *eventScan) (event wire.Event, place eventPlace, err error) {
	place.journal = noJournal
	for i := range at {
		ev, after, err := e.peekEvent(c, at, i, scan)
		if err != nil && !errors.Is(err, errNoEvent) {
			return event, eventPlace{journal: noJournal}, err
		}
		if err == nil && (place.journal == noJournal || ev.CreatedAt < event.CreatedAt) {
			event, place = ev, eventPlace{i, at[i], after}
		}
	}
	if place.journal != noJournal {
		at[place.journal] = place.after
		event.Cursor = e.reports.EventCursorText(at)
	}
	return event, place, nil
}

// eventAt rereads the event at a position of a journal. ok is false if it is no longer retained. before
// is the cursor that precedes it.
func (e *Events) eventAt(c *core.Call, journal int, position reports.EventPosition) (event wire.Event, before string, ok bool, err error) {
	at, scan := make(reports.EventCursor, 1+len(e.core.Shards)), newEventScan(everyType)
	at[journal] = position
	event, after, err := e.peekEvent(c, at, journal, scan)
	if errors.Is(err, errNoEvent) || err == nil && at[journal] != position {
		return event, "", false, nil
	}
	if err != nil {
		return event, "", false, err
	}
	event.Cursor = e.reports.CursorAt(journal, after, int64(event.CreatedAt))
	return event, e.reports.CursorAt(journal, position, int64(event.CreatedAt)), true, nil
}

// peekEvent returns the next event of one journal and the position after it. It moves at over the events
// that are not visible to the caller.
func (e *Events) peekEvent(c *core.Call, at reports.EventCursor, i int, scan *eventScan) (event wire.Event, after reports.EventPosition, err error) {
	if i == 0 {
		event, err = e.peekCatalog(c, at)
		return event, reports.EventPosition{Seq: at[0].Seq + 1}, err
	}
	g := e.core.Shards[i-1]
	for !scan.isExhausted() {
		rec, ok, err := scan.reader.Read(g, at[i].Seq+1)
		if err != nil || !ok {
			return event, after, cmp.Or(err, errNoEvent)
		}
		scan.records++

		after = at[i].Next(rec)
		if rec.Project == c.Caller.Project && includesType(scan.types, reports.TypeOfEvent(rec, at[i].Part)) {
			if ev, ok, err := e.reports.EventOf(c, g, rec, at[i].Part); ok || err != nil {
				return ev, after, err
			}
		}
		at[i] = after
	}
	return event, after, errNoEvent
}

func (e *Events) peekCatalog(c *core.Call, at reports.EventCursor) (wire.Event, error) {
	v := e.core.Catalog.View()
	for {
		records, _ := v.JournalAfter(at[0].Seq, 1)
		if len(records) == 0 {
			return wire.Event{}, errNoEvent
		}
		r := records[0]
		at[0].Seq = r.Seq - 1
		if ev, ok := e.reports.CatalogEvent(c, v, r); ok && r.Project == c.Caller.Project {
			return ev, nil
		}
		at[0].Seq = r.Seq
	}
}
