package cli

import (
	"errors"
	"fmt"
	"time"

	"github.com/scrip-engine/scrip/bench"
	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/server"
)

type capacityCmd struct {
	Rate      *float64      `help:"Sustained redemptions per second." placeholder:"R"`
	People    int64         `help:"Customers in one sale, instead of --rate. Assumes that each has a profile and that every code is redeemed." placeholder:"N"`
	Within    time.Duration `help:"Period over which the customers arrive." placeholder:"TIME" default:"5m"`
	Codes     int64         `help:"Single-use campaign codes that are live at once." required:"" placeholder:"N"`
	Cards     int64         `help:"Gift cards, and codes with their own limit, dates or owner." placeholder:"N"`
	Customers int64         `help:"Customers with a profile." placeholder:"N"`
	Limits    int64         `help:"Limit counters in use, per customer, device, day, week or month." placeholder:"N"`
	Sessions  int64         `help:"Concurrent reservations." placeholder:"N"`
	Lines     float64       `help:"Average line items per order." placeholder:"N"`
	LineBytes uint16        `help:"JSON size of a line item: about ${default} bytes with an ID, quantity and price, or 380 with names and metadata." default:"80" placeholder:"N"`
	Hours     float64       `help:"Hours of redemptions to retain in memory, at least ${default}." default:"24" placeholder:"H"`
	Days      float64       `help:"Days of history to retain on disk." default:"365" placeholder:"D"`

	RetiredCodes int64 `help:"Codes that have expired, been used up or been deleted after --days." placeholder:"N"`

	AssignedCodes        int64 `help:"Those of --codes that are assigned to a customer." placeholder:"N"`
	RetiredAssignedCodes int64 `help:"Those of --retired-codes that were assigned to a customer." placeholder:"N"`
	Members              int64 `help:"Those of --customers who have a loyalty card. Do not count these cards in --cards." placeholder:"N"`

	Products           int64   `help:"Products and SKUs." placeholder:"N"`
	LivePromotions     int64   `help:"Running and scheduled promotions, including the rows of price lists." placeholder:"N"`
	EndedPromotions    int64   `help:"Promotions that have ended or been deleted after --days." placeholder:"N"`
	MatchingPromotions float64 `help:"Average automatic promotions that match a checkout, whether or not they win. With these, --rate counts checkouts." placeholder:"N"`
	PriceListRows      int64   `help:"Rows of the largest price list that you upload." placeholder:"N"`

	CopyRate    server.ByteSize `help:"Bytes per second that a joining node receives, as set by scrip cluster copy-rate. Default: 64MiB." placeholder:"SIZE"`
	RestoreRate server.ByteSize `help:"Bytes per second that a restore reads from its backup. Default: 100MiB, for a link of 1 Gbit/s." placeholder:"SIZE"`
}

// Run estimates memory, disk and recovery times offline.
func (c *capacityCmd) Run(a *app) error {
	if c.hasNegative() || c.Hours < 24 {
		return usage(errors.New("values must not be negative, and --hours must be at least 24, the retention of idempotency keys"))
	}
	if (c.People > 0) == (c.Rate != nil) {
		return usage(errors.New("set --rate R for a steady load, or --people N for one sale"))
	}
	if c.Rate == nil {
		c.modelSale()
	}
	if err := c.checkSubsets(); err != nil {
		return usage(err)
	}
	c.LivePromotions = max(c.LivePromotions, c.PriceListRows)
	need := engine.Capacity(engine.CapacityQuestion{Rate: *c.Rate, Codes: c.Codes, Cards: c.Cards, Customers: c.Customers,
		Limits: c.Limits, Sessions: c.Sessions, Hours: c.Hours, Days: c.Days, Lines: c.Lines, LineBytes: int(c.LineBytes),
		Products: c.Products, LivePromotions: c.LivePromotions, EndedPromotions: c.EndedPromotions, MatchingPromotions: c.MatchingPromotions,
		PriceListRows: c.PriceListRows, RetiredCodes: c.RetiredCodes,
		AssignedCodes: c.AssignedCodes, RetiredAssignedCodes: c.RetiredAssignedCodes, Members: c.Members,
		CopyRate: int64(c.CopyRate), RestoreRate: int64(c.RestoreRate)})
	need.Budget = max(need.Budget, server.BudgetMin)
	need.MinBudget = max(need.MinBudget, server.BudgetMin)
	defer c.suggestBenchmark(a)
	defer c.warnOfLimits(a)
	return a.show(need, func(t *table) {
		t.field("Codes", formatEstimate(need.Codes))
		t.field("Customers", formatEstimate(need.Customers))
		t.field("Limits and reservations", formatEstimate(need.Limits))
		t.field("Set --memory-budget", formatEstimate(need.MinBudget))
		t.field(fmt.Sprintf("Budget to keep %v hours in memory", c.Hours), formatEstimate(need.Budget))
		if need.Shards > 1 {
			t.field("Servers to partition the codes across", need.Shards)
		}
		if need.Catalog > 0 {
			t.field("Products and promotions", formatEstimate(need.Catalog))
		}
		if need.PriceList > 0 {
			t.field("Upload of a price list", formatEstimate(need.PriceList))
		}
		if need.Retired > 0 {
			t.field("Retired codes", formatEstimate(need.Retired))
		}
		t.field("Process memory", formatEstimate(need.MinResident))
		t.field("History per day", formatEstimate(need.HistoryDay))
		t.field("Lists and counts per day", formatEstimate(need.ViewsDay))
		t.field(c.diskLabel(), formatEstimate(need.DiskUsed))
		t.field("Volume size", formatEstimate(need.Disk))
		showRecovery(t, &need)
	})
}

func showRecovery(t *table, need *engine.CapacityAnswer) {
	atRate := func(seconds, rate int64) string {
		return fmt.Sprintf("%s at %s/s", formatEstimatedTime(seconds), server.ByteSize(rate))
	}

	t.field("Restart", formatEstimatedTime(need.RestartSeconds))
	t.field("Join, until the node sells", atRate(need.JoinSellsSeconds, need.CopyRate))
	t.field("Join, until the node votes", atRate(need.JoinVotesSeconds, need.CopyRate))
	t.field("Restore", atRate(need.RestoreSeconds, need.RestoreRate))
	t.field("Restore on demand", atRate(need.RestoreOnDemandSeconds, need.RestoreRate))
}

// formatEstimatedTime rounds up to whole minutes from ten minutes, and to whole hours from ten hours.
func formatEstimatedTime(seconds int64) string {
	const minute, hour = 60, 3600

	switch {
	case seconds >= 10*hour:
		return fmt.Sprintf("%dh", (seconds+hour-1)/hour)
	case seconds >= 10*minute:
		seconds = (seconds + minute - 1) / minute * minute
	}

	return bench.Spoken(time.Duration(seconds) * time.Second)
}

// warnOfLimits reports sizes that no amount of memory allows.
func (c *capacityCmd) warnOfLimits(a *app) {
	if c.Products > catalog.ProductsMax {
		a.notef("a server can have at most %d products and SKUs", catalog.ProductsMax)
	}

	// The rows of price lists with precedence do not count against the limit on promotion tiers.
	if c.LivePromotions > catalog.CampaignsMax {
		a.notef("a server can have at most %d running and scheduled campaigns, including the rows of price lists", catalog.CampaignsMax)
	}

	if c.PriceListRows > catalog.PlanPricesMax {
		a.notef("a price list can have at most %d rows", catalog.PlanPricesMax)
	}
}

// checkSubsets rejects a part that exceeds its whole.
func (c *capacityCmd) checkSubsets() error {
	switch {
	case c.AssignedCodes > c.Codes:
		return errors.New("--assigned-codes must not exceed --codes, which includes them")
	case c.RetiredAssignedCodes > c.RetiredCodes:
		return errors.New("--retired-assigned-codes must not exceed --retired-codes, which includes them")
	case c.Members > c.Customers:
		return errors.New("--members must not exceed --customers, which includes them")
	}

	return nil
}

func (c *capacityCmd) hasNegative() bool {
	counts := min(c.Codes, c.Cards, c.Customers, c.Limits, c.Sessions, c.Products, c.LivePromotions, c.EndedPromotions, c.RetiredCodes, c.PriceListRows)
	counts = min(counts, c.AssignedCodes, c.RetiredAssignedCodes, c.Members)

	return counts < 0 || min(c.Days, c.Lines, c.MatchingPromotions) < 0 || c.Rate != nil && *c.Rate < 0
}

// formatEstimate rounds a size up, by at most a tenth, to a form that size flags accept.
func formatEstimate(size int64) string {
	if size == 0 {
		return "0"
	}

	units := []string{"B", "KiB", "MiB", "GiB", "TiB"}
	for size >= 10*1024 && len(units) > 1 {
		size = (size + 1023) / 1024
		units = units[1:]
	}

	return fmt.Sprintf("%d%s", size, units[0])
}

func (c *capacityCmd) diskLabel() string {
	if c.People > 0 {
		return "Disk use"
	}
	return fmt.Sprintf("Disk use after %v days", c.Days)
}

// modelSale models a one-off sale as a single day of load.
func (c *capacityCmd) modelSale() {
	const day = 24 * 3600
	rate := float64(min(c.People, c.Codes+c.Cards)) / day
	c.Rate = &rate
	c.Customers = max(c.Customers, c.People)
	c.Days = 1
}

// suggestBenchmark suggests a benchmark, since the estimate does not cover speed.
func (c *capacityCmd) suggestBenchmark(a *app) {
	if c.People > 0 && !a.json {
		a.notef("to test this machine's speed: scrip bench rehearse --from BACKUP --campaign NAME --people %d --within %v", c.People, bench.Spoken(c.Within))
	}
}
