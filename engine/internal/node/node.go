package node

import (
	"cmp"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/internal/storage/declinelog"
)

// Node extends a Core with disk, clock, cluster and backup management.
type Node struct {
	*core.Core
	Settings Config
	Counters *Metrics
	Opened   time.Time

	Nodes       *Nodes // nil if standalone
	Disk        diskWatch
	Stamper     *stamper
	BackupState BackupTracker
	Erasures    *erasureList
	Recovery    *opsapi.BackupInfo // set in recovery mode
	Uploads     *jobs.Runner       // owns import files, which backups include

	// Declines is the decline log, from which erased customers are purged.
	Declines *declinelog.Recorder

	// Services of higher layers, set before the node opens.
	Views     viewsProgress
	Rollbacks interface{ BlocksArchiving(now time.Time) bool }
	Mail      interface{ SendsMail() bool } // if true, addresses need purging

	// WakeReaders resumes the consumers of a shard's journal, which halt at an unreadable record.
	WakeReaders func(shard int)

	viewsCopies   viewsCopies
	archiveHealth *archiveHealth
	remote        *remoteArchive
	openArchives  atomic.Int32 // shards whose History is set

	archiveKick    chan struct{} // wakes the archiver under memory pressure
	retireTurn     chan struct{} // holds a token during a pass that retires codes
	eraseKick      chan struct{} // wakes the eraser
	historyKick    chan struct{} // wakes runHistory
	logErased      atomic.Int64  // erasures purged from the log's files
	declinesErased atomic.Int64  // erasures purged from the decline log
	purgedAt       atomic.Int64  // end of the last complete purge, in Unix milliseconds
	compared       atomic.Pointer[comparedNodes]
}

// New constructs a Node without opening anything.
func New(c *core.Core, cfg Config, reg prometheus.Registerer) *Node {
	n := &Node{Core: c, Settings: cfg, Counters: newMetrics(reg), Opened: c.Clock.Now(),
		archiveKick: make(chan struct{}, 1), eraseKick: make(chan struct{}, 1), historyKick: make(chan struct{}, 1)}
	n.retireTurn = make(chan struct{}, 1)
	n.Settings.RetireEagerly = cfg.RetireEagerly || forcedArchiveThreshold() != 0
	n.Settings.CopySmallViews = cfg.CopySmallViews || forcedArchiveThreshold() != 0
	n.Nodes = newNodes(n)
	n.archiveHealth = newArchiveHealth(reg)
	n.remote = newRemoteArchive(n)
	c.ArchiveAboveBytes = cmp.Or(cfg.ArchiveAboveBytes, forcedArchiveThreshold())
	c.Condition, c.MaxLogVersion, c.Standalone = n, cfg.Supports, n.Settings.Membership.Network == nil
	return n
}
