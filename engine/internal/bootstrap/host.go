package bootstrap

import (
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/storage/durable"
	"github.com/scrip-engine/scrip/raftstore"
)

func (b *Base) openHost() error {
	if err := durable.MakeDir(b.Core.FS, b.cfg.Dir); err != nil {
		return fmt.Errorf("data directory: %w", err)
	}
	if err := b.Node.OpenRecovery(); err != nil {
		return fmt.Errorf("recovery: %w", err)
	}
	b.Node.Disk.Init(b.Core.FS, b.cfg.Dir, b.cfg.DiskLowBytes, b.Core.Log)
	b.Node.Stamper = node.NewStamper(b.Core.Clock, b.Core.Log, b.Node.Counters)
	if !b.Core.IsStandalone() {
		b.Node.Stamper.Compare = func() { b.Node.CompareClocks(b.Core.Running) }
	}
	h, err := raftstore.Open(raftstore.Config{
		FS: b.Core.FS, Dir: b.Core.FS.PathJoin(b.cfg.Dir, node.ReplicaDir),
		Network: b.Node.Settings.Membership.Network, NodeID: b.Node.Settings.Membership.Node, NodeName: b.Node.NodeName(), Enter: b.Node.DiscoveryFunc(),
		Clock: b.Core.Clock.UnixMilli, Stamp: b.Node.Stamper.Stamp,
		Logger: b.Core.Log, Registerer: b.cfg.Registerer, Exit: b.exit(),
		HeartbeatTimeout: b.cfg.HeartbeatTimeout, SnapshotLogBytes: b.cfg.ImageLogBytes, StallLimit: b.cfg.StallLimit,
		SupportedVersion: b.Node.Settings.Supports, Disk: b.Node.Disk.Space, Locked: b.Node.Locked, AcceptLoss: b.Node.LossAccepter(),
		Background: &b.Core.Background,
	})
	if err != nil {
		return fmt.Errorf("open %s: %w", b.cfg.Dir, err)
	}
	b.Core.Host = h
	b.Node.RegisterNodeRPCs()
	if b.cfg.Answer != nil {
		b.cfg.Answer(h)
	}
	b.Node.KeepPrivate() // now that the directory is locked
	// The watchdog monitors this file system from here on. Backups target another disk and use
	// Config.FS.
	b.Core.FS = h.FS()
	return b.Node.JoinNodes()
}

// exit wraps Config.Exit to stop the engine if it returns, so that nothing blocks forever.
func (b *Base) exit() func(code int, reason string) {
	if b.cfg.Exit == nil {
		return nil
	}
	return func(code int, reason string) {
		b.cfg.Exit(code, reason)
		b.Core.Stop()
	}
}
