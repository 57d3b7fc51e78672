package engine

import (
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/shard/tables"
)

// These sizes come from the runs that docs/operations/capacity.md describes, and from default settings.
const (
	// viewsRecordBytes covers the index entries of a redemption or customer.
	viewsRecordBytes = 190
	// viewsPromotionBytes is added for each promotion that matches a checkout.
	viewsPromotionBytes = 20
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

// retiredDiskBytes is what a retired code takes in the archive, in its index and in the lists.
const retiredDiskBytes = 85

// publicationDiskBytes is what the assignment of a code adds to those.
const publicationDiskBytes = 300

// codesDiskBytes returns the disk use of retired codes and of publications.
func codesDiskBytes(q *CapacityQuestion) int64 {
	publications := q.AssignedCodes + q.RetiredAssignedCodes + q.Members

	return q.RetiredCodes*retiredDiskBytes + publications*publicationDiskBytes
}

const (
	// archiveIndexBytes is a redemption's entry in the ID index, and the entries and filter bits of its key and order.
	archiveIndexBytes = 4 + 2*(10+historyFilter)
	// Compression leaves these shares of a record's plain fields, and of those that are dense already: long
	// lines, which the record compresses, and the hashes and IDs of promotions.
	plainFieldsShare, denseFieldsShare = 0.3, 0.5
)

// archivedBytes estimates what a checkout adds to a compressed archive.
func archivedBytes(q *CapacityQuestion) float64 {
	plain, dense := float64(tables.AverageRecordBytes), q.MatchingPromotions*promotionBytes

	if lines := linesBytes(q.Lines, q.LineBytes); lines >= compressThreshold {
		dense += float64(lines)
	} else {
		plain += float64(max(lines, discountBytes))
	}

	return plain*plainFieldsShare + dense*denseFieldsShare + archiveIndexBytes
}

// estimateDisk sets the disk figures of an answer that has its budgets and HistoryDay.
func (a *CapacityAnswer) estimateDisk(q *CapacityQuestion, need tables.Need) {
	a.ViewsDay = int64(q.Rate * secondsPerDay * (viewsRecordBytes + q.MatchingPromotions*viewsPromotionBytes))
	history, views := a.historyBytes(q), a.viewsBytes(q)

	catalogSnapshot := catalogBytes(q).snapshot
	catalog := snapshotsOnDisk*catalogSnapshot + min(logBytes(catalogSnapshot), catalogSnapshot)

	permanent := permanentBytes(need)
	usedWith := func(snapshot int64) int64 {
		log := min(logBytes(snapshot), permanent+history) + walBytes

		return history + views + codesDiskBytes(q) + catalog + snapshotsOnDisk*snapshot + log + reserveBytes
	}

	a.DiskUsed = usedWith(a.minSnapshotBytes(need))
	a.Disk = usedWith(permanent+need.Records) + jobs.RejectsBytesMax + freeBytesMin
}

// historyBytes returns the size of the archive after Days.
func (a *CapacityAnswer) historyBytes(q *CapacityQuestion) int64 {
	return int64(float64(a.HistoryDay) * q.Days)
}

// viewsBytes returns the size of the views after Days.
func (a *CapacityAnswer) viewsBytes(q *CapacityQuestion) int64 {
	return int64(float64(a.ViewsDay)*q.Days) + q.Customers*viewsRecordBytes
}

func permanentBytes(need tables.Need) int64 { return need.Codes + need.Customers + need.Limits }

// minSnapshotBytes returns the size of a snapshot with MinBudget. Records are archived once they fill
// half of the unused budget.
func (a *CapacityAnswer) minSnapshotBytes(need tables.Need) int64 {
	permanent := permanentBytes(need)

	return permanent + min(need.Records, (a.MinBudget-permanent)/2)
}

// logBytes returns the length of a log, which reaches back to the older of two snapshots.
func logBytes(snapshot int64) int64 { return 2 * logInterval(snapshot) }

// logInterval returns the length of the log between two snapshots.
func logInterval(snapshot int64) int64 {
	return max(logIntervalMin, min(snapshot, logIntervalMax), snapshot/2)
}
