package httpapi

import (
	"slices"
	"strings"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"
	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/internal/auth/staff"
)

func TestEveryRouteDeclaresItsPolicy(t *testing.T) {
	t.Parallel()

	for _, r := range allRoutes() {
		if problem := policyProblem(&r); problem != "" {
			t.Errorf("%s: %s; see route_policy.go", r.name, problem)
		}

		transfers := r.body.upload() || r.data == dataFile
		switch {
		case r.priority == 0:
			t.Errorf("%s: declare priority; see route_policy.go", r.name)
		case r.redeems && r.priority != priorityCheckout:
			t.Errorf("%s: redemptions need priorityCheckout", r.name)
		case transfers && r.priority != priorityNormal:
			t.Errorf("%s: transfers need priorityNormal, because they wait for the client", r.name)
		case r.barrier == barrierFirst && r.fast && r.priority != priorityBrowse:
			t.Errorf("%s: the barrier would block the event loop: declare barrierInHandler", r.name)
		case r.barrier != barrierFirst && (r.scans || r.body.upload()):
			t.Errorf("%s: scans and uploads get their timeout from barrierFirst", r.name)
		}
	}
}

func policyProblem(r *route) string {
	checksArea := slices.Contains([]access{accessRead, accessChange, accessAdmin}, r.access)
	changes := checksArea && r.right() == staff.Change
	canReplay := r.method != get && !r.fast && !strings.HasPrefix(r.path, "/management/")

	switch {
	case r.access == 0, checksArea && r.area == 0:
		return "declare access and area"
	case r.data == 0:
		return "declare data"
	case checksArea && r.data == dataOwn:
		return "dataOwn is for routes without an area"
	case changes != (r.approval != 0):
		return "declare approval if, and only if, the route changes something"
	case r.approval == approvalQueued && !canReplay:
		return "GET, fast and management routes cannot be replayed after approval"
	}

	return ""
}

// checkArrayParameters parses two values of every array parameter.
func checkArrayParameters(t *testing.T, r *route, op *openapi3.Operation) {
	t.Helper()

	for _, parameter := range op.Parameters {
		p := parameter.Value
		if p.In != "query" || p.Schema == nil || !p.Schema.Value.Type.Includes("array") {
			continue
		}

		x := &exchange{route: r, http: new(fasthttp.RequestCtx)}
		x.http.URI().SetQueryString(p.Name + "=a&" + p.Name + "=b")
		if err := x.query().err; err != nil {
			t.Errorf("%s: declare %s as repeatable: %v", r.name, p.Name, err)
		}
	}
}
