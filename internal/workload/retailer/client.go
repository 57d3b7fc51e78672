package retailer

import (
	"net/http"
	"strings"

	"github.com/scrip-engine/scrip/client"
)

// NewClient returns a client that creates campaigns without idempotency keys. A server keeps each key
// for a day, and a build sends those of three years within that day. Retries stay safe, because
// campaign names are unique.
func NewClient(config client.Config) (*client.Client, error) {
	const idleConnections = 64

	transport := &http.Transport{Proxy: http.ProxyFromEnvironment, MaxIdleConnsPerHost: idleConnections, DisableCompression: true}
	config.HTTP = &http.Client{Transport: keylessTransport{transport}}

	return client.New(config)
}

type keylessTransport struct{ *http.Transport }

func (t keylessTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	if strings.HasSuffix(r.URL.Path, "/v1/campaigns") {
		r = r.Clone(r.Context())
		r.Header.Del("Idempotency-Key")
	}

	return t.Transport.RoundTrip(r)
}
