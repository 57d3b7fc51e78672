package httpapi

import (
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// campaignReport handles GET /v1/campaigns/{campaignId}/report.
func campaignReport(x *exchange) error {
	q := x.query()
	days := queries.ReportQuery{From: q.text("from"), To: q.text("to"), Interval: q.text("interval")}
	return handleNestedQuery(x, q, days, x.server.engine.Reports.CampaignReport)
}

// campaignOverview handles GET /v1/overview/campaigns.
func campaignOverview(x *exchange) error {
	q := x.query()
	filter := queries.OverviewQuery{
		State:        q.oneOf("state", wire.StateRunning, wire.StateScheduled, wire.StatePaused, wire.StateDraft, wire.StateEnded, wire.StateOpen, wire.StateActive, wire.StateArchived),
		CampaignType: q.campaignType(),
		Search:       q.text("search"),
		Limit:        int(q.number("limit", 1, coupon.ListLimitMax, coupon.ListLimitDefault)),
		Number:       int(q.number("page", 1, pageNumberMax, 1)),
		CampaignID:   q.text("campaign_id"),
		LimitScope:   q.oneOf("limit_scope", wire.ScopePerCampaign, wire.ScopePerBranch),
		ValidAfter:   q.instant("valid_after"),
		ValidBefore:  q.instant("valid_before"),
		Order:        q.text("order"),
	}
	if dated := q.oneOf("dated", "true", "false"); dated != "" {
		filter.Dated = wire.Some(dated == "true")
	}

	return handleQuery(x, q, filter, x.server.engine.Reports.CampaignOverview)
}

// preflight handles POST /v1/campaigns/{campaignId}/preflight.
func preflight(x *exchange) error {
	id, err := x.idParam()
	if err != nil {
		return err
	}
	req := new(wire.PreflightRequest)
	if len(x.body) > 0 {
		if req, err = decode[wire.PreflightRequest, noResponse](x); err != nil {
			return err
		}
	}
	return x.respond(x.server.engine.Reports.Preflight(x.ctx, x.call, id, req))
}
