package httpapi

import (
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

// publish handles POST /v1/publications and the legacy POST /v1/vouchers/publish.
func publish(x *exchange) error {
	req, err := decode[wire.PublicationCreate, noResponse](x)
	if err != nil {
		return err
	}
	return x.publish(req)
}

// publishByQuery handles GET /v1/publications/create, with a query such as
// customer[source_id]=ann&campaign[name]=spring.
func publishByQuery(x *exchange) error {
	body, err := queryObject(x.http.QueryArgs(), "customer", "campaign", "voucher", "source_id", "channel", "metadata")
	if err != nil {
		return err
	}
	req, err := decodeJSON[wire.PublicationCreate, noResponse](x, body)
	if err != nil {
		return err
	}
	return x.publish(req)
}

func (x *exchange) publish(req *wire.PublicationCreate) error {
	q := x.query()
	if req.JoinOnce = q.oneOf("join_once", "true", "false") == "true" || req.JoinOnce; q.err != nil {
		return q.err
	}
	if err := x.authorizePublish(req); err != nil {
		return err
	}
	return x.respond(x.server.engine.Publications.Publish(x.ctx, x.call, req))
}

// voucherTypes maps voucher_type parameter values to voucher types.
var voucherTypes = map[string]string{"discount": wire.VoucherDiscount, "gift": wire.VoucherGift, "loyalty": wire.VoucherLoyalty, "lucky_draw": "LUCKY_DRAW"}

// listPublications handles GET /v1/publications.
func listPublications(x *exchange) error {
	q := x.query()
	filter := queries.PublicationQuery{
		Page:     q.page("id", "voucher_code", "tracking_id", "customer_id", "channel"),
		Campaign: q.text("campaign"),
		Customer: q.text("customer"),
		Voucher:  q.text("voucher"),
		SourceID: q.text("source_id"),
		Result:   q.oneOf("result", wire.ResultSuccess, wire.ResultFailure),
	}
	filter.Page = filter.Match("voucher_type", voucherTypes[q.oneOf("voucher_type", "discount", "gift", "loyalty", "lucky_draw")])
	filter.After, filter.Before = q.created()
	return x.publications(q, &filter)
}

// listVoucherPublications handles GET /v1/vouchers/{code}/publications, linked from every voucher.
func listVoucherPublications(x *exchange) error {
	code, err := x.codeParam()
	if err != nil {
		return err
	}
	q := x.query()
	return x.publications(q, &queries.PublicationQuery{Page: q.page(), Voucher: code})
}

func (x *exchange) publications(q *query, filter *queries.PublicationQuery) error {
	if q.err != nil {
		return q.err
	}
	return x.respond(x.server.engine.Publications.Publications(x.ctx, x.call, *filter))
}

// listRedeemables handles GET /v1/customers/{customerId}/redeemables.
func listRedeemables(x *exchange) error {
	q := x.query()
	filter := queries.WalletQuery{Page: q.pageAfterID("id"), Campaign: q.text("campaign")}
	filter.After, filter.Before = q.created()
	return handleNestedQuery(x, q, filter, x.server.engine.Publications.Redeemables)
}

// listActivities handles GET /v1/customers/{customerId}/activities and …/activity.
func listActivities(x *exchange) error {
	q := x.query()
	filter := queries.ActivityQuery{Page: q.pageAfterID("id"), Type: q.text("type"), Campaign: q.text("campaign_id"),
		After: q.instant("start_date"), Before: q.instant("end_date"), Category: q.oneOf("category", wire.ActivityAction, wire.ActivityEffect),
		CampaignType: q.oneOf("campaign_type", wire.CampaignDiscountCoupons, wire.CampaignGiftVouchers, wire.CampaignLoyaltyProgram, wire.CampaignPromotion, wire.CampaignReferralProgram)}
	return handleNestedQuery(x, q, filter, x.server.engine.Publications.Activities)
}

// pageAfterID is like page but accepts starting_after_id as the cursor.
func (q *query) pageAfterID(unsupported ...string) queries.Page {
	page := q.page(unsupported...)
	if after := q.text("starting_after_id"); after != "" {
		page.Cursor, page.Number = after, 0
	}
	return page
}
