package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

type sinkService interface {
	Sinks(ctx context.Context, c engine.Call) (*wire.List[wire.Sink], error)
	Sink(ctx context.Context, c engine.Call, id string) (*wire.Sink, error)
	CreateSink(ctx context.Context, c engine.Call, req *wire.SinkPut) (*wire.Sink, error)
	UpdateSink(ctx context.Context, c engine.Call, id string, req *wire.SinkPut) (*wire.Sink, error)
	DeleteSink(ctx context.Context, c engine.Call, id string) error
	ReplaySink(ctx context.Context, c engine.Call, id string, req *wire.SinkReplay) (*wire.Sink, error)
}

func sinkRoutes() []route {
	const all = "/management/v1/projects/{projectId}/sinks"
	const item = all + "/{sinkId}"
	return []route{
		{method: get, path: all, name: "sinks.list", access: accessAdmin, area: staff.Access, body: bodyNone, handle: listSinks},
		{method: post, path: all, name: "sinks.create", access: accessAdmin, area: staff.Access, body: bodyJSON, handle: createSink},
		{method: get, path: item, name: "sinks.get", access: accessAdmin, area: staff.Access, body: bodyNone, handle: getSink},
		{method: put, path: item, name: "sinks.update", access: accessAdmin, area: staff.Access, body: bodyJSON, handle: updateSink},
		{method: del, path: item, name: "sinks.delete", access: accessAdmin, area: staff.Access, body: bodyNone, handle: deleteSink},
		{method: post, path: item + "/replay", name: "sinks.replay", access: accessAdmin, area: staff.Access, body: bodyJSON, handle: replaySink},
	}
}

// listSinks handles GET /management/v1/projects/{projectId}/sinks.
func listSinks(x *exchange) error {
	return wholeList(x, x.query(), func() (*wire.List[wire.Sink], error) { return x.server.engine.Sinks(x.ctx, x.call) })
}

// createSink handles POST /management/v1/projects/{projectId}/sinks.
func createSink(x *exchange) error { return handleBody(x, x.server.engine.CreateSink) }

// getSink handles GET /management/v1/projects/{projectId}/sinks/{sinkId}.
func getSink(x *exchange) error {
	id, err := x.pathParam("sinkId")
	if err != nil {
		return err
	}
	out, err := x.server.engine.Sink(x.ctx, x.call, id)
	if err != nil {
		return err
	}
	return x.json(out)
}

// updateSink handles PUT /management/v1/projects/{projectId}/sinks/{sinkId}.
func updateSink(x *exchange) error { return handleSinkChange(x, x.server.engine.UpdateSink) }

// replaySink handles POST /management/v1/projects/{projectId}/sinks/{sinkId}/replay.
func replaySink(x *exchange) error { return handleSinkChange(x, x.server.engine.ReplaySink) }

func handleSinkChange[Q any](x *exchange, f func(ctx context.Context, c engine.Call, id string, req *Q) (*wire.Sink, error)) error {
	id, err := x.pathParam("sinkId")
	if err != nil {
		return err
	}
	req, err := decode[Q](x)
	if err != nil {
		return err
	}
	out, err := f(x.ctx, x.call, id, req)
	if err != nil {
		return err
	}
	return x.json(out)
}

// deleteSink handles DELETE /management/v1/projects/{projectId}/sinks/{sinkId}.
func deleteSink(x *exchange) error {
	id, err := x.pathParam("sinkId")
	if err != nil {
		return err
	}
	return x.respondEmpty(x.server.engine.DeleteSink(x.ctx, x.call, id))
}
