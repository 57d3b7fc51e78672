package vouchers

import (
	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/shard"
)

// This file holds the rules for projects and keys with the behaviour of v1.1.0 (core.IsLegacy).

const pinIgnoredNotice = "The field pin was ignored because the project's compatibility is v1.1.0. Set it to v1.2.0 to enable PINs."

// ignoresPIN reports whether the field pin of a request has no effect. Only an API client can have
// sent it to v1.1.0: the console and the Go types had no such field.
func (svc *Service) ignoresPIN(c *core.Call) bool {
	return c.Caller.Key != 0 && c.Caller.Staff == 0 && svc.core.IsLegacy(domain.ProjectOf(c, svc.core.Catalog.View()))
}

// authorizeCardUpdate rejects an update that makes a card easier to spend, unless the caller may change
// balances. Legacy rights cover every update except that of a PIN.
func (svc *Service) authorizeCardUpdate(c *core.Call, v *shard.CodeView, q *shard.Update) error {
	if c.Caller.LegacyRights && !changesPIN(q) {
		return nil
	}

	before := *v
	if q.Set.Mask&shard.SpecUntil != 0 && domain.HoldsMoney(v) { // the new date overrides the campaign's
		before.Until = domain.CodeExpiry(v, svc.core.Catalog.View().Campaign(v.Campaign))
	}

	return domain.AuthorizeGrant(c, cardGrant(&before, &shard.Update{}), cardGrant(v, q))
}

// LegacyRightsCover reports whether v1.1.0 accepted a command without the scope balances. It
// required that scope only to issue cards or set their amount. Later features are not covered.
func LegacyRightsCover(v catalog.View, body catalog.Body) bool {
	switch b := body.(type) {
	case *catalog.SetCampaignEnabled, *catalog.DeleteCampaign, *catalog.UnassignRule, *catalog.UpdateRule, *catalog.DeleteRule:
		return true
	case *catalog.CreateCampaign:
		return !domain.IsCardCampaign(&catalog.Campaign{Voucher: b.Voucher})
	case *catalog.UpdateCampaign:
		old := v.Campaign(b.Campaign)
		return old != nil && protectedTerms(old) == protectedTerms(b.On(old))
	case *catalog.UpdateProject:
		p := v.Project(b.Project)
		limit, _ := b.CardSalesADay.Get()
		return p != nil && limit <= p.CardSalesADay
	case *catalog.PutDocument:
		switch b.Kind {
		case catalog.DocumentEarningRule:
			return true
		case catalog.DocumentReward:
			return isLegacyReward(b.Body)
		case catalog.DocumentAssignment:
			reward := v.Document(b.Parent)
			if old := v.Document(b.Document); old != nil {
				reward = v.Document(old.Parent)
			}
			return reward != nil && isLegacyReward(reward.Body)
		}
	}
	return false
}

// protectedTerms encodes the campaign fields that legacy rights cannot change.
func protectedTerms(m *catalog.Campaign) string {
	return domain.MustJSON([]any{m.Voucher.GiftAmount, m.Voucher.GiftEffect, m.Voucher.Currency, m.Voucher.PointsEnd, m.AskPIN, m.Branches, m.AutoJoin, m.Tiers})
}

// isLegacyReward excludes paying with points, which v1.2.0 introduced.
func isLegacyReward(body []byte) bool {
	var reward domain.RewardContent
	return domain.ReadContent(body, &reward) == nil && reward.Coin == nil
}
