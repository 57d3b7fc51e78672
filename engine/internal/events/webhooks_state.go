package events

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/reports"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// A webhook's progress is checkpointed in the catalog for the next leader. A crash may resend
// events but skips none.

type webhookState struct {
	From string `json:"from"` // the webhook's From when this state was created
	// Read is the read cursor. Open encodes the undelivered events before it; see appendPending.
	Read string `json:"read,omitempty"`
	Open []byte `json:"open,omitempty"`
	// Cursor precedes the first undelivered event. A v1.1.0 leader ignores Read and Open and
	// resends everything after it except Done.
	Cursor string   `json:"cursor"`
	Done   []string `json:"done,omitempty"`
	// Failing is the start of the current run of failures; Arrived is the time of the last success.
	Failing int64 `json:"failing,omitempty"`
	Arrived int64 `json:"arrived,omitempty"`
	// Next is the end of the overload backoff, and Tries the number of consecutive backoffs.
	Tries int   `json:"tries,omitempty"`
	Next  int64 `json:"next,omitempty"`
	// Error is the last delivery error. webhookState.NotifiedAt is when admins were last emailed.
	Error      string           `json:"error,omitempty"`
	NotifiedAt int64            `json:"told,omitempty"`
	Last       []webhookAttempt `json:"last,omitempty"`

	version uint64 // of the document that it was read from
	ordinal uint32
}

// webhookAttempt records a delivery attempt. Before is the cursor for rereading the event, or "" for a
// test event.
type webhookAttempt struct {
	ID     string `json:"id"`
	Type   string `json:"type"`
	Before string `json:"before"`
	At     int64  `json:"at"`
	Status int    `json:"status,omitempty"`
	Millis int64  `json:"millis,omitempty"`
	Error  string `json:"error,omitempty"`
}

// addDelivery adds a delivery, evicting the oldest.
func (s *webhookState) addDelivery(sent webhookAttempt) {
	s.Last = append(s.Last, sent)
	s.Last = s.Last[max(0, len(s.Last)-webhookHistoryMax):]
}

// encode marshals the state, dropping old deliveries until it fits in a document.
func (s *webhookState) encode() (json.RawMessage, error) {
	for {
		text, err := json.Marshal(s)
		if err != nil || len(text) <= catalog.RawBytesMax || len(s.Last) == 0 {
			return text, err
		}
		s.Last = s.Last[1:]
	}
}

// pendingEvent is an event that was read but not yet delivered.
type pendingEvent struct {
	journal int // as in an EventCursor
	seq     uint64
	part    int // index among the events of the record
	// since is the time of the first failure, or 0; next is the time of the next attempt.
	since, next int64
	tries       int
	passed      bool // others were delivered between its attempts

	// Not persisted. event is nil if it must be reread.
	event    *wire.Event
	id       string // of the event, once it has been read
	before   string
	inFlight bool
	sentAt   int64 // when the last request began
}

// position returns the position before the event.
func (w *pendingEvent) position() reports.EventPosition {
	return reports.EventPosition{Seq: w.seq - 1, Part: w.part}
}

// partShift places an event's part above its journal in one stored number.
const partShift = 16

// appendPending encodes w in about 16 bytes.
func appendPending(dst []byte, w *pendingEvent) []byte {
	tries := uint64(w.tries) << 1
	if w.passed {
		tries |= 1
	}
	for _, v := range []uint64{uint64(w.part<<partShift | w.journal), w.seq, uint64(w.since), tries, uint64(max(0, w.next-w.since))} {
		dst = binary.AppendUvarint(dst, v)
	}
	return dst
}

// pending decodes the output of appendPending.
func (s *webhookState) pending() (all []*pendingEvent) {
	for b := s.Open; len(b) > 0; {
		var v [5]uint64
		for i := range v {
			n := 0
			if v[i], n = binary.Uvarint(b); n <= 0 {
				return all
			}
			b = b[n:]
		}
		w := &pendingEvent{seq: v[1], since: int64(v[2]), tries: int(v[3] >> 1), passed: v[3]&1 != 0}
		w.journal, w.part = int(v[0]&(1<<partShift-1)), int(v[0]>>partShift)
		if w.since != 0 {
			w.next = w.since + int64(v[4])
		}
		all = append(all, w)
	}
	return all
}

// retrySummary returns the earliest failure, the next attempt, and the number of undelivered events that have been
// read. That is 0 unless some have failed.
func (s *webhookState) retrySummary() (count, since, next int64) {
	pending := s.pending()

	for _, w := range pending {
		if w.since == 0 {
			continue
		}

		if count == 0 {
			count, since, next = int64(len(pending)), w.since, w.next
		}

		since, next = min(since, w.since), min(next, w.next)
	}

	return count, since, max(next, s.Next)
}

// webhookState loads a webhook's progress, which resets when it is re-enabled.
func (e *Events) webhookState(d *catalog.Document, body *webhookBody) *webhookState {
	state := &webhookState{From: body.From, Cursor: body.From}
	known, ok := e.core.Catalog.View().DocumentByRef(d.Project, catalog.DocumentWebhookState, d.ID)
	if !ok {
		return state
	}
	var old webhookState
	if json.Unmarshal(known.Body, &old) == nil && old.From == body.From {
		state = &old
	} else {
		state.Last = old.Last
	}
	state.ordinal, state.version = known.Ordinal, known.Version
	return state
}

// saveWebhookState stores the state, merging concurrent manual redeliveries.
func (e *Events) saveWebhookState(ctx context.Context, d *catalog.Document, body *webhookBody, state *webhookState) {
	for range core.EditAttemptsMax {
		err := e.putWebhookState(ctx, d, state)
		if err == nil {
			return
		}
		now := e.webhookState(d, body)
		if now.version == state.version {
			e.core.Log.Debug("failed to store webhook position", "webhook", d.ID, "error", err)
			return // retried at the next checkpoint
		}
		for _, sent := range now.Last {
			if !slices.Contains(state.Last, sent) {
				state.addDelivery(sent)
			}
		}
		state.ordinal, state.version = now.ordinal, now.version
	}
}

// recordDelivery records a manual delivery without moving the cursor.
func (e *Events) recordDelivery(ctx context.Context, d *catalog.Document, body *webhookBody, sent webhookAttempt) {
	for range core.EditAttemptsMax {
		state := e.webhookState(d, body)
		state.addDelivery(sent)
		if err := e.putWebhookState(ctx, d, state); err == nil {
			return
		}
	}
	e.core.Log.Debug("failed to record webhook redeliveries", "webhook", d.ID, "event", sent.ID)
}

func (e *Events) putWebhookState(ctx context.Context, d *catalog.Document, state *webhookState) error {
	text, err := state.encode()
	if err != nil {
		return err
	}
	return e.putState(ctx, d, catalog.DocumentWebhookState, text, &state.ordinal, &state.version)
}
