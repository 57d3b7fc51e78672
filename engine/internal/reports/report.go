package reports

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/storage/declinelog"
	"github.com/scrip-engine/scrip/wire"
)

// reportDays is the default length of a report.
const reportDays = 30

// CampaignReport returns a campaign's daily totals, including all previously acknowledged writes.
func (svc *Service) CampaignReport(ctx context.Context, c core.Call, ref string, q queries.ReportQuery) (*wire.CampaignReport, error) {
	campaign, err := svc.domain.FindCampaign(ctx, &c, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	p := domain.ProjectOf(&c, svc.core.Catalog.View())
	zone := svc.domain.ZoneOf(p, new(catalog.Campaign)) // the project's, even if the campaign has its own
	edges, err := svc.reportEdges(&c, &q, zone)
	if err != nil {
		return nil, err
	}
	for _, g := range svc.core.Shards {
		if _, err := svc.domain.AwaitViewsUntil(ctx, &c, g, 0); err != nil {
			return nil, err
		}
	}
	days, asOf, err := svc.domain.Views.Spans(campaign.Project, campaign.Ordinal, edges)
	if err != nil {
		return nil, domain.ViewError(&c, err)
	}
	gifts, err := svc.campaignGifts(&c, campaign, edges)
	if err != nil {
		return nil, err
	}
	out := &wire.CampaignReport{Object: "campaign_report", CampaignID: campaign.ID, From: q.From, To: q.To, TimeZone: zone.String(),
		Interval: q.Interval, Currency: p.Currency, OtherGifts: gifts.others, AsOf: wire.Time(asOf), Days: make([]wire.ReportDay, len(days))}
	if campaign.Voucher.Type == wire.VoucherGift && gifts.currency != p.Currency {
		out.GiftCurrency = gifts.currency
	}
	for i := range days {
		d := &days[i]
		if gifts.isMultiCurrency() {
			d.Gift, d.GiftBack = gifts.own[i].Redeemed, gifts.own[i].Refunded
		}
		out.Days[i] = wire.ReportDay{Date: dateOf(edges[i], zone), ReportSums: wire.ReportSums{Issued: d.Issued, HandedOut: d.HandedOut,
			Redeemed: d.Redemptions, RolledBack: d.RolledBack, DiscountAmount: d.Discount, DiscountReturned: d.DiscountBack,
			GiftAmount: d.Gift, GiftReturned: d.GiftBack, OrderAmount: d.Order, OrderReturned: d.OrderBack}}
		if reportStep(&q) != 0 {
			out.Days[i].Start = wire.Time(edges[i])
		}
	}
	if err := svc.addDeclines(ctx, &c, campaign, edges, out); err != nil {
		return nil, err
	}
	for i := range out.Days {
		out.Total.Add(&out.Days[i].ReportSums)
	}
	return out, nil
}

func dateOf(at int64, zone *time.Location) string {
	return time.UnixMilli(at).In(zone).Format(time.DateOnly)
}

// daysOf fills in q's defaults and returns the boundaries of its days.
func (svc *Service) daysOf(c *core.Call, q *queries.ReportQuery, zone *time.Location) ([]int64, error) {
	last, err := svc.parseDay(c, "to", q.To, zone, svc.core.Clock.UnixMilli())
	if err != nil {
		return nil, err
	}
	noon := time.UnixMilli(last.From).In(zone).AddDate(0, 0, 1-reportDays)
	first, err := svc.parseDay(c, "from", q.From, zone, noon.UnixMilli())
	if err != nil {
		return nil, err
	}
	if first.From > last.From {
		return nil, core.Field(c, wire.KeyInvalidQueryParams, "from", "must not be after to")
	}
	edges := []int64{first.From}
	for day := first; ; day, _ = discount.Day.At(day.Until, zone) {
		if edges = append(edges, day.Until); day.Until >= last.Until {
			break
		}
		if len(edges) > wire.ReportDaysMax {
			return nil, core.Field(c, wire.KeyQueryTooLarge, "from", fmt.Sprintf("A report can cover at most %d days: choose a shorter range", wire.ReportDaysMax))
		}
	}
	q.From, q.To = dateOf(first.From, zone), dateOf(last.From, zone)
	return edges, nil
}

// parseDay parses a date. An empty name yields the day of the fallback time.
func (svc *Service) parseDay(c *core.Call, field, name string, zone *time.Location, or int64) (discount.Interval, error) {
	if name != "" {
		day, err := time.ParseInLocation(time.DateOnly, name, zone)
		if err != nil || day.Year() < 1971 || day.Year() > 9000 {
			return discount.Interval{}, core.Field(c, wire.KeyInvalidQueryParams, field, "must be a date such as 2027-01-31")
		}
		or = day.Add(12 * time.Hour).UnixMilli() // noon is safe from DST changes
	}
	day, _ := discount.Day.At(or, zone)
	return day, nil
}

// declineQuerySteps bounds the steps per query, so that 30 reasons and two operations fit the row
// limit.
const declineQuerySteps = 144

// addDeclines counts each row's declines, in the longest step that divides an hour and every edge.
func (svc *Service) addDeclines(ctx context.Context, c *core.Call, campaign *catalog.Campaign, edges []int64, out *wire.CampaignReport) error {
	const minute = 60_000
	step := int64(60 * minute)
	for _, at := range edges {
		for rest := at - at%minute; rest != 0; { // greatest common divisor
			step, rest = rest, step%rest
		}
	}
	now := svc.core.Clock.UnixMilli()
	retainedSince := now - declinelog.RetentionDays*24*time.Hour.Milliseconds()
	out.RefusalsSince = wire.Time(retainedSince)
	chunk, end := declineQuerySteps*step, edges[len(edges)-1]
	for from := edges[0]; from < end && from <= now; from += chunk {
		until := min(from+chunk, end)
		if until < retainedSince {
			continue
		}
		found, missing, err := svc.clusterDeclineCounts(ctx, &declinelog.CountQuery{Project: campaign.Project, Campaign: campaign.Ordinal, ByCampaign: true,
			StepMinutes: uint32(step / minute), From: from, Until: until})
		switch {
		case errors.Is(err, declinelog.ErrTooManyRows):
			return core.Field(c, wire.KeyQueryTooLarge, "from", "There are too many decline reasons in this period: choose a shorter range")
		case err != nil:
			return core.Fail(c, wire.KeyUnavailable, err.Error())
		}
		out.RefusalsSince = max(out.RefusalsSince, wire.Time(found.Since))
		out.MissingNodes = missing
		for _, row := range found.Rows {
			day, exact := slices.BinarySearch(edges, row.Time)
			if !exact {
				day--
			}
			out.Days[day].Refused += int64(row.N)
		}
	}
	return nil
}
