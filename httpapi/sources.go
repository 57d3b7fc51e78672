package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

func sourceRoutes(e *engine.Services) []route {
	const all = "/management/v1/projects/{projectId}/sources"
	const item = all + "/{sourceId}"
	const letters = item + "/dead-letters"
	return []route{
		{method: get, path: all, name: "sources.list", access: accessAdmin, area: staff.Access, data: dataNone, priority: priorityReport, body: bodyNone, handle: unpaged(e.Events.Sources)},
		{method: post, path: all, name: "sources.create", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: withBody(e.Events.CreateSource)},
		{method: get, path: item, name: "sources.get", access: accessAdmin, area: staff.Access, data: dataNone, priority: priorityNormal, body: bodyNone, handle: getSource},
		{method: put, path: item, name: "sources.update", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: updateSource},
		{method: del, path: item, name: "sources.delete", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: deleteSource},
		{method: get, path: letters, name: "sources.dead_letters", access: accessAdmin, area: staff.Access, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listDeadLetters},
		{method: post, path: letters + "/{deadLetterId}/retry", name: "sources.retry_dead_letter", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: withDeadLetter(e.Events.RetryDeadLetter)},
		{method: del, path: letters + "/{deadLetterId}", name: "sources.drop_dead_letter", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: withDeadLetter(e.Events.DropDeadLetter)},
	}
}

// getSource handles GET /management/v1/projects/{projectId}/sources/{sourceId}.
func getSource(x *exchange) error {
	id, err := x.pathParam("sourceId")
	if err != nil {
		return err
	}
	out, err := x.server.engine.Events.Source(x.ctx, x.call, id)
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
	out, err := x.server.engine.Events.UpdateSource(x.ctx, x.call, id, req)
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
	return x.respondEmpty(x.server.engine.Events.DeleteSource(x.ctx, x.call, id))
}

// listDeadLetters handles GET /management/v1/projects/{projectId}/sources/{sourceId}/dead-letters.
func listDeadLetters(x *exchange) error {
	id, err := x.pathParam("sourceId")
	if err != nil {
		return err
	}
	return wholeList(x, x.query(), func() (*wire.List[wire.DeadLetter], error) {
		return x.server.engine.Events.DeadLetters(x.ctx, x.call, id)
	})
}

func withDeadLetter(do func(ctx context.Context, c engine.Call, source, id string) error) handler {
	return func(x *exchange) error {
		source, err := x.pathParam("sourceId")
		if err != nil {
			return err
		}
		id, err := x.pathParam("deadLetterId")
		if err != nil {
			return err
		}
		return x.respondEmpty(do(x.ctx, x.call, source, id))
	}
}
