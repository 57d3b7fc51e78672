package httpapi

import (
	"context"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// previewMatching is POST /v1/vouchers/bulk/preview.
func previewMatching(x *exchange) error {
	req, err := x.matchingChange()
	if err != nil {
		return err
	}
	ctx, end := x.looksAtAll()
	defer end()
	return x.answer(x.server.engine.PreviewMatching(ctx, x.call, req))
}

// changeMatching is POST /v1/vouchers/bulk/matching.
func changeMatching(x *exchange) error {
	req, err := x.matchingChange()
	if err != nil {
		return err
	}
	ctx, end := x.looksAtAll()
	defer end()
	return x.answer(x.server.engine.ChangeMatching(ctx, x.call, req))
}

// matchingTime is how long all codes of a project may be looked at: a million take fifteen seconds of a processor that does nothing else.
const matchingTime = 2 * time.Minute

// looksAtAll is the context of a request that takes longer than RequestTimeout in a large shop.
func (x *exchange) looksAtAll() (context.Context, context.CancelFunc) {
	return context.WithTimeout(x.server.base, matchingTime)
}

// matchingChange refuses who does not see codes what would count them, character by character.
func (x *exchange) matchingChange() (*wire.MatchingChange, error) {
	req, err := decode[wire.MatchingChange](x)
	if err == nil && x.hidden.codes && (len(req.Filters) > 0 || req.Search != "") {
		return nil, refuse(wire.KeyForbidden, x.who()+" sees the last four characters of codes and can only filter by campaign")
	}
	return req, err
}
