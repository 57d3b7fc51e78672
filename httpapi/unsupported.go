package httpapi

import (
	"slices"
	"strings"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/wire"
)

// Voucherify has more paths than Scrip. They are refused with a hint (notFound).

// unsupportedPost is a path of Voucherify that would otherwise reach another route, which
// would take its last word for a code or not allow the method.
type unsupportedPost struct {
	path string
	// instead is the call that does the same here.
	instead string
}

// unsupportedPosts has those of every version of the API. Older clients
// switch codes on and off by a path with the action alone; the code or campaign is in the body.
func unsupportedPosts() []unsupportedPost {
	return []unsupportedPost{
		{"/v1/vouchers/enable", "POST /v1/vouchers/{code}/enable"},
		{"/v1/vouchers/disable", "POST /v1/vouchers/{code}/disable"},
	}
}

// refuse changes nothing, and names the call to make instead.
func (u unsupportedPost) refuse(x *exchange) error {
	e := notServed(u.path)
	e.Details = fasthttp.MethodPost + " " + u.path + " is not served. Instead: " + u.instead
	return e
}

// notFound answers a path that is not served. A path of Voucherify exists, and is only not
// supported.
func notFound(x *exchange) error {
	path := string(x.http.Request.URI().PathOriginal())
	theirs := []string{"/v1/", "/client/v1/", "/management/v1/"}
	if slices.ContainsFunc(theirs, func(prefix string) bool { return strings.HasPrefix(path, prefix) }) {
		return notServed(firstSegments(path, 3))
	}
	return refuse(wire.KeyNotFound, "There is no such path")
}

// notServed says that Voucherify has the path and Scrip has not, which is more than not_found
// says.
func notServed(path string) *wire.Error {
	e := refuse(wire.KeyNotSupported, "This server does not serve "+path+"; see /docs for all endpoints. Coupons and gift cards are under /v1/vouchers")
	e.Code = fasthttp.StatusNotFound
	return e
}

// firstSegments keeps the first segments of a path: what follows may be a code.
func firstSegments(path string, count int) string {
	parts := strings.SplitN(path, "/", count+1)
	if len(parts) > count {
		parts[count] = "…"
	}
	return strings.Join(parts, "/")
}
