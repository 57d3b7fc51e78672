package vouchers

import (
	"context"
	"encoding/json"
	"reflect"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// termsKind returns the document kind of code terms. Changes are fenced (P7).
func termsKind() core.DocumentKind {
	return core.DocumentKind{Kind: catalog.DocumentTerms, Name: "terms of a voucher", Op: core.OpRule,
		Invalid: wire.KeyInvalidVoucher, Fence: catalog.ProjectFence}
}

// RulesOfCode returns the validation rules of a code and its campaign.
func (svc *Service) RulesOfCode(v catalog.View, p *catalog.Project, code *tables.CodeView) (rules []*catalog.ValidationRule) {
	if d := svc.render.TermsOf(v, p, code.Code); d != nil {
		if t, ok := svc.domain.Terms.Of(d); ok && t.Rule != "" {
			own, _ := v.ValidationRuleByID(p.Ordinal, t.Rule)
			rules = append(rules, own)
		}
	}
	if m := v.Campaign(code.Campaign); m != nil {
		for _, a := range m.Rules {
			rules = append(rules, v.ValidationRule(a.Rule))
		}
	}
	return slices.DeleteFunc(rules, func(r *catalog.ValidationRule) bool { return r == nil })
}

// ScheduleOfCode returns a code's own stored schedule, or nil.
func (svc *Service) ScheduleOfCode(v catalog.View, p *catalog.Project, code *tables.CodeView) json.RawMessage {
	if d := svc.render.TermsOf(v, p, code.Code); d != nil {
		if t, ok := svc.domain.Terms.Of(d); ok {
			return t.Schedule
		}
	}
	return nil
}

// ChangeTerms edits a code's terms, retrying on conflict, and deletes them if empty. When it
// returns, they apply to every redemption (P7).
func (svc *Service) ChangeTerms(ctx context.Context, c *core.Call, issued string, campaign uint32, edit func(*offerterms.CodeTerms) error) (*catalog.Document, error) {
	quiet := *c
	quiet.Key = "" // the key belongs to the enclosing operation
	for range core.EditAttemptsMax {
		v := svc.core.Catalog.View()
		p := domain.ProjectOf(c, v)
		old := svc.render.TermsOf(v, p, []byte(issued))
		put := &catalog.PutDocument{Key: svc.domain.TermsKey(p, []byte(issued)), Campaign: campaign}
		terms := offerterms.CodeTerms{Code: issued}
		if old != nil {
			put.Document, put.Basis, put.Campaign = old.Ordinal, old.Version, 0
			if err := json.Unmarshal(old.Body, &terms); err != nil {
				return nil, core.AsWire(c, err)
			}
		}
		previous := terms
		if err := edit(&terms); err != nil {
			return nil, err
		}
		err := svc.authorizeTermsChange(c, p, &previous, &terms)
		switch empty := terms.Rule == "" && len(terms.Schedule) == 0; {
		case err != nil:
			return nil, err
		case reflect.DeepEqual(previous, terms):
			return old, nil
		case empty:
			return nil, svc.DropTerms(ctx, &quiet, old)
		default:
			if put.Body, err = json.Marshal(terms); err != nil {
				return nil, core.AsWire(c, err)
			}
		}
		d, err := svc.core.PutDocument(ctx, &quiet, termsKind(), terms, put)
		if core.IsReevaluate(err) || old == nil && core.IsKey(err, wire.KeyDuplicateFound) { // created concurrently
			continue
		}
		return d, err
	}
	return nil, core.Fail(c, wire.KeyUnavailable, "The voucher was modified concurrently; try again")
}

// DropTerms deletes a terms document if it still exists.
func (svc *Service) DropTerms(ctx context.Context, c *core.Call, d *catalog.Document) error {
	if d == nil {
		return nil
	}
	k := termsKind()
	reply, err := svc.core.ChangeCatalog(ctx, c, k.Op, struct{ Delete string }{d.ID},
		&catalog.DeleteDocument{Project: d.Project, Kind: d.Kind, Document: d.Ordinal, Fence: k.Fence})
	if core.IsKey(err, wire.KeyResourceNotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	return svc.core.RaiseFence(ctx, c, reply.Fence)
}

// SetCodeRule assigns a validation rule to a code or tier; "" removes it. issued is the code's text
// or the tier's ID.
func (svc *Service) SetCodeRule(ctx context.Context, c *core.Call, issued string, campaign uint32, rule string) error {
	_, err := svc.ChangeTerms(ctx, c, issued, campaign, func(t *offerterms.CodeTerms) error { return svc.SetTermsRule(c, t, rule) })
	return err
}

func (svc *Service) SetTermsRule(c *core.Call, t *offerterms.CodeTerms, rule string) error {
	if rule == t.Rule {
		return nil
	}
	if rule != "" {
		stored, ok := svc.core.Catalog.View().ValidationRuleByID(c.Caller.Project, rule)
		if !ok {
			return core.Missing(c, "validation rule", rule)
		}
		if svc.redemption.FollowsCodes(stored) && !svc.domain.IsTierID(t.Code) { // package campaigns checks tiers
			return domain.ErrCannotFollowCodes(c, "validation_rules")
		}
	}
	if t.Rule, t.Assigned = rule, svc.core.Clock.UnixMilli(); rule == "" {
		t.Assigned = 0
	}
	return nil
}

// OneRule returns the only element of rules, or "".
func OneRule(c *core.Call, rules []string) (string, error) {
	switch len(rules) {
	case 0:
		return "", nil
	case 1:
		return rules[0], nil
	}
	return "", core.Field(c, wire.KeyInvalidVoucher, "validation_rules", "has more than one rule; combine the conditions in a single rule")
}

// CreateTerms writes a new code's terms before the code is created. It does nothing if the text is
// taken, even by a deleted code, because the request will be rejected.
func (svc *Service) CreateTerms(ctx context.Context, c *core.Call, ref *domain.CodeRef, issued string, campaign *catalog.Campaign, w *wire.VoucherCreate) error {
	if len(w.ValidationRules) == 0 && w.Schedule.Empty() {
		return nil
	}
	requested, err := compileOwnTerms(c, w)
	if err != nil {
		return err
	}
	var l shard.Look
	if ref.Known && (ref.Query.ByPlace || !ref.Group.State.IsTextFree(&ref.Query, &l)) {
		return domain.WireError(c, l.Err)
	}
	ordinal := uint32(0)
	if campaign != nil {
		ordinal = campaign.Ordinal
	}
	_, err = svc.ChangeTerms(ctx, c, issued, ordinal, func(t *offerterms.CodeTerms) error {
		t.Schedule = requested.Schedule
		return svc.SetTermsRule(c, t, requested.Rule)
	})
	return err
}

func compileOwnTerms(c *core.Call, w *wire.VoucherCreate) (t offerterms.CodeTerms, err error) {
	if t.Rule, err = OneRule(c, w.ValidationRules); err == nil {
		t.Schedule, err = domain.CompileSchedule(c, &w.Schedule)
	}
	return t, err
}

// CheckOwnTerms validates a new code's terms without writing anything.
func (svc *Service) CheckOwnTerms(c *core.Call, w *wire.VoucherCreate) error {
	requested, err := compileOwnTerms(c, w)
	if err != nil {
		return err
	}
	return svc.SetTermsRule(c, new(offerterms.CodeTerms), requested.Rule)
}

// checkTermsUpdate runs the validation of updateTerms.
func (svc *Service) checkTermsUpdate(c *core.Call, now *wire.Voucher, req *wire.VoucherUpdate) error {
	if _, err := domain.CompileSchedule(c, domain.PatchedSchedule(now.Schedule, &req.ScheduleUpdate)); err != nil {
		return err
	}
	rule, err := OneRule(c, req.ValidationRules.Value)
	if err != nil {
		return err
	}
	return svc.SetTermsRule(c, new(offerterms.CodeTerms), rule)
}

// updateTerms applies a partial update. A request may echo values inherited from the campaign.
func (svc *Service) updateTerms(ctx context.Context, c *core.Call, code *tables.CodeView, now *wire.Voucher, req *wire.VoucherUpdate) error {
	schedule := domain.PatchedSchedule(now.Schedule, &req.ScheduleUpdate)
	same := reflect.DeepEqual(*schedule, now.Schedule)
	if same && !req.ValidationRules.Set {
		return nil
	}
	rule, err := OneRule(c, req.ValidationRules.Value)
	if err != nil {
		return err
	}
	text, err := domain.CompileSchedule(c, schedule)
	if err != nil {
		return err
	}
	_, err = svc.ChangeTerms(ctx, c, string(code.Code), code.Campaign, func(t *offerterms.CodeTerms) error {
		if !same {
			t.Schedule = text
		}
		if !req.ValidationRules.Set {
			return nil
		}
		return svc.SetTermsRule(c, t, rule)
	})
	return err
}
