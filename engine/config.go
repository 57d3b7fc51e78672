package engine

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/checkout/declines"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/i18n/languages"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/sys/clock"
	"github.com/scrip-engine/scrip/internal/sys/machine"
	"github.com/scrip-engine/scrip/wire"
)

// Config configures an Engine. Dir is required; other zero values select defaults.
type Config struct {
	// Dir is the data directory. Only one process may open it at a time.
	Dir string
	// FS stores all durable state. Nil means the operating system's file system.
	FS vfs.FS

	// Currency, CaseSensitive, AppID and AppToken apply only when the directory is created.
	Currency      string // ISO 4217 code for the default project; USD if empty
	CaseSensitive bool
	// TimeZone is the default project's initial IANA time zone. Empty means UTC.
	TimeZone string
	// Defaults is the default project's initial profile: wire.DefaultsVoucherify, or else wire.Defaults202701.
	Defaults string
	AppID    string // of the first API key; generated if empty
	AppToken string

	// MemoryBudgetBytes limits the records of all shards combined. 0 derives it from the machine,
	// container or process memory limit.
	MemoryBudgetBytes int64
	// DiskLowBytes is the free space below which writes are rejected.
	DiskLowBytes uint64
	// PurgeInterval is the shortest time between two purges of erased data from logs and snapshots. Values
	// below 10 seconds act as 10 seconds.
	PurgeInterval time.Duration

	// EndRecovery takes a restored directory out of recovery mode.
	EndRecovery bool
	// Reconcile opens a restored directory only for scrip reconcile. It stays in recovery mode,
	// and no scheduled work runs.
	Reconcile bool
	// Restoring opens a directory whose restore has not finished. Only RestoreConfig.Complete may set it.
	Restoring bool
	// AcceptDataLoss opens a directory that has lost acknowledged writes, in recovery mode.
	// Otherwise Open fails.
	AcceptDataLoss bool

	// Backup configures continuous backup, which lags by a few seconds.
	Backup BackupConfig
	// Archive bounds the disk space of the archive.
	Archive ArchiveConfig

	// PublicURL is the API's base URL for browsers, used in image links.
	PublicURL string

	// Mail sends email. Nil disables it.
	Mail Mailer
	// ShowMails shows emails to team managers in the console instead of sending them. It is for
	// local demos.
	ShowMails bool

	// Languages adds to English and German for emails and shopper-facing text.
	Languages languages.Set

	// Webhooks delivers events over HTTP. Nil disables webhooks.
	Webhooks WebhookSender

	// Queues opens event sinks, typically a sinks.Opener. Nil disables them.
	Queues QueueOpener

	// Cluster enables clustering. Nil means standalone.
	Cluster *Cluster
	// Starting, if set, cancels an Open that is waiting for peers or for its log.
	Starting context.Context
	// Waits, if set, is called repeatedly with the reason Open is waiting.
	Waits func(reason string)

	Logger     *slog.Logger
	Registerer prometheus.Registerer
	Clock      clock.Clock
	Version    string
	// Exit terminates the process when storage or state cannot be trusted. Nil means os.Exit.
	Exit func(code int, reason string)
	// HeartbeatTimeout is the Raft heartbeat timeout. A standalone node becomes leader after one to
	// two timeouts.
	HeartbeatTimeout time.Duration
	// StallLimit is how long a file operation may take before the process exits; 0 means 10
	// seconds. Operations exceeding half of it are logged and counted.
	StallLimit time.Duration
	// ImageLogBytes is the log growth that triggers a snapshot.
	ImageLogBytes int64

	// queueAge is raftstore.GroupConfig.MaxQueueAge. Tests raise it to avoid rejections on a busy
	// machine.
	queueAge time.Duration
	// node is filled by withDefaults, apart from fields that only tests set.
	node node.Config
}

const (
	// diskLowDefault leaves space to finish a full shard's snapshot, for the Raft log until its
	// next truncation, and for a day of logs.
	diskLowDefault = 512 << 20
)

func (c *Config) withDefaults() error {
	var errs []error
	if c.Dir == "" {
		errs = append(errs, errors.New("a data directory is required"))
	}
	if c.FS == nil {
		c.FS = vfs.Default
	}
	if c.Currency == "" {
		c.Currency = "USD"
	}
	if _, err := money.ParseCurrency(c.Currency); err != nil {
		errs = append(errs, fmt.Errorf("currency: %w", err))
	}
	if err := domain.ValidateTimeZone(c.TimeZone); err != nil {
		errs = append(errs, fmt.Errorf("time zone: %q %w", c.TimeZone, err))
	}
	if !slices.Contains([]string{"", wire.Defaults202701, wire.DefaultsVoucherify}, c.Defaults) {
		errs = append(errs, fmt.Errorf("defaults: %q is not %s or %s; for %s, see Upgrading from v1.7.0 in the changelog",
			c.Defaults, wire.Defaults202701, wire.DefaultsVoucherify, wire.DefaultsScrip))
	}
	if (c.AppID == "") != (c.AppToken == "") {
		errs = append(errs, errors.New("app ID and app token must be set together"))
	}
	n := &c.node
	if n.Supports == 0 {
		n.Supports = supportedVersion
	}
	if c.DiskLowBytes == 0 {
		c.DiskLowBytes = diskLowDefault
	}
	if c.Logger == nil {
		c.Logger = slog.Default()
	}
	if c.Clock == nil {
		c.Clock = clock.System{}
	}
	if n.Memory == (machine.Memory{}) {
		n.Memory = machine.ReadMemory(c.Logger)
	}
	if c.MemoryBudgetBytes == 0 {
		c.MemoryBudgetBytes, n.BudgetDerived = n.Memory.Budget(), true
	}
	if c.Cluster != nil {
		errs = append(errs, node.ValidateCluster(c.Cluster))
	}
	c.EndRecovery = c.EndRecovery || c.Reconcile
	n.Dir, n.FS, n.Version, n.Cluster, n.Backup, n.Waits = c.Dir, c.FS, c.Version, c.Cluster, c.Backup, c.Waits
	n.MemoryBudgetBytes, n.DiskLowBytes = c.MemoryBudgetBytes, c.DiskLowBytes
	n.PurgeInterval = c.PurgeInterval
	n.EndRecovery, n.Reconcile, n.AcceptDataLoss = c.EndRecovery, c.Reconcile, c.AcceptDataLoss
	n.Restoring = c.Restoring
	n.Archive = c.Archive
	return errors.Join(append(errs, c.Archive.Validate(c.Dir, c.Backup, c.Cluster))...)
}

// ShopperSentences returns the English decline messages shown to shoppers, for translation in
// Config.Languages.
func ShopperSentences() []string { return declines.ShopperMessages() }
