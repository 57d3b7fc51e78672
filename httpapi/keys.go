package httpapi

import (
	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

// createKey handles POST /v1/keys. Only creation and rotation reveal a secret.
func createKey(x *exchange) error { return handleBody(x, x.server.engine.CreateKey) }

// listKeys handles GET /v1/keys.
func listKeys(x *exchange) error {
	q, p := x.query(), engine.Page{}
	q.filters(&p)
	return wholeList(x, q, func() (*wire.List[wire.APIKey], error) {
		return x.server.engine.FilteredKeys(x.ctx, x.call, p.Filters)
	})
}

// rotateKey handles POST /v1/keys/{keyId}/rotate. The old key stays valid until revoked.
func rotateKey(x *exchange) error { return readOne(x, x.server.engine.RotateKey) }

// revokeKey handles DELETE /v1/keys/{keyId}.
func revokeKey(x *exchange) error { return deleteOne(x, x.server.engine.RevokeKey) }
