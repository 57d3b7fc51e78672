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

// Campaigns that the rows of a file name. One that is there gets the codes, if it fits. Others are made
// as the file has them, or of what their codes have in common, in the log entry that begins the
// import.

// campaignPlan is what an import does to campaigns.
type campaignPlan struct {
	shown   []wire.ImportCampaign
	create  []catalog.CreateCampaign
	rules   [][]wire.ValidationRuleCreate // that those of create follow
	notes   []string
	refused []string
}

// planCampaigns changes nothing. Of an exported file it wants each campaign that is not there whole.
func (e *Bulk) planCampaigns(c *core.Call, found []*jobs.CampaignFound, exported bool) *campaignPlan {
	v, plan := e.core.Catalog.View(), new(campaignPlan)
	p := offers.ProjectOf(c, v)
	size, last := 0, "" // the campaign after those that fit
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

// unfit says why a campaign cannot take the codes that name it; "" if it can.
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

// sayCampaign is the campaign that a file names, as a request would make it.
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

// sayRules lets a campaign follow the validation rules that all of its codes follow.
func (e *Bulk) sayRules(c *core.Call, f *jobs.CampaignFound, said *campaignCopy) error {
	v := e.core.Catalog.View()
	for _, id := range f.Rules {
		if rule, ok := v.ValidationRuleByID(c.Caller.Project, id); ok { // else each code is refused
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

// madeNotes says what somebody should know of a campaign that an import makes.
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

// closedNote says that nobody can redeem the codes of a campaign, whatever they say themselves.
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

// makeRules finds or makes the validation rules that the new campaigns follow.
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

// sameRule returns the id of a validation rule that says the same, and makes one where there is none.
func (e *Bulk) sameRule(ctx context.Context, c *core.Call, req *wire.ValidationRuleCreate) (id string, err error) {
	text, err := e.offers.DefineRule(ctx, c, req)
	if err != nil {
		return "", err
	}
	e.Jobs.rules.Lock() // of two at one instant the second finds the rule of the first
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
	quiet.Key = "" // the caller's is for the import
	made, err := e.offers.CreateValidationRule(ctx, quiet, req)
	if err != nil {
		return "", err
	}
	return made.ID, nil
}

// campaignToBe finds the campaign that gets all codes of a file, or says how it will be.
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
	said := *req // its days are settled where it is made
	body, err := e.offers.CompileCampaign(c, offers.ProjectOf(c, e.core.Catalog.View()), &said)
	if err == nil {
		err = e.offers.RuleOfNew(ctx, c, req, body)
	}
	if err != nil {
		return nil, err
	}
	return asMade(body), nil
}

// asMade is a campaign as it will be.
func asMade(body *catalog.CreateCampaign) *catalog.Campaign {
	return &catalog.Campaign{Name: body.Name, Start: body.Start, End: body.End, Active: !body.Inactive && !body.Draft, Voucher: body.Voucher,
		TimeZone: body.TimeZone, Schedule: body.Schedule, Category: body.Category}
}

// campaignOfRow is the campaign that a row names. One that is still to be made is known by what its codes are.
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
