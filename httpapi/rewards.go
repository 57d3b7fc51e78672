package httpapi

import (
	"cmp"
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

// assignToProgram handles POST /v1/rewards/{rewardId}/assignments.
func assignToProgram(x *exchange) error {
	return putOne(x, func(ctx context.Context, c engine.Call, reward string, req *wire.RewardAssign) (*wire.RewardAssignment, error) {
		return x.server.engine.Loyalty.AssignReward(ctx, c, req.Campaign, reward, req)
	})
}

// assignRewards handles POST /v1/loyalties/{campaignId}/rewards, which takes an array.
func assignRewards(x *exchange) error {
	program, err := x.idParam()
	if err != nil {
		return err
	}
	list, err := decode[[]wire.RewardAssign, wire.RewardAssignment](x)
	if err != nil {
		return err
	}
	created := make([]*wire.RewardAssignment, 0, len(*list))
	for i := range *list {
		req, call := &(*list)[i], x.call
		if call.Key != "" {
			call.Key += "\x00" + req.Reward
		}
		assignment, err := x.server.engine.Loyalty.AssignReward(x.ctx, call, program, req.Reward, req)
		if err != nil {
			return err
		}
		created = append(created, assignment)
	}
	return x.json(created)
}

const assignmentID = "assignmentId"

// listMemberRewards handles GET /v1/loyalties/members/{memberId}/rewards.
func listMemberRewards(x *exchange) error {
	_, member, err := x.memberParams()
	if err != nil {
		return err
	}
	q := x.query()
	affordable, page := q.oneOf("affordable_only", "true", "false") == "true", q.page()
	if q.err != nil {
		return q.err
	}
	return x.respond(x.server.engine.Loyalty.MemberRewards(x.ctx, x.call, member, affordable, page))
}

// redeemReward spends points of a member for a reward.
func redeemReward(x *exchange) error {
	program, member, err := x.memberParams()
	if err != nil {
		return err
	}
	req := new(wire.RedeemRequest)
	if err := x.checkDecoded(req, req.DecodeFor(member, x.body)); err != nil {
		return err
	}
	if err := querySimulation(x, req); err != nil {
		return err
	}
	if err := x.acquireOrderMemory(req); err != nil {
		return err
	}
	x.reachedEngine = true
	out, err := x.server.engine.Loyalty.RedeemReward(x.ctx, x.call, program, member, req)
	if err != nil {
		return err
	}
	out.IdempotencyKey = cmp.Or(out.IdempotencyKey, x.call.Key)
	x.redactRedemption(req, out)
	return x.write(out)
}
