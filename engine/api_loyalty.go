package engine

import (
	"context"

	"github.com/scrip-engine/scrip/wire"
)

// ActivatePendingPoints activates pending points immediately.
func (e *Engine) ActivatePendingPoints(ctx context.Context, c Call, program string, member string, id string) (*wire.PointsChanged, error) {
	return e.loyalty.ActivatePendingPoints(ctx, c, program, member, id)
}

// AddMember assigns a customer the requested loyalty card, or an available one.
func (e *Engine) AddMember(ctx context.Context, c Call, program string, req *wire.PublicationCreate) (*wire.Voucher, error) {
	return e.loyalty.AddMember(ctx, c, program, req)
}

// AddReferees records customers as referred by a code, creating them if necessary.
func (e *Engine) AddReferees(ctx context.Context, c Call, program string, ref string, req *wire.ReferralHoldersAdd) (*wire.ReferralHoldersAdded, error) {
	return e.loyalty.AddReferees(ctx, c, program, ref, req)
}

// AssignReward adds a reward to a program at a price in points.
func (e *Engine) AssignReward(ctx context.Context, c Call, program string, reward string, req *wire.RewardAssign) (*wire.RewardAssignment, error) {
	return e.loyalty.AssignReward(ctx, c, program, reward, req)
}

// AssignedReward reads the reward of an assignment.
func (e *Engine) AssignedReward(ctx context.Context, c Call, program string, id string) (*wire.Reward, error) {
	return e.loyalty.AssignedReward(ctx, c, program, id)
}

// Assignment returns a reward assignment.
func (e *Engine) Assignment(ctx context.Context, c Call, within string, id string) (*wire.RewardAssignment, error) {
	return e.loyalty.Assignment(ctx, c, within, id)
}

// Assignments lists the assignments of a program or reward.
func (e *Engine) Assignments(ctx context.Context, c Call, within string, p Page) (*wire.List[wire.RewardAssignment], error) {
	return e.loyalty.Assignments(ctx, c, within, p)
}

// ChangePendingPoints adjusts pending points, or cancels them if all is set.
func (e *Engine) ChangePendingPoints(ctx context.Context, c Call, program string, member string, id string, points wire.Opt[int64], all bool) (*wire.PointsChanged, error) {
	return e.loyalty.ChangePendingPoints(ctx, c, program, member, id, points, all)
}

// ChangePoints credits or debits a card's points.
func (e *Engine) ChangePoints(ctx context.Context, c Call, program string, ref string, req *wire.PointsChange) (*wire.PointsChanged, error) {
	return e.loyalty.ChangePoints(ctx, c, program, ref, req)
}

// CreateEarningRules adds rules to a program. They apply to orders paid afterward.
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

// DeleteAssignment removes a reward from a program.
func (e *Engine) DeleteAssignment(ctx context.Context, c Call, within string, id string) error {
	return e.loyalty.DeleteAssignment(ctx, c, within, id)
}

// DeleteEarningRule deletes a rule. Points already earned remain, and are still reversed with their
// orders.
func (e *Engine) DeleteEarningRule(ctx context.Context, c Call, program string, id string) error {
	return e.loyalty.DeleteEarningRule(ctx, c, program, id)
}

// DeleteLoyaltyProgram is DeleteCampaign for a program.
func (e *Engine) DeleteLoyaltyProgram(ctx context.Context, c Call, ref string) (*wire.Accepted, error) {
	return e.loyalty.DeleteLoyaltyProgram(ctx, c, ref)
}

// DeleteReward deletes a reward and its assignments. Members keep redeemed rewards.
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

// MemberActivity lists the events of a loyalty card.
func (e *Engine) MemberActivity(ctx context.Context, c Call, program string, ref string, p Page) (*wire.List[wire.Event], error) {
	return e.loyalty.MemberActivity(ctx, c, program, ref, p)
}

// MemberRewards lists the rewards available to a member, optionally only the affordable ones.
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

// PendingPoints lists the pending points of a card, or of the whole program if member is "".
func (e *Engine) PendingPoints(ctx context.Context, c Call, program string, member string, p Page) (*wire.List[wire.PendingPoints], error) {
	return e.loyalty.PendingPoints(ctx, c, program, member, p)
}

// ProgramTransactions lists the combined ledger of a program's cards. Opening balances from bulk
// imports appear in each card's own ledger.
func (e *Engine) ProgramTransactions(ctx context.Context, c Call, program string, p Page) (*wire.List[wire.Transaction], error) {
	return e.loyalty.ProgramTransactions(ctx, c, program, p)
}

// RedeemReward spends a member's points and issues the reward.
func (e *Engine) RedeemReward(ctx context.Context, c Call, program string, member string, req *wire.RedeemRequest) (*wire.Redemption, error) {
	return e.loyalty.RedeemReward(ctx, c, program, member, req)
}

// ReferralHolders lists a referral code's referrer and referees.
func (e *Engine) ReferralHolders(ctx context.Context, c Call, program string, ref string, p Page) (*wire.List[wire.ReferralHolder], error) {
	return e.loyalty.ReferralHolders(ctx, c, program, ref, p)
}

// RemoveReferee removes a referee from a referral code.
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

// SetEarningRuleEnabled enables or disables an earning rule.
func (e *Engine) SetEarningRuleEnabled(ctx context.Context, c Call, program string, id string, on bool) (*wire.EarningRule, error) {
	return e.loyalty.SetEarningRuleEnabled(ctx, c, program, id, on)
}

// UpdateAssignment changes a reward's price. within identifies the program or the reward.
func (e *Engine) UpdateAssignment(ctx context.Context, c Call, within string, id string, req *wire.RewardAssign) (*wire.RewardAssignment, error) {
	return e.loyalty.UpdateAssignment(ctx, c, within, id, req)
}

// UpdateEarningRule updates the fields set in req. Points already earned are unaffected.
func (e *Engine) UpdateEarningRule(ctx context.Context, c Call, program string, id string, req *wire.EarningRuleUpdate) (*wire.EarningRule, error) {
	return e.loyalty.UpdateEarningRule(ctx, c, program, id, req)
}

// UpdateLoyaltyProgram is UpdateCampaign for a program.
func (e *Engine) UpdateLoyaltyProgram(ctx context.Context, c Call, ref string, req *wire.CampaignUpdate) (*wire.Campaign, error) {
	return e.loyalty.UpdateLoyaltyProgram(ctx, c, ref, req)
}

// UpdateReward updates the given fields of a reward.
func (e *Engine) UpdateReward(ctx context.Context, c Call, id string, req *wire.RewardPut) (*wire.Reward, error) {
	return e.loyalty.UpdateReward(ctx, c, id, req)
}

// EstimatePoints returns the points that an order would earn if a member paid it now. It uses the
// same calculation as a paid order and writes nothing.
func (e *Engine) EstimatePoints(ctx context.Context, c Call, program string, req *wire.PointsEstimateRequest) (*wire.PointsEstimate, error) {
	return e.loyalty.EstimatePoints(ctx, c, program, req)
}

// CreateLoyaltyTiers adds tiers to a program, effective immediately.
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

// DeleteLoyaltyTier deletes a tier. Points already earned are unaffected.
func (e *Engine) DeleteLoyaltyTier(ctx context.Context, c Call, program, id string) error {
	return e.loyalty.DeleteLoyaltyTier(ctx, c, program, id)
}

// MemberTiers lists the tier that a member is in, or none.
func (e *Engine) MemberTiers(ctx context.Context, c Call, member string) (*wire.List[wire.LoyaltyTier], error) {
	return e.loyalty.MemberTiers(ctx, c, member)
}

// TierEarningRules lists a program's earning rules as they apply in a tier. Proportional rules keep
// their rate, since the multiplier applies to the result.
func (e *Engine) TierEarningRules(ctx context.Context, c Call, program, id string, p Page) (*wire.List[wire.EarningRule], error) {
	return e.loyalty.TierEarningRules(ctx, c, program, id, p)
}

// TierRewards lists a program's rewards at a tier's prices.
func (e *Engine) TierRewards(ctx context.Context, c Call, program, id string, p Page) (*wire.List[wire.MemberReward], error) {
	return e.loyalty.TierRewards(ctx, c, program, id, p)
}
