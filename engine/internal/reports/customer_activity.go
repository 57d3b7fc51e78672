package reports

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/wire"
)

// Activity lists hold the events of a customer or loyalty member. Voucherify's OpenAPI spec names
// their types differently, and strict clients reject a list with an unknown type.

// activityName is an event's type in each kind of activity list; "" omits the event.
type activityName struct {
	customer, member string
	action           bool // initiated by the customer
}

var activityNames = map[string]activityName{
	wire.EventRedemptionSucceeded:  {"customer.redemption.succeeded", "customer.reward_redemptions.completed", true},
	wire.EventRollbackSucceeded:    {"customer.redemption.rollback.succeeded", "customer.reward_redemptions.rolledback", true},
	wire.EventGoodsReturned:        {"customer.order.updated", "", true},
	wire.EventOrderCreated:         {"customer.order.created", "", true},
	wire.EventOrderUpdated:         {"customer.order.updated", "", true},
	wire.EventOrderPaid:            {"customer.order.paid", "", true},
	wire.EventOrderCanceled:        {"customer.order.canceled", "", true},
	wire.EventCustom:               {wire.EventCustom, "", true},
	wire.EventCustomerCreated:      {customer: wire.EventCustomerCreated},
	wire.EventCustomerUpdated:      {customer: wire.EventCustomerUpdated},
	wire.EventCustomerDeleted:      {customer: wire.EventCustomerDeleted},
	wire.EventVoucherPublished:     forBoth("customer.publication.succeeded"),
	wire.EventPublicationSucceeded: forBoth("customer.publication.succeeded"),
	wire.EventVoucherDeleted:       forBoth("customer.voucher.deleted"),
	wire.EventPendingAdded:         forBoth("customer." + wire.EventPendingAdded),
	wire.EventPendingUpdated:       forBoth("customer." + wire.EventPendingUpdated),
	wire.EventPendingActivated:     forBoth("customer." + wire.EventPendingActivated),
	wire.EventPendingCanceled:      forBoth("customer." + wire.EventPendingCanceled),
	wire.EventGiftTransaction:      {customer: "customer.voucher.gift.balance_added"},
	wire.EventLoyaltyTransaction:   forBoth("customer.voucher.loyalty_card.points_added"),
}

func forBoth(name string) activityName { return activityName{customer: name, member: name} }

func activityOf(eventType string, rec *journal.Record) activityName {
	if rec.Kind == journal.KindExpire {
		return forBoth("customer.voucher.loyalty_card.points_expired")
	}
	return activityNames[eventType]
}

// Activity filters an activity list.
type Activity struct {
	CampaignType string // "" for all
	Category     string // wire.ActivityAction, wire.ActivityEffect, or "" for both
	ofMember     bool
}

// Narrow adds a no-op filter if the list may omit events, which keeps pages full and the total
// correct.
func (a *Activity) Narrow(p *catalog.Project, page queries.Page) queries.Page {
	if domain.DefaultsOf(p).VoucherifyFormat || a.CampaignType != "" || a.Category != "" {
		page.AddFilter(`{"id":{"conditions":{"$has_value":[]}}}`)
	}
	return page
}

// ActivityRenderer returns the renderer of an activity list. It yields nil for omitted records.
func (svc *Service) ActivityRenderer(c *core.Call, a *Activity) func(*core.ShardGroup, *journal.Record) (*wire.Event, error) {
	v := svc.core.Catalog.View()
	voucherifyShape := domain.DefaultsOf(domain.ProjectOf(c, v)).VoucherifyFormat
	return func(g *core.ShardGroup, rec *journal.Record) (*wire.Event, error) {
		ev, ok, err := svc.EventOf(c, g, rec, 0)
		if err != nil {
			return nil, domain.HistoryError(c, err)
		}
		name, campaign := activityOf(ev.Type, rec), v.Campaign(rec.Campaign)
		switch {
		case !ok, a.Category != "" && name.action != (a.Category == wire.ActivityAction),
			a.CampaignType != "" && (campaign == nil || campaign.CampaignType != a.CampaignType):
			return nil, nil
		case voucherifyShape && a.ofMember:
			ev.Type = name.member
		case voucherifyShape:
			ev.Type = name.customer
		}
		if ev.Type == "" {
			return nil, nil
		}
		ev.Cursor = svc.cursorAfter(g, rec)
		return &ev, nil
	}
}

// MemberActivity lists the events of a loyalty card.
func (svc *Service) MemberActivity(ctx context.Context, c core.Call, code string, p queries.Page) (*wire.List[wire.Event], error) {
	a := &Activity{ofMember: true}
	out, _, err := lists.ListOfCode(ctx, svc.lists, &c, code, views.Timeline, a.Narrow(domain.ProjectOf(&c, svc.core.Catalog.View()), p),
		lists.ShapeOf[wire.Event]("event", wire.ListData), svc.ActivityRenderer(&c, a))
	return out, err
}
