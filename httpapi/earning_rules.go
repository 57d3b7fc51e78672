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
		rules, err := x.server.engine.CreateEarningRules(ctx, c, program, *req)
		return &rules, err
	})
}

func listEarningRules(x *exchange) error { return listWithin(x, x.server.engine.EarningRules) }

func getEarningRule(x *exchange) error {
	return readWithin(x, earningRuleID, x.server.engine.EarningRule)
}

func updateEarningRule(x *exchange) error {
	return putWithin(x, earningRuleID, x.server.engine.UpdateEarningRule)
}

func deleteEarningRule(x *exchange) error {
	return deleteWithin(x, earningRuleID, x.server.engine.DeleteEarningRule)
}

func enableEarningRule(x *exchange) error  { return setEarningRuleEnabled(x, true) }
func disableEarningRule(x *exchange) error { return setEarningRuleEnabled(x, false) }

func setEarningRuleEnabled(x *exchange, on bool) error {
	return readWithin(x, earningRuleID, func(ctx context.Context, c engine.Call, program, id string) (*wire.EarningRule, error) {
		return x.server.engine.SetEarningRuleEnabled(ctx, c, program, id, on)
	})
}

// estimatePoints handles POST /v1/loyalties/{campaignId}/qualifications.
func estimatePoints(x *exchange) error { return putOne(x, x.server.engine.EstimatePoints) }
