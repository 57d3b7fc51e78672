package httpapi

import (
	"bytes"
	"net"
	"net/netip"

	"github.com/valyala/fasthttp"
)

// headerCustomerToken carries the token from POST /v1/customers/{customerId}/token.
const headerCustomerToken = "X-Customer-Token"

// CORS header values.
const (
	crossOriginMethods = "GET, HEAD, POST, PUT"
	crossOriginHeaders = "Accept, Content-Type, Idempotency-Key, Traceparent, Tracestate, X-Client-Application-Id, X-Client-Token, " + headerCustomerToken +
		", X-Request-Id, X-Voucherify-Channel, X-Voucherify-Double-Opt-In"
	crossOriginExposed = "Retry-After, " + headerRateLimitRetry + ", " + headerRequestID + ", " + headerDataAge + ", " + headerIgnoredFields
	// crossOriginSeconds is the preflight cache lifetime. The actual request still rejects a
	// removed origin.
	crossOriginSeconds = "600"
)

// crossOrigin adds CORS headers to /client/v1 responses, including errors. It echoes the origin
// because the browser SDK sends cookies, which rules out "*". Preflights carry no key, so the
// per-project check happens on the actual request.
func (s *Server) crossOrigin(next fasthttp.RequestHandler) fasthttp.RequestHandler {
	return func(ctx *fasthttp.RequestCtx) {
		if !bytes.HasPrefix(ctx.Request.URI().PathOriginal(), []byte(clientPath)) {
			next(ctx)
			return
		}
		h := &ctx.Response.Header
		h.Add(fasthttp.HeaderVary, fasthttp.HeaderOrigin)
		origin := ctx.Request.Header.Peek(fasthttp.HeaderOrigin)
		if len(origin) > 0 && s.engine.Access.OriginAllowed(0, origin) {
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

// Prefix lengths that an ISP assigns to one subscriber (RFC 6177 for IPv6).
const (
	networkBitsIPv4 = 32
	networkBitsIPv6 = 56
)

// network returns the client's network, or the zero value if unknown. It is never that of a proxy,
// whose limits would apply to everyone behind it.
func (x *exchange) network() netip.Prefix {
	addr := x.client()
	if len(*x.server.proxies.Load()) == 0 && mayBeProxy(addr, &x.http.Request.Header) {
		return netip.Prefix{}
	}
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

// client returns the peer address or, behind trusted proxies, the last untrusted X-Forwarded-For
// entry. It returns the zero value if that entry is missing or invalid.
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
