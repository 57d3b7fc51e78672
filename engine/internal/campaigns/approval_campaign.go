package campaigns

import (
	"cmp"
	"encoding/json"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// Campaign approval compares the campaign before and after a command.

// NewCampaignChange returns an empty pending change for a campaign.
func (svc *Service) NewCampaignChange(v catalog.View, m *catalog.Campaign) *core.PendingChange {
	return svc.offerOf(v, m).pendingChange()
}

// pendingChange returns an empty change that is valid as long as the offer stays the same.
func (o *offer) pendingChange() *core.PendingChange {
	m := o.campaign

	n := &core.PendingChange{Campaign: m.Ordinal, Version: o.version(), Offer: &core.ReviewedOffer{Digest: o.digest()}}
	n.About = aboutCampaign(m)
	n.Currency = cmp.Or(m.Voucher.Currency, o.view.Project(m.Project).Currency)

	return n
}

func aboutCampaign(m *catalog.Campaign) wire.RequestAbout {
	return wire.RequestAbout{Type: "campaign", ID: m.ID, Name: m.Name}
}

// checkCreationApproval reviews a new campaign together with the tiers that follow it.
func (svc *Service) checkCreationApproval(c *core.Call, v catalog.View, rules catalog.Releases, command *catalog.CreateCampaign, req *wire.CampaignCreate) error {
	planned, err := svc.plannedOffer(c, v, command, req)
	if err != nil {
		return err
	}

	return svc.vouchers.CheckApproval(c, svc.pendingCampaignChange(rules, nil, planned))
}

// pendingCampaignCommand returns nil for a command that affects no campaign.
func (svc *Service) pendingCampaignCommand(v catalog.View, rules catalog.Releases, body catalog.Body) *core.PendingChange {
	edited := func(ordinal uint32, edit func(old *catalog.Campaign) *catalog.Campaign) *core.PendingChange {
		if old := v.Campaign(ordinal); old != nil {
			return svc.pendingCampaignChange(rules, svc.offerOf(v, old), svc.offerOf(v, edit(old)))
		}
		return nil
	}
	switch b := body.(type) {
	case *catalog.CreateCampaign:
		return svc.pendingCampaignChange(rules, nil, svc.offerOf(v, createdCampaign(b)))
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
		return svc.pendingRuleChange(v, rules, b)
	case *catalog.DeleteCampaign:
		if m := v.Campaign(b.Campaign); m != nil {
			n := svc.NewCampaignChange(v, m)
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
func (svc *Service) pendingCampaignChange(rules catalog.Releases, old, changed *offer) *core.PendingChange {
	v, now := changed.view, changed.campaign
	previous := cmp.Or(old, &offer{campaign: &catalog.Campaign{Draft: true}}).campaign
	n := cmp.Or(old, changed).pendingChange()
	before := svc.campaignFields(v, previous)

	// Every release must compute the same Changes, or it closes the requests of the others. So they hold
	// the campaign's fields only if it is created or enabled, and Terms do for any other start.
	if old == nil || enables(previous, now) {
		n.Offer.Terms = svc.offerTerms(changed)
		before, n.Codes = nil, svc.expectedCodes(v, now)
		if !previous.Draft { // resuming after a pause
			before = map[string]json.RawMessage{"active": json.RawMessage("false")}
		}
		if now.Voucher.Type == wire.VoucherGift {
			n.Money = cappedProduct(now.Voucher.GiftAmount, n.Codes)
		}
	} else {
		n.Offer.Terms = svc.describeStart(old, changed)
	}

	n.Changes = fieldChanges(before, svc.campaignFields(v, now))
	n.Kind = svc.requestKind(v, rules, previous, now)

	return n
}

func enables(previous, now *catalog.Campaign) bool { return now.Active && !previous.Active }

// requestKind returns the kind of approval that a campaign change needs, or "".
func (svc *Service) requestKind(v catalog.View, rules catalog.Releases, previous, now *catalog.Campaign) string {
	begins := previous.Draft && !now.Draft

	limits := previous.Limits
	if begins {
		limits = nil
	}

	edit := campaignEdit{before: previous, after: now, ignoreBudgets: rules.BudgetFrom != 0}

	switch {
	case rules.Campaigns && enables(previous, now):
		return wire.RequestCampaign
	case !now.Draft && raisesBudget(limits, now.Limits, rules.BudgetFrom):
		return wire.RequestBudget
	case rules.Campaigns && now.Active && edit.isMoreGenerous():
		return wire.RequestCampaign
	case raisesCardValue(previous, now, rules.CardFrom):
		return wire.RequestCard
	case begins && vouchers.Reaches(svc.expectedCodes(v, now), rules.CodesFrom):
		return wire.RequestCodes
	}

	return ""
}

// raisesCardValue reports whether a change increases the value of a campaign's cards to at least threshold.
func raisesCardValue(previous, now *catalog.Campaign, threshold int64) bool {
	value := now.Voucher.GiftAmount

	return now.Voucher.Type == wire.VoucherGift && value > previous.Voucher.GiftAmount && vouchers.Reaches(value, threshold)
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
