package events

import (
	"context"
	"errors"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/reports"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/delivery/queues"
)

// A table sink replicates current state. The catalog leader collects the objects that journal
// records touch and upserts their current rows, so replay is harmless and backfill uses the same
// path. The position in the database is authoritative; the sink's state mirrors it for display.

const (
	// tableRows is the target batch size. An import record can add up to a thousand codes.
	tableRows = 2000
	// tableTimeout bounds one batch.
	tableTimeout = 2 * time.Minute
	// tableRecheckInterval is how often an idle sink rereads the database's position, to detect a restore.
	tableRecheckInterval = time.Minute
)

// tableWorker is a sinkWorker whose sink is a database.
type tableWorker struct {
	sinkWorker
	tables  queues.Tables // nil while there is no connection
	cursor  reports.EventCursor
	rebuild bool  // the tables may reflect a divergent history
	replay  int64 // replay starting with the next batch (sinkReplay.RequestedAt), or 0
	seen    int64 // when the position was last confirmed
}

// serveTables writes changes until ctx ends or the sink changes.
func (e *Events) serveTables(ctx context.Context, d *catalog.Document, body *sinkBody) {
	l := &tableWorker{sinkWorker: sinkWorker{e: e, d: d, body: body, state: e.sinkState(d, body), written: time.Now()}}
	defer l.disconnect()
	l.serve(ctx, func(ctx context.Context) bool {
		more, err := l.next(ctx)
		if err != nil {
			l.disconnect()
			l.fail(ctx, err)
		}
		return more
	})
}

func (l *tableWorker) disconnect() {
	if l.tables != nil {
		l.tables.Close()
		l.tables = nil
	}
}

// connect opens the tables and loads their position.
func (l *tableWorker) connect(ctx context.Context) (err error) {
	connecting, cancel := context.WithTimeout(ctx, sinkTimeout)
	defer cancel()
	if l.tables, err = l.e.queues.OpenTables(connecting, &l.body.Settings, l.d.ID); err != nil {
		l.tables = nil
		return err
	}
	c := core.SystemCall(l.d.Project)
	from := l.tables.Place()
	l.rebuild, l.replay = false, 0
	if r := l.body.Replay; r != nil && r.RequestedAt != l.state.Replay {
		l.replay, from = r.RequestedAt, r.From
	}
	if l.cursor, err = l.e.parseEventCursor(&c, from); err != nil {
		l.e.core.Log.Warn("rebuilding sink tables after a restore", "sink", l.d.ID)
		l.rebuild = true
		l.cursor, err = l.e.parseEventCursor(&c, "")
	}
	return err
}

// next writes the next batch and reports whether a backlog remains.
func (l *tableWorker) next(ctx context.Context) (more bool, err error) {
	if now := l.e.core.Clock.UnixMilli(); now-l.seen >= tableRecheckInterval.Milliseconds() {
		l.disconnect()
		l.seen = now
	}
	if l.tables == nil {
		if err := l.connect(ctx); err != nil {
			return false, err
		}
	}
	if !l.e.hasEventsAfter(l.cursor) {
		// After a crash or a lost response, the database is ahead of the stored state.
		place := l.e.reports.EventCursorText(l.cursor)
		l.changed = l.changed || l.state.Failing != 0 || l.state.Read != place
		l.state.Read = place
		l.state.clearFailure()
		return false, nil
	}
	touched, at, err := l.e.touchedAfter(l.d.Project, l.cursor)
	if err != nil {
		return false, err
	}
	ctx, cancel := context.WithTimeout(ctx, tableTimeout)
	defer cancel()
	batch, err := l.e.rowsOf(ctx, l.d.Project, touched)
	if err != nil {
		return false, err
	}
	batch.Place, batch.Until, batch.Anew = l.e.reports.EventCursorText(at), time.UnixMilli(touched.until), l.rebuild
	rejected, err := l.tables.Put(ctx, batch)
	if errors.Is(err, queues.ErrMoved) {
		l.disconnect() // another leader wrote; reload the position
		return true, nil
	}
	if err != nil {
		return false, err
	}
	l.cursor, l.rebuild, l.seen = at, false, l.e.core.Clock.UnixMilli()
	s := l.state
	if l.replay != 0 { // the database now holds the replay's position
		s.Replay, l.replay = l.replay, 0
	}
	for _, r := range rejected {
		l.e.sinks.total.WithLabelValues("refused").Inc()
		s.addRejection(sinkRejection{ID: r.ID, Type: r.Table, At: l.e.core.Clock.UnixMilli(), Reason: core.SendError(r.Reason)})
	}
	rows := batch.Rows() - len(rejected)
	l.e.sinks.total.WithLabelValues("sent").Add(float64(rows))
	s.Sent += int64(rows)
	s.clearFailure()
	s.Read, s.Until, l.changed = batch.Place, touched.until, true
	return !touched.isComplete, nil
}
