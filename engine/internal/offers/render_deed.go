package offers

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Automated actions (shard.Deed) store only IDs. Codes and strings are resolved on read, so an
// erased customer's data does not reappear.

// CodeOfDeed looks up an action's code. Found is false if it has none.
func (e *Offers) CodeOfDeed(rec *shard.Record, d *shard.Deed) (*shard.CodeView, error) {
	var l shard.Look
	codes := d.Code
	if len(codes) == 0 && rec.Ref != (coupon.ID{}) {
		var made shard.Record
		if ok, err := Event(e.core.ShardOf(rec.Ref.Slot), rec.Ref, &made); !ok {
			return nil, errors.Join(node.ErrHistory, err)
		}
		codes = []shard.CodePlace{{Slot: made.ID.Slot, Ordinal: made.Ordinal}}
		if made.Kind == shard.KindPublish {
			codes = shard.Published(nil, &made)
		}
	}
	if len(codes) > 0 {
		e.core.ShardOf(codes[0].Slot).State.Look(&shard.Query{Project: rec.Project, ByPlace: true, Slot: codes[0].Slot, Ordinal: codes[0].Ordinal}, &l)
	}
	return &l.View, nil
}

// CardOfDeed returns an action's order record and sold gift card.
func (e *Offers) CardOfDeed(d *shard.Deed) (*shard.Record, *shard.SoldCard, error) {
	sale := new(shard.Record)
	if ok, err := Event(e.core.ShardOf(d.Sale.Slot), d.Sale, sale); !ok {
		return nil, nil, errors.Join(node.ErrHistory, err)
	}
	cards, err := sale.Cards()
	if err != nil || int(d.Card) >= len(cards) {
		return nil, nil, errors.Join(node.ErrHistory, err)
	}
	return sale, &cards[d.Card], nil
}

// CardPagesAt is the path prefix of gift card pages.
const CardPagesAt = "/gift-cards/"

// NameOfCardPage returns the name of a sold card's page. It is signed, because browsers open it
// without an API key.
func (e *Offers) NameOfCardPage(order coupon.ID, card int64) string {
	name := fmt.Sprintf("%s_%d", strings.TrimPrefix(e.core.Secret.FormatID(coupon.PrefixOrder, order), coupon.PrefixOrder), card+1)
	return name + "_" + e.pictureSignature(CardPagesAt+name)
}

// StopPagesAt is the path prefix of unsubscribe pages.
const StopPagesAt = "/stop/"

// NameOfStopPage returns the signed name of a customer's unsubscribe page.
func (e *Offers) NameOfStopPage(customer coupon.ID) string {
	name := strings.TrimPrefix(e.CustomerID(customer), coupon.PrefixCustomer)
	return name + "_" + e.pictureSignature(StopPagesAt+name)
}

// AddressOf returns the public URL of a path.
func (e *Offers) AddressOf(path string) string { return strings.TrimSuffix(e.PublicURL, "/") + path }

// deedData fills in the event data of an automated action.
func (e *Offers) deedData(rec *shard.Record, d *shard.Deed, out *wire.EventData) error {
	out.Channel = d.Channel
	if m := e.core.Catalog.View().Campaign(d.Campaign); m != nil {
		out.CampaignID = m.ID
	}
	if d.Customer != (coupon.ID{}) {
		out.CustomerID = e.CustomerID(d.Customer)
	}
	code, err := e.CodeOfDeed(rec, d)
	if err != nil {
		return err
	}
	if code.Found {
		out.VoucherID, out.Code = e.VoucherID(code.Slot, code.Ordinal), string(code.Code)
	}
	switch {
	case d.Event == wire.EventSoldBeyondLimit:
		beyondEventData(rec, d, out)
		return nil
	case d.Event == wire.EventRewardOwed:
		return nil
	case !strings.HasPrefix(d.Event, wire.EventOfAutomation):
		return e.cardData(d, out)
	case d.Event == wire.EventBudget:
		out.Amount, out.Limit, out.Percent, out.Measure = wire.Some(d.Amount), wire.Some(d.Most), wire.Some(BudgetStep(d.Amount, d.Most)), d.Text
		return nil
	}
	out.StopURL, out.EndsAt = e.AddressOf(StopPagesAt+e.NameOfStopPage(d.Customer)), wire.Time(d.At)
	if d.Amount != 0 {
		out.Amount, out.Currency = wire.Some(d.Amount), coupon.Currency(code.Currency).String()
	}
	if d.Sale != (coupon.ID{}) {
		out.OrderID = e.core.Secret.FormatID(coupon.PrefixOrder, d.Sale)
	}
	return nil
}

// BudgetSteps are the budget percentages that trigger an alert, highest first.
var BudgetSteps = [...]int64{100, 80, 50}

// BudgetStep returns the highest step reached, or 0.
func BudgetStep(used, most int64) int64 {
	for _, step := range BudgetSteps {
		if min(used, most)*100 >= step*most { // amounts have 53 bits, so this cannot overflow
			return step
		}
	}
	return 0
}

// cardData fills in the event data of a sold gift card.
func (e *Offers) cardData(d *shard.Deed, out *wire.EventData) error {
	sale, card, err := e.CardOfDeed(d)
	if err != nil {
		return err
	}
	out.OrderID, out.CardNumber = e.core.Secret.FormatID(coupon.PrefixOrder, sale.OrderID()), wire.Some(d.Card+1)
	out.Amount, out.Currency, out.Error = wire.Some(d.Amount), coupon.Currency(sale.Currency).String(), d.Text
	if out.OrderSourceID = string(shard.DetailOf(sale.Details, shard.TagOrderSource)); d.Event == wire.EventCardEnded {
		out.SpentAmount = wire.Some(card.Amount - d.Amount)
	}
	if d.Event == wire.EventCardSold || d.Event == wire.EventCardDue {
		out.PageURL = e.AddressOf(CardPagesAt + e.NameOfCardPage(sale.OrderID(), d.Card))
	}
	if d.Event != wire.EventCardDue {
		return nil
	}
	wish, err := WishOf(sale, card)
	if err != nil {
		return err
	}
	out.Metadata, err = json.Marshal(&wish)
	return err
}
