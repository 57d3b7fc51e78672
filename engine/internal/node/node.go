package node

import (
	"cmp"
	"context"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/jobs"
)

// Node is the process around a core: its disk, its clock, the other nodes, and what is kept
// elsewhere.
type Node struct {
	*core.Core
	Settings Config
	Counters *Metrics
	Opened   time.Time

	Nodes    *Nodes // nil for a node that is alone
	Disk     diskWatch
	Stamper  *stamper
	Kept     BackupKeeper
	Erasures *erasureList
	Recovery *BackupInfo  // set while a restored directory waits for its operator
	Uploads  *jobs.Runner // has the files of imports, which belong to a backup

	// KeepsJournal reports that records which are old enough have to wait before they are archived.
	KeepsJournal func(now time.Time) bool
	// BeforeErasing is done each time before traces of customers are erased.
	BeforeErasing func(ctx context.Context)
	// SendsMail reports that there are mails whose addresses are to be erased.
	SendsMail func() bool

	archiveKick chan struct{} // wakes the archiver under memory pressure
	eraseKick   chan struct{} // wakes the eraser
	historyKick chan struct{} // wakes who writes the history that the leader asks for
	logErased   atomic.Int64  // the number of forgotten customers of whom the log's files have nothing
	compared    atomic.Pointer[comparedNodes]
}

// New returns a node that has opened nothing yet.
func New(c *core.Core, cfg Config, reg prometheus.Registerer) *Node {
	n := &Node{Core: c, Settings: cfg, Counters: newMetrics(reg), Opened: c.Clock.Now(),
		archiveKick: make(chan struct{}, 1), eraseKick: make(chan struct{}, 1), historyKick: make(chan struct{}, 1)}
	n.Nodes = newNodes(n)
	c.ArchiveAboveBytes = cmp.Or(cfg.ArchiveAboveBytes, forcedArchiveThreshold())
	c.Condition, c.Supports, c.Alone = n, cfg.Supports, n.Settings.Membership.Network == nil
	return n
}
