package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

const loyaltyTierID = "loyaltyTierId"

// createLoyaltyTiers handles POST /v1/loyalties/{campaignId}/tiers, which takes an array.
func createLoyaltyTiers(x *exchange) error {
	return putOne(x, func(ctx context.Context, c engine.Call, program string, req *[]wire.LoyaltyTierCreate) (*[]wire.LoyaltyTier, error) {
		tiers, err := x.server.engine.Loyalty.CreateLoyaltyTiers(ctx, c, program, *req)
		return &tiers, err
	})
}

func listOfTier[T any](list func(context.Context, engine.Call, string, string, queries.Page) (*wire.List[T], error)) handler {
	return func(x *exchange) error {
		q, page := x.catalogPage()
		if q.err != nil {
			return q.err
		}
		return readWithin(x, loyaltyTierID, func(ctx context.Context, c engine.Call, program, id string) (*wire.List[T], error) {
			return list(ctx, c, program, id, page)
		})
	}
}

// listMemberTiers handles GET /v1/loyalties/members/{memberId}/tiers.
func listMemberTiers(x *exchange) error {
	_, member, err := x.memberParams()
	if err != nil {
		return err
	}
	return x.respond(x.server.engine.Loyalty.MemberTiers(x.ctx, x.call, member))
}
