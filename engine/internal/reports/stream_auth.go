package reports

import (
	"context"
	"io"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
)

// Event streams and downloads end when the secret that opened them is revoked, expires or is
// rotated out.

// StillOpen is StillAllowed for a long-running call, by the node's clock.
func (svc *Service) StillOpen(c *core.Call) error {
	v := svc.core.Catalog.View()
	return core.AllowedAt(c, v, svc.core.ExpiryTime(v))
}

// WhileOpen returns a writer that fails once the caller loses access.
func (svc *Service) WhileOpen(c *core.Call, w io.Writer) io.Writer { return &guardedWriter{svc, c, w} }

type guardedWriter struct {
	e  *Service
	c  *core.Call
	to io.Writer
}

func (g *guardedWriter) Write(b []byte) (int, error) {
	if err := g.e.StillOpen(g.c); err != nil {
		return 0, err
	}
	return g.to.Write(b)
}

// expiryFar prevents time.Duration overflow.
const expiryFar = 100 * 365 * 24 * time.Hour

// UntilExpired cancels the context when the caller's key expires, which an idle stream would not
// notice.
func (svc *Service) UntilExpired(ctx context.Context, c *core.Call) (context.Context, context.CancelFunc) {
	v := svc.core.Catalog.View()
	if k := v.Key(c.Caller.Key); k != nil && k.Expires != 0 {
		left := min(k.Expires-svc.core.ExpiryTime(v), int64(expiryFar/time.Millisecond))
		return context.WithTimeout(ctx, time.Duration(left)*time.Millisecond)
	}
	return context.WithCancel(ctx)
}
