package test

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"slices"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/dev/shopsim"
)

var errNoLeader = errors.New("no reachable node leads")

// simDeployment is a cluster or a standalone server that runs the shop.
type simDeployment struct {
	name   string
	nodes  []*simNode
	victim *simNode // of the current fault, or nil
	ids    shopsim.IDs
}

// healthy returns the nodes that the current fault spares.
func (d *simDeployment) healthy() []*simNode {
	return slices.DeleteFunc(slices.Clone(d.nodes), func(n *simNode) bool { return n == d.victim })
}

// leader returns the process that leads the catalog, and thus runs the background work.
func (d *simDeployment) leader() (*simProcess, error) {
	witness := d.healthy()[0].process.Load()
	if witness == nil {
		return nil, errNodeDown
	}

	for _, n := range d.nodes {
		if p := n.process.Load(); p != nil && p.core.Host.NodeID() == witness.core.CatLog.Leader() {
			return p, nil
		}
	}

	return nil, errNoLeader
}

// newNode returns a stopped standalone server.
func (s *simulation) newNode(id string, files *vfs.MemFS) *simNode {
	n := &simNode{t: s.t, id: id, config: Config{
		Dir:              simDataDir,
		AppID:            simAppID,
		AppToken:         simAppToken,
		Clock:            s.clock,
		DiskLowBytes:     simDiskLow,
		HeartbeatTimeout: 20 * time.Millisecond,
		StallLimit:       time.Hour,
		Logger:           slog.New(slog.DiscardHandler),
	}}
	disableQueueTimeout(&n.config)
	nodeConfig(&n.config).NewSecret = func() [32]byte { return sha256.Sum256(fmt.Appendln(nil, s.plan.seed, id)) }

	if os.Getenv("SCRIP_LOG") != "" {
		n.config.Logger = slog.New(slog.NewTextHandler(os.Stderr, nil)).With("seed", s.plan.seed, "node", id)
	}

	n.mount(files)
	s.machines = append(s.machines, n)

	return n
}

// startStandalone starts a server on an empty or restored disk.
func (s *simulation) startStandalone(n *simNode, ids shopsim.IDs) *simDeployment {
	n.start()
	s.eventually(n.checkReady)

	return &simDeployment{name: n.id, nodes: []*simNode{n}, ids: ids}
}

func (s *simulation) startCluster() {
	s.cluster = &simDeployment{name: "cluster", nodes: []*simNode{s.startMember("")}, ids: shopsim.IDs{}}

	for len(s.cluster.nodes) < simClusterSize {
		s.cluster.nodes = append(s.cluster.nodes, s.addMember())
	}
}

// startMember starts an empty node that joins a cluster or, given no ID, founds one.
func (s *simulation) startMember(clusterID string) *simNode {
	n := s.newNode(fmt.Sprint("n", len(s.machines)), vfs.NewCrashableMem())
	n.network = s.network
	n.config.HeartbeatTimeout = 500 * time.Millisecond
	n.config.Backup.Bucket = s.bucket
	nodeConfig(&n.config).Membership = node.Membership{Node: n.id, Joins: clusterID}

	if s.plan.has(simContinuousBackup) {
		n.config.Backup.To = simContinuousAddress
		n.config.Backup.Keep = simRetention
	}

	if s.plan.has(simArchiveLocation) {
		s.useArchiveLocation(&n.config)
	}

	// A budget that holds the shop is too large for one run to fill, so the threshold is lowered too.
	if s.plan.has(simTinyMemory) {
		n.config.MemoryBudgetBytes = 2 << 20
		nodeConfig(&n.config).ArchiveAboveBytes = 8 << 10
	}

	nodeConfig(&n.config).RetireEagerly = s.plan.has(simRetiredCodes)
	nodeConfig(&n.config).CopySmallViews = s.plan.has(simCopiedViews)

	n.start()

	return n
}

func (s *simulation) clusterID() string {
	return s.processOf(s.cluster.healthy()[0]).core.Host.ClusterID()
}

// addMember returns a new node once it votes. Its views may still be catching up.
func (s *simulation) addMember() *simNode {
	n := s.startMember(s.clusterID())
	s.onLeader(s.cluster, func(ctx context.Context, p *simProcess) error { return p.node.AddVoter(ctx, n.id) })
	s.processOf(n)

	return n
}

// replaceMember returns a new node that is taking the place of a lost one.
func (s *simulation) replaceMember(lost *simNode) *simNode {
	n := s.startMember(s.clusterID())

	s.onLeader(s.cluster, func(ctx context.Context, p *simProcess) error {
		_, err := p.node.Nodes.Admit(ctx, node.MemberRecord{Node: n.id, Name: n.id})
		if err != nil {
			return err
		}

		return p.node.ChangeCluster(ctx, ClusterChange{Do: ClusterReplace, Node: lost.id, New: n.id})
	})

	return n
}

// removeMember stops a node, and waits until the cluster no longer counts it.
func (s *simulation) removeMember(n *simNode) {
	n.stop()

	s.onLeader(s.cluster, func(ctx context.Context, p *simProcess) error {
		if !slices.Contains(p.core.Host.Nodes(), n.id) {
			return nil // an earlier attempt succeeded
		}

		return p.node.ChangeCluster(ctx, ClusterChange{Do: ClusterRemove, Node: n.id})
	})

	s.awaitDeparture(n)
}

func (s *simulation) awaitDeparture(former *simNode) {
	for _, n := range s.cluster.nodes {
		s.eventually(func() error {
			if slices.Contains(s.processOf(n).core.Host.Nodes(), former.id) {
				return fmt.Errorf("%s still lists %s as a member", n.id, former.id)
			}

			return nil
		})
	}
}

// makeLeader transfers the leadership of all groups to n.
func (s *simulation) makeLeader(n *simNode) {
	s.onLeader(s.cluster, func(ctx context.Context, p *simProcess) error {
		return p.node.ChangeCluster(ctx, ClusterChange{Do: ClusterTransfer, Node: n.id})
	})
}

// processOf waits until a node is serving, whether or not it is ready.
func (s *simulation) processOf(n *simNode) (p *simProcess) {
	s.eventually(func() error {
		if p = n.process.Load(); p == nil {
			return fmt.Errorf("%s: %w", n.id, errNodeDown)
		}

		return nil
	})

	return p
}

// onLeader repeats an idempotent action until it succeeds. Attempts time out because leadership can
// move, and get longer for the sake of a busy machine.
func (s *simulation) onLeader(d *simDeployment, action func(context.Context, *simProcess) error) {
	s.t.Helper()
	began := time.Now()

	s.eventually(func() error {
		leader, err := d.leader()
		if err != nil {
			return err
		}

		ctx, cancel := context.WithTimeout(s.t.Context(), simTimeout+time.Since(began))
		defer cancel()

		return action(ctx, leader)
	})
}
