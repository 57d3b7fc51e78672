package campaigns

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/productindex"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/catalog/campaignfield"
	"github.com/scrip-engine/scrip/wire"
)

// AuthorizeCatalogGrant applies AuthorizeGrant to a catalog command. It runs for every command proposed for a caller.
func (svc *Service) AuthorizeCatalogGrant(c *core.Call, body catalog.Body) error {
	if domain.CanGrantValue(c) {
		return nil
	}
	v := svc.core.Catalog.View()
	switch b := body.(type) {
	case *catalog.CreateCampaign:
		return domain.AuthorizeGrant(c, nil, campaignGrant(v, &catalog.Campaign{Project: b.Project, Voucher: b.Voucher, Publishing: b.Publishing}))
	case *catalog.UpdateCampaign:
		if old := v.Campaign(b.Campaign); old != nil {
			return domain.AuthorizeGrant(c, campaignGrant(v, old), campaignGrant(v, AfterUpdate(old, b)))
		}
	case *catalog.SetCampaignEnabled:
		if old := v.Campaign(b.Campaign); old != nil {
			now := *old
			now.Active = b.Enabled
			return domain.AuthorizeGrant(c, campaignGrant(v, old), campaignGrant(v, &now))
		}
	case *catalog.DeleteCampaign: // forfeits its cards' balances
		if old := v.Campaign(b.Campaign); old != nil && domain.IsCardCampaign(old) {
			return core.Fail(c, wire.KeyForbidden, c.Caller.Staff.Named()+" cannot delete cards with a balance")
		}
	case *catalog.UnassignRule:
		if old := v.Campaign(b.Campaign); old != nil {
			now := *old
			now.Rules = slices.DeleteFunc(slices.Clone(old.Rules), b.Removes)
			return domain.AuthorizeGrant(c, campaignGrant(v, old), campaignGrant(v, &now))
		}
	case *catalog.UpdateRule:
		return svc.authorizeRuleChange(c, v, b)
	case *catalog.DeleteRule:
		return svc.authorizeRuleChange(c, v, &catalog.UpdateRule{Rule: b.Rule})
	case *catalog.PutDocument:
		return svc.authorizeDocumentGrant(c, v, b)
	case *catalog.PutJob:
		switch campaign := v.Campaign(b.Campaign); b.Kind {
		case wire.AsyncVoucherImport, wire.AsyncCampaignImport:
			// A file can create campaigns and rules. Package bulk has checked it for cards.
			return vouchers.AuthorizeCardIssue(c, !c.Caller.May(staff.Offers, staff.Change))
		case wire.AsyncGenerate:
			return vouchers.AuthorizeCardIssue(c, campaign != nil && domain.IsCardCampaign(campaign))
		}
	case *catalog.UpdateProject:
		return svc.authorizeProjectGrant(c, v, b)
	}
	return nil
}

// paysReferrals reports whether m is a referral program that rewards money or points.
func paysReferrals(v catalog.View, m *catalog.Campaign) bool {
	program := domain.ReferralProgramOf(m)
	if program == nil || program.ReferrerReward == nil {
		return program != nil && program.RefereeReward != nil
	}
	given, ok := v.CampaignByRef(m.Project, program.ReferrerReward.Campaign)
	return program.RefereeReward != nil || ok && domain.IsCardCampaign(given)
}

// campaignGrant returns a campaign's grant. The fields it omits cannot increase that.
func campaignGrant(v catalog.View, m *catalog.Campaign) *domain.Grant {
	if !paysReferrals(v, m) && !domain.IsCardCampaign(m) {
		return nil
	}
	g := &domain.Grant{On: m.Active, Claimable: m.Claimable, From: m.Start, Until: m.End}
	for i := range m.Rules {
		g.Rules = append(g.Rules, v.ValidationRule(m.Rules[i].Rule).ID)
	}

	terms := map[string]any{}
	for _, field := range campaignfield.Affecting(campaignfield.Grants) {
		if field.IsSet(m) {
			terms[field.Path] = field.Value(m)
		}
	}
	g.Terms = domain.MustJSON(terms)

	return g
}

// authorizeRuleChange guards changes to a validation rule that gates money or points.
func (svc *Service) authorizeRuleChange(c *core.Call, v catalog.View, b *catalog.UpdateRule) error {
	rule := v.ValidationRule(b.Rule)
	if rule == nil {
		return nil
	}
	previous, current := &domain.Grant{Terms: string(domain.ReadDefinition(rule).Rules)}, &domain.Grant{Terms: string(domain.ReadDefinition(&catalog.ValidationRule{Definition: b.Definition}).Rules)}
	grants := false
	v.EachAssignment(rule.Ordinal, func(a *catalog.RuleAssignment) {
		grants = grants || campaignGrant(v, v.Campaign(a.Campaign)) != nil
	})
	v.EachDocument(rule.Project, catalog.DocumentEarningRule, func(d *catalog.Document) {
		r, ok := svc.domain.Earnings.Of(d)
		grants = grants || ok && r.Rule == rule.ID
	})
	for d := range v.TermsOfRule(rule.Ordinal) {
		t, ok := svc.domain.Terms.Of(d)
		grants = grants || ok && svc.vouchers.HasBalance(v.Project(rule.Project), t.Code)
	}
	if !grants {
		return nil
	}
	return domain.AuthorizeGrant(c, previous, current)
}

// authorizeDocumentGrant guards earning rules, loyalty tiers, rewards and gift card products.
func (svc *Service) authorizeDocumentGrant(c *core.Call, v catalog.View, b *catalog.PutDocument) error {
	now := &catalog.Document{Project: b.Project, Kind: b.Kind, Parent: b.Parent, Body: b.Body}
	old := v.Document(b.Document)
	if old != nil {
		now.Parent = old.Parent
	}
	previous, err := documentGrant(v, old)
	if err != nil {
		return core.AsWire(c, err)
	}
	grants, err := documentGrant(v, now)
	if err != nil {
		return core.AsWire(c, err)
	}
	return domain.AuthorizeGrant(c, previous, grants)
}

func documentGrant(v catalog.View, d *catalog.Document) (*domain.Grant, error) {
	if d == nil {
		return nil, nil
	}
	switch d.Kind {
	case catalog.DocumentProduct:
		var g productindex.Content
		if err := domain.ReadContent(d.Body, &g); err != nil || g.GiftCard == nil {
			return nil, err
		}
		return &domain.Grant{Terms: g.GiftCard.Campaign, Sum: g.GiftCard.MaxAmount}, nil
	case catalog.DocumentEarningRule:
		var r domain.EarningContent
		if err := domain.ReadContent(d.Body, &r); err != nil {
			return nil, err
		}
		g := &domain.Grant{On: !r.Off, From: r.Start, Until: r.End}
		if r.Rule != "" {
			g.Rules = []string{r.Rule}
		}
		r.Off, r.Start, r.End, r.Rule, r.Banner, r.Metadata = false, 0, 0, "", "", nil
		g.Terms = domain.MustJSON(&r)
		return g, nil
	case catalog.DocumentLoyaltyTier:
		return &domain.Grant{Terms: string(d.Body)}, nil
	case catalog.DocumentReward:
		var r domain.RewardContent
		if err := domain.ReadContent(d.Body, &r); err != nil {
			return nil, err
		}
		if r.Coin != nil {
			return &domain.Grant{Terms: domain.MustJSON(r.Coin)}, nil
		}
		if given, ok := v.CampaignByRef(d.Project, r.Campaign); ok && domain.IsCardCampaign(given) {
			return &domain.Grant{Terms: r.Campaign}, nil
		}
	case catalog.DocumentAssignment:
		var price domain.RewardContent
		if err := domain.ReadContent(d.Body, &price); err != nil {
			return nil, err
		}
		if reward, err := documentGrant(v, v.Document(d.Parent)); reward != nil || err != nil {
			return &domain.Grant{Sum: -price.Points}, err
		}
	}
	return nil, nil
}

// authorizeProjectGrant guards the goodwill and card sales limits, and publishing cards with public
// keys.
func (svc *Service) authorizeProjectGrant(c *core.Call, v catalog.View, b *catalog.UpdateProject) error {
	p := v.Project(b.Project)
	if p == nil {
		return nil
	}
	now := &domain.Grant{Sum: p.GoodwillADay}
	b.GoodwillADay.Apply(&now.Sum)
	if err := domain.AuthorizeGrant(c, &domain.Grant{Sum: p.GoodwillADay}, now); err != nil {
		return err
	}
	sales := &domain.Grant{Sum: p.CardSalesADay}
	b.CardSalesADay.Apply(&sales.Sum)
	if err := domain.AuthorizeGrant(c, &domain.Grant{Sum: p.CardSalesADay}, sales); err != nil {
		return err
	}
	allow, _ := b.PublicKeys.Allow.Get()
	if !slices.Contains(allow, redemption.AllowPublish) || p.PublicKeys.Allows(redemption.AllowPublish) {
		return nil
	}
	taken := v.ListCampaigns(catalog.Query[catalog.Campaign]{Project: p.Ordinal, Limit: 1, Match: func(m *catalog.Campaign) bool {
		return m.JoinOnce && domain.IsCardCampaign(m)
	}})
	return vouchers.AuthorizeCardIssue(c, taken.Total > 0)
}
