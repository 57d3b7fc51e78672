package server

import (
	"errors"
	"fmt"
	"net/url"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/internal/auth"
)

// Settings is shared by serve, init and config show. Each field is a flag, a SCRIP_ variable
// and a configuration key.
type Settings struct {
	Data            string        `help:"Data directory. Only one process can use it at a time." default:"./data" placeholder:"DIR" env:"SCRIP_DATA"`
	HTTPAddr        string        `name:"http-addr" help:"Listen address of the public API." default:"127.0.0.1:8080" placeholder:"HOST:PORT" env:"SCRIP_HTTP_ADDR"`
	HTTPSAddr       string        `name:"https-addr" help:"TLS listen address of the public API, in addition to --http-addr." placeholder:"HOST:PORT" env:"SCRIP_HTTPS_ADDR"`
	TLSCert         string        `name:"tls-cert" help:"PEM certificate chain for --https-addr. Reloaded when it changes." placeholder:"FILE" env:"SCRIP_TLS_CERT"`
	TLSKey          string        `name:"tls-key" help:"PEM private key for the corresponding certificate." placeholder:"FILE" env:"SCRIP_TLS_KEY"`
	OpsAddr         string        `name:"ops-addr" help:"Listen address of the ops port: /metrics, /livez, /readyz, /status, pprof and backup. Its token grants full access; keep it private." default:"127.0.0.1:8081" placeholder:"HOST:PORT" env:"SCRIP_OPS_ADDR"`
	OpsCert         string        `name:"ops-cert" help:"PEM certificate that enables TLS on --ops-addr. Reloaded when it changes." placeholder:"FILE" env:"SCRIP_OPS_CERT"`
	OpsKey          string        `name:"ops-key" help:"PEM private key for the corresponding certificate." placeholder:"FILE" env:"SCRIP_OPS_KEY"`
	OpsClientCA     string        `name:"ops-client-ca" help:"PEM CA for ops client certificates (mTLS). Clients without one can access only /livez, /readyz and /metrics. Requires --ops-cert. Reloaded when it changes." placeholder:"FILE" env:"SCRIP_OPS_CLIENT_CA"`
	OpsToken        Secret        `name:"ops-token" help:"Token for --ops-addr, as @FILE; /livez, /readyz and /metrics are exempt. With auto, the token is generated and kept in DATA/credentials.json, where commands find it." default:"auto" placeholder:"auto|@FILE" env:"SCRIP_OPS_TOKEN"`
	Currency        string        `help:"Currency of a new data directory, ISO 4217." default:"USD" env:"SCRIP_CURRENCY"`
	TimeZone        string        `help:"Time zone of a new data directory, such as Europe/Budapest. Defaults to UTC." placeholder:"ZONE" env:"SCRIP_TIME_ZONE"`
	Defaults        string        `help:"Defaults of a new data directory: 2027-01 (if omitted), or voucherify for clients written for Voucherify." placeholder:"2027-01|voucherify" env:"SCRIP_DEFAULTS"`
	CaseSensitive   bool          `help:"Make codes case-sensitive in a new data directory." env:"SCRIP_CASE_SENSITIVE"`
	AppID           string        `name:"app-id" help:"ID of the first API key in a new data directory. Generated if omitted." env:"SCRIP_APP_ID"`
	AppToken        Secret        `name:"app-token" help:"API key token, as @FILE. Prefer SCRIP_APP_TOKEN or the configuration file." placeholder:"@FILE" env:"SCRIP_APP_TOKEN"`
	MemoryBudget    BudgetSize    `help:"Memory limit for records across all shards. With auto, it is derived from machine or container memory, up to 12GiB." default:"auto" env:"SCRIP_MEMORY_BUDGET"`
	DiskLow         ByteSize      `help:"Reject writes while free disk space is below this size." default:"512MiB" env:"SCRIP_DISK_LOW"`
	PurgeInterval   time.Duration `help:"Shortest time between purges of erased customers from logs and snapshots, up to 168h. Each purge rewrites the state three times. Until then, the data stays in those files." default:"10s" env:"SCRIP_PURGE_INTERVAL"`
	PublicURL       string        `name:"public-url" help:"Public base URL, such as https://codes.shop.example. If omitted, QR code and barcode URLs are relative." placeholder:"URL" env:"SCRIP_PUBLIC_URL"`
	Languages       string        `help:"Directory of translation files, such as fr.json. English and German are built in. See scrip language." placeholder:"DIR" env:"SCRIP_LANGUAGES"`
	TrustedProxies  proxyList     `help:"Comma-separated addresses or networks of proxies whose X-Forwarded-For header is trusted to identify the client." placeholder:"CIDR,…" env:"SCRIP_TRUSTED_PROXIES"`
	WebhookNetworks proxyList     `help:"Comma-separated private networks that webhooks may target. Otherwise only public addresses are allowed." placeholder:"CIDR,…" env:"SCRIP_WEBHOOK_NETWORKS"`
	StopAfter       time.Duration `name:"stop-after" help:"How long to keep serving at shutdown after reporting not ready, so that load balancers can react." default:"0s" env:"SCRIP_STOP_AFTER"`
	ShutdownTimeout time.Duration `help:"How long to wait for in-flight requests at shutdown." default:"15s" env:"SCRIP_SHUTDOWN_TIMEOUT"`
	NoIOUring       bool          `name:"no-io-uring" help:"Disable io_uring, which batches network I/O where Linux allows it." env:"SCRIP_NO_IO_URING"`
	LogLevel        string        `help:"Minimum log level (${enum})." enum:"debug,info,warn,error" default:"info" env:"SCRIP_LOG_LEVEL"`
	LogFormat       string        `help:"Log format (${enum}). With auto, text is used on a terminal." enum:"auto,json,text" default:"auto" env:"SCRIP_LOG_FORMAT"`
	NodeID          string        `name:"node-id" help:"Unique name of this node in the cluster. Requires --cluster-addr." placeholder:"NAME" env:"SCRIP_NODE_ID"`
	ClusterAddr     string        `name:"cluster-addr" help:"Listen address for cluster traffic. If omitted, the server runs standalone." placeholder:"HOST:PORT" env:"SCRIP_CLUSTER_ADDR"`
	Advertise       string        `name:"cluster-advertise" help:"Address advertised to other nodes. Defaults to --cluster-addr." placeholder:"HOST:PORT" env:"SCRIP_CLUSTER_ADVERTISE"`
	Join            addressList   `help:"Comma-separated cluster addresses for a new node to join. If no cluster exists, the first node listed bootstraps one. All nodes can use the same list." placeholder:"HOST:PORT,…" env:"SCRIP_JOIN"`
	NoVote          bool          `name:"no-vote" help:"Run as a non-voting node, which serves requests and can start or stop at any time. Requires --join." env:"SCRIP_NO_VOTE"`
	ElectionTimeout time.Duration `name:"election-timeout" help:"How long followers wait for the leader before starting an election. Increase it if machines or the network stall for this long." default:"650ms" env:"SCRIP_ELECTION_TIMEOUT"`
	ClusterCA       string        `name:"cluster-ca" help:"PEM certificate of the CA that signed all node certificates." placeholder:"FILE" env:"SCRIP_CLUSTER_CA"`
	ClusterCert     string        `name:"cluster-cert" help:"PEM certificate of this node. Reloaded when it changes." placeholder:"FILE" env:"SCRIP_CLUSTER_CERT"`
	ClusterKey      string        `name:"cluster-key" help:"PEM private key for the corresponding certificate." placeholder:"FILE" env:"SCRIP_CLUSTER_KEY"`
	ClusterInsecure bool          `name:"cluster-insecure" help:"Allow cluster traffic between machines without TLS. Anyone who can reach --cluster-addr can then read and change all data." env:"SCRIP_CLUSTER_INSECURE"`
	EndRecovery     bool          `help:"Leave recovery mode, so that a restored data directory accepts writes. Use for one start only." env:"SCRIP_END_RECOVERY"`
	AcceptDataLoss  bool          `help:"Start in recovery mode even though the disk has lost acknowledged writes. Use for one start only, if there is no newer backup." env:"SCRIP_ACCEPT_DATA_LOSS"`
	backupSettings
	archiveSettings
	mailSettings
	signInSettings
	Demo bool `help:"Seed a new data directory with three weeks of demo data, and print a curl command that redeems a code." env:"SCRIP_DEMO"`

	// Version is the version of the program. It is not a flag.
	Version string `kong:"-"`
}

// Check validates constraints that kong cannot express.
func (s *Settings) Check() error {
	var errs []error
	if s.Data == "" {
		errs = append(errs, errors.New("--data must name a directory"))
	}
	if s.ShutdownTimeout <= 0 {
		errs = append(errs, errors.New("--shutdown-timeout must be longer than 0"))
	}
	if s.StopAfter < 0 {
		errs = append(errs, errors.New("--stop-after must not be less than 0"))
	}
	if s.DiskLow == 0 {
		errs = append(errs, errors.New("--disk-low must be more than 0"))
	}
	if u, err := url.Parse(s.PublicURL); s.PublicURL != "" && (err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Host == "") {
		errs = append(errs, fmt.Errorf("--public-url %q is not of the form https://host", s.PublicURL))
	}
	if (s.AppID == "") != (s.AppToken == "") {
		errs = append(errs, errors.New("--app-id and --app-token must be set together"))
	}
	if !s.OpsToken.IsAuto() && !s.OpsToken.IsFile() && len(s.OpsToken) < auth.TokenCharsMin {
		errs = append(errs, fmt.Errorf("--ops-token must have at least %d characters", auth.TokenCharsMin))
	}
	if given := s.HTTPSAddr != ""; given != (s.TLSCert != "") || given != (s.TLSKey != "") {
		errs = append(errs, errors.New("--https-addr, --tls-cert and --tls-key must be set together"))
	}
	if given := s.OpsCert != ""; given != (s.OpsKey != "") || !given && s.OpsClientCA != "" {
		errs = append(errs, errors.New("--ops-cert and --ops-key must be set together, and --ops-client-ca requires both"))
	}
	errs = append(errs, s.checkCluster(), s.checkPurgeInterval(), s.checkArchive())
	errs = append(errs, s.backupSettings.check(), s.mailSettings.check(s.PublicURL), s.signInSettings.check(s.PublicURL))
	return Usage(errors.Join(errs...))
}

// checkPurgeInterval keeps an erasure well within the month that the GDPR allows.
func (s *Settings) checkPurgeInterval() error {
	const week = 7 * 24 * time.Hour

	if s.PurgeInterval < 0 || s.PurgeInterval > week {
		return errors.New("--purge-interval must be between 0 and 168h")
	}

	return nil
}

// autoToken makes --ops-token use the credentials file.
const autoToken = "auto"

// Secret is a literal token or @FILE. Literals print as ***.
type Secret string

func (s Secret) String() string {
	switch {
	case s.IsAuto(), s.IsFile():
		return string(s)
	}
	return "***"
}

// IsAuto reports whether s leaves the ops token to the credentials file.
func (s Secret) IsAuto() bool { return s == "" || s == autoToken }

// IsFile reports whether s has the form @FILE.
func (s Secret) IsFile() bool { return strings.HasPrefix(string(s), "@") }

// secretBytesMax bounds a token's file; ours have some fifty characters.
const secretBytesMax = 4096

// Reveal returns the value, reading @FILE if needed. flag is used in errors.
func (s Secret) Reveal(flag string) (string, error) {
	if !s.IsFile() {
		return string(s), nil
	}
	path := string(s[1:])
	text, err := ReadBounded(path, secretBytesMax)
	if err != nil {
		return "", fmt.Errorf("--%s: %w", flag, err)
	}
	token := strings.TrimSpace(string(text))
	if token == "" {
		return "", fmt.Errorf("--%s: %s is empty", flag, path)
	}
	return token, nil
}
