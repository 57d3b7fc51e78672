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
		{method: get, path: all, name: "sinks.list", access: accessAdmin, area: staff.Access, data: dataNone, priority: priorityReport, body: bodyNone, handle: unpaged(Engine.Sinks)},
		{method: post, path: all, name: "sinks.create", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: withBody(Engine.CreateSink)},
		{method: get, path: item, name: "sinks.get", access: accessAdmin, area: staff.Access, data: dataNone, priority: priorityNormal, body: bodyNone, handle: getSink},
		{method: put, path: item, name: "sinks.update", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: handleSinkChange(Engine.UpdateSink)},
		{method: del, path: item, name: "sinks.delete", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: deleteSink},
		{method: post, path: item + "/replay", name: "sinks.replay", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: handleSinkChange(Engine.ReplaySink)},
	}
}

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

func handleSinkChange[Q any](f func(e Engine, ctx context.Context, c engine.Call, id string, req *Q) (*wire.Sink, error)) handler {
	return func(x *exchange) error {
		id, err := x.pathParam("sinkId")
		if err != nil {
			return err
		}
		req, err := decode[Q, wire.Sink](x)
		if err != nil {
			return err
		}
		out, err := f(x.server.engine, x.ctx, x.call, id, req)
		if err != nil {
			return err
		}
		return x.json(out)
	}
}

// deleteSink handles DELETE /management/v1/projects/{projectId}/sinks/{sinkId}.
func deleteSink(x *exchange) error {
	id, err := x.pathParam("sinkId")
	if err != nil {
		return err
	}
	return x.respondEmpty(x.server.engine.DeleteSink(x.ctx, x.call, id))
}
