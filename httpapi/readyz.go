package httpapi

import (
	"bytes"
	"net"
	"time"

	"github.com/valyala/fasthttp"
)

// GET /readyz on the API port is for load balancers. It is unauthenticated and omits reasons, which
// the ops port has. It bypasses all limits; otherwise a load balancer would eject busy nodes one
// after another.

const readyPath = "/readyz"

const (
	// probesMax is the number of probe connections allowed over the connection limits.
	probesMax = 16
	// probeWait is the header timeout on those connections.
	probeWait = time.Second
)

// withReadiness serves readyPath ahead of admission control.
func (s *Server) withReadiness(next fasthttp.RequestHandler) fasthttp.RequestHandler {
	return func(ctx *fasthttp.RequestCtx) {
		if (ctx.IsGet() || ctx.IsHead()) && string(ctx.Request.URI().PathOriginal()) == readyPath {
			s.ready(ctx)
			return
		}
		next(ctx)
	}
}

func (s *Server) ready(ctx *fasthttp.RequestCtx) {
	status, response := fasthttp.StatusServiceUnavailable, "not ready\n"
	if s.shutdownPhase.Load() != phaseDraining { // else the engine may be closed
		if ready, _ := s.calls.ready(); ready {
			status, response = fasthttp.StatusOK, "ok\n"
		}
	}
	ctx.SetStatusCode(status)
	ctx.SetContentType("text/plain; charset=utf-8")
	setCommonHeaders(&ctx.Response.Header, newRequestID())
	ctx.SetBodyString(response)
	if conn := ctx.Conn(); s.endsConnection(trackedOf(conn), conn) {
		ctx.SetConnectionClose()
	}
}

// serveProbe serves readyPath on an over-limit connection. It returns false for other requests or
// if probesMax is reached.
func (s *Server) serveProbe(conn net.Conn) (ok bool) {
	t := trackedOf(conn)
	if t == nil || !s.conns.addProbe(conn) {
		return false
	}
	defer s.conns.remove(conn)
	t.active.Store(true) // before loading Server.shutdownPhase, so Drain waits
	s.conns.closeReadIfStopping(conn)
	buf := s.getBuffer()
	defer s.putBuffer(buf)
	_ = conn.SetReadDeadline(time.Now().Add(probeWait)) // if closed, the read fails too
	n := 0
	for n < headerBytesMax && !headerEnds(buf.in[:n]) {
		got, err := conn.Read(buf.in[n:headerBytesMax])
		if n += got; err != nil {
			return false
		}
	}
	buf.resetResponse()
	buf.parse(s, n)
	h := &buf.ctx.Request.Header
	if !h.IsGet() && !h.IsHead() || string(h.RequestURI()) != readyPath {
		return false
	}
	s.ready(&buf.ctx)
	buf.ctx.SetConnectionClose()
	buf.encode()
	if h.IsHead() {
		buf.out = bytes.TrimSuffix(buf.out, buf.ctx.Response.Body())
	}
	_, _ = conn.Write(buf.out) // the connection is closed next in any case
	return true
}
