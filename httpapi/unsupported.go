package httpapi

import (
	"strings"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/wire"
)

// unsupportedPost is an unsupported Voucherify path that would otherwise match another route, such
// as {code}.
type unsupportedPost struct {
	path string
	// instead is the equivalent Scrip endpoint.
	instead string
}

// unsupportedPosts covers all API versions. Legacy clients send the code or campaign in the body.
func unsupportedPosts() []unsupportedPost {
	return []unsupportedPost{
		{"/v1/vouchers/enable", "POST /v1/vouchers/{code}/enable"},
		{"/v1/vouchers/disable", "POST /v1/vouchers/{code}/disable"},
	}
}

func (u unsupportedPost) reject(x *exchange) error {
	e := notServed(u.path)
	e.Details = fasthttp.MethodPost + " " + u.path + " is not served. Instead: " + u.instead
	return e
}

// notFound returns not_supported under Voucherify's prefixes, and not_found elsewhere.
func notFound(x *exchange) error {
	path := string(x.http.Request.URI().PathOriginal())

	switch {
	case strings.HasPrefix(path, "/v1/orders/"):
		e := notServed(path)
		e.Details = "An order has no such path. Use /v1/orders/{id}, or its /changes, /returns or /rollbacks; escape a slash in the ID as %2F"

		return e
	case strings.HasPrefix(path, "/v1/"):
		return notServed(firstSegments(path, 3))
	case strings.HasPrefix(path, "/client/v1/"):
		return notServed(firstSegments(path, 4))
	case strings.HasPrefix(path, "/management/v1/"):
		return notServed(firstSegments(path, 6)) // up to the resource of a project
	}

	return reject(wire.KeyNotFound, "There is no such path")
}

// methodNotServed rejects a method on a management path that has others. The error is not_supported,
// because Voucherify has more methods there.
func methodNotServed(x *exchange) error {
	path := string(x.http.Request.URI().PathOriginal())

	e := notServed(path)
	e.Details = "This path does not support " + string(x.http.Method()) + ". Allowed methods: " + string(x.http.Response.Header.Peek(fasthttp.HeaderAllow))
	if x.http.IsPost() && strings.HasSuffix(path, "/users") {
		e.Details += ". To add a user, call POST /management/v1/projects/users/invite"
	}

	return e
}

func notServed(path string) *wire.Error {
	e := reject(wire.KeyNotSupported, "This server does not serve "+path+"; see /docs for all endpoints. Coupons and gift cards are under /v1/vouchers")
	e.Code = fasthttp.StatusNotFound
	return e
}

// firstSegments truncates a path, since later segments may be codes.
func firstSegments(path string, count int) string {
	parts := strings.SplitN(path, "/", count+1)
	if len(parts) > count {
		parts[count] = "…"
	}
	return strings.Join(parts, "/")
}
