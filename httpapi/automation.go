package httpapi

import (
	"context"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

func automationRoutes(e *engine.Services) []route {
	return []route{
		// Requires permission to list codes, so an order number alone reveals none.
		{method: get, path: "/v1/orders/{orderId}/gift-cards", name: "orders.gift_cards", access: accessRead, area: staff.Codes, data: dataMasked, priority: priorityNormal, body: bodyNone, handle: listSoldCards},
		{method: post, path: "/v1/orders/{orderId}/gift-cards/{cardNumber}/send", name: "orders.send_gift_card", access: accessChange, area: staff.HandOut, data: dataAssigned, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: sendCard},
		{method: post, path: "/v1/vouchers/{code}/activation", name: "vouchers.activate", access: accessChange, area: staff.Redeem, data: dataMasked, approval: approvalQueued, priority: priorityCheckout, body: bodyJSON, handle: byIDWithBody(e.Automation.ActivateCard)},
		{method: post, path: "/v1/vouchers/{code}/top-ups", name: "vouchers.top_up", access: accessChange, area: staff.TopUp, data: dataMasked, approval: approvalBlocks, priority: priorityCheckout, body: bodyJSON, handle: byIDWithBody(e.Automation.TopUpCard)},
		{method: post, path: "/v1/vouchers/{code}/replacement", name: "vouchers.replace", access: accessChange, area: staff.Balances, data: dataMasked, approval: approvalQueued, priority: priorityNormal, body: bodyJSON, handle: byIDWithBody(e.Automation.ReplaceCard)},
		{method: get, path: "/gift-cards/{pageId}", name: "gift_cards.page", access: accessPublic, data: dataOwn, priority: priorityNormal, body: bodyNone, handle: getCardPage},

		{method: get, path: "/v1/automations", name: "automations.get", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityNormal, body: bodyNone, handle: withoutInput(e.Automation.Automations)},
		{method: put, path: "/v1/automations", name: "automations.update", access: accessChange, area: staff.Offers, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: withBody(e.Automation.UpdateAutomations)},
		{method: get, path: "/stop/{pageId}", name: "stop.page", access: accessPublic, data: dataOwn, priority: priorityNormal, body: bodyNone, handle: unsubscribePage},
		{method: post, path: "/stop/{pageId}", name: "stop.stop", access: accessPublic, data: dataOwn, priority: priorityNormal, body: bodyNone, handle: unsubscribePage},
	}
}

// listSoldCards handles GET /v1/orders/{orderId}/gift-cards.
func listSoldCards(x *exchange) error {
	order, err := x.idParam()
	if err != nil {
		return err
	}
	return wholeList(x, x.query(), func() (*wire.List[wire.SoldCard], error) {
		return x.server.engine.Automation.SoldCards(x.ctx, x.call, order)
	})
}

// sendCard handles POST /v1/orders/{orderId}/gift-cards/{cardNumber}/send. The caller is not the
// recipient, so the code is omitted.
func sendCard(x *exchange) error {
	return readWithin(x, "cardNumber", func(ctx context.Context, c engine.Call, order, number string) (*wire.SoldCard, error) {
		out, err := x.server.engine.Automation.SendCard(ctx, c, order, number)
		if err == nil {
			out.Code, out.PageURL = "", ""
		}
		return out, err
	})
}

// getCardPage handles GET /gift-cards/{pageId}, a printable card. It needs no API key, so the ID is
// signed.
func getCardPage(x *exchange) error {
	name, err := x.idParam()
	if err != nil {
		return err
	}
	return x.plainPage(x.server.engine.Automation.CardPage(x.ctx, name, string(x.http.Request.Header.Peek(fasthttp.HeaderAcceptLanguage))))
}

// unsubscribePage handles GET and POST /stop/{pageId}, including one-click unsubscribe (RFC 8058).
func unsubscribePage(x *exchange) error {
	name, err := x.idParam()
	if err != nil {
		return err
	}
	return x.plainPage(x.server.engine.Automation.StopPage(x.ctx, name, string(x.http.Request.Header.Peek(fasthttp.HeaderAcceptLanguage)), x.http.IsPost()))
}

// plainPage serves a script-free page at a secret URL.
func (x *exchange) plainPage(html string, err error) error {
	if err != nil {
		return err
	}
	h := &x.http.Response.Header
	h.SetContentType(pageTypes[".html"])
	h.Set(fasthttp.HeaderContentSecurityPolicy, "default-src 'none'; style-src 'unsafe-inline'; img-src data:; base-uri 'none'; form-action 'self'; frame-ancestors 'none'")
	h.Set(fasthttp.HeaderXContentTypeOptions, "nosniff")
	h.Set(fasthttp.HeaderReferrerPolicy, "no-referrer")
	h.Set(fasthttp.HeaderCacheControl, "no-store")
	h.Set(fasthttp.HeaderXRobotsTag, "noindex")
	x.http.Response.SetBodyString(html)
	return nil
}
