package core

import (
	"context"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core/feature"
	"github.com/scrip-engine/scrip/raftstore"
)

// ErrOlderNodes means that a command was not proposed because it would stop nodes that are not yet
// upgraded.
var ErrOlderNodes = fmt.Errorf("%w: older nodes of the cluster could not read it. When all nodes are upgraded, run: scrip cluster finalize", raftstore.ErrNotProposed)

// Features returns the available features: those for which Require would succeed. It activates none.
func (co *Core) Features() feature.Set {
	if co.Standalone { // its log would not have opened in a newer format
		return feature.UpTo(co.MaxLogVersion)
	}

	return co.clusterFeatures()
}

func (co *Core) clusterFeatures() feature.Set {
	active := co.CatLog.ActiveVersion()
	if active >= co.MaxLogVersion || co.hasOtherNodesCached() {
		return feature.UpTo(active)
	}

	return feature.UpTo(co.MaxLogVersion)
}

// isActive reports whether the log already has the format of f.
func (co *Core) isActive(f feature.Feature) bool { return f.Format() <= co.CatLog.ActiveVersion() }

// Require ensures that f is active. A single node activates it automatically if it supports it. In a
// cluster an operator must, since it prevents downgrading.
func (co *Core) Require(ctx context.Context, f feature.Feature) error {
	return co.RequireFormat(ctx, f.Format())
}

// RequireFormat is Require for a format that is derived from a command, as by catalog.Since.
func (co *Core) RequireFormat(ctx context.Context, need uint32) error {
	if need <= co.CatLog.ActiveVersion() {
		return nil
	}
	if err := co.checkFormat(need); err != nil {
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

// checkFormat returns ErrOlderNodes if RequireFormat would, and changes nothing.
func (co *Core) checkFormat(need uint32) error {
	if need > co.CatLog.ActiveVersion() && (co.hasOtherNodes() || need > co.MaxLogVersion) {
		return ErrOlderNodes
	}
	return nil
}

// hasOtherNodes spares a standalone node the allocations of listing the members.
func (co *Core) hasOtherNodes() bool { return !co.IsStandalone() && len(co.Host.Nodes()) > 1 }

// membership is the result of hasOtherNodes at an index of the catalog's log.
type membership struct {
	index         uint64
	hasOtherNodes bool
}

// hasOtherNodesCached spares the requests of an unfinalized cluster the cost of listing the members,
// which change only with an entry in the catalog's log.
func (co *Core) hasOtherNodesCached() bool {
	index := co.CatLog.Applied() // before the members
	if index == 0 {
		return co.hasOtherNodes() // a joining node may learn them from a shard first
	}

	known := co.members.Load()
	if known == nil || known.index != index {
		known = &membership{index: index, hasOtherNodes: co.hasOtherNodes()}
		co.members.Store(known)
	}

	return known.hasOtherNodes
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
