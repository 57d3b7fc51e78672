package campaigns

import (
	"bytes"
	"cmp"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// assignmentEntry is an assignment to a campaign or, through its terms, to a code or tier.
type assignmentEntry struct {
	created  int64
	id       string
	campaign *catalog.RuleAssignment
	terms    *catalog.Document
	place    uint32 // 1-based list position
}

// ValidationRuleAssignments lists a rule's assignments. An unknown rule has none.
func (svc *Service) ValidationRuleAssignments(ctx context.Context, c core.Call, id string, p queries.Page) (*wire.List[wire.RuleAssignment], error) {
	return svc.RuleAssignments(ctx, c, queries.AssignmentQuery{Page: p, Rule: id})
}

// RuleAssignments lists the assignments that match query.
func (svc *Service) RuleAssignments(ctx context.Context, c core.Call, query queries.AssignmentQuery) (*wire.List[wire.RuleAssignment], error) {
	v, project, err := svc.lists.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}
	all := svc.allAssigned(v, project, query.Rule)
	if query.Related != "" {
		all = slices.DeleteFunc(all, func(a *assignmentEntry) bool {
			return svc.renderAssigned(v, project, a).RelatedObjectID != query.Related
		})
	}
	for i, a := range all {
		a.place = uint32(i + 1)
	}
	return lists.ListCatalog(ctx, svc.lists, &c, project, query.Page, &lists.CatalogList[assignmentEntry, wire.RuleAssignment]{
		Shape: lists.ShapeOf[wire.RuleAssignment]("assignment", wire.ListData), Ordinal: func(a *assignmentEntry) uint32 { return a.place },
		Objects: all,
		Render:  func(a *assignmentEntry) wire.RuleAssignment { return *svc.renderAssigned(v, project, a) }})
}

// allAssigned lists the assignments of a rule, or of all if it is "", oldest first.
func (svc *Service) allAssigned(v catalog.View, p *catalog.Project, rule string) (all []*assignmentEntry) {
	add := func(a *catalog.RuleAssignment) {
		all = append(all, &assignmentEntry{created: a.Created, id: a.ID, campaign: a})
	}
	if rule != "" {
		if found, ok := v.ValidationRuleByID(p.Ordinal, rule); ok {
			v.EachAssignment(found.Ordinal, add)
		}
	} else {
		v.EachValidationRule(p.Ordinal, func(r *catalog.ValidationRule) { v.EachAssignment(r.Ordinal, add) })
	}
	v.EachDocument(p.Ordinal, catalog.DocumentTerms, func(d *catalog.Document) {
		if assigned := ruleOfTerms(d); assigned != "" && (rule == "" || assigned == rule) {
			all = append(all, &assignmentEntry{created: d.Created, id: d.ID, terms: d})
		}
	})
	slices.SortFunc(all, func(a, b *assignmentEntry) int {
		return cmp.Or(cmp.Compare(a.created, b.created), cmp.Compare(a.id, b.id))
	})
	return all
}

func (svc *Service) renderAssigned(v catalog.View, p *catalog.Project, a *assignmentEntry) *wire.RuleAssignment {
	if a.campaign != nil {
		return render.Assignment(v, a.campaign)
	}
	terms, ok := svc.domain.Terms.Of(a.terms)
	if !ok {
		return &wire.RuleAssignment{ID: a.id, RuleID: ruleOfTerms(a.terms), Object: "validation_rules_assignment"}
	}
	if _, ok := v.DocumentByRef(p.Ordinal, catalog.DocumentTier, terms.Code); ok {
		return domain.AssignmentOfCode(a.terms, terms, wire.ObjectPromotionTier, terms.Code)
	}
	id := ""
	var l shard.Look
	ref := svc.domain.ResolveText(p, terms.Code, nil)
	if svc.domain.LookupForDisplay(&ref, &l); l.View.Found {
		id = svc.domain.VoucherID(l.View.Slot, l.View.Ordinal)
	}
	return domain.AssignmentOfCode(a.terms, terms, wire.ObjectVoucher, id)
}

// ruleOfTerms extracts the rule ID without decoding the document, for fast scans.
func ruleOfTerms(d *catalog.Document) string {
	_, rest, found := bytes.Cut(d.Body, []byte(`,"rule":"`))
	if !found {
		return ""
	}
	id, _, _ := bytes.Cut(rest, []byte(`"`))
	return string(id)
}

// countAssignments counts the campaigns, codes and tiers that use a rule.
func countAssignments(v catalog.View, rule uint32) int {
	count := v.AssignmentsOf(rule)
	for range v.TermsOfRule(rule) {
		count++
	}

	return count
}
