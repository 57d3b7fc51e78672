package raftstore

import (
	"encoding/json"
	"fmt"

	"github.com/cockroachdb/errors/oserror"
	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/hashicorp/raft"

	"github.com/scrip-engine/scrip/internal/durable"
)

// forsakenFile has the new identity of a directory whose other nodes are lost for ever. While it
// stands there, each group that is opened gets this node as its only voter.
const forsakenFile = "FORSAKEN"

// Forsake makes the directory of one of several nodes that of a new cluster with this node alone. It
// is called while nobody else uses the directory, which Config.Locked promises. What the others had
// acknowledged and this disk does not have is lost; entries that were never committed may be now.
// The cluster gets another id, so that a node that was not lost is refused.
func Forsake(fs vfs.FS, dir string) error {
	path := fs.PathJoin(dir, forsakenFile)
	if _, err := fs.Stat(path); err == nil {
		return nil // the start before this one did not come to its end
	}
	id := identity{Format: 1}
	id.draw("")
	raw, err := json.Marshal(id)
	if err != nil {
		return fmt.Errorf("continue without other nodes: %w", err)
	}
	if err := durable.WriteFile(fs, path, raw); err != nil {
		return fmt.Errorf("continue without other nodes: %w", err)
	}
	return nil
}

// takeForsaken gives the directory its new identity, if it has one.
func takeForsaken(fs vfs.FS, dir string) (forsaken bool, err error) {
	raw, err := durable.ReadFileStart(fs, fs.PathJoin(dir, forsakenFile), identityBytesMax)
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

// Settled is called when every group has been opened.
func (h *Host) Settled() error {
	if !h.forsaken {
		return nil
	}
	h.forsaken = false
	return durable.Remove(h.cfg.FS, h.cfg.Dir, forsakenFile)
}

// mayGoOnAlone refuses a node that had got nothing of the group yet: it would begin an empty one.
func (g *Group[R]) mayGoOnAlone() error {
	if _, has := g.snapshots.newest(); has || g.log.last > 0 {
		return nil
	}
	return fmt.Errorf("%w: this node has no data for group %s yet: use another node's directory or the newest backup", ErrLogGap, g.cfg.Name)
}

// goOnAlone makes this node the only voter by an entry at the end of the log: raft goes by the
// newest configuration there, and then commits all that stands before it.
func (g *Group[R]) goOnAlone() error {
	snapshot, _ := g.snapshots.newest()
	last := max(g.log.last, snapshot.Index)
	own := raft.EncodeConfiguration(lone(g.host.identity.NodeID))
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
