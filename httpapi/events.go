package httpapi

import (
	"bufio"
	"context"
	"errors"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Values of the stream's from parameter.
const (
	fromNow       = "now"
	fromBeginning = "beginning"
)

// listEvents handles GET /v1/events.
func listEvents(x *exchange) error {
	q := x.query()
	q.unsupported("type")
	cursor := q.text("cursor")
	limit := q.number("limit", 1, coupon.ListLimitMax, coupon.ListLimitDefault)
	from := q.instant("created_at[after]")
	q.byCursor()
	if cursor != "" && from != 0 {
		q.fail(wire.KeyInvalidQueryParams, "created_at[after]", "created_at[after] cannot be combined with cursor")
	}
	if q.err != nil {
		return q.err
	}
	if from != 0 {
		at, err := x.server.engine.Reports.EventsFrom(x.ctx, x.call, from)
		if err != nil {
			return err
		}
		cursor = at
	}
	return x.respond(x.server.engine.Events.Events(x.ctx, x.call, cursor, int(limit)))
}

// streamEvents handles GET /v1/events/stream with server-sent events. It starts at the next event
// unless given a cursor or from=beginning. Last-Event-ID resumes without gaps and takes precedence,
// since reconnecting browsers repeat the original query.
func streamEvents(x *exchange) error {
	q := x.query()
	q.unsupported("type")
	cursor := q.text("cursor")
	from := q.oneOf("from", fromNow, fromBeginning)
	tests := q.oneOf("test", "true", "false") == "true"
	if cursor != "" && from != "" {
		q.fail(wire.KeyInvalidQueryParams, "from", "from cannot be combined with cursor")
	}
	if q.err != nil {
		return q.err
	}
	if last := x.http.Request.Header.Peek("Last-Event-ID"); len(last) > 0 {
		cursor = string(last)
	}
	if len(cursor) > queryValueBytesMax {
		return rejectField(wire.KeyInvalidQueryParams, "cursor", "The cursor is too long")
	}
	start := ""
	if cursor != "" {
		// Validate the cursor early: the status cannot change once streaming starts.
		if _, err := x.server.engine.Events.Events(x.ctx, x.call, cursor, 1); err != nil {
			return err
		}
	} else if from != fromBeginning {
		now, err := x.server.engine.Reports.EventsNow(x.ctx, x.call)
		if err != nil {
			return err
		}
		cursor, start = now, now
	}
	x.http.Response.Header.Set("X-Accel-Buffering", "no") // disable nginx buffering
	return x.startStream(x.server.streaming, x.server.limits.StreamLife, contentSSE,
		func(st *stream, w *bufio.Writer) error { return st.follow(w, cursor, start, tests) })
}

// follow writes events and heartbeats until the context is done, which is a clean end. start is
// sent first so that the client can resume before any event. tests includes test events.
func (st *stream) follow(w *bufio.Writer, cursor, start string, tests bool) error {
	out := &eventWriter{out: progressWriter{st, w}}
	err := out.comment("connected")
	if err == nil && start != "" {
		err = out.position(start)
	}
	var beats sync.WaitGroup // heartbeats and test events
	if err == nil {          // otherwise the stream has ended, possibly cleanly
		beats.Go(func() { out.beat(st.ctx, st.server.limits.Heartbeat) })
		if tests {
			// out records the error
			beats.Go(func() { _ = st.server.engine.Events.FollowTestEvents(st.ctx, st.call, out.event) })
		}
		err = st.server.calls.followEvents(st.ctx, st.call, cursor, out.event)
	}
	ended := st.ctx.Err() != nil
	st.cancel()
	beats.Wait()
	if ended && (out.err == nil || errors.Is(out.err, st.ctx.Err())) {
		return nil
	}
	return err
}

// eventWriter serializes concurrent writes of events and heartbeats.
type eventWriter struct {
	mu  sync.Mutex
	out progressWriter // guarded by mu
	buf []byte         // guarded by mu
	err error          // guarded by mu; the first failed write
}

func (e *eventWriter) event(event wire.Event) error {
	body, err := encodeJSON(event)
	if err != nil {
		return err
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	e.buf = e.buf[:0]
	if !event.Test { // a test event is no resume point: earlier events may be in flight
		e.buf = append(e.buf, "id: "...)
		e.buf = append(e.buf, event.Cursor...)
		e.buf = append(e.buf, '\n')
	}
	e.buf = append(e.buf, "event: "...)
	e.buf = append(e.buf, event.Type...)
	e.buf = append(e.buf, "\ndata: "...)
	e.buf = append(e.buf, body...)
	e.buf = append(e.buf, "\n\n"...)
	return e.sendLocked()
}

// position sends an ID without data, which sets the resume point without dispatching an event
// (WHATWG HTML, 9.2.6).
func (e *eventWriter) position(cursor string) error {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.buf = append(e.buf[:0], "id: "...)
	e.buf = append(e.buf, cursor...)
	e.buf = append(e.buf, "\n\n"...)
	return e.sendLocked()
}

func (e *eventWriter) comment(text string) error {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.buf = append(e.buf[:0], ": "...)
	e.buf = append(e.buf, text...)
	e.buf = append(e.buf, "\n\n"...)
	return e.sendLocked()
}

func (e *eventWriter) sendLocked() error {
	if e.err == nil {
		_, e.err = e.out.Write(e.buf)
	}
	if e.err == nil {
		e.err = e.out.flush()
	}
	return e.err
}

// beat sends a comment every interval until ctx ends. When the client is gone, the write fails
// and ends ctx.
func (e *eventWriter) beat(ctx context.Context, every time.Duration) {
	ticks := time.NewTicker(every)
	defer ticks.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticks.C:
			if e.comment("alive") != nil {
				return
			}
		}
	}
}
