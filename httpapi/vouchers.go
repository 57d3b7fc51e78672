package httpapi

import (
	"cmp"
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

// createVoucher handles POST /v1/vouchers, generating a code if the body has none.
func createVoucher(x *exchange) error { return createVoucherAs(x, "") }

// createVoucherWithCode handles POST /v1/vouchers/{code}.
func createVoucherWithCode(x *exchange) error {
	code, err := x.codeParam()
	if err != nil {
		return err
	}
	return createVoucherAs(x, code)
}

func createVoucherAs(x *exchange, code string) error {
	req, err := newVoucher(x)
	if err != nil {
		return err
	}
	if code, err = resolveCode(code, req.Code); err != nil {
		return err
	}
	return x.respond(x.server.engine.Vouchers.CreateVoucher(x.ctx, x.call, code, req))
}

func newVoucher(x *exchange) (*wire.VoucherCreate, error) {
	req, err := decode[wire.VoucherCreate, wire.Voucher](x)
	if err == nil {
		req.CopyOf = wire.IDOf(x.body)
	}
	return req, err
}

// resolveCode returns the code from the path or body, rejecting a mismatch.
func resolveCode(path, body string) (string, error) {
	if path != "" && body != "" && path != body {
		return "", rejectField(wire.KeyInvalidPayload, "code", "code differs from the code in the path")
	}
	if path == "" {
		return body, nil
	}
	return path, nil
}

// listVouchers handles GET /v1/vouchers.
func listVouchers(x *exchange) error {
	q := x.query()
	q.unsupported("code_query", "ids", "campaign_type")
	filter := queries.VoucherQuery{
		Page: q.page("code", "updated_at", "type", "category").
			Match("type", q.text("type")).Match("is_referral_code", q.text("is_referral_code")).
			Match("active", q.text("active")),
		Campaign: q.text("campaign"),
		Customer: q.text("customer"),
		Category: q.text("category"),
		Code:     q.text("code"),
		ReadOut:  q.text("read_out"),
	}
	filter.Campaign = cmp.Or(filter.Campaign, q.text("campaign_id"))
	filter.Customer = cmp.Or(filter.Customer, q.text("holder_id"))
	filter.After, filter.Before = q.created()
	return handleQuery(x, q, filter, x.server.engine.Vouchers.Vouchers)
}

// releaseSession handles DELETE /v1/vouchers/{code}/sessions/{sessionKey}.
func releaseSession(x *exchange) error {
	code, err := x.codeParam()
	if err != nil {
		return err
	}
	session, err := x.idParam()
	if err != nil {
		return err
	}
	return x.respondEmpty(x.server.engine.Redemption.ReleaseSession(x.ctx, x.call, code, session))
}

// listTransactions handles GET /v1/vouchers/{code}/transactions.
func listTransactions(x *exchange) error {
	q := x.query()
	page := q.pageAfterID("id")
	return handleNestedQuery(x, q, page, x.server.engine.Vouchers.Transactions)
}

// liability handles GET /v1/liability.
func liability(x *exchange) error {
	q := x.query()
	filter := queries.LiabilityQuery{Campaign: q.text("campaign"), From: q.instant("from"), To: q.instant("to")}
	return handleQuery(x, q, filter, x.server.engine.Reports.Liability)
}

func listOfCode[T any](read func(context.Context, engine.Call, string, queries.Page) (*wire.List[T], error)) handler {
	return func(x *exchange) error {
		q := x.query()
		return handleNestedQuery(x, q, q.page(), read)
	}
}
