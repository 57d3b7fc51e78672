package events

import (
	"context"
	"encoding/json"
	"slices"

	"github.com/scrip-engine/scrip/internal/catalog"
)

// sinkState is a sink's progress, checkpointed in the catalog for the next leader. A crash may
// resend events but skips none.
type sinkState struct {
	// Read is the cursor up to which all events were delivered.
	Read  string `json:"read"`
	Sent  int64  `json:"sent,omitempty"`
	Until int64  `json:"until,omitempty"` // time of the newest delivered event
	// Replay identifies the last replay started (sinkReplay.RequestedAt). Back is the cursor to resume
	// at, and End the replay's upper bound.
	Replay int64  `json:"replay,omitempty"`
	Back   string `json:"back,omitempty"`
	End    int64  `json:"end,omitempty"`
	retryState
	Notified int64           `json:"notified,omitempty"` // when admins were last emailed about a failure
	Refused  []sinkRejection `json:"refused,omitempty"`

	version uint64 // of the document that it was read from
	ordinal uint32
}

// sinkRejection is a permanently rejected event.
type sinkRejection struct {
	ID     string `json:"id"`
	Type   string `json:"type"`
	At     int64  `json:"at"`
	Reason string `json:"reason"`
}

const sinkRejectionsMax = 50

func (s *sinkState) addRejection(r sinkRejection) {
	s.Refused = append(s.Refused, r)
	s.Refused = slices.Clone(s.Refused[max(0, len(s.Refused)-sinkRejectionsMax):])
}

func (e *Events) sinkState(d *catalog.Document, body *sinkBody) *sinkState {
	state := &sinkState{Read: body.From}
	if known, ok := e.core.Catalog.View().DocumentByRef(d.Project, catalog.DocumentSinkState, d.ID); ok {
		var old sinkState
		if json.Unmarshal(known.Body, &old) == nil {
			state = &old
		}
		state.ordinal, state.version = known.Ordinal, known.Version
	}
	return state
}

// putSinkState stores the state. Only the sending node calls it.
func (e *Events) putSinkState(ctx context.Context, d *catalog.Document, state *sinkState) error {
	text, err := json.Marshal(state)
	if err != nil {
		return err
	}
	return e.putState(ctx, d, catalog.DocumentSinkState, text, &state.ordinal, &state.version)
}
