package catalog

import (
	"encoding/json"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// ValidationRule is a set of conditions on the orders and redemptions of its assigned campaigns.
type ValidationRule struct {
	ID      string `json:"id"`
	Ordinal uint32 `json:"ordinal"`
	Project uint32 `json:"project"`
	Name    string `json:"name,omitempty"`
	// Definition is opaque API JSON. It is nil in a tombstone.
	Definition json.RawMessage `json:"definition,omitempty"`
	Created    int64           `json:"created"`
	Updated    int64           `json:"updated"`
	Deleted    int64           `json:"deleted,omitempty"`
	Version    uint64          `json:"version"`
	// Earlier holds previous versions, newest first, for quotes and for sales without recorded terms.
	Earlier []*ValidationRule `json:"earlier,omitempty"`
}

// AsOf returns the version in effect at a time, or nil if none is retained.
func (r *ValidationRule) AsOf(at int64) *ValidationRule {
	if r.Updated <= at {
		return r
	}
	for _, prev := range r.Earlier {
		if prev.Updated <= at {
			return prev
		}
	}
	return nil
}

// RuleAssignment links a validation rule to a campaign, which owns the link.
type RuleAssignment struct {
	ID       string `json:"id"`
	Rule     uint32 `json:"rule"`
	Campaign uint32 `json:"campaign"`
	Created  int64  `json:"created"`
}

// CreateRule creates an unassigned validation rule.
type CreateRule struct {
	Project    uint32          `json:"project"`
	Name       string          `json:"name,omitempty"`
	Definition json.RawMessage `json:"definition"`
}

// UpdateRule replaces a validation rule. It returns Reevaluate unless the version equals Basis.
type UpdateRule struct {
	Project    uint32          `json:"project"`
	Rule       uint32          `json:"rule"`
	Basis      uint64          `json:"basis"`
	Name       string          `json:"name,omitempty"`
	Definition json.RawMessage `json:"definition"`
	// Keep retains the old version. Otherwise all earlier versions are dropped.
	Keep bool `json:"keep,omitempty"`
}

// DeleteRule leaves a tombstone, since ordinals are never reused. It returns Reevaluate for an
// assigned rule.
type DeleteRule struct {
	Project uint32 `json:"project"`
	Rule    uint32 `json:"rule"`
}

// AssignRule assigns a rule to a campaign. It is idempotent.
type AssignRule struct {
	Project  uint32 `json:"project"`
	Rule     uint32 `json:"rule"`
	Campaign uint32 `json:"campaign"`
}

// UnassignRule removes an assignment.
type UnassignRule struct {
	Project    uint32 `json:"project"`
	Campaign   uint32 `json:"campaign"`
	Assignment string `json:"assignment"`
	// Rule selects one of the assignments that share an ID because one command created them.
	// Zero selects them all.
	Rule uint32 `json:"rule,omitempty"`
}

// Removes reports whether the command removes a from its campaign.
func (b *UnassignRule) Removes(a RuleAssignment) bool {
	return a.ID == b.Assignment && (b.Rule == 0 || a.Rule == b.Rule)
}

func (*CreateRule) kind() Kind   { return KindCreateRule }
func (*UpdateRule) kind() Kind   { return KindUpdateRule }
func (*DeleteRule) kind() Kind   { return KindDeleteRule }
func (*AssignRule) kind() Kind   { return KindAssignRule }
func (*UnassignRule) kind() Kind { return KindUnassignRule }

func (b *CreateRule) scope() (uint32, string)   { return b.Project, "" }
func (b *UpdateRule) scope() (uint32, string)   { return b.Project, "" }
func (b *DeleteRule) scope() (uint32, string)   { return b.Project, "" }
func (b *AssignRule) scope() (uint32, string)   { return b.Project, "" }
func (b *UnassignRule) scope() (uint32, string) { return b.Project, "" }

func (b *CreateRule) check() error {
	var c checker
	c.ordinal("project", b.Project)
	c.definition(b.Name, b.Definition)
	return c.err
}

func (c *checker) definition(name string, definition json.RawMessage) {
	c.text("name", name, 0, RefBytesMax)
	c.require(len(definition) > 0, "definition", "missing")
	c.raw("definition", definition, RawBytesMax)
}

func (b *UpdateRule) check() error {
	var c checker
	c.ordinal("project", b.Project)
	c.ordinal("rule", b.Rule)
	c.definition(b.Name, b.Definition)
	return c.err
}

func (b *DeleteRule) check() error {
	var c checker
	c.ordinal("project", b.Project)
	c.ordinal("rule", b.Rule)
	return c.err
}

func (b *AssignRule) check() error {
	var c checker
	c.ordinal("project", b.Project)
	c.ordinal("rule", b.Rule)
	c.ordinal("campaign", b.Campaign)
	return c.err
}

func (b *UnassignRule) check() error {
	var c checker
	c.ordinal("project", b.Project)
	c.ordinal("campaign", b.Campaign)
	c.word("assignment", b.Assignment)
	return c.err
}

func (b *CreateRule) apply(x *txn) Reply {
	if x.project(b.Project) == nil {
		return reject(coupon.ResourceNotFound)
	}
	r := &ValidationRule{
		ID: x.mint(coupon.PrefixValidationRule), Ordinal: uint32(x.next.rules.Len()) + 1, Project: b.Project,
		Name: b.Name, Definition: b.Definition, Created: x.next.now, Updated: x.next.now, Version: x.next.index,
	}
	x.next.putRule(nil, r)
	x.record("validation_rule.created", r.Project, r.ID, summary{Name: r.Name})
	return x.doneIfFits(r.ID, r.Ordinal)
}

func (b *UpdateRule) apply(x *txn) Reply {
	old := x.rule(b.Project, b.Rule)
	if old == nil {
		return reject(coupon.ResourceNotFound)
	}
	if b.Basis != old.Version {
		return reject(coupon.Reevaluate)
	}
	r := *old
	r.Name, r.Definition, r.Updated, r.Version = b.Name, b.Definition, x.next.now, x.next.index
	if r.Earlier = nil; b.Keep {
		prev := *old
		prev.Earlier = nil
		r.Earlier = append([]*ValidationRule{&prev}, old.Earlier[:min(len(old.Earlier), RuleVersionsMax-1)]...)
	}
	x.retainRule(old, &r)
	x.next.putRule(old, &r)
	x.raiseForRule(&r)
	x.record("validation_rule.updated", r.Project, r.ID, summary{Name: r.Name})
	return x.doneIfFits(r.ID, r.Ordinal)
}

// replaceRules returns assignments for exactly these rules, preserving existing IDs.
func (x *txn) replaceRules(old *Campaign, rules []uint32) (out []RuleAssignment, outcome coupon.Outcome) {
	for _, rule := range rules {
		if x.rule(old.Project, rule) == nil {
			return nil, coupon.ResourceNotFound
		}
		at := slices.IndexFunc(old.Rules, func(a RuleAssignment) bool { return a.Rule == rule })
		if at >= 0 {
			out = append(out, old.Rules[at])
		} else {
			out = append(out, x.newAssignment(rule, old.Ordinal))
		}
	}
	return out, coupon.OK
}

// raiseForRule fences the rule's campaign, or the project if there are several: a command raises
// only one fence.
func (x *txn) raiseForRule(r *ValidationRule) {
	var campaigns []uint32
	x.next.assignments.Ascend(keyPair(r.Ordinal, 0), func(_ uint64, a *RuleAssignment) bool {
		if a.Rule == r.Ordinal {
			campaigns = append(campaigns, a.Campaign)
		}
		return a.Rule == r.Ordinal && len(campaigns) < 2
	})
	codes, _ := x.next.documentCount.Get(key32(documentGroup(r.Project, DocumentTerms)))
	switch {
	case codes != nil && *codes > 0: // individual codes may use the rule
		x.raiseFence(ProjectFence, r.Project)
	case len(campaigns) == 0:
	case len(campaigns) == 1:
		x.raiseFence(CampaignFence, campaigns[0])
	default:
		x.raiseFence(ProjectFence, r.Project)
	}
}

func (b *DeleteRule) apply(x *txn) Reply {
	old := x.rule(b.Project, b.Rule)
	if old == nil {
		return reject(coupon.ResourceNotFound)
	}
	if x.next.assignmentsOf(old.Ordinal) > 0 {
		return reject(coupon.Reevaluate)
	}
	r := *old
	r.Definition, r.Earlier, r.Deleted, r.Updated, r.Version = nil, nil, x.next.now, x.next.now, x.next.index
	x.retainRule(old, &r)
	x.next.putRule(old, &r)
	x.record("validation_rule.deleted", r.Project, r.ID, summary{Name: r.Name})
	return x.done(r.ID, r.Ordinal)
}

func (b *AssignRule) apply(x *txn) Reply {
	rule, old := x.rule(b.Project, b.Rule), x.campaign(b.Project, b.Campaign)
	if rule == nil || old == nil {
		return reject(coupon.ResourceNotFound)
	}
	x.raiseFence(CampaignFence, old.Ordinal) // even if already assigned: that change may be unacknowledged
	for i := range old.Rules {
		if old.Rules[i].Rule == b.Rule {
			return x.done(old.Rules[i].ID, old.Ordinal)
		}
	}
	if len(old.Rules) >= CampaignRulesMax {
		return reject(coupon.CapacityExceeded)
	}
	added := x.newAssignment(b.Rule, old.Ordinal)
	x.changeAssignments(old, append(old.Rules[:len(old.Rules):len(old.Rules)], added))
	return x.doneIfFits(added.ID, old.Ordinal)
}

func (x *txn) newAssignment(rule, campaign uint32) RuleAssignment {
	return RuleAssignment{ID: x.mint(coupon.PrefixRuleAssignment), Rule: rule, Campaign: campaign, Created: x.next.now}
}

func (x *txn) changeAssignments(old *Campaign, rules []RuleAssignment) {
	m := *old
	m.Rules, m.Updated, m.Version = rules, x.next.now, x.next.index
	x.next.putCampaign(old, &m)
	x.record("campaign.updated", m.Project, m.ID, summary{Name: m.Name, Changed: []string{"validation_rules"}})
}

func (b *UnassignRule) apply(x *txn) Reply {
	old := x.campaign(b.Project, b.Campaign)
	if old == nil {
		return reject(coupon.ResourceNotFound)
	}
	var left []RuleAssignment
	for _, a := range old.Rules {
		if !b.Removes(a) {
			left = append(left, a)
		}
	}
	if len(left) == len(old.Rules) {
		return reject(coupon.ResourceNotFound)
	}
	x.raiseFence(CampaignFence, old.Ordinal)
	x.changeAssignments(old, left)
	return x.done(b.Assignment, old.Ordinal)
}

func (x *txn) rule(project, ordinal uint32) *ValidationRule {
	r, _ := x.next.projectRules.Get(keyPair(project, ordinal))
	return r
}
