package campaigns

import (
	"cmp"
	"encoding/json"
	"reflect"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/catalog/campaignfield"
	"github.com/scrip-engine/scrip/wire"
)

// campaignEdit is a change to a running campaign.
type campaignEdit struct {
	before, after *catalog.Campaign
	// ignoreBudgets is set if budgets have an approval threshold of their own.
	ignoreBudgets bool
}

// isMoreGenerous reports whether the edit can increase the campaign's cost.
func (e campaignEdit) isMoreGenerous() bool {
	for field := range campaignfield.All() {
		if e.loosens(field) {
			return true
		}
	}

	return false
}

func (e campaignEdit) loosens(field campaignfield.Field) bool {
	switch field.Path {
	case "Rules":
		return e.dropsRule()
	case "Limits":
		return e.loosensLimit()
	}

	return field.Loosened(e.before, e.after)
}

func (e campaignEdit) dropsRule() bool {
	for _, old := range e.before.Rules {
		if !slices.ContainsFunc(e.after.Rules, func(a catalog.RuleAssignment) bool { return a.Rule == old.Rule }) {
			return true
		}
	}

	return false
}

func (e campaignEdit) loosensLimit() bool {
	ignored := func(l catalog.Limit) bool { return e.ignoreBudgets && isBudget(&l) }

	for _, old := range e.before.Limits {
		now := sameLimit(e.after.Limits, old)
		removedOrRaised := now == nil || now.Most > old.Most
		if removedOrRaised && !ignored(old) {
			return true
		}
	}

	// A new limit for one store overrides the limit for all stores.
	for _, now := range e.after.Limits {
		forOneStore := now.Scope == wire.ScopePerBranch && now.Identifier != ""
		if forOneStore && sameLimit(e.before.Limits, now) == nil && !ignored(now) {
			return true
		}
	}

	return false
}

// campaignFields returns the campaign fields shown to the approver.
func (svc *Service) campaignFields(v catalog.View, m *catalog.Campaign) map[string]json.RawMessage {
	shown := map[string]any{"active": false} // the only field that is shown when unset
	for field := range campaignfield.All() {
		if field.Shown != "" && field.IsSet(m) {
			shown[field.Shown] = svc.shownValue(v, m, field)
		}
	}

	if m.Voucher.Type == wire.VoucherLoyalty {
		shown["points"] = shown["gift_amount"]
		delete(shown, "gift_amount")
	}

	for _, l := range m.Limits {
		if isCampaignBudget(&l) {
			shown[strings.TrimSuffix("budget."+l.Period, ".")] = l.Most
		}
	}

	return vouchers.FieldsOfJSON([]byte(domain.MustJSON(shown)))
}

// shownValue converts a stored value to its API form. It returns nil for a default.
func (svc *Service) shownValue(v catalog.View, m *catalog.Campaign, field campaignfield.Field) any {
	value := field.Value(m)

	switch field.Path {
	case "Voucher.Discount":
		return svc.render.CampaignVoucher(m).Discount
	case "Voucher.Quantity":
		return unless(m.Voucher.Quantity, catalog.Unlimited)
	case "Voucher.GiftEffect":
		return unless(m.Voucher.GiftEffect, wire.EffectApplyToOrder)
	case "Start", "End", "JoinBy":
		return wire.Time(reflect.ValueOf(value).Int())
	case "Limits":
		return limitsExceptBudgets(m)
	case "Rules":
		return ruleNames(v, m)
	case "Branches":
		return storeNames(v, m)
	}

	return value
}

func unless[T comparable](value, omitted T) any {
	if value == omitted {
		return nil
	}

	return value
}

func isCampaignBudget(l *catalog.Limit) bool { return isBudget(l) && l.Scope == wire.ScopePerCampaign }

func limitsExceptBudgets(m *catalog.Campaign) (limits []wire.CampaignLimit) {
	for _, l := range m.Limits {
		if !isCampaignBudget(&l) {
			limits = append(limits, render.Limit(&l))
		}
	}

	return limits
}

func ruleNames(v catalog.View, m *catalog.Campaign) (names []string) {
	for _, assigned := range m.Rules {
		names = append(names, v.ValidationRule(assigned.Rule).Name)
	}

	return names
}

// storeNames falls back to the ID of a store that has no readable name.
func storeNames(v catalog.View, m *catalog.Campaign) []string {
	names := slices.Clone(m.Branches)
	for i, id := range m.Branches {
		var store struct{ Name string }
		d, ok := v.DocumentByRef(m.Project, catalog.DocumentBranch, id)
		if ok && domain.ReadContent(d.Body, &store) == nil {
			names[i] = cmp.Or(store.Name, id)
		}
	}

	return names
}
