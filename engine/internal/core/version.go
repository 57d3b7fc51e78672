package core

import (
	"context"
	"errors"
	"fmt"

	"github.com/scrip-engine/scrip/raftstore"
)

// ErrOlderNodes means that a command was not proposed because it would stop nodes that are not yet
// upgraded.
var ErrOlderNodes = fmt.Errorf("%w: older nodes of the cluster could not read it. When all nodes are upgraded, run: scrip cluster finalize", raftstore.ErrNotProposed)

// VersionFor ensures that the active log version is at least need. A single node raises it
// automatically if it supports it. In a cluster an operator must, since it prevents downgrading.
func (co *Core) VersionFor(ctx context.Context, need uint32) error {
	if need <= co.CatLog.ActiveVersion() {
		return nil
	}
	if err := co.checkVersion(need); err != nil {
		return err
	}
	for _, g := range co.Groups() {
		// A concurrent request may have raised it further.
		if err := g.RaiseVersion(ctx, need); err != nil && g.Status().ActiveVersion < need {
			return err
		}
	}
	return nil
}

// AllowsVersion reports whether VersionFor would succeed, and changes nothing.
func (co *Core) AllowsVersion(need uint32) bool { return co.checkVersion(need) == nil }

// checkVersion returns ErrOlderNodes if VersionFor would, and changes nothing.
func (co *Core) checkVersion(need uint32) error {
	if need > co.CatLog.ActiveVersion() && (co.hasOtherNodes() || need > co.MaxLogVersion) {
		return ErrOlderNodes
	}
	return nil
}

// hasOtherNodes spares a standalone node the allocations of listing the members.
func (co *Core) hasOtherNodes() bool { return !co.IsStandalone() && len(co.Host.Nodes()) > 1 }

// HasVersion is VersionFor for callers that have a fallback: it reports false, not an error, while
// older nodes remain.
func (co *Core) HasVersion(ctx context.Context, c *Call, need uint32) (bool, error) {
	switch err := co.VersionFor(ctx, need); {
	case errors.Is(err, ErrOlderNodes):
		return false, nil
	case err != nil:
		return false, Replication(c, err)
	}
	return true, nil
}

// RaftGroup is a Raft group with any reply type.
type RaftGroup interface {
	Leader() string
	Status() raftstore.GroupStatus
	Members() raftstore.Members
	AddLearner(ctx context.Context, node string, prev uint64) error
	Promote(ctx context.Context, node string, prev uint64) error
	Replace(ctx context.Context, old, node string) error
	Remove(ctx context.Context, node string, prev uint64) error
	Transfer(ctx context.Context, node string) error
	RaiseVersion(ctx context.Context, v uint32) error
}

// Groups returns all groups, the catalog's first.
func (co *Core) Groups() []RaftGroup {
	all := []RaftGroup{co.CatLog}
	for _, g := range co.Shards {
		all = append(all, g.Log)
	}
	return all
}
