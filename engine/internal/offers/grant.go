package offers

import (
	"cmp"
	"encoding/json"
	"math"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

// Without the balances permission, a caller must not create value through cards, claimable
// campaigns, referrals or earning rules. Each change is compared with the previous state: it may
// edit descriptions or grant less, but not more.

// grant describes the money or points that an object grants; nil means none.
type grant struct {
	on          bool
	claimable   bool
	from, until int64 // 0 is unbounded
	sum         int64
	terms       string   // other inputs to the amount
	rules       []string // conditions on recipients and spending
}

// exceeds reports whether g grants anything that was does not.
func (g *grant) exceeds(was *grant) bool {
	if g == nil || was == nil {
		return g != nil
	}
	end := func(until int64) int64 { return cmp.Or(until, math.MaxInt64) }
	dropped := slices.ContainsFunc(was.rules, func(rule string) bool { return !slices.Contains(g.rules, rule) })
	return g.on && !was.on || g.claimable && !was.claimable || g.from < was.from || end(g.until) > end(was.until) || dropped ||
		g.sum > was.sum || g.terms != was.terms
}

// CanGrantValue reports whether the caller may change balances. Shoppers pass, since they claim only
// offers that were already authorized.
func CanGrantValue(c *core.Call) bool {
	return core.AsShopper(c) != nil || c.Caller.May(staff.Balances, staff.Change)
}

// authorizeGrant rejects an unauthorized change that grants more money or points.
func authorizeGrant(c *core.Call, was, now *grant) error {
	if CanGrantValue(c) || !now.exceeds(was) {
		return nil
	}
	return core.Fail(c, wire.KeyForbidden, c.Caller.Staff.Named()+" cannot create cards with a balance")
}

// AuthorizeCatalogGrant applies authorizeGrant to a catalog command. It runs for every command proposed for a caller.
func (svc *Offers) AuthorizeCatalogGrant(c *core.Call, body catalog.Body) error {
	if CanGrantValue(c) {
		return nil
	}
	v := svc.core.Catalog.View()
	if c.Caller.LegacyRights && legacyRightsCover(v, body) {
		return nil
	}
	switch b := body.(type) {
	case *catalog.CreateCampaign:
		return authorizeGrant(c, nil, campaignGrant(v, &catalog.Campaign{Project: b.Project, Voucher: b.Voucher, Publishing: b.Publishing}))
	case *catalog.UpdateCampaign:
		if old := v.Campaign(b.Campaign); old != nil {
			return authorizeGrant(c, campaignGrant(v, old), campaignGrant(v, afterUpdate(old, b)))
		}
	case *catalog.SetCampaignEnabled:
		if old := v.Campaign(b.Campaign); old != nil {
			now := *old
			now.Active = b.Enabled
			return authorizeGrant(c, campaignGrant(v, old), campaignGrant(v, &now))
		}
	case *catalog.DeleteCampaign: // forfeits its cards' balances
		if old := v.Campaign(b.Campaign); old != nil && IsCardCampaign(old) {
			return core.Fail(c, wire.KeyForbidden, c.Caller.Staff.Named()+" cannot delete cards with a balance")
		}
	case *catalog.UnassignRule:
		if old := v.Campaign(b.Campaign); old != nil {
			now := *old
			now.Rules = slices.DeleteFunc(slices.Clone(old.Rules), b.Removes)
			return authorizeGrant(c, campaignGrant(v, old), campaignGrant(v, &now))
		}
	case *catalog.UpdateRule:
		return svc.authorizeRuleChange(c, v, b)
	case *catalog.DeleteRule:
		return svc.authorizeRuleChange(c, v, &catalog.UpdateRule{Rule: b.Rule})
	case *catalog.PutDocument:
		return svc.authorizeDocumentGrant(c, v, b)
	case *catalog.PutJob:
		switch campaign := v.Campaign(b.Campaign); b.Kind {
		case wire.AsyncVoucherImport, wire.AsyncCampaignImport: // the file may contain cards
			return authorizeGrant(c, nil, new(grant))
		case wire.AsyncGenerate:
			return MayIssueCards(c, campaign != nil && IsCardCampaign(campaign))
		}
	case *catalog.UpdateProject:
		return svc.authorizeProjectGrant(c, v, b)
	}
	return nil
}

// IsCardCampaign reports whether a campaign's codes hold money or points.
func IsCardCampaign(m *catalog.Campaign) bool {
	return m.Voucher.Type == wire.VoucherGift || m.Voucher.Type == wire.VoucherLoyalty
}

// paysReferrals reports whether m is a referral program that rewards money or points.
func paysReferrals(v catalog.View, m *catalog.Campaign) bool {
	program := ReferralProgramOf(m)
	if program == nil || program.ReferrerReward == nil {
		return program != nil && program.RefereeReward != nil
	}
	given, ok := v.CampaignByRef(m.Project, program.ReferrerReward.Campaign)
	return program.RefereeReward != nil || ok && IsCardCampaign(given)
}

// campaignGrant returns a campaign's grant. The fields it omits cannot increase that.
func campaignGrant(v catalog.View, m *catalog.Campaign) *grant {
	if !paysReferrals(v, m) && !IsCardCampaign(m) {
		return nil
	}
	g := &grant{on: m.Active, claimable: m.Claimable, from: m.Start, until: m.End}
	for i := range m.Rules {
		g.rules = append(g.rules, v.ValidationRule(m.Rules[i].Rule).ID)
	}
	terms := catalog.Campaign{Type: m.Type, Voucher: m.Voucher, Limits: m.Limits, Schedule: m.Schedule, TimeZone: m.TimeZone,
		PublicCodes: m.PublicCodes, AskPIN: m.AskPIN, Branches: m.Branches, Publishing: m.Publishing}
	terms.Claimable, terms.Voucher.Discount = false, nil
	g.terms = mustJSON(&terms)
	return g
}

func mustJSON(v any) string {
	text, err := json.Marshal(v)
	if err != nil {
		panic("encode catalog entry: " + err.Error())
	}
	return string(text)
}

// authorizeRuleChange guards changes to a validation rule that gates money or points.
func (svc *Offers) authorizeRuleChange(c *core.Call, v catalog.View, b *catalog.UpdateRule) error {
	rule := v.ValidationRule(b.Rule)
	if rule == nil {
		return nil
	}
	was, now := &grant{terms: string(ReadDefinition(rule).Rules)}, &grant{terms: string(ReadDefinition(&catalog.ValidationRule{Definition: b.Definition}).Rules)}
	gives := false
	v.EachAssignment(rule.Ordinal, func(a *catalog.RuleAssignment) {
		gives = gives || campaignGrant(v, v.Campaign(a.Campaign)) != nil
	})
	v.EachDocument(rule.Project, catalog.DocumentEarningRule, func(d *catalog.Document) {
		r, ok := svc.Earnings.Of(d)
		gives = gives || ok && r.Rule == rule.ID
	})
	v.EachDocument(rule.Project, catalog.DocumentTerms, func(d *catalog.Document) {
		t, ok := svc.terms.of(d)
		gives = gives || ok && t.Rule == rule.ID && svc.hasBalance(v.Project(rule.Project), t.Code)
	})
	if !gives {
		return nil
	}
	return authorizeGrant(c, was, now)
}

// authorizeDocumentGrant guards earning rules, loyalty tiers, rewards and gift card products.
func (svc *Offers) authorizeDocumentGrant(c *core.Call, v catalog.View, b *catalog.PutDocument) error {
	now := &catalog.Document{Project: b.Project, Kind: b.Kind, Parent: b.Parent, Body: b.Body}
	old := v.Document(b.Document)
	if old != nil {
		now.Parent = old.Parent
	}
	was, err := documentGrant(v, old)
	if err != nil {
		return core.AsWire(c, err)
	}
	gives, err := documentGrant(v, now)
	if err != nil {
		return core.AsWire(c, err)
	}
	return authorizeGrant(c, was, gives)
}

func documentGrant(v catalog.View, d *catalog.Document) (*grant, error) {
	if d == nil {
		return nil, nil
	}
	switch d.Kind {
	case catalog.DocumentProduct:
		var g productContent
		if err := ReadContent(d.Body, &g); err != nil || g.GiftCard == nil {
			return nil, err
		}
		return &grant{terms: g.GiftCard.Campaign, sum: g.GiftCard.MaxAmount}, nil
	case catalog.DocumentEarningRule:
		var r EarningContent
		if err := ReadContent(d.Body, &r); err != nil {
			return nil, err
		}
		g := &grant{on: !r.Off, from: r.Start, until: r.End}
		if r.Rule != "" {
			g.rules = []string{r.Rule}
		}
		r.Off, r.Start, r.End, r.Rule, r.Banner, r.Metadata = false, 0, 0, "", "", nil
		g.terms = mustJSON(&r)
		return g, nil
	case catalog.DocumentLoyaltyTier:
		return &grant{terms: string(d.Body)}, nil
	case catalog.DocumentReward:
		var r RewardContent
		if err := ReadContent(d.Body, &r); err != nil {
			return nil, err
		}
		if r.Coin != nil {
			return &grant{terms: mustJSON(r.Coin)}, nil
		}
		if given, ok := v.CampaignByRef(d.Project, r.Campaign); ok && IsCardCampaign(given) {
			return &grant{terms: r.Campaign}, nil
		}
	case catalog.DocumentAssignment:
		var price RewardContent
		if err := ReadContent(d.Body, &price); err != nil {
			return nil, err
		}
		if reward, err := documentGrant(v, v.Document(d.Parent)); reward != nil || err != nil {
			return &grant{sum: -price.Points}, err
		}
	}
	return nil, nil
}

// authorizeProjectGrant guards the goodwill and card sales limits, and publishing cards with public
// keys.
func (svc *Offers) authorizeProjectGrant(c *core.Call, v catalog.View, b *catalog.UpdateProject) error {
	p := v.Project(b.Project)
	if p == nil {
		return nil
	}
	now := &grant{sum: p.GoodwillADay}
	b.GoodwillADay.Apply(&now.sum)
	if err := authorizeGrant(c, &grant{sum: p.GoodwillADay}, now); err != nil {
		return err
	}
	sales := &grant{sum: p.CardSalesADay}
	b.CardSalesADay.Apply(&sales.sum)
	if err := authorizeGrant(c, &grant{sum: p.CardSalesADay}, sales); err != nil {
		return err
	}
	allow, _ := b.PublicKeys.Allow.Get()
	if !slices.Contains(allow, AllowPublish) || p.PublicKeys.Allows(AllowPublish) {
		return nil
	}
	taken := v.ListCampaigns(catalog.Query[catalog.Campaign]{Project: p.Ordinal, Limit: 1, Match: func(m *catalog.Campaign) bool {
		return m.JoinOnce && IsCardCampaign(m)
	}})
	return MayIssueCards(c, taken.Total > 0)
}
