package raftstore

import (
	"encoding/json"
	"fmt"

	"github.com/cockroachdb/errors/oserror"
	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/hashicorp/raft"

	"github.com/scrip-engine/scrip/internal/storage/durable"
)

// forceNewClusterFile holds the new identity written by Forsake. While it exists, each group opens with
// this node as its only voter.
const forceNewClusterFile = "FORSAKEN"

// Forsake forces a cluster member's directory to become a new single-node cluster. Call it with the
// directory locked, as in Config.Locked.
//
// Acknowledged writes missing from this disk are lost, and uncommitted entries may become
// committed. The cluster ID changes so that surviving peers are rejected.
func Forsake(fs vfs.FS, dir string) error {
	path := fs.PathJoin(dir, forceNewClusterFile)
	if _, err := fs.Stat(path); err == nil {
		return nil // a previous startup was interrupted
	}
	id := identity{Format: 1}
	id.generate("")
	raw, err := json.Marshal(id)
	if err != nil {
		return fmt.Errorf("continue without other nodes: %w", err)
	}
	if err := durable.WriteFile(fs, path, raw); err != nil {
		return fmt.Errorf("continue without other nodes: %w", err)
	}
	return nil
}

// applyForcedIdentity installs the identity written by Forsake, if any.
func applyForcedIdentity(fs vfs.FS, dir string) (forsaken bool, err error) {
	raw, err := durable.ReadFileStart(fs, fs.PathJoin(dir, forceNewClusterFile), identityBytesMax)
	if oserror.IsNotExist(err) {
		return false, nil
	}
	if err == nil {
		err = durable.WriteFile(fs, fs.PathJoin(dir, identityFile), raw)
	}
	if err != nil {
		return false, fmt.Errorf("continue without other nodes: %w", err)
	}
	return true, nil
}

// Settled completes a pending Forsake. Call it after opening every group.
func (h *Host) Settled() error {
	if !h.forceNewCluster {
		return nil
	}
	h.forceNewCluster = false
	return durable.Remove(h.cfg.FS, h.cfg.Dir, forceNewClusterFile)
}

// checkHasData rejects a node without data for the group, which would otherwise start it empty.
func (g *Group[R]) checkHasData() error {
	if _, has := g.snapshots.newest(); has || g.log.last > 0 {
		return nil
	}
	return fmt.Errorf("%w: this node has no data for group %s yet: use another node's directory or the newest backup", ErrLogGap, g.cfg.Name)
}

// forceSingleVoter appends a configuration with this node as the only voter. raft uses the latest
// configuration, and then commits all earlier entries.
func (g *Group[R]) forceSingleVoter() error {
	snapshot, _ := g.snapshots.newest()
	last := max(g.log.last, snapshot.Index)
	own := raft.EncodeConfiguration(singleVoter(g.host.identity.NodeID))
	var end raft.Log
	if g.log.last > 0 {
		if err := g.log.GetLog(g.log.last, &end); err != nil {
			return fmt.Errorf("continue without other nodes: %w", err)
		}
	}
	if end.Type == raft.LogConfiguration && string(end.Data) == string(own) {
		return nil
	}
	l := &raft.Log{Index: last + 1, Term: max(g.stable.term, g.stable.voteTerm, snapshot.Term) + 1, Type: raft.LogConfiguration, Data: own}
	b := g.host.db.NewBatch()
	if err := putTerm(b, g.cfg.ID, l.Term); err != nil {
		return fmt.Errorf("continue without other nodes: %w", err)
	}
	if err := b.Commit(pebble.Sync); err != nil {
		return fmt.Errorf("continue without other nodes: %w", err)
	}
	g.stable.term = l.Term
	if err := g.log.StoreLog(l); err != nil {
		return fmt.Errorf("continue without other nodes: %w", err)
	}
	return nil
}
