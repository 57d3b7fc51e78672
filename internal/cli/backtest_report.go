package cli

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

var caveatEffects = map[string]string{
	"current_data": "evaluated with today's data",
	"missing_data": "the orders lack this data",
	"ignored":      "not enforced",
}

// backtestPrinter formats a report in its currency and time zone.
type backtestPrinter struct {
	*table
	*wire.BacktestReport
	zone *time.Location
}

// showBacktest prints the summary last, where it stays on the screen. Warnings precede both the
// daily costs and the summary.
func showBacktest(t *table, report *wire.BacktestReport) {
	zone, err := time.LoadLocation(report.TimeZone)
	if err != nil {
		zone = time.UTC // times are printed with their zone
	}
	p := backtestPrinter{t, report, zone}
	p.warnings()
	p.details()
	p.coverage()
	p.blank()
	p.warnings()
	p.field("Uses", p.Uses)
	p.field("Customers", p.Customers)
	p.field("Gross cost", p.money(p.GrossCost))
	p.field("Net cost", p.money(p.NetCost))
	if budget, ok := p.Budget.Get(); ok {
		p.field("Budget", p.money(budget))
	}
	p.field("Runs out", p.time(p.ExhaustedAt))
	p.field("Last use", p.time(p.LastUseAt))
	p.blank()
	p.row(p.Assumption)
}

func (p backtestPrinter) warnings() {
	for _, w := range p.Warnings {
		p.field("Warning", warningText(w))
	}

	if len(p.Warnings) > 0 {
		p.blank()
	}
}

var missingDataTexts = map[string]string{
	"shipping": "a shipping amount",
	"customer": "a customer",
	"discount": "the lines or SKUs that the discount needs",

	"validity_hours": "a time of day",
}

func warningText(w wire.BacktestWarning) string {
	if w.Kind == "skipped_orders" {
		return fmt.Sprintf("%d of %d orders are invalid or in another currency. The cost excludes them.", w.Orders, w.TotalOrders)
	}

	missing := cmp.Or(missingDataTexts[w.Condition], "the data for "+w.Condition)

	return fmt.Sprintf("%d of %d orders lack %s, so the cost is unreliable.", w.Orders, w.TotalOrders, missing)
}

func (p backtestPrinter) money(amount int64) string { return formatMoney(amount, p.Currency) }

func (p backtestPrinter) time(at wire.Time) string {
	if at == 0 {
		return ""
	}
	return time.UnixMilli(int64(at)).In(p.zone).Format("2006-01-02 15:04 MST")
}

func (p backtestPrinter) details() {
	printSection(p.table, p.Days, []any{"DAY", "USES", "GROSS COST", "NET COST"}, func(d wire.BacktestDay) []any {
		return []any{d.Date, d.Uses, p.money(d.GrossCost), p.money(d.NetCost)}
	})
	printSection(p.table, p.Largest, []any{"LARGEST DISCOUNTS", "ORDER", "AMOUNT", "PLACED"}, func(d wire.BacktestDiscount) []any {
		return []any{p.money(d.DiscountAmount), d.OrderID, p.money(d.Amount), p.time(d.CreatedAt)}
	})
	printSection(p.table, p.Declines, []any{"DECLINED", "CAUSE", "ORDERS", "FIRST"}, func(d wire.BacktestDecline) []any {
		return []any{d.Key, strings.Join(strings.Fields(d.LimitScope+" "+d.LimitPeriod+" "+d.Condition), ", "), d.Orders, p.time(d.FirstAt)}
	})
	printSection(p.table, p.Competitors, []any{"OTHER CAMPAIGN", "COST WITHOUT", "COST WITH"}, func(c wire.BacktestCompetitor) []any {
		return []any{c.Name, p.money(c.CostWithout), p.money(c.CostWith)}
	})
	printSection(p.table, p.Caveats, []any{"NOT EXACT", "IN", "ORDERS", "REASON"}, func(c wire.BacktestCaveat) []any {
		return []any{c.Condition, cmp.Or(c.Rule, c.Campaign), c.Orders, caveatEffects[c.Kind]}
	})
}

func (p backtestPrinter) coverage() {
	c := &p.Coverage
	p.field("Period", p.time(c.FirstOrderAt)+" to "+p.time(c.LastOrderAt))
	p.field("Orders", fmt.Sprintf("%d, worth %s; %d by guests, %d without items", c.Orders, p.money(c.Amount), c.Guests, c.WithoutItems))
	if c.Offered != c.Orders {
		p.field("Entered the code", c.Offered)
	}
	if c.History > 0 {
		p.field("Earlier orders", c.History)
	}
	if c.Cancelled+c.Foreign+c.Invalid > 0 {
		p.field("Skipped", fmt.Sprintf("%d cancelled, %d in another currency, %d invalid", c.Cancelled, c.Foreign, c.Invalid))
	}
	for _, problem := range c.Errors {
		p.field("", problem)
	}
	if c.Redeemed == c.Orders {
		p.field("Warning", "Every order had a code or promotion, so other orders may be missing. Use --orders with a full export.")
	}
}

// printSection prints a table and a blank line, or nothing if there are no rows.
func printSection[T any](t *table, rows []T, header []any, cells func(T) []any) {
	if len(rows) == 0 {
		return
	}
	t.row(header...)
	for _, row := range rows {
		t.row(cells(row)...)
	}
	t.blank()
}
