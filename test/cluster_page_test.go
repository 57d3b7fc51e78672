//go:build e2e

package test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// clusterFence is a snippet of docs/operations/high-availability.md that this test runs. They start servers that go
// on, so that they are one script, on ports of its own.
var clusterFence = regexp.MustCompile("(?ms)^<!-- cluster: ([a-z]+) -->\n```sh\n(.*?)^```$")

// pagePort is a port of the page, by its last digits.
var pagePort = regexp.MustCompile(`127\.0\.0\.1:([789])10([1-5])`)

// Without this an operator whose machine has failed reads commands that nobody tried.
func TestClusterPage(t *testing.T) {
	t.Parallel()
	page, err := os.ReadFile("../docs/operations/high-availability.md")
	if err != nil {
		t.Fatal(err)
	}
	ports := map[string]string{}
	text := pagePort.ReplaceAllStringFunc(string(page), func(address string) string {
		if ports[address] == "" {
			ports[address] = suite.FreeAddress(t)
		}
		return ports[address]
	})
	after := map[string]string{
		"start":  "members 3",
		"status": "",
		"peak": fmt.Sprintf(`p1=$!
until curl -fs http://%s/readyz; do sleep 0.2; done
scrip cluster status --data n2 --ops $ops | grep '^p1  *non-voting '
kill $p1; wait $p1
until ! scrip cluster status --data n2 --ops $ops | grep -q '^p1 '; do sleep 0.2; done`, ports["127.0.0.1:8105"]),
		"stop":    "",
		"join":    "",
		"replace": "members 3; ! scrip cluster status --data n2 --ops $ops | grep -q '^n3 '",
		"certs":   "test -s certs/ca.crt -a -s certs/n3.key",
		"openssl": fmt.Sprintf(`scrip serve --data tls --node-id n1 --cluster-addr 127.0.0.1:0 --http-addr 127.0.0.1:0 --ops-addr %s \
  --cluster-ca ca.crt --cluster-cert n1.crt --cluster-key n1.key &
until scrip cluster status --data tls --ops http://%s 2>/dev/null | grep -q my-cluster; do sleep 0.2; done`, ports["127.0.0.1:7104"], ports["127.0.0.1:7104"]),
	}
	script := fmt.Sprintf(`set -eu -o pipefail
trap 'kill $(jobs -p) 2>/dev/null; wait' EXIT
ops=http://%s
members() { until [ "$(scrip cluster status --data n2 --ops $ops -o json 2>/dev/null | grep -c '"state": "member"')" = "$1" ]; do sleep 0.2; done; }
`, ports["127.0.0.1:9102"])
	for _, m := range clusterFence.FindAllStringSubmatch(text, -1) {
		then, known := after[m[1]]
		if !known {
			t.Errorf("nobody looks at what %q does", m[1])
		}
		delete(after, m[1])
		if m[1] == "openssl" {
			script += "kill $(jobs -p); wait\n" // its port is free again
		}
		script += "echo '--- " + m[1] + "'\n" + m[2] + then + "\n"
	}
	if len(after) > 0 {
		t.Errorf("the page has no %v", after)
	}
	bin, err := filepath.Abs("../bin")
	if err != nil {
		t.Fatal(err)
	}
	w := &workshop{dir: t.TempDir(), server: new(server)}
	out := w.command(t, "bash", "-c", "export PATH="+bin+":$PATH\n"+script)
	if !strings.Contains(out, "n4") {
		t.Errorf("node n4 is nowhere:\n%s", out)
	}
}
