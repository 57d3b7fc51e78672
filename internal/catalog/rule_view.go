package catalog

import "iter"

func (r *root) putRule(old, rule *ValidationRule) {
	if old != nil {
		r.countRule(old, removed)
	}
	r.countRule(rule, added)
	r.rules = r.rules.Put(key32(rule.Ordinal), rule)
	if rule.Deleted != 0 {
		if old != nil {
			r.ruleCount = tally(r.ruleCount, rule.Project, -1)
		}
		for _, terms := range childrenOf(r.ruleTerms, rule.Ordinal) {
			r.ruleTerms = r.ruleTerms.Delete(keyPair(rule.Ordinal, terms.Ordinal))
		}
		r.ruleIDs = r.ruleIDs.Delete(rule.ID)
		r.projectRules = r.projectRules.Delete(keyPair(rule.Project, rule.Ordinal))
		return
	}
	if old == nil {
		r.ruleCount = tally(r.ruleCount, rule.Project, 1)
	}
	r.ruleIDs = r.ruleIDs.Put(rule.ID, rule)
	r.projectRules = r.projectRules.Put(keyPair(rule.Project, rule.Ordinal), rule)
}

// putAssignments updates the index from rules to campaigns.
func (r *root) putAssignments(old, m *Campaign) {
	if old != nil {
		for i := range old.Rules {
			r.assignments = r.assignments.Delete(keyPair(old.Rules[i].Rule, old.Ordinal))
			r.assignmentCount = tally(r.assignmentCount, old.Rules[i].Rule, -1)
		}
	}
	for i := range m.Rules {
		r.assignments = r.assignments.Put(keyPair(m.Rules[i].Rule, m.Ordinal), &m.Rules[i])
		r.assignmentCount = tally(r.assignmentCount, m.Rules[i].Rule, 1)
	}
}

func (r *root) assignmentsOf(rule uint32) int { return countOf(r.assignmentCount, rule) }

// ValidationRule returns a rule or tombstone by ordinal, or nil. It is on the redemption hot path.
func (v View) ValidationRule(ordinal uint32) *ValidationRule {
	r, _ := v.r.rules.Get(key32(ordinal))
	return r
}

// ValidationRuleByID finds an undeleted rule by public ID.
func (v View) ValidationRuleByID(project uint32, id string) (*ValidationRule, bool) {
	r, ok := v.r.ruleIDs.Get(id)
	if !ok || r.Project != project {
		return nil, false
	}
	return r, true
}

// ListValidationRules lists undeleted rules.
func (v View) ListValidationRules(q Query[ValidationRule]) Page[ValidationRule] {
	return list(v.r.projectRules, v.r.ruleCount, q, func(r *ValidationRule) (uint32, uint32) { return r.Project, r.Ordinal })
}

// EachValidationRule visits a project's undeleted rules in creation order.
func (v View) EachValidationRule(project uint32, visit func(*ValidationRule)) {
	for object := range inGroup(v.r.projectRules, project) {
		visit(object)
	}
}

// EachAssignment visits a rule's assignments in campaign order.
func (v View) EachAssignment(rule uint32, visit func(*RuleAssignment)) {
	for object := range inGroup(v.r.assignments, rule) {
		visit(object)
	}
}

// Assignment finds an assignment of a rule by its public id.
func (v View) Assignment(rule uint32, id string) (found *RuleAssignment, ok bool) {
	v.r.assignments.Ascend(keyPair(rule, 0), func(_ uint64, a *RuleAssignment) bool {
		if a.Rule == rule && a.ID == id {
			found = a
		}
		return a.Rule == rule && found == nil
	})
	return found, found != nil
}

// AssignmentsOf returns the number of campaigns assigned to a rule.
func (v View) AssignmentsOf(rule uint32) int { return v.r.assignmentsOf(rule) }

// TermsOfRule iterates over the documents that assign a rule to a code or tier, oldest first.
func (v View) TermsOfRule(rule uint32) iter.Seq[*Document] { return inGroup(v.r.ruleTerms, rule) }
