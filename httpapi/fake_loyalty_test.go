package httpapi

import (
	"context"
	"fmt"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

func (f *fake) CreateLoyaltyProgram(_ context.Context, c engine.Call, req *wire.CampaignCreate) (*wire.Campaign, error) {
	return &wire.Campaign{ID: "camp_1"}, f.saw(c, "CreateLoyaltyProgram", req.Name)
}

func (f *fake) LoyaltyProgram(_ context.Context, c engine.Call, ref string) (*wire.Campaign, error) {
	return &wire.Campaign{ID: "camp_1"}, f.saw(c, "LoyaltyProgram", ref)
}

func (f *fake) UpdateLoyaltyProgram(_ context.Context, c engine.Call, ref string, req *wire.CampaignUpdate) (*wire.Campaign, error) {
	return &wire.Campaign{ID: "camp_1"}, f.saw(c, "UpdateLoyaltyProgram", ref, req.Description.Value)
}

func (f *fake) DeleteLoyaltyProgram(_ context.Context, c engine.Call, ref string) (*wire.Accepted, error) {
	return &wire.Accepted{AsyncActionID: "aa_1"}, f.saw(c, "DeleteLoyaltyProgram", ref)
}

func (f *fake) ProgramTransactions(_ context.Context, c engine.Call, program string, p engine.Page) (*wire.List[wire.Transaction], error) {
	return &wire.List[wire.Transaction]{DataRef: wire.ListData}, f.saw(c, "ProgramTransactions", program, p.Limit)
}

func (f *fake) Members(_ context.Context, c engine.Call, program string, q engine.VoucherQuery) (*wire.List[wire.Voucher], error) {
	return &wire.List[wire.Voucher]{DataRef: wire.ListVouchers}, f.saw(c, "Members", program, q.Customer, q.Code)
}

func (f *fake) AddMember(_ context.Context, c engine.Call, program string, req *wire.PublicationCreate) (*wire.Voucher, error) {
	return &wire.Voucher{ID: "v_1"}, f.saw(c, "AddMember", program, req.Customer.SourceID)
}

func (f *fake) Member(_ context.Context, c engine.Call, program, ref string) (*wire.Voucher, error) {
	return &wire.Voucher{ID: "v_1"}, f.saw(c, "Member", quoted(program, ref))
}

func quoted(program, ref string) string { return fmt.Sprintf("%q %q", program, ref) }

func (f *fake) ChangePoints(_ context.Context, c engine.Call, program, ref string, req *wire.PointsChange) (*wire.PointsChanged, error) {
	return &wire.PointsChanged{Object: "balance"}, f.saw(c, "ChangePoints", quoted(program, ref), req.Points.Value)
}

func (f *fake) MemberTransactions(_ context.Context, c engine.Call, program, ref string, p engine.Page) (*wire.List[wire.Transaction], error) {
	return &wire.List[wire.Transaction]{DataRef: wire.ListData}, f.saw(c, "MemberTransactions", quoted(program, ref), p.Cursor)
}

func (f *fake) MemberActivity(_ context.Context, c engine.Call, program, ref string, p engine.Page) (*wire.List[wire.Event], error) {
	return &wire.List[wire.Event]{DataRef: wire.ListData}, f.saw(c, "MemberActivity", quoted(program, ref), p.Cursor)
}

func (f *fake) PointsExpiration(_ context.Context, c engine.Call, program, ref string, p engine.Page) (*wire.List[wire.PointsBucket], error) {
	return &wire.List[wire.PointsBucket]{DataRef: wire.ListData}, f.saw(c, "PointsExpiration", quoted(program, ref), p.Number)
}

func (f *fake) ExportPointsExpiration(_ context.Context, c engine.Call, program string, _ *wire.ExportCreate) (*wire.Export, error) {
	return &wire.Export{ID: "exp_1"}, f.saw(c, "ExportPointsExpiration", program)
}

func (f *fake) PendingPoints(_ context.Context, c engine.Call, program, ref string, p engine.Page) (*wire.List[wire.PendingPoints], error) {
	return &wire.List[wire.PendingPoints]{DataRef: wire.ListData}, f.saw(c, "PendingPoints", quoted(program, ref), p.Cursor)
}

func (f *fake) ChangePendingPoints(_ context.Context, c engine.Call, program, ref, id string, points wire.Opt[int64], all bool) (*wire.PointsChanged, error) {
	return &wire.PointsChanged{}, f.saw(c, "ChangePendingPoints", quoted(program, ref), id, points.Value, all)
}

func (f *fake) ActivatePendingPoints(_ context.Context, c engine.Call, program, ref, id string) (*wire.PointsChanged, error) {
	return &wire.PointsChanged{}, f.saw(c, "ActivatePendingPoints", quoted(program, ref), id)
}

func (f *fake) ExportPoints(_ context.Context, c engine.Call, program, member string, _ *wire.ExportCreate) (*wire.Export, error) {
	return &wire.Export{ID: "exp_1"}, f.saw(c, "ExportPoints", quoted(program, member))
}

func (f *fake) CreateEarningRules(_ context.Context, c engine.Call, program string, req []wire.EarningRuleCreate) ([]wire.EarningRule, error) {
	return []wire.EarningRule{{ID: "ern_1"}}, f.saw(c, "CreateEarningRules", program, len(req))
}

func (f *fake) EarningRule(_ context.Context, c engine.Call, program, id string) (*wire.EarningRule, error) {
	return &wire.EarningRule{ID: id}, f.saw(c, "EarningRule", program, id)
}

func (f *fake) EarningRules(_ context.Context, c engine.Call, program string, p engine.Page) (*wire.List[wire.EarningRule], error) {
	return &wire.List[wire.EarningRule]{DataRef: wire.ListData}, f.saw(c, "EarningRules", program, p.Limit)
}

func (f *fake) UpdateEarningRule(_ context.Context, c engine.Call, program, id string, req *wire.EarningRuleUpdate) (*wire.EarningRule, error) {
	return &wire.EarningRule{ID: id}, f.saw(c, "UpdateEarningRule", program, id, req.Active.Value)
}

func (f *fake) SetEarningRuleEnabled(_ context.Context, c engine.Call, program, id string, on bool) (*wire.EarningRule, error) {
	return &wire.EarningRule{ID: id}, f.saw(c, "SetEarningRuleEnabled", program, id, on)
}

func (f *fake) DeleteEarningRule(_ context.Context, c engine.Call, program, id string) error {
	return f.saw(c, "DeleteEarningRule", program, id)
}

func (f *fake) CreateReward(_ context.Context, c engine.Call, req *wire.RewardPut) (*wire.Reward, error) {
	return &wire.Reward{ID: "rew_1"}, f.saw(c, "CreateReward", req.Name)
}

func (f *fake) Reward(_ context.Context, c engine.Call, id string) (*wire.Reward, error) {
	return &wire.Reward{ID: id}, f.saw(c, "Reward", id)
}

func (f *fake) Rewards(_ context.Context, c engine.Call, p engine.Page) (*wire.List[wire.Reward], error) {
	return &wire.List[wire.Reward]{DataRef: wire.ListData}, f.saw(c, "Rewards", p.Limit)
}

func (f *fake) UpdateReward(_ context.Context, c engine.Call, id string, req *wire.RewardPut) (*wire.Reward, error) {
	return &wire.Reward{ID: id}, f.saw(c, "UpdateReward", id, req.Name)
}

func (f *fake) DeleteReward(_ context.Context, c engine.Call, id string) error {
	return f.saw(c, "DeleteReward", id)
}

func (f *fake) AssignReward(_ context.Context, c engine.Call, program, reward string, _ *wire.RewardAssign) (*wire.RewardAssignment, error) {
	return &wire.RewardAssignment{ID: "rewa_1"}, f.saw(c, "AssignReward", program, reward)
}

func (f *fake) Assignment(_ context.Context, c engine.Call, within, id string) (*wire.RewardAssignment, error) {
	return &wire.RewardAssignment{ID: id}, f.saw(c, "Assignment", within, id)
}

func (f *fake) Assignments(_ context.Context, c engine.Call, within string, p engine.Page) (*wire.List[wire.RewardAssignment], error) {
	return &wire.List[wire.RewardAssignment]{DataRef: wire.ListData}, f.saw(c, "Assignments", within, p.Limit)
}

func (f *fake) UpdateAssignment(_ context.Context, c engine.Call, within, id string, req *wire.RewardAssign) (*wire.RewardAssignment, error) {
	return &wire.RewardAssignment{ID: id}, f.saw(c, "UpdateAssignment", within, id, req.Parameters.Loyalty.Points.Value)
}

func (f *fake) DeleteAssignment(_ context.Context, c engine.Call, within, id string) error {
	return f.saw(c, "DeleteAssignment", within, id)
}

func (f *fake) AssignedReward(_ context.Context, c engine.Call, program, id string) (*wire.Reward, error) {
	return &wire.Reward{ID: "rew_1"}, f.saw(c, "AssignedReward", program, id)
}

func (f *fake) MemberRewards(_ context.Context, c engine.Call, member string, affordable bool, _ engine.Page) (*wire.List[wire.MemberReward], error) {
	return &wire.List[wire.MemberReward]{DataRef: wire.ListData}, f.saw(c, "MemberRewards", member, affordable)
}

func (f *fake) RedeemReward(_ context.Context, c engine.Call, program, member string, req *wire.RedeemRequest) (*wire.Redemption, error) {
	return &wire.Redemption{ID: "r_1"}, f.saw(c, "RedeemReward", quoted(program, member), req.Redeemables[0].Reward.ID)
}

func (f *fake) CampaignTransactions(_ context.Context, c engine.Call, campaign string, p engine.Page) (*wire.List[wire.Transaction], error) {
	return &wire.List[wire.Transaction]{DataRef: wire.ListData}, f.saw(c, "CampaignTransactions", campaign, p.Limit)
}

func (f *fake) CampaignTotals(_ context.Context, c engine.Call, ref string) (*wire.CampaignTotals, error) {
	return &wire.CampaignTotals{}, f.saw(c, "CampaignTotals", ref)
}

func (f *fake) EstimatePoints(_ context.Context, c engine.Call, program string, req *wire.PointsEstimateRequest) (*wire.PointsEstimate, error) {
	return &wire.PointsEstimate{}, f.saw(c, "EstimatePoints", program, req.Order != nil)
}

func (f *fake) CreateLoyaltyTiers(_ context.Context, c engine.Call, program string, req []wire.LoyaltyTierCreate) ([]wire.LoyaltyTier, error) {
	return []wire.LoyaltyTier{}, f.saw(c, "CreateLoyaltyTiers", program, len(req))
}

func (f *fake) LoyaltyTier(_ context.Context, c engine.Call, program, id string) (*wire.LoyaltyTier, error) {
	return &wire.LoyaltyTier{}, f.saw(c, "LoyaltyTier", program, id)
}

func (f *fake) LoyaltyTiers(_ context.Context, c engine.Call, program string, p engine.Page) (*wire.List[wire.LoyaltyTier], error) {
	return &wire.List[wire.LoyaltyTier]{DataRef: wire.ListData}, f.saw(c, "LoyaltyTiers", program, p.Limit)
}

func (f *fake) DeleteLoyaltyTier(_ context.Context, c engine.Call, program, id string) error {
	return f.saw(c, "DeleteLoyaltyTier", program, id)
}

func (f *fake) MemberTiers(_ context.Context, c engine.Call, member string) (*wire.List[wire.LoyaltyTier], error) {
	return &wire.List[wire.LoyaltyTier]{DataRef: wire.ListData}, f.saw(c, "MemberTiers", member)
}

func (f *fake) TierEarningRules(_ context.Context, c engine.Call, program, id string, p engine.Page) (*wire.List[wire.EarningRule], error) {
	return &wire.List[wire.EarningRule]{DataRef: wire.ListData}, f.saw(c, "TierEarningRules", program, id, p.Limit)
}

func (f *fake) TierRewards(_ context.Context, c engine.Call, program, id string, p engine.Page) (*wire.List[wire.MemberReward], error) {
	return &wire.List[wire.MemberReward]{DataRef: wire.ListData}, f.saw(c, "TierRewards", program, id, p.Limit)
}
