package httpapi

import (
	"bytes"

	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// deleteCampaign handles DELETE /v1/campaigns/{campaignId} with a job that also deletes the codes.
func deleteCampaign(x *exchange) error {
	if err := x.readForce(); err != nil {
		return err
	}
	q := x.query()
	draftOnly := q.oneOf("draft_only", "true", "false") == "true"
	if q.err != nil && q.args.Has("draft_only") {
		return q.err
	}
	if draftOnly {
		return readOne(x, x.server.engine.Campaigns.DeleteDraft)
	}
	return readOne(x, x.server.engine.Campaigns.DeleteCampaign)
}

// listCampaigns handles GET /v1/campaigns.
func listCampaigns(x *exchange) error {
	q := x.query()
	q.unsupported("access_settings_assigned_to_areas_and_stores", "ids")
	filter := queries.CampaignQuery{
		Page:         q.page("updated_at", "name", "id", "start_date", "expiration_date", "relevance").Match("campaign_status", q.text("campaign_status")).Match("voucher_type", q.text("voucher_type")),
		CampaignType: q.campaignType(),
		ValidAfter:   q.instant("valid_after"),
		ValidBefore:  q.instant("valid_before"),
	}
	return handleQuery(x, q, filter, x.server.engine.Campaigns.Campaigns)
}

// campaignSummary handles GET /v1/campaigns/{campaignId}/summary.
func campaignSummary(x *exchange) error {
	q := x.query()
	defaults := q.oneOf("defaults", wire.DefaultsScrip, wire.DefaultsVoucherify, wire.Defaults202701)
	if q.err != nil {
		return q.err
	}
	if defaults == "" {
		p, err := x.server.engine.Access.Project(x.ctx, x.call)
		if err != nil {
			return err
		}
		defaults = p.Defaults
	}
	if defaults == wire.DefaultsVoucherify {
		return readOne(x, x.server.engine.Reports.CampaignTotals)
	}
	return readOne(x, x.server.engine.Reports.CampaignSummary)
}

// addVouchers handles POST /v1/campaigns/{campaignId}/vouchers. It starts a job if vouchers_count
// exceeds one.
func addVouchers(x *exchange) error {
	id, err := x.idParam()
	if err != nil {
		return err
	}
	q := x.query()
	count := q.number("vouchers_count", 1, coupon.GenerateCountMax, 1)
	if q.err != nil {
		return q.err
	}
	if n, err := money.ParseInt(bytes.TrimSpace(x.body)); err == nil && n > 0 && count == 1 {
		count, x.body = n, []byte("{}") // older clients send a bare number
	}
	if count == 1 {
		return addVoucher(x, id, "")
	}
	req, err := decode[wire.GenerateRequest, wire.Voucher](x)
	if err != nil {
		return err
	}
	return x.respond(x.server.engine.Bulk.Generate(x.ctx, x.call, id, count, req))
}

// addVoucherWithCode handles POST /v1/campaigns/{campaignId}/vouchers/{code}.
func addVoucherWithCode(x *exchange) error {
	id, err := x.idParam()
	if err != nil {
		return err
	}
	code, err := x.codeParam()
	if err != nil {
		return err
	}
	return addVoucher(x, id, code)
}

func addVoucher(x *exchange, campaign, code string) error {
	req, err := newVoucher(x)
	if err != nil {
		return err
	}
	if code, err = resolveCode(code, req.Code); err != nil {
		return err
	}
	return x.respond(x.server.engine.Vouchers.AddVoucher(x.ctx, x.call, campaign, code, req))
}

func (q *query) campaignType() string {
	return q.oneOf("campaign_type", wire.CampaignDiscountCoupons, wire.CampaignGiftVouchers, wire.CampaignLoyaltyProgram, wire.CampaignPromotion, wire.CampaignReferralProgram)
}
