package events

import (
	"context"
	"encoding/json"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
)

// sinkState is how far a sink has come: a document of the catalog, so that another leader goes on there. It is written
// down now and then. After a crash some events are sent again, and none is left out.
type sinkState struct {
	// Read is up to where all events have arrived.
	Read  string `json:"read"`
	Sent  int64  `json:"sent,omitempty"`
	Until int64  `json:"until,omitempty"` // when the newest event happened that has arrived
	// Replay is the one that was begun last (sinkReplay.Asked). Back is where the sink goes on after it, and End when it ends.
	Replay int64  `json:"replay,omitempty"`
	Back   string `json:"back,omitempty"`
	End    int64  `json:"end,omitempty"`
	trouble
	Notified int64         `json:"notified,omitempty"` // when admins were last emailed about a failure
	Refused  []sinkRefused `json:"refused,omitempty"`

	version uint64 // of the document that it was read from
	ordinal uint32
}

// sinkRefused is an event that the queue will never take.
type sinkRefused struct {
	ID     string `json:"id"`
	Type   string `json:"type"`
	At     int64  `json:"at"`
	Reason string `json:"reason"`
}

// sinkRefusedMax is how many of them one sees.
const sinkRefusedMax = 50

func (s *sinkState) refuse(r sinkRefused) {
	s.Refused = append(s.Refused, r)
	s.Refused = slices.Clone(s.Refused[max(0, len(s.Refused)-sinkRefusedMax):])
}

// sinkState reads how far a sink has come.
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

// putSinkState writes it down. Only the node that sends does.
func (e *Events) putSinkState(ctx context.Context, d *catalog.Document, state *sinkState) error {
	text, err := json.Marshal(state)
	if err != nil {
		return err
	}
	return e.putState(ctx, d, catalog.DocumentSinkState, text, &state.ordinal, &state.version)
}
