package test

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// addresses are free ones of this machine.
func addresses(t *testing.T, n int) (free []string) {
	t.Helper()
	suite.Parallel(t)
	for range n {
		free = append(free, suite.FreeAddress(t))
	}
	return free
}

func clustered(name, listen string, join ...string) func(*Config) {
	return func(c *Config) {
		c.HeartbeatTimeout, nodeConfig(c).BootstrapWait, c.Cluster = suite.ElectionTimeout, time.Millisecond, &Cluster{Name: name, Listen: listen, Join: join}
	}
}

// Without it: nodes that are started at once by one configuration are several clusters, or none.
func TestNodesThatStartAtOnceAreOneCluster(t *testing.T) {
	at := addresses(t, 3)
	nodes := make(chan *world, len(at))
	// The list has other names of the addresses than the nodes themselves.
	join := strings.Split(strings.ReplaceAll(strings.Join(at, ","), "127.0.0.1", "localhost"), ",")
	for i, address := range slices.Backward(at) {
		go func() { nodes <- newWorldOn(t, vfs.NewMem(), 0, clustered(string('a'+rune(i)), address, join...)) }()
	}
	var all []*world
	for range at {
		all = append(all, <-nodes)
	}
	ids := map[string]bool{}
	for _, w := range all {
		ids[w.core.Host.ClusterID()] = true
		for !w.node.Nodes.IsMember(w.core.Host.NodeID()) { // the leader makes it one; the test's time is the bound
			<-time.After(node.PollInterval)
		}
	}
	if len(ids) != 1 {
		t.Errorf("they are %d clusters: %v", len(ids), ids)
	}
}

// Without it: a cluster that moves to another room asks at its old addresses for ever.
func TestAllNodesMayMoveAtOnce(t *testing.T) {
	at, disks := addresses(t, 6), []vfs.FS{vfs.NewMem(), vfs.NewMem(), vfs.NewMem()}
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	start := func(at []string) (nodes []*world) {
		t.Helper()
		opened := make([]chan *world, len(disks))
		for i, disk := range disks {
			opened[i] = make(chan *world, 1)
			go func() { opened[i] <- newWorldOn(t, disk, 0, clustered(string('a'+rune(i)), at[i], at...)) }()
		}
		for _, one := range opened {
			nodes = append(nodes, <-one)
		}
		nodes[0].until(ctx, "all are members, where they are now", func(s *ClusterStatus) bool {
			ok := len(s.Nodes) == len(at)
			for _, n := range s.Nodes {
				ok = ok && n.State == NodeMember && n.Reached && slices.Contains(at, n.Address)
			}
			return ok
		})
		return nodes
	}
	for _, w := range start(at[:3]) {
		w.ok(w.Close())
	}
	start(at[3:])
}

// Without it: who gives a node the directory of another cluster serves two halves of a shop.
func TestADirectoryOfAnotherClusterIsRejected(t *testing.T) {
	at := addresses(t, 2)
	newWorldOn(t, vfs.NewMem(), 1, clustered("a", at[0]))
	disk := vfs.NewMem()
	alone := newWorldOn(t, disk, 1)
	alone.ok(alone.Close())
	cfg := Config{Dir: "data", FS: disk}
	clustered("b", at[1], at[0])(&cfg)
	_, err := Open(cfg)
	if err == nil || !strings.Contains(err.Error(), "start with an empty directory") {
		t.Errorf("%v", err)
	}
}

// Without it: the first node of a list begins a second cluster when its disk is lost and it cannot
// reach the others.
func TestFirstNodeDoesNotBootstrapWhilePeersAreUnreachable(t *testing.T) {
	at := addresses(t, 2)
	starting, stop := context.WithCancel(t.Context())
	defer stop()
	cfg := Config{Dir: "data", FS: vfs.NewMem(), Starting: starting, Logger: slog.New(slog.DiscardHandler)}
	clustered("a", at[0], at...)(&cfg)
	asked, err := net.Listen("tcp", at[1])
	if err != nil {
		t.Fatal(err)
	}
	go func() {
		c, err := asked.Accept()
		_ = errors.Join(err, asked.Close())
		stop()
		if err == nil {
			_ = c.Close()
		}
	}()
	if _, err := Open(cfg); err == nil || !strings.Contains(err.Error(), "no cluster was found") {
		t.Errorf("%v", err)
	}
}

// Without it: a node whose disk was lost, and that was started without a list, serves an empty
// cluster of its own.
func TestAnEmptyDirectoryDoesNotBeginWhereAMemberIsExpected(t *testing.T) {
	at := addresses(t, 2)
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	a := newWorldOn(t, vfs.NewMem(), 0, clustered("a", at[0]))
	b := newWorldOn(t, vfs.NewMem(), 0, clustered("b", at[1], at[0]))
	b.until(ctx, "two members", func(s *ClusterStatus) bool { return len(s.Nodes) == 2 && s.Nodes[1].State == NodeMember })
	b.ok(b.node.ChangeCluster(ctx, ClusterChange{Do: ClusterTransfer, Node: "b"}))
	b.until(ctx, "b leads", func(s *ClusterStatus) bool { return s.Groups[0].Leader == "b" && s.Groups[1].Leader == "b" })
	a.ok(a.Close())
	cfg := Config{Dir: "data", FS: vfs.NewMem(), Logger: slog.New(slog.DiscardHandler)}
	clustered("a", at[0])(&cfg)
	nodeConfig(&cfg).BootstrapWait = 0
	if _, err := Open(cfg); err == nil || !strings.Contains(err.Error(), "--join "+at[1]) {
		t.Errorf("%v", err)
	}
}

// Without it: two processes with copies of one directory vote twice, and elect two leaders.
func TestACopyOfADirectoryInUseIsRejected(t *testing.T) {
	at := addresses(t, 3)
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	disk := vfs.NewCrashableMem()
	a := newWorldOn(t, vfs.NewMem(), 0, clustered("a", at[0]))
	b := newWorldOn(t, disk, 0, clustered("b", at[1], at[0]))
	a.until(ctx, "two members", func(s *ClusterStatus) bool {
		return len(s.Nodes) == 2 && s.Nodes[1].State == NodeMember && len(*b.node.Nodes.Records.Load()) == 2
	})
	cfg := Config{Dir: "data", FS: disk.CrashClone(vfs.CrashCloneCfg{}), Logger: slog.New(slog.DiscardHandler)}
	clustered("b", at[2])(&cfg)
	nodeConfig(&cfg).DuplicateWait = time.Millisecond
	if _, err := Open(cfg); err == nil || !strings.Contains(err.Error(), "is running at "+at[1]) {
		t.Errorf("%v", err)
	}
}

// Without it: a mistake in the settings of a node is found when it is needed.
func TestSettingsOfANodeAreChecked(t *testing.T) {
	f := func(c Cluster, want string) {
		t.Helper()
		if err := node.ValidateCluster(&c); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%+v: %v, want %q", c, err, want)
		}
	}
	f(Cluster{Name: "N 1", Listen: "127.0.0.1:1"}, "lowercase letters")
	f(Cluster{Name: "n1", Listen: "127.0.0.1"}, "host:port")
	f(Cluster{Name: "n1", Listen: "127.0.0.1:1", Join: []string{"x"}}, "host:port")
	f(Cluster{Name: "n1", Listen: "127.0.0.1:1", Key: "x"}, "must be set together")
}
