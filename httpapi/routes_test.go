package httpapi

import "testing"

// TestRoutesKeepTheirDataPolicy calls the routes with objects that exist.
func TestEveryRouteRespondsToAnEmptyRequest(t *testing.T) {
	t.Parallel()
	n := start(t, Limits{})

	for _, r := range allRoutes() {
		if r.name == "events.stream" { // never ends
			continue
		}

		a := n.as("admin", r.method, n.samplePath(&r), "")
		if a.status >= 500 || a.status == 405 {
			t.Errorf("%s: status = %d: %s", r.name, a.status, a.body)
		}
		if a.header.Get("X-Request-Id") == "" || a.header.Get("Cache-Control") != "no-store" {
			t.Errorf("%s: headers %v", r.name, a.header)
		}
		if a.status == 204 && a.body != "" {
			t.Errorf("%s: 204 with a body", r.name)
		}
	}
}

// Without this a name of the table is used twice, and two routes share a metric.
func TestNamesOfRoutesAreUnique(t *testing.T) {
	seen := map[string]bool{}
	for _, r := range allRoutes() {
		if seen[r.name] || seen[r.method+r.path] {
			t.Errorf("twice: %+v", r)
		}
		seen[r.name], seen[r.method+r.path] = true, true
	}
}
