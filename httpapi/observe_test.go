package httpapi

import (
	"fmt"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
)

// series counts the series of a registry, and sums one counter's.
func series(t *testing.T, reg prometheus.Gatherer, sumOf string) (count int, sum float64) {
	t.Helper()
	families, err := reg.Gather()
	if err != nil {
		t.Fatal(err)
	}
	for _, family := range families {
		count += len(family.GetMetric())
		if family.GetName() == sumOf {
			for _, m := range family.GetMetric() {
				sum += m.GetCounter().GetValue()
			}
		}
	}
	return count, sum
}

// Without this a path that an attacker makes up becomes a label, and memory
// grows with it; or each server shows thousands of series of routes that nobody calls.
func TestMetricsHaveFiniteLabels(t *testing.T) {
	n := start(t, Limits{})
	const ofRoute = len(classes) + 3 // a histogram counts as one here
	idle, none := series(t, n.metrics, "scrip_httpapi_requests_total")
	if none != 0 {
		t.Fatalf("%v requests before the first", none)
	}
	before := 0
	for i := range 20 {
		if i == 1 {
			before, _ = series(t, n.metrics, "scrip_httpapi_requests_total")
		}
		n.as("user", "GET", fmt.Sprint("/v1/vouchers/CODE-", i), "")
		n.as("user", "GET", fmt.Sprint("/nowhere/", i), "")
		n.as("user", "PATCH", fmt.Sprint("/v1/vouchers/CODE-", i), "")
	}
	after, sum := series(t, n.metrics, "scrip_httpapi_requests_total")
	if before != after || sum != 60 {
		t.Errorf("%d series, then %d; %v requests", before, after, sum)
	}
	if more := after - idle; more != 2*ofRoute || idle > len(allRoutes())*ofRoute/4 {
		t.Errorf("%d series, and %d more with the first requests of two routes", idle, more)
	}
	if _, err := New(Config{Engine: openEngine(t), Registerer: n.metrics}); err == nil {
		t.Error("two servers share one registry's metrics")
	}
}

// Without this codes can be redeemed, and tokens used, by whoever reads the log.
func TestLogsOmitSecrets(t *testing.T) {
	n := start(t, Limits{})
	n.as("user", "GET", "/v1/vouchers/SUMMER-SECRET-1234", "")
	n.as("user", "GET", "/v1/vouchers/SHORT", "")
	n.as("user", "POST", "/v1/vouchers/SUMMER-SECRET-1234/redemption", `{"customer":{"email":"ann@example.org"}}`)
	n.engine.onRedeem = panicking
	n.as("user", "POST", "/v1/redemptions", `{"redeemables":[{"object":"voucher","id":"SUMMER-SECRET-1234"}]}`)
	n.send("GET /SUMMER-SECRET-1234 HTTP/1.1\r\nX-App-Token: " + goodToken + "\r\nbroken\r\n\r\n")
	n.alive()
	logged := n.log.String()
	for _, secret := range []string{"SUMMER-SECRET", "SHORT", goodToken, "ann@example.org"} {
		if strings.Contains(logged, secret) {
			t.Errorf("%s is in the log: %s", secret, logged)
		}
	}
	if !strings.Contains(logged, `"code":"…1234"`) || !strings.Contains(logged, `"route":"vouchers.redeem"`) {
		t.Errorf("the log says too little: %s", logged)
	}
}
