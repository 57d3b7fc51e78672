package httpapi

import (
	"crypto/tls"
	"net"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/internal/sys/certfiles"
)

// Secure enables TLS. If clients is non-nil, all paths but /livez, /readyz and /metrics require a
// client certificate signed by those CAs. Call it before Serve.
func (o *Ops) Secure(certificate *certfiles.Pair, clients *certfiles.Authorities) {
	o.secure, o.clients = certificate.Server(), clients
	if clients == nil {
		return
	}
	o.secure.GetConfigForClient = func(*tls.ClientHelloInfo) (*tls.Config, error) {
		c := certificate.Server()
		c.ClientAuth, c.ClientCAs = tls.VerifyClientCertIfGiven, clients.Newest() // probes have none
		// a resumed session would outlive its CA
		c.SessionTicketsDisabled = true
		return c, nil
	}
}

// checkClientCert reports whether any client certificate requirement is met.
func (o *Ops) checkClientCert(ctx *fasthttp.RequestCtx, path string) bool {
	if o.clients == nil || opsPublicPaths[path] {
		return true
	}
	state := ctx.TLSConnectionState()
	return state != nil && len(state.VerifiedChains) > 0
}

type opsConn struct {
	*tls.Conn
	raw *trackedConn
}

func (o *Ops) wrap(c net.Conn) net.Conn {
	if raw, ok := c.(*trackedConn); ok && o.secure != nil {
		return &opsConn{tls.Server(raw, o.secure), raw}
	}
	return c
}

// Read implements net.Conn. The first call performs the handshake.
func (c *opsConn) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	if err != nil {
		rejectPlainHTTP(err)
	}
	return n, err
}
