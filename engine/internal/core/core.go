package core

import (
	"context"
	"log/slog"
	"sync"
	"sync/atomic"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/clock"
	"github.com/scrip-engine/scrip/internal/loglimit"
	"github.com/scrip-engine/scrip/languages"
	"github.com/scrip-engine/scrip/raftstore"
)

// Core is the state of an engine and the way to change it. New makes one; who opens the data
// directory fills in the logs and the state machines behind them.
type Core struct {
	FS         vfs.FS
	Log        *slog.Logger
	Clock      clock.Clock
	Secret     *coupon.Secret
	Seldom     loglimit.Lines        // of the log, that would come again and again
	Registerer prometheus.Registerer // of metrics; nil for nobody who reads them
	Languages  languages.Set         // that the shop has added

	Host    *raftstore.Host
	Catalog *catalog.Catalog
	CatLog  *raftstore.Group[catalog.Reply]
	Shards  []*ShardGroup
	upgrade atomic.Pointer[UpgradeRecord] // nil while another node may still write it
	Applied Signal                        // rings after every entry of a shard
	Proof   *CatalogProof                 // nil on a node that is alone
	Gate    gate

	Alone     bool   // there is no other node, and cannot be
	Supports  uint32 // the newest version of the log that this node follows
	Condition condition
	Leaving   atomic.Bool // since the stop began: the node is not ready
	Draining  atomic.Bool // and takes nothing new

	// ArchiveAboveBytes overrides the threshold of early archiving in tests; see UnderPressure.
	ArchiveAboveBytes int64

	// Allows is what a change of the catalog needs beside the role.
	Allows func(c *Call, b catalog.Body) error
	// Releases refuses one that needs a second person.
	Releases func(c *Call, b catalog.Body) error
	// Owed is what changes of the catalog may have left to do: called until it is done.
	Owed []func(ctx context.Context)

	Running context.Context // ends when the engine is closed
	Stop    context.CancelFunc
	Work    sync.WaitGroup

	kick       chan struct{} // wakes the fence driver
	succession succession

	spots spots
}

// New returns a core that has opened nothing yet.
func New(fs vfs.FS, log *slog.Logger, c clock.Clock, reg prometheus.Registerer) *Core {
	running, stop := context.WithCancel(context.Background())
	return &Core{FS: fs, Log: log, Clock: c, Registerer: reg, Running: running, Stop: stop, kick: make(chan struct{}, 1)}
}
