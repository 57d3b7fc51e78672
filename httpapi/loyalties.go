package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

// Loyalty programs and members are campaigns and vouchers under other paths. Member paths exist
// with and without the program.

// listPrograms handles GET /v1/loyalties.
func listPrograms(x *exchange) error {
	q := x.query()
	filter := queries.CampaignQuery{Page: q.page("updated_at", "name", "id"), CampaignType: wire.CampaignLoyaltyProgram}
	return handleQuery(x, q, filter, x.server.engine.Campaigns.Campaigns)
}

// listMembers handles GET /v1/loyalties/{campaignId}/members.
func listMembers(x *exchange) error {
	q := x.query()
	q.unsupported("ids")
	filter := queries.VoucherQuery{Page: q.page("code", "updated_at"), Customer: q.text("customer"), Code: q.text("code")}
	filter.After, filter.Before = q.created()
	return handleNestedQuery(x, q, filter, x.server.engine.Loyalty.Members)
}

// memberParams reads the optional program and the member from the path.
func (x *exchange) memberParams() (program, member string, err error) {
	if program, err = x.pathParam("campaignId"); err == nil {
		member, err = x.pathParam("memberId")
	}
	x.code = member
	return program, member, err
}

func getMember(x *exchange) error {
	program, member, err := x.memberParams()
	if err != nil {
		return err
	}
	return x.respond(x.server.engine.Loyalty.Member(x.ctx, x.call, program, member))
}

func putOfMember[Q, T any](put func(ctx context.Context, c engine.Call, program, member string, req *Q) (*T, error)) handler {
	return func(x *exchange) error {
		program, member, err := x.memberParams()
		if err != nil {
			return err
		}
		return handleBody(x, func(ctx context.Context, c engine.Call, req *Q) (*T, error) {
			return put(ctx, c, program, member, req)
		})
	}
}

func listMemberTransactions(x *exchange) error {
	// Older callers pass page 1 in the argument position that SDKs use for order.
	if args := x.query().args; string(args.Peek("order")) == "1" {
		args.Del("order")
	}
	return listOfMember(x.server.engine.Loyalty.MemberTransactions)(x)
}

func listOfMember[T any](list func(context.Context, engine.Call, string, string, queries.Page) (*wire.List[T], error)) handler {
	return func(x *exchange) error {
		program, member, err := x.memberParams()
		if err != nil {
			return err
		}
		q := x.query()
		page := q.pageAfterID("id")
		if q.err != nil {
			return q.err
		}
		return x.respond(list(x.ctx, x.call, program, member, page))
	}
}

// listTransactionsOf lists the transactions of all cards in a campaign or program.
func listTransactionsOf(list func(context.Context, engine.Call, string, queries.Page) (*wire.List[wire.Transaction], error)) handler {
	return func(x *exchange) error {
		q := x.query()
		return handleNestedQuery(x, q, q.pageAfterID("id"), list)
	}
}

// listPointsExpiration handles GET /v1/loyalties/{campaignId}/members/{memberId}/points-expiration.
func listPointsExpiration(x *exchange) error {
	program, member, err := x.memberParams()
	if err != nil {
		return err
	}
	q := x.query()
	page := q.page("expires_at")
	if q.err != nil {
		return q.err
	}
	return x.respond(x.server.engine.Vouchers.PointsExpiration(x.ctx, x.call, program, member, page))
}

// changePendingPoints handles POST
// /v1/loyalties/members/{memberId}/pending-points/{pendingPointsId}/balance.
func changePendingPoints(x *exchange) error {
	req, err := decode[wire.PendingChange, noResponse](x)
	if err != nil {
		return err
	}
	return x.handlePendingPoints(func(program, member, id string) (*wire.PointsChanged, error) {
		return x.server.engine.Loyalty.ChangePendingPoints(x.ctx, x.call, program, member, id, req.Points, false)
	})
}

func cancelPendingPoints(x *exchange) error {
	return x.handlePendingPoints(func(program, member, id string) (*wire.PointsChanged, error) {
		return x.server.engine.Loyalty.ChangePendingPoints(x.ctx, x.call, program, member, id, wire.Opt[int64]{}, true)
	})
}

func activatePendingPoints(x *exchange) error {
	return x.handlePendingPoints(func(program, member, id string) (*wire.PointsChanged, error) {
		return x.server.engine.Loyalty.ActivatePendingPoints(x.ctx, x.call, program, member, id)
	})
}

func (x *exchange) handlePendingPoints(change func(program, member, id string) (*wire.PointsChanged, error)) error {
	program, member, err := x.memberParams()
	if err != nil {
		return err
	}
	id, err := x.pathParam("pendingPointsId")
	if err != nil {
		return err
	}
	return x.respond(change(program, member, id))
}
