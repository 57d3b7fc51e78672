package httpapi

import (
	"net/netip"
	"net/url"

	"github.com/valyala/fasthttp"
)

// proxyHeaders are set by common proxies and CDNs.
var proxyHeaders = []string{
	"X-Forwarded-For", "X-Forwarded-Host", "X-Forwarded-Proto", "Forwarded", "Via", "X-Real-Ip",
	"Cf-Connecting-Ip", "True-Client-Ip", "Fastly-Client-Ip",
}

// mayBeProxy guesses whether a peer forwards the requests of others, for a server that was not told
// its proxies. It errs towards yes: a client that poses as a proxy is slowed down instead of blocked.
func mayBeProxy(peer netip.Addr, h *fasthttp.RequestHeader) bool {
	if !h.IsHTTP11() { // browsers do not use HTTP/1.0, but nginx does by default
		return true
	}

	for _, name := range proxyHeaders {
		if len(h.Peek(name)) > 0 {
			return true
		}
	}

	if peer.IsLoopback() {
		return !isLoopbackHost(string(h.Host()))
	}

	// TCP load balancers and container networks add no header. Clouds also use RFC 6598's addresses.
	sharedAddressSpace := netip.PrefixFrom(netip.AddrFrom4([4]byte{100, 64}), 10)

	return peer.IsPrivate() || peer.IsLinkLocalUnicast() || sharedAddressSpace.Contains(peer)
}

// isLoopbackHost reports whether a Host header names this machine, as it does without a proxy.
func isLoopbackHost(host string) bool {
	name := (&url.URL{Host: host}).Hostname()
	addr, err := netip.ParseAddr(name)

	return name == "localhost" || err == nil && addr.IsLoopback()
}
