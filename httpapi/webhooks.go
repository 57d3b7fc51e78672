package httpapi

import (
	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

func webhookRoutes(e *engine.Services) []route {
	const all = "/management/v1/projects/{projectId}/webhooks"
	const item = all + "/{webhookId}"
	return []route{
		{method: get, path: all, name: "webhooks.list", access: accessAdmin, area: staff.Access, data: dataNone, priority: priorityReport, body: bodyNone, handle: unpaged(e.Events.Webhooks)},
		{method: post, path: all, name: "webhooks.create", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: withBody(e.Events.CreateWebhook)},
		{method: get, path: item, name: "webhooks.get", access: accessAdmin, area: staff.Access, data: dataNone, priority: priorityNormal, body: bodyNone, handle: getWebhook},
		{method: put, path: item, name: "webhooks.update", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: updateWebhook},
		{method: del, path: item, name: "webhooks.delete", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: deleteWebhook},
		{method: get, path: item + "/deliveries", name: "webhooks.deliveries", access: accessAdmin, area: staff.Access, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listDeliveries},
		{method: post, path: item + "/deliveries/{eventId}", name: "webhooks.send_again", access: accessAdmin, area: staff.Access, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: redeliverWebhook},
	}
}

func withWebhook[R any](x *exchange, f func(id string) (*R, error)) error {
	id, err := x.pathParam("webhookId")
	if err != nil {
		return err
	}
	out, err := f(id)
	if err != nil {
		return err
	}
	return x.json(out)
}

// getWebhook handles GET /management/v1/projects/{projectId}/webhooks/{webhookId}.
func getWebhook(x *exchange) error {
	return withWebhook(x, func(id string) (*wire.Webhook, error) { return x.server.engine.Events.Webhook(x.ctx, x.call, id) })
}

// updateWebhook handles PUT /management/v1/projects/{projectId}/webhooks/{webhookId}.
func updateWebhook(x *exchange) error {
	req, err := decode[wire.WebhookPut, wire.Webhook](x)
	if err != nil {
		return err
	}
	return withWebhook(x, func(id string) (*wire.Webhook, error) {
		return x.server.engine.Events.UpdateWebhook(x.ctx, x.call, id, req)
	})
}

// deleteWebhook handles DELETE /management/v1/projects/{projectId}/webhooks/{webhookId}.
func deleteWebhook(x *exchange) error {
	id, err := x.pathParam("webhookId")
	if err != nil {
		return err
	}
	return x.respondEmpty(x.server.engine.Events.DeleteWebhook(x.ctx, x.call, id))
}

// listDeliveries handles GET /management/v1/projects/{projectId}/webhooks/{webhookId}/deliveries.
func listDeliveries(x *exchange) error {
	id, err := x.pathParam("webhookId")
	if err != nil {
		return err
	}
	return wholeList(x, x.query(), func() (*wire.List[wire.WebhookDelivery], error) {
		return x.server.engine.Events.WebhookDeliveries(x.ctx, x.call, id)
	})
}

// redeliverWebhook handles POST
// /management/v1/projects/{projectId}/webhooks/{webhookId}/deliveries/{eventId}.
func redeliverWebhook(x *exchange) error {
	event, err := x.pathParam("eventId")
	if err != nil {
		return err
	}
	return withWebhook(x, func(id string) (*wire.WebhookDelivery, error) {
		return x.server.engine.Events.SendWebhookAgain(x.ctx, x.call, id, event)
	})
}
