package webhooks

import (
	"io"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"code.dny.dev/ssrf"
	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"
)

// Without it whoever may make a webhook reads what only the server can reach. Addresses are values here:
// nothing is sent to them.
func TestAddressPolicy(t *testing.T) {
	allowed := []netip.Prefix{netip.MustParsePrefix("10.1.0.0/16"), netip.MustParsePrefix("fd00::7/128")}
	f := func(address string, may bool) {
		t.Helper()
		if err := CheckAddress(netip.MustParseAddr(address), allowed); (err == nil) != may {
			t.Errorf("%s: %v", address, err)
		}
	}
	for _, public := range []string{"9.9.9.9", "172.32.0.1", "192.0.1.1", "2620:fe::fe", "::ffff:9.9.9.9", "64:ff9b::909:909", "10.1.2.3", "::ffff:10.1.2.3", "fd00::7"} {
		f(public, true)
	}
	for _, inside := range []string{"127.0.0.1", "127.9.9.9", "0.0.0.0", "10.0.0.1", "10.2.0.1", "172.16.0.1", "172.31.255.255", "192.168.1.1", "169.254.169.254", "100.100.100.200",
		"224.0.0.1", "255.255.255.255", "::1", "::", "fe80::1%eth0", "fc00::1", "fd00::8", "fd00:ec2::254", "ff02::1", "::ffff:127.0.0.1", "::ffff:169.254.169.254",
		"64:ff9b::a00:1", "64:ff9b::a9fe:a9fe", "64:ff9b::a01:203", "64:ff9b:1::909:909", "2002:a00:1::1", "2001::1", "::10.0.0.1"} {
		f(inside, false)
	}
	if CheckAddress(netip.Addr{}, nil) == nil {
		t.Error("no address is a public one")
	}
}

// Without it a network that IANA's registries reserve is open, or a public one is closed. The other list is made from
// them by a program.
func TestReservedNetworks(t *testing.T) {
	guard := ssrf.New(ssrf.WithAnyPort())
	all := slices.Concat(ssrf.IPv4DeniedPrefixes, ssrf.IPv6DeniedPrefixes, []netip.Prefix{ssrf.IPv6GlobalUnicast})
	for _, network := range reservedNetworks {
		all = append(all, netip.MustParsePrefix(network))
	}
	for _, network := range all {
		first, last := network.Masked().Addr(), lastOf(network)
		for _, addr := range []netip.Addr{first.Prev(), first, last, last.Next()} {
			if !addr.IsValid() {
				continue // there is none before or behind it
			}
			if ours, theirs := CheckAddress(addr, nil), guard.SafeAddr(addr); (ours == nil) != (theirs == nil) {
				t.Errorf("%s at the edge of %s: %v, and the registry: %v", addr, network, ours, theirs)
			}
		}
	}
}

func lastOf(network netip.Prefix) netip.Addr {
	b := network.Masked().Addr().AsSlice()
	for i := network.Bits(); i < len(b)*8; i++ {
		b[i/8] |= 0x80 >> (i % 8)
	}
	last, _ := netip.AddrFromSlice(b)
	return last
}

// Without it an address that can never work, or that tells a password, is found out when events are lost.
func TestEndpointURLs(t *testing.T) {
	f := func(s *Sender, address string, may bool) {
		t.Helper()
		if err := s.CheckURL(address); (err == nil) != may {
			t.Errorf("%s: %v", address, err)
		}
	}
	public, inside := NewSender(nil), NewSender([]netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")})
	f(public, "https://shop.example/hooks?a=b", true)
	f(public, "http://shop.example/hooks", false)
	f(public, "https://127.0.0.1/", false)
	f(public, "https://[::1]:8443/", false)
	f(inside, "http://127.0.0.1:9/", true)
	f(inside, "http://9.9.9.9/", false)
	f(inside, "https://9.9.9.9/", true)
	for _, wrong := range []string{"", "shop.example", "https://", "https://:443/", "ftp://shop.example", "file:///etc/passwd", "https://ann:secret@shop.example/", "https://a b/"} {
		f(inside, wrong, false)
	}
}

// Without it a receiver cannot tell our events from others', a failure is taken for a success, or a redirect
// leads inside.
func TestSend(t *testing.T) {
	var got *http.Request
	var body string
	status := http.StatusNoContent
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		text, err := io.ReadAll(r.Body)
		if err != nil {
			t.Error(err)
		}
		got, body = r, string(text)
		w.Header().Set("Location", "/elsewhere")
		w.WriteHeader(status)
	}))
	defer server.Close()
	// The vector of Standard Webhooks' documentation has this form of a secret.
	m := &Message{URL: server.URL + "/hooks", Secret: "whsec_" + "c2VjcmV0", ID: "ev_1", Body: []byte(`{"id":"ev_1"}`), At: time.Unix(1_800_000_000, 0)}
	s := NewSender([]netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")})
	defer s.Close()
	if n, err := s.Send(t.Context(), m); err != nil || n != 204 {
		t.Fatal(n, err)
	}
	for name, want := range map[string]string{"Webhook-Id": "ev_1", "Webhook-Timestamp": "1800000000", "Content-Type": "application/json",
		"Webhook-Signature": signatureKnown, "X-Voucherify-Signature": signVoucherify(m.Secret, m.Body)} {
		if got.Header.Get(name) != want {
			t.Errorf("%s is %q, want %q", name, got.Header.Get(name), want)
		}
	}
	if body != string(m.Body) || got.URL.Path != "/hooks" {
		t.Errorf("%s got %q", got.URL, body)
	}
	for _, status = range []int{302, 404, 500} {
		if n, err := s.Send(t.Context(), m); err == nil || n != status || got.URL.Path != "/hooks" {
			t.Errorf("%d is a success, or was followed: %v", status, err)
		}
	}
	got = nil
	if _, err := NewSender(nil).Send(t.Context(), m); err == nil || !strings.Contains(err.Error(), "--webhook-networks") || got != nil {
		t.Errorf("an event went inside: %v", err)
	}
}

// Without it a receiver refuses all events between the moment in which a secret changes and the one in which it learns
// the new one; or a receiver that expects a single signature does so for a day.
func TestSendDuringSecretRotation(t *testing.T) {
	before, after := NewSecret(), NewSecret()
	of := func(secret string) *standardwebhooks.Webhook {
		wh, err := standardwebhooks.NewWebhook(secret)
		if err != nil {
			t.Fatal(err)
		}
		return wh
	}
	f := func(name string, knows func(head http.Header, body []byte) bool, requests int) {
		t.Helper()
		came := 0
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			came++
			if body, err := io.ReadAll(r.Body); err != nil || !knows(r.Header, body) {
				w.WriteHeader(http.StatusUnauthorized)
			}
		}))
		defer server.Close()
		s := NewSender([]netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")})
		defer s.Close()
		m := &Message{URL: server.URL, Secret: after, Former: []string{before}, ID: "ev_1", Body: []byte(`{"id":"ev_1"}`), At: time.Now()}
		status, err := s.Send(t.Context(), m)
		if came != requests || (err == nil) != (status == 200) || (err == nil) != (name != "another secret") {
			t.Errorf("%s: %d requests, want %d; %d, %v", name, came, requests, status, err)
		}
	}
	for name, secret := range map[string]string{"the new secret": after, "the old secret": before} {
		f(name, func(head http.Header, body []byte) bool { return of(secret).Verify(body, head) == nil }, 1)
	}
	alone := func(secret string) func(http.Header, []byte) bool {
		return func(head http.Header, body []byte) bool {
			seconds, _ := strconv.ParseInt(head.Get("Webhook-Timestamp"), 10, 64)
			want, err := of(secret).Sign(head.Get("Webhook-Id"), time.Unix(seconds, 0), body)
			return err == nil && head.Get("Webhook-Signature") == want
		}
	}
	f("the new secret, and one signature", alone(after), 2)
	f("the old secret, and one signature", alone(before), 3)
	f("the old secret, as receivers for Voucherify do", func(head http.Header, body []byte) bool {
		return head.Get("X-Voucherify-Signature") == signVoucherify(before, body)
	}, 3)
	f("another secret", alone(NewSecret()), 3)
}

func TestMaxConcurrencyAllowsMoreConnections(t *testing.T) {
	const requests = 4 * connectionsMax

	var arrived atomic.Int32
	var sending sync.WaitGroup
	allArrived := make(chan struct{})

	endpoint := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		if arrived.Add(1) == requests {
			close(allArrived)
		}

		select {
		case <-allArrived:
		case <-r.Context().Done():
		}
	}))
	defer endpoint.Close()

	loopback := NewSender([]netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")})
	defer loopback.Close()

	m := &Message{URL: endpoint.URL, Secret: NewSecret(), ID: "ev_1", MaxConcurrency: requests}
	for range requests {
		sending.Go(func() {
			if _, err := loopback.Send(t.Context(), m); err != nil {
				t.Errorf("error = %v, want none", err)
			}
		})
	}
	sending.Wait()

	if _, err := NewSender(nil).Send(t.Context(), m); err == nil || !strings.Contains(err.Error(), "--webhook-networks") {
		t.Errorf("error = %v, want a blocked address", err)
	}
}

// Without it receivers that parse the body and write it again refuse names with such characters. The right sides are
// what JSON.stringify writes.
func TestBody(t *testing.T) {
	f := func(text, want string) {
		t.Helper()
		if got, err := Body(text); err != nil || string(got) != want {
			t.Errorf("%q is %s, want %s: %v", text, got, want, err)
		}
	}
	f("TEA&CAKE <b>'é'", `"TEA&CAKE <b>'é'"`)
	f("a\u2028b\u2029", "\"a\u2028b\u2029\"")
	f(`\u2028 \\u2029`, `"\\u2028 \\\\u2029"`)
	f("\"\n\t\b\x01", `"\"\n\t\b\u0001"`)
}

// Without it a receiver that asks to be left alone is not.
func TestRetryAfter(t *testing.T) {
	now := time.Unix(1_800_000_000, 0)
	f := func(text string, want time.Duration) {
		t.Helper()
		if got := retryAfter(text, now); got != want {
			t.Errorf("%q is %s, want %s", text, got, want)
		}
	}
	f("120", 2*time.Minute)
	f(now.Add(time.Hour).UTC().Format(http.TimeFormat), time.Hour)
	f(now.Add(-time.Hour).UTC().Format(http.TimeFormat), 0)
	for _, nothing := range []string{"", "soon", "-1", "1.5", "99999999999999999999"} {
		f(nothing, 0)
	}
}

// Without it a change of how we sign breaks every receiver. The values are computed with openssl.
func TestSignatures(t *testing.T) {
	for secret, want := range map[string]string{"whsec_c2VjcmV0": signatureKnown, "not base64": "v1,AMbSM7f0AeetvLPWwxT2Onb+W6ZDfniLsBOtpvZzGrU="} {
		if got, err := sign(secret, "ev_1", time.Unix(1_800_000_000, 0), []byte(`{"id":"ev_1"}`)); err != nil || got != want {
			t.Errorf("signature with %q = %s, %v, want %s", secret, got, err, want)
		}
	}
	if got := signVoucherify("whsec_c2VjcmV0", []byte(`{"id":"ev_1"}`)); got != plainKnown {
		t.Error(got)
	}
	if a, b := NewSecret(), NewSecret(); a == b || len(a) < 40 {
		t.Error(a, b)
	}
}

const (
	signatureKnown = "v1,cVianSgStCcJr1TSzP69xmElod4UGqMrnwFfZm1l1Js="
	plainKnown     = "4471e57005cc38b89f32220fd30ce01cc7290dcbb5a54f9ba616ea3441ec7595"
)
