package events

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/delivery/queues"
	"github.com/scrip-engine/scrip/wire"
)

// A source is an external queue whose messages are commands.

type sourceBody struct {
	Name string `json:"name"`
	queues.Settings
	KeyID  string `json:"key_id"` // commands run with this key's permissions
	Active bool   `json:"active"`
	// Generation is the catalog generation in which the source was enabled. A restore changes it,
	// which pauses the source: the original server may still be consuming the queue.
	Generation uint16 `json:"generation,omitempty"`
	// RequireIDs is a removed setting, which new sources store as true for older nodes.
	RequireIDs bool            `json:"require_ids,omitempty"`
	Resume     *streamDecision `json:"resume,omitempty"`
}

// errRestored is reported for a source paused by a restore.
const errRestored = "restored: switch it on when nobody else reads this queue"

const defaultSourceSubject = "commands"

// sourcesMax is per project. Each source holds a connection and a batch in memory.
const sourcesMax = 20

var sourceKind = core.DocumentKind{Kind: catalog.DocumentSource, Name: "source", Op: core.OpSource, Invalid: wire.KeyInvalidPayload}

// Sources lists the project's command sources.
func (e *Events) Sources(ctx context.Context, c core.Call) (*wire.List[wire.Source], error) {
	if err := e.campaigns.RequireAdmin(ctx, &c); err != nil {
		return nil, err
	}
	out := lists.EmptyList[wire.Source](wire.ListData)
	e.core.Catalog.View().EachDocument(c.Caller.Project, catalog.DocumentSource, func(d *catalog.Document) {
		out.Data = append(out.Data, *e.renderSource(d))
	})
	out.Total = int64(len(out.Data))
	return out, nil
}

// Source returns a command source.
func (e *Events) Source(ctx context.Context, c core.Call, id string) (*wire.Source, error) {
	d, err := e.core.FindDocument(ctx, &c, sourceKind, id, core.RoleAdmin)
	if err != nil {
		return nil, err
	}
	return e.renderSource(d), nil
}

// CreateSource creates a command source that starts at the queue's oldest message.
func (e *Events) CreateSource(ctx context.Context, c core.Call, req *wire.SourcePut) (*wire.Source, error) {
	if err := e.campaigns.RequireAdmin(ctx, &c); err != nil {
		return nil, err
	}
	if e.core.Catalog.View().CountDocuments(c.Caller.Project, catalog.DocumentSource) >= sourcesMax {
		return nil, core.Fail(&c, wire.KeyInvalidPayload, fmt.Sprintf("A project can have at most %d sources", sourcesMax))
	}
	body := sourceBody{Active: true, RequireIDs: true, Generation: e.generation(), Settings: queues.Settings{Subject: defaultSourceSubject}}
	if k := e.core.Catalog.View().Key(c.Caller.Key); k != nil && k.Project == c.Caller.Project {
		body.KeyID = k.ID
	}
	if err := e.changeSource(&c, &body, req); err != nil {
		return nil, err
	}
	text, err := json.Marshal(&body)
	if err != nil {
		return nil, core.AsWire(&c, err)
	}
	d, err := e.core.CreateDocument(ctx, &c, sourceKind, req, &catalog.PutDocument{Body: text})
	if err != nil {
		return nil, err
	}
	return e.renderSource(d), nil
}

// UpdateSource updates the fields set in req. A re-enabled source resumes at its last position.
func (e *Events) UpdateSource(ctx context.Context, c core.Call, id string, req *wire.SourcePut) (*wire.Source, error) {
	if err := e.campaigns.RequireAdmin(ctx, &c); err != nil {
		return nil, err
	}
	d, err := e.core.EditDocument(ctx, &c, sourceKind, id, req, func(d *catalog.Document) (string, json.RawMessage, error) {
		known, ok := e.sources.bodies.Of(d)
		if !ok {
			return "", nil, core.Fail(&c, wire.KeyNotSupported, "The source was written by a newer version and cannot be read")
		}
		body := *known
		if err := e.changeSource(&c, &body, req); err != nil {
			return "", nil, err
		}
		if req.ResumeAs != "" {
			body.Resume = &streamDecision{Streams: e.sourceState(d).Streams, As: req.ResumeAs}
		}
		text, err := json.Marshal(&body)
		return "", text, err
	})
	if err != nil {
		return nil, err
	}
	return e.renderSource(d), nil
}

func (e *Events) changeSource(c *core.Call, body *sourceBody, req *wire.SourcePut) error {
	if e.queues == nil {
		return core.Fail(c, wire.KeyNotSupported, "Sources are disabled on this server")
	}
	// Renaming and disabling give no access.
	if req.Active.Or(false) || *req != (wire.SourcePut{Name: req.Name, Active: req.Active}) {
		if err := e.requireProjectAdmin(c); err != nil {
			return err
		}
	}
	if err := checkSecretReuse(c, &body.Settings, req.Address, req.Secret); err != nil {
		return err
	}
	body.Address, body.Subject = cmp.Or(req.Address, body.Address), cmp.Or(req.Subject, body.Subject)
	body.Name, body.KeyID = cmp.Or(req.Name, body.Name), cmp.Or(req.KeyID, body.KeyID)
	body.User, body.Secret, body.Active = req.User.Or(body.User), req.Secret.Or(body.Secret), req.Active.Or(body.Active)
	if req.Active.Or(false) {
		body.Generation = e.generation()
	}
	if err := e.queues.CheckSource(&body.Settings); err != nil {
		return core.Field(c, wire.KeyInvalidPayload, "address", err.Error())
	}
	if err := queues.CheckSubject(body.Subject); err != nil {
		return core.Field(c, wire.KeyInvalidPayload, "subject", err.Error())
	}
	if _, ok := e.access.ActsAs(c.Caller.Project, body.KeyID); !ok {
		return core.Field(c, wire.KeyInvalidPayload, "key_id", "must be the ID of an active API key of this project: commands run with its permissions")
	}
	return nil
}

func (e *Events) generation() uint16 { return e.core.Catalog.View().Cluster().Generation }

// DeleteSource deletes a source and its dead letters.
func (e *Events) DeleteSource(ctx context.Context, c core.Call, id string) error {
	if err := e.campaigns.RequireAdmin(ctx, &c); err != nil {
		return err
	}
	return e.core.DeleteDocument(ctx, &c, sourceKind, id)
}

func (e *Events) renderSource(d *catalog.Document) *wire.Source {
	out := &wire.Source{ID: d.ID, CreatedAt: wire.Time(d.Created), Object: "source"}
	if d.Updated != d.Created {
		out.UpdatedAt = wire.Time(d.Updated)
	}
	body, ok := e.sources.bodies.Of(d)
	if !ok {
		return out
	}
	out.Name, out.Address, out.User, out.Subject, out.KeyID, out.Active = body.Name, body.Address, body.User, body.Subject, body.KeyID, body.Active
	out.RequireIDs = true
	state := e.sourceState(d)
	out.Taken, out.Refused, out.Known, out.TakenAt = state.Taken, state.Refused, state.Known, wire.Time(state.At)
	out.DeadLetters = e.countDeadLetters(d)
	if state.Failing != 0 && body.Active {
		out.Error, out.FailingSince, out.NextAt = state.Error, wire.Time(state.Failing), wire.Time(state.Next)
	}
	if body.Active && body.Generation != e.generation() {
		out.Active, out.Error, out.FailingSince, out.NextAt = false, errRestored, 0, 0
	}
	return out
}

// sourceState is a source's progress, checkpointed in the catalog for the next leader.
type sourceState struct {
	Place      string `json:"place,omitempty"` // see queues.Source
	Taken      int64  `json:"taken,omitempty"`
	Refused    int64  `json:"refused,omitempty"`
	Known      int64  `json:"known,omitempty"`
	At         int64  `json:"at,omitempty"`   // time of the last message
	NotifiedAt int64  `json:"told,omitempty"` // when admins were last emailed
	// Streams are the identities of the streams read so far, the current one first.
	Streams []string `json:"streams,omitempty"`
	retryState

	version uint64 // of the document that it was read from
	ordinal uint32
}

func (e *Events) sourceState(d *catalog.Document) *sourceState {
	state := new(sourceState)
	if known, ok := e.core.Catalog.View().DocumentByRef(d.Project, catalog.DocumentSourceState, d.ID); ok {
		var old sourceState
		if json.Unmarshal(known.Body, &old) == nil {
			state = &old
		}
		state.ordinal, state.version = known.Ordinal, known.Version
	}
	return state
}
