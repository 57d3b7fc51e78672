package released

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/internal/dev/answers"
	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// clusterNames are the nodes of the recorded clusters.
var clusterNames = []string{"a", "b", "c"}

// recordCluster writes the data directories of three nodes, and a backup of all of them.
func recordCluster(t *testing.T, folder string) {
	dir := t.TempDir()
	var first string
	var nodes []*node
	for i, name := range clusterNames {
		listen := suite.FreeAddress(t)
		c := &engine.Cluster{Name: name, Listen: listen}
		if i == 0 {
			first = listen
		} else {
			c.Join = []string{first}
		}
		nodes = append(nodes, open(t, filepath.Join(dir, name), time.Now(), func(cfg *engine.Config) { cfg.HeartbeatTimeout, cfg.Cluster = time.Second, c }))
	}
	eventually(t, "three members", func() bool {
		s, err := nodes[0].engine.Services().Node.ClusterStatus(t.Context())
		if err != nil || len(s.Nodes) != len(clusterNames) {
			return false
		}
		for i := range s.Nodes {
			if s.Nodes[i].State != opsapi.NodeMember {
				return false
			}
		}
		return true
	})
	tellSome(t, nodes[0], folder)
	for _, n := range nodes {
		viewed(t, n)
	}
	if _, err := nodes[0].engine.Services().Node.Backup(t.Context(), filepath.Join(dir, "backup")); err != nil {
		t.Fatal(err)
	}
	for _, n := range nodes {
		n.stop()
	}
	stopped(t, folder)
	for _, name := range append(clusterNames, "backup") {
		pack(t, filepath.Join(dir, name), filepath.Join(folder, name+".tar.gz"))
	}
}

// tellSome does the steps of some.txt, and writes down what was said to its questions.
func tellSome(t *testing.T, n *node, folder string) {
	t.Helper()
	if err := errors.Join(os.RemoveAll(folder), os.MkdirAll(folder, 0o755)); err != nil {
		t.Fatal(err)
	}
	s := newStory(t)
	for _, p := range readSteps(t, "some.txt") {
		began, known := time.Now(), s.said.String()
		var all []answers.Exchange
		for i := range p.steps {
			all = append(all, *s.ask(n, &p.steps[i]))
			settle(t, n, all[i].Answer)
		}
		viewed(t, n)
		if p.name == "asked" {
			s.write(filepath.Join(folder, p.name), all, known, began)
		}
	}
}
