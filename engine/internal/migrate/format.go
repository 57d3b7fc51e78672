package migrate

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/internal/catalog"
)

const (
	// oldestServedFormat is that of v1.7.0. The engine uses its features without a check. Data is raised no
	// further than it must be, so that v1.7.0 can still open the result.
	oldestServedFormat = catalog.Format8

	// upgradedFormat excludes the nodes that would still follow a project's removed settings.
	upgradedFormat = catalog.Format9
)

func (m *Migration) raiseCatalog(ctx context.Context) error {
	return m.raise(ctx, m.node.CatLog, oldestServedFormat)
}

// raiseShard also completes a raise that reached only the catalog, whose format stands for both logs. A
// cluster without upgraded projects leaves that to finalize, so that a node can start while another is down.
func (m *Migration) raiseShard(ctx context.Context) error {
	isUpgraded := func(p *catalog.Project) bool { return p.Upgraded != 0 }

	format := uint32(oldestServedFormat)
	if m.node.IsStandalone() || slices.ContainsFunc(m.node.Catalog.View().Projects(), isUpgraded) {
		format = max(format, m.node.CatLog.ActiveVersion())
	}

	for _, g := range m.node.Shards {
		if err := m.raise(ctx, g.Log, format); err != nil {
			return err
		}
	}

	return nil
}

// supports is false only in a test that writes the data of an earlier release.
func (m *Migration) supports(format uint32) bool { return format <= m.node.MaxLogVersion }

func (m *Migration) raise(ctx context.Context, log raftLog, format uint32) error {
	format = min(format, m.node.MaxLogVersion)

	before := log.Status()
	if before.ActiveVersion >= format {
		return nil
	}

	if err := m.node.AwaitFormat(ctx, log, format); err != nil {
		return err
	}

	m.node.Log.Info("raised the data format", "group", before.Name, "from", before.ActiveVersion, "to", format)

	if !slices.Contains(m.raised, log) {
		m.raised = append(m.raised, log)
	}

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

// excludesOldNodes reports whether the catalog has a format that no earlier release can follow.
func (m *Migration) excludesOldNodes() bool {
	return m.node.CatLog.ActiveVersion() >= upgradedFormat
}
