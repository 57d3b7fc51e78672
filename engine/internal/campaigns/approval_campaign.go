package campaigns

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/wire"
)

// Campaign approval compares the campaign before and after a command.

// NewCampaignChange returns an empty pending change for a campaign.
func NewCampaignChange(v catalog.View, m *catalog.Campaign) *core.PendingChange {
	n := &core.PendingChange{Campaign: m.Ordinal, Version: VersionOf(v, m)}
	n.About, n.Currency = wire.RequestAbout{Type: "campaign", ID: m.ID, Name: m.Name}, cmp.Or(m.Voucher.Currency, v.Project(m.Project).Currency)
	return n
}

// VersionOf returns a version that covers a campaign, its rules, its tiers and the sets they use.
func VersionOf(v catalog.View, m *catalog.Campaign) string {
	if m.Ordinal == 0 {
		return ""
	}
	newest, tiers := max(m.Version, setReferencesOf(v, m).newestVersion(v, m.Project)), 0
	for i := range m.Rules {
		newest = max(newest, v.ValidationRule(m.Rules[i].Rule).Version)
	}
	for _, d := range v.DocumentsOfCampaign(m.Ordinal) {
		if d.Kind == catalog.DocumentTier {
			newest, tiers = max(newest, d.Version), tiers+1
		}
	}
	return fmt.Sprintf("%d.%d", newest, tiers)
}

// pendingCampaignCommand returns nil for a command that affects no campaign.
func (svc *Service) pendingCampaignCommand(v catalog.View, rules catalog.Releases, body catalog.Body) *core.PendingChange {
	edited := func(ordinal uint32, edit func(old *catalog.Campaign) *catalog.Campaign) *core.PendingChange {
		if old := v.Campaign(ordinal); old != nil {
			return svc.pendingCampaignChange(v, rules, old, edit(old))
		}
		return nil
	}
	switch b := body.(type) {
	case *catalog.CreateCampaign:
		created := b.Campaign()
		created.Rules = assignmentsOf(append([]uint32{b.Rule}, b.MoreRules...))
		return svc.pendingCampaignChange(v, rules, nil, created)
	case *catalog.UpdateCampaign:
		return edited(b.Campaign, func(old *catalog.Campaign) *catalog.Campaign { return AfterUpdate(old, b) })
	case *catalog.SetCampaignEnabled:
		return edited(b.Campaign, func(old *catalog.Campaign) *catalog.Campaign {
			now := *old
			if now.Active = b.Enabled; b.Enabled {
				now.Draft, b.Basis = false, old.Version // start exactly the reviewed version
			}
			return &now
		})
	case *catalog.UnassignRule:
		return edited(b.Campaign, func(old *catalog.Campaign) *catalog.Campaign {
			now := *old
			now.Rules = slices.DeleteFunc(slices.Clone(old.Rules), b.Removes)
			return &now
		})
	case *catalog.UpdateRule:
		return pendingRuleChange(v, rules, b)
	case *catalog.DeleteCampaign:
		if m := v.Campaign(b.Campaign); m != nil {
			n := NewCampaignChange(v, m)
			if n.Codes, n.Changes = svc.domain.CountCodes(m), []wire.RequestChange{vouchers.ChangeTo("job", wire.AsyncCampaignDelete)}; vouchers.Reaches(n.Codes, rules.CodesFrom) && !m.Draft {
				n.Kind = wire.RequestCodes
			}
			return n
		}
	}
	return nil
}

// AfterUpdate returns the campaign, including its rules, as b would leave it.
func AfterUpdate(old *catalog.Campaign, b *catalog.UpdateCampaign) *catalog.Campaign {
	now := b.On(old)
	if rules, _ := b.Rules.Get(); !b.Rules.IsZero() {
		now.Rules = assignmentsOf(rules)
	}
	return now
}

func assignmentsOf(rules []uint32) (all []catalog.RuleAssignment) {
	for _, rule := range rules {
		if rule != 0 {
			all = append(all, catalog.RuleAssignment{Rule: rule})
		}
	}
	return all
}

// pendingCampaignChange describes a campaign change; old is nil for a new one. A draft can be edited
// freely and is reviewed in full when it starts. Only its cards have value before that.
func (svc *Service) pendingCampaignChange(v catalog.View, rules catalog.Releases, old, now *catalog.Campaign) *core.PendingChange {
	previous := cmp.Or(old, &catalog.Campaign{Draft: true})
	begins, starts := previous.Draft && !now.Draft, now.Active && !previous.Active
	n := NewCampaignChange(v, cmp.Or(old, now))
	before, limits := svc.campaignFields(v, previous), previous.Limits
	if starts || old == nil { // show every field
		before, n.Codes = nil, svc.expectedCodes(v, now)
		if !previous.Draft { // resuming after a pause
			before = map[string]json.RawMessage{"active": json.RawMessage("false")}
		}
		if now.Voucher.Type == wire.VoucherGift {
			n.Money = cappedProduct(now.Voucher.GiftAmount, n.Codes)
		}
	}
	if begins {
		limits = nil
	}
	n.Changes = fieldChanges(before, svc.campaignFields(v, now))

	edit := campaignEdit{before: previous, after: now, ignoreBudgets: rules.BudgetFrom != 0}
	switch {
	case rules.Campaigns && starts:
		n.Kind = wire.RequestCampaign
	case !now.Draft && raisesBudget(limits, now.Limits, rules.BudgetFrom):
		n.Kind = wire.RequestBudget
	case rules.Campaigns && now.Active && edit.isMoreGenerous():
		n.Kind = wire.RequestCampaign
	case now.Voucher.Type == wire.VoucherGift && now.Voucher.GiftAmount > previous.Voucher.GiftAmount && vouchers.Reaches(now.Voucher.GiftAmount, rules.CardFrom):
		n.Kind = wire.RequestCard
	case begins && vouchers.Reaches(svc.expectedCodes(v, now), rules.CodesFrom):
		n.Kind = wire.RequestCodes
	}
	return n
}

// expectedCodes counts a campaign's codes, including those being generated.
func (svc *Service) expectedCodes(v catalog.View, m *catalog.Campaign) int64 {
	if m.Ordinal == 0 {
		return m.VouchersCount
	}
	coming := int64(0)
	for _, j := range v.ActiveJobs() {
		if j.Campaign == m.Ordinal && j.Kind == wire.AsyncGenerate {
			coming += j.Total
		}
	}
	return max(coming, svc.domain.CountCodes(m))
}

// isBudget reports whether l limits the spending of a campaign or store.
func isBudget(l *catalog.Limit) bool {
	return (l.Scope == wire.ScopePerCampaign || l.Scope == wire.ScopePerBranch) && (l.Measure == wire.MeasureDiscountAmount || l.Measure == wire.MeasureGiftAmount)
}

// sameLimit finds the limit that differs from l only in its maximum.
func sameLimit(all []catalog.Limit, l catalog.Limit) *catalog.Limit {
	for i := range all {
		if l.Most = all[i].Most; all[i] == l {
			return &all[i]
		}
	}
	return nil
}

// raisesBudget reports whether a budget is removed, or set or raised to the threshold.
func raisesBudget(previous, now []catalog.Limit, from int64) bool {
	removed := slices.ContainsFunc(previous, func(l catalog.Limit) bool { return isBudget(&l) && sameLimit(now, l) == nil })
	return from != 0 && removed || slices.ContainsFunc(now, func(l catalog.Limit) bool {
		old := sameLimit(previous, l)
		return isBudget(&l) && vouchers.Reaches(l.Most, from) && (old == nil || l.Most > old.Most)
	})
}

// pendingRuleChange describes a change to the conditions of a running campaign's rule.
func pendingRuleChange(v catalog.View, rules catalog.Releases, b *catalog.UpdateRule) (n *core.PendingChange) {
	rule := v.ValidationRule(b.Rule)
	if rule == nil {
		return nil
	}
	previous, current := domain.ReadDefinition(rule).Rules, domain.ReadDefinition(&catalog.ValidationRule{Definition: b.Definition}).Rules
	v.EachAssignment(rule.Ordinal, func(a *catalog.RuleAssignment) {
		if m := v.Campaign(a.Campaign); n == nil && m.Active && string(previous) != string(current) {
			n = NewCampaignChange(v, m)
			n.Changes = []wire.RequestChange{vouchers.ChangeTo("rule", rule.Name), {Field: "conditions", Before: json.RawMessage(previous), After: json.RawMessage(current)}}
		}
	})
	if n != nil && rules.Campaigns {
		n.Kind = wire.RequestCampaign
	}
	return n
}

// checkTierApproval rejects tier changes in a running promotion. A tier is written in several steps
// that cannot be approved separately, so the promotion is paused and its restart approved.
func (svc *Service) checkTierApproval(c *core.Call, v catalog.View, rules catalog.Releases, b *catalog.PutDocument) error {
	if b.Kind != catalog.DocumentTier || !rules.Campaigns {
		return nil
	}
	m := v.Campaign(b.Campaign)
	if old := v.Document(b.Document); old != nil {
		var now struct{ Off bool }
		if m = v.Campaign(old.Campaign); json.Unmarshal(b.Body, &now) == nil && now.Off {
			return nil
		}
	}
	if m == nil || !m.Active {
		return nil
	}
	return core.Fail(c, wire.KeyForbidden, "Approval is required to change a promotion's discount: pause it, change its tiers, then request approval to resume it")
}
