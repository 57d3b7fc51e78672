package httpapi

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/wire"
)

// clusterPath is the prefix of the cluster endpoints, which any node serves.
const clusterPath = "/cluster"

// cluster handles GET /cluster, GET /cluster/safe-to-stop?node=NAME and POST
// /cluster/CHANGE?node=NAME (see opsapi.ClusterChange).
func (o *Ops) cluster(ctx *fasthttp.RequestCtx) {
	action := strings.TrimPrefix(string(ctx.Path()), clusterPath)
	node := string(ctx.QueryArgs().Peek("node"))
	if action == "" || action == "/safe-to-stop" {
		if !ctx.IsGet() && !ctx.IsHead() {
			ctx.Response.Header.Set(fasthttp.HeaderAllow, "GET, HEAD")
			o.fail(ctx, wire.KeyMethodNotAllowed, "")
			return
		}
		if action == "" {
			status, err := o.node.ClusterStatus(o.base)
			o.respond(ctx, status, err)
			return
		}
		o.respond(ctx, map[string]bool{"safe": true}, o.node.SafeToStop(o.base, node))
		return
	}
	if !o.allowWrite(ctx, "POST") {
		return
	}
	bytes, err := strconv.ParseInt(cmp.Or(string(ctx.QueryArgs().Peek("bytes")), "0"), 10, 64)
	if err != nil {
		o.fail(ctx, wire.KeyInvalidQueryParams, "bytes must be a number")
		return
	}
	change := opsapi.ClusterChange{Bytes: bytes, Do: strings.TrimPrefix(action, "/"), Node: node, New: string(ctx.QueryArgs().Peek("new"))}
	err = o.node.ChangeCluster(o.base, change)
	if err == nil {
		o.log.Info("an operator changed the cluster", "do", change.Do, "node", change.Node, "new", change.New, "bytes", change.Bytes)
	}
	o.respond(ctx, change, err)
}

func (o *Ops) respond(ctx *fasthttp.RequestCtx, v any, err error) {
	if err == nil {
		o.json(ctx, fasthttp.StatusOK, v)
		return
	}
	e, known := toWireError(err)
	if !known {
		e.Details = err.Error()
	}
	o.json(ctx, e.Code, &e)
}
