package reports

import (
	"context"
	"errors"
	"time"
	"unicode/utf8"

	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/declinelog"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Refusals lists recent declines of all nodes, newest first. Each stores a bounded number; Kept
// reports since when, how many were dropped and which nodes did not respond.
func (svc *Service) Refusals(ctx context.Context, c core.Call, q queries.RefusalQuery) (*wire.List[wire.Refusal], error) {
	c.Stale = true // available without a leader
	v, p, err := svc.lists.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}
	rq := declinelog.RecentQuery{Project: p.Ordinal, Key: q.Key, Order: q.Order, RequestID: q.RequestID, WithValidations: q.WithValidations,
		From: int64(q.After), Until: int64(q.Before), Limit: lists.SizeOf(queries.Page{Limit: q.Limit})}
	places, err := svc.declineCursor(&c, q.Cursor)
	if err != nil {
		return nil, err
	}
	out := lists.EmptyList[wire.Refusal](wire.ListData)
	known := svc.filterDeclines(v, p, &q, &rq)
	found, next, missing, err := svc.clusterDeclines(ctx, &c, &rq, places)
	if err != nil {
		return nil, err
	}
	out.AsOf = wire.Time(svc.core.Clock.UnixMilli())
	out.Kept = &wire.RefusalsKept{Since: wire.Time(found.Since), Dropped: int64(found.Dropped)}
	if len(missing) > 0 {
		out.Kept.MissingNodes = &missing
	}
	if !known {
		return out, nil
	}
	for i := range found.Records {
		one := svc.renderLoggedDecline(v, &found.Records[i])
		one.HasOrder = svc.orderState.HasOrder(&c, one.OrderSourceID)
		out.Data = append(out.Data, one)
	}
	out.Total, out.HasMore = int64(found.Total), found.More
	if found.More {
		out.NextCursor = svc.lists.SignCursor(lists.CursorDeclines, appendPositions(next))
	}
	return out, nil
}

// filterDeclines resolves the references in q. It returns false if nothing can match.
func (svc *Service) filterDeclines(v catalog.View, p *catalog.Project, q *queries.RefusalQuery, rq *declinelog.RecentQuery) bool {
	if q.Code != "" && !svc.filterByCode(p, q.Code, rq) {
		return false
	}
	if q.Campaign != "" {
		campaign, ok := v.CampaignByRef(p.Ordinal, q.Campaign)
		if !ok {
			return false
		}
		rq.Campaign, rq.ByCampaign = campaign.Ordinal, true
	}
	if q.Customer != "" {
		var cv tables.CustomerView
		if !svc.domain.FindCustomer(p, q.Customer, &cv) {
			return false
		}
		rq.Customer = cv.ID
	}
	return true
}

// filterByCode filters by a code's text in any accepted spelling, its ID or its suffix.
func (svc *Service) filterByCode(p *catalog.Project, code string, rq *declinelog.RecentQuery) bool {
	if utf8.RuneCountInString(code) == vouchers.CodeTailChars {
		rq.Code = code
	}
	r := svc.domain.Resolve(p, code, nil)
	var l shard.Look
	svc.domain.LookupForDisplay(&r, &l) // the hash still matches
	rq.CodeHash = r.Query.Hash.Lo
	if l.View.Found {
		rq.Voucher = redemption.DeclinedVoucher(&l.View)
	}
	return rq.Code != "" || r.Known
}

// declineCursor decodes a cursor into a position per node.
func (svc *Service) declineCursor(c *core.Call, cursor string) ([]declinePosition, error) {
	if cursor == "" {
		return nil, nil
	}
	b, err := svc.lists.OpenCursor(c, lists.CursorDeclines, cursor)
	if err != nil {
		return nil, err
	}
	places, ok := readPositions(b)
	if !ok || len(places) == 0 {
		return nil, core.Field(c, wire.KeyInvalidQueryParams, "cursor", "is no longer valid because a node restarted; start from the first page")
	}
	return places, nil
}

func (svc *Service) renderLoggedDecline(v catalog.View, r *declinelog.Record) wire.Refusal {
	rule := ""
	if named := v.ValidationRule(r.Rule); named != nil {
		rule = named.ID
	}
	out := wire.Refusal{ValidationRuleID: rule, Object: "refusal", Key: r.Key, LimitScope: r.Scope, Cause: r.Cause, CodeLastFour: r.CodeTail,
		CampaignID: vouchers.CampaignID(v, r.Campaign), OrderSourceID: r.Order, RequestID: r.RequestID, CreatedAt: wire.Time(r.Time)}
	out.BranchID, _ = domain.LocationIDs(v, journal.Spot{Branch: r.Branch})
	out.Operation = wire.OperationRedemption
	if r.Validation {
		out.Operation = wire.OperationValidation
	}
	if r.Voucher.Seq != 0 {
		out.VoucherID = svc.core.Secret.FormatID(coupon.PrefixVoucher, r.Voucher)
	}
	if r.Customer != (coupon.ID{}) {
		out.CustomerID = svc.domain.CustomerID(r.Customer)
	}
	return out
}

// steps are the values of RefusalCountQuery.Step, in minutes.
var steps = map[string]uint32{"": 0, "minute": 1, "hour": 60, "day": 24 * 60}

// operations are the values of RefusalCountQuery.Operation.
var operations = map[string]declinelog.Operation{"": 0,
	wire.OperationRedemption: declinelog.Redemption, wire.OperationValidation: declinelog.Validation}

// declineDays returns the start of each day for which counters may be kept.
func (svc *Service) declineDays(zone *time.Location) (begins []int64) {
	now := svc.core.Clock.Now()
	day, _ := discount.Day.At(now.AddDate(0, 0, -declinelog.RetentionDays-1).UnixMilli(), zone)
	for ; day.From <= now.UnixMilli(); day, _ = discount.Day.At(day.Until, zone) {
		begins = append(begins, day.From)
	}
	return begins
}

// RefusalCounts counts declines across nodes. The result includes the retained time range, the
// seconds possibly lost to crashes, and any missing nodes.
func (svc *Service) RefusalCounts(ctx context.Context, c core.Call, q queries.RefusalCountQuery) (*wire.RefusalCounts, error) {
	c.Stale = true // available without a leader
	v, p, err := svc.lists.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}
	step, ok := steps[q.Step]
	if !ok {
		return nil, core.Field(&c, wire.KeyInvalidQueryParams, "step", "must be minute, hour or day")
	}
	op, ok := operations[q.Operation]
	if !ok {
		return nil, core.Field(&c, wire.KeyInvalidQueryParams, "operation", "must be redemption or validation")
	}
	cq := declinelog.CountQuery{Project: p.Ordinal, Key: q.Key, Operation: op, StepMinutes: step, ByCause: q.ByCause,
		From: int64(q.After), Until: int64(q.Before)}
	if q.Step == "day" {
		cq.Days = svc.declineDays(svc.domain.ProjectZone(&c))
	}
	known := true
	if q.Campaign != "" {
		var campaign *catalog.Campaign
		if campaign, known = v.CampaignByRef(p.Ordinal, q.Campaign); known {
			cq.Campaign, cq.ByCampaign = campaign.Ordinal, true
		}
	}
	found, missing, err := svc.clusterDeclineCounts(ctx, &cq)
	switch {
	case errors.Is(err, declinelog.ErrTooManyRows):
		return nil, core.Field(&c, wire.KeyQueryTooLarge, "step", "The response would have too many rows: use a longer step or a shorter range")
	case err != nil:
		return nil, core.Fail(&c, wire.KeyUnavailable, err.Error())
	}
	out := &wire.RefusalCounts{Object: "list", DataRef: wire.ListData, Data: []wire.RefusalCount{},
		AsOf: wire.Time(found.AsOf), Since: wire.Time(found.Since), MayMissSeconds: found.MayMissSeconds, MissingNodes: missing}
	if !known {
		return out, nil
	}
	out.Total = int64(found.Total)
	for _, row := range found.Rows {
		out.Data = append(out.Data, wire.RefusalCount{Time: wire.Time(row.Time), CampaignID: vouchers.CampaignID(v, row.Campaign),
			Key: row.Key, Cause: row.Cause, Operation: row.Operation.String(), Count: int64(row.N)})
	}
	return out, nil
}
