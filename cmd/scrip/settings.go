package main

import (
	"errors"
	"fmt"
	"net/url"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/engine"
)

// serverSettings are the settings of serve, and of init and config show, which
// work with the same. Each is a flag, a SCRIP_ variable and a key of the
// configuration file with one name.
type serverSettings struct {
	Data            string        `help:"Data directory. One process at a time." default:"./data" placeholder:"DIR" env:"SCRIP_DATA"`
	HTTPAddr        string        `name:"http-addr" help:"Address of the public API." default:"127.0.0.1:8080" placeholder:"HOST:PORT" env:"SCRIP_HTTP_ADDR"`
	HTTPSAddr       string        `name:"https-addr" help:"Address of the public API with TLS, beside --http-addr." placeholder:"HOST:PORT" env:"SCRIP_HTTPS_ADDR"`
	TLSCert         string        `name:"tls-cert" help:"Certificate for --https-addr with those between it and its authority, PEM. It is read again when it changes." placeholder:"FILE" env:"SCRIP_TLS_CERT"`
	TLSKey          string        `name:"tls-key" help:"Its key, PEM." placeholder:"FILE" env:"SCRIP_TLS_KEY"`
	OpsAddr         string        `name:"ops-addr" help:"Address for operators: /metrics, /livez, /readyz, /status, pprof, backup. Without --ops-token it asks nobody who she is; keep it private." default:"127.0.0.1:8081" placeholder:"HOST:PORT" env:"SCRIP_OPS_ADDR"`
	OpsCert         string        `name:"ops-cert" help:"Certificate of --ops-addr, PEM: it speaks TLS then. It is read again when it changes." placeholder:"FILE" env:"SCRIP_OPS_CERT"`
	OpsKey          string        `name:"ops-key" help:"Its key, PEM." placeholder:"FILE" env:"SCRIP_OPS_KEY"`
	OpsClientCA     string        `name:"ops-client-ca" help:"Authority of operators, PEM: who shows no certificate of it gets /livez, /readyz and /metrics alone. With --ops-cert; it is read again when it changes." placeholder:"FILE" env:"SCRIP_OPS_CLIENT_CA"`
	OpsToken        secret        `name:"ops-token" help:"Token that --ops-addr asks for, but for /livez, /readyz and /metrics, as @FILE. With auto a new data directory gets one, which commands find there." placeholder:"auto|@FILE" env:"SCRIP_OPS_TOKEN"`
	Shards          int           `help:"Only for a data directory that v1.0 or v1.1 made with several shards: their number, or 0. New ones need no number." default:"0" env:"SCRIP_SHARDS"`
	Currency        string        `help:"Currency of a new data directory, ISO 4217." default:"USD" env:"SCRIP_CURRENCY"`
	TimeZone        string        `help:"Time zone of a new data directory, by whose clocks days begin and end, as Europe/Budapest; UTC without it." placeholder:"ZONE" env:"SCRIP_TIME_ZONE"`
	Defaults        string        `help:"Whose defaults hold in a new data directory: scrip, or voucherify for programs that were written for Voucherify; scrip without it." placeholder:"scrip|voucherify" env:"SCRIP_DEFAULTS"`
	CaseSensitive   bool          `help:"Let codes of a new data directory differ by case alone." env:"SCRIP_CASE_SENSITIVE"`
	AppID           string        `name:"app-id" help:"Id of the first server key of a new data directory; drawn if empty." env:"SCRIP_APP_ID"`
	AppToken        secret        `name:"app-token" help:"Its token, as @FILE; better SCRIP_APP_TOKEN or the configuration file." placeholder:"@FILE" env:"SCRIP_APP_TOKEN"`
	MemoryBudget    budgetSize    `help:"Bound of the records in memory, all shards together; auto follows the memory of the machine or the container, up to 12GiB." default:"auto" env:"SCRIP_MEMORY_BUDGET"`
	DiskLow         byteSize      `help:"Refuse changes while less than this is free on the disk." default:"512MiB" env:"SCRIP_DISK_LOW"`
	PublicURL       string        `name:"public-url" help:"Address under which browsers reach the API, such as https://codes.shop.example. It begins the addresses of QR codes and barcodes; without it they begin with their path." placeholder:"URL" env:"SCRIP_PUBLIC_URL"`
	Languages       string        `help:"Folder with a file for each language beside English and German, such as fr.json: see scrip language." placeholder:"DIR" env:"SCRIP_LANGUAGES"`
	TrustedProxies  proxyList     `help:"Addresses or networks of proxies whose X-Forwarded-For is believed, with commas. It says to public keys from which network a shopper comes." placeholder:"CIDR,…" env:"SCRIP_TRUSTED_PROXIES"`
	WebhookNetworks proxyList     `help:"Networks of your own that webhooks may send events to, with commas. Others get none, but for public addresses." placeholder:"CIDR,…" env:"SCRIP_WEBHOOK_NETWORKS"`
	StopAfter       time.Duration `name:"stop-after" help:"How long a stopping server goes on as usual after it has said that it is not ready. Load balancers need some seconds to notice." default:"0s" env:"SCRIP_STOP_AFTER"`
	ShutdownTimeout time.Duration `help:"How long requests under way may take to end at a stop." default:"15s" env:"SCRIP_SHUTDOWN_TIMEOUT"`
	NoIOUring       bool          `name:"no-io-uring" help:"Read and answer requests one by one; by default io_uring is used for many at once, where Linux permits it." env:"SCRIP_NO_IO_URING"`
	LogLevel        string        `help:"Log this and what is worse (${enum})." enum:"debug,info,warn,error" default:"info" env:"SCRIP_LOG_LEVEL"`
	LogFormat       string        `help:"Format of the log (${enum}); auto is text on a terminal." enum:"auto,json,text" default:"auto" env:"SCRIP_LOG_FORMAT"`
	NodeID          string        `name:"node-id" help:"Name of this node in its cluster. With --cluster-addr." placeholder:"NAME" env:"SCRIP_NODE_ID"`
	ClusterAddr     string        `name:"cluster-addr" help:"Address for the other nodes of a cluster; without it the server is alone." placeholder:"HOST:PORT" env:"SCRIP_CLUSTER_ADDR"`
	Advertise       string        `name:"cluster-advertise" help:"Address that other nodes are told; by default --cluster-addr." placeholder:"HOST:PORT" env:"SCRIP_CLUSTER_ADVERTISE"`
	Join            addressList   `help:"Cluster addresses of other nodes, with commas: a new data directory joins the cluster that it finds there. While there is none, the first of the list begins one. The list may have this node, and may be the same on all." placeholder:"HOST:PORT,…" env:"SCRIP_JOIN"`
	NoVote          bool          `name:"no-vote" help:"Take requests as the others do, and have no vote: so the node may come and go at any time. With --join." env:"SCRIP_NO_VOTE"`
	ElectionTimeout time.Duration `name:"election-timeout" help:"How long the leader of a cluster may be silent before the others elect a new one. Give more where machines or the network stall for so long." default:"650ms" env:"SCRIP_ELECTION_TIMEOUT"`
	ClusterCA       string        `name:"cluster-ca" help:"Authority that has signed the certificates of all nodes, PEM." placeholder:"FILE" env:"SCRIP_CLUSTER_CA"`
	ClusterCert     string        `name:"cluster-cert" help:"Certificate of this node, PEM. It is read again when it changes." placeholder:"FILE" env:"SCRIP_CLUSTER_CERT"`
	ClusterKey      string        `name:"cluster-key" help:"Its key, PEM." placeholder:"FILE" env:"SCRIP_CLUSTER_KEY"`
	ClusterInsecure bool          `name:"cluster-insecure" help:"Talk to nodes on other machines without certificates: whoever reaches --cluster-addr can then read and change everything." env:"SCRIP_CLUSTER_INSECURE"`
	EndRecovery     bool          `help:"Let a restored data directory serve changes from now on. For one start." env:"SCRIP_END_RECOVERY"`
	AcceptDataLoss  bool          `help:"Start although the disk has lost acknowledged changes, without these and in recovery. For one start, where no backup is better." env:"SCRIP_ACCEPT_DATA_LOSS"`
	backupSettings
	mailSettings
	signInSettings
	Demo bool `help:"Begin a new data directory with the first three weeks of a made-up shop, and print a curl line that redeems one of its codes." env:"SCRIP_DEMO"`
}

// check finds what kong's types cannot.
func (s *serverSettings) check() error {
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
		errs = append(errs, errors.New("--app-id and --app-token come together"))
	}
	if s.OpsToken != "" && s.OpsToken != autoToken && !s.OpsToken.isFile() && len(s.OpsToken) < engine.TokenCharsMin {
		errs = append(errs, fmt.Errorf("--ops-token must have at least %d characters", engine.TokenCharsMin))
	}
	if given := s.HTTPSAddr != ""; given != (s.TLSCert != "") || given != (s.TLSKey != "") {
		errs = append(errs, errors.New("--https-addr, --tls-cert and --tls-key come together"))
	}
	if given := s.OpsCert != ""; given != (s.OpsKey != "") || !given && s.OpsClientCA != "" {
		errs = append(errs, errors.New("--ops-cert and --ops-key come together, and --ops-client-ca needs them"))
	}
	errs = append(errs, s.checkCluster())
	errs = append(errs, s.backupSettings.check(), s.mailSettings.check(s.PublicURL), s.signInSettings.check(s.PublicURL))
	return usage(errors.Join(errs...))
}

// connection says how a verb reaches a server.
type connection struct {
	Server   string        `help:"Address of the server, or of several nodes of a cluster with commas; without it, the one in DATA/credentials.json, else http://127.0.0.1:8080." placeholder:"URL" env:"SCRIP_SERVER"`
	AppID    string        `name:"app-id" help:"Server key; without it, DATA/credentials.json is read." env:"SCRIP_APP_ID"`
	AppToken secret        `name:"app-token" help:"Its token, as @FILE; better SCRIP_APP_TOKEN or the configuration file." placeholder:"@FILE" env:"SCRIP_APP_TOKEN"`
	Data     string        `help:"Data directory of the server, for its credentials." default:"./data" placeholder:"DIR" env:"SCRIP_DATA"`
	Timeout  time.Duration `help:"How long to try at most, with all retries. Written out, a server that is away is tried for so long, and it also ends the wait for a job, which goes on at the server." default:"30s" env:"SCRIP_TIMEOUT"`
}

// autoToken as --ops-token stands for the one in the credentials file.
const autoToken = "auto"

// opsConnection says how a verb reaches a server's ops address.
type opsConnection struct {
	Ops  string `help:"Ops address of the server; without it, the one in DATA/credentials.json, else http://127.0.0.1:8081." placeholder:"URL" env:"SCRIP_OPS"`
	Data string `help:"Data directory of the server, for that address." default:"./data" placeholder:"DIR" env:"SCRIP_DATA"`

	opsProof
}

// opsProof is what a verb shows at the ops address.
type opsProof struct {
	OpsToken      secret `name:"ops-token" help:"Token of that address, as @FILE, if it asks for one; without it, the one in DATA/credentials.json." placeholder:"@FILE" env:"SCRIP_OPS_TOKEN"`
	OpsClientCert string `name:"ops-client-cert" help:"Your certificate for that address, PEM, if it asks for one." placeholder:"FILE" env:"SCRIP_OPS_CLIENT_CERT"`
	OpsClientKey  string `name:"ops-client-key" help:"Its key, PEM." placeholder:"FILE" env:"SCRIP_OPS_CLIENT_KEY"`
}

// secret is a token, or @ and the name of a file that has it. It prints as ***.
type secret string

func (s secret) String() string {
	switch {
	case s == "", s.isFile():
		return string(s)
	}
	return "***"
}

func (s secret) isFile() bool { return strings.HasPrefix(string(s), "@") }

// secretBytesMax bounds a token's file; ours have some fifty characters.
const secretBytesMax = 4096

// reveal reads the file, if it is one. flag is the setting's name.
func (s secret) reveal(flag string) (string, error) {
	if !s.isFile() {
		return string(s), nil
	}
	path := string(s[1:])
	text, err := readBounded(path, secretBytesMax)
	if err != nil {
		return "", fmt.Errorf("--%s: %w", flag, err)
	}
	token := strings.TrimSpace(string(text))
	if token == "" {
		return "", fmt.Errorf("--%s: %s is empty", flag, path)
	}
	return token, nil
}

// byteSize is a number of bytes, written as 512MiB, 12GiB or 1000000.
type byteSize uint64

// sizeUnits in the order in which a size is printed.
var sizeUnits = [...]struct {
	name  string
	bytes uint64
}{{"TiB", 1 << 40}, {"GiB", 1 << 30}, {"MiB", 1 << 20}, {"KiB", 1 << 10}, {"B", 1}}

// UnmarshalText reads a size. Decimal units are not accepted: a reader could not
// tell which kind was meant.
func (b *byteSize) UnmarshalText(text []byte) error {
	number, factor := string(text), uint64(1)
	for _, u := range sizeUnits {
		if n, ok := strings.CutSuffix(number, u.name); ok {
			number, factor = strings.TrimSpace(n), u.bytes
			break
		}
	}
	n, err := strconv.ParseUint(number, 10, 63)
	if err != nil || n > (1<<63-1)/factor {
		return fmt.Errorf("%q is not a size such as 512MiB", text)
	}
	*b = byteSize(n * factor)
	return nil
}

// budgetSize is a size, or auto, which is the zero value.
type budgetSize byteSize

// budgetLeast has room for an empty data directory and some codes.
const budgetLeast = 1 << 20

// UnmarshalText reads a size that is enough for an empty data directory, or auto.
func (b *budgetSize) UnmarshalText(text []byte) error {
	if string(text) == "auto" {
		*b = 0
		return nil
	}
	if err := (*byteSize)(b).UnmarshalText(text); err != nil {
		return fmt.Errorf("%w, or auto", err)
	}
	if *b < budgetLeast {
		return fmt.Errorf("--memory-budget is %d bytes, and must be %s or more, or auto: a size has a unit, such as 4GiB", uint64(*b), byteSize(budgetLeast))
	}
	return nil
}

func (b budgetSize) String() string {
	if b == 0 {
		return "auto"
	}
	return byteSize(b).String()
}

// String prints the size in the largest unit that divides it.
func (b byteSize) String() string {
	for _, u := range sizeUnits {
		if b != 0 && uint64(b)%u.bytes == 0 {
			return strconv.FormatUint(uint64(b)/u.bytes, 10) + u.name
		}
	}
	return "0"
}

// readBounded reads a small file whole, and refuses a larger one.
func readBounded(path string, bytesMax int64) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	text, err := readAllBounded(f, bytesMax)
	if err = errors.Join(err, f.Close()); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return text, nil
}
