package offers

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
)

// Note writes down a change that no command of the catalog says. The change has been made: a note that fails
// is logged, and takes nothing back.
func (e *Offers) Note(ctx context.Context, c *core.Call, event, object string, changes ...catalog.Change) {
	own := *c
	own.Key = ""
	body := &catalog.Note{Project: c.Caller.Project, Event: event, Object: object, Changes: changes}
	if _, err := e.core.ChangeCatalog(context.WithoutCancel(ctx), &own, core.OpNote, body, body); err != nil && !errors.Is(err, core.ErrOlderNodes) {
		e.core.Log.Error("failed to record a change in the audit log", "event", event, "object", object, "error", err)
	}
}

// NoteEntry writes down that somebody of the team got a way to be a customer. A shop's programs ask for one whenever a
// customer opens her page: these entries would push out all others.
func (e *Offers) NoteEntry(ctx context.Context, c *core.Call, event, customer string) {
	if core.Proof(&c.Caller).Session != 0 {
		e.Note(ctx, c, event, customer)
	}
}

// noteCustomer writes down which fields of a customer were changed by somebody of the team, and not what they say.
func (e *Offers) noteCustomer(ctx context.Context, c *core.Call, event, id string, request any) {
	if c.Caller.Staff == 0 {
		return // a shop's programs change customers all day; the events say so
	}
	fields := map[string]json.RawMessage{}
	if text, err := json.Marshal(request); err != nil || json.Unmarshal(text, &fields) != nil {
		fields = nil // there is nothing to name
	}
	changes := []catalog.Change{}
	for name := range fields {
		changes = append(changes, catalog.Change{Field: name})
	}
	slices.SortFunc(changes, func(a, b catalog.Change) int { return strings.Compare(a.Field, b.Field) })
	e.Note(ctx, c, event, id, changes...)
}
