package httpapi

import (
	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/wire"
)

// What operators make for who cannot get in.

// signingKey is POST /signing-key: a new key signs bearer tokens from now on, and the tokens
// that exist are no longer valid. Clients get new ones with their server keys.
func (o *Ops) signingKey(ctx *fasthttp.RequestCtx) {
	if !o.mayChange(ctx, "POST") {
		return
	}
	if err := o.engine.ChangeSigningKey(o.base); err != nil {
		e, _ := toWireError(err)
		o.json(ctx, e.Code, &e)
		return
	}
	o.json(ctx, fasthttp.StatusOK, map[string]bool{"changed": true})
}

// staffLink is POST /staff-link?email=ADDRESS: a link for a member of the team who cannot sign
// in. With new=true it makes an owner.
func (o *Ops) staffLink(ctx *fasthttp.RequestCtx) {
	if !o.mayChange(ctx, "POST") {
		return
	}
	link, err := o.engine.StaffLink(o.base, string(ctx.QueryArgs().Peek("email")), ctx.QueryArgs().GetBool("new"))
	if err != nil {
		e, _ := toWireError(err)
		o.json(ctx, e.Code, &e)
		return
	}
	o.json(ctx, fasthttp.StatusOK, link)
}

// accessKey is POST /access-key?name=NAME&role=ROLE: a server key for who has none.
func (o *Ops) accessKey(ctx *fasthttp.RequestCtx) {
	if !o.mayChange(ctx, "POST") {
		return
	}
	q := ctx.QueryArgs()
	req := &wire.APIKeyCreate{Name: string(q.Peek("name")), Role: string(q.Peek("role")), Scopes: wire.ListOrNil(texts(q.PeekMulti("scope"))), Networks: wire.ListOrNil(texts(q.PeekMulti("network")))}
	var key *wire.APIKey
	var err error
	if q.Has("expires") {
		if req.ExpiresAt, err = wire.ParseDay(string(q.Peek("expires"))); err != nil {
			err = refuseField(wire.KeyInvalidPayload, "expires", err.Error())
		}
	}
	if err == nil {
		key, err = o.engine.OperatorKey(o.base, req)
	}
	if err == nil {
		o.log.Info("an operator created an API key", "key", key.ID, "role", key.Role)
	}
	o.done(ctx, key, err)
}

func texts(all [][]byte) (out []string) {
	for _, one := range all {
		out = append(out, string(one))
	}
	return out
}
