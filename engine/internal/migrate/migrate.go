package migrate

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/raftstore"
)

// Stage is a point during startup at which steps run.
type Stage int

const (
	// CatalogReplayed precedes the opening of the shard and its archive.
	CatalogReplayed Stage = iota
	// ShardReplayed precedes the first command to the shard, and the opening of the views.
	ShardReplayed
)

// steps run in this order, after Directory.MergeLogs.
var steps = []struct {
	stage Stage
	name  string
	run   func(*Migration, context.Context) error
}{
	{CatalogReplayed, "check the number of logs", (*Migration).requireOneLog},
	{CatalogReplayed, "raise the format of the catalog", (*Migration).raiseCatalog},
	{ShardReplayed, "upgrade the projects", (*Migration).upgradeProjects},
	{ShardReplayed, "raise the format of the shard", (*Migration).raiseShard},
	{ShardReplayed, "take snapshots", (*Migration).takeSnapshots},
}

// Migration converts the data of a node that is starting.
type Migration struct {
	node *node.Node
	// raised are the logs that were in an old format when this start replayed them.
	raised []raftLog
	// changes are those that this start has made.
	changes []Change
}

// raftLog is a log with any reply type.
type raftLog interface {
	core.RaftGroup
	Snapshot(ctx context.Context) (raftstore.SnapshotInfo, error)
}

// New returns the migration for one start of n.
func New(n *node.Node) *Migration { return &Migration{node: n} }

// Run runs the steps of a stage. In a cluster it can wait for the other nodes, until n stops.
func (m *Migration) Run(stage Stage) error {
	for _, step := range steps {
		if step.stage != stage {
			continue
		}

		if err := step.run(m, m.node.Running); err != nil {
			return fmt.Errorf("%s: %w", step.name, err)
		}
	}

	return nil
}

// Changes returns what the steps so far have changed in the behaviour of projects.
func (m *Migration) Changes() []Change { return m.changes }

// commit retries across leader changes, which are common during an upgrade. The command must be
// idempotent, or have a key.
func (m *Migration) commit(ctx context.Context, key coupon.Hash, command catalog.Body) error {
	header := catalog.Header{Key: key}
	if !key.IsZero() {
		header.Flags = catalog.FlagMinted
	}

	for {
		header.NotAfter = m.node.NotAfter()
		_, err := m.node.Change(ctx, header, command)

		isTransient := errors.Is(err, raftstore.ErrNotProposed) || errors.Is(err, raftstore.ErrUnknown)
		if !isTransient || m.node.IsStandalone() {
			return err
		}

		select {
		case <-time.After(node.PollInterval):
		case <-ctx.Done():
			return err
		}
	}
}
