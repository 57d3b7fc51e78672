package engine

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/wire"
)

// What programs reach of offers, under the names that this package has always had.

type (
	// Answered is told how a redemption ended that its caller did not wait for.
	Answered = offers.Answered
	// AssignmentQuery filters the assignments of validation rules. Empty fields filter nothing.
	AssignmentQuery = offers.AssignmentQuery
	// CampaignQuery filters campaigns.
	CampaignQuery = offers.CampaignQuery
	// CustomerQuery filters customers.
	CustomerQuery = offers.CustomerQuery
	// LiabilityQuery asks what is owed on gift cards. An empty Campaign is the whole
	// project.
	LiabilityQuery = offers.LiabilityQuery
	// OrderQuery filters orders.
	OrderQuery = offers.OrderQuery
	// OverviewQuery asks for a page of the overview of campaigns. Empty fields filter nothing.
	OverviewQuery = offers.OverviewQuery
	// Page asks for a part of a list.
	Page = offers.Page
	// RedemptionQuery filters redemptions. Empty fields filter nothing.
	RedemptionQuery = offers.RedemptionQuery
	// RefusalCountQuery asks for counters of refusals. Empty fields filter nothing.
	RefusalCountQuery = offers.RefusalCountQuery
	// RefusalQuery filters the refusals that the nodes remember. Empty fields
	// filter nothing.
	RefusalQuery = offers.RefusalQuery
	// ReportQuery asks for the days From to To, as 2027-01-31, by the clocks of the project. Without
	// To the last one is today; without From there are reportDays.
	ReportQuery = offers.ReportQuery
	// TierQuery filters promotion tiers. Empty fields filter nothing.
	TierQuery = offers.TierQuery
	// VoucherQuery filters vouchers.
	VoucherQuery = offers.VoucherQuery
	// Wave is some requests that arrived together. It must be ended.
	Wave = offers.Wave
)

const (
	DefaultProject = offers.DefaultProject
)

var (
	// ErrPanic is what Answered is told where Redeem would have panicked. Whatever was
	// being done may have happened.
	ErrPanic = offers.ErrPanic
)

// AddVoucher issues one code of a campaign.
func (e *Engine) AddVoucher(ctx context.Context, c Call, campaign string, code string, req *wire.VoucherCreate) (*wire.Voucher, error) {
	return e.offers.AddVoucher(ctx, c, campaign, code, req)
}

// AssignValidationRule makes a campaign, a voucher or a promotion tier follow a rule. When it
// returns, each redemption of it meets the rule (P7).
func (e *Engine) AssignValidationRule(ctx context.Context, c Call, id string, req *wire.ValidationRuleAssign) (*wire.RuleAssignment, error) {
	return e.offers.AssignValidationRule(ctx, c, id, req)
}

// Campaign reads a campaign by name or id, linearizably.
func (e *Engine) Campaign(ctx context.Context, c Call, ref string) (*wire.Campaign, error) {
	return e.offers.Campaign(ctx, c, ref)
}

// CampaignLive shows a campaign as it goes, with the last minutes by second.
func (e *Engine) CampaignLive(ctx context.Context, c Call, ref string) (*wire.CampaignLive, error) {
	return e.offers.CampaignLive(ctx, c, ref)
}

// CampaignOverview says how campaigns are going: running ones first, and among them those that need
// somebody. Of each running campaign it reads counters, and sums by minute only of those on the
// page or near a limit.
func (e *Engine) CampaignOverview(ctx context.Context, c Call, q OverviewQuery) (*wire.CampaignOverview, error) {
	return e.offers.CampaignOverview(ctx, c, q)
}

// WeekOverview sums up this week of the project beside the last one, as of the views.
func (e *Engine) WeekOverview(ctx context.Context, c Call) (*wire.WeekOverview, error) {
	return e.offers.WeekOverview(ctx, c)
}

// CampaignReport sums up a campaign by day. It has everything that was acknowledged before the
// call.
func (e *Engine) CampaignReport(ctx context.Context, c Call, ref string, q ReportQuery) (*wire.CampaignReport, error) {
	return e.offers.CampaignReport(ctx, c, ref, q)
}

// CampaignStacks lists all stacks of a campaign.
func (e *Engine) CampaignStacks(ctx context.Context, c Call, campaign string) (*wire.List[wire.PromotionStack], error) {
	return e.offers.CampaignStacks(ctx, c, campaign)
}

// CampaignSummary counts a campaign's codes and redemptions, as of the views.
func (e *Engine) CampaignSummary(ctx context.Context, c Call, ref string) (*wire.CampaignSummary, error) {
	return e.offers.CampaignSummary(ctx, c, ref)
}

// CampaignTiers lists all tiers of a campaign in their hierarchy.
func (e *Engine) CampaignTiers(ctx context.Context, c Call, campaign string) (*wire.List[wire.PromotionTier], error) {
	return e.offers.CampaignTiers(ctx, c, campaign)
}

// CampaignTransactions lists the ledgers of all cards of a campaign as one. Vouchers that are no cards
// have none.
func (e *Engine) CampaignTransactions(ctx context.Context, c Call, campaign string, p Page) (*wire.List[wire.Transaction], error) {
	return e.offers.CampaignTransactions(ctx, c, campaign, p)
}

// Campaigns lists living campaigns.
func (e *Engine) Campaigns(ctx context.Context, c Call, q CampaignQuery) (*wire.List[wire.Campaign], error) {
	return e.offers.Campaigns(ctx, c, q)
}

// CreateCampaign opens a campaign. With more than one voucher a job makes the
// codes; it was written with the campaign, so no crash separates them.
func (e *Engine) CreateCampaign(ctx context.Context, c Call, req *wire.CampaignCreate) (*wire.Campaign, error) {
	return e.offers.CreateCampaign(ctx, c, req)
}

// CreatePromotionStack puts tiers of a campaign together under one id.
func (e *Engine) CreatePromotionStack(ctx context.Context, c Call, campaign string, req *wire.PromotionStackCreate) (*wire.PromotionStack, error) {
	return e.offers.CreatePromotionStack(ctx, c, campaign, req)
}

// CreatePromotionTier adds a tier to a campaign of the type PROMOTION. When it returns, the tier
// can be redeemed (P8).
func (e *Engine) CreatePromotionTier(ctx context.Context, c Call, campaign string, req *wire.PromotionTierCreate) (*wire.PromotionTier, error) {
	return e.offers.CreatePromotionTier(ctx, c, campaign, req)
}

// CreateValidationRule makes a validation rule, which nothing follows yet.
func (e *Engine) CreateValidationRule(ctx context.Context, c Call, req *wire.ValidationRuleCreate) (*wire.ValidationRule, error) {
	return e.offers.CreateValidationRule(ctx, c, req)
}

// CreateVoucher issues one code: the given text, or with an empty one a text
// that is drawn.
func (e *Engine) CreateVoucher(ctx context.Context, c Call, code string, req *wire.VoucherCreate) (*wire.Voucher, error) {
	return e.offers.CreateVoucher(ctx, c, code, req)
}

// Default is the embedding program's own call on the project default, with all
// rights.
func (e *Engine) Default() Call { return e.offers.Default() }

// DeleteCampaign ends a campaign and its codes. Redemptions stay. What is left to
// do after the fences is the job's, which the answer names.
func (e *Engine) DeleteCampaign(ctx context.Context, c Call, ref string) (*wire.Accepted, error) {
	return e.offers.DeleteCampaign(ctx, c, ref)
}

// DeletePromotionStack deletes a stack. Its tiers stay.
func (e *Engine) DeletePromotionStack(ctx context.Context, c Call, campaign string, id string) error {
	return e.offers.DeletePromotionStack(ctx, c, campaign, id)
}

// DeletePromotionTier deletes a tier. Its redemptions stay, and can be rolled back.
func (e *Engine) DeletePromotionTier(ctx context.Context, c Call, id string) error {
	return e.offers.DeletePromotionTier(ctx, c, id)
}

// DeleteValidationRule deletes a rule that nothing follows.
func (e *Engine) DeleteValidationRule(ctx context.Context, c Call, id string) error {
	return e.offers.DeleteValidationRule(ctx, c, id)
}

// DeleteVoucher ends a code. Its redemptions stay.
func (e *Engine) DeleteVoucher(ctx context.Context, c Call, ref string) error {
	return e.offers.DeleteVoucher(ctx, c, ref)
}

// EventsFrom returns the cursor before everything that happened from an instant on.
func (e *Engine) EventsFrom(ctx context.Context, c Call, at wire.Time) (string, error) {
	return e.offers.EventsFrom(ctx, c, at)
}

// EventsNow returns the cursor behind every event that was acknowledged before
// the call; what follows it happens from now on.
func (e *Engine) EventsNow(ctx context.Context, c Call) (string, error) {
	return e.offers.EventsNow(ctx, c)
}

// Find returns what a text leads to, the most certain first.
func (e *Engine) Find(ctx context.Context, c Call, text string) (*wire.List[wire.Found], error) {
	return e.offers.Find(ctx, c, text)
}

// Nodes asks all nodes how they are, and says of each whether the others can do without it. It waits
// for no leader: who asks has reason to think that there is none.
func (e *Engine) Nodes(ctx context.Context, c Call) (*wire.List[wire.Node], error) {
	return e.offers.Nodes(ctx, c)
}

// OwnProject refuses a project to which the caller's key does not belong. The paths of the
// management API name one.
func (e *Engine) OwnProject(ctx context.Context, c Call, project string) error {
	return e.offers.OwnProject(ctx, c, project)
}

// Picture draws a code by the id in its address, with .png, .svg or nothing behind it.
func (e *Engine) Picture(id string) (image []byte, contentType string, err error) {
	return e.offers.Picture(id)
}

// PointsExpiration lists when the points of a card end, what ends first first.
func (e *Engine) PointsExpiration(ctx context.Context, c Call, program string, ref string, p Page) (*wire.List[wire.PointsBucket], error) {
	return e.offers.PointsExpiration(ctx, c, program, ref, p)
}

// Preflight says what would come of a campaign before it starts, or of a change before it is made:
// what it can cost, how easily its codes are guessed, and which offers apply beside it. It changes
// nothing. The carts are decided on by the functions of a redemption, at the campaign's start.
func (e *Engine) Preflight(ctx context.Context, c Call, ref string, req *wire.PreflightRequest) (*wire.Preflight, error) {
	return e.offers.Preflight(ctx, c, ref, req)
}

// PromotionStack reads a stack, linearizably.
func (e *Engine) PromotionStack(ctx context.Context, c Call, campaign string, id string) (*wire.PromotionStack, error) {
	return e.offers.PromotionStack(ctx, c, campaign, id)
}

// PromotionStacks lists the stacks of all campaigns in the order of creation.
func (e *Engine) PromotionStacks(ctx context.Context, c Call, p Page) (*wire.List[wire.PromotionStack], error) {
	return e.offers.PromotionStacks(ctx, c, p)
}

// PromotionTier reads a tier by id, linearizably.
func (e *Engine) PromotionTier(ctx context.Context, c Call, id string) (*wire.PromotionTier, error) {
	return e.offers.PromotionTier(ctx, c, id)
}

// PromotionTiers lists the tiers of all campaigns in the order of creation.
func (e *Engine) PromotionTiers(ctx context.Context, c Call, q TierQuery) (*wire.List[wire.PromotionTier], error) {
	return e.offers.PromotionTiers(ctx, c, q)
}

// RuleAssignments lists what follows validation rules.
func (e *Engine) RuleAssignments(ctx context.Context, c Call, query AssignmentQuery) (*wire.List[wire.RuleAssignment], error) {
	return e.offers.RuleAssignments(ctx, c, query)
}

// SetCampaignEnabled switches a campaign. When it returns off, no redemption of
// any of its codes that comes later passes, on any node (P7).
func (e *Engine) SetCampaignEnabled(ctx context.Context, c Call, ref string, on bool) (*wire.Campaign, error) {
	return e.offers.SetCampaignEnabled(ctx, c, ref, on)
}

// SetPromotionTierEnabled switches a tier. When it returns off, no redemption of it that comes
// later passes, on any node (P7).
func (e *Engine) SetPromotionTierEnabled(ctx context.Context, c Call, id string, on bool) (*wire.PromotionTier, error) {
	return e.offers.SetPromotionTierEnabled(ctx, c, id, on)
}

// SetVoucherEnabled switches a code. When it returns, no redemption of the code
// that comes later passes, or none is refused for it (P7).
func (e *Engine) SetVoucherEnabled(ctx context.Context, c Call, ref string, on bool) (*wire.Voucher, error) {
	return e.offers.SetVoucherEnabled(ctx, c, ref, on)
}

// TestValidationRule says what a validation rule, or a draft of it, would do to orders: those of the
// request, or the last ones that were redeemed. It changes nothing. What a rule counts is taken for
// unused.
func (e *Engine) TestValidationRule(ctx context.Context, c Call, id string, req *wire.ValidationRuleTest) (*wire.ValidationRuleTested, error) {
	return e.offers.TestValidationRule(ctx, c, id, req)
}

// UnassignValidationRule ends an assignment. When it returns, redemptions pass without the
// rule.
func (e *Engine) UnassignValidationRule(ctx context.Context, c Call, id string, assignment string) error {
	return e.offers.UnassignValidationRule(ctx, c, id, assignment)
}

// UpdateCampaign changes the fields that the request names and no others. When
// it returns, redemptions follow the new ones on every node (P7).
func (e *Engine) UpdateCampaign(ctx context.Context, c Call, ref string, req *wire.CampaignUpdate) (*wire.Campaign, error) {
	return e.offers.UpdateCampaign(ctx, c, ref, req)
}

// UpdatePromotionStack changes what the request names. When it returns, each redemption follows it
// (P7).
func (e *Engine) UpdatePromotionStack(ctx context.Context, c Call, campaign string, id string, req *wire.PromotionStackUpdate) (*wire.PromotionStack, error) {
	return e.offers.UpdatePromotionStack(ctx, c, campaign, id, req)
}

// UpdatePromotionTier changes what the request names.
func (e *Engine) UpdatePromotionTier(ctx context.Context, c Call, id string, req *wire.PromotionTierUpdate) (*wire.PromotionTier, error) {
	return e.offers.UpdatePromotionTier(ctx, c, id, req)
}

// UpdateValidationRule changes what the request names. When it returns, each redemption of
// each campaign that follows the rule follows the new one (P7).
func (e *Engine) UpdateValidationRule(ctx context.Context, c Call, id string, req *wire.ValidationRuleUpdate) (*wire.ValidationRule, error) {
	return e.offers.UpdateValidationRule(ctx, c, id, req)
}

// UpdateVoucher changes the fields that the request names and no others, and of metadata the
// keys.
func (e *Engine) UpdateVoucher(ctx context.Context, c Call, ref string, req *wire.VoucherUpdate) (*wire.Voucher, error) {
	return e.offers.UpdateVoucher(ctx, c, ref, req)
}

// ValidationRule reads a validation rule by id.
func (e *Engine) ValidationRule(ctx context.Context, c Call, id string) (*wire.ValidationRule, error) {
	return e.offers.ValidationRule(ctx, c, id)
}

// ValidationRuleAssignments lists what follows a rule. Of one that is not there the list is empty.
func (e *Engine) ValidationRuleAssignments(ctx context.Context, c Call, id string, p Page) (*wire.List[wire.RuleAssignment], error) {
	return e.offers.ValidationRuleAssignments(ctx, c, id, p)
}

// ValidationRules lists validation rules.
func (e *Engine) ValidationRules(ctx context.Context, c Call, p Page) (*wire.List[wire.ValidationRule], error) {
	return e.offers.ValidationRules(ctx, c, p)
}

// Voucher reads a code by its text or its id, linearizably.
func (e *Engine) Voucher(ctx context.Context, c Call, ref string) (*wire.Voucher, error) {
	return e.offers.Voucher(ctx, c, ref)
}

// Vouchers lists codes in order of creation, of the project, a campaign or a
// holder.
func (e *Engine) Vouchers(ctx context.Context, c Call, q VoucherQuery) (*wire.List[wire.Voucher], error) {
	return e.offers.Vouchers(ctx, c, q)
}

// CampaignTotals is CampaignSummary in the shape of Voucherify's description.
func (e *Engine) CampaignTotals(ctx context.Context, c Call, ref string) (*wire.CampaignTotals, error) {
	return e.offers.CampaignTotals(ctx, c, ref)
}

// EndPINWait lets a card take its PIN again at once, and forgets the wrong ones.
func (e *Engine) EndPINWait(ctx context.Context, c Call, ref string) (*wire.Voucher, error) {
	return e.offers.EndPINWait(ctx, c, ref)
}
