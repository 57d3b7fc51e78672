package events

import (
	"context"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/delivery/queues"
	"github.com/scrip-engine/scrip/wire"
)

// A sink publishes a project's events, in order, to an external queue. The journal serves as the
// outbox.

// QueueOpener validates the addresses of sinks and sources, and connects to them.
type QueueOpener interface {
	// CheckSink validates a sink's settings.
	CheckSink(s *queues.Settings) error
	OpenSink(ctx context.Context, s *queues.Settings) (queues.Sink, error)
	// OpenTables is OpenSink for a database, whose tables belong to one sink.
	OpenTables(ctx context.Context, s *queues.Settings, sink string) (queues.Tables, error)

	// CheckSource validates a source's settings.
	CheckSource(s *queues.Settings) error
	OpenSource(ctx context.Context, s *queues.Settings, from queues.From) (queues.Source, error)
}

type sinkBody struct {
	Name string `json:"name"`
	queues.Settings
	Events    []string `json:"events"`
	Campaigns []string `json:"campaigns,omitempty"`
	Active    bool     `json:"active"`
	Past      bool     `json:"past,omitempty"`
	Pipeline  bool     `json:"pipeline,omitempty"`
	// From is the starting cursor.
	From   string      `json:"from"`
	Replay *sinkReplay `json:"replay,omitempty"`
}

// sinkReplay is a request to resend a range of events.
type sinkReplay struct {
	From        string `json:"from"`
	Until       int64  `json:"until,omitempty"` // 0 means no upper bound
	RequestedAt int64  `json:"asked"`           // request time, which identifies the replay
}

func (b *sinkBody) wants(event *wire.Event) bool {
	return matchesTypes(b.Events, b.Past, event) && (len(b.Campaigns) == 0 || slices.Contains(b.Campaigns, event.Data.CampaignID))
}

// sinksMax is per project. Each sink reads all events.
const sinksMax = 20

var sinkKind = core.DocumentKind{Kind: catalog.DocumentSink, Name: "sink", Op: core.OpSink, Invalid: wire.KeyInvalidPayload}

// Sinks lists the project's event sinks.
func (e *Events) Sinks(ctx context.Context, c core.Call) (*wire.List[wire.Sink], error) {
	if err := e.campaigns.RequireAdmin(ctx, &c); err != nil {
		return nil, err
	}
	out := lists.EmptyList[wire.Sink](wire.ListData)
	e.core.Catalog.View().EachDocument(c.Caller.Project, catalog.DocumentSink, func(d *catalog.Document) {
		out.Data = append(out.Data, *e.renderSink(d))
	})
	out.Total = int64(len(out.Data))
	return out, nil
}

// Sink returns an event sink.
func (e *Events) Sink(ctx context.Context, c core.Call, id string) (*wire.Sink, error) {
	d, err := e.core.FindDocument(ctx, &c, sinkKind, id, core.RoleAdmin)
	if err != nil {
		return nil, err
	}
	return e.renderSink(d), nil
}

// CreateSink creates a sink for future events.
func (e *Events) CreateSink(ctx context.Context, c core.Call, req *wire.SinkPut) (*wire.Sink, error) {
	if err := e.campaigns.RequireAdmin(ctx, &c); err != nil {
		return nil, err
	}
	if e.core.Catalog.View().CountDocuments(c.Caller.Project, catalog.DocumentSink) >= sinksMax {
		return nil, core.Fail(&c, wire.KeyInvalidPayload, fmt.Sprintf("A project can have at most %d sinks", sinksMax))
	}
	body := sinkBody{Active: true, Settings: queues.Settings{Subject: queues.DefaultSubject}, Events: []string{allEvents}}
	if err := e.changeSink(ctx, &c, &body, req); err != nil {
		return nil, err
	}
	text, err := json.Marshal(&body)
	if err != nil {
		return nil, core.AsWire(&c, err)
	}
	d, err := e.core.CreateDocument(ctx, &c, sinkKind, req, &catalog.PutDocument{Body: text})
	if err != nil {
		return nil, err
	}
	return e.renderSink(d), nil
}

// UpdateSink updates the fields set in req. A re-enabled sink resumes at its last position.
func (e *Events) UpdateSink(ctx context.Context, c core.Call, id string, req *wire.SinkPut) (*wire.Sink, error) {
	return e.editSink(ctx, c, id, req, func(body *sinkBody) error { return e.changeSink(ctx, &c, body, req) })
}

// ReplaySink resends the events of a time range, then resumes.
func (e *Events) ReplaySink(ctx context.Context, c core.Call, id string, req *wire.SinkReplay) (*wire.Sink, error) {
	return e.editSink(ctx, c, id, req, func(body *sinkBody) error {
		if err := e.requireProjectAdmin(&c); err != nil {
			return err
		}
		from, set := req.From.Get()
		until := req.Until.Or(0)
		if !set || until != 0 && until <= from {
			return core.Field(&c, wire.KeyInvalidPayload, "from", "must be a timestamp earlier than until")
		}
		place, err := e.reports.EventsFrom(ctx, c, from)
		now := e.core.Clock.UnixMilli()
		body.Replay = &sinkReplay{From: place, Until: min(int64(until), now), RequestedAt: now}
		return err
	})
}

func (e *Events) editSink(ctx context.Context, c core.Call, id string, input any, change func(*sinkBody) error) (*wire.Sink, error) {
	if err := e.campaigns.RequireAdmin(ctx, &c); err != nil {
		return nil, err
	}
	d, err := e.core.EditDocument(ctx, &c, sinkKind, id, input, func(d *catalog.Document) (string, json.RawMessage, error) {
		known, ok := e.sinks.bodies.Of(d)
		if !ok {
			return "", nil, core.Fail(&c, wire.KeyNotSupported, "The sink was written by a newer version and cannot be read")
		}
		body := *known
		if err := change(&body); err != nil {
			return "", nil, err
		}
		text, err := json.Marshal(&body)
		return "", text, err
	})
	if err != nil {
		return nil, err
	}
	return e.renderSink(d), nil
}

func (e *Events) changeSink(ctx context.Context, c *core.Call, body *sinkBody, req *wire.SinkPut) error {
	if e.queues == nil {
		return core.Fail(c, wire.KeyNotSupported, "Sinks are disabled on this server")
	}
	// Renaming and disabling give no access.
	if req.Active.Or(false) || !reflect.DeepEqual(*req, wire.SinkPut{Name: req.Name, Active: req.Active}) {
		if err := e.requireProjectAdmin(c); err != nil {
			return err
		}
	}
	if err := checkSecretReuse(c, &body.Settings, req.Address, req.Secret); err != nil {
		return err
	}
	if req.Address != "" {
		body.Address = req.Address
	}
	if req.Subject != "" {
		body.Subject = req.Subject
	}
	if req.Name != "" {
		body.Name = req.Name
	}
	body.User, body.Secret = req.User.Or(body.User), req.Secret.Or(body.Secret)
	if err := e.queues.CheckSink(&body.Settings); err != nil {
		return core.Field(c, wire.KeyInvalidPayload, "address", err.Error())
	}
	if err := queues.CheckSubject(body.Subject); err != nil {
		return core.Field(c, wire.KeyInvalidPayload, "subject", err.Error())
	}
	if req.Events != nil {
		body.Events = sortedUnique(req.Events)
	}
	if err := checkTypes(c, body.Events); err != nil {
		return err
	}
	if req.CampaignIDs != nil {
		body.Campaigns = sortedUnique(req.CampaignIDs)
	}
	for _, id := range body.Campaigns {
		if campaign, ok := e.core.Catalog.View().CampaignByRef(c.Caller.Project, id); !ok || campaign.ID != id {
			return core.Field(c, wire.KeyInvalidPayload, "campaign_ids", fmt.Sprintf("contains the unknown campaign ID %q", id))
		}
	}
	body.Pipeline = req.Pipeline.Or(body.Pipeline)
	body.Past, body.Active = req.Past.Or(body.Past), req.Active.Or(body.Active)
	if body.From != "" {
		return nil
	}
	from, err := e.reports.EventsNow(ctx, *c)
	body.From = from
	return err
}

// DeleteSink deletes a sink.
func (e *Events) DeleteSink(ctx context.Context, c core.Call, id string) error {
	if err := e.campaigns.RequireAdmin(ctx, &c); err != nil {
		return err
	}
	return e.core.DeleteDocument(ctx, &c, sinkKind, id)
}

func (e *Events) renderSink(d *catalog.Document) *wire.Sink {
	out := &wire.Sink{ID: d.ID, Events: []string{}, CreatedAt: wire.Time(d.Created), Object: "sink"}
	if d.Updated != d.Created {
		out.UpdatedAt = wire.Time(d.Updated)
	}
	body, ok := e.sinks.bodies.Of(d)
	if !ok {
		return out
	}
	out.Name, out.Address, out.User, out.Subject = body.Name, body.Address, body.User, body.Subject
	out.Events, out.CampaignIDs, out.Active, out.Past = body.Events, body.Campaigns, body.Active, body.Past
	out.Pipeline = body.Pipeline
	state := e.sinkState(d, body)
	out.Sent, out.SentUntil = state.Sent, wire.Time(state.Until)
	if state.Failing != 0 && body.Active {
		out.Error, out.FailingSince, out.NextAt = state.Error, wire.Time(state.Failing), wire.Time(state.Next)
	}
	for _, r := range slices.Backward(state.Refused) {
		out.Refused = append(out.Refused, wire.SinkRefusal{ID: r.ID, Type: r.Type, RefusedAt: wire.Time(r.At), Reason: r.Reason})
	}
	return out
}
