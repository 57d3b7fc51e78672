package bulk

import (
	"bytes"
	"context"
	"fmt"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// Rows may name campaigns. Existing campaigns must be compatible. Missing ones are created in the
// log entry that starts the import, from the file's terms or from what their codes share.

type campaignPlan struct {
	shown   []wire.ImportCampaign
	create  []catalog.CreateCampaign
	rules   [][]wire.ValidationRuleCreate // parallel to create
	notes   []string
	refused []string
}

// planCampaigns is read-only. An exported file must include the terms of each missing campaign.
func (e *Bulk) planCampaigns(c *core.Call, found []*jobs.CampaignFound, exported bool) *campaignPlan {
	v, plan := e.core.Catalog.View(), new(campaignPlan)
	p := offers.ProjectOf(c, v)
	size, last := 0, "" // last is the first campaign that does not fit
	for _, f := range found {
		shown := wire.ImportCampaign{Name: f.Name, Codes: f.Codes}
		refuse := func(text string) { plan.refused = append(plan.refused, "the campaign "+f.Name+" "+text) }
		existing, there := v.CampaignByRef(p.Ordinal, f.Name)
		switch {
		case f.Wrong != "":
			refuse("has conflicting rows: " + f.Wrong)
		case there:
			shown.ID = existing.ID
			if no := e.unfit(v, existing, f); no != "" {
				refuse(no)
			}
			plan.notes = append(plan.notes, e.closedNote(existing)...)
		case exported && f.Text == "":
			refuse("cannot be recreated: the row with its terms is missing. To derive the terms from its codes, use --drop 'Campaign Terms'")
		default:
			said, err := e.sayCampaign(c, f)
			if err != nil {
				refuse("cannot be created: " + jobs.Sentence(core.AsWire(c, err)))
				break
			}
			body, err := e.offers.CompileCampaign(c, p, &said.Campaign)
			if err != nil {
				refuse("cannot be created: " + jobs.Sentence(core.AsWire(c, err)))
				break
			}
			shown.Create = &said.Campaign
			if size += len(f.Text); last == "" && (len(plan.create) == catalog.JobCampaignsMax || size > catalog.CommandBytesMax/2) {
				last = f.Name
			}
			plan.create, plan.rules = append(plan.create, *body), append(plan.rules, said.Rules)
			plan.notes = append(plan.notes, e.madeNotes(body, said)...)
		}
		plan.shown = append(plan.shown, shown)
	}
	if last != "" {
		plan.refused = append(plan.refused, fmt.Sprintf("the file has %d new campaigns, but an import creates at most %d (fewer if their terms are large). First "+
			"import the rows above the first code of the campaign %s as a separate file, then this file; existing codes are skipped", len(plan.create), catalog.JobCampaignsMax, last))
	}
	return plan
}

// unfit returns why campaign cannot accept the codes, or "".
func (e *Bulk) unfit(v catalog.View, campaign *catalog.Campaign, f *jobs.CampaignFound) string {
	const other = ". Use a different name in the file to create a new campaign"
	kind := f.Alike.Voucher.Type
	switch {
	case offers.IsPromotion(campaign):
		return "already exists and has promotions instead of codes" + other
	case kind != "" && kind != campaign.Voucher.Type:
		return "already exists and its codes are " + campaign.Voucher.Type + ", not " + kind + other
	case f.Text == "" && f.Alike.Exclusive.Or(false) && !campaign.Exclusive:
		return "already exists and combines with other discounts: make it exclusive, or use a different name"
	case f.Text == "":
		return ""
	}
	was := new(campaignCopy)
	is, err := e.copyCampaign(v, campaign)
	if err == nil {
		err = wire.Decode([]byte(f.Text), was)
	}
	if err != nil {
		return "cannot be compared with the campaign in the file: " + err.Error()
	}
	if field := is.differs(was); field != "" {
		return "already exists with a different " + field + " than in the file" + other + ", or add the codes to it with --drop 'Campaign Terms'"
	}
	return ""
}

func (e *Bulk) sayCampaign(c *core.Call, f *jobs.CampaignFound) (*campaignCopy, error) {
	said := &campaignCopy{Campaign: f.Alike}
	if f.Text == "" {
		if coupon.HasIDForm(coupon.PrefixCampaign, f.Name) {
			return nil, core.Field(c, wire.KeyInvalidPayload, "", "it is referenced by an ID from another server: use its name in the file")
		}
		if f.Silent != "" {
			return nil, core.Field(c, wire.KeyInvalidPayload, "", "the file has no value for "+f.Silent+", and the campaign does not exist. Create it first, or give each code a value")
		}
		return said, e.sayRules(c, f, said)
	}
	said.Campaign = wire.CampaignCreate{}
	if err := wire.Decode([]byte(f.Text), said); err != nil {
		return nil, err
	}
	if home := offers.ProjectOf(c, e.core.Catalog.View()).Currency; said.Currency != "" && said.Currency != home {
		if said.hasMoney() {
			return nil, core.Field(c, wire.KeyInvalidPayload, "", "its limits or rules have amounts in "+said.Currency+", but the project currency is "+home+": create the campaign first, with amounts in "+home)
		}
		said.discountIsIn(said.Currency)
	}
	if len(said.Rules) > catalog.CampaignRulesMax {
		return nil, offers.TooManyRules(c)
	}
	for i := range said.Rules {
		if _, err := offers.EncodeRule(c, definitionOf(&said.Rules[i])); err != nil {
			return nil, err
		}
	}
	said.Campaign.Name, said.Campaign.VouchersCount = f.Name, wire.Opt[int64]{}
	return said, nil
}

// sayRules moves rules shared by all codes to their campaign.
func (e *Bulk) sayRules(c *core.Call, f *jobs.CampaignFound, said *campaignCopy) error {
	v := e.core.Catalog.View()
	for _, id := range f.Rules {
		// otherwise each row is rejected
		if rule, ok := v.ValidationRuleByID(c.Caller.Project, id); ok {
			said.Rules = append(said.Rules, *offers.CopyRule(rule))
		}
	}
	if f.Conditions.Empty() {
		return nil
	}
	rule, err := ruleOf(f.Conditions, offers.ProjectOf(c, v))
	if err != nil {
		return err
	}
	said.Rules = append(said.Rules, *rule)
	return nil
}

func (e *Bulk) madeNotes(m *catalog.CreateCampaign, said *campaignCopy) (notes []string) {
	if len(m.Limits) > 0 {
		notes = append(notes, "the limits of the campaign "+m.Name+" start from zero: the file does not include past usage")
	}
	switch {
	case m.Voucher.Type == wire.VoucherLoyalty && len(said.Earning) > 0:
		notes = append(notes, "the campaign "+m.Name+" is created with its earning rules; the file does not include tiers or rewards")
	case m.Voucher.Type == wire.VoucherLoyalty:
		notes = append(notes, "the campaign "+m.Name+" is created without earning rules, tiers and rewards, which the file does not include")
	}
	return append(notes, e.closedNote(&catalog.Campaign{Name: m.Name, Start: m.Start, End: m.End, Active: !m.Inactive && !m.Draft})...)
}

// closedNote warns of an expired or disabled campaign.
func (e *Bulk) closedNote(campaign *catalog.Campaign) []string {
	now := e.core.Clock.UnixMilli()
	switch name := "the campaign " + campaign.Name; {
	case campaign.End != 0 && campaign.End <= now:
		return []string{name + " ended on " + coupon.FormatInstant(campaign.End) + ": its codes cannot be redeemed until you extend it"}
	case !campaign.Active:
		return []string{name + " is disabled: its codes cannot be redeemed until you enable it"}
	}
	return nil
}

func (e *Bulk) makeRules(ctx context.Context, c *core.Call, plan *campaignPlan) error {
	for i, rules := range plan.rules {
		for n := range rules {
			id, err := e.sameRule(ctx, c, &rules[n])
			if err != nil {
				return err
			}
			made, ok := e.core.Catalog.View().ValidationRuleByID(c.Caller.Project, id)
			switch {
			case !ok:
				return core.Missing(c, "validation rule", id)
			case n == 0:
				plan.create[i].Rule = made.Ordinal
			default:
				plan.create[i].MoreRules = append(plan.create[i].MoreRules, made.Ordinal)
			}
		}
	}
	return nil
}

func definitionOf(req *wire.ValidationRuleCreate) *offers.RuleDefinition {
	return &offers.RuleDefinition{Rules: req.Rules, Error: req.Error, ContextType: req.ContextType}
}

// sameRule returns the ID of an identical rule, creating one if needed.
func (e *Bulk) sameRule(ctx context.Context, c *core.Call, req *wire.ValidationRuleCreate) (id string, err error) {
	text, err := e.offers.DefineRule(ctx, c, req)
	if err != nil {
		return "", err
	}
	e.Jobs.rules.Lock() // prevents concurrent duplicates
	defer e.Jobs.rules.Unlock()
	e.core.Catalog.View().EachValidationRule(c.Caller.Project, func(r *catalog.ValidationRule) {
		if bytes.Equal(r.Definition, text) {
			id = r.ID
		}
	})
	if id != "" {
		return id, nil
	}
	quiet := *c
	quiet.Key = "" // the idempotency key belongs to the import
	made, err := e.offers.CreateValidationRule(ctx, quiet, req)
	if err != nil {
		return "", err
	}
	return made.ID, nil
}

// campaignToBe returns the existing target campaign, or a preview of the new one.
func (e *Bulk) campaignToBe(ctx context.Context, c *core.Call, req *wire.CampaignCreate) (*catalog.Campaign, error) {
	if req.VouchersCount.Or(0) != 0 {
		return nil, core.Field(c, wire.KeyInvalidCampaignParams, "campaign.vouchers_count", "is only for generated codes. Create the campaign first, then import the file into it")
	}
	found, err := e.offers.FindCampaign(ctx, c, req.Name, core.RoleUser)
	switch {
	case err == nil && offers.IsPromotion(found) || req.CampaignType == wire.CampaignPromotion:
		return nil, offers.NoVouchers(c)
	case err == nil || !core.IsKey(err, wire.KeyNotFound):
		return found, err
	}
	said := *req // copy: dates are resolved at creation
	body, err := e.offers.CompileCampaign(c, offers.ProjectOf(c, e.core.Catalog.View()), &said)
	if err == nil {
		err = e.offers.RuleOfNew(ctx, c, req, body)
	}
	if err != nil {
		return nil, err
	}
	return asMade(body), nil
}

func asMade(body *catalog.CreateCampaign) *catalog.Campaign {
	return &catalog.Campaign{Name: body.Name, Start: body.Start, End: body.End, Active: !body.Inactive && !body.Draft, Voucher: body.Voucher,
		TimeZone: body.TimeZone, Schedule: body.Schedule, Category: body.Category}
}

// campaignOfRow returns the row's campaign, or a placeholder if it does not exist yet.
func (e *Bulk) campaignOfRow(p *catalog.Project, row *wire.VoucherImport) *catalog.Campaign {
	if found, ok := e.core.Catalog.View().CampaignByRef(p.Ordinal, row.Campaign); ok {
		return found
	}
	to := &catalog.Campaign{Name: row.Campaign, Voucher: catalog.VoucherSpec{Type: offers.VoucherKind(nil, row), Quantity: catalog.Unlimited, Currency: p.Currency}}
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
