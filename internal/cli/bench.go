package cli

import (
	"cmp"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/bench"
	"github.com/scrip-engine/scrip/internal/server"
)

// benchCmd benchmarks a server and audits its responses.
type benchCmd struct {
	Scenario string `arg:"" optional:"" help:"Scenario to run; see the list above." default:"orders"`

	rehearsalFlags

	Target   string        `help:"Benchmark target: spawn (this binary with a temporary data directory), engine (in process, without HTTP), bare (a no-op handler), or an http:// server URL." default:"spawn" placeholder:"TARGET"`
	AppID    string        `name:"app-id" help:"API key ID for a server URL. Defaults to the key in DATA/credentials.json." env:"SCRIP_APP_ID"`
	AppToken server.Secret `name:"app-token" help:"API key token, as @FILE. Prefer SCRIP_APP_TOKEN or the configuration file." placeholder:"@FILE" env:"SCRIP_APP_TOKEN"`
	Data     string        `help:"Data directory of the target server, used for credentials and to measure its disk." placeholder:"DIR" env:"SCRIP_DATA"`
	Dir      string        `help:"Parent of temporary data directories. Defaults to the system's temporary directory." placeholder:"DIR" type:"path"`

	WritesToThisServer bool   `help:"Allow writes to --target. Every scenario creates campaigns and codes, and leaves redemptions that cannot be deleted."`
	Delete             string `help:"Instead of running, delete the data that the named benchmark left on --target, except redemptions." placeholder:"NAME"`

	Apart bool `help:"Pin the spawned server and the load generator to separate halves of the CPUs (Linux)."`

	Connections *int          `short:"c" help:"Number of connections, or of in-process callers. Defaults to 64, or 256 in a rehearsal." placeholder:"N"`
	Threads     int           `help:"Number of load generator threads." default:"1"`
	Rate        float64       `help:"Requests per second (open loop), or visits for shop. With 0, each connection sends a request as soon as it gets a response."`
	Arrivals    string        `help:"Arrival distribution: poisson, constant or burst." enum:"poisson,constant,burst" default:"poisson"`
	Burst       int           `help:"Requests per burst, with --arrivals=burst." default:"100"`
	Duration    time.Duration `short:"d" help:"Measured duration of each run." default:"10s"`
	WarmUp      time.Duration `help:"Unmeasured warm-up before each run." default:"2s"`
	Runs        *int          `help:"Number of runs. Defaults to 3; a rehearsal has one." placeholder:"N"`
	Requests    int64         `help:"Stop a run after this many requests, or visits for shop, including those of the warm-up."`
	Wait        time.Duration `help:"Response timeout." default:"10s"`

	Codes      uint64             `help:"Total codes across all runs (per run for flash-sale). 0 uses the scenario's default. A rehearsal generates that many if its campaign has none."`
	Limit      int64              `help:"Redemption limit of the flash-sale code." default:"10000"`
	Units      int64              `help:"Make --limit count units in flash-sale, at most N per customer." placeholder:"N"`
	Crowd      int64              `help:"Customers per available use in flash-sale." default:"10"`
	People     int64              `help:"Total customers in a rehearsal (10000 by default), or in flash-sale instead of --crowd." placeholder:"N"`
	Within     time.Duration      `help:"Period over which those customers arrive. Defaults to a minute in a rehearsal and three seconds in flash-sale, or is derived from --rate." placeholder:"TIME"`
	Reserve    time.Duration      `help:"How long a quote reserves, up to 15m. A rehearsal defaults to the campaign's time; without it, flash-sale redeems with no quote." placeholder:"TIME"`
	Abandon    *float64           `help:"Share of the customers with a reservation who leave without paying. Defaults to 0.3 in a rehearsal, and otherwise 0." placeholder:"FRACTION"`
	Times      float64            `help:"Multiple of the peak load that overload sends." default:"3"`
	Impatient  bool               `help:"Make overload retry immediately instead of backing off."`
	Zipf       float64            `help:"Zipf exponent for code popularity, above 1. 0 is uniform."`
	Customers  uint64             `help:"Number of customers to cycle through. With 0, shop uses new customers, orders uses new customers or those of --orders, and most other scenarios send none."`
	Orders     string             `help:"Replay the amounts and line items of an order export, in any format that history import accepts." placeholder:"FILE" type:"path"`
	Map        []string           `help:"Map the columns of --orders as in a backtest: COLUMN=FIELD, COLUMN[VALUE]=MEANING or @SETTING=VALUE. Repeatable." placeholder:"NAME=MEANING" sep:"none"`
	Promotions int                `help:"Number of automatic promotions in shop, up to 10000." default:"1000"`
	Retailer   bool               `help:"Run shop on the reference retailer, with a stored catalog, weekly promotions and permanent offers instead of --promotions."`
	Scale      float64            `help:"Size of --retailer, from 0.002 to 1 (100000 products). 0 uses 0.18." placeholder:"FRACTION"`
	Weeks      int                `help:"Weeks of ended promotions and paid orders that --retailer creates first, up to 156." placeholder:"N"`
	BatchSize  uint64             `help:"Redemptions per batch." default:"100"`
	Balance    int64              `help:"Gift card balance in minor units. 0 uses the scenario's default." default:"0"`
	Share      map[string]float64 `help:"Operation weights for mixed: redeem, validate, rollback, list-first. For overload, batch=1 sends batches." placeholder:"KIND=SHARE"`
	Full       bool               `help:"Request full responses instead of minimal ones. Always on for orders and shop."`

	Production  bool     `help:"Run shop on the retailer with the two-call checkout, line metadata, loyalty points and a webhook. Fails if points or events fall behind."`
	Sink        []string `help:"URL of a queue or PostgreSQL database that --production sends its events or tables to. Repeatable." placeholder:"URL" sep:"none"`
	WebhookAddr string   `help:"Address on which --production receives webhooks. Defaults to any loopback port." placeholder:"HOST:PORT"`

	FailIf   []string `name:"fail-if" help:"Fail on a condition such as p99>50ms, redeem.p99.9>=0.2s, rate<20000 or unknown>0; for overload also kept<0.9, accepted-p99>50ms or recovered<0.95. Percentiles and rates are medians across runs; counts are sums." placeholder:"CONDITION" sep:";"`
	HTML     string   `name:"html" help:"Also write the report as one HTML page. Defaults to rehearsal.html in a rehearsal." placeholder:"FILE" type:"path"`
	Seed     uint64   `help:"Random seed. 0 picks one." default:"0"`
	Portable bool     `help:"Use the portable driver (one goroutine per connection) instead of epoll." hidden:""`
}

// Help returns the detailed help.
func (c *benchCmd) Help() string {
	var b strings.Builder
	b.WriteString("To rehearse your own sale on a temporary copy of a backup, which contacts no webhook, mail server, queue or peer:\n\n" +
		"  scrip bench rehearse --from BACKUP --campaign NAME --people 200000 --within 5m\n\n")
	b.WriteString("The other scenarios create their own offers. After each run, an audit retries every unknown outcome, lists all redemptions, and fails the run if any is missing, duplicated or over " +
		"a limit.\n\nEvery scenario writes to its target; gift-cards issues millions of dollars. The default target is a temporary server. An " +
		"existing server requires --writes-to-this-server; afterwards, bench reports the data it left and how to delete it.\n\nScenarios:\n")
	for _, name := range bench.Scenarios() {
		fmt.Fprintf(&b, "  %-11s %s\n", name, bench.About(name))
	}
	return b.String()
}

func (c *benchCmd) Run(a *app) (err error) {
	conditions, err := bench.ParseConditions(c.FailIf)
	if err != nil {
		return usage(fmt.Errorf("--fail-if: %w", err))
	}
	config, err := c.config(a)
	if err != nil {
		return usage(err)
	}
	if c.Delete != "" {
		return c.delete(a)
	}
	if err := checkWritable(c.HTML); err != nil {
		return fmt.Errorf("--html: %w", err)
	}

	defer a.surviveHangup()()

	target, closeTarget, err := c.target(a, config)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, closeTarget()) }()
	config.Target = *target
	stop := a.watchBench(config)
	report, err := bench.Run(a.ctx, config)
	stop()
	left := c.leftover(a, target)
	if err == nil {
		report.Judge(conditions)
		report.Left = left
		err = c.writeReport(a, report)
		if a.json {
			return err
		}
	}
	return errors.Join(err, c.offerCleanup(a, target, left))
}

// config builds the configuration, except for the target.
func (c *benchCmd) config(a *app) (*bench.Config, error) {
	arrivals, err := bench.ParseArrivals(c.Arrivals)
	if err != nil {
		return nil, err
	}
	shares, err := bench.ParseShares(c.Share)
	if err != nil {
		return nil, fmt.Errorf("--share: %w", err)
	}
	if !slices.Contains(bench.Scenarios(), c.Scenario) {
		return nil, fmt.Errorf("unknown scenario %q; choose from %s", c.Scenario, strings.Join(bench.Scenarios(), ", "))
	}
	if err := c.checkRehearsal(); err != nil {
		return nil, err
	}

	connections, runs, abandon := 64, 3, 0.0
	if c.isRehearsal() {
		connections, runs, abandon = rehearsalConnections, 1, rehearsalAbandon
		c.HTML = cmp.Or(c.HTML, rehearsalPage)
	}

	connections, runs, abandon = *cmp.Or(c.Connections, &connections), *cmp.Or(c.Runs, &runs), *cmp.Or(c.Abandon, &abandon)

	if c.Seed == 0 {
		c.Seed = rand.Uint64() >> 1
	}
	config := &bench.Config{
		Scenario: c.Scenario, Runs: runs, Codes: c.Codes, Limit: c.Limit, Units: c.Units, Crowd: c.Crowd, People: c.People, Within: c.Within, Times: c.Times, Impatient: c.Impatient, Zipf: c.Zipf, Customers: c.Customers,
		BatchSize: c.BatchSize, Balance: c.Balance, Shares: shares, Full: c.Full, Portable: c.Portable, Seed: c.Seed, Version: a.version,
		Load: bench.Load{
			Connections: connections, Threads: min(c.Threads, max(1, connections)), Rate: c.Rate, Arrivals: arrivals, BurstSize: c.Burst,
			Requests: c.Requests, WarmUp: c.WarmUp, Duration: c.Duration, Timeout: c.Wait, Grace: c.Wait,
		},
		OrdersFile: c.Orders, OrdersMap: c.Map, Promotions: c.Promotions, Say: a.notef,
		Retailer: c.Retailer, Scale: c.Scale, Weeks: c.Weeks,
		Production: c.Production, Sinks: c.Sink, WebhookAddr: c.WebhookAddr, Reserve: c.Reserve, Abandon: abandon,
	}

	if c.describesShop() { // report invalid carts before starting a server
		_, err := bench.Planned(config)
		return config, err
	}
	return config, config.Load.Check()
}

// describesShop reports whether any flag selects carts or a checkout.
func (c *benchCmd) describesShop() bool {
	hasCarts := c.Orders != "" || len(c.Map) > 0 || c.Scenario == "shop"
	hasRetailer := c.Retailer || c.Scale != 0 || c.Weeks != 0
	hasProduction := c.Production || len(c.Sink) > 0 || c.WebhookAddr != ""
	hasReservations := c.Reserve != 0 || c.Abandon != nil

	return c.isRehearsal() || hasCarts || hasRetailer || hasProduction || hasReservations
}

// writeReport writes the report in each requested format, even for a failed run.
func (c *benchCmd) writeReport(a *app, r *bench.Report) error {
	if c.HTML != "" {
		var page strings.Builder
		if err := bench.WriteHTML(&page, r); err != nil {
			return fmt.Errorf("--html: %w", err)
		}
		if err := os.WriteFile(c.HTML, []byte(page.String()), 0o644); err != nil {
			return fmt.Errorf("--html: %w", err)
		}
	}
	var err error
	if a.json {
		err = a.printJSON(r, "  ")
	} else {
		err = bench.WriteTable(a.out, r)
	}
	if c.isRehearsal() && !a.json {
		a.notef("The report and its charts are in %s", c.HTML)
	}
	if err == nil && len(r.Failures) > 0 {
		err = fmt.Errorf("benchmark failed: %s", strings.Join(r.Failures, "; "))
	}
	return err
}
