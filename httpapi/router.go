package httpapi

import (
	"bytes"
	"strings"

	"github.com/fasthttp/router"
	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/httpapi/internal/apidocs"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// router builds the handler from the route table. It does not redirect, which could turn a POST
// into a GET, or clean paths beyond normalizePath, since codes are arbitrary.
func (s *Server) router() fasthttp.RequestHandler {
	r := router.New()
	r.RedirectTrailingSlash = false
	r.RedirectFixedPath = false
	table := routes(s.engine)
	for i := range table {
		line := &table[i]
		if line.limit == 0 {
			line.limit = coupon.BodyBytesMax
			if line.body == bodyForm {
				line.limit = formBytesMax
			}
		}
		line.idName, line.managed = idName(line.path), strings.HasPrefix(line.path, "/management/")
		line.handle = line.guardedHandler()
		line.metrics = s.metrics.route(line.name, line.redeems)
		r.Handle(line.method, line.path, s.serve(line))
		if line.method == fasthttp.MethodGet && line.access != accessChange { // HEAD must have no side effects
			r.HEAD(line.path, s.serve(line))
		}
		if line.method == fasthttp.MethodPost && isForCommands(line.path) {
			s.commands[line.path] = line
		}
		if line.method != fasthttp.MethodGet {
			s.replayRoutes[line.method+" "+line.path] = line
		}
		if line.fast {
			s.fastRoutes.add(line)
		}
	}
	other := s.metrics.route("other", false)
	r.NotFound = s.serveOther(other, notFound)
	for i := range sites {
		for _, p := range [...]string{sites[i].path, sites[i].path + "/{page:*}"} {
			r.GET(p, s.serveOther(other, s.serveSite(&sites[i])))
			r.HEAD(p, s.serveOther(other, s.serveSite(&sites[i])))
		}
	}
	for path, handle := range apidocs.Handlers() {
		serve := s.serveOther(other, func(x *exchange) error { return handle(x.http) })
		r.GET(path, serve)
		r.HEAD(path, serve)
	}
	for _, u := range unsupportedPosts() {
		r.POST(u.path, s.serveOther(other, u.reject))
	}
	r.MethodNotAllowed = s.serveOther(other, func(x *exchange) error {
		if bytes.HasPrefix(x.http.Request.URI().PathOriginal(), []byte("/management/")) {
			return methodNotServed(x)
		}
		return reject(wire.KeyMethodNotAllowed, "Allowed methods: "+string(x.http.Response.Header.Peek(fasthttp.HeaderAllow)))
	})
	r.GlobalOPTIONS = s.serveOther(other, (*exchange).noContent)
	return s.crossOrigin(normalizePath(r.Handler, s.serveOther(other, emptySegment)))
}

// idName returns the name of a path's {…Id}, or "".
func idName(path string) string {
	for segment := range strings.SplitSeq(path, "/") {
		if name := strings.Trim(segment, "{}"); name != segment && name != "code" {
			return name
		}
	}
	return ""
}

// serveOther serves paths outside the route table without authentication. Paths are public, and a
// 401 would hide typos.
func (s *Server) serveOther(m *routeMetrics, handle func(*exchange) error) fasthttp.RequestHandler {
	return s.serve(&route{name: "other", access: accessPublic, dry: dryHarmless, priority: priorityNormal, metrics: m, handle: handle})
}

// normalizePath removes a trailing slash, as the older PHP SDK sends, and repeated slashes before
// the resource, caused by a base URL that ends in one.
//
// Later empty segments are rejected. Otherwise POST /v1/vouchers//redemption would create a code
// named redemption.
func normalizePath(next, missing fasthttp.RequestHandler) fasthttp.RequestHandler {
	return func(ctx *fasthttp.RequestCtx) {
		uri := ctx.Request.URI()
		sent := uri.PathOriginal()
		path := withoutSlashes(sent)
		if bytes.Contains(path, []byte("//")) || len(path) > 1 && path[len(path)-1] == '/' {
			missing(ctx)
			return
		}
		if len(path) != len(sent) {
			uri.SetPathBytes(path)
		}
		next(ctx)
	}
}

func emptySegment(*exchange) error {
	return reject(wire.KeyNotFound, "The path has an empty segment where a code, ID or name is expected")
}

// withoutSlashes removes redundant slashes from a raw path, leaving %2F intact.
func withoutSlashes(path []byte) []byte {
	if bytes.Contains(path, []byte("//")) {
		path = withoutRepeatedSlashes(path)
	}
	if len(path) > 1 {
		path = bytes.TrimSuffix(path, []byte("/"))
	}
	return path
}

// withoutRepeatedSlashes removes those at the start of a path, and after its version.
func withoutRepeatedSlashes(path []byte) []byte {
	for bytes.HasPrefix(path, []byte("//")) {
		path = path[1:]
	}

	for _, version := range [...]string{"/v1", "/client/v1", "/management/v1", "/staff/v1", "/portal/v1"} {
		for bytes.HasPrefix(path, []byte(version+"//")) {
			path = append([]byte(version), path[len(version)+1:]...)
		}
	}

	return path
}
