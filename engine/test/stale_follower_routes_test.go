package test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"go.yaml.in/yaml/v4"

	"github.com/scrip-engine/scrip/docs"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/dev/shopsim"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// staleRouteLag is how long the follower stays behind after a request. A route without a barrier
// usually responds in a tenth of that. A slow machine can hide such a route, but cannot fail another.
const staleRouteLag = 10 * time.Millisecond

var routeParameter = regexp.MustCompile(`\{(\w+)\}`)

// TestStaleFollowerRoutes calls every route on a follower that has missed a write in one log. Unless
// testdata/stale_follower_routes.txt exempts the route, it must not respond without that write (P1).
//
//test:norace
func TestStaleFollowerRoutes(t *testing.T) {
	suite.Parallel(t)
	given, routes := readStaleRoutes(t)

	for _, lag := range []simLag{simLagShard, simLagCatalog} {
		t.Run(string(lag), func(t *testing.T) {
			t.Parallel()
			walk := newStaleWalk(t, given)

			var early []error
			for _, route := range routes {
				early = append(early, walk.visit(route, lag))
			}

			if err := errors.Join(early...); err != nil {
				t.Errorf("these routes need a barrier, or a line in testdata/stale_follower_routes.txt:\n%v", err)
			}
		})
	}
}

// staleRoute is a request whose path still has its parameters.
type staleRoute struct {
	shopsim.Request
	contentType string
}

// lag returns staleRouteLag, plus the time by which the server may delay a decline for a shopper.
func (r staleRoute) lag() time.Duration {
	if strings.HasPrefix(r.Path, "/client/") || strings.HasPrefix(r.Path, "/portal/") {
		return staleRouteLag + 20*time.Millisecond
	}

	return staleRouteLag
}

// describedRoutes returns an empty request for each route, by method and path. TestRoutesMatchOpenAPI
// in httpapi ensures that the description is complete.
func describedRoutes(t *testing.T) map[string]staleRoute {
	var api struct{ Paths map[string]map[string]any }
	if err := yaml.Unmarshal([]byte(docs.OpenAPI()), &api); err != nil {
		t.Fatal(err)
	}

	routes := map[string]staleRoute{}
	for path, operations := range api.Paths {
		delete(operations, "parameters")

		for method := range operations {
			route := staleRoute{shopsim.Request{Method: strings.ToUpper(method), Path: path}, "application/json"}
			if route.Method != http.MethodGet && route.Method != http.MethodDelete {
				route.Body = "{}"
			}

			routes[route.Method+" "+path] = route
		}
	}

	return routes
}

// readStaleRoutes returns the lines that create the fixture, and a request for each route that is not
// exempt. Deletions come last, and those of children before their parents'.
func readStaleRoutes(t *testing.T) (given []string, requests []staleRoute) {
	text, err := os.ReadFile("testdata/stale_follower_routes.txt")
	if err != nil {
		t.Fatal(err)
	}

	routes := describedRoutes(t)
	for line := range strings.SplitSeq(string(text), "\n") {
		switch {
		case line == "", strings.HasPrefix(line, "//"):
		case strings.HasPrefix(line, "given"):
			given = append(given, line)
		default:
			if err := amendRoute(routes, line); err != nil {
				t.Fatalf("%s: %v", line, err)
			}
		}
	}

	for _, name := range slices.Backward(slices.Sorted(maps.Keys(routes))) {
		requests = append(requests, routes[name])
	}

	return given, requests
}

// amendRoute replaces or removes the request of the route that a line names.
func amendRoute(routes map[string]staleRoute, line string) error {
	fields := append(strings.SplitN(line, " ", 4), "", "", "")
	role, method, target, rest := fields[0], fields[1], fields[2], fields[3]

	path, _, _ := strings.Cut(target, "?")
	name := method + " " + path
	if _, exists := routes[name]; !exists {
		return errors.New("no such route")
	}

	contentTypes := map[string]string{"json": "application/json", "csv": "text/csv", "form": "application/x-www-form-urlencoded"}

	switch {
	case role == "exempt" && rest != "":
		delete(routes, name)
	case contentTypes[role] != "":
		body := strings.ReplaceAll(rest, `\n`, "\n")
		routes[name] = staleRoute{shopsim.Request{Method: method, Path: target, Body: body}, contentTypes[role]}
	default:
		return errors.New("want a request, or an exemption with its reason")
	}

	return nil
}

// staleWalk is a cluster with the fixture, and credentials for each part of the API.
type staleWalk struct {
	*simulation
	publicKey shopsim.Response
	writes    int
}

func newStaleWalk(t *testing.T, given []string) *staleWalk {
	w := &staleWalk{simulation: newStaleCluster(t)}
	for _, line := range given {
		w.write(line)
	}

	w.publicKey = w.write(`given POST /keys {"role":"CLIENT"}`)

	return w
}

// write sends a line in the format of stale_follower.txt to the leader.
func (w *staleWalk) write(line string) shopsim.Response {
	w.writes++
	_, op := parseStaleLine(line, w.writes)

	response := w.perform(w.cluster, staleLeader, op)
	if !response.Succeeded() {
		w.t.Fatalf("%s: status = %s, want a success", line, response)
	}

	return response
}

// visit returns an error if the follower responds before it has applied an acknowledged write.
func (w *staleWalk) visit(route staleRoute, lag simLag) error {
	w.activity = route.String()
	leader, follower := w.processOf(w.cluster.nodes[staleLeader]), w.processOf(w.cluster.nodes[staleFollower])
	request := w.newRequest(follower, route)

	write := `missed POST /customers {"source_id":"missed#"}`
	applied := func(p *simProcess) uint64 { return p.core.Shards[0].Log.Applied() }

	if lag == simLagCatalog {
		write = `missed POST /categories {"name":"missed#"}`
		applied = func(p *simProcess) uint64 { return p.core.CatLog.Applied() }
	}

	w.holdBack(lag)
	w.write(write)
	missed := applied(leader)

	follower.endLagAfter(route.lag())
	response, err := follower.api.HTTP.Do(request)
	w.must(err)

	// A download sends its headers before it reads state. An event stream never ends.
	if !strings.HasPrefix(response.Header.Get("Content-Type"), "text/event-stream") {
		_, err = io.Copy(io.Discard, response.Body)
	}

	isStale := applied(follower) < missed
	w.must(response.Body.Close())

	// On a busy machine, a request can time out while it waits.
	timedOut := err != nil || response.StatusCode == http.StatusServiceUnavailable
	if isStale && !timedOut {
		return fmt.Errorf("%d for %s", response.StatusCode, route)
	}

	return nil
}

// newRequest fills in a route's parameters from the fixture. Those that it lacks name no object.
func (w *staleWalk) newRequest(p *simProcess, route staleRoute) *http.Request {
	fill := func(text string) string {
		return routeParameter.ReplaceAllStringFunc(text, func(parameter string) string {
			return cmp.Or(w.cluster.ids["@"+strings.Trim(parameter, "{}")], "1")
		})
	}

	request, err := http.NewRequestWithContext(w.t.Context(), route.Method, p.api.URL+fill(route.Path), strings.NewReader(fill(route.Body)))
	w.must(err)

	request.Header.Set("Content-Type", route.contentType)
	request.Header.Set("Sec-Fetch-Site", "same-origin")
	request.Header.Set("X-Scrip-Console", "1")
	w.authenticate(request)

	return request
}

// authenticate starts a new session for each request that needs one, because some routes end theirs.
func (w *staleWalk) authenticate(request *http.Request) {
	switch strings.Split(request.URL.Path, "/")[1] {
	case "client":
		request.Header.Set("X-Client-Application-Id", w.publicKey.Fields["app_id"])
		request.Header.Set("X-Client-Token", w.publicKey.Fields["app_token"])
		request.Header.Set("X-Customer-Token", w.write("given POST /customers/shopper/token {}").Fields["token"])
	case "portal":
		request.Header.Set("X-Customer-Token", w.portalSession())
	case "staff", "management":
		request.AddCookie(&http.Cookie{Name: "__Host-scrip", Value: w.staffSession()})
	default:
		request.Header.Set("X-App-Id", simAppID)
		request.Header.Set("X-App-Token", simAppToken)
	}
}

func (w *staleWalk) staffSession() (token string) {
	w.onLeader(w.cluster, func(ctx context.Context, p *simProcess) error {
		entry, err := afterBarrier(p.core, p.access.EnterStaff)(ctx, Call{}, Visitor{}, &Identity{Email: "olga@shop.example", Role: staff.Owner})
		if err == nil {
			token = entry.Token
		}

		return err
	})

	return token
}

func (w *staleWalk) portalSession() (token string) {
	w.onLeader(w.cluster, func(ctx context.Context, p *simProcess) (err error) {
		w.write(`given@visitor POST /customers {"source_id":"visitor#"}`)
		_, link, _ := strings.Cut(w.write("given POST /customers/@visitor/portal-link {}").Fields["path"], "#")
		token, _, err = afterBarrier(p.core, p.access.EnterPortal)(ctx, Call{}, Shopper{}, &wire.PortalEnter{Token: link})

		return err
	})

	return token
}
