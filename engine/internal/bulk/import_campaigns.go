package bulk

import (
	"bytes"
	"context"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// Rows may name campaigns. Existing campaigns must be compatible. Missing ones are created in the
// log entry that starts the import, from the file's terms or from what their codes share.

type campaignPlan struct {
	shown    []wire.ImportCampaign
	create   []catalog.CreateCampaign
	rules    [][]wire.ValidationRuleCreate // parallel to create
	notes    []string
	rejected []string
}

// planCampaigns is read-only. An exported file must include the terms of each missing campaign.
func (b *Bulk) planCampaigns(c *core.Call, found []*jobs.CampaignFound, exported bool) *campaignPlan {
	v, plan := b.core.Catalog.View(), new(campaignPlan)
	p := domain.ProjectOf(c, v)
	size, last := 0, "" // last is the first campaign that does not fit
	for _, f := range found {
		rendered := wire.ImportCampaign{Name: f.Name, Codes: f.Codes}
		reject := func(text string) { plan.rejected = append(plan.rejected, "the campaign "+f.Name+" "+text) }
		existing, exists := v.CampaignByRef(p.Ordinal, f.Name)
		switch {
		case f.Wrong != "":
			reject("has conflicting rows: " + f.Wrong)
		case exists:
			rendered.ID = existing.ID
			if no := b.campaignConflict(v, existing, f); no != "" {
				reject(no)
			}
			plan.notes = append(plan.notes, b.closedNote(existing)...)
		case exported && f.Text == "":
			reject("cannot be recreated: the row with its terms is missing. To derive the terms from its codes, use --drop 'Campaign Terms'")
		default:
			input, err := b.campaignRequest(c, f)
			if err != nil {
				reject("cannot be created: " + jobs.Sentence(core.AsWire(c, err)))
				break
			}
			body, err := b.campaigns.CompileCampaign(c, p, &input.Campaign)
			if err != nil {
				reject("cannot be created: " + jobs.Sentence(core.AsWire(c, err)))
				break
			}
			rendered.Create = &input.Campaign
			if size += len(f.Text); last == "" && (len(plan.create) == catalog.JobCampaignsMax || size > catalog.CommandBytesMax/2) {
				last = f.Name
			}
			plan.create, plan.rules = append(plan.create, *body), append(plan.rules, input.Rules)
			plan.notes = append(plan.notes, b.newCampaignNotes(body, input)...)
		}
		plan.shown = append(plan.shown, rendered)
	}
	if last != "" {
		plan.rejected = append(plan.rejected, fmt.Sprintf("the file has %d new campaigns, but an import creates at most %d (fewer if their terms are large). First "+
			"import the rows above the first code of the campaign %s as a separate file, then this file; existing codes are skipped", len(plan.create), catalog.JobCampaignsMax, last))
	}
	return plan
}

// campaignConflict returns why campaign cannot accept the codes, or "".
func (b *Bulk) campaignConflict(v catalog.View, campaign *catalog.Campaign, f *jobs.CampaignFound) string {
	const other = ". Use a different name in the file to create a new campaign"
	kind := f.Alike.Voucher.Type
	switch {
	case offerterms.IsPromotion(campaign):
		return "already exists and has promotions instead of codes" + other
	case kind != "" && kind != campaign.Voucher.Type:
		return "already exists and its codes are " + campaign.Voucher.Type + ", not " + kind + other
	case f.Text == "" && f.Alike.Exclusive.Or(false) && !campaign.Exclusive:
		return "already exists and combines with other discounts: make it exclusive, or use a different name"
	case f.Text == "":
		return ""
	}
	previous := new(campaignCopy)
	is, err := b.copyCampaign(v, campaign)
	if err == nil {
		err = wire.Decode([]byte(f.Text), previous)
	}
	if err != nil {
		return "cannot be compared with the campaign in the file: " + err.Error()
	}
	if field := is.differs(previous); field != "" {
		return "already exists with a different " + field + " than in the file" + other + ", or add the codes to it with --drop 'Campaign Terms'"
	}
	return ""
}

func (b *Bulk) campaignRequest(c *core.Call, f *jobs.CampaignFound) (*campaignCopy, error) {
	input := &campaignCopy{Campaign: f.Alike}
	if f.Text == "" {
		if coupon.HasIDForm(coupon.PrefixCampaign, f.Name) {
			return nil, core.Field(c, wire.KeyInvalidPayload, "", "it is referenced by an ID from another server: use its name in the file")
		}
		if f.Silent != "" {
			return nil, core.Field(c, wire.KeyInvalidPayload, "", "the file has no value for "+f.Silent+", and the campaign does not exist. Create it first, or give each code a value")
		}
		return input, b.hoistRules(c, f, input)
	}
	input.Campaign = wire.CampaignCreate{}
	if err := wire.Decode([]byte(f.Text), input); err != nil {
		return nil, err
	}
	if home := domain.ProjectOf(c, b.core.Catalog.View()).Currency; input.Currency != "" && input.Currency != home {
		if input.hasMoney() {
			return nil, core.Field(c, wire.KeyInvalidPayload, "", "its limits or rules have amounts in "+input.Currency+", but the project currency is "+home+": create the campaign first, with amounts in "+home)
		}
		input.setDefaultCurrency(input.Currency)
	}
	if len(input.Rules) > catalog.CampaignRulesMax {
		return nil, campaigns.TooManyRules(c)
	}
	for i := range input.Rules {
		if err := checkRuleOfCodes(c, definitionOf(&input.Rules[i])); err != nil {
			return nil, err
		}
	}
	input.Campaign.Name, input.Campaign.VouchersCount = f.Name, wire.Opt[int64]{}
	return input, nil
}

// checkRuleOfCodes validates a rule for a new campaign of codes.
func checkRuleOfCodes(c *core.Call, d *offerterms.RuleDefinition) error {
	if rules, err := d.Compile(); err == nil && len(rules.CodeCampaigns()) > 0 {
		return domain.ErrCannotFollowCodes(c, "validation_rules")
	}

	_, err := campaigns.EncodeRule(c, d)

	return err
}

// hoistRules moves rules shared by all codes to their campaign.
func (b *Bulk) hoistRules(c *core.Call, f *jobs.CampaignFound, input *campaignCopy) error {
	v := b.core.Catalog.View()
	for _, id := range f.Rules {
		// otherwise each row is rejected
		if rule, ok := v.ValidationRuleByID(c.Caller.Project, id); ok {
			if err := checkRuleOfCodes(c, new(domain.ReadDefinition(rule))); err != nil {
				return err
			}
			input.Rules = append(input.Rules, *domain.CopyRule(rule))
		}
	}
	if f.Conditions.Empty() {
		return nil
	}
	rule, err := ruleOf(f.Conditions, domain.ProjectOf(c, v))
	if err != nil {
		return err
	}
	input.Rules = append(input.Rules, *rule)
	return nil
}

func (b *Bulk) newCampaignNotes(m *catalog.CreateCampaign, input *campaignCopy) (notes []string) {
	if len(m.Limits) > 0 {
		notes = append(notes, "the limits of the campaign "+m.Name+" start from zero: the file does not include past usage")
	}
	switch {
	case m.Voucher.Type == wire.VoucherLoyalty && len(input.Earning) > 0:
		notes = append(notes, "the campaign "+m.Name+" is created with its earning rules; the file does not include tiers or rewards")
	case m.Voucher.Type == wire.VoucherLoyalty:
		notes = append(notes, "the campaign "+m.Name+" is created without earning rules, tiers and rewards, which the file does not include")
	}
	return append(notes, b.closedNote(&catalog.Campaign{Name: m.Name, Start: m.Start, End: m.End, Active: !m.Inactive && !m.Draft})...)
}

// closedNote warns of an expired or disabled campaign.
func (b *Bulk) closedNote(campaign *catalog.Campaign) []string {
	now := b.core.Clock.UnixMilli()
	switch name := "the campaign " + campaign.Name; {
	case campaign.End != 0 && campaign.End <= now:
		return []string{name + " ended on " + coupon.FormatInstant(campaign.End) + ": its codes cannot be redeemed until you extend it"}
	case !campaign.Active:
		return []string{name + " is disabled: its codes cannot be redeemed until you enable it"}
	}
	return nil
}

func (b *Bulk) ensureRules(ctx context.Context, c *core.Call, plan *campaignPlan) error {
	for i, rules := range plan.rules {
		for n := range rules {
			id, err := b.ensureRule(ctx, c, &rules[n])
			if err != nil {
				return err
			}
			created, ok := b.core.Catalog.View().ValidationRuleByID(c.Caller.Project, id)
			switch {
			case !ok:
				return core.Missing(c, "validation rule", id)
			case n == 0:
				plan.create[i].Rule = created.Ordinal
			default:
				plan.create[i].MoreRules = append(plan.create[i].MoreRules, created.Ordinal)
			}
		}
	}
	return nil
}

func definitionOf(req *wire.ValidationRuleCreate) *offerterms.RuleDefinition {
	return &offerterms.RuleDefinition{Rules: req.Rules, Error: req.Error, ContextType: req.ContextType}
}

// ensureRule returns the ID of an identical rule, creating one if needed.
func (b *Bulk) ensureRule(ctx context.Context, c *core.Call, req *wire.ValidationRuleCreate) (id string, err error) {
	text, err := b.campaigns.DefineRule(c, req)
	if err != nil {
		return "", err
	}
	b.Jobs.rules.Lock() // prevents concurrent duplicates
	defer b.Jobs.rules.Unlock()
	b.core.Catalog.View().EachValidationRule(c.Caller.Project, func(r *catalog.ValidationRule) {
		if bytes.Equal(r.Definition, text) {
			id = r.ID
		}
	})
	if id != "" {
		return id, nil
	}
	unkeyed := *c
	unkeyed.Key = "" // the idempotency key belongs to the import
	created, err := b.campaigns.CreateValidationRule(ctx, unkeyed, req)
	if err != nil {
		return "", err
	}
	return created.ID, nil
}

// targetCampaign returns the existing target campaign, or a preview of the new one.
func (b *Bulk) targetCampaign(ctx context.Context, c *core.Call, req *wire.CampaignCreate) (*catalog.Campaign, error) {
	if req.VouchersCount.Or(0) != 0 {
		return nil, core.Field(c, wire.KeyInvalidCampaignParams, "campaign.vouchers_count", "is only for generated codes. Create the campaign first, then import the file into it")
	}
	found, err := b.domain.FindCampaign(ctx, c, req.Name, core.RoleUser)
	switch {
	case err == nil && offerterms.IsPromotion(found) || req.CampaignType == wire.CampaignPromotion:
		return nil, domain.ErrPromotionHasNoCodes(c)
	case err == nil || !core.IsKey(err, wire.KeyNotFound):
		return found, err
	}
	input := *req // copy: dates are resolved at creation
	body, err := b.campaigns.CompileCampaign(c, domain.ProjectOf(c, b.core.Catalog.View()), &input)
	if err == nil {
		err = b.campaigns.ResolveCampaignRule(ctx, c, req, body)
	}
	if err != nil {
		return nil, err
	}
	return previewCampaign(body), nil
}

func previewCampaign(body *catalog.CreateCampaign) *catalog.Campaign {
	return &catalog.Campaign{Name: body.Name, Start: body.Start, End: body.End, Active: !body.Inactive && !body.Draft, Voucher: body.Voucher,
		TimeZone: body.TimeZone, Schedule: body.Schedule, Category: body.Category}
}

// campaignOfRow returns the row's campaign, or a placeholder if it does not exist yet.
func (b *Bulk) campaignOfRow(p *catalog.Project, row *wire.VoucherImport) *catalog.Campaign {
	if found, ok := b.core.Catalog.View().CampaignByRef(p.Ordinal, row.Campaign); ok {
		return found
	}
	to := &catalog.Campaign{Name: row.Campaign, Voucher: catalog.VoucherSpec{Type: domain.VoucherKind(nil, row), Quantity: catalog.Unlimited, Currency: p.Currency}}
	if to.Voucher.Type == wire.VoucherDiscount {
		to.Voucher.Quantity = 1
	}
	return to
}

// CampaignOf satisfies jobs.Host.
func (j *jobRunner) CampaignOf(job *catalog.Job, name string) *catalog.Campaign {
	campaign, ok := j.e.core.Catalog.View().CampaignByRef(job.Project, name)
	if !ok || campaign.Created > job.EnqueuedAt {
		return nil
	}
	return campaign
}
