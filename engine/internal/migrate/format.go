package migrate

import (
	"context"

	"github.com/scrip-engine/scrip/catalog"
)

// oldestServedFormat is that of v1.7.0. The engine uses its features without a check.
const oldestServedFormat = catalog.Format8

func (m *Migration) raiseCatalog(ctx context.Context) error { return m.raise(ctx, m.node.CatLog) }

func (m *Migration) raiseShard(ctx context.Context) error {
	for _, g := range m.node.Shards {
		if err := m.raise(ctx, g.Log); err != nil {
			return err
		}
	}

	return nil
}

// raise goes no further than it must, so that v1.7.0 can still open the result.
func (m *Migration) raise(ctx context.Context, log raftLog) error {
	// Only a test that writes the data of an earlier release supports less.
	format := min(oldestServedFormat, m.node.MaxLogVersion)

	before := log.Status()
	if before.ActiveVersion >= format {
		return nil
	}

	if err := m.node.AwaitFormat(ctx, log, format); err != nil {
		return err
	}

	m.node.Log.Info("raised the data format", "group", before.Name, "from", before.ActiveVersion, "to", format)
	m.raised = append(m.raised, log)

	return nil
}

// takeSnapshots spares later starts the replay of old entries. Those remain readable, so a disk that is
// too full for a snapshot does not keep the node from serving.
func (m *Migration) takeSnapshots(ctx context.Context) error {
	for _, log := range m.raised {
		if _, err := log.Snapshot(ctx); err != nil {
			m.node.Log.Warn("cannot take a snapshot of the converted data yet", "group", log.Status().Name, "error", err)
		}
	}

	return ctx.Err()
}
