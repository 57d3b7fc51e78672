package offers

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/refusals"
	"github.com/scrip-engine/scrip/wire"
)

// reportDays is how many days a report has whose question names none.
const reportDays = 30

// ReportQuery asks for the days From to To, as 2027-01-31, by the clocks of the project. Without
// To the last one is today; without From there are reportDays.
type ReportQuery struct{ From, To string }

// CampaignReport sums up a campaign by day. It has everything that was acknowledged before the
// call.
func (e *Offers) CampaignReport(ctx context.Context, c core.Call, ref string, q ReportQuery) (*wire.CampaignReport, error) {
	campaign, err := e.FindCampaign(ctx, &c, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	p := ProjectOf(&c, e.core.Catalog.View())
	zone := e.ZoneOf(p, new(catalog.Campaign)) // the project's, also where the campaign has its own
	edges, err := e.daysOf(&c, &q, zone)
	if err != nil {
		return nil, err
	}
	for _, g := range e.core.Shards {
		if _, err := e.passed(ctx, &c, g, 0); err != nil {
			return nil, err
		}
	}
	days, asOf, err := e.Views.Spans(campaign.Project, campaign.Ordinal, edges)
	if err != nil {
		return nil, ViewError(&c, err)
	}
	gifts, err := e.campaignGifts(&c, campaign, edges)
	if err != nil {
		return nil, err
	}
	out := &wire.CampaignReport{Object: "campaign_report", CampaignID: campaign.ID, From: q.From, To: q.To, TimeZone: zone.String(),
		Currency: p.Currency, OtherGifts: gifts.others, AsOf: wire.Time(asOf), Days: make([]wire.ReportDay, len(days))}
	if campaign.Voucher.Type == wire.VoucherGift && gifts.currency != p.Currency {
		out.GiftCurrency = gifts.currency
	}
	for i := range days {
		d := &days[i]
		if gifts.several() {
			d.Gift, d.GiftBack = gifts.own[i].Redeemed, gifts.own[i].Refunded
		}
		out.Days[i] = wire.ReportDay{Date: dateOf(edges[i], zone), ReportSums: wire.ReportSums{Issued: d.Issued, HandedOut: d.HandedOut,
			Redeemed: d.Redemptions, RolledBack: d.RolledBack, DiscountAmount: d.Discount, DiscountReturned: d.DiscountBack,
			GiftAmount: d.Gift, GiftReturned: d.GiftBack, OrderAmount: d.Order, OrderReturned: d.OrderBack}}
	}
	if err := e.addRefusals(ctx, &c, campaign, edges, out); err != nil {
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

// daysOf fills in what a question leaves open, and returns when its days begin, and when the last
// one ends.
func (e *Offers) daysOf(c *core.Call, q *ReportQuery, zone *time.Location) ([]int64, error) {
	last, err := e.dayNamed(c, "to", q.To, zone, e.core.Clock.UnixMilli())
	if err != nil {
		return nil, err
	}
	noon := time.UnixMilli(last.From).In(zone).AddDate(0, 0, 1-reportDays)
	first, err := e.dayNamed(c, "from", q.From, zone, noon.UnixMilli())
	if err != nil {
		return nil, err
	}
	if first.From > last.From {
		return nil, core.Field(c, wire.KeyInvalidQueryParams, "from", "must not be after to")
	}
	edges := []int64{first.From}
	for day := first; ; day, _ = promo.Day.At(day.Until, zone) {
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

// dayNamed is a day by its name, or the one of an instant where there is none.
func (e *Offers) dayNamed(c *core.Call, field, name string, zone *time.Location, or int64) (promo.Interval, error) {
	if name != "" {
		day, err := time.ParseInLocation(time.DateOnly, name, zone)
		if err != nil || day.Year() < 1971 || day.Year() > 9000 {
			return promo.Interval{}, core.Field(c, wire.KeyInvalidQueryParams, field, "must be a date such as 2027-01-31")
		}
		or = day.Add(12 * time.Hour).UnixMilli() // whatever the clocks do at midnight
	}
	day, _ := promo.Day.At(or, zone)
	return day, nil
}

// refusalRowsDays is for how many days the refusals are asked at once, by the hour: thirty
// reasons of two operations have less rows than one answer may have.
const refusalRowsDays = 6

// addRefusals counts what was refused on each day. Counters are by steps of an hour, or less where
// the zone's midnight is at another minute.
func (e *Offers) addRefusals(ctx context.Context, c *core.Call, campaign *catalog.Campaign, edges []int64, out *wire.CampaignReport) error {
	step := int64(60)
	for _, at := range edges {
		for at/60_000%step != 0 {
			step = max(1, step/2)
		}
	}
	now := e.core.Clock.UnixMilli()
	kept := now - refusals.RetentionDays*24*time.Hour.Milliseconds()
	out.RefusalsSince = wire.Time(kept)
	chunk := max(1, int(refusalRowsDays*step/60))
	for i := 0; i < len(edges)-1; i += chunk {
		until := min(i+chunk, len(edges)-1)
		if edges[until] < kept || edges[i] > now {
			continue
		}
		found, missing, err := e.countsOfAll(ctx, &refusals.CountQuery{Project: campaign.Project, Campaign: campaign.Ordinal, ByCampaign: true,
			StepMinutes: uint32(step), From: edges[i], Until: edges[until]})
		switch {
		case errors.Is(err, refusals.ErrTooManyRows):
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
