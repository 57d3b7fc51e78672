package released

import (
	"net/http"
	"path/filepath"
	"regexp"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// Without it: a shop that began with one server years ago has to move its data to get a cluster,
// or the new nodes tell something else than the old one.
func TestStandaloneDirectoryConvertsToCluster(t *testing.T) {
	eachRelease(t, "", func(t *testing.T, r *release) {
		dir := filepath.Join(t.TempDir(), "data")
		unpack(t, filepath.Join(r.folder, "data.tar.gz"), dir)
		first := suite.FreeAddress(t)
		clock := shifted(time.Until(r.stopped.Add(time.Second))) // shared: a node with a skewed clock cannot lead
		one := func(name, listen string, join ...string) func(*engine.Config) {
			return func(c *engine.Config) {
				c.Clock = clock
				c.HeartbeatTimeout, c.Cluster = suite.ElectionTimeout, &engine.Cluster{Name: name, Listen: listen, Join: join}
			}
		}
		old := open(t, dir, clock.Now(), one("a", first))
		settle(t, old, r.compare(t, old, &r.questions(t, "unfinished")[0], true).Answer)
		added := open(t, filepath.Join(t.TempDir(), "added"), clock.Now(), one("b", "127.0.0.1:0", first))
		eventually(t, "the new node to be a member", func() bool {
			s, err := old.engine.Services().Node.ClusterStatus(t.Context())
			return err == nil && len(s.Nodes) == 2 && s.Nodes[0].State == opsapi.NodeMember && s.Nodes[1].State == opsapi.NodeMember
		})
		viewed(t, added)
		// Every node counts refusals since it began, and the sum holds from then on.
		r.exceptions = append(r.exceptions, exception{what: regexp.MustCompile(`^GET /v1/refusals/counts .since$`)})
		all := r.questions(t, "asked")
		for i := range all {
			if all[i].Method == http.MethodGet {
				r.compare(t, added, &all[i], true)
			}
		}
	})
}
