package bench

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/workload/rehearsal"
	"github.com/scrip-engine/scrip/internal/workload/shopload"
)

// Target is the system under test.
type Target struct {
	// Name is spawn, engine, bare or an address.
	Name string `json:"name"`
	// Address is host:port; empty in process.
	Address string      `json:"address,omitempty"`
	Key     Credentials `json:"-"`
	// Admin sets up and audits; nil for a target that redeems nothing.
	Admin Admin `json:"-"`
	// Engine is called in process if Address is empty. It must be standalone.
	Engine *engine.Engine `json:"-"`
	// Durability describes the guarantee behind a successful response.
	Durability string `json:"durability"`
	Version    string `json:"version,omitempty"`
	// Metrics may be nil.
	Metrics MetricsReader `json:"-"`
	// Dir is the data directory, if known. It is used to measure fdatasync latency.
	Dir string `json:"dir,omitempty"`
}

// MetricsReader returns the highest value of each of a server's metrics, by name.
type MetricsReader func(ctx context.Context) (map[string]float64, error)

func (t *Target) newClient() (*client.Client, error) {
	return client.New(t.clientConfig())
}

func (t *Target) clientConfig() client.Config {
	return client.Config{URL: "http://" + t.Address, AppID: t.Key.AppID, AppToken: t.Key.AppToken, UserAgent: "scrip-bench"}
}

// Config configures a benchmark.
type Config struct {
	Scenario string
	Target   Target
	Load     Load
	// Sale is the subject of a rehearsal, and open on the target.
	Sale *rehearsal.Sale
	// Runs is the number of repetitions.
	Runs int
	// Codes is the total across runs; 0 selects the scenario's default.
	Codes uint64
	// Limit is the redemption limit of the flash sale code.
	Limit int64
	// Units, if positive, makes Limit count units, of which each customer gets at most this many.
	Units int64
	// Crowd is the number of customers per available redemption.
	Crowd int64
	// People and Within are a flash sale's customer count and arrival window. Zero selects the
	// defaults.
	People int64
	Within time.Duration
	// Reserve, if positive, makes flash sale customers reserve for this long before they redeem.
	Reserve time.Duration
	// Abandon is the share of those customers who leave without redeeming or releasing.
	Abandon float64
	// Zipf is the skew exponent for code popularity; 0 is uniform.
	Zipf float64
	// Customers is the number of customer IDs to cycle through; 0 omits the customer.
	Customers uint64
	// OrdersFile is the path of an order export that the orders and shop scenarios replay.
	OrdersFile string
	// OrdersMap holds mapping entries for OrdersFile, such as COLUMN=FIELD.
	OrdersMap []string
	// Promotions is the number of automatic promotions in the shop scenario.
	Promotions int
	// Retailer makes the shop scenario use the reference retailer, and ignore Promotions.
	Retailer bool
	// Production implies Retailer. It adds the two-call checkout, line metadata, loyalty points and a
	// webhook, and requires a project without campaigns and orders.
	Production bool
	// WebhookAddr is where the production shop receives webhooks. The default is any loopback port.
	WebhookAddr string
	// Sinks are the URLs, with any credentials, of the production shop's queues and databases.
	Sinks []string
	// Scale is the retailer's fraction of its full size; 0 selects 0.18.
	Scale float64
	// Weeks is the length of the retailer's history.
	Weeks int
	// BatchSize is the number of redemptions in a batch.
	BatchSize uint64
	// Balance of every gift card.
	Balance int64
	// Times is the overload rate as a multiple of peak throughput.
	Times float64
	// Impatient makes overload clients ignore Retry-After.
	Impatient bool
	// Shares are the mixed scenario's weights by request kind.
	Shares [kinds]float64
	// Full requests full responses.
	Full bool
	// Portable selects the goroutine-per-connection driver.
	Portable bool
	Seed     uint64
	// Version of the generator.
	Version string
	// Live and Say report progress. Both may be nil.
	Live *Live
	Say  func(format string, args ...any)
}

func (c *Config) check() error {
	var errs []error
	errs = append(errs, c.Load.Check())
	if c.Runs < 1 || c.Runs > RunsMax {
		errs = append(errs, fmt.Errorf("runs: %d is not between 1 and %d", c.Runs, RunsMax))
	}
	if c.Scenario == Rehearse && c.Runs != 1 {
		errs = append(errs, errors.New("runs: a rehearsal uses up its sale, so it has only one"))
	}
	if c.Codes > CodesMax {
		errs = append(errs, fmt.Errorf("codes: %d exceeds the maximum of %d", c.Codes, CodesMax))
	}
	errs = append(errs, c.checkCarts(), c.checkRetailer(), c.checkReservations())
	if c.Units < 0 || c.Units > 0 && (c.Scenario != "flash-sale" || c.Codes > 1 || c.Units > c.Limit) {
		errs = append(errs, errors.New("units: must be from 1 to the limit, in a flash-sale with one code"))
	}
	if c.Zipf != 0 && c.Zipf <= 1 {
		errs = append(errs, errors.New("zipf: the exponent must be above 1"))
	}
	if c.Target.Address == "" && c.Target.Engine == nil {
		errs = append(errs, errors.New("target: neither an address nor an engine"))
	}
	return errors.Join(errs...)
}

func (c *Config) usesRetailer() bool { return c.Retailer || c.Production }

func (c *Config) checkRetailer() error {
	switch {
	case !c.Production && (c.WebhookAddr != "" || len(c.Sinks) > 0):
		return errors.New("webhook address and sinks: require the production shop")
	case !c.usesRetailer() && (c.Scale != 0 || c.Weeks != 0):
		return errors.New("scale and weeks: require the retailer")
	case c.usesRetailer() && c.Scenario != scenarioShop:
		return errors.New("retailer: requires the shop scenario")
	case c.usesRetailer() && (c.OrdersFile != "" || c.Customers > 0):
		return errors.New("retailer: has its own carts and customers; omit the orders file and the number of customers")
	}

	return nil
}

func (c *Config) checkCarts() error {
	replays := c.Scenario == scenarioOrders || c.Scenario == scenarioShop || c.Scenario == Rehearse

	switch {
	case c.OrdersFile != "" && !replays:
		return fmt.Errorf("orders file: %s cannot replay one; use the rehearse, shop or orders scenario", c.Scenario)
	case c.OrdersFile == "" && len(c.OrdersMap) > 0:
		return errors.New("map: requires an orders file")
	case c.Promotions < 0 || c.Promotions > shopload.PromotionsMax:
		return fmt.Errorf("promotions: %d is not between 0 and %d", c.Promotions, shopload.PromotionsMax)
	}

	return nil
}
