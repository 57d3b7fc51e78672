package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

type sourceService interface {
	Sources(ctx context.Context, c engine.Call) (*wire.List[wire.Source], error)
	Source(ctx context.Context, c engine.Call, id string) (*wire.Source, error)
	CreateSource(ctx context.Context, c engine.Call, req *wire.SourcePut) (*wire.Source, error)
	UpdateSource(ctx context.Context, c engine.Call, id string, req *wire.SourcePut) (*wire.Source, error)
	DeleteSource(ctx context.Context, c engine.Call, id string) error
	DeadLetters(ctx context.Context, c engine.Call, source string) (*wire.List[wire.DeadLetter], error)
	// RetryDeadLetter returns the command's error if it is rejected again.
	RetryDeadLetter(ctx context.Context, c engine.Call, source, id string) error
	DropDeadLetter(ctx context.Context, c engine.Call, source, id string) error
}

func sourceRoutes() []route {
	const all = "/management/v1/projects/{projectId}/sources"
	const item = all + "/{sourceId}"
	const letters = item + "/dead-letters"
	return []route{
		{method: get, path: all, name: "sources.list", access: accessAdmin, area: staff.Access, data: dataNone, priority: priorityReport, body: bodyNone, handle: unpaged(Engine.Sources)},
		{method: post, path: all, name: "sources.create", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: withBody(Engine.CreateSource)},
		{method: get, path: item, name: "sources.get", access: accessAdmin, area: staff.Access, data: dataNone, priority: priorityNormal, body: bodyNone, handle: getSource},
		{method: put, path: item, name: "sources.update", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: updateSource},
		{method: del, path: item, name: "sources.delete", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: deleteSource},
		{method: get, path: letters, name: "sources.dead_letters", access: accessAdmin, area: staff.Access, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listDeadLetters},
		{method: post, path: letters + "/{deadLetterId}/retry", name: "sources.retry_dead_letter", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: withDeadLetter(Engine.RetryDeadLetter)},
		{method: del, path: letters + "/{deadLetterId}", name: "sources.drop_dead_letter", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: withDeadLetter(Engine.DropDeadLetter)},
	}
}

// getSource handles GET /management/v1/projects/{projectId}/sources/{sourceId}.
func getSource(x *exchange) error {
	id, err := x.pathParam("sourceId")
	if err != nil {
		return err
	}
	out, err := x.server.engine.Source(x.ctx, x.call, id)
	if err != nil {
		return err
	}
	return x.json(out)
}

// updateSource handles PUT /management/v1/projects/{projectId}/sources/{sourceId}.
func updateSource(x *exchange) error {
	id, err := x.pathParam("sourceId")
	if err != nil {
		return err
	}
	req, err := decode[wire.SourcePut, wire.Source](x)
	if err != nil {
		return err
	}
	out, err := x.server.engine.UpdateSource(x.ctx, x.call, id, req)
	if err != nil {
		return err
	}
	return x.json(out)
}

// deleteSource handles DELETE /management/v1/projects/{projectId}/sources/{sourceId}.
func deleteSource(x *exchange) error {
	id, err := x.pathParam("sourceId")
	if err != nil {
		return err
	}
	return x.respondEmpty(x.server.engine.DeleteSource(x.ctx, x.call, id))
}

// listDeadLetters handles GET /management/v1/projects/{projectId}/sources/{sourceId}/dead-letters.
func listDeadLetters(x *exchange) error {
	id, err := x.pathParam("sourceId")
	if err != nil {
		return err
	}
	return wholeList(x, x.query(), func() (*wire.List[wire.DeadLetter], error) {
		return x.server.engine.DeadLetters(x.ctx, x.call, id)
	})
}

func withDeadLetter(do func(e Engine, ctx context.Context, c engine.Call, source, id string) error) handler {
	return func(x *exchange) error {
		source, err := x.pathParam("sourceId")
		if err != nil {
			return err
		}
		id, err := x.pathParam("deadLetterId")
		if err != nil {
			return err
		}
		return x.respondEmpty(do(x.server.engine, x.ctx, x.call, source, id))
	}
}
