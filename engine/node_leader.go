package engine

import (
	"context"
)

// What one node does for all is the business of the node that leads the catalog: raising fences
// that are owed, jobs, exports, archiving, points and rewards. When another one leads, it goes on
// from what the log says. The old leader may learn of it a moment later, so two nodes may work at
// once. Every command that they send is safe to repeat, and what the old one has decided by what it
// read before comes to nothing: see core/succession.go.

// beginLeaderWork begins all of it.
func (e *Engine) beginLeaderWork() {
	e.core.LeaderWork(e.core.DriveFences)
	e.core.LeaderWork(e.node.RunArchiver)
	for _, part := range [][]func(context.Context){e.bulk.Lead(), e.loyalty.Lead(), e.offers.Lead(), e.people.Lead(), e.events.Lead(), e.due.Lead()} {
		for _, work := range part {
			e.core.LeaderWork(work)
		}
	}
	if e.node.Kept.Store != nil {
		e.core.LeaderWork(e.node.KeepBackup)
		e.core.LeaderWork(e.node.CheckBackups)
	} else {
		e.core.LeaderWork(e.node.MissBackup)
	}
	if !e.core.IsAlone() {
		e.core.LeaderWork(e.node.CompareNodes)
	}
}
