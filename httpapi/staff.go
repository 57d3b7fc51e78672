package httpapi

import (
	"bytes"
	"context"
	"time"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/sys/clock"
	"github.com/scrip-engine/scrip/wire"
)

// Console users call the regular API with a session cookie. To prevent CSRF, it counts only with a
// custom header that other sites cannot set.

const (
	// headerStaff is the CSRF header. Its value is ignored.
	headerStaff = "X-Scrip-Console"
	// The __Host- prefix restricts a cookie to this host and, except on loopback, to TLS.
	cookieSession = "__Host-scrip"
	cookieDevice  = "__Host-scrip-device"
	// deviceCookieTTL is how long a browser is remembered after sign-in.
	deviceCookieTTL = 180 * 24 * time.Hour
)

func staffRoutes(e *engine.Services) []route {
	return append(mailRoutes(e), []route{
		{method: post, path: "/staff/v1/session", name: "staff.sign_in", access: accessPublic, data: dataOwn, priority: priorityNormal, body: bodyJSON, handle: signIn},
		{method: get, path: "/staff/v1/session", name: "staff.session", access: accessStaff, data: dataOwn, priority: priorityNormal, barrier: barrierNoQuorum, body: bodyNone, handle: withoutInput(e.Access.StaffSession)},
		{method: del, path: "/staff/v1/session", name: "staff.sign_out", access: accessStaff, data: dataOwn, priority: priorityNormal, body: bodyNone, handle: signOut},
		{method: post, path: "/staff/v1/links", name: "staff.use_link", access: accessPublic, data: dataOwn, priority: priorityNormal, body: bodyJSON, handle: useStaffLink},
		{method: post, path: "/staff/v1/provider", name: "staff.provider", access: accessPublic, data: dataOwn, priority: priorityNormal, barrier: barrierNoState, body: bodyJSON, handle: beginSSO},
		{method: post, path: "/staff/v1/provider/session", name: "staff.provider_session", access: accessPublic, data: dataOwn, priority: priorityNormal, body: bodyJSON, handle: completeSSO},
		{method: post, path: "/staff/v1/resets", name: "staff.reset", access: accessPublic, data: dataOwn, priority: priorityNormal, body: bodyJSON, handle: resetStaffPassword},
		{method: get, path: "/staff/v1/sessions", name: "staff.sessions", access: accessStaff, data: dataOwn, priority: priorityNormal, body: bodyNone, handle: listStaffSessions},
		{method: del, path: "/staff/v1/sessions/{sessionId}", name: "staff.end_session", access: accessStaff, data: dataOwn, priority: priorityNormal, body: bodyNone, handle: deleteByID(e.Access.EndStaffSession)},
		{method: get, path: "/staff/v1/filters", name: "staff.filters", access: accessStaff, data: dataOwn, priority: priorityReport, body: bodyNone, handle: listSavedFilters},
		{method: put, path: "/staff/v1/filters", name: "staff.save_filter", access: accessStaff, data: dataOwn, priority: priorityNormal, body: bodyJSON, handle: withBody(e.Access.PutSavedFilter)},
		{method: del, path: "/staff/v1/filters/{filterId}", name: "staff.forget_filter", access: accessStaff, data: dataOwn, priority: priorityNormal, body: bodyNone, handle: deleteByID(e.Access.DeleteSavedFilter)},
		{method: put, path: "/staff/v1/password", name: "staff.password", access: accessStaff, data: dataOwn, priority: priorityNormal, body: bodyJSON, handle: changeStaffPassword},
		{method: put, path: "/staff/v1/language", name: "staff.language", access: accessStaff, data: dataOwn, priority: priorityNormal, body: bodyJSON, handle: setStaffLanguage},
		{method: post, path: "/staff/v1/second-factor", name: "staff.begin_second_factor", access: accessStaff, data: dataOwn, priority: priorityNormal, body: bodyJSON, handle: beginSecondFactor},
		{method: put, path: "/staff/v1/second-factor", name: "staff.confirm_second_factor", access: accessStaff, data: dataOwn, priority: priorityNormal, body: bodyJSON, handle: withBody(e.Access.ConfirmSecondFactor)},
		{method: get, path: "/staff/v1/members", name: "team.list", access: accessAdmin, area: staff.Access, data: dataNone, priority: priorityReport, body: bodyNone, handle: listStaffMembers},
		{method: post, path: "/staff/v1/members", name: "team.invite", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: withBody(e.Access.InviteStaff)},
		{method: put, path: "/staff/v1/members/{staffId}", name: "team.update", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: byIDWithBody(e.Access.UpdateStaff)},
		{method: del, path: "/staff/v1/members/{staffId}", name: "team.delete", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: deleteByID(e.Access.DeleteStaff)},
		{method: post, path: "/staff/v1/members/{staffId}/link", name: "team.link", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: byID(e.Access.LinkStaff)},
		{method: get, path: "/staff/v1/nodes", name: "nodes.list", access: accessAdmin, area: staff.Nodes, data: dataNone, priority: priorityNormal, barrier: barrierNoQuorum, body: bodyNone, handle: unpaged(e.Reports.Nodes)},
		{method: get, path: "/staff/v1/audit", name: "audit.list", access: accessAdmin, area: staff.Audit, data: dataMasked, priority: priorityReport, body: bodyNone, handle: listAudit},
	}...)
}

func (s *Server) staffCaller(h *fasthttp.RequestHeader) (engine.Caller, bool) {
	token := h.Cookie(cookieSession)
	if !plausible(token) || !isSameOrigin(h) {
		return engine.Caller{}, false
	}
	return s.calls.staffCaller(token)
}

// isSameOrigin is the CSRF check.
func isSameOrigin(h *fasthttp.RequestHeader) bool {
	site := h.Peek("Sec-Fetch-Site") // absent in older browsers
	return len(h.Peek(headerStaff)) > 0 && (len(site) == 0 || bytes.Equal(site, []byte("same-origin")))
}

// authorizeStaff checks a signed-in user's role and selects the project and redaction.
func (x *exchange) authorizeStaff(caller engine.Caller) error {
	if caller.Staff == 0 {
		return reject(wire.KeyForbidden, "This requires a signed-in user, not an API key")
	}
	if x.route.access != accessStaff && !caller.Staff.May(x.route.area, x.route.right()) {
		return reject(wire.KeyForbidden, "The role "+caller.Staff.String()+" does not allow this")
	}
	x.call.Caller = caller
	if x.route.access != accessStaff { // do not mask the user's own backup codes
		x.redaction = redactionFor(caller.Staff)
		x.redaction.codes = x.redaction.codes && x.route.data != dataAssigned
		if project := x.http.Request.Header.Peek(headerProject); len(project) > 0 {
			if err := x.enterProject(string(project)); err != nil {
				return err
			}
		}
		if x.route.managed {
			if err := x.enterManaged(); err != nil {
				return err
			}
		}
	}
	return x.checkRedactedQuery()
}

func (x *exchange) visitor() auth.Visitor {
	h := &x.http.Request.Header
	return auth.Visitor{Network: x.network(), Agent: string(h.UserAgent()), Device: string(h.Cookie(cookieDevice))}
}

// signIn handles POST /staff/v1/session.
func signIn(x *exchange) error {
	return startSession(x, x.server.engine.Access.SignIn)
}

// useStaffLink handles POST /staff/v1/links.
func useStaffLink(x *exchange) error {
	return startSession(x, x.server.engine.Access.UseStaffLink)
}

// startSession authenticates a user and sets the session cookies.
func startSession[T any](x *exchange, checkCredentials func(context.Context, engine.Call, auth.Visitor, *T) (*auth.Entry, error)) error {
	if err := x.requireSameOrigin(); err != nil {
		return err
	}
	req, err := decode[T, noResponse](x)
	if err != nil {
		return err
	}
	in, err := checkCredentials(x.ctx, x.call, x.visitor(), req)
	if err != nil {
		return err
	}
	if in.Token != "" {
		x.setCookie(cookieSession, in.Token, clock.Until(time.UnixMilli(int64(in.Session.ExpiresAt))))
		x.setCookie(cookieDevice, in.Device, deviceCookieTTL)
	}
	return x.json(&in.Session)
}

func (x *exchange) requireSameOrigin() error {
	if !isSameOrigin(&x.http.Request.Header) {
		return rejectField(wire.KeyForbidden, headerStaff, headerStaff+" is missing: sign in through this server's console")
	}
	return nil
}

// resetStaffPassword handles POST /staff/v1/resets.
func resetStaffPassword(x *exchange) error {
	if err := x.requireSameOrigin(); err != nil {
		return err
	}
	req, err := decode[wire.StaffReset, noResponse](x)
	if err != nil {
		return err
	}
	return x.respondEmpty(x.server.engine.Access.ResetStaffPassword(x.ctx, x.call, x.visitor(), req))
}

// setCookie sets a Secure, HttpOnly, SameSite=Strict cookie. A non-positive duration deletes it.
func (x *exchange) setCookie(name, value string, ttl time.Duration) {
	c := fasthttp.AcquireCookie()
	defer fasthttp.ReleaseCookie(c)
	c.SetKey(name)
	c.SetValue(value)
	c.SetPath("/")
	c.SetSecure(true)
	c.SetHTTPOnly(true)
	c.SetSameSite(fasthttp.CookieSameSiteStrictMode)
	c.SetMaxAge(int(ttl.Seconds()))
	if ttl <= 0 {
		c.SetExpire(fasthttp.CookieExpireDelete)
	}
	x.http.Response.Header.SetCookie(c)
}

// signOut handles DELETE /staff/v1/session.
func signOut(x *exchange) error {
	if err := x.server.engine.Access.SignOut(x.ctx, x.call); err != nil {
		return err
	}
	x.setCookie(cookieSession, "", 0)
	return x.noContent()
}

// listStaffSessions handles GET /staff/v1/sessions.
func listStaffSessions(x *exchange) error {
	return wholeList(x, x.query(), func() (*wire.List[wire.StaffSession], error) {
		return x.server.engine.Access.StaffSessions(x.ctx, x.call)
	})
}

// changeStaffPassword handles PUT /staff/v1/password.
func changeStaffPassword(x *exchange) error {
	req, err := decode[wire.StaffPassword, noResponse](x)
	if err != nil {
		return err
	}
	return x.respondEmpty(x.server.engine.Access.ChangeStaffPassword(x.ctx, x.call, req))
}

// setStaffLanguage handles PUT /staff/v1/language.
func setStaffLanguage(x *exchange) error {
	req, err := decode[wire.StaffLanguage, noResponse](x)
	if err != nil {
		return err
	}
	return x.respondEmpty(x.server.engine.Access.SetStaffLanguage(x.ctx, x.call, req))
}

// beginSecondFactor handles POST /staff/v1/second-factor.
func beginSecondFactor(x *exchange) error {
	req, err := decode[wire.StaffFactorBegin, noResponse](x)
	if err != nil {
		return err
	}
	f, err := x.server.engine.Access.BeginSecondFactor(x.ctx, x.call, req)
	if err != nil {
		return err
	}
	if f == nil {
		return x.noContent()
	}
	return x.json(f)
}

// listStaffMembers handles GET /staff/v1/members.
func listStaffMembers(x *exchange) error {
	return wholeList(x, x.query(), func() (*wire.List[wire.StaffMember], error) {
		return x.server.engine.Access.StaffMembers(x.ctx, x.call)
	})
}
