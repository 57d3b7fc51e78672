package httpapi

import (
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// listRefusals handles GET /v1/refusals.
func listRefusals(x *exchange) error {
	q := x.query()
	filter := queries.RefusalQuery{
		Limit:     int(q.number("limit", 1, coupon.ListLimitMax, coupon.ListLimitDefault)),
		Cursor:    q.text("cursor"),
		Campaign:  q.text("campaign"),
		Key:       q.text("key"),
		Code:      q.text("code"),
		Customer:  q.text("customer"),
		Order:     q.text("order_source_id"),
		RequestID: q.text("request_id"),
	}
	filter.After, filter.Before = q.created()
	filter.WithValidations = q.oneOf("with_validations", "true", "false") == "true"
	q.byCursor()
	return handleQuery(x, q, filter, x.server.engine.Reports.Refusals)
}

// countRefusals handles GET /v1/refusals/counts.
func countRefusals(x *exchange) error {
	q := x.query()
	filter := queries.RefusalCountQuery{
		Campaign:  q.text("campaign"),
		Key:       q.text("key"),
		Operation: q.oneOf("operation", wire.OperationRedemption, wire.OperationValidation),
		ByCause:   q.oneOf("by", "cause") != "",
		Step:      q.oneOf("step", "minute", "hour", "day"),
	}
	filter.After, filter.Before = q.created()
	return handleQuery(x, q, filter, x.server.engine.Reports.RefusalCounts)
}
