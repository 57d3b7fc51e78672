package httpapi

import (
	"io"
	"net/http"
	"strings"
	"testing"
)

func TestAPIDocsNeedNoCredentials(t *testing.T) {
	n := start(t, Limits{})
	for _, tc := range []struct {
		path          string
		status        int
		header, value string
	}{
		{"/", 200, "Content-Type", "text/html"},
		{"/docs", 200, "Content-Security-Policy", "default-src 'none'"},
		{"/docs/", 308, "Location", "../docs"},
		{"/docs/start.js", 200, "Content-Type", "text/javascript"},
		{"/docs/missing.js", 404, "Content-Type", "application/json"},
		{"/openapi.yaml", 200, "Content-Type", "application/yaml"},
	} {
		for _, method := range []string{http.MethodGet, http.MethodHead} {
			req := mustRequest(t, "http://"+n.addr+tc.path)
			req.Method = method
			res, err := n.client.Transport.RoundTrip(req)
			if err != nil {
				t.Fatal(err)
			}
			_, err = io.Copy(io.Discard, res.Body)
			res.Body.Close()
			if err != nil || res.StatusCode != tc.status || !strings.HasPrefix(res.Header.Get(tc.header), tc.value) {
				t.Errorf("%s %s: status %d, header %v, error %v", method, tc.path, res.StatusCode, res.Header, err)
			}
		}
	}
}
