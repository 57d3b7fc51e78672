package reports

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Automated actions (journal.Deed) store only IDs. Codes and strings are resolved on read, so an
// erased customer's data does not reappear.

// CodeOfAction looks up an action's code. Found is false if it has none.
func (svc *Service) CodeOfAction(rec *journal.Record, d *journal.Deed) (*tables.CodeView, error) {
	var l shard.Look
	codes := d.Code
	if len(codes) == 0 && rec.Ref != (coupon.ID{}) {
		var creation journal.Record
		if ok, err := domain.Event(svc.core.ShardOf(rec.Ref.Slot), rec.Ref, &creation); !ok {
			return nil, errors.Join(node.ErrHistory, err)
		}
		codes = []journal.CodePlace{{Slot: creation.ID.Slot, Ordinal: creation.Ordinal}}
		if creation.Kind == journal.KindPublish {
			codes = journal.Published(nil, &creation)
		}
	}
	if len(codes) > 0 {
		if err := svc.core.ShardOf(codes[0].Slot).State.Lookup(&shard.Query{Project: rec.Project, ByPlace: true, Slot: codes[0].Slot, Ordinal: codes[0].Ordinal}, &l); err != nil {
			return nil, err
		}
	}
	return &l.View, nil
}

// CardOfAction returns an action's order record and sold gift card.
func (svc *Service) CardOfAction(d *journal.Deed) (*journal.Record, *journal.SoldCard, error) {
	sale := new(journal.Record)
	if ok, err := domain.Event(svc.core.ShardOf(d.Sale.Slot), d.Sale, sale); !ok {
		return nil, nil, errors.Join(node.ErrHistory, err)
	}
	cards, err := sale.Cards()
	if err != nil || int(d.Card) >= len(cards) {
		return nil, nil, errors.Join(node.ErrHistory, err)
	}
	return sale, &cards[d.Card], nil
}

// CardPagePrefix is the path prefix of gift card pages.
const CardPagePrefix = "/gift-cards/"

// CardPageName returns the name of a sold card's page. It is signed, because browsers open it
// without an API key.
func (svc *Service) CardPageName(order coupon.ID, card int64) string {
	name := fmt.Sprintf("%s_%d", strings.TrimPrefix(svc.core.Secret.FormatID(coupon.PrefixOrder, order), coupon.PrefixOrder), card+1)
	return name + "_" + svc.render.PictureSignature(CardPagePrefix+name)
}

// UnsubscribePagePrefix is the path prefix of unsubscribe pages.
const UnsubscribePagePrefix = "/stop/"

// UnsubscribePageName returns the signed name of a customer's unsubscribe page.
func (svc *Service) UnsubscribePageName(customer coupon.ID) string {
	name := strings.TrimPrefix(svc.domain.CustomerID(customer), coupon.PrefixCustomer)
	return name + "_" + svc.render.PictureSignature(UnsubscribePagePrefix+name)
}

// actionEventData fills in the event data of an automated action.
func (svc *Service) actionEventData(rec *journal.Record, d *journal.Deed, out *wire.EventData) error {
	out.Channel = d.Channel
	if m := svc.core.Catalog.View().Campaign(d.Campaign); m != nil {
		out.CampaignID = m.ID
	}
	if d.Customer != (coupon.ID{}) {
		out.CustomerID = svc.domain.CustomerID(d.Customer)
	}
	code, err := svc.CodeOfAction(rec, d)
	if err != nil {
		return err
	}
	if code.Found {
		out.VoucherID, out.Code = svc.domain.VoucherID(code.Slot, code.Ordinal), string(code.Code)
	}
	switch {
	case d.Event == wire.EventSoldBeyondLimit:
		redemption.OverLimitEventData(rec, d, out)
		return nil
	case d.Event == wire.EventRewardOwed:
		return nil
	case !strings.HasPrefix(d.Event, wire.EventOfAutomation):
		return svc.cardEventData(d, out)
	case d.Event == wire.EventBudget:
		out.Amount, out.Limit, out.Percent, out.Measure = wire.Some(d.Amount), wire.Some(d.Most), wire.Some(BudgetStep(d.Amount, d.Most)), d.Text
		return nil
	}
	out.StopURL, out.EndsAt = svc.domain.URLFor(UnsubscribePagePrefix+svc.UnsubscribePageName(d.Customer)), wire.Time(d.At)
	if d.Amount != 0 {
		out.Amount, out.Currency = wire.Some(d.Amount), money.Currency(code.Currency).String()
	}
	if d.Sale != (coupon.ID{}) {
		out.OrderID = svc.core.Secret.FormatID(coupon.PrefixOrder, d.Sale)

		var order journal.Record
		if ok, err := domain.Event(svc.core.ShardOf(d.Sale.Slot), d.Sale, &order); !ok {
			return errors.Join(node.ErrHistory, err)
		}
		out.OrderSourceID = string(journal.DetailOf(order.Details, journal.TagOrderSource))
	}
	return nil
}

// BudgetSteps are the budget percentages that trigger an alert, highest first.
var BudgetSteps = [...]int64{100, 80, 50}

// BudgetStep returns the highest step reached, or 0.
func BudgetStep(used, maximum int64) int64 {
	for _, step := range BudgetSteps {
		if min(used, maximum)*100 >= step*maximum { // amounts have 53 bits, so this cannot overflow
			return step
		}
	}
	return 0
}

// cardEventData fills in the event data of a sold gift card.
func (svc *Service) cardEventData(d *journal.Deed, out *wire.EventData) error {
	sale, card, err := svc.CardOfAction(d)
	if err != nil {
		return err
	}
	out.OrderID, out.CardNumber = svc.core.Secret.FormatID(coupon.PrefixOrder, sale.OrderID()), wire.Some(d.Card+1)
	out.Amount, out.Currency, out.Error = wire.Some(d.Amount), money.Currency(sale.Currency).String(), d.Text
	if out.OrderSourceID = string(journal.DetailOf(sale.Details, journal.TagOrderSource)); d.Event == wire.EventCardEnded {
		out.SpentAmount = wire.Some(card.Amount - d.Amount)
	}
	if d.Event == wire.EventCardSold || d.Event == wire.EventCardDue {
		out.PageURL = svc.domain.URLFor(CardPagePrefix + svc.CardPageName(sale.OrderID(), d.Card))
	}
	if d.Event != wire.EventCardDue {
		return nil
	}
	delivery, err := orderstate.DeliveryOf(sale, card)
	if err != nil {
		return err
	}
	out.Metadata, err = json.Marshal(&delivery)
	return err
}
