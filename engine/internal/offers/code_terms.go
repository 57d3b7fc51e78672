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

// A code, and a promotion tier, may have a validation rule and a schedule of its own beside those
// of its campaign. They are a document of the catalog, since few codes have them. Its key follows
// from the text of the code, so that it can be there before the code is: nobody redeems a new code
// without them.

// codeTerms is the content of the document.
type codeTerms struct {
	Code     string          `json:"code"`               // as it was issued
	Rule     string          `json:"rule,omitempty"`     // the id of a validation rule
	Assigned int64           `json:"assigned,omitempty"` // when the rule was
	Schedule json.RawMessage `json:"schedule,omitempty"` // in the words of the API
}

// ownTerms is codeTerms as it is evaluated.
type ownTerms struct {
	codeTerms
	schedule *promo.Schedule // nil: always open
}

// termsCache keeps the terms of codes as they are evaluated.
type termsCache struct {
	core.Decoded[catalog.Document, ownTerms]
}

func (k *termsCache) of(d *catalog.Document) (*ownTerms, bool) {
	return k.Find(d, func() (t ownTerms, err error) {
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

// termsKind is one kind of documents. The rules that they name are followed at once (P7).
func termsKind() core.DocumentKind {
	return core.DocumentKind{Kind: catalog.DocumentTerms, Name: "terms of a voucher", Op: core.OpRule,
		Invalid: wire.KeyInvalidVoucher, Fence: catalog.ProjectFence}
}

// termsKey is the key of the document of a code, by the text that it was issued with.
func (e *Offers) termsKey(p *catalog.Project, issued []byte) string {
	h := e.core.Secret.Hash(p.ID, coupon.DomainCode, issued)
	return fmt.Sprintf("%016x%016x", h.Hi, h.Lo)
}

// TermsOf finds the document of a code; nil for the many that have none.
func (e *Offers) TermsOf(v catalog.View, p *catalog.Project, issued []byte) *catalog.Document {
	if !v.HasDocuments() || v.CountDocuments(p.Ordinal, catalog.DocumentTerms) == 0 {
		return nil
	}
	d, _ := v.DocumentByRef(p.Ordinal, catalog.DocumentTerms, e.termsKey(p, issued))
	return d
}

// RulesOfCode are the validation rules of a code itself, and those of its campaign.
func (e *Offers) RulesOfCode(v catalog.View, p *catalog.Project, code *shard.CodeView) (rules []*catalog.ValidationRule) {
	if d := e.TermsOf(v, p, code.Code); d != nil {
		if t, ok := e.terms.of(d); ok && t.Rule != "" {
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

// ScheduleOfCode is the schedule of a code itself, as it is stored; nil for none.
func (e *Offers) ScheduleOfCode(v catalog.View, p *catalog.Project, code *shard.CodeView) json.RawMessage {
	if d := e.TermsOf(v, p, code.Code); d != nil {
		if t, ok := e.terms.of(d); ok {
			return t.Schedule
		}
	}
	return nil
}

// changeTerms writes the terms of a code. edit runs again when somebody else changed them
// meanwhile. Terms that say nothing any more are deleted. When it returns, each redemption
// follows them (P7).
func (e *Offers) changeTerms(ctx context.Context, c *core.Call, issued string, campaign uint32, edit func(*codeTerms) error) (*catalog.Document, error) {
	quiet := *c
	quiet.Key = "" // the caller's is for what the caller asked for
	for range core.EditAttemptsMax {
		v := e.core.Catalog.View()
		p := ProjectOf(c, v)
		old := e.TermsOf(v, p, []byte(issued))
		put := &catalog.PutDocument{Key: e.termsKey(p, []byte(issued)), Campaign: campaign}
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
		err := e.mayChangeTerms(c, p, &was, &terms)
		switch empty := terms.Rule == "" && len(terms.Schedule) == 0; {
		case err != nil:
			return nil, err
		case reflect.DeepEqual(was, terms):
			return old, nil
		case empty:
			return nil, e.DropTerms(ctx, &quiet, old)
		default:
			if put.Body, err = json.Marshal(terms); err != nil {
				return nil, core.AsWire(c, err)
			}
		}
		d, err := e.core.PutDocument(ctx, &quiet, termsKind(), terms, put)
		if core.IsReevaluate(err) || old == nil && core.IsKey(err, wire.KeyDuplicateFound) { // made by somebody else just now
			continue
		}
		return d, err
	}
	return nil, core.Fail(c, wire.KeyUnavailable, "The voucher was modified concurrently; try again")
}

// DropTerms deletes a document that may be gone.
func (e *Offers) DropTerms(ctx context.Context, c *core.Call, d *catalog.Document) error {
	if d == nil {
		return nil
	}
	k := termsKind()
	reply, err := e.core.ChangeCatalog(ctx, c, k.Op, struct{ Delete string }{d.ID},
		&catalog.DeleteDocument{Project: d.Project, Kind: d.Kind, Document: d.Ordinal, Fence: k.Fence})
	if core.IsKey(err, wire.KeyResourceNotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	return e.core.Raise(ctx, c, reply.Fence)
}

// setCodeRule makes a code or a promotion tier follow a validation rule of its own; "" takes it
// away. issued is the text of the code, for a tier its id.
func (e *Offers) setCodeRule(ctx context.Context, c *core.Call, issued string, campaign uint32, rule string) error {
	_, err := e.changeTerms(ctx, c, issued, campaign, func(t *codeTerms) error { return e.nameRule(c, t, rule) })
	return err
}

// nameRule sets the rule of a code.
func (e *Offers) nameRule(c *core.Call, t *codeTerms, rule string) error {
	if rule == t.Rule {
		return nil
	}
	if rule != "" {
		if _, ok := e.core.Catalog.View().ValidationRuleByID(c.Caller.Project, rule); !ok {
			return core.Missing(c, "validation rule", rule)
		}
	}
	if t.Rule, t.Assigned = rule, e.core.Clock.UnixMilli(); rule == "" {
		t.Assigned = 0
	}
	return nil
}

// oneRule is the rule that a request names for a code, "" for none.
func oneRule(c *core.Call, rules []string) (string, error) {
	switch len(rules) {
	case 0:
		return "", nil
	case 1:
		return rules[0], nil
	}
	return "", core.Field(c, wire.KeyInvalidVoucher, "validation_rules", "has more than one rule; combine the conditions in a single rule")
}

// renderOwnTerms shows the validation rule of a code, and when it is open: by itself, or by its
// campaign.
func (e *Offers) renderOwnTerms(v catalog.View, out *wire.Voucher, code *shard.CodeView, campaign *catalog.Campaign) {
	if campaign != nil {
		out.Schedule = ScheduleShown(campaign.Schedule)
	}
	d := e.TermsOf(v, v.Project(code.Project), code.Code)
	if d == nil {
		return
	}
	terms, ok := e.terms.of(d)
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

// assignmentOfCode shows that a code or a tier follows a rule. Its id is that of the terms.
func assignmentOfCode(d *catalog.Document, t *ownTerms, object, id string) *wire.RuleAssignment {
	return &wire.RuleAssignment{ID: d.ID, RuleID: t.Rule, RelatedObjectID: id, RelatedObjectType: object,
		CreatedAt: wire.Time(t.Assigned), Object: "validation_rules_assignment"}
}

// CreateTerms writes what a request says of a new code, before the code is there. A code that
// exists keeps its own: the request is about to be refused. So is one whose text a deleted code
// still blocks.
func (e *Offers) CreateTerms(ctx context.Context, c *core.Call, ref *codeRef, issued string, campaign *catalog.Campaign, w *wire.VoucherCreate) error {
	if len(w.ValidationRules) == 0 && w.Schedule.Empty() {
		return nil
	}
	said, err := compileOwnTerms(c, w)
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
	_, err = e.changeTerms(ctx, c, issued, of, func(t *codeTerms) error {
		t.Schedule = said.Schedule
		return e.nameRule(c, t, said.Rule)
	})
	return err
}

// compileOwnTerms reads what a request says of a new code.
func compileOwnTerms(c *core.Call, w *wire.VoucherCreate) (t codeTerms, err error) {
	if t.Rule, err = oneRule(c, w.ValidationRules); err == nil {
		t.Schedule, err = CompileSchedule(c, &w.Schedule)
	}
	return t, err
}

// CheckOwnTerms refuses a new code for them, before anything is written for it.
func (e *Offers) CheckOwnTerms(c *core.Call, w *wire.VoucherCreate) error {
	said, err := compileOwnTerms(c, w)
	if err != nil {
		return err
	}
	return e.nameRule(c, new(codeTerms), said.Rule)
}

// checkTermsUpdate refuses what updateTerms would refuse.
func (e *Offers) checkTermsUpdate(c *core.Call, now *wire.Voucher, req *wire.VoucherUpdate) error {
	if _, err := CompileSchedule(c, PatchedSchedule(now.Schedule, &req.ScheduleUpdate)); err != nil {
		return err
	}
	rule, err := oneRule(c, req.ValidationRules.Value)
	if err != nil {
		return err
	}
	return e.nameRule(c, new(codeTerms), rule)
}

// updateTerms changes what a request names. What the code has from its campaign may be sent back
// as it was read.
func (e *Offers) updateTerms(ctx context.Context, c *core.Call, code *shard.CodeView, now *wire.Voucher, req *wire.VoucherUpdate) error {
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
	_, err = e.changeTerms(ctx, c, string(code.Code), code.Campaign, func(t *codeTerms) error {
		if !same {
			t.Schedule = text
		}
		if !req.ValidationRules.Set {
			return nil
		}
		return e.nameRule(c, t, rule)
	})
	return err
}
