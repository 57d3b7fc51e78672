package httpapi

import (
	"context"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// previewMatching handles POST /v1/vouchers/bulk/preview.
func previewMatching(x *exchange) error {
	req, err := x.matchingChange()
	if err != nil {
		return err
	}
	ctx, end := x.looksAtAll()
	defer end()
	return x.answer(x.server.engine.PreviewMatching(ctx, x.call, req))
}

// changeMatching handles POST /v1/vouchers/bulk/matching.
func changeMatching(x *exchange) error {
	req, err := x.matchingChange()
	if err != nil {
		return err
	}
	ctx, end := x.looksAtAll()
	defer end()
	return x.answer(x.server.engine.ChangeMatching(ctx, x.call, req))
}

// matchingTime limits a scan of all codes. A million take 15 s of CPU time.
const matchingTime = 2 * time.Minute

// looksAtAll returns a context for scans that can exceed RequestTimeout.
func (x *exchange) looksAtAll() (context.Context, context.CancelFunc) {
	return context.WithTimeout(x.server.base, matchingTime)
}

// matchingChange decodes the request, rejecting filters whose match counts could reveal masked
// codes.
func (x *exchange) matchingChange() (*wire.MatchingChange, error) {
	req, err := decode[wire.MatchingChange](x)
	if err == nil && x.hidden.codes && (len(req.Filters) > 0 || req.Search != "") {
		return nil, refuse(wire.KeyForbidden, x.who()+" sees the last four characters of codes and can only filter by campaign")
	}
	return req, err
}
