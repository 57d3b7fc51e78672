package httpapi

import (
	"context"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

// Credential recovery endpoints.

// signingKey handles POST /signing-key, rotating the key and so revoking all bearer tokens. API
// keys stay valid.
func (o *Ops) signingKey(ctx *fasthttp.RequestCtx) {
	if !o.allowWrite(ctx, "POST") {
		return
	}
	if err := o.engine.Request(o.base, new(engine.Call), o.engine.Access.ChangeSigningKey); err != nil {
		e, _ := toWireError(err)
		o.json(ctx, e.Code, &e)
		return
	}
	o.json(ctx, fasthttp.StatusOK, map[string]bool{"changed": true})
}

// staffLink handles POST /staff-link?email=ADDRESS, issuing a sign-in link. new=true creates an
// owner.
func (o *Ops) staffLink(ctx *fasthttp.RequestCtx) {
	if !o.allowWrite(ctx, "POST") {
		return
	}

	var link *wire.StaffLink
	err := o.engine.Request(o.base, new(engine.Call), func(fresh context.Context) (err error) {
		link, err = o.engine.Access.StaffLink(fresh, string(ctx.QueryArgs().Peek("email")), ctx.QueryArgs().GetBool("new"))
		return err
	})
	if err != nil {
		e, _ := toWireError(err)
		o.json(ctx, e.Code, &e)
		return
	}
	o.json(ctx, fasthttp.StatusOK, link)
}

// accessKey handles POST /access-key?name=NAME&role=ROLE, creating an API key.
func (o *Ops) accessKey(ctx *fasthttp.RequestCtx) {
	if !o.allowWrite(ctx, "POST") {
		return
	}
	q := ctx.QueryArgs()
	req := &wire.APIKeyCreate{Name: string(q.Peek("name")), Role: string(q.Peek("role")), Scopes: wire.ListOrNil(texts(q.PeekMulti("scope"))), Networks: wire.ListOrNil(texts(q.PeekMulti("network")))}
	var key *wire.APIKey
	var err error
	if q.Has("expires") {
		if req.ExpiresAt, err = wire.ParseDay(string(q.Peek("expires"))); err != nil {
			err = rejectField(wire.KeyInvalidPayload, "expires", err.Error())
		}
	}
	if err == nil {
		key, err = o.engine.OperatorKey(o.base, req)
	}
	if err == nil {
		o.log.Info("an operator created an API key", "key", key.ID, "role", key.Role)
	}
	o.respond(ctx, key, err)
}

func texts(all [][]byte) (out []string) {
	for _, entry := range all {
		out = append(out, string(entry))
	}
	return out
}
