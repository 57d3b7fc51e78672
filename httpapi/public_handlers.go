package httpapi

import (
	"cmp"

	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// publicPublish handles POST /client/v1/publish, assigning a code to the token's customer.
func publicPublish(x *exchange) error {
	req, err := decode[wire.PublicationCreate, noResponse](x)
	if err != nil {
		return err
	}
	q := x.query()
	q.oneOf("join_once", "true", "false") // implied for public keys
	campaign := q.text("campaign")
	if q.err != nil {
		return q.err
	}
	if campaign == "" && req.Campaign != nil {
		campaign = cmp.Or(req.Campaign.ID, req.Campaign.Name)
	}
	if campaign == "" {
		return rejectField(wire.KeyInvalidQueryParams, "campaign", "campaign is missing")
	}
	return x.respond(x.server.engine.Access.PublicPublish(x.ctx, x.call, x.shopper, campaign, req))
}

// publicQualify handles POST /client/v1/qualifications.
func publicQualify(x *exchange) error {
	req := new(wire.QualificationRequest)
	if err := x.checkDecoded(req, req.Decode(x.body)); err != nil {
		return err
	}
	if err := x.acquireOrderMemory(&req.Cart); err != nil {
		return err
	}
	return x.respond(x.server.engine.Access.PublicQualify(x.ctx, x.call, x.shopper, req))
}

// publicTiers handles GET /client/v1/promotions/tiers.
func publicTiers(x *exchange) error {
	q := x.query() // filters would leak omitted fields
	page := q.publicPage("updated_at")
	if q.oneOf("is_available", "true", "false") == "false" {
		q.fail(wire.KeyInvalidQueryParams, "is_available", "Public keys can only list available tiers")
	}
	if q.err != nil {
		return q.err
	}
	return x.respond(x.server.engine.Access.PublicPromotionTiers(x.ctx, x.call, x.shopper, page))
}

// publicPage parses pagination without cursors or filters.
func (q *query) publicPage(fields ...string) queries.Page {
	return queries.Page{Limit: int(q.number("limit", 1, coupon.ListLimitMax, coupon.ListLimitDefault)),
		Number: int(q.number("page", 1, pageNumberMax, 1)), Order: q.order(fields)}
}

// publicVouchers handles GET /client/v1/vouchers.
func publicVouchers(x *exchange) error {
	q := x.query()
	filter := queries.VoucherQuery{Page: q.publicPage(), Campaign: q.text("campaign")}
	filter.After, filter.Before = q.created()
	if q.err != nil {
		return q.err
	}
	return x.respond(x.server.engine.Access.PublicVouchers(x.ctx, x.call, x.shopper, filter))
}

// publicCustomer handles POST /client/v1/customers.
func publicCustomer(x *exchange) error {
	req, err := decode[wire.Customer, wire.CustomerAnswer](x)
	if err != nil {
		return err
	}
	return x.respond(x.server.engine.Access.PublicCustomer(x.ctx, x.call, x.shopper, req))
}

// publicTrack handles POST /client/v1/events.
func publicTrack(x *exchange) error {
	req, err := decode[wire.CustomEvent, noResponse](x)
	if err != nil {
		return err
	}
	return x.respond(x.server.engine.Access.PublicTrack(x.ctx, x.call, x.shopper, req))
}
