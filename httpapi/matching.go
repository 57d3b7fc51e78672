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
	ctx, end := x.scanContext()
	defer end()
	return x.respond(x.server.engine.PreviewMatching(ctx, x.call, req))
}

// changeMatching handles POST /v1/vouchers/bulk/matching.
func changeMatching(x *exchange) error {
	if x.dry {
		return previewMatching(x)
	}

	req, err := x.matchingChange()
	if err != nil {
		return err
	}
	ctx, end := x.scanContext()
	defer end()
	return x.respond(x.server.engine.ChangeMatching(ctx, x.call, req))
}

// scanTimeout limits a scan of all codes. A million take 15 s of CPU time.
const scanTimeout = 2 * time.Minute

// scanContext returns a context for scans that can exceed RequestTimeout.
func (x *exchange) scanContext() (context.Context, context.CancelFunc) {
	return context.WithTimeout(x.server.base, scanTimeout)
}

// matchingChange decodes the request, rejecting filters whose match counts could reveal masked
// codes.
func (x *exchange) matchingChange() (*wire.MatchingChange, error) {
	req, err := decode[wire.MatchingChange, noResponse](x)
	if err == nil && x.redaction.codes && (len(req.Filters) > 0 || req.Search != "") {
		return nil, reject(wire.KeyForbidden, x.callerLabel()+" sees the last four characters of codes and can only filter by campaign")
	}
	return req, err
}
