package campaigns

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// EncodeRule validates and encodes a definition.
func EncodeRule(c *core.Call, d *offerterms.RuleDefinition) (json.RawMessage, error) {
	kind, _, _ := strings.Cut(d.ContextType, ".")
	if kind != "" && kind != wire.RuleContextGlobal && kind != wire.ObjectCampaign && kind != wire.ObjectVoucher {
		return nil, core.Field(c, wire.KeyNotSupported, "context_type", "Validation rules apply to redemptions, not to "+d.ContextType)
	}
	if _, err := d.Compile(); err != nil {
		return nil, core.AsWire(c, err)
	}
	text, err := json.Marshal(d)
	if err != nil {
		return nil, core.AsWire(c, err)
	}
	return text, core.CheckBytes(c, wire.KeyInvalidValidationRules, "rules", len(text), catalog.RawBytesMax)
}

// CreateValidationRule creates an unassigned validation rule.
func (svc *Service) CreateValidationRule(ctx context.Context, c core.Call, req *wire.ValidationRuleCreate) (*wire.ValidationRule, error) {
	if err := svc.core.Admit(ctx, &c, core.RoleUser); err != nil {
		return nil, err
	}
	if err := core.StillAllowed(&c, svc.core.Catalog.View()); err != nil {
		return nil, err
	}
	text, err := svc.DefineRule(&c, req)
	if err != nil {
		return nil, err
	}
	review := svc.vouchers.ReviewRules(&c, req.Rules)
	if review.Err != nil {
		return nil, review.Err
	}
	reply, err := svc.core.ChangeCatalog(ctx, &c, core.OpRule, req, &catalog.CreateRule{Project: c.Caller.Project, Name: req.Name, Definition: text})
	if err != nil {
		return nil, err
	}
	out := svc.ruleResponse(reply.Ordinal)
	return out, nil
}

// DefineRule returns the stored form of a new rule.
func (svc *Service) DefineRule(c *core.Call, req *wire.ValidationRuleCreate) ([]byte, error) {
	rules, err := joinRules(c, req.Rules, req.ApplicableTo)
	if err != nil {
		return nil, err
	}
	d := &offerterms.RuleDefinition{Rules: rules, Error: req.Error, ContextType: req.ContextType, Type: storedRuleType(req.Type)}
	text, err := EncodeRule(c, d)
	if err != nil {
		return nil, err
	}
	return text, svc.checkCodeConditions(c, nil, d)
}

// FindRule reads a validation rule, linearizably.
func (svc *Service) FindRule(ctx context.Context, c *core.Call, id, role string) (*catalog.ValidationRule, error) {
	if err := svc.core.Admit(ctx, c, role); err != nil {
		return nil, err
	}
	v := svc.core.Catalog.View()
	if err := core.StillAllowed(c, v); err != nil {
		return nil, err
	}
	rule, ok := v.ValidationRuleByID(c.Caller.Project, id)
	if !ok {
		return nil, core.Missing(c, "validation rule", id)
	}
	return rule, nil
}

// ValidationRule returns a validation rule by ID.
func (svc *Service) ValidationRule(ctx context.Context, c core.Call, id string) (*wire.ValidationRule, error) {
	rule, err := svc.FindRule(ctx, &c, id, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return svc.ruleResponse(rule.Ordinal), nil
}

// UpdateValidationRule applies a partial update. When it returns, every redemption uses the new
// rule (P7).
func (svc *Service) UpdateValidationRule(ctx context.Context, c core.Call, id string, req *wire.ValidationRuleUpdate) (*wire.ValidationRule, error) {
	plain := *req // the copy's timestamps are not part of the fingerprint
	plain.Copied = wire.Copied{}
	requested := struct {
		Rule string
		*wire.ValidationRuleUpdate
	}{id, &plain}
	for range core.EditAttemptsMax {
		rule, err := svc.FindRule(ctx, &c, id, core.RoleUser)
		if err != nil {
			return nil, err
		}
		body := &catalog.UpdateRule{Project: rule.Project, Rule: rule.Ordinal, Basis: rule.Version, Name: rule.Name, Keep: true}
		if body.Definition, err = svc.editRule(&c, rule, req); err != nil {
			return nil, err
		}
		review := svc.vouchers.ReviewRules(&c, req.Rules.Value)
		if review.Err != nil {
			return nil, review.Err
		}
		reply := catalog.Reply{Ordinal: rule.Ordinal}
		if req.Name.Set {
			body.Name = req.Name.Value
		}
		saved := &domain.Edit{Kind: "validation rule", ID: rule.ID, Updated: ruleUpdatedAt(rule), Was: rule.Definition}
		switch err = svc.domain.CheckStaleCopy(&c, saved, &req.Copied, body.Definition); {
		case err != nil: // the first attempt may have succeeded
			reply, err = svc.core.ReplayOrReject(ctx, err, &c, core.OpRule, requested, body)
		// a no-op must not make the caller's copy stale
		case c.Key == "" && body.Name == rule.Name && bytes.Equal(body.Definition, rule.Definition):
			reply.Fence = catalog.Fence{Scope: catalog.ProjectFence, Ordinal: rule.Project, Index: rule.Version}
		default:
			reply, err = svc.core.ChangeCatalog(ctx, &c, core.OpRule, requested, body)
		}
		if core.IsReevaluate(err) {
			continue
		}
		if err == nil {
			err = svc.core.RaiseFence(ctx, &c, reply.Fence)
		}
		if err != nil {
			return nil, err
		}
		out := svc.ruleResponse(reply.Ordinal)
		out.Notices = svc.vouchers.RuleConflicts(reply.Ordinal)
		svc.domain.RecentEdits.Record(&c, saved, out.UpdatedAt)
		return out, nil
	}
	return nil, errRuleContended(&c)
}

func errRuleContended(c *core.Call) error {
	return core.Fail(c, wire.KeyUnavailable, "The validation rule was modified concurrently; try again")
}

// storedRuleType omits the default type, so that saving an unchanged rule is a no-op.
func storedRuleType(requested string) string {
	if requested == wire.RuleExpression {
		return ""
	}
	return requested
}

func (svc *Service) editRule(c *core.Call, rule *catalog.ValidationRule, req *wire.ValidationRuleUpdate) (_ json.RawMessage, err error) {
	d := domain.ReadDefinition(rule)
	rules, scope := splitRules(d.Rules)
	if req.Rules.Set {
		rules = req.Rules.Value
	}
	if d.Rules, err = joinRules(c, rules, cmp.Or(req.ApplicableTo, scope)); err != nil {
		return nil, err
	}
	if req.Type != "" {
		d.Type = storedRuleType(req.Type)
	}
	if req.Error.Set {
		if d.Error = &req.Error.Value; req.Error.Null || d.Error.Message == "" && len(d.Error.Messages) == 0 {
			d.Error = nil
		}
	}
	if req.ContextType != "" {
		d.ContextType = req.ContextType
	}
	if err := cmp.Or(svc.checkSalesOfRule(c, rule, &d), svc.checkCodeConditions(c, rule, &d)); err != nil {
		return nil, err
	}
	return EncodeRule(c, &d)
}

// DeleteValidationRule deletes a rule that has no assignments.
func (svc *Service) DeleteValidationRule(ctx context.Context, c core.Call, id string) error {
	for range core.EditAttemptsMax {
		rule, err := svc.FindRule(ctx, &c, id, core.RoleUser)
		if err != nil {
			return err
		}
		v := svc.core.Catalog.View()
		if n := countAssignments(v, rule.Ordinal); n > 0 {
			return core.Fail(&c, wire.KeyInvalidValidationRules, "Campaigns, vouchers and tiers that use this rule: "+strconv.Itoa(n)+
				". Delete its assignments first")
		}
		_, err = svc.core.ChangeCatalog(ctx, &c, core.OpRule, struct{ Delete string }{id}, &catalog.DeleteRule{Project: rule.Project, Rule: rule.Ordinal})
		if !core.IsReevaluate(err) {
			return err
		}
	}
	return errRuleContended(&c)
}

// ValidationRules lists validation rules.
func (svc *Service) ValidationRules(ctx context.Context, c core.Call, p queries.Page) (*wire.List[wire.ValidationRule], error) {
	v, project, err := svc.lists.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}
	return lists.ListCatalog(ctx, svc.lists, &c, project, p, &lists.CatalogList[catalog.ValidationRule, wire.ValidationRule]{
		Shape: lists.ShapeOf[wire.ValidationRule]("validation rule", wire.ListData), Query: catalog.Query[catalog.ValidationRule]{Project: project.Ordinal},
		Table: svc.lists.RuleTable(v, project.Ordinal, func(v catalog.View, o *catalog.ValidationRule) *wire.ValidationRule {
			return renderRule(v, o.Ordinal)
		}),
		List: v.ListValidationRules, Ordinal: func(o *catalog.ValidationRule) uint32 { return o.Ordinal },
		Render: func(o *catalog.ValidationRule) wire.ValidationRule { return *renderRule(v, o.Ordinal) }})
}

func (svc *Service) ruleResponse(ordinal uint32) *wire.ValidationRule {
	return renderRule(svc.core.Catalog.View(), ordinal)
}

func renderRule(v catalog.View, ordinal uint32) *wire.ValidationRule {
	rule := v.ValidationRule(ordinal)
	d := domain.ReadDefinition(rule)
	rules, scope := splitRules(d.Rules)
	out := &wire.ValidationRule{ID: rule.ID, Name: wire.Nullable(rule.Name), Rules: domain.MetadataOr(rules), Error: d.Error, ApplicableTo: renderScope(scope),
		Type: cmp.Or(d.Type, wire.RuleExpression), ContextType: d.ContextType, AssignmentsCount: int64(countAssignments(v, ordinal)),
		CreatedAt: wire.Time(rule.Created), UpdatedAt: ruleUpdatedAt(rule), Object: "validation_rules"}
	if out.ContextType == "" {
		out.ContextType = wire.RuleContextGlobal
	}
	return out
}

// ruleUpdatedAt returns a rule's update time, or zero if it was never updated.
func ruleUpdatedAt(rule *catalog.ValidationRule) wire.Time {
	if rule.Updated == rule.Created {
		return 0
	}
	return wire.Time(rule.Updated)
}
