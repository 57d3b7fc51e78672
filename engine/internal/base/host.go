package base

import (
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/durable"
	"github.com/scrip-engine/scrip/raftstore"
)

func (e *Base) openHost() error {
	if err := durable.MakeDir(e.Core.FS, e.cfg.Dir); err != nil {
		return fmt.Errorf("data directory: %w", err)
	}
	if err := e.Node.OpenRecovery(); err != nil {
		return fmt.Errorf("recovery: %w", err)
	}
	e.Node.Disk.Init(e.Core.FS, e.cfg.Dir, e.cfg.DiskLowBytes, e.Core.Log)
	e.Node.Stamper = node.NewStamper(e.Core.Clock, e.Core.Log, e.Node.Counters)
	if !e.Core.IsAlone() {
		e.Node.Stamper.Compare = func() { e.Node.CompareClocks(e.Core.Running) }
	}
	h, err := raftstore.Open(raftstore.Config{
		FS: e.Core.FS, Dir: e.Core.FS.PathJoin(e.cfg.Dir, node.ReplicaDir),
		Network: e.Node.Settings.Membership.Network, NodeID: e.Node.Settings.Membership.Node, NodeName: e.Node.NodeName(), Enter: e.Node.Entrance(),
		Clock: e.Core.Clock.UnixMilli, Stamp: e.Node.Stamper.Stamp,
		Logger: e.Core.Log, Registerer: e.cfg.Registerer, Exit: e.exit(),
		HeartbeatTimeout: e.cfg.HeartbeatTimeout, SnapshotLogBytes: e.cfg.ImageLogBytes, StallLimit: e.cfg.StallLimit,
		SupportedVersion: e.Node.Settings.Supports, Disk: e.Node.Disk.Room, Locked: e.Node.Locked, AcceptLoss: e.Node.LossAccepter(),
	})
	if err != nil {
		return fmt.Errorf("open %s: %w", e.cfg.Dir, err)
	}
	e.Core.Host = h
	e.Node.AnswerNodes()
	if e.cfg.Answer != nil {
		e.cfg.Answer(h)
	}
	e.Node.KeepPrivate() // now that the directory is locked
	// The watchdog monitors this file system from here on. Backups target another disk and use
	// Config.FS.
	e.Core.FS = h.FS()
	return e.Node.JoinNodes()
}

// exit wraps Config.Exit to stop the engine if it returns, so that nothing blocks forever.
func (e *Base) exit() func(code int, reason string) {
	if e.cfg.Exit == nil {
		return nil
	}
	return func(code int, reason string) {
		e.cfg.Exit(code, reason)
		e.Core.Stop()
	}
}
