package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

// referralService manages referrers and referees. program may be empty.
type referralService interface {
	ReferralHolders(ctx context.Context, c engine.Call, program, codeOrID string, p engine.Page) (*wire.List[wire.ReferralHolder], error)
	AddReferees(ctx context.Context, c engine.Call, program, codeOrID string, req *wire.ReferralHoldersAdd) (*wire.ReferralHoldersAdded, error)
	RemoveReferee(ctx context.Context, c engine.Call, program, codeOrID, holder string) error
}

// Referral paths exist with and without the program.

func removeReferee(x *exchange) error {
	program, code, err := x.memberParams()
	if err != nil {
		return err
	}
	holder, err := x.pathParam("holderId")
	if err != nil {
		return err
	}
	return x.respondEmpty(x.server.engine.RemoveReferee(x.ctx, x.call, program, code, holder))
}
