package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

func sinkRoutes(e *engine.Services) []route {
	const all = "/management/v1/projects/{projectId}/sinks"
	const item = all + "/{sinkId}"
	return []route{
		{method: get, path: all, name: "sinks.list", access: accessAdmin, area: staff.Access, data: dataNone, priority: priorityReport, body: bodyNone, handle: unpaged(e.Events.Sinks)},
		{method: post, path: all, name: "sinks.create", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: withBody(e.Events.CreateSink)},
		{method: get, path: item, name: "sinks.get", access: accessAdmin, area: staff.Access, data: dataNone, priority: priorityNormal, body: bodyNone, handle: getSink},
		{method: put, path: item, name: "sinks.update", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: handleSinkChange(e.Events.UpdateSink)},
		{method: del, path: item, name: "sinks.delete", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: deleteSink},
		{method: post, path: item + "/replay", name: "sinks.replay", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: handleSinkChange(e.Events.ReplaySink)},
	}
}

// getSink handles GET /management/v1/projects/{projectId}/sinks/{sinkId}.
func getSink(x *exchange) error {
	id, err := x.pathParam("sinkId")
	if err != nil {
		return err
	}
	out, err := x.server.engine.Events.Sink(x.ctx, x.call, id)
	if err != nil {
		return err
	}
	return x.json(out)
}

func handleSinkChange[Q any](f func(ctx context.Context, c engine.Call, id string, req *Q) (*wire.Sink, error)) handler {
	return func(x *exchange) error {
		id, err := x.pathParam("sinkId")
		if err != nil {
			return err
		}
		req, err := decode[Q, wire.Sink](x)
		if err != nil {
			return err
		}
		out, err := f(x.ctx, x.call, id, req)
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
	return x.respondEmpty(x.server.engine.Events.DeleteSink(x.ctx, x.call, id))
}
