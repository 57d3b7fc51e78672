package httpapi

import (
	"github.com/scrip-engine/scrip/wire"
)

// previewMatching handles POST /v1/vouchers/bulk/preview.
func previewMatching(x *exchange) error {
	req, err := x.matchingChange()
	if err != nil {
		return err
	}
	return x.respond(x.server.engine.Bulk.PreviewMatching(x.ctx, x.call, req))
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
	return x.respond(x.server.engine.Bulk.ChangeMatching(x.ctx, x.call, req))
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
