package catalog

import (
	"encoding/json"
)

// usage counts the objects that have their own quotas or none. The live objects are the remainder.
type usage struct {
	products     int64 // with SKUs
	productBytes int64

	// The history consists of the campaigns that are not live, their documents, the rules that only
	// they use, and deleted rules.
	historyDocuments int64
	historyRules     int64
	historyBytes     int64

	revokedKeys int64
}

// The count functions take one of these signs. An object must be removed from the counts before
// anything changes that decides where it is counted.
const (
	added   = 1
	removed = -1
)

// ruleUsers counts the assignments of a rule to campaigns, tiers and codes.
type ruleUsers struct {
	live, history int64
}

func (u ruleUsers) areAllHistory() bool { return u.live == 0 && u.history > 0 }

func (r *root) usersOf(rule uint32) ruleUsers {
	if users, ok := r.ruleUsers.Get(key32(rule)); ok {
		return *users
	}

	return ruleUsers{}
}

func (k DocumentKind) isProduct() bool { return k == DocumentProduct || k == DocumentSKU }

func (r *root) countCampaign(m *Campaign, sign int64) {
	bytes, live := sign*encodedSize(m), r.isLive(m.Project, m.Ordinal)

	r.bytes += bytes
	if !live {
		r.usage.historyBytes += bytes
	}

	for _, assigned := range m.Rules {
		r.countRuleUser(assigned.Rule, live, sign)
	}
}

func (r *root) countWithDocuments(m *Campaign, sign int64) {
	r.countCampaign(m, sign)

	for d := range inGroup(r.documentChildren, m.Ordinal|campaignBit) {
		r.countDocument(d, sign)
	}
}

func (r *root) countDocument(d *Document, sign int64) {
	bytes := sign * encodedSize(d)
	live := d.Campaign == 0 || r.isLive(d.Project, d.Campaign)

	r.bytes += bytes

	switch {
	case d.Kind.isProduct():
		r.usage.products += sign
		r.usage.productBytes += bytes
	case !live:
		r.usage.historyDocuments += sign
		r.usage.historyBytes += bytes
	}

	if rule, ok := r.ruleOfTerms(d); ok {
		r.countRuleUser(rule.Ordinal, live, sign)
	}
}

// ruleOfTerms returns the undeleted rule that a document assigns to a code or tier.
func (r *root) ruleOfTerms(d *Document) (*ValidationRule, bool) {
	if d.Kind != DocumentTerms {
		return nil, false
	}

	var terms struct {
		Rule string `json:"rule"`
	}

	if json.Unmarshal(d.Body, &terms) != nil {
		return nil, false
	}

	return r.ruleIDs.Get(terms.Rule)
}

func (r *root) countRule(rule *ValidationRule, sign int64) {
	bytes := sign * encodedSize(rule)

	r.bytes += bytes
	if rule.Deleted != 0 || r.usersOf(rule.Ordinal).areAllHistory() {
		r.usage.historyRules += sign
		r.usage.historyBytes += bytes
	}
}

func (r *root) countRuleUser(ordinal uint32, live bool, sign int64) {
	before := r.usersOf(ordinal)

	after := before
	if live {
		after.live += sign
	} else {
		after.history += sign
	}

	rule, exists := r.rules.Get(key32(ordinal)) // a snapshot has the campaigns before the rules
	moves := exists && after.areAllHistory() != before.areAllHistory()

	if moves {
		r.countRule(rule, removed)
	}

	r.ruleUsers = r.ruleUsers.Put(key32(ordinal), &after)

	if moves {
		r.countRule(rule, added)
	}
}
