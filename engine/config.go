package engine

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/internal/clock"
	"github.com/scrip-engine/scrip/internal/machine"
	"github.com/scrip-engine/scrip/languages"
	"github.com/scrip-engine/scrip/wire"
)

// Config of an engine. Dir is required; the zero value of the rest means the
// default.
type Config struct {
	// Dir is the data directory. One process at a time.
	Dir string
	// FS carries every durable byte; nil is the machine's file system.
	FS vfs.FS

	// Shards is for a directory that an older release made with several logs: it is their number, or 0. A new one has
	// one log, whatever is said here.
	Shards int
	// Currency, CaseSensitive, AppID and AppToken are fixed when the directory is made.
	Currency      string // ISO 4217 of the project default; USD
	CaseSensitive bool
	// TimeZone is the IANA name of the one that the project default has at first; UTC.
	TimeZone string
	// Defaults are those that the project default has at first: wire.DefaultsScrip, or wire.DefaultsVoucherify.
	Defaults string
	AppID    string // of the first server key; drawn when empty
	AppToken string

	// MemoryBudgetBytes bounds the records of all shards together; 0 follows the memory
	// that the machine, the container or the process may take.
	MemoryBudgetBytes int64
	// DiskLowBytes is the free space below which changes are refused.
	DiskLowBytes uint64

	// EndRecovery lets a directory that was restored from a backup serve again.
	EndRecovery bool
	// Reconcile opens such a directory for Engine.Reconcile alone: it stays in recovery, and nothing
	// happens in it by itself.
	Reconcile bool
	// AcceptDataLoss lets a directory be opened whose disk has lost what was
	// acknowledged: without it, and in recovery. Otherwise Open refuses.
	AcceptDataLoss bool

	// Backup keeps a copy of everything elsewhere, a few seconds behind.
	Backup BackupConfig

	// PublicURL is the address under which browsers reach the API; it begins the addresses
	// of pictures.
	PublicURL string

	// Mail sends mails; nil is a server without a mail server.
	Mail Mailer
	// ShowMails keeps mails for the console instead, where whoever manages the team reads them:
	// for a demo on one machine.
	ShowMails bool

	// Languages are spoken in mails and to shoppers, beside English and German.
	Languages languages.Set

	// Webhooks sends events to servers of the shop; nil sends none.
	Webhooks WebhookSender

	// Queues opens the queues of the shop that events go to, as sinks.Opener does; nil sends nothing to any.
	Queues SinkOpener

	// Cluster makes this one of several nodes; nil is a node that is alone.
	Cluster *Cluster
	// Starting ends a start that waits, for other nodes or for its log. Default: nothing does.
	Starting context.Context
	// Waits is told what a start waits for, each time that it looks. Default: only the log is.
	Waits func(why string)

	Logger     *slog.Logger
	Registerer prometheus.Registerer
	Clock      clock.Clock
	Version    string
	// Exit ends the process when storage or state cannot be trusted; nil is
	// os.Exit.
	Exit func(code int, reason string)
	// HeartbeatTimeout of the groups; a lone voter leads one to two of them after
	// its start.
	HeartbeatTimeout time.Duration
	// StallLimit is how long a file operation in the data directory may take before
	// the process ends; 0 means 10 seconds. Half of it is logged and counted.
	StallLimit time.Duration
	// ImageLogBytes is how much log may gather before a snapshot is made.
	ImageLogBytes int64

	// queueAge is raftstore's GroupConfig.MaxQueueAge. Tests set it: what they allow
	// nobody to be refused for does not depend on how busy their machine is.
	queueAge time.Duration
	// node is what the node goes by. Tests set what nobody else can; withDefaults does the rest.
	node node.Config
}

const (
	shardsMax = 64
	// diskLowDefault leaves room for a snapshot of a full shard's last part, the log up to
	// its next truncation, and a day of logs.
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
	if c.Shards < 0 || c.Shards > shardsMax {
		errs = append(errs, fmt.Errorf("shards: %d is not between 1 and %d", c.Shards, shardsMax))
	}
	if c.Currency == "" {
		c.Currency = "USD"
	}
	if _, err := coupon.ParseCurrency(c.Currency); err != nil {
		errs = append(errs, fmt.Errorf("currency: %w", err))
	}
	if err := offers.IsZone(c.TimeZone); err != nil {
		errs = append(errs, fmt.Errorf("time zone: %q %w", c.TimeZone, err))
	}
	if c.Defaults != "" && c.Defaults != wire.DefaultsScrip && c.Defaults != wire.DefaultsVoucherify {
		errs = append(errs, fmt.Errorf("defaults: %q is neither %s nor %s", c.Defaults, wire.DefaultsScrip, wire.DefaultsVoucherify))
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
		c.MemoryBudgetBytes, n.BudgetFollows = n.Memory.Budget(), true
	}
	if c.Cluster != nil {
		errs = append(errs, node.Check(c.Cluster))
	}
	c.EndRecovery = c.EndRecovery || c.Reconcile
	n.Dir, n.FS, n.Version, n.Cluster, n.Backup, n.Waits = c.Dir, c.FS, c.Version, c.Cluster, c.Backup, c.Waits
	n.MemoryBudgetBytes, n.DiskLowBytes = c.MemoryBudgetBytes, c.DiskLowBytes
	n.EndRecovery, n.Reconcile, n.AcceptDataLoss = c.EndRecovery, c.Reconcile, c.AcceptDataLoss
	return errors.Join(errs...)
}

// ShopperSentences are all that shoppers read of refusals, in English: a file of Config.Languages translates them.
func ShopperSentences() []string { return offers.ShopperSentences() }
