package automation

import (
	"cmp"
	"context"
	"crypto/rand"
	"strconv"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/reports"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// SoldCards lists the gift cards that an order has sold, by its id or source id.
func (s *Service) SoldCards(ctx context.Context, c core.Call, order string) (*wire.List[wire.SoldCard], error) {
	p, cards, err := s.cardsFor(ctx, &c, order, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	out := lists.EmptyList[wire.SoldCard](wire.ListData)
	mailErrors := s.mail.CardMailErrors(p.ordinal)
	for _, k := range cards {
		shown, err := p.renderCard(&c, k)
		if err != nil {
			return nil, err
		}
		if shown.Status == wire.CardDelivered {
			shown.Error = mailErrors[p.mailName(k)]
		}
		out.Data = append(out.Data, *shown)
	}
	out.Total = int64(len(out.Data))
	return out, nil
}

// cardsFor reads the cards of an order for a caller.
func (s *Service) cardsFor(ctx context.Context, c *core.Call, order, role string) (*project, []*card, error) {
	if err := s.core.Admit(ctx, c, role); err != nil {
		return nil, nil, err
	}
	if err := core.StillAllowed(c, s.core.Catalog.View()); err != nil {
		return nil, nil, err
	}
	p := s.project(c.Caller.Project)
	o, cards, err := p.cardsBy(ctx, c, orderstate.ByPath, order)
	if err == nil && o.ID == (coupon.ID{}) {
		err = core.Missing(c, "order", order)
	}
	return p, cards, err
}

func (p *project) renderCard(c *core.Call, k *card) (*wire.SoldCard, error) {
	out := &wire.SoldCard{Number: k.number + 1, OrderID: p.core.Secret.FormatID(coupon.PrefixOrder, k.order.ID), Status: wire.CardPending,
		CampaignID: p.core.Catalog.View().Campaign(k.Campaign).ID, Amount: k.Amount, Currency: money.Currency(k.order.Sale.Currency).String(),
		Channel: k.Channel, DeliverAt: wire.Time(k.At), Object: "sold_gift_card"}
	if k.Line >= 0 {
		out.Line = wire.Some(k.Line)
	}
	code, err := p.codeOf(k)
	if err != nil {
		return nil, core.AsWire(c, err)
	}
	if code.Found {
		out.VoucherID, out.Code = p.domain.VoucherID(code.Slot, code.Ordinal), string(code.Code)
	}
	switch {
	case k.hasFailed():
		out.Status, out.Error = wire.CardFailed, k.last.Text
	case k.isActive() == k.Ended: // not yet processed by the leader
	case k.Ended && k.last == nil:
		out.Status, out.TakenBack = wire.CardEnded, wire.Some(k.Amount)
	case k.Ended:
		out.Status, out.TakenBack = wire.CardEnded, wire.Some(k.last.Amount)
	case k.sent != nil:
		out.Status = wire.CardDelivered
	case k.At != 0:
		out.Status = wire.CardScheduled
	}
	if k.isActive() && !k.Ended {
		out.PageURL = p.domain.URLFor(reports.CardPagePrefix + p.reports.CardPageName(k.order.ID, k.number))
	}
	return out, nil
}

// SendCard sends or resends an order's gift card to the line item's current address, and emits an
// event. number starts at 1.
func (s *Service) SendCard(ctx context.Context, c core.Call, order, number string) (*wire.SoldCard, error) {
	p, cards, err := s.cardsFor(ctx, &c, order, core.RoleUser)
	if err != nil {
		return nil, err
	}
	n, err := strconv.Atoi(number)
	if err != nil || n < 1 || n > len(cards) {
		return nil, core.Missing(&c, "gift card", number)
	}
	k := cards[n-1]
	options, err := orderstate.DeliveryOf(k.order.Sale, &k.SoldCard)
	switch {
	case err != nil:
		return nil, core.AsWire(&c, err)
	case k.Ended || k.hasFailed():
		return nil, core.Fail(&c, wire.KeyInvalidOrder, "The gift card was canceled or could not be issued")
	case !k.isActive():
		return nil, core.Fail(&c, wire.KeyUnavailable, "The gift card is still being issued; try again shortly")
	case k.Channel == wire.ChannelPage:
		return nil, core.Fail(&c, wire.KeyInvalidOrder, "The gift card has no recipient: add an email to its order item first")
	case k.Channel == wire.ChannelMail && options.Email == "":
		return nil, core.Fail(&c, wire.KeyInvalidOrder, "The address was erased with the buyer")
	}
	p.call = c // attribute the event to the caller
	requestName := k.actionName("asked " + strconv.Quote(cmp.Or(c.Key, rand.Text())))
	if before, err := p.findAction(requestName); before != nil || err != nil {
		if err != nil {
			return nil, err
		}
		return p.renderCard(&c, k)
	}
	if k.sent != nil {
		err = p.deliver(ctx, k, requestName, k.Channel)
	} else if err = p.deliver(ctx, k, k.actionName(delivery), k.Channel); err == nil {
		// replaces the scheduled delivery
		err = p.recordAction(ctx, requestName, nil)
	}
	if err == nil {
		err = p.loadActions(k)
	}
	if err != nil {
		return nil, core.AsWire(&c, err)
	}
	return p.renderCard(&c, k)
}
