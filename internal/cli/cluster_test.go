package cli

import (
	"context"
	"net"
	"strconv"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

const clusterJSON = `{"cluster_id":"c-1","nodes":[
	{"name":"n1","id":"n1-0","address":"10.0.0.1:7100","state":"member","reached":true,"version":"v1","ready":true,"disk_free_bytes":81604378624,"refuses":"too few nodes have room","certificate_ends":"2000-01-02T00:00:00Z"},
	{"name":"n2","id":"n2-0","address":"10.0.0.2:7100","state":"drained","reached":true,"version":"v1","ready":false,"reasons":["drained"],"disk_free_bytes":81604378624},
	{"name":"n4","id":"n4-0","address":"10.0.0.4:7100","state":"joining","replaces":"n3","trouble":"it has not caught up","reached":false},
	{"name":"n6","id":"n6-0","address":"10.0.0.6:7100","state":"no_vote","no_vote":"it was started with --no-vote","reached":true,"version":"v1","ready":true,"disk_free_bytes":81604378,"disk_low":true,"refuses":"too few nodes have room"},
	{"name":"n5","id":"n5-0","address":"10.0.0.5:7100","state":"member","reached":false,"reasons":["starting"]}],
	"groups":[{"name":"catalog","leader":"n1","active_version":1,"members":[{"node":"n1","voter":true,"current":true},{"node":"n2","voter":true,"current":true},{"node":"n4","voter":false,"behind":90}]}],
	"waiting":[{"name":"n1","id":"n1-9","address":"10.0.0.9:7100","why":"there is a node n1 already"}]}`

// Without it: a command returns before the cluster is as it says, or a script cannot tell a refusal
// from a node that does not answer.
func TestClusterCommandsWaitForCompletion(t *testing.T) {
	t.Parallel()
	server := newFake(t, nil)
	f := func(code int, requests int, args ...string) {
		t.Helper()
		server.requests = nil
		r := call(t, append(append([]string{"cluster"}, args...), "--ops", server.url)...)
		if r.code != code || len(server.requests) != requests {
			t.Errorf("%v: %v, asked %v", args, r, server.requests)
		}
	}
	before := strings.ReplaceAll(clusterJSON, `"drained"`, `"member"`)
	server.answers = map[string]reply{"GET /cluster": done(before), "POST /cluster/drain?new=&node=n2": done(`{}`), "POST /cluster/remove?new=&node=n2": refusal(wire.KeyClusterAtRisk),
		"GET /cluster/safe-to-stop?node=n1": refusal(wire.KeyClusterAtRisk), "GET /cluster/safe-to-stop?node=n2": done(`{"safe":true}`)}
	ticker := 0
	server.seen = func(line string) {
		if ticker++; line == "GET /cluster" && ticker == 4 {
			server.answers[line] = done(clusterJSON)
		}
	}
	f(exitOK, 4, "drain", "n2")
	server.seen = nil
	f(exitDeclined, 2, "remove", "n2")
	f(exitDeclined, 1, "safe-to-stop", "n1")
	f(exitOK, 2, "safe-to-stop", "n2")
	f(exitUsage, 0, "drain")
	server.answers["GET /cluster"] = reply{404, `{"code":404,"key":"not_found","details":"There is no such path","request_id":"r-1"}`} // of the API
	f(exitUsage, 1, "status")
	server.answers["GET /cluster"] = done(clusterJSON)

	missing := refusal(wire.KeyNotFound)
	server.answers["POST /cluster/replace?new=n4&node=n9"] = reply{missing.status, strings.Replace(missing.body, `{`, `{"resource_id":"n9",`, 1)}
	f(exitNotFound, 2, "replace", "n9", "n4")
	const replace = "POST /cluster/replace?new=n1&node=n3"
	server.answers[replace] = missing
	server.seen = func(line string) {
		if len(server.requests) == 4 { // the new node has come
			server.answers[replace] = done(`{}`)
		}
	}
	f(exitOK, 5, "replace", "n3", "n1")
	server.seen = nil
	server.answers["POST /cluster/replace?new=n1&node=n1"] = done(`{}`)
	f(exitOK, 3, "replace", "n1", "n1") // and again: nobody leaves any more
}

// Without it: a node that waits for a cluster cannot be stopped, or its supervisor takes the stop for
// a failure.
func TestANodeThatWaitsForOthersCanBeStopped(t *testing.T) {
	t.Parallel()
	port := suite.FreePorts(t, 2)
	ctx, stop := context.WithCancel(t.Context())
	others, err := net.Listen("tcp", net.JoinHostPort("127.0.0.1", strconv.Itoa(port)))
	if err != nil {
		t.Fatal(err)
	}
	defer others.Close()
	go func() {
		if c, err := others.Accept(); err == nil {
			_ = c.Close()
		}
		stop()
	}()
	own := net.JoinHostPort("127.0.0.1", strconv.Itoa(port+1))
	r := callUntil(t, ctx, "serve", "--data", t.TempDir(), "--http-addr", "127.0.0.1:0", "--ops-addr", "127.0.0.1:0",
		"--node-id", "n1", "--cluster-addr", own, "--join", own+","+others.Addr().String())
	if r.code != exitOK || !strings.Contains(r.err, "no cluster was found") {
		t.Error(r)
	}
}
