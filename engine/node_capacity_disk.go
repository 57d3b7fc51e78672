package engine

import (
	"github.com/scrip-engine/scrip/jobs"
	"github.com/scrip-engine/scrip/shard"
)

// These sizes come from the run that docs/operations/capacity.md describes, and from default settings.
const (
	// viewsRecordBytes covers the index entries of a redemption or customer.
	viewsRecordBytes = 190
	// snapshotsOnDisk counts two retained snapshots and the spare.
	snapshotsOnDisk = 3
	// The log between snapshots is as large as a snapshot, within these bounds.
	logIntervalMin, logIntervalMax = 64 << 20, 256 << 20
	// walBytes is the log's preallocated write-ahead files.
	walBytes     = 72 << 20
	reserveBytes = 64 << 20
	// freeBytesMin is twice --disk-low, below which jobs pause.
	freeBytesMin = 1 << 30
)

// estimateDisk sets the disk figures of an answer that has its budgets and HistoryDay.
func (a *CapacityAnswer) estimateDisk(q *CapacityQuestion, need shard.Need) {
	a.ViewsDay = int64(q.Rate * secondsPerDay * viewsRecordBytes)
	history := int64(float64(a.HistoryDay) * q.Days)
	views := int64(float64(a.ViewsDay)*q.Days) + q.Customers*viewsRecordBytes

	permanent := need.Codes + need.Customers + need.Limits
	usedWith := func(records int64) int64 {
		snapshot := permanent + records
		interval := max(logIntervalMin, min(snapshot, logIntervalMax), snapshot/2)
		log := min(2*interval, permanent+history) + walBytes

		return history + views + snapshotsOnDisk*snapshot + log + reserveBytes
	}

	// Records are archived once they fill half of the unused budget.
	a.DiskUsed = usedWith(min(need.Records, (a.MinBudget-permanent)/2))
	a.Disk = usedWith(need.Records) + jobs.RejectsBytesMax + freeBytesMin
}
