package engine

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/redemption"
	"github.com/scrip-engine/scrip/engine/internal/reports"
	"github.com/scrip-engine/scrip/wire"
)

type (
	// Answered receives the result of an asynchronous redemption.
	Answered = redemption.Answered
	// AssignmentQuery filters validation rule assignments. Empty fields match everything.
	AssignmentQuery = campaigns.AssignmentQuery
	// CampaignQuery filters campaigns.
	CampaignQuery = lists.CampaignQuery
	// CustomerQuery filters customers.
	CustomerQuery = lists.CustomerQuery
	// LiabilityQuery selects a gift card liability report. An empty Campaign means the whole
	// project.
	LiabilityQuery = reports.LiabilityQuery
	// OrderQuery filters orders.
	OrderQuery = lists.OrderQuery
	// OverviewQuery selects a page of the campaign overview. Empty fields match everything.
	OverviewQuery = reports.OverviewQuery
	// Page selects a page of a list.
	Page = lists.Page
	// RedemptionQuery filters redemptions. Empty fields match everything.
	RedemptionQuery = lists.RedemptionQuery
	// RefusalCountQuery filters decline counts. Empty fields match everything.
	RefusalCountQuery = reports.RefusalCountQuery
	// RefusalQuery filters recent declines. Empty fields match everything.
	RefusalQuery = reports.RefusalQuery
	// ReportQuery selects the dates From through To, such as 2027-01-31, in the project's time zone. To
	// defaults to today, and From to a span of 30 days.
	ReportQuery = reports.ReportQuery
	// TierQuery filters promotion tiers. Empty fields match everything.
	TierQuery = campaigns.TierQuery
	// VoucherQuery filters vouchers.
	VoucherQuery = lists.VoucherQuery
	// Wave is a set of requests that arrived together. It must be ended.
	Wave = redemption.Wave
)

const (
	DefaultProject = domain.DefaultProject
)

var (
	// ErrPanic is passed to Answered if the redemption panicked. The outcome is unknown.
	ErrPanic = redemption.ErrPanic
)

// AddVoucher issues one code of a campaign.
func (e *Engine) AddVoucher(ctx context.Context, c Call, campaign string, code string, req *wire.VoucherCreate) (*wire.Voucher, error) {
	return e.vouchers.AddVoucher(ctx, c, campaign, code, req)
}

// AssignValidationRule assigns a rule to a campaign, voucher or promotion tier. It is in effect
// when the call returns (P7).
func (e *Engine) AssignValidationRule(ctx context.Context, c Call, id string, req *wire.ValidationRuleAssign) (*wire.RuleAssignment, error) {
	return e.campaigns.AssignValidationRule(ctx, c, id, req)
}

// Campaign returns a campaign by name or ID. The read is linearizable.
func (e *Engine) Campaign(ctx context.Context, c Call, ref string) (*wire.Campaign, error) {
	return e.campaigns.Campaign(ctx, c, ref)
}

// CampaignLive returns live campaign statistics, per second for the last few minutes.
func (e *Engine) CampaignLive(ctx context.Context, c Call, ref string) (*wire.CampaignLive, error) {
	return e.reports.CampaignLive(ctx, c, ref)
}

// CampaignOverview reports campaign progress, listing running campaigns that need attention first.
// It reads counters for all running campaigns, but per-minute totals only for those on the page or
// near a limit.
func (e *Engine) CampaignOverview(ctx context.Context, c Call, q OverviewQuery) (*wire.CampaignOverview, error) {
	return e.reports.CampaignOverview(ctx, c, q)
}

// WeekOverview compares the project's current week with the previous one, as of the views.
func (e *Engine) WeekOverview(ctx context.Context, c Call) (*wire.WeekOverview, error) {
	return e.reports.WeekOverview(ctx, c)
}

// CampaignReport returns a campaign's daily totals, including all previously acknowledged writes.
func (e *Engine) CampaignReport(ctx context.Context, c Call, ref string, q ReportQuery) (*wire.CampaignReport, error) {
	return e.reports.CampaignReport(ctx, c, ref, q)
}

// CampaignStacks lists all stacks of a campaign.
func (e *Engine) CampaignStacks(ctx context.Context, c Call, campaign string) (*wire.List[wire.PromotionStack], error) {
	return e.campaigns.CampaignStacks(ctx, c, campaign)
}

// CampaignSummary counts a campaign's codes and redemptions, as of the views.
func (e *Engine) CampaignSummary(ctx context.Context, c Call, ref string) (*wire.CampaignSummary, error) {
	return e.reports.CampaignSummary(ctx, c, ref)
}

// CampaignTiers lists all tiers of a campaign in their hierarchy.
func (e *Engine) CampaignTiers(ctx context.Context, c Call, campaign string) (*wire.List[wire.PromotionTier], error) {
	return e.campaigns.CampaignTiers(ctx, c, campaign)
}

// CampaignTransactions lists the combined ledger of a campaign's cards. Other vouchers have no
// ledger.
func (e *Engine) CampaignTransactions(ctx context.Context, c Call, campaign string, p Page) (*wire.List[wire.Transaction], error) {
	return e.vouchers.CampaignTransactions(ctx, c, campaign, p)
}

// Campaigns lists campaigns, excluding deleted ones.
func (e *Engine) Campaigns(ctx context.Context, c Call, q CampaignQuery) (*wire.List[wire.Campaign], error) {
	return e.campaigns.Campaigns(ctx, c, q)
}

// CreateCampaign creates a campaign. More than one code is generated by a job, which is written
// atomically with the campaign.
func (e *Engine) CreateCampaign(ctx context.Context, c Call, req *wire.CampaignCreate) (*wire.Campaign, error) {
	return e.campaigns.CreateCampaign(ctx, c, req)
}

// CreatePromotionStack groups tiers of a campaign under one ID.
func (e *Engine) CreatePromotionStack(ctx context.Context, c Call, campaign string, req *wire.PromotionStackCreate) (*wire.PromotionStack, error) {
	return e.campaigns.CreatePromotionStack(ctx, c, campaign, req)
}

// CreatePromotionTier adds a tier to a campaign of the type PROMOTION. When it returns, the tier
// can be redeemed (P8).
func (e *Engine) CreatePromotionTier(ctx context.Context, c Call, campaign string, req *wire.PromotionTierCreate) (*wire.PromotionTier, error) {
	return e.campaigns.CreatePromotionTier(ctx, c, campaign, req)
}

// CreateValidationRule creates an unassigned validation rule.
func (e *Engine) CreateValidationRule(ctx context.Context, c Call, req *wire.ValidationRuleCreate) (*wire.ValidationRule, error) {
	return e.campaigns.CreateValidationRule(ctx, c, req)
}

// CreateVoucher issues a voucher, generating the code if it is empty.
func (e *Engine) CreateVoucher(ctx context.Context, c Call, code string, req *wire.VoucherCreate) (*wire.Voucher, error) {
	return e.vouchers.CreateVoucher(ctx, c, code, req)
}

// Default returns a Call with full access to the default project, for embedding programs.
func (e *Engine) Default() Call { return e.campaigns.Default() }

// DeleteCampaign deletes a campaign and its codes but not their redemptions. The returned job does
// the work that remains after the fences are raised.
func (e *Engine) DeleteCampaign(ctx context.Context, c Call, ref string) (*wire.Accepted, error) {
	return e.campaigns.DeleteCampaign(ctx, c, ref)
}

// DeleteDraft is DeleteCampaign, but fails if the campaign has been launched.
func (e *Engine) DeleteDraft(ctx context.Context, c Call, ref string) (*wire.Accepted, error) {
	return e.campaigns.DeleteDraft(ctx, c, ref)
}

// DeletePromotionStack deletes a stack but not its tiers.
func (e *Engine) DeletePromotionStack(ctx context.Context, c Call, campaign string, id string) error {
	return e.campaigns.DeletePromotionStack(ctx, c, campaign, id)
}

// DeletePromotionTier deletes a tier. Its redemptions stay, and can be rolled back.
func (e *Engine) DeletePromotionTier(ctx context.Context, c Call, id string) error {
	return e.campaigns.DeletePromotionTier(ctx, c, id)
}

// DeleteValidationRule deletes a rule that has no assignments.
func (e *Engine) DeleteValidationRule(ctx context.Context, c Call, id string) error {
	return e.campaigns.DeleteValidationRule(ctx, c, id)
}

// DeleteVoucher deletes a code, keeping its redemptions.
func (e *Engine) DeleteVoucher(ctx context.Context, c Call, ref string) error {
	return e.vouchers.DeleteVoucher(ctx, c, ref)
}

// EventsFrom returns the cursor before the first event at or after a time.
func (e *Engine) EventsFrom(ctx context.Context, c Call, at wire.Time) (string, error) {
	return e.reports.EventsFrom(ctx, c, at)
}

// EventsNow returns the cursor after every event acknowledged before the call.
func (e *Engine) EventsNow(ctx context.Context, c Call) (string, error) {
	return e.reports.EventsNow(ctx, c)
}

// Find returns the objects that match text, best match first.
func (e *Engine) Find(ctx context.Context, c Call, text string) (*wire.List[wire.Found], error) {
	return e.reports.Find(ctx, c, text)
}

// Nodes returns each node's health and whether the cluster can do without it. It works without a
// leader.
func (e *Engine) Nodes(ctx context.Context, c Call) (*wire.List[wire.Node], error) {
	return e.reports.Nodes(ctx, c)
}

// OwnProject returns an error unless the caller's key belongs to project, as named in a management
// API path.
func (e *Engine) OwnProject(ctx context.Context, c Call, project string) error {
	return e.campaigns.OwnProject(ctx, c, project)
}

// Picture renders a code as an image. id comes from the image URL and may end in .png or .svg.
func (e *Engine) Picture(id string) (image []byte, contentType string, err error) {
	return e.render.Picture(id)
}

// PointsExpiration lists a card's points by expiration, earliest first.
func (e *Engine) PointsExpiration(ctx context.Context, c Call, program string, ref string, p Page) (*wire.List[wire.PointsBucket], error) {
	return e.vouchers.PointsExpiration(ctx, c, program, ref, p)
}

// Preflight previews a campaign or a change to it: potential cost, guessability of codes and
// overlapping offers. Sample carts are evaluated like redemptions at the campaign's start. It
// writes nothing.
func (e *Engine) Preflight(ctx context.Context, c Call, ref string, req *wire.PreflightRequest) (*wire.Preflight, error) {
	return e.reports.Preflight(ctx, c, ref, req)
}

// PromotionStack returns a stack. The read is linearizable.
func (e *Engine) PromotionStack(ctx context.Context, c Call, campaign string, id string) (*wire.PromotionStack, error) {
	return e.campaigns.PromotionStack(ctx, c, campaign, id)
}

// PromotionStacks lists the stacks of all campaigns in the order of creation.
func (e *Engine) PromotionStacks(ctx context.Context, c Call, p Page) (*wire.List[wire.PromotionStack], error) {
	return e.campaigns.PromotionStacks(ctx, c, p)
}

// PromotionTier returns a tier by ID. The read is linearizable.
func (e *Engine) PromotionTier(ctx context.Context, c Call, id string) (*wire.PromotionTier, error) {
	return e.redemption.PromotionTier(ctx, c, id)
}

// PromotionTiers lists the tiers of all campaigns in the order of creation.
func (e *Engine) PromotionTiers(ctx context.Context, c Call, q TierQuery) (*wire.List[wire.PromotionTier], error) {
	return e.campaigns.PromotionTiers(ctx, c, q)
}

// RuleAssignments lists the assignments that match query.
func (e *Engine) RuleAssignments(ctx context.Context, c Call, query AssignmentQuery) (*wire.List[wire.RuleAssignment], error) {
	return e.campaigns.RuleAssignments(ctx, c, query)
}

// SetCampaignEnabled enables or disables a campaign. Once a disable returns, no node redeems its
// codes (P7).
func (e *Engine) SetCampaignEnabled(ctx context.Context, c Call, ref string, on bool) (*wire.Campaign, error) {
	return e.campaigns.SetCampaignEnabled(ctx, c, ref, on)
}

// SetPromotionTierEnabled enables or disables a tier. Once a disable returns, no node redeems it
// (P7).
func (e *Engine) SetPromotionTierEnabled(ctx context.Context, c Call, id string, on bool) (*wire.PromotionTier, error) {
	return e.campaigns.SetPromotionTierEnabled(ctx, c, id, on)
}

// SetVoucherEnabled enables or disables a code. The change applies to every later redemption (P7).
func (e *Engine) SetVoucherEnabled(ctx context.Context, c Call, ref string, on bool) (*wire.Voucher, error) {
	return e.vouchers.SetVoucherEnabled(ctx, c, ref, on)
}

// TestValidationRule evaluates a rule or draft against the given orders or recently redeemed ones.
// It treats the rule's counters as zero and writes nothing.
func (e *Engine) TestValidationRule(ctx context.Context, c Call, id string, req *wire.ValidationRuleTest) (*wire.ValidationRuleTested, error) {
	return e.reports.TestValidationRule(ctx, c, id, req)
}

// UnassignValidationRule removes an assignment. The rule no longer applies once it returns.
func (e *Engine) UnassignValidationRule(ctx context.Context, c Call, id string, assignment string) error {
	return e.campaigns.UnassignValidationRule(ctx, c, id, assignment)
}

// UpdateCampaign applies a partial update. When it returns, the update is in effect on every node
// (P7).
func (e *Engine) UpdateCampaign(ctx context.Context, c Call, ref string, req *wire.CampaignUpdate) (*wire.Campaign, error) {
	return e.campaigns.UpdateCampaign(ctx, c, ref, req)
}

// UpdatePromotionStack applies a partial update, which is in effect when it returns (P7).
func (e *Engine) UpdatePromotionStack(ctx context.Context, c Call, campaign string, id string, req *wire.PromotionStackUpdate) (*wire.PromotionStack, error) {
	return e.campaigns.UpdatePromotionStack(ctx, c, campaign, id, req)
}

// UpdatePromotionTier updates the given fields of a tier.
func (e *Engine) UpdatePromotionTier(ctx context.Context, c Call, id string, req *wire.PromotionTierUpdate) (*wire.PromotionTier, error) {
	return e.campaigns.UpdatePromotionTier(ctx, c, id, req)
}

// UpdateValidationRule applies a partial update. When it returns, every redemption uses the new
// rule (P7).
func (e *Engine) UpdateValidationRule(ctx context.Context, c Call, id string, req *wire.ValidationRuleUpdate) (*wire.ValidationRule, error) {
	return e.campaigns.UpdateValidationRule(ctx, c, id, req)
}

// UpdateVoucher applies a partial update. Metadata is merged by key.
func (e *Engine) UpdateVoucher(ctx context.Context, c Call, ref string, req *wire.VoucherUpdate) (*wire.Voucher, error) {
	return e.vouchers.UpdateVoucher(ctx, c, ref, req)
}

// ValidationRule returns a validation rule by ID.
func (e *Engine) ValidationRule(ctx context.Context, c Call, id string) (*wire.ValidationRule, error) {
	return e.campaigns.ValidationRule(ctx, c, id)
}

// ValidationRuleAssignments lists a rule's assignments. An unknown rule has none.
func (e *Engine) ValidationRuleAssignments(ctx context.Context, c Call, id string, p Page) (*wire.List[wire.RuleAssignment], error) {
	return e.campaigns.ValidationRuleAssignments(ctx, c, id, p)
}

// ValidationRules lists validation rules.
func (e *Engine) ValidationRules(ctx context.Context, c Call, p Page) (*wire.List[wire.ValidationRule], error) {
	return e.campaigns.ValidationRules(ctx, c, p)
}

// Voucher returns a code by text or ID. The read is linearizable.
func (e *Engine) Voucher(ctx context.Context, c Call, ref string) (*wire.Voucher, error) {
	return e.vouchers.Voucher(ctx, c, ref)
}

// Vouchers lists codes in order of creation, of the project, a campaign or a
// holder.
func (e *Engine) Vouchers(ctx context.Context, c Call, q VoucherQuery) (*wire.List[wire.Voucher], error) {
	return e.vouchers.Vouchers(ctx, c, q)
}

// CampaignTotals is CampaignSummary in Voucherify's format.
func (e *Engine) CampaignTotals(ctx context.Context, c Call, ref string) (*wire.CampaignTotals, error) {
	return e.reports.CampaignTotals(ctx, c, ref)
}

// EndPINWait lifts a card's PIN lockout and resets its failure count.
func (e *Engine) EndPINWait(ctx context.Context, c Call, ref string) (*wire.Voucher, error) {
	return e.vouchers.EndPINWait(ctx, c, ref)
}
