package reports

import (
	"context"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/storage/declinelog"
	"github.com/scrip-engine/scrip/wire"
)

// addRecentDays adds the project's daily totals for the default range of a report.
func (svc *Service) addRecentDays(ctx context.Context, c *core.Call, p *catalog.Project, zone *time.Location, out *wire.WeekOverview) error {
	edges, err := svc.daysOf(c, new(queries.ReportQuery), zone)
	if err != nil {
		return err
	}

	days, _, err := svc.domain.Views.Spans(p.Ordinal, 0, edges)
	if err != nil {
		return domain.ViewError(c, err)
	}

	query := &declinelog.CountQuery{Project: p.Ordinal, From: edges[0], Until: edges[len(days)], StepMinutes: steps["day"], Days: edges}
	declines, incomplete, err := svc.availableDeclines(ctx, c, query)
	if err != nil {
		return err
	}
	out.RefusalsIncomplete = out.RefusalsIncomplete || incomplete

	declinesByDate := map[string]int64{}
	for _, row := range declines.Rows {
		declinesByDate[dateOf(row.Time, zone)] += int64(row.N)
	}

	for _, day := range days {
		date := dateOf(day.Start, zone)
		out.RecentDays = append(out.RecentDays, wire.OverviewDay{
			Date:           date,
			Redeemed:       day.Redemptions,
			DiscountAmount: day.Discount,
			OrderAmount:    day.Order,
			Refused:        declinesByDate[date],
		})
	}

	return nil
}
