package demo

import (
	"cmp"
	"context"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// firstPlanDay is the simulated day on which the first week starts. The third week then has five
// days left when the demo is created.
const firstPlanDay = 5

// planRow is a row of a plan. Its value is a price in minor units, or else a plain number.
type planRow struct {
	name, kind, products string
	price                int64
	number               int
	quantity             string
	sale                 string
	store                string
}

// weeklyPlans has two past weeks, the current one and the next.
var weeklyPlans = [][]planRow{
	{
		{name: "Tea break", kind: "percent_off", number: 15, products: "TEA|MINT"},
		{name: "Cap sale", kind: "unit_price", price: 1900, products: "CAP", sale: "yes"},
	},
	{
		{name: "Two mugs", kind: "bundle_price", price: 1500, quantity: "2", products: "MUG"},
		{name: "Pump week", kind: "percent_off", number: 10, products: "PUMP"},
	},
	{
		{name: "Pump sale", kind: "unit_price", price: 3900, products: "PUMP", sale: "yes"},
		{name: "Three snacks for two", kind: "free_units", number: 1, quantity: "3", products: "BISCUIT|MINT"},
		{name: "Old Town caps", kind: "percent_off", number: 25, products: "CAP", store: "old-town"},
	},
	{
		{name: "Mug clearance", kind: "unit_price", price: 450, products: "MUG", sale: "yes"},
		{name: "Two caps", kind: "bundle_price", price: 4000, quantity: "2", products: "CAP"},
		{name: "Tea time", kind: "percent_off", number: 10, products: "TEA|MINT"},
	},
}

// firstDayOf returns the simulated day on which a week starts. Weeks count from 1.
func firstDayOf(week int) int { return firstPlanDay + 7*(week-1) }

// schedulePlans imports each plan two days before its week, except the last, which awaits approval.
func (s *demoShop) schedulePlans() {
	nextWeek := len(weeklyPlans)

	for week := 1; week < nextWeek; week++ {
		s.at(s.dayAt(firstDayOf(week)-2, 10), func(ctx context.Context) error { return s.importPlan(ctx, s.call, week) })
	}

	s.at(s.now.Add(-time.Hour), func(ctx context.Context) error {
		return s.withApprovals(ctx, func() error { return s.requestPlan(ctx, nextWeek) })
	})
}

func (s *demoShop) importPlan(ctx context.Context, call engine.Call, week int) error {
	project, err := s.services.Access.Project(ctx, s.call)
	if err != nil {
		return err
	}

	currency, err := money.ParseCurrency(project.Currency)
	if err != nil {
		return err
	}

	file := strings.NewReader(s.planFile(week, currency))
	_, err = s.services.Bulk.ImportPromotions(ctx, call, &wire.PlanImport{Name: fmt.Sprint("Week ", week)}, file)

	return err
}

func (s *demoShop) planFile(week int, currency money.Currency) string {
	start := s.dayAt(firstDayOf(week), 0)
	first, last := start.Format(time.DateOnly), start.AddDate(0, 0, 6).Format(time.DateOnly)

	lines := []string{"id,name,type,value,quantity,products,start_date,expiration_date,sale,stores,in_store"}

	for i, row := range weeklyPlans[week-1] {
		value := strconv.Itoa(row.number)
		if row.price > 0 {
			value = currency.Decimal(row.price)
		}

		id := fmt.Sprintf("W%d-%d", week, i+1)
		cells := []string{id, row.name, row.kind, value, row.quantity, row.products, first, last, cmp.Or(row.sale, "no"), row.store, "yes"}
		lines = append(lines, strings.Join(cells, ","))
	}

	return strings.Join(lines, "\n") + "\n"
}
