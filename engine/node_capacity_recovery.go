package engine

import (
	"math"

	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/shard/tables"
)

// These rates, in bytes per second, are explained in docs/operations/capacity.md.
const (
	// loadRate is that of a shard's snapshot, its log and the archive's filters.
	loadRate = 80 << 20
	// catalogLoadRate is lower, because a start also indexes the catalog's snapshot.
	catalogLoadRate = 20 << 20
	// defaultRestoreRate nearly fills a link of 1 Gbit/s.
	defaultRestoreRate = 100 << 20
	// receiveRateMax is how fast one core verifies and stores what it receives, on any network.
	receiveRateMax = 200 << 20
)

const (
	// startSeconds is the time that an empty node takes to start, or to be admitted to a cluster.
	startSeconds = 1
	// segmentIndexShare is the part of a production archive that its indexes take.
	segmentIndexShare = 0.03
)

// estimateRecovery sets the times of an answer that has its budgets and disk figures.
func (a *CapacityAnswer) estimateRecovery(q *CapacityQuestion, need tables.Need) {
	a.CopyRate = min(max(rateOr(q.CopyRate, raftstore.CopyRate), raftstore.CopyRateMin), receiveRateMax)
	a.RestoreRate = min(rateOr(q.RestoreRate, defaultRestoreRate), receiveRateMax)

	// On average, a node is halfway between two snapshots.
	snapshot, catalog := a.minSnapshotBytes(need), catalogBytes(q).snapshot
	state := snapshot + min(logInterval(snapshot)/2, snapshot)
	restart := startSeconds + secondsAt(loadRate, state+a.filterBytes(q)) + secondsAt(catalogLoadRate, catalog)

	// Most of a retired code's bytes are in the views and its index, which a node needs at once.
	outsideArchive := state + catalog + a.viewsBytes(q) + codesDiskBytes(q)
	beforeSelling := outsideArchive + a.segmentIndexBytes(q)
	everything := outsideArchive + a.historyBytes(q)

	a.RestartSeconds = roundUp(restart)
	a.JoinSellsSeconds = roundUp(startSeconds + secondsAt(a.CopyRate, beforeSelling) + restart)
	a.JoinVotesSeconds = roundUp(startSeconds + secondsAt(a.CopyRate, everything) + restart)
	a.RestoreSeconds = roundUp(secondsAt(a.RestoreRate, everything) + restart)
	a.RestoreOnDemandSeconds = roundUp(secondsAt(a.RestoreRate, beforeSelling) + restart)
}

// segmentIndexBytes returns the size of the archive's indexes. Small orders have a larger share.
func (a *CapacityAnswer) segmentIndexBytes(q *CapacityQuestion) int64 {
	share := max(segmentIndexShare, archiveIndexBytes/archivedBytes(q))

	return int64(share * float64(a.historyBytes(q)))
}

func rateOr(given, fallback int64) int64 {
	if given <= 0 {
		return fallback
	}

	return given
}

func secondsAt(rate, bytes int64) float64 { return float64(bytes) / float64(rate) }

func roundUp(seconds float64) int64 { return int64(math.Ceil(seconds)) }
