package events

import (
	"encoding/json"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
)

// Renumber implements core.Renumber for webhooks and sinks. They may repeat events, but skip none.
func Renumber(d *catalog.Document, now core.Sequences) (json.RawMessage, error) {
	switch d.Kind {
	case catalog.DocumentWebhook:
		return core.Renumbered(d, func(body *webhookBody) { body.From = now.EventCursor(body.From) })
	case catalog.DocumentWebhookState:
		return core.Renumbered(d, func(state *webhookState) {
			state.From, state.Cursor = now.EventCursor(state.From), now.EventCursor(state.Cursor)
			state.Read, state.Open = "", nil // the worker then starts at Cursor
		})
	case catalog.DocumentSink:
		return core.Renumbered(d, func(body *sinkBody) {
			body.From = now.EventCursor(body.From)
			if body.Replay != nil {
				body.Replay.From = now.EventCursor(body.Replay.From)
			}
		})
	case catalog.DocumentSinkState:
		return core.Renumbered(d, func(state *sinkState) {
			state.Read, state.Back = now.EventCursor(state.Read), now.EventCursor(state.Back)
		})
	}

	return nil, nil
}
