package offers

import (
	"slices"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
)

// This file holds the rules for projects and keys with the behaviour of v1.1.0 (core.IsLegacy).

const pinIgnoredNotice = "The field pin was ignored because the project's compatibility is v1.1.0. Set it to v1.2.0 to enable PINs."

// paysPerRequest reports whether gift card payments for one order are independent of each other.
// The idempotency source "order" did not exist in v1.1.0 and asks for the opposite.
func (svc *Offers) paysPerRequest(p *catalog.Project) bool {
	return p.IdempotencySource != core.SourceOrder && svc.core.IsLegacy(p)
}

func (in *input) paysPerRequest() bool { return in.E.paysPerRequest(in.project) }

// areParcels reports whether the card payments of an order were for separate parts of it: they
// have different lines, or together exceed the largest order amount. Each is then returned on its
// own; joined into one sale, the return of one parcel would refund all of them.
func areParcels(all []*orderRequest) bool {
	var paid, largest int64
	var lines []promo.Item
	differ := false
	for _, s := range all {
		if slices.ContainsFunc(s.returnBasis, func(u paidUse) bool { return s.indexOf(u.id) < 0 }) {
			return false // an earlier return has joined them
		}
		if s.isReplaced() || !s.isActive() && s.lastReturn == nil {
			continue
		}
		largest = max(largest, s.Order.Amount)
		var byCards int64
		for i := range s.children {
			if s.rolledBackAt[i] == (Moment{}) || s.lastReturn != nil {
				byCards += s.children[i].Money()
			}
		}
		paid += byCards
		if byCards > 0 && len(s.Order.Items) > 0 {
			differ = differ || lines != nil && !areSameLines(lines, s.Order.Items)
			lines = s.Order.Items
		}
	}
	return differ || paid > largest
}

// ignoresPIN reports whether the field pin of a request has no effect. Only an API client can have
// sent it to v1.1.0: the console and the Go types had no such field.
func (svc *Offers) ignoresPIN(c *core.Call) bool {
	return c.Caller.Key != 0 && c.Caller.Staff == 0 && svc.core.IsLegacy(ProjectOf(c, svc.core.Catalog.View()))
}

// queriesInUTC reports whether a date without a time in a query means a UTC day. The console
// displays the project's days, so staff sessions always use those.
func (svc *Offers) queriesInUTC(c *core.Call, p *catalog.Project) bool {
	return c.Caller.Staff == 0 && svc.core.IsLegacy(p)
}

// QueryZone returns the time zone of dates without a time in the caller's queries.
func (svc *Offers) QueryZone(c *core.Call) *time.Location {
	p := ProjectOf(c, svc.core.Catalog.View())
	if svc.queriesInUTC(c, p) {
		return time.UTC
	}
	return svc.ZoneOf(p, new(catalog.Campaign))
}

// meetsFilter evaluates the filter of a segment or product collection.
func (svc *Offers) meetsFilter(p *catalog.Project, stored *promo.Filter, now int64, field func(string) []byte) bool {
	filter := *stored
	filter.UTCBounds = svc.core.IsLegacy(p)
	return filter.Meets(now, svc.ZoneOf(p, new(catalog.Campaign)), field)
}

// mayUpdateCard rejects an update that makes a card easier to spend, unless the caller may change
// balances. Legacy rights cover every update except that of a PIN.
func mayUpdateCard(c *core.Call, v *shard.CodeView, q *shard.Update) error {
	if c.Caller.LegacyRights && !changesPIN(q) {
		return nil
	}
	return authorizeGrant(c, cardGrant(v, &shard.Update{}), cardGrant(v, q))
}

// legacyRightsCover reports whether v1.1.0 accepted a command without the scope balances. It
// required that scope only to issue cards or set their amount. Later features are not covered.
func legacyRightsCover(v catalog.View, body catalog.Body) bool {
	switch b := body.(type) {
	case *catalog.SetCampaignEnabled, *catalog.DeleteCampaign, *catalog.UnassignRule, *catalog.UpdateRule, *catalog.DeleteRule:
		return true
	case *catalog.CreateCampaign:
		return !IsCardCampaign(&catalog.Campaign{Voucher: b.Voucher})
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
	return mustJSON([]any{m.Voucher.GiftAmount, m.Voucher.GiftEffect, m.Voucher.Currency, m.Voucher.PointsEnd, m.AskPIN, m.Branches, m.AutoJoin, m.Tiers})
}

// isLegacyReward excludes paying with points, which v1.2.0 introduced.
func isLegacyReward(body []byte) bool {
	var reward RewardContent
	return ReadContent(body, &reward) == nil && reward.Coin == nil
}
