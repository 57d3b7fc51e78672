package node

import (
	"errors"
	"fmt"

	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/wire"
)

// A disk that lost acknowledged writes is rejected by default. If the operator accepts the loss,
// the directory enters recovery mode as after a restore: it reissues no lost IDs, and stays
// read-only while missing orders are reconciled.

// LossAccepter returns raftstore.Config.AcceptLoss, or nil unless AcceptDataLoss is set.
func (n *Node) LossAccepter() func(until int64) error {
	if !n.Settings.AcceptDataLoss {
		return nil
	}
	return func(until int64) error {
		if n.Recovery != nil {
			return nil // keep the earlier restore point
		}
		info := &opsapi.BackupInfo{Dir: n.Settings.Dir, At: wire.Time(until)}
		if err := writeJSON(n.Settings.FS, n.Settings.Dir, recoveryFile, info); err != nil {
			return err
		}
		n.Recovery = info
		n.Log.Warn("loss of acknowledged writes accepted; the directory is in recovery mode", "whole_until", restoredTo(info))
		return nil
	}
}

// restoredTo formats the restore point, which is unknown after a total loss or one accepted by an
// older version.
func restoredTo(i *opsapi.BackupInfo) string {
	if i.At == 0 {
		return "an unknown time"
	}
	return i.At.String()
}

// WithRemedy adds recovery instructions to a data loss error, least lossy option first.
func (n *Node) WithRemedy(err error) error {
	if !errors.Is(err, raftstore.ErrLost) && !errors.Is(err, raftstore.ErrRolledBack) {
		return err
	}
	if c := n.Settings.Cluster; c != nil && n.Nodes.hasOthers() {
		return fmt.Errorf("%w. The other nodes have the missing data. This disk has lost its voting record and cannot "+
			"be reused, even with --accept-data-loss. Move the directory away, start with an empty "+
			"one, and run: scrip cluster replace %s %s (docs/operations/high-availability.md)", err, c.Name, c.Name)
	}
	if n.Settings.Cluster != nil {
		return fmt.Errorf("%w. This is the only node of its cluster: restore the newest backup into another directory. If the intact data here is "+
			"newer, start once with --accept-data-loss and without --cluster-addr: see docs/operations/backup.md, Disk corruption", err)
	}
	return fmt.Errorf("%w. Keep this directory, and restore the newest backup into another. If the intact data here "+
		"is newer, start once with --accept-data-loss: see docs/operations/backup.md, Disk corruption", err)
}

func (n *Node) InRecovery() string {
	if n.Recovery == nil {
		return ""
	}
	return restoredTo(n.Recovery)
}
