package httpapi

import (
	"slices"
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
	voucherifyPrefixes := []string{"/v1/", "/client/v1/", "/management/v1/"}
	if slices.ContainsFunc(voucherifyPrefixes, func(prefix string) bool { return strings.HasPrefix(path, prefix) }) {
		return notServed(firstSegments(path, 3))
	}
	return reject(wire.KeyNotFound, "There is no such path")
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
