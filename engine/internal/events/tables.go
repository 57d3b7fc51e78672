package events

import (
	"context"
	"errors"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/sinks"
)

// A table sink replicates current state. The catalog leader collects the objects that journal
// records touch and upserts their current rows, so replay is harmless and backfill uses the same
// path. The position in the database is authoritative; the sink's state mirrors it for display.

const (
	// tableRows is the target batch size. An import record can add up to a thousand codes.
	tableRows = 2000
	// tableAnswer bounds one batch.
	tableAnswer = 2 * time.Minute
	// tableLook is how often an idle sink rereads the database's position, to detect a restore.
	tableLook = time.Minute
)

// tableLine is a sinkLine whose sink is a database.
type tableLine struct {
	sinkLine
	tables sinks.Tables // nil while there is no connection
	place  offers.EventCursor
	anew   bool  // the tables may reflect a divergent history
	replay int64 // replay starting with the next batch (sinkReplay.Asked), or 0
	seen   int64 // when the position was last confirmed
}

// serveTables writes changes until ctx ends or the sink changes.
func (e *Events) serveTables(ctx context.Context, d *catalog.Document, body *sinkBody) {
	l := &tableLine{sinkLine: sinkLine{e: e, d: d, body: body, state: e.sinkState(d, body), written: time.Now()}}
	defer l.leave()
	l.serve(ctx, func(ctx context.Context) bool {
		more, err := l.next(ctx)
		if err != nil {
			l.leave()
			l.fail(ctx, err)
		}
		return more
	})
}

func (l *tableLine) leave() {
	if l.tables != nil {
		l.tables.Close()
		l.tables = nil
	}
}

// enter opens the tables and loads their position.
func (l *tableLine) enter(ctx context.Context) (err error) {
	connecting, cancel := context.WithTimeout(ctx, sinkAnswer)
	defer cancel()
	if l.tables, err = l.e.Queues.OpenTables(connecting, &l.body.Settings, l.d.ID); err != nil {
		l.tables = nil
		return err
	}
	c := core.OwnCall(l.d.Project)
	from := l.tables.Place()
	l.anew, l.replay = false, 0
	if r := l.body.Replay; r != nil && r.Asked != l.state.Replay {
		l.replay, from = r.Asked, r.From
	}
	if l.place, err = l.e.parseEventCursor(&c, from); err != nil {
		l.e.core.Log.Warn("rebuilding sink tables after a restore", "sink", l.d.ID)
		l.anew = true
		l.place, err = l.e.parseEventCursor(&c, "")
	}
	return err
}

// next writes the next batch and reports whether more may follow.
func (l *tableLine) next(ctx context.Context) (more bool, err error) {
	if now := l.e.core.Clock.UnixMilli(); now-l.seen >= tableLook.Milliseconds() {
		l.leave()
		l.seen = now
	}
	if l.tables == nil {
		if err := l.enter(ctx); err != nil {
			return false, err
		}
	}
	if !l.e.eventsBehind(l.place) {
		// After a crash or a lost response, the database is ahead of the stored state.
		place := l.e.offers.EventCursorText(l.place)
		l.changed = l.changed || l.state.Failing != 0 || l.state.Read != place
		l.state.Read = place
		l.state.works()
		return false, nil
	}
	touched, at, err := l.e.touchedBehind(l.d.Project, l.place)
	if err != nil {
		return false, err
	}
	ctx, cancel := context.WithTimeout(ctx, tableAnswer)
	defer cancel()
	batch, err := l.e.rowsOf(ctx, l.d.Project, touched)
	if err != nil {
		return false, err
	}
	batch.Place, batch.Until, batch.Anew = l.e.offers.EventCursorText(at), time.UnixMilli(touched.until), l.anew
	refused, err := l.tables.Put(ctx, batch)
	if errors.Is(err, sinks.ErrMoved) {
		l.leave() // another leader wrote; reload the position
		return true, nil
	}
	if err != nil {
		return false, err
	}
	l.place, l.anew, l.seen = at, false, l.e.core.Clock.UnixMilli()
	s := l.state
	if l.replay != 0 { // the database now holds the replay's position
		s.Replay, l.replay = l.replay, 0
	}
	for _, r := range refused {
		l.e.sinks.total.WithLabelValues("refused").Inc()
		s.refuse(sinkRefused{ID: r.ID, Type: r.Table, At: l.e.core.Clock.UnixMilli(), Reason: core.SendError(r.Reason)})
	}
	rows := batch.Rows() - len(refused)
	l.e.sinks.total.WithLabelValues("sent").Add(float64(rows))
	s.Sent += int64(rows)
	s.works()
	s.Read, s.Until, l.changed = batch.Place, touched.until, true
	return true, nil
}
