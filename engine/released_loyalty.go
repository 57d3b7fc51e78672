package engine

import (
	"context"

	"github.com/scrip-engine/scrip/wire"
)

// What programs reach of loyalty, under the names that this package has always had.

// ActivatePendingPoints has pending points come now.
func (e *Engine) ActivatePendingPoints(ctx context.Context, c Call, program string, member string, id string) (*wire.PointsChanged, error) {
	return e.loyalty.ActivatePendingPoints(ctx, c, program, member, id)
}

// AddMember gives a customer a card of a program: the one that the request names, or a free one.
func (e *Engine) AddMember(ctx context.Context, c Call, program string, req *wire.PublicationCreate) (*wire.Voucher, error) {
	return e.loyalty.AddMember(ctx, c, program, req)
}

// AddReferees says that a referral code has brought customers, who become known if they are not.
func (e *Engine) AddReferees(ctx context.Context, c Call, program string, ref string, req *wire.ReferralHoldersAdd) (*wire.ReferralHoldersAdded, error) {
	return e.loyalty.AddReferees(ctx, c, program, ref, req)
}

// AssignReward says what a reward costs in a program, for the first time.
func (e *Engine) AssignReward(ctx context.Context, c Call, program string, reward string, req *wire.RewardAssign) (*wire.RewardAssignment, error) {
	return e.loyalty.AssignReward(ctx, c, program, reward, req)
}

// AssignedReward reads the reward of an assignment.
func (e *Engine) AssignedReward(ctx context.Context, c Call, program string, id string) (*wire.Reward, error) {
	return e.loyalty.AssignedReward(ctx, c, program, id)
}

// Assignment reads what a reward costs in a program.
func (e *Engine) Assignment(ctx context.Context, c Call, within string, id string) (*wire.RewardAssignment, error) {
	return e.loyalty.Assignment(ctx, c, within, id)
}

// Assignments lists those of a program or a reward.
func (e *Engine) Assignments(ctx context.Context, c Call, within string, p Page) (*wire.List[wire.RewardAssignment], error) {
	return e.loyalty.Assignments(ctx, c, within, p)
}

// ChangePendingPoints adds to pending points or takes some of them; all: they are cancelled.
func (e *Engine) ChangePendingPoints(ctx context.Context, c Call, program string, member string, id string, points wire.Opt[int64], all bool) (*wire.PointsChanged, error) {
	return e.loyalty.ChangePendingPoints(ctx, c, program, member, id, points, all)
}

// ChangePoints adds points to a card or takes some off.
func (e *Engine) ChangePoints(ctx context.Context, c Call, program string, ref string, req *wire.PointsChange) (*wire.PointsChanged, error) {
	return e.loyalty.ChangePoints(ctx, c, program, ref, req)
}

// CreateEarningRules adds rules to a program. Orders that are paid from then on follow them.
func (e *Engine) CreateEarningRules(ctx context.Context, c Call, program string, req []wire.EarningRuleCreate) ([]wire.EarningRule, error) {
	return e.loyalty.CreateEarningRules(ctx, c, program, req)
}

// CreateLoyaltyProgram creates a campaign of loyalty cards.
func (e *Engine) CreateLoyaltyProgram(ctx context.Context, c Call, req *wire.CampaignCreate) (*wire.Campaign, error) {
	return e.loyalty.CreateLoyaltyProgram(ctx, c, req)
}

// CreateReward creates a reward.
func (e *Engine) CreateReward(ctx context.Context, c Call, req *wire.RewardPut) (*wire.Reward, error) {
	return e.loyalty.CreateReward(ctx, c, req)
}

// DeleteAssignment takes a reward out of a program.
func (e *Engine) DeleteAssignment(ctx context.Context, c Call, within string, id string) error {
	return e.loyalty.DeleteAssignment(ctx, c, within, id)
}

// DeleteEarningRule ends a rule. What orders have earned by it stays, and goes back with them.
func (e *Engine) DeleteEarningRule(ctx context.Context, c Call, program string, id string) error {
	return e.loyalty.DeleteEarningRule(ctx, c, program, id)
}

// DeleteLoyaltyProgram is DeleteCampaign for a program.
func (e *Engine) DeleteLoyaltyProgram(ctx context.Context, c Call, ref string) (*wire.Accepted, error) {
	return e.loyalty.DeleteLoyaltyProgram(ctx, c, ref)
}

// DeleteReward deletes a reward with its assignments. What members got stays theirs.
func (e *Engine) DeleteReward(ctx context.Context, c Call, id string) error {
	return e.loyalty.DeleteReward(ctx, c, id)
}

// EarningRule reads a rule of a program.
func (e *Engine) EarningRule(ctx context.Context, c Call, program string, id string) (*wire.EarningRule, error) {
	return e.loyalty.EarningRule(ctx, c, program, id)
}

// EarningRules lists the rules of a program.
func (e *Engine) EarningRules(ctx context.Context, c Call, program string, p Page) (*wire.List[wire.EarningRule], error) {
	return e.loyalty.EarningRules(ctx, c, program, p)
}

// LoyaltyProgram reads a program by name or id.
func (e *Engine) LoyaltyProgram(ctx context.Context, c Call, ref string) (*wire.Campaign, error) {
	return e.loyalty.LoyaltyProgram(ctx, c, ref)
}

// Member reads a card by its code or id. program is the campaign that it must be of, or "".
func (e *Engine) Member(ctx context.Context, c Call, program string, ref string) (*wire.Voucher, error) {
	return e.loyalty.Member(ctx, c, program, ref)
}

// MemberActivity lists what happened to a loyalty card.
func (e *Engine) MemberActivity(ctx context.Context, c Call, program string, ref string, p Page) (*wire.List[wire.Event], error) {
	return e.loyalty.MemberActivity(ctx, c, program, ref, p)
}

// MemberRewards lists what a member can have for points; affordable leaves out what costs more than
// the member can spend.
func (e *Engine) MemberRewards(ctx context.Context, c Call, member string, affordable bool, p Page) (*wire.List[wire.MemberReward], error) {
	return e.loyalty.MemberRewards(ctx, c, member, affordable, p)
}

// MemberTransactions lists the ledger of a card.
func (e *Engine) MemberTransactions(ctx context.Context, c Call, program string, ref string, p Page) (*wire.List[wire.Transaction], error) {
	return e.loyalty.MemberTransactions(ctx, c, program, ref, p)
}

// Members lists the cards of a program.
func (e *Engine) Members(ctx context.Context, c Call, program string, q VoucherQuery) (*wire.List[wire.Voucher], error) {
	return e.loyalty.Members(ctx, c, program, q)
}

// PendingPoints lists what is to come to a card, or with member "" to all cards of a program.
func (e *Engine) PendingPoints(ctx context.Context, c Call, program string, member string, p Page) (*wire.List[wire.PendingPoints], error) {
	return e.loyalty.PendingPoints(ctx, c, program, member, p)
}

// ProgramTransactions lists the ledgers of all cards of a program as one. What cards began with
// that were imported together stands in the ledger of each.
func (e *Engine) ProgramTransactions(ctx context.Context, c Call, program string, p Page) (*wire.List[wire.Transaction], error) {
	return e.loyalty.ProgramTransactions(ctx, c, program, p)
}

// RedeemReward spends points of a member for a reward, and gives it.
func (e *Engine) RedeemReward(ctx context.Context, c Call, program string, member string, req *wire.RedeemRequest) (*wire.Redemption, error) {
	return e.loyalty.RedeemReward(ctx, c, program, member, req)
}

// ReferralHolders lists who has a referral code, and whom it has brought.
func (e *Engine) ReferralHolders(ctx context.Context, c Call, program string, ref string, p Page) (*wire.List[wire.ReferralHolder], error) {
	return e.loyalty.ReferralHolders(ctx, c, program, ref, p)
}

// RemoveReferee takes back that a referral code has brought a customer.
func (e *Engine) RemoveReferee(ctx context.Context, c Call, program string, ref string, holder string) error {
	return e.loyalty.RemoveReferee(ctx, c, program, ref, holder)
}

// Reward reads a reward.
func (e *Engine) Reward(ctx context.Context, c Call, id string) (*wire.Reward, error) {
	return e.loyalty.Reward(ctx, c, id)
}

// Rewards lists rewards.
func (e *Engine) Rewards(ctx context.Context, c Call, p Page) (*wire.List[wire.Reward], error) {
	return e.loyalty.Rewards(ctx, c, p)
}

// SetEarningRuleEnabled switches a rule on or off.
func (e *Engine) SetEarningRuleEnabled(ctx context.Context, c Call, program string, id string, on bool) (*wire.EarningRule, error) {
	return e.loyalty.SetEarningRuleEnabled(ctx, c, program, id, on)
}

// UpdateAssignment changes what a reward costs. within is the program or the reward, or "".
func (e *Engine) UpdateAssignment(ctx context.Context, c Call, within string, id string, req *wire.RewardAssign) (*wire.RewardAssignment, error) {
	return e.loyalty.UpdateAssignment(ctx, c, within, id, req)
}

// UpdateEarningRule changes the fields that the request names. What orders have earned stays.
func (e *Engine) UpdateEarningRule(ctx context.Context, c Call, program string, id string, req *wire.EarningRuleUpdate) (*wire.EarningRule, error) {
	return e.loyalty.UpdateEarningRule(ctx, c, program, id, req)
}

// UpdateLoyaltyProgram is UpdateCampaign for a program.
func (e *Engine) UpdateLoyaltyProgram(ctx context.Context, c Call, ref string, req *wire.CampaignUpdate) (*wire.Campaign, error) {
	return e.loyalty.UpdateLoyaltyProgram(ctx, c, ref, req)
}

// UpdateReward changes the fields that the request has.
func (e *Engine) UpdateReward(ctx context.Context, c Call, id string, req *wire.RewardPut) (*wire.Reward, error) {
	return e.loyalty.UpdateReward(ctx, c, id, req)
}

// EstimatePoints says what an order would earn in a program if it were paid now, and its customer had a card. It goes
// the way of an order that is paid, and writes nothing.
func (e *Engine) EstimatePoints(ctx context.Context, c Call, program string, req *wire.PointsEstimateRequest) (*wire.PointsEstimate, error) {
	return e.loyalty.EstimatePoints(ctx, c, program, req)
}

// CreateLoyaltyTiers adds tiers to a program. Members are in them at once.
func (e *Engine) CreateLoyaltyTiers(ctx context.Context, c Call, program string, req []wire.LoyaltyTierCreate) ([]wire.LoyaltyTier, error) {
	return e.loyalty.CreateLoyaltyTiers(ctx, c, program, req)
}

// LoyaltyTier reads a tier of a program.
func (e *Engine) LoyaltyTier(ctx context.Context, c Call, program, id string) (*wire.LoyaltyTier, error) {
	return e.loyalty.LoyaltyTier(ctx, c, program, id)
}

// LoyaltyTiers lists the tiers of a program.
func (e *Engine) LoyaltyTiers(ctx context.Context, c Call, program string, p Page) (*wire.List[wire.LoyaltyTier], error) {
	return e.loyalty.LoyaltyTiers(ctx, c, program, p)
}

// DeleteLoyaltyTier takes a tier out of its program. What its members have earned stays.
func (e *Engine) DeleteLoyaltyTier(ctx context.Context, c Call, program, id string) error {
	return e.loyalty.DeleteLoyaltyTier(ctx, c, program, id)
}

// MemberTiers lists the tier that a member is in, or none.
func (e *Engine) MemberTiers(ctx context.Context, c Call, member string) (*wire.List[wire.LoyaltyTier], error) {
	return e.loyalty.MemberTiers(ctx, c, member)
}

// TierEarningRules lists the earning rules of a program as they are for the members of a tier. A rule whose
// proportional points are multiplied keeps its rate: the tier multiplies what that comes to.
func (e *Engine) TierEarningRules(ctx context.Context, c Call, program, id string, p Page) (*wire.List[wire.EarningRule], error) {
	return e.loyalty.TierEarningRules(ctx, c, program, id, p)
}

// TierRewards lists the rewards of a program with what they cost the members of a tier.
func (e *Engine) TierRewards(ctx context.Context, c Call, program, id string, p Page) (*wire.List[wire.MemberReward], error) {
	return e.loyalty.TierRewards(ctx, c, program, id, p)
}
