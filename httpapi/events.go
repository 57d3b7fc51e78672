package httpapi

import (
	"bufio"
	"context"
	"errors"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Values of the parameter from of a stream.
const (
	fromNow       = "now"
	fromBeginning = "beginning"
)

// listEvents is GET /v1/events.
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
		at, err := x.server.engine.EventsFrom(x.ctx, x.call, from)
		if err != nil {
			return err
		}
		cursor = at
	}
	return x.answer(x.server.engine.Events(x.ctx, x.call, cursor, int(limit)))
}

// sendTestEvent is POST /v1/events/test.
func sendTestEvent(x *exchange) error { return answered(x, x.server.engine.SendTestEvent) }

// streamEvents is GET /v1/events/stream: events as they happen, as server-sent events. It begins
// with the next event, unless the client asks for the beginning of the journal or sends a
// cursor. A client that lost its connection sends the id of the last event as Last-Event-ID and
// misses none. A browser also repeats the parameters of its first request, so the header takes
// precedence.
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
		return refuseField(wire.KeyInvalidQueryParams, "cursor", "The cursor is too long")
	}
	start := ""
	if cursor != "" {
		// A wrong cursor is refused now: after the stream has begun there is no status.
		if _, err := x.server.engine.Events(x.ctx, x.call, cursor, 1); err != nil {
			return err
		}
	} else if from != fromBeginning {
		now, err := x.server.engine.EventsNow(x.ctx, x.call)
		if err != nil {
			return err
		}
		cursor, start = now, now
	}
	x.http.Response.Header.Set("X-Accel-Buffering", "no") // for nginx in front
	return x.startStream(x.server.streaming, x.server.limits.StreamLife, contentSSE,
		func(st *stream, w *bufio.Writer) error { return st.follow(w, cursor, start, tests) })
}

// follow writes events until its context ends, which is the proper end, and a comment at each
// heartbeat. start is a cursor that the client does not know yet: if it loses the connection
// before the first event, it resumes there. tests: it wants test events, too.
func (st *stream) follow(w *bufio.Writer, cursor, start string, tests bool) error {
	out := &eventWriter{out: progress{st, w}}
	err := out.comment("connected")
	if err == nil && start != "" {
		err = out.position(start)
	}
	var beats sync.WaitGroup // and test events
	if err == nil {          // otherwise the stream has ended already, which may be its proper end
		beats.Go(func() { out.beat(st.ctx, st.server.limits.Heartbeat) })
		if tests {
			beats.Go(func() { _ = st.server.engine.FollowTestEvents(st.ctx, st.call, out.event) }) // out keeps what went wrong
		}
		err = st.server.engine.FollowEvents(st.ctx, st.call, cursor, out.event)
	}
	ended := st.ctx.Err() != nil
	st.cancel()
	beats.Wait()
	if ended && (out.err == nil || errors.Is(out.err, st.ctx.Err())) {
		return nil
	}
	return err
}

// eventWriter writes whole events. Another goroutine writes the heartbeats.
type eventWriter struct {
	mu  sync.Mutex
	out progress // guarded by mu
	buf []byte   // guarded by mu
	err error    // guarded by mu; the first failed write
}

func (e *eventWriter) event(event wire.Event) error {
	body, err := encodeJSON(event)
	if err != nil {
		return err
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	e.buf = e.buf[:0]
	if !event.Test { // which is no place to go on from: events before it may still be on their way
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

// position sends an id without data. The client then resumes there, and its program gets no
// event (WHATWG HTML, section 9.2.6).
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
