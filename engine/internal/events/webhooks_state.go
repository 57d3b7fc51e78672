package events

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// How far a webhook has come is a document of the catalog, so that another leader goes on there. It is written
// down now and then: after a crash some events are sent again, and none is left out.

// webhookState is how far a webhook has come.
type webhookState struct {
	From string `json:"from"` // of the webhook when this began
	// Read is up to where events were read. Open are those before it that have not arrived (appendWaiting).
	Read string `json:"read,omitempty"`
	Open []byte `json:"open,omitempty"`
	// Cursor is before the first event that has not arrived. A leader of v1.1.0 goes on there: it knows neither
	// Read nor Open, and sends again what has arrived behind it, but for Done.
	Cursor string   `json:"cursor"`
	Done   []string `json:"done,omitempty"`
	// Failing is since when nothing has arrived, though it was tried; Arrived is when something did.
	Failing int64 `json:"failing,omitempty"`
	Arrived int64 `json:"arrived,omitempty"`
	// Next is until when the receiver is left alone, and Tries how often it has asked for that in a row.
	Tries int   `json:"tries,omitempty"`
	Next  int64 `json:"next,omitempty"`
	// Error is the last answer to an event that waits. Told is when a mail said so.
	Error string        `json:"error,omitempty"`
	Told  int64         `json:"told,omitempty"`
	Last  []webhookSent `json:"last,omitempty"`

	version uint64 // of the document that it was read from
	ordinal uint32
}

// webhookSent is an event that was sent. Before is the cursor by which it is read again; a test event has none.
type webhookSent struct {
	ID     string `json:"id"`
	Type   string `json:"type"`
	Before string `json:"before"`
	At     int64  `json:"at"`
	Status int    `json:"status,omitempty"`
	Millis int64  `json:"millis,omitempty"`
	Error  string `json:"error,omitempty"`
}

// note adds a delivery; the oldest makes room.
func (s *webhookState) note(sent webhookSent) {
	s.Last = append(s.Last, sent)
	s.Last = slices.Clone(s.Last[max(0, len(s.Last)-webhookLast):])
}

// text is what is stored. Where a cluster's cursors are long, fewer deliveries have room beside them.
func (s *webhookState) text() (json.RawMessage, error) {
	for {
		text, err := json.Marshal(s)
		if err != nil || len(text) <= catalog.RawBytesMax || len(s.Last) == 0 {
			return text, err
		}
		s.Last = s.Last[1:]
	}
}

// webhookWaiting is an event that was read and has not arrived.
type webhookWaiting struct {
	journal int // as in an EventCursor
	seq     uint64
	// since is when it was refused first, 0 if it was not; next is when it is tried again.
	since, next int64
	tries       int
	passed      bool // others have arrived between two of its tries

	// What only the leader that sends it knows: the event as it was read, or nil, and whether it is on its way.
	event  *wire.Event
	before string
	going  bool
}

// appendWaiting stores an event in some 16 bytes.
func appendWaiting(dst []byte, w *webhookWaiting) []byte {
	tries := uint64(w.tries) << 1
	if w.passed {
		tries |= 1
	}
	for _, v := range []uint64{uint64(w.journal), w.seq, uint64(w.since), tries, uint64(max(0, w.next-w.since))} {
		dst = binary.AppendUvarint(dst, v)
	}
	return dst
}

// waiting reads what appendWaiting has stored.
func (s *webhookState) waiting() (all []*webhookWaiting) {
	for b := s.Open; len(b) > 0; {
		var v [5]uint64
		for i := range v {
			n := 0
			if v[i], n = binary.Uvarint(b); n <= 0 {
				return all
			}
			b = b[n:]
		}
		w := &webhookWaiting{journal: int(v[0]), seq: v[1], since: int64(v[2]), tries: int(v[3] >> 1), passed: v[3]&1 != 0}
		if w.since != 0 {
			w.next = w.since + int64(v[4])
		}
		all = append(all, w)
	}
	return all
}

// refused says how many events are tried again, since when the first of them is, and when the next one is.
func (s *webhookState) refused() (count, since, next int64) {
	for _, w := range s.waiting() {
		if w.since == 0 {
			continue
		}
		if count++; count == 1 {
			since, next = w.since, w.next
		}
		since, next = min(since, w.since), min(next, w.next)
	}
	return count, since, max(next, s.Next)
}

// webhookState reads how far a webhook has come; one that was switched on again begins anew.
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

// keepWebhookState writes down how far a webhook has come. Somebody may have sent an event again meanwhile, which is
// noted there, too.
func (e *Events) keepWebhookState(ctx context.Context, d *catalog.Document, body *webhookBody, state *webhookState) {
	for range core.EditAttemptsMax {
		err := e.putWebhookState(ctx, d, state)
		if err == nil {
			return
		}
		now := e.webhookState(d, body)
		if now.version == state.version {
			e.core.Log.Debug("failed to store webhook position", "webhook", d.ID, "error", err)
			return // the next time writes it
		}
		for _, sent := range now.Last {
			if !slices.Contains(state.Last, sent) {
				state.note(sent)
			}
		}
		state.ordinal, state.version = now.ordinal, now.version
	}
}

// noteDelivery adds what somebody has sent again, and leaves the webhook where it is.
func (e *Events) noteDelivery(ctx context.Context, d *catalog.Document, body *webhookBody, sent webhookSent) {
	for range core.EditAttemptsMax {
		state := e.webhookState(d, body)
		state.note(sent)
		if err := e.putWebhookState(ctx, d, state); err == nil {
			return
		}
	}
	e.core.Log.Debug("failed to record webhook redeliveries", "webhook", d.ID, "event", sent.ID)
}

func (e *Events) putWebhookState(ctx context.Context, d *catalog.Document, state *webhookState) error {
	text, err := state.text()
	if err != nil {
		return err
	}
	return e.putState(ctx, d, catalog.DocumentWebhookState, text, &state.ordinal, &state.version)
}
