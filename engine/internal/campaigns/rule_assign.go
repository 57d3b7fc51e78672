package campaigns

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// AssignValidationRule assigns a rule to a campaign, voucher or promotion tier. It is in effect
// when the call returns (P7).
func (svc *Service) AssignValidationRule(ctx context.Context, c core.Call, id string, req *wire.ValidationRuleAssign) (*wire.RuleAssignment, error) {
	req, err := assignee(&c, req)
	if err != nil {
		return nil, err
	}
	if req.RelatedObjectType != wire.ObjectCampaign {
		return svc.assignToCode(ctx, &c, id, req)
	}
	requested := struct {
		Rule string
		*wire.ValidationRuleAssign
	}{id, req}
	body, err := svc.assignment(ctx, &c, id, req)
	var reply catalog.Reply
	switch {
	case err == nil:
		reply, err = svc.core.ChangeCatalog(ctx, &c, core.OpRule, requested, body)
	// the first attempt may have succeeded
	case core.IsKey(err, wire.KeyNotFound), core.IsKey(err, wire.KeyInvalidValidationRules):
		reply, err = svc.core.ReplayOrReject(ctx, err, &c, core.OpRule, requested, body)
	}
	if err == nil {
		err = svc.core.RaiseFence(ctx, &c, reply.Fence)
	}
	if err != nil {
		return nil, err
	}
	v := svc.core.Catalog.View()
	campaign := v.Campaign(reply.Ordinal)
	for i := range campaign.Rules {
		if campaign.Rules[i].ID == reply.ID {
			out := render.Assignment(v, &campaign.Rules[i])
			out.Notice = strings.Join(svc.vouchers.CampaignConflicts(campaign), " ")
			return out, nil
		}
	}
	out := render.Assignment(v, &catalog.RuleAssignment{ID: reply.ID, Campaign: reply.Ordinal, Created: reply.Stamp})
	out.RuleID = id // unassigned since
	return out, nil
}

// assignee normalizes the target to related_object_type and related_object_id.
func assignee(c *core.Call, req *wire.ValidationRuleAssign) (*wire.ValidationRuleAssign, error) {
	out := &wire.ValidationRuleAssign{RelatedObjectType: req.RelatedObjectType, RelatedObjectID: req.RelatedObjectID}
	for _, requested := range [...]struct{ object, id string }{
		{wire.ObjectVoucher, req.Voucher}, {wire.ObjectCampaign, req.Campaign}, {wire.ObjectPromotionTier, req.PromotionTier},
	} {
		switch {
		case requested.id == "":
		case out.RelatedObjectID != "" || out.RelatedObjectType != "" && out.RelatedObjectType != requested.object:
			return nil, core.Field(c, wire.KeyInvalidPayload, requested.object, "is a second target: assign the rule to one object per request")
		default:
			out.RelatedObjectType, out.RelatedObjectID = requested.object, requested.id
		}
	}
	if out.RelatedObjectID == "" {
		return nil, core.Field(c, wire.KeyInvalidPayload, "related_object_id", "is required unless voucher, campaign or promotion_tier specifies the target")
	}
	return out, nil
}

// assignment builds the command. Even on error, it identifies the project.
func (svc *Service) assignment(ctx context.Context, c *core.Call, id string, req *wire.ValidationRuleAssign) (*catalog.AssignRule, error) {
	body := &catalog.AssignRule{Project: c.Caller.Project}
	rule, err := svc.FindRule(ctx, c, id, core.RoleUser)
	if err != nil {
		return body, err
	}
	campaign, ok := svc.core.Catalog.View().CampaignByRef(c.Caller.Project, req.RelatedObjectID)
	if !ok {
		return body, core.Missing(c, "campaign", req.RelatedObjectID)
	}
	exists := false
	for i := range campaign.Rules {
		exists = exists || campaign.Rules[i].Rule == rule.Ordinal
	}
	if !exists && len(campaign.Rules) >= catalog.CampaignRulesMax {
		return body, TooManyRules(c)
	}
	body.Rule, body.Campaign = rule.Ordinal, campaign.Ordinal
	return body, cmp.Or(svc.checkSaleRule(c, campaign, rule), svc.checkAssignedFollowers(c, campaign, rule))
}

func TooManyRules(c *core.Call) error {
	return core.Fail(c, wire.KeyInvalidValidationRules, "A campaign can have at most "+strconv.Itoa(catalog.CampaignRulesMax)+
		" validation rules; combine conditions in one rule")
}

// assignToCode assigns a rule to a voucher or tier, which can have only one.
func (svc *Service) assignToCode(ctx context.Context, c *core.Call, id string, req *wire.ValidationRuleAssign) (*wire.RuleAssignment, error) {
	rule, err := svc.FindRule(ctx, c, id, core.RoleUser)
	if err != nil {
		return nil, err
	}
	object, related := wire.ObjectVoucher, req.RelatedObjectID
	var issued string
	var campaign uint32
	var code *wire.Voucher // nil for a tier
	if req.RelatedObjectType == wire.ObjectPromotionTier {
		v := svc.core.Catalog.View()
		tier, ok := v.DocumentByRef(c.Caller.Project, catalog.DocumentTier, related)
		if !ok {
			return nil, core.Missing(c, "promotion tier", related)
		}
		owner := v.Campaign(tier.Campaign)
		if err := cmp.Or(svc.checkSaleRule(c, owner, rule), svc.checkFollowerTier(c, owner, svc.storedTier(v, tier).body, rule.ID)); err != nil {
			return nil, err
		}
		object, issued, campaign = wire.ObjectPromotionTier, tier.ID, tier.Campaign
	} else {
		_, l, err := svc.domain.FindCode(ctx, c, related)
		if err != nil {
			return nil, err
		}
		code = svc.render.FullVoucher(svc.core.Catalog.View(), &l.View)
		issued, campaign, related = string(l.View.Code), l.View.Campaign, svc.domain.VoucherID(l.View.Slot, l.View.Ordinal)
	}
	d, err := svc.vouchers.ChangeTerms(ctx, c, issued, campaign, func(t *offerterms.CodeTerms) error {
		if t.Rule != "" && t.Rule != rule.ID {
			return core.Fail(c, wire.KeyInvalidValidationRules, "The validation rule "+t.Rule+" is already assigned. Delete that assignment first, or combine both rules")
		}
		return svc.vouchers.SetTermsRule(c, t, rule.ID)
	})
	if err != nil {
		return nil, err
	}
	terms, ok := svc.domain.Terms.Of(d)
	if !ok {
		return nil, core.Fail(c, wire.KeyInternalError, "the stored terms cannot be read")
	}

	out := domain.AssignmentOfCode(d, terms, object, related)
	if code != nil {
		out.Notice = strings.Join(svc.vouchers.CodeConflicts(c.Caller.Project, code), " ")
	} else {
		out.Notice = strings.Join(svc.vouchers.TierConflicts(c.Caller.Project, issued), " ")
	}

	return out, nil
}

// UnassignValidationRule removes an assignment. The rule no longer applies once it returns.
func (svc *Service) UnassignValidationRule(ctx context.Context, c core.Call, id, assignment string) error {
	rule, err := svc.FindRule(ctx, &c, id, core.RoleUser)
	if err != nil {
		return err
	}
	if d, ok := svc.core.Catalog.View().DocumentByRef(c.Caller.Project, catalog.DocumentTerms, assignment); ok {
		return svc.unassignCode(ctx, &c, rule, d)
	}
	v := svc.core.Catalog.View()
	found, ok := v.Assignment(rule.Ordinal, assignment)
	if !ok {
		return core.Missing(&c, "validation rules assignment", assignment)
	}
	cmd := &catalog.UnassignRule{Project: rule.Project, Campaign: found.Campaign, Assignment: found.ID}
	for _, other := range v.Campaign(found.Campaign).Rules {
		if other.ID == found.ID && other.Rule != found.Rule {
			cmd.Rule = found.Rule // only a shared ID needs it
		}
	}
	requested := struct{ Rule, Unassign string }{id, assignment}
	reply, err := svc.core.ChangeCatalog(ctx, &c, core.OpRule, requested, cmd)
	if core.IsKey(err, wire.KeyResourceNotFound) {
		return core.Missing(&c, "validation rules assignment", assignment)
	}
	if err != nil {
		return err
	}
	return svc.core.RaiseFence(ctx, &c, reply.Fence)
}

func (svc *Service) unassignCode(ctx context.Context, c *core.Call, rule *catalog.ValidationRule, d *catalog.Document) error {
	terms, ok := svc.domain.Terms.Of(d)
	if !ok || terms.Rule != rule.ID {
		return core.Missing(c, "validation rules assignment", d.ID)
	}
	_, err := svc.vouchers.ChangeTerms(ctx, c, terms.Code, d.Campaign, func(t *offerterms.CodeTerms) error {
		if t.Rule == rule.ID { // otherwise reassigned concurrently
			return svc.vouchers.SetTermsRule(c, t, "")
		}
		return nil
	})
	return err
}

func (svc *Service) rulesOfUpdate(c *core.Call, req *wire.CampaignUpdate) (patch catalog.Patch[[]uint32], err error) {
	if !req.ValidationRules.Set {
		return patch, nil
	}
	var rules []uint32
	for i, id := range req.ValidationRules.Value {
		rule, ok := svc.core.Catalog.View().ValidationRuleByID(c.Caller.Project, id)
		if !ok {
			return patch, core.MissingRef(c, "validation rule", id, "validation_rules["+strconv.Itoa(i)+"]")
		}
		if !slices.Contains(rules, rule.Ordinal) {
			rules = append(rules, rule.Ordinal)
		}
	}
	if len(rules) > catalog.CampaignRulesMax {
		return patch, TooManyRules(c)
	}
	if len(rules) == 0 {
		return catalog.Clear[[]uint32](), nil
	}
	return catalog.Set(rules), nil
}

// ResolveCampaignRule resolves a new campaign's validation rule into body.
func (svc *Service) ResolveCampaignRule(ctx context.Context, c *core.Call, req *wire.CampaignCreate, body *catalog.CreateCampaign) error {
	switch len(req.ValidationRules) {
	case 0:
		return svc.checkNewFollowers(c, body, req)
	case 1:
	default:
		return core.Field(c, wire.KeyInvalidCampaignParams, "validation_rules", "can have at most one ID; assign further rules after creating the campaign")
	}
	rule, err := svc.firstRule(ctx, c, req.ValidationRules)
	if err != nil {
		return err
	}
	body.Rule = rule.Ordinal
	return svc.checkNewFollowers(c, body, req)
}

// ruleOfNewTier verifies a tier's rule before the tier is written, and returns its ID or "".
func (svc *Service) ruleOfNewTier(ctx context.Context, c *core.Call, rules []string) (string, error) {
	id, err := vouchers.OneRule(c, rules)
	if err != nil || id == "" {
		return "", err
	}
	if _, err = svc.firstRule(ctx, c, rules); err != nil {
		return "", err
	}
	return id, nil
}

func (svc *Service) firstRule(ctx context.Context, c *core.Call, rules []string) (*catalog.ValidationRule, error) {
	rule, err := svc.FindRule(ctx, c, rules[0], core.RoleUser)
	if core.IsKey(err, wire.KeyNotFound) {
		return nil, core.MissingRef(c, "validation rule", rules[0], "validation_rules[0]")
	}
	return rule, err
}
