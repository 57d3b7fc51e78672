package reports

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/wire"
)

// DaySums totals a day's redemptions, sales and rollbacks by store and register, in the project's
// time zone. date has the form 2026-11-30; "" means today.
func (svc *Service) DaySums(ctx context.Context, c core.Call, date string) (*wire.DaySums, error) {
	if _, _, err := svc.lists.BeginList(ctx, &c); err != nil {
		return nil, err
	}
	return svc.daySums(ctx, &c, date, func(views.TakingsOf) bool { return true })
}

// TillDay returns today's totals for the caller's register, even if it is closed. Without a
// register, a team member gets their own totals and an API key gets no rows.
func (svc *Service) TillDay(ctx context.Context, c core.Call) (*wire.DaySums, error) {
	if _, _, err := svc.lists.BeginList(ctx, &c); err != nil {
		return nil, err
	}
	v := svc.core.Catalog.View()
	at, _ := svc.core.LocationOf(&c, v)
	if at.Till == 0 {
		me := svc.core.Actor(&c)
		return svc.daySums(ctx, &c, "", func(key views.TakingsOf) bool { return key.Member != 0 && key.Member == me })
	}
	out, err := svc.daySums(ctx, &c, "", func(key views.TakingsOf) bool { return key.Till == at.Till })
	if err == nil {
		out.Branch, out.Till = svc.core.LocationContent(v.Document(at.Branch)).Name, svc.core.LocationContent(v.Document(at.Till)).Name
	}
	return out, err
}

func (svc *Service) emptyDay(c *core.Call, date string) (*wire.DaySums, error) {
	zone, at := svc.domain.ProjectZone(c), svc.core.Clock.Now()
	if date != "" {
		day, err := time.Parse(time.DateOnly, date)
		if err != nil || day.Year() < 2000 {
			return nil, core.Field(c, wire.KeyInvalidQueryParams, "date", "must be a date in this century, such as 2026-11-30")
		}
		at = time.Date(day.Year(), day.Month(), day.Day(), 12, 0, 0, 0, zone) // some days have no midnight
	}
	day, _ := discount.Period(wire.PeriodDay).At(at.UnixMilli(), zone)
	return &wire.DaySums{Object: "day_sums", Date: at.In(zone).Format(time.DateOnly), From: wire.Time(day.From), To: wire.Time(day.Until),
		AsOf: wire.Time(svc.core.Clock.UnixMilli()), Total: []wire.DayRow{}, Branches: []wire.DayRow{}, Tills: []wire.DayRow{}}, nil
}

func (svc *Service) daySums(ctx context.Context, c *core.Call, date string, wanted func(views.TakingsOf) bool) (*wire.DaySums, error) {
	out, err := svc.emptyDay(c, date)
	if err != nil {
		return nil, err
	}
	for _, g := range svc.core.Shards {
		complete, err := svc.domain.AwaitViewsUntil(ctx, c, g, int64(out.To))
		if err != nil {
			return nil, err
		}
		out.AsOf = min(out.AsOf, wire.Time(complete))
	}
	found, err := svc.domain.Views.Takings(c.Caller.Project, int64(out.From), int64(out.To))
	if err != nil {
		return nil, domain.ViewError(c, err)
	}
	v := svc.core.Catalog.View()
	var rows []wire.DayRow
	for key, sums := range found {
		if wanted(key) {
			rows = append(rows, svc.dayRow(v, domain.ProjectOf(c, v), key, sums))
		}
	}
	out.Tills = sumRows(rows, func(*wire.DayRow) {})
	out.Branches = sumRows(rows, func(r *wire.DayRow) { r.TillID, r.Till = "", "" })
	out.Total = sumRows(rows, func(r *wire.DayRow) { r.BranchID, r.Branch, r.TillID, r.Till = "", "", "", "" })
	return out, nil
}

func (svc *Service) dayRow(v catalog.View, p *catalog.Project, key views.TakingsOf, t *views.Takings) wire.DayRow {
	in := money.Currency(key.Currency)
	if key.Currency == 0 {
		in = new(orderlines.Cart).ProjectCurrency(p)
	}
	row := wire.DayRow{Branch: svc.core.LocationContent(v.Document(key.Branch)).Name, Till: svc.core.LocationContent(v.Document(key.Till)).Name, Currency: in.String(),
		Redemptions: t.Redemptions, DiscountAmount: t.Discount, GiftAmount: t.Gift, CardsSold: t.CardsSold, SoldAmount: t.Sold,
		Rollbacks: t.Rollbacks, DiscountAmountBack: t.DiscountBack, GiftAmountBack: t.GiftBack, CardsCanceled: t.CardsEnded, CanceledAmount: t.Unsold,
		GoodwillAmount: t.Goodwill, ReturnFeeAmount: t.Fees, StoreCreditAmount: t.StoreCredit, RefundAmount: t.Refunds}
	row.BranchID, row.TillID = domain.LocationIDs(v, key.Spot)
	return row
}

// sumRows merges rows that are equal once the callback has cleared some fields. The result is
// sorted by name, unnamed rows last.
func sumRows(rows []wire.DayRow, clearKeys func(*wire.DayRow)) []wire.DayRow {
	rows = slices.Clone(rows)
	for i := range rows {
		clearKeys(&rows[i])
	}
	byName := func(a, b string) int {
		if a == "" || b == "" {
			return cmp.Compare(b, a)
		}
		return cmp.Compare(a, b)
	}
	order := func(a, b wire.DayRow) int {
		return cmp.Or(cmp.Compare(a.Currency, b.Currency), byName(a.Branch, b.Branch), cmp.Compare(a.BranchID, b.BranchID), byName(a.Till, b.Till), cmp.Compare(a.TillID, b.TillID))
	}
	slices.SortFunc(rows, order)
	sums := []wire.DayRow{}
	for _, r := range rows {
		if n := len(sums); n > 0 && order(sums[n-1], r) == 0 {
			sums[n-1].Add(&r)
		} else {
			sums = append(sums, r)
		}
	}
	return sums
}
