package core

import (
	"context"
	"log/slog"
	"sync"
	"sync/atomic"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/i18n/languages"
	"github.com/scrip-engine/scrip/internal/storage/pace"
	"github.com/scrip-engine/scrip/internal/sys/clock"
	"github.com/scrip-engine/scrip/internal/sys/loglimit"
)

// Core holds an engine's state and write paths. After New, the code that opens the data directory
// sets the logs and state machines.
type Core struct {
	FS         vfs.FS
	Log        *slog.Logger
	Clock      clock.Clock
	Secret     *coupon.Secret
	LogLimiter loglimit.Lines        // rate-limits repetitive log lines
	Registerer prometheus.Registerer // nil disables metrics
	Languages  languages.Set         // added by the shop
	Background pace.Share            // of the tasks that are paced under load

	Host      Host
	Catalog   *catalog.Catalog
	CatLog    Log[catalog.Reply]
	Shards    []*ShardGroup
	members   atomic.Pointer[membership] // see hasOtherNodesCached
	Applied   Signal                     // notified after every shard entry
	Freshness *CatalogFreshness          // nil on a standalone node
	Gate      gate

	Standalone    bool   // the node cannot have peers
	MaxLogVersion uint32 // highest log version supported
	Condition     condition
	ShuttingDown  atomic.Bool // shutdown has begun; the node is not ready
	Draining      atomic.Bool // new work is rejected

	// ArchiveAboveBytes overrides the threshold of early archiving in tests; see UnderPressure.
	ArchiveAboveBytes int64

	Policy catalogPolicy // set by package bootstrap

	Running context.Context // cancelled when the engine closes
	Stop    context.CancelFunc
	Work    sync.WaitGroup

	kick       chan struct{} // wakes the fence driver
	succession succession

	locations locationCache

	verifiers sync.Pool // of *shard.Verifier
}

// New returns a Core without open logs.
func New(fs vfs.FS, log *slog.Logger, c clock.Clock, reg prometheus.Registerer) *Core {
	running, stop := context.WithCancel(context.Background())
	return &Core{FS: fs, Log: log, Clock: c, Registerer: reg, Running: running, Stop: stop, kick: make(chan struct{}, 1)}
}

// catalogPolicy applies business rules to catalog changes.
type catalogPolicy interface {
	// AuthorizeCatalogGrant checks a change's permissions beyond the role.
	AuthorizeCatalogGrant(c *Call, b catalog.Body) error
	// CheckCatalogApproval rejects a change that requires approval.
	CheckCatalogApproval(c *Call, req any, b catalog.Body) error
	// ResumeCampaignDeletes is called repeatedly to finish interrupted deletions.
	ResumeCampaignDeletes(ctx context.Context)
}
