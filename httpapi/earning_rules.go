package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

const earningRuleID = "earningRuleId"

// createEarningRules handles POST /v1/loyalties/{campaignId}/earning-rules, which takes an array.
func createEarningRules(x *exchange) error {
	return putOne(x, func(ctx context.Context, c engine.Call, program string, req *[]wire.EarningRuleCreate) (*[]wire.EarningRule, error) {
		rules, err := x.server.engine.Loyalty.CreateEarningRules(ctx, c, program, *req)
		return &rules, err
	})
}

func setEarningRuleEnabled(on bool) handler {
	return func(x *exchange) error {
		return readWithin(x, earningRuleID, func(ctx context.Context, c engine.Call, program, id string) (*wire.EarningRule, error) {
			return x.server.engine.Loyalty.SetEarningRuleEnabled(ctx, c, program, id, on)
		})
	}
}
