package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

// loyaltyService manages loyalty programs. In methods that take a member, program may be empty.
type loyaltyService interface {
	CreateLoyaltyProgram(ctx context.Context, c engine.Call, req *wire.CampaignCreate) (*wire.Campaign, error)
	LoyaltyProgram(ctx context.Context, c engine.Call, nameOrID string) (*wire.Campaign, error)
	UpdateLoyaltyProgram(ctx context.Context, c engine.Call, nameOrID string, req *wire.CampaignUpdate) (*wire.Campaign, error)
	DeleteLoyaltyProgram(ctx context.Context, c engine.Call, nameOrID string) (*wire.Accepted, error)
	ProgramTransactions(ctx context.Context, c engine.Call, program string, p engine.Page) (*wire.List[wire.Transaction], error)
	Members(ctx context.Context, c engine.Call, program string, q engine.VoucherQuery) (*wire.List[wire.Voucher], error)
	AddMember(ctx context.Context, c engine.Call, program string, req *wire.PublicationCreate) (*wire.Voucher, error)
	Member(ctx context.Context, c engine.Call, program, codeOrID string) (*wire.Voucher, error)
	ChangePoints(ctx context.Context, c engine.Call, program, codeOrID string, req *wire.PointsChange) (*wire.PointsChanged, error)
	MemberTransactions(ctx context.Context, c engine.Call, program, codeOrID string, p engine.Page) (*wire.List[wire.Transaction], error)
	MemberActivity(ctx context.Context, c engine.Call, program, codeOrID string, p engine.Page) (*wire.List[wire.Event], error)
	EstimatePoints(ctx context.Context, c engine.Call, program string, req *wire.PointsEstimateRequest) (*wire.PointsEstimate, error)
	CreateLoyaltyTiers(ctx context.Context, c engine.Call, program string, req []wire.LoyaltyTierCreate) ([]wire.LoyaltyTier, error)
	LoyaltyTier(ctx context.Context, c engine.Call, program, id string) (*wire.LoyaltyTier, error)
	LoyaltyTiers(ctx context.Context, c engine.Call, program string, p engine.Page) (*wire.List[wire.LoyaltyTier], error)
	DeleteLoyaltyTier(ctx context.Context, c engine.Call, program, id string) error
	MemberTiers(ctx context.Context, c engine.Call, member string) (*wire.List[wire.LoyaltyTier], error)
	TierEarningRules(ctx context.Context, c engine.Call, program, id string, p engine.Page) (*wire.List[wire.EarningRule], error)
	TierRewards(ctx context.Context, c engine.Call, program, id string, p engine.Page) (*wire.List[wire.MemberReward], error)
	// PointsExpiration lists a member's points by expiry.
	PointsExpiration(ctx context.Context, c engine.Call, program, codeOrID string, p engine.Page) (*wire.List[wire.PointsBucket], error)
	ExportPointsExpiration(ctx context.Context, c engine.Call, program string, req *wire.ExportCreate) (*wire.Export, error)
	// PendingPoints lists a member's pending points, or the program's if member is empty.
	PendingPoints(ctx context.Context, c engine.Call, program, member string, p engine.Page) (*wire.List[wire.PendingPoints], error)
	ChangePendingPoints(ctx context.Context, c engine.Call, program, member, id string, points wire.Opt[int64], all bool) (*wire.PointsChanged, error)
	ActivatePendingPoints(ctx context.Context, c engine.Call, program, member, id string) (*wire.PointsChanged, error)
	// ExportPoints exports a member's ledger, or the program's if member is empty.
	ExportPoints(ctx context.Context, c engine.Call, program, member string, req *wire.ExportCreate) (*wire.Export, error)

	CreateEarningRules(ctx context.Context, c engine.Call, program string, req []wire.EarningRuleCreate) ([]wire.EarningRule, error)
	EarningRule(ctx context.Context, c engine.Call, program, id string) (*wire.EarningRule, error)
	EarningRules(ctx context.Context, c engine.Call, program string, p engine.Page) (*wire.List[wire.EarningRule], error)
	UpdateEarningRule(ctx context.Context, c engine.Call, program, id string, req *wire.EarningRuleUpdate) (*wire.EarningRule, error)
	SetEarningRuleEnabled(ctx context.Context, c engine.Call, program, id string, on bool) (*wire.EarningRule, error)
	DeleteEarningRule(ctx context.Context, c engine.Call, program, id string) error

	CreateReward(ctx context.Context, c engine.Call, req *wire.RewardPut) (*wire.Reward, error)
	Reward(ctx context.Context, c engine.Call, id string) (*wire.Reward, error)
	Rewards(ctx context.Context, c engine.Call, p engine.Page) (*wire.List[wire.Reward], error)
	UpdateReward(ctx context.Context, c engine.Call, id string, req *wire.RewardPut) (*wire.Reward, error)
	DeleteReward(ctx context.Context, c engine.Call, id string) error
	// Assignments can be addressed through either the program or the reward.
	AssignReward(ctx context.Context, c engine.Call, program, reward string, req *wire.RewardAssign) (*wire.RewardAssignment, error)
	Assignment(ctx context.Context, c engine.Call, within, id string) (*wire.RewardAssignment, error)
	Assignments(ctx context.Context, c engine.Call, within string, p engine.Page) (*wire.List[wire.RewardAssignment], error)
	UpdateAssignment(ctx context.Context, c engine.Call, within, id string, req *wire.RewardAssign) (*wire.RewardAssignment, error)
	DeleteAssignment(ctx context.Context, c engine.Call, within, id string) error
	AssignedReward(ctx context.Context, c engine.Call, program, id string) (*wire.Reward, error)
	MemberRewards(ctx context.Context, c engine.Call, member string, affordable bool, p engine.Page) (*wire.List[wire.MemberReward], error)
	RedeemReward(ctx context.Context, c engine.Call, program, member string, req *wire.RedeemRequest) (*wire.Redemption, error)
}
