package offers

import (
	"context"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A code or promotion tier can have its own validation rule and schedule in addition to its
// campaign's. Few do, so these terms are a catalog document. It is keyed by the code's text and
// written first, so a new code is never redeemable without it.

type codeTerms struct {
	Code     string          `json:"code"`               // as issued
	Rule     string          `json:"rule,omitempty"`     // validation rule ID
	Assigned int64           `json:"assigned,omitempty"` // when the rule was assigned
	Schedule json.RawMessage `json:"schedule,omitempty"` // in API format
}

type compiledTerms struct {
	codeTerms
	schedule *promo.Schedule // nil: always open
}

type termsCache struct {
	core.Decoded[catalog.Document, compiledTerms]
}

func (k *termsCache) of(d *catalog.Document) (*compiledTerms, bool) {
	return k.Find(d, func() (t compiledTerms, err error) {
		if err := json.Unmarshal(d.Body, &t.codeTerms); err != nil || len(t.Schedule) == 0 {
			return t, err
		}
		var w wire.Schedule
		if err := json.Unmarshal(t.Schedule, &w); err != nil {
			return t, err
		}
		schedule, err := promo.ReadSchedule(&w)
		t.schedule = &schedule
		return t, err
	})
}

// termsKind returns the document kind of code terms. Changes are fenced (P7).
func termsKind() core.DocumentKind {
	return core.DocumentKind{Kind: catalog.DocumentTerms, Name: "terms of a voucher", Op: core.OpRule,
		Invalid: wire.KeyInvalidVoucher, Fence: catalog.ProjectFence}
}

// termsKey returns the document key for a code's text as issued.
func (svc *Offers) termsKey(p *catalog.Project, issued []byte) string {
	h := svc.core.Secret.Hash(p.ID, coupon.DomainCode, issued)
	return fmt.Sprintf("%016x%016x", h.Hi, h.Lo)
}

// TermsOf returns a code's terms document, or nil.
func (svc *Offers) TermsOf(v catalog.View, p *catalog.Project, issued []byte) *catalog.Document {
	if !v.HasDocuments() || v.CountDocuments(p.Ordinal, catalog.DocumentTerms) == 0 {
		return nil
	}
	d, _ := v.DocumentByRef(p.Ordinal, catalog.DocumentTerms, svc.termsKey(p, issued))
	return d
}

// RulesOfCode returns the validation rules of a code and its campaign.
func (svc *Offers) RulesOfCode(v catalog.View, p *catalog.Project, code *shard.CodeView) (rules []*catalog.ValidationRule) {
	if d := svc.TermsOf(v, p, code.Code); d != nil {
		if t, ok := svc.terms.of(d); ok && t.Rule != "" {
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
func (svc *Offers) ScheduleOfCode(v catalog.View, p *catalog.Project, code *shard.CodeView) json.RawMessage {
	if d := svc.TermsOf(v, p, code.Code); d != nil {
		if t, ok := svc.terms.of(d); ok {
			return t.Schedule
		}
	}
	return nil
}

// changeTerms edits a code's terms, retrying on conflict, and deletes them if empty. When it
// returns, they apply to every redemption (P7).
func (svc *Offers) changeTerms(ctx context.Context, c *core.Call, issued string, campaign uint32, edit func(*codeTerms) error) (*catalog.Document, error) {
	quiet := *c
	quiet.Key = "" // the key belongs to the enclosing operation
	for range core.EditAttemptsMax {
		v := svc.core.Catalog.View()
		p := ProjectOf(c, v)
		old := svc.TermsOf(v, p, []byte(issued))
		put := &catalog.PutDocument{Key: svc.termsKey(p, []byte(issued)), Campaign: campaign}
		terms := codeTerms{Code: issued}
		if old != nil {
			put.Document, put.Basis, put.Campaign = old.Ordinal, old.Version, 0
			if err := json.Unmarshal(old.Body, &terms); err != nil {
				return nil, core.AsWire(c, err)
			}
		}
		was := terms
		if err := edit(&terms); err != nil {
			return nil, err
		}
		err := svc.mayChangeTerms(c, p, &was, &terms)
		switch empty := terms.Rule == "" && len(terms.Schedule) == 0; {
		case err != nil:
			return nil, err
		case reflect.DeepEqual(was, terms):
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
func (svc *Offers) DropTerms(ctx context.Context, c *core.Call, d *catalog.Document) error {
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

// setCodeRule assigns a validation rule to a code or tier; "" removes it. issued is the code's text
// or the tier's ID.
func (svc *Offers) setCodeRule(ctx context.Context, c *core.Call, issued string, campaign uint32, rule string) error {
	_, err := svc.changeTerms(ctx, c, issued, campaign, func(t *codeTerms) error { return svc.setTermsRule(c, t, rule) })
	return err
}

func (svc *Offers) setTermsRule(c *core.Call, t *codeTerms, rule string) error {
	if rule == t.Rule {
		return nil
	}
	if rule != "" {
		if _, ok := svc.core.Catalog.View().ValidationRuleByID(c.Caller.Project, rule); !ok {
			return core.Missing(c, "validation rule", rule)
		}
	}
	if t.Rule, t.Assigned = rule, svc.core.Clock.UnixMilli(); rule == "" {
		t.Assigned = 0
	}
	return nil
}

// oneRule returns the only element of rules, or "".
func oneRule(c *core.Call, rules []string) (string, error) {
	switch len(rules) {
	case 0:
		return "", nil
	case 1:
		return rules[0], nil
	}
	return "", core.Field(c, wire.KeyInvalidVoucher, "validation_rules", "has more than one rule; combine the conditions in a single rule")
}

// renderOwnTerms renders a code's validation rule and its own or inherited schedule.
func (svc *Offers) renderOwnTerms(v catalog.View, out *wire.Voucher, code *shard.CodeView, campaign *catalog.Campaign) {
	if campaign != nil {
		out.Schedule = RenderSchedule(campaign.Schedule)
	}
	d := svc.TermsOf(v, v.Project(code.Project), code.Code)
	if d == nil {
		return
	}
	terms, ok := svc.terms.of(d)
	if !ok {
		return
	}
	if terms.schedule != nil {
		out.Schedule = wire.Schedule{}
		if err := json.Unmarshal(terms.Schedule, &out.Schedule); err != nil {
			panic("invalid stored schedule: " + err.Error())
		}
	}
	if terms.Rule != "" {
		out.ValidationAssignment.Data = append(out.ValidationAssignment.Data, assignmentText(assignmentOfCode(d, terms, wire.ObjectVoucher, out.ID)))
		out.ValidationAssignment.Total = 1
	}
}

// assignmentOfCode renders the rule assignment of a code or tier, which shares the ID of its terms.
func assignmentOfCode(d *catalog.Document, t *compiledTerms, object, id string) *wire.RuleAssignment {
	return &wire.RuleAssignment{ID: d.ID, RuleID: t.Rule, RelatedObjectID: id, RelatedObjectType: object,
		CreatedAt: wire.Time(t.Assigned), Object: "validation_rules_assignment"}
}

// CreateTerms writes a new code's terms before the code is created. It does nothing if the text is
// taken, even by a deleted code, because the request will be rejected.
func (svc *Offers) CreateTerms(ctx context.Context, c *core.Call, ref *codeRef, issued string, campaign *catalog.Campaign, w *wire.VoucherCreate) error {
	if len(w.ValidationRules) == 0 && w.Schedule.Empty() {
		return nil
	}
	requested, err := compileOwnTerms(c, w)
	if err != nil {
		return err
	}
	var l shard.Look
	if ref.Known && (ref.Query.ByPlace || !ref.Group.State.IsTextFree(&ref.Query, &l)) {
		return nil
	}
	of := uint32(0)
	if campaign != nil {
		of = campaign.Ordinal
	}
	_, err = svc.changeTerms(ctx, c, issued, of, func(t *codeTerms) error {
		t.Schedule = requested.Schedule
		return svc.setTermsRule(c, t, requested.Rule)
	})
	return err
}

func compileOwnTerms(c *core.Call, w *wire.VoucherCreate) (t codeTerms, err error) {
	if t.Rule, err = oneRule(c, w.ValidationRules); err == nil {
		t.Schedule, err = CompileSchedule(c, &w.Schedule)
	}
	return t, err
}

// CheckOwnTerms validates a new code's terms without writing anything.
func (svc *Offers) CheckOwnTerms(c *core.Call, w *wire.VoucherCreate) error {
	requested, err := compileOwnTerms(c, w)
	if err != nil {
		return err
	}
	return svc.setTermsRule(c, new(codeTerms), requested.Rule)
}

// checkTermsUpdate runs the validation of updateTerms.
func (svc *Offers) checkTermsUpdate(c *core.Call, now *wire.Voucher, req *wire.VoucherUpdate) error {
	if _, err := CompileSchedule(c, PatchedSchedule(now.Schedule, &req.ScheduleUpdate)); err != nil {
		return err
	}
	rule, err := oneRule(c, req.ValidationRules.Value)
	if err != nil {
		return err
	}
	return svc.setTermsRule(c, new(codeTerms), rule)
}

// updateTerms applies a partial update. A request may echo values inherited from the campaign.
func (svc *Offers) updateTerms(ctx context.Context, c *core.Call, code *shard.CodeView, now *wire.Voucher, req *wire.VoucherUpdate) error {
	schedule := PatchedSchedule(now.Schedule, &req.ScheduleUpdate)
	same := reflect.DeepEqual(*schedule, now.Schedule)
	if same && !req.ValidationRules.Set {
		return nil
	}
	rule, err := oneRule(c, req.ValidationRules.Value)
	if err != nil {
		return err
	}
	text, err := CompileSchedule(c, schedule)
	if err != nil {
		return err
	}
	_, err = svc.changeTerms(ctx, c, string(code.Code), code.Campaign, func(t *codeTerms) error {
		if !same {
			t.Schedule = text
		}
		if !req.ValidationRules.Set {
			return nil
		}
		return svc.setTermsRule(c, t, rule)
	})
	return err
}
