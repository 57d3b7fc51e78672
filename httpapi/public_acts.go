package httpapi

import (
	"cmp"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

// publicPublish is POST /client/v1/publish?campaign=…: the customer of the token gets a code.
func publicPublish(x *exchange) error {
	req, err := decode[wire.PublicationCreate](x)
	if err != nil {
		return err
	}
	q := x.query()
	q.oneOf("join_once", "true", "false") // a page gets one code anyway
	campaign := q.text("campaign")
	if q.err != nil {
		return q.err
	}
	if campaign == "" && req.Campaign != nil {
		campaign = cmp.Or(req.Campaign.ID, req.Campaign.Name)
	}
	if campaign == "" {
		return refuseField(wire.KeyInvalidQueryParams, "campaign", "campaign is missing")
	}
	return x.answer(x.server.engine.PublicPublish(x.ctx, x.call, x.shopper, campaign, req))
}

// publicQualify is POST /client/v1/qualifications.
func publicQualify(x *exchange) error {
	req := new(wire.QualificationRequest)
	if err := req.Decode(x.body); err != nil {
		return err
	}
	if err := x.acquireOrderMemory(&req.Cart); err != nil {
		return err
	}
	return x.answer(x.server.engine.PublicQualify(x.ctx, x.call, x.shopper, req))
}

// publicTiers is GET /client/v1/promotions/tiers.
func publicTiers(x *exchange) error {
	q := x.query() // filters would tell what the answer leaves out
	page := q.publicPage("updated_at")
	if q.oneOf("is_available", "true", "false") == "false" {
		q.fail(wire.KeyInvalidQueryParams, "is_available", "Public keys can only list available tiers")
	}
	if q.err != nil {
		return q.err
	}
	return x.answer(x.server.engine.PublicPromotionTiers(x.ctx, x.call, x.shopper, page))
}

// publicPage is page without what only servers need.
func (q *query) publicPage(fields ...string) engine.Page {
	return engine.Page{Limit: int(q.number("limit", 1, coupon.ListLimitMax, coupon.ListLimitDefault)),
		Number: int(q.number("page", 1, pageNumberMax, 1)), Order: q.order(fields)}
}

// publicVouchers is GET /client/v1/vouchers.
func publicVouchers(x *exchange) error {
	q := x.query()
	find := engine.VoucherQuery{Page: q.publicPage(), Campaign: q.text("campaign")}
	find.After, find.Before = q.created()
	if q.err != nil {
		return q.err
	}
	return x.answer(x.server.engine.PublicVouchers(x.ctx, x.call, x.shopper, find))
}

// publicCustomer is POST /client/v1/customers.
func publicCustomer(x *exchange) error {
	req, err := decode[wire.Customer](x)
	if err != nil {
		return err
	}
	return x.answer(x.server.engine.PublicCustomer(x.ctx, x.call, x.shopper, req))
}

// publicTrack is POST /client/v1/events.
func publicTrack(x *exchange) error {
	req, err := decode[wire.CustomEvent](x)
	if err != nil {
		return err
	}
	return x.answer(x.server.engine.PublicTrack(x.ctx, x.call, x.shopper, req))
}
