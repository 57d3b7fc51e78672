package httpapi

import (
	"bytes"
	"crypto/sha256"
	"crypto/subtle"

	"github.com/valyala/fasthttp"
)

// opsPublicPaths lists the unauthenticated paths.
var opsPublicPaths = map[string]bool{"/livez": true, "/readyz": true, "/metrics": true}

type tokenSum [sha256.Size]byte

// Guard requires token on all paths but /livez, /readyz and /metrics. An empty token disables the
// check.
func (o *Ops) Guard(token string) {
	if token == "" {
		o.token.Store(nil)
		return
	}
	sum := tokenSum(sha256.Sum256([]byte(token)))
	o.token.Store(&sum)
}

// checkToken reports whether a request has the token, if it needs one.
func (o *Ops) checkToken(ctx *fasthttp.RequestCtx, path string) bool {
	want := o.token.Load()
	if want == nil || opsPublicPaths[path] {
		return true
	}
	token, _ := bytes.CutPrefix(ctx.Request.Header.Peek(fasthttp.HeaderAuthorization), []byte("Bearer "))
	sum := sha256.Sum256(token)
	return subtle.ConstantTimeCompare(sum[:], want[:]) == 1
}
