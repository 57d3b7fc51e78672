package httpapi

import (
	"context"
	"time"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/sys/clock"
	"github.com/scrip-engine/scrip/wire"
)

// The customer portal at /my identifies the customer only by a session cookie or, in a frame
// without cookies, a link token.

const (
	cookiePortal = "__Host-scrip-my"
	// cookieCustomerDevice marks a browser from which a customer has signed in.
	cookieCustomerDevice = "__Host-scrip-my-device"
)

func portalRoutes(e *engine.Services) []route {
	return []route{
		{method: post, path: "/v1/customers/{customerId}/portal-link", name: "customers.portal_link", access: accessChange, area: staff.Access, data: dataMasked, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: createPortalLink},
		{method: get, path: "/v1/customers/{customerId}/export", name: "customers.export", access: accessRead, area: staff.Exports, data: dataMasked, priority: priorityReport, body: bodyNone, handle: byID(e.Access.ExportCustomer)},

		{method: post, path: "/portal/v1/session", name: "portal.enter", access: accessPublic, data: dataOwn, priority: priorityNormal, body: bodyJSON, handle: portalSignIn},
		{method: post, path: "/portal/v1/codes", name: "portal.send_code", access: accessPublic, data: dataOwn, priority: priorityNormal, body: bodyJSON, handle: sendPortalCode},
		{method: get, path: "/portal/v1/session", name: "portal.session", access: accessCustomer, data: dataOwn, priority: priorityNormal, body: bodyNone, handle: portalHandler(e.Access.PortalSession)},
		{method: del, path: "/portal/v1/session", name: "portal.leave", access: accessCustomer, data: dataOwn, priority: priorityNormal, body: bodyNone, handle: portalSignOut},
		{method: get, path: "/portal/v1/wallet", name: "portal.wallet", access: accessCustomer, data: dataOwn, priority: priorityBrowse, body: bodyNone, handle: portalHandler(e.Access.Wallet)},
		{method: post, path: "/portal/v1/claims", name: "portal.claim", access: accessCustomer, data: dataOwn, priority: priorityNormal, body: bodyJSON, handle: claim},
		{method: post, path: "/portal/v1/cards", name: "portal.add_card", access: accessCustomer, data: dataOwn, priority: priorityNormal, body: bodyJSON, handle: addCard},
		{method: post, path: "/portal/v1/rewards", name: "portal.buy_reward", access: accessCustomer, data: dataOwn, priority: priorityNormal, body: bodyJSON, changes: true, handle: buyReward},
		{method: get, path: "/portal/v1/codes/{voucherId}/transactions", name: "portal.transactions", access: accessCustomer, data: dataOwn, priority: priorityReport, body: bodyNone, handle: portalHistory},
		{method: get, path: "/portal/v1/redemptions", name: "portal.redemptions", access: accessCustomer, data: dataOwn, priority: priorityReport, body: bodyNone, handle: portalRedemptions},
		{method: get, path: "/portal/v1/profile", name: "portal.profile", access: accessCustomer, data: dataOwn, priority: priorityNormal, body: bodyNone, handle: portalHandler(e.Access.PortalProfile)},
		{method: put, path: "/portal/v1/profile", name: "portal.update_profile", access: accessCustomer, data: dataOwn, priority: priorityNormal, body: bodyJSON, handle: updatePortalProfile},
		{method: del, path: "/portal/v1/profile", name: "portal.delete", access: accessCustomer, data: dataOwn, priority: priorityNormal, body: bodyNone, handle: deletePortalCustomer},
		{method: get, path: "/portal/v1/consents", name: "portal.consents", access: accessCustomer, data: dataOwn, priority: priorityNormal, body: bodyNone, handle: portalHandler(e.Access.PublicConsents)},
		{method: put, path: "/portal/v1/consents", name: "portal.update_consents", access: accessCustomer, data: dataOwn, priority: priorityNormal, body: bodyJSON, handle: updatePortalConsents},
		{method: get, path: "/portal/v1/export", name: "portal.export", access: accessCustomer, data: dataOwn, priority: priorityReport, body: bodyNone, handle: exportPortal},
	}
}

// authenticateCustomer checks the portal session. Frames get no cookie and use the header.
func (x *exchange) authenticateCustomer() error {
	h := &x.http.Request.Header
	token := h.Peek(headerCustomerToken)
	if len(token) == 0 {
		token = h.Cookie(cookiePortal)
	}
	caller, ok := engine.Caller{}, false
	if plausible(token) && isSameOrigin(h) {
		caller, ok = x.server.engine.Access.PortalCaller(token)
	}
	if !ok {
		return reject(wire.KeyUnauthorized, "You are not signed in")
	}
	x.call.Caller, x.shopper = caller, auth.Shopper{Network: x.network()}
	return nil
}

// portalHandler adapts an engine getter to a portal handler.
func portalHandler[T any](show func(context.Context, engine.Call, auth.Shopper) (*T, error)) func(*exchange) error {
	return func(x *exchange) error {
		out, err := show(x.ctx, x.call, x.shopper)
		if err != nil {
			return err
		}
		return x.json(out)
	}
}

// createPortalLink handles POST /v1/customers/{customerId}/portal-link.
func createPortalLink(x *exchange) error {
	id, err := x.idParam()
	if err != nil {
		return err
	}
	return handleBody(x, func(ctx context.Context, c engine.Call, req *wire.PortalLinkCreate) (*wire.PortalLink, error) {
		return x.server.engine.Access.PortalLink(ctx, c, id, req)
	})
}

// portalSignIn handles POST /portal/v1/session. A rejected attempt signs the browser out, because its
// session may be that of the previous user of a shared phone.
func portalSignIn(x *exchange) error {
	if err := x.requireSameOrigin(); err != nil {
		return err
	}

	err := enterPortal(x)
	if err == nil {
		return nil
	}

	if failure, _ := toWireError(err); failure.Code < fasthttp.StatusInternalServerError {
		x.setCookie(cookiePortal, "", 0)
	}

	return err
}

func enterPortal(x *exchange) error {
	req, err := decode[wire.PortalEnter, noResponse](x)
	if err != nil {
		return err
	}
	shopper := x.anonymousShopper()
	shopper.Token = string(x.http.Request.Header.Cookie(cookiePortal))
	token, session, err := x.server.engine.Access.EnterPortal(x.ctx, x.call, shopper, req)
	if err != nil {
		return err
	}
	x.setCookie(cookiePortal, token, clock.Until(time.UnixMilli(int64(session.ExpiresAt))))
	if session.Email != "" {
		x.setCookie(cookieCustomerDevice, x.server.engine.Access.CustomerDevice(session.Email), deviceCookieTTL)
	}
	return x.json(session)
}

// sendPortalCode handles POST /portal/v1/codes.
func sendPortalCode(x *exchange) error {
	if err := x.requireSameOrigin(); err != nil {
		return err
	}
	return handleBody(x, func(ctx context.Context, c engine.Call, req *wire.PortalCodeSend) (*wire.PortalTicket, error) {
		return x.server.engine.Access.SendPortalCode(ctx, c, x.anonymousShopper(), req)
	})
}

func (x *exchange) anonymousShopper() auth.Shopper {
	return auth.Shopper{Network: x.network(), Device: string(x.http.Request.Header.Cookie(cookieCustomerDevice))}
}

// portalSignOut handles DELETE /portal/v1/session.
func portalSignOut(x *exchange) error {
	q := x.query()
	everywhere := q.oneOf("everywhere", "true", "false") == "true"
	if q.err != nil {
		return q.err
	}
	if err := x.server.engine.Access.LeavePortal(x.ctx, x.call, x.shopper, everywhere); err != nil {
		return err
	}
	x.setCookie(cookiePortal, "", 0)
	return x.noContent()
}

// claim handles POST /portal/v1/claims.
func claim(x *exchange) error {
	return handleBody(x, func(ctx context.Context, c engine.Call, req *wire.PortalClaim) (*wire.Publication, error) {
		return x.server.engine.Access.Claim(ctx, c, x.shopper, req)
	})
}

// addCard handles POST /portal/v1/cards.
func addCard(x *exchange) error {
	return handleBody(x, func(ctx context.Context, c engine.Call, req *wire.PortalCardAdd) (*wire.IDRef, error) {
		card, err := x.server.engine.Access.AddCard(ctx, c, x.shopper, req)
		x.declined = err != nil
		return card, err
	})
}

// buyReward handles POST /portal/v1/rewards.
func buyReward(x *exchange) error {
	return handleBody(x, func(ctx context.Context, c engine.Call, req *wire.PortalRewardPurchase) (*wire.Redemption, error) {
		return x.server.engine.Access.BuyReward(ctx, c, x.shopper, req)
	})
}

func (q *query) portalPage() queries.Page {
	return queries.Page{Limit: int(q.number("limit", 1, coupon.ListLimitMax, coupon.ListLimitDefault)), Cursor: q.text("cursor")}
}

// portalHistory handles GET /portal/v1/codes/{voucherId}/transactions.
func portalHistory(x *exchange) error {
	id, err := x.idParam()
	if err != nil {
		return err
	}
	q := x.query()
	p := q.portalPage()
	if q.err != nil {
		return q.err
	}
	return x.respond(x.server.engine.Access.PortalHistory(x.ctx, x.call, x.shopper, id, p))
}

// portalRedemptions handles GET /portal/v1/redemptions.
func portalRedemptions(x *exchange) error {
	q := x.query()
	p := q.portalPage()
	if q.err != nil {
		return q.err
	}
	return x.respond(x.server.engine.Access.PortalRedemptions(x.ctx, x.call, x.shopper, p))
}

// updatePortalProfile handles PUT /portal/v1/profile.
func updatePortalProfile(x *exchange) error {
	req, err := decode[wire.CustomerUpdate, wire.CustomerAnswer](x)
	if err != nil {
		return err
	}

	return x.respond(x.server.engine.Access.UpdatePortalProfile(x.ctx, x.call, x.shopper, req))
}

// deletePortalCustomer handles DELETE /portal/v1/profile.
func deletePortalCustomer(x *exchange) error {
	if err := x.server.engine.Access.DeletePortalCustomer(x.ctx, x.call, x.shopper); err != nil {
		return err
	}
	x.setCookie(cookiePortal, "", 0)
	return x.noContent()
}

// updatePortalConsents handles PUT /portal/v1/consents.
func updatePortalConsents(x *exchange) error {
	input, err := x.decodeConsents()
	if err != nil {
		return err
	}
	return x.respondEmpty(x.server.engine.Access.PortalConsents(x.ctx, x.call, x.shopper, input))
}

// exportPortal handles GET /portal/v1/export.
func exportPortal(x *exchange) error {
	out, err := x.server.engine.Access.PortalExport(x.ctx, x.call, x.shopper)
	if err != nil {
		return err
	}
	x.http.Response.Header.Set(fasthttp.HeaderContentDisposition, `attachment; filename="my-data.json"`)
	return x.json(out)
}
