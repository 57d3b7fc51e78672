package httpapi

import (
	"fmt"
	"net/netip"
	"testing"

	"github.com/valyala/fasthttp"
)

func TestMayBeProxy(t *testing.T) {
	for name, c := range map[string]struct {
		peer, host, header, protocol string
		want                         bool
	}{
		"visitor":            {peer: "203.0.113.9", host: "shop.example"},
		"IPv6 visitor":       {peer: "2001:db8::1", host: "shop.example"},
		"this machine":       {peer: "127.0.0.1", host: "127.0.0.1:8080"},
		"localhost":          {peer: "::1", host: "localhost:8080"},
		"CDN":                {peer: "203.0.113.9", host: "shop.example", header: "CF-Connecting-IP", want: true},
		"local proxy":        {peer: "127.0.0.1", host: "127.0.0.1:8080", header: "X-Forwarded-For", want: true},
		"local TCP proxy":    {peer: "127.0.0.1", host: "shop.example", want: true},
		"unconfigured nginx": {peer: "127.0.0.1", host: "127.0.0.1:8080", protocol: "HTTP/1.0", want: true},
		"load balancer":      {peer: "10.0.0.7", host: "shop.example", want: true},
		"container gateway":  {peer: "172.17.0.1", host: "localhost:8080", want: true},
		"cluster network":    {peer: "100.64.3.1", host: "shop.example", want: true},
	} {
		var h fasthttp.RequestHeader
		h.SetHost(c.host)
		if c.protocol != "" {
			h.SetProtocol(c.protocol)
		}
		if c.header != "" {
			h.Set(c.header, "192.0.2.7")
		}

		if got := mayBeProxy(netip.MustParseAddr(c.peer), &h); got != c.want {
			t.Errorf("%s: mayBeProxy = %t, want %t", name, got, c.want)
		}
	}
}

func TestGuessingIsLimitedWithoutASetting(t *testing.T) {
	const allowance = 20

	for name, c := range map[string]struct {
		header  []string
		wantKey string
	}{
		"direct visitor": {wantKey: "too_many_requests"},
		"shared proxy":   {header: []string{"X-Forwarded-For", "192.0.2.7"}},
	} {
		t.Run(name, func(t *testing.T) {
			s := startCardShop(t)
			validate := func(code string) jsonFields {
				return s.page("/client/v1/validations", `{"redeemables":[{"object":"voucher","id":"`+code+`"}],"order":{"amount":1000}}`, c.header...)
			}

			for i := range allowance + 2 {
				validate(fmt.Sprint("GUESS-", i))
			}

			if got := validate("ONE-OFF"); got["key"] != c.wantKey || (got["valid"] == "true") != (c.wantKey == "") {
				t.Errorf("a valid code afterwards: key = %q, valid = %q, want key %q", got["key"], got["valid"], c.wantKey)
			}
		})
	}
}
