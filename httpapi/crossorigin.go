package httpapi

import (
	"bytes"
	"net"
	"net/netip"

	"github.com/valyala/fasthttp"
)

// headerCustomerToken carries what POST /v1/customers/{customerId}/token gave.
const headerCustomerToken = "X-Customer-Token"

// What browsers ask before they send a request with a key.
const (
	crossOriginMethods = "GET, HEAD, POST, PUT"
	crossOriginHeaders = "Accept, Content-Type, Idempotency-Key, Traceparent, Tracestate, X-Client-Application-Id, X-Client-Token, " + headerCustomerToken +
		", X-Request-Id, X-Voucherify-Channel, X-Voucherify-Double-Opt-In"
	crossOriginExposed = "Retry-After, " + headerRateLimitRetry + ", " + headerRequestID
	// crossOriginSeconds is how long a browser remembers the answer. An origin that a project
	// no longer names is refused by the request itself.
	crossOriginSeconds = "600"
)

// crossOrigin lets the pages of named sites read the answers of /client/v1, errors too. An
// origin is always named, never "*": the library for browsers sends cookies along, and with
// them a browser accepts nothing else. The key, which the request that asks does not have,
// decides whose origins count.
func (s *Server) crossOrigin(next fasthttp.RequestHandler) fasthttp.RequestHandler {
	return func(ctx *fasthttp.RequestCtx) {
		if !bytes.HasPrefix(ctx.Request.URI().PathOriginal(), []byte(clientPath)) {
			next(ctx)
			return
		}
		h := &ctx.Response.Header
		h.Add(fasthttp.HeaderVary, fasthttp.HeaderOrigin)
		origin := ctx.Request.Header.Peek(fasthttp.HeaderOrigin)
		if len(origin) > 0 && s.engine.OriginAllowed(0, origin) {
			h.SetBytesV(fasthttp.HeaderAccessControlAllowOrigin, origin)
			h.Set(fasthttp.HeaderAccessControlAllowCredentials, "true")
			h.Set(fasthttp.HeaderAccessControlExposeHeaders, crossOriginExposed)
			if ctx.IsOptions() {
				h.Set(fasthttp.HeaderAccessControlAllowMethods, crossOriginMethods)
				h.Set(fasthttp.HeaderAccessControlAllowHeaders, crossOriginHeaders)
				h.Set(fasthttp.HeaderAccessControlMaxAge, crossOriginSeconds)
			}
		}
		next(ctx)
	}
}

// networkBits are how much of an address a provider gives to one customer: all of an IPv4
// address, and 56 bits of IPv6 (RFC 6177).
const (
	networkBitsIPv4 = 32
	networkBitsIPv6 = 56
)

// network is that of the client: the last address of X-Forwarded-For that is no proxy's. It
// is the zero value where nobody can know it: without trusted proxies every connection may
// be that of a proxy.
func (x *exchange) network() netip.Prefix {
	if len(*x.server.proxies.Load()) == 0 {
		return netip.Prefix{}
	}
	addr := x.client()
	bits := networkBitsIPv6
	if addr.Is4() {
		bits = networkBitsIPv4
	}
	network, err := addr.Prefix(bits)
	if err != nil {
		return netip.Prefix{}
	}
	return network
}

// client is the address that a request comes from, as far as trusted proxies tell it; without any, the
// other end of the connection. It is the zero value where a trusted proxy does not say for whom it asks.
func (x *exchange) client() netip.Addr {
	remote := x.http.RemoteAddr()
	if x.fast != nil {
		remote = x.fast.RemoteAddr()
	}
	tcp, ok := remote.(*net.TCPAddr)
	if !ok {
		return netip.Addr{}
	}
	addr := tcp.AddrPort().Addr().Unmap().WithZone("")
	if !x.server.trusts(addr) {
		return addr
	}
	forwarded := bytes.Join(x.http.Request.Header.PeekAll(fasthttp.HeaderXForwardedFor), []byte(","))
	for x.server.trusts(addr) {
		last := bytes.LastIndexByte(forwarded, ',')
		next, ok := forwardedAddr(string(bytes.TrimSpace(forwarded[last+1:])))
		if !ok {
			return netip.Addr{}
		}
		addr, forwarded = next.Unmap().WithZone(""), forwarded[:max(last, 0)]
	}
	return addr
}

// forwardedAddr reads an entry of X-Forwarded-For. Some proxies add the port.
func forwardedAddr(text string) (netip.Addr, bool) {
	if withPort, err := netip.ParseAddrPort(text); err == nil {
		return withPort.Addr(), true
	}
	addr, err := netip.ParseAddr(text)
	return addr, err == nil
}

func (s *Server) trusts(addr netip.Addr) bool {
	for _, proxy := range *s.proxies.Load() {
		if proxy.Contains(addr) {
			return true
		}
	}
	return false
}
