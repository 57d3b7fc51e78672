package client

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// EventQuery selects events. With the zero value, Events starts at the oldest event and Follow at
// the present.
type EventQuery struct {
	Limit  int    // 1 to 100; 0 means the server's default
	Cursor string // start after this Event.Cursor or NextCursor
	// Beginning makes Follow start at the oldest event. It cannot be combined with Cursor.
	Beginning bool
	// Tests makes Follow include test events, which have Test set.
	Tests bool
}

func (q EventQuery) values() url.Values {
	return Page{Limit: q.Limit, Cursor: q.Cursor}.values()
}

// SendTestEvent sends a sample event to streams with Tests set, and to the requested webhooks and
// queues.
func (c *Client) SendTestEvent(ctx context.Context, req *wire.TestEventSend, opts ...Option) (*wire.TestEventSent, error) {
	return send[wire.TestEventSent](ctx, c, writeCall(http.MethodPost, opts, "events", "test"), req)
}

// Events lists events, the oldest first.
func (c *Client) Events(ctx context.Context, q EventQuery) (*wire.List[wire.Event], error) {
	return get[wire.List[wire.Event]](ctx, c, readCall("events").withQuery(q.values()))
}

// Follow streams events to deliver, starting at q's position or, by default, when the server first
// responds. It reconnects indefinitely, fails over between nodes, and delivers each event at least
// once (C5). Limit is ignored.
//
// It returns the error from ctx or deliver, or a permanent server error such as an invalid key or
// cursor.
func (c *Client) Follow(ctx context.Context, q EventQuery, deliver func(wire.Event) error) error {
	cursor := q.Cursor
	if q.Beginning && cursor != "" {
		return errors.New("client: an EventQuery has a Cursor or Beginning, not both")
	}
	for attempt := 1; ; attempt++ {
		before, node := cursor, c.current.Load()
		err := c.stream(ctx, q, &cursor, deliver)
		var callbackErr *deliverError
		switch {
		case errors.As(err, &callbackErr):
			return callbackErr.err
		case ctx.Err() != nil:
			return ctx.Err()
		case err != nil && !IsUnavailable(err):
			return err
		case cursor != before:
			attempt = 1
		}

		wait := c.backoff(attempt)
		if cursor == before {
			wait = max(wait, c.failoverStream(node, err))
		}
		if err := sleep(ctx, wait); err != nil {
			return err
		}
	}
}

// failoverStream selects the next node after a stream made no progress, and returns the minimum
// delay. err may be nil, since a node that is cut off from its cluster can still accept streams.
func (c *Client) failoverStream(node uint32, err error) time.Duration {
	failed, rejected := errors.AsType[*Error](err)
	if !rejected {
		c.failover(node)
		return 0
	}

	if failed.nodeSpecific() && c.failover(node) {
		return 0 // Retry-After applied to the previous node
	}

	return failed.RetryAfter
}

// deliverError distinguishes the callback's error from stream errors.
type deliverError struct{ err error }

func (e *deliverError) Error() string { return e.err.Error() }

// stream reads one connection and advances cursor. The server closes streams periodically, so
// reconnect after a nil error too.
func (c *Client) stream(ctx context.Context, query EventQuery, cursor *string, deliver func(wire.Event) error) error {
	ctx, alive, stop := watchStall(ctx, true)
	defer stop()
	params := EventQuery{Cursor: *cursor}.values()
	if query.Beginning && *cursor == "" {
		set(params, "from", "beginning")
	}
	if query.Tests {
		set(params, "test", "true")
	}
	q := readCall("events", "stream").withQuery(params)
	r, err := c.request(ctx, q)
	if err != nil {
		return notSent(err)
	}
	r.Header.Set("Accept", "text/event-stream")
	if *cursor != "" {
		r.Header.Set("Last-Event-ID", *cursor)
	}
	resp, err := c.http.Do(r)
	if err != nil {
		return transportError(q, stalled(ctx, err))
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		return responseError(q, resp)
	}
	return readEvents(&progressReader{in: resp.Body, alive: alive}, func(id string, data []byte) error {
		if len(data) == 0 { // position marker without an event
			*cursor = cmp.Or(id, *cursor)
			return nil
		}
		var e wire.Event
		if err := json.Unmarshal(data, &e); err != nil {
			return fmt.Errorf("client: decode event: %w", err)
		}
		if err := deliver(e); err != nil {
			return &deliverError{err}
		}
		*cursor = cmp.Or(id, *cursor)
		return nil
	})
}

// readEvents parses server-sent events (WHATWG HTML, section 9.2), including ID-only ones. It drops
// a truncated event, which is resent after reconnecting, and ignores comments and unknown fields.
func readEvents(in io.Reader, dispatch func(id string, data []byte) error) error {
	lines := bufio.NewScanner(in)
	lines.Buffer(make([]byte, 0, 4096), eventLineBytesMax)
	lines.Split(wholeLines)
	var id string
	var data []byte
	for lines.Scan() {
		line := lines.Bytes()
		if len(line) == 0 {
			if err := dispatch(id, data); err != nil {
				return err
			}
			data = data[:0]
			continue
		}
		name, value, _ := bytes.Cut(line, []byte(":"))
		value = bytes.TrimPrefix(value, []byte(" "))
		switch string(name) {
		case "id":
			id = string(value)
		case "data":
			if len(data) > 0 {
				data = append(data, '\n')
			}
			if len(data)+len(value) > eventLineBytesMax {
				return fmt.Errorf("client: an event has more than %d bytes", eventLineBytesMax)
			}
			data = append(data, value...)
		}
	}
	if err := lines.Err(); errors.Is(err, bufio.ErrTooLong) {
		return fmt.Errorf("client: a line of the event stream has more than %d bytes", eventLineBytesMax)
	}
	return nil // however the connection ended, the next one resumes
}

// wholeLines is like bufio.ScanLines but drops an unterminated last line.
func wholeLines(data []byte, atEOF bool) (advance int, line []byte, err error) {
	if bytes.IndexByte(data, '\n') < 0 {
		if atEOF {
			return len(data), nil, nil
		}
		return 0, nil, nil
	}
	return bufio.ScanLines(data, atEOF)
}
