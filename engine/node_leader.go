package engine

import (
	"context"
)

// The catalog leader runs cluster-wide background work: pending fences, jobs, exports, archiving,
// points and rewards. A new leader resumes from the log and may briefly overlap with the old one.
// This is safe because the commands are idempotent and the old leader's stale commands are
// rejected; see core/leader_fencing.go.

func (e *Engine) beginLeaderWork() {
	e.core.LeaderWork(e.core.DriveFences)
	e.core.LeaderWork(e.node.RunArchiver)
	e.core.LeaderWork(e.node.RunRetirer)
	upkeep := []func(context.Context){e.orders.RunPendingRollbacks, e.reports.RunAudit, e.vouchers.RunErasedOwners, e.plans.RunJobs}
	for _, part := range [][]func(context.Context){e.bulk.Lead(), e.backtest.Lead(), e.loyalty.Lead(), upkeep, e.access.Lead(), e.events.Lead(), e.automation.Lead()} {
		for _, work := range part {
			e.core.LeaderWork(work)
		}
	}
	if e.node.BackupState.Store != nil {
		e.core.LeaderWork(e.node.RunContinuousBackup)
		e.core.LeaderWork(e.node.CheckBackups)
	} else {
		e.core.LeaderWork(e.node.WarnMissingBackup)
	}
	if !e.core.IsStandalone() {
		e.core.LeaderWork(e.node.CompareNodes)
		e.core.LeaderWork(e.core.EndIdleRuns)
	}
}
