package automation

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/events/follower"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// An order's latest record gives the desired cards, and recorded actions give the actual ones. A
// card's transitions alternate: issue, remove the unspent balance, restore it, and so on. Each is
// an action named by its number, so reconciliation is idempotent and may skip intermediate states.

// SellsCards starts processing a project's orders for gift card sales.
func (s *Service) SellsCards(ctx context.Context, project uint32) error {
	return s.ensureCursors(ctx, project, mailsCursor, ordersCursor)
}

// card is a sold gift card with its action history.
type card struct {
	journal.SoldCard
	order       *orderstate.ShopOrder
	number      int64 // from 0
	transitions int
	first       *recordedAction // nil before the first transition
	last        *recordedAction
	sent        *recordedAction // nil before delivery
}

// cardsOf loads an order by ID or source ID, with its cards' current state.
func (p *project) cardsOf(ctx context.Context, c *core.Call, ref string) (*orderstate.ShopOrder, []*card, error) {
	return p.cardsBy(ctx, c, orderstate.ByID, ref)
}

// cardsBy is cardsOf for any kind of reference.
func (p *project) cardsBy(ctx context.Context, c *core.Call, kind orderstate.RefKind, ref string) (*orderstate.ShopOrder, []*card, error) {
	if err := p.core.Barrier(ctx, c); err != nil {
		return nil, nil, err
	}

	o, cards, err := p.soldCards(ctx, c, kind, ref)
	if err != nil {
		return nil, nil, err
	}

	for _, k := range cards {
		if err := p.loadActions(k); err != nil {
			return nil, nil, err
		}
	}

	if !slices.ContainsFunc(cards, (*card).contradictsOrder) {
		return o, cards, nil
	}

	// The order must not be older than the actions, or a card that was canceled in between would be funded again.
	// Outdated actions do no harm, because each transition is recorded once.
	o, current, err := p.soldCards(ctx, c, kind, ref)
	if err != nil {
		return nil, nil, err
	}

	for n, k := range cards[:min(len(cards), len(current))] {
		k.SoldCard, k.order = current[n].SoldCard, o
		current[n] = k
	}

	return o, current, nil
}

// soldCards loads an order and its cards, without their actions.
func (p *project) soldCards(ctx context.Context, c *core.Call, kind orderstate.RefKind, ref string) (*orderstate.ShopOrder, []*card, error) {
	o, err := p.orderState.FindOrderBy(ctx, c, p.settings(), kind, ref)
	if err != nil {
		return nil, nil, err
	}

	sold, err := p.orderState.CardsOf(o)
	if err != nil {
		return nil, nil, core.AsWire(c, err)
	}

	cards := make([]*card, len(sold))
	for n := range sold {
		cards[n] = &card{SoldCard: sold[n], order: o, number: int64(n)}
	}

	return o, cards, nil
}

// contradictsOrder reports whether an issued card is due to be canceled or funded again.
func (k *card) contradictsOrder() bool { return k.transitions > 0 && k.isActive() == k.Ended }

// actionName returns an action name. It uses the order's source ID, so a card lost in a restore gets the
// same code again.
func (k *card) actionName(action any) string {
	return fmt.Sprintf("card %d %v %s", k.number, action, k.order.Name)
}

// delivery names the action that delivers a card.
const delivery = "due"

func (p *project) loadActions(k *card) error {
	for {
		d, err := p.findAction(k.actionName(k.transitions))
		if err != nil {
			return err
		}
		if d == nil {
			k.sent, err = p.findAction(k.actionName(delivery))
			return err
		}
		k.first, k.last, k.transitions = cmp.Or(k.first, d), d, k.transitions+1
	}
}

func (k *card) hasFailed() bool { return k.last != nil && k.last.Event == wire.EventCardFailed }

// isActive reports whether the card is funded and not canceled, even if fully spent.
func (k *card) isActive() bool { return k.transitions%2 == 1 && !k.hasFailed() }

// codeOf returns the card's code, or an empty view before it is issued.
func (p *project) codeOf(k *card) (*tables.CodeView, error) {
	if k.first == nil {
		return new(tables.CodeView), nil
	}
	return p.reports.CodeOfAction(&k.first.rec, &k.first.Deed)
}

// newAction builds an action for the card. code is nil if the action creates it.
func (k *card) newAction(event string, amount int64, code *tables.CodeView) *journal.Deed {
	d := &journal.Deed{Event: event, Customer: k.order.Sale.Customer, Campaign: k.Campaign, Sale: k.order.Sale.ID, Card: k.number, Amount: amount}
	if code != nil && code.Found {
		d.Code = []journal.CodePlace{{Slot: code.Slot, Ordinal: code.Ordinal}}
	}
	return d
}

// settleOrder reconciles an order's cards and delivers those that are due.
func (p *project) settleOrder(ctx context.Context, ref string) error {
	o, cards, err := p.cardsOf(ctx, &p.call, ref)
	if err != nil || len(cards) == 0 {
		return err
	}

	// The order may have gained a physical card since its lane was chosen.
	var physical []follower.Key
	for _, k := range cards {
		physical = appendPhysicalCard(physical, &k.SoldCard)
	}

	unlock := p.locks.Lock(physical...)
	defer unlock()

	// cancel first: the order may resell a physical card for another amount
	for _, ends := range [...]bool{true, false} {
		if err := p.transitionAll(ctx, cards, ends); err != nil {
			return err
		}
	}
	next := int64(0)
	for _, k := range cards {
		switch {
		case !k.isActive() || k.sent != nil:
		case k.At > p.now():
			next = min(cmp.Or(next, k.At), k.At)
		default:
			if err := p.deliver(ctx, k, k.actionName(delivery), k.Channel); err != nil {
				return err
			}
		}
	}
	return p.setTimer(ctx, p.core.Secret.FormatID(coupon.PrefixOrder, o.ID), next)
}

// transitionAll applies either the pending cancellations or the pending fundings.
func (p *project) transitionAll(ctx context.Context, cards []*card, ends bool) error {
	for _, k := range cards {
		if k.Ended != ends || k.hasFailed() || k.isActive() != k.Ended {
			continue
		}
		if err := p.transition(ctx, k); err != nil {
			return err
		}
	}
	return nil
}

// EndCards cancels the cards that an order no longer pays for. It retries on races with the leader
// or with spending.
func (s *Service) EndCards(ctx context.Context, o *orderstate.ShopOrder) (err error) {
	p := s.project(o.Sale.Project)
	for range core.EditAttemptsMax {
		var cards []*card
		if _, cards, err = p.cardsOf(ctx, &p.call, p.core.Secret.FormatID(coupon.PrefixOrder, o.ID)); err != nil {
			return err
		}
		if err = p.transitionAll(ctx, cards, true); err == nil {
			return nil
		}
	}
	return err
}

// transition applies a card's next transition. A permanent failure is recorded as its final action.
func (p *project) transition(ctx context.Context, k *card) error {
	if err := p.consolidateBalance(ctx, k); err != nil {
		return err
	}
	code, err := p.currentCode(k)
	switch {
	case err != nil:
		return err
	case k.transitions == 0 && len(k.Blank) == 0:
		err = p.issue(ctx, k)
	case k.transitions == 0:
		err = p.load(ctx, k)
	case k.isActive():
		err = p.cancel(ctx, k, code)
	default:
		err = p.renew(ctx, k, code.CodeView)
	}
	var rejection *wire.Error
	// A rejected cancellation is a race with spending, and a conflict is a race with another
	// leader.
	if domain.IsPermanentError(err) && errors.As(err, &rejection) && !k.isActive() && !isTransient(rejection) {
		failed := k.newAction(wire.EventCardFailed, k.Amount, code.CodeView)
		failed.Text = core.SendError(cmp.Or(rejection.Details, rejection.Message))
		p.abandonedCards.Inc()
		p.core.Log.Warn("failed to issue a paid gift card", "order", p.core.Secret.FormatID(coupon.PrefixOrder, k.order.ID), "error", err)
		err = p.recordAction(ctx, k.actionName(k.transitions), failed)
	}
	if err != nil {
		return err
	}
	return p.loadActions(k)
}

// isTransient reports whether a rejection is unrelated to the request's content.
func isTransient(rejection *wire.Error) bool {
	return rejection.Key == wire.KeyIdempotencyKeyConflict || rejection.Key == wire.KeyUnauthorized || core.IsReevaluate(rejection)
}

// issue creates a card with a generated code.
func (p *project) issue(ctx context.Context, k *card) error {
	return p.applyAction(k.actionName(k.transitions), k.newAction(wire.EventCardSold, k.Amount, nil), journal.KindCreate, func(c core.Call) error {
		_, err := p.vouchers.AddVoucher(ctx, c, p.core.Catalog.View().Campaign(k.Campaign).ID, "",
			&wire.VoucherCreate{Gift: &wire.Gift{Amount: wire.Some(k.Amount)}, ExpirationDate: wire.Time(k.Until)})
		return err
	})
}

// load funds a physical card, unless another order has sold it.
func (p *project) load(ctx context.Context, k *card) error {
	code, err := p.reports.CodeOfAction(&journal.Record{Project: p.ordinal}, &journal.Deed{Code: k.Blank})
	if err != nil {
		return err
	}
	if reason := p.orderState.NotBlankReason(code, k.Campaign); reason != "" {
		return core.Fail(&p.call, wire.KeyInvalidOrder, "The code "+reason)
	}
	if k.Until != 0 {
		if _, err := p.vouchers.UpdateVoucher(ctx, p.call, p.domain.VoucherID(code.Slot, code.Ordinal), &wire.VoucherUpdate{ExpirationDate: wire.Some(wire.Time(k.Until))}); err != nil {
			return err
		}
	}
	return p.move(ctx, k, k.newAction(wire.EventCardSold, k.Amount, code), k.Amount, "has sold the card")
}

// unspent returns how much of a card's purchase amount remains. Top-ups belong to the owner and
// count as spent last. A deleted card keeps its last balance: deleting is not spending.
func (p *project) unspent(k *card, code heldCard) int64 {
	if !code.Found {
		return 0
	}
	spent := code.Issued - code.Balance
	return max(0, min(k.Amount-spent, code.Balance+code.forfeited))
}

// SpentOfCards returns the amount spent from the given cards.
// For a canceled card it counts the amount that could not be
// recovered.
func (s *Service) SpentOfCards(o *orderstate.ShopOrder, cards []journal.SoldCard, which []int) (spent int64, err error) {
	p := s.project(o.Sale.Project)
	for _, n := range which {
		k := &card{SoldCard: cards[n], order: o, number: int64(n)}
		if err := p.loadActions(k); err != nil {
			return 0, err
		}
		code, err := p.currentCode(k)
		switch {
		case err != nil:
			return 0, err
		case k.isActive():
			spent += k.Amount - p.unspent(k, code)
		case k.transitions > 0 && !k.hasFailed():
			spent += k.Amount - k.last.Amount
		}
	}
	return spent, nil
}

// renew restores a canceled balance, unless the physical card has since been resold.
func (p *project) renew(ctx context.Context, k *card, code *tables.CodeView) error {
	if wasBlank := len(k.Blank) > 0 && k.last.Amount == k.Amount && k.last.rec.Balance == 0; wasBlank && code.Issued != 0 {
		return core.Fail(&p.call, wire.KeyInvalidOrder, "The card was sold again while this order was unpaid")
	}
	return p.move(ctx, k, k.newAction(wire.EventCardSold, k.last.Amount, code), k.last.Amount, "is paid again")
}

// cancel removes the unspent balance.
func (p *project) cancel(ctx context.Context, k *card, held heldCard) error {
	code, unspent := held.CodeView, p.unspent(k, held)
	action := k.newAction(wire.EventCardEnded, unspent, code)
	if p.domain.IsDeleted(code) { // its balance can be neither spent nor changed
		return p.recordAction(ctx, k.actionName(k.transitions), action)
	}
	deducted := min(unspent, code.Balance)
	if deducted > code.Balance-code.ReservedBalance {
		if err := p.redemption.ReleaseCard(ctx, &p.call, code); err != nil {
			return err
		}
	}
	return p.move(ctx, k, action, -deducted, "does not pay for the card any more")
}

// move applies a transition to an existing card. The reason follows the order ID in the ledger.
func (p *project) move(ctx context.Context, k *card, action *journal.Deed, amount int64, reason string) error {
	if amount == 0 || len(action.Code) == 0 {
		return p.recordAction(ctx, k.actionName(k.transitions), action)
	}
	return p.applyAction(k.actionName(k.transitions), action, journal.KindBalance, func(c core.Call) error {
		if write := k.order.Sale; write != nil && write.Actor&catalog.ActorStaff != 0 {
			core.CallerState(&c.Caller).Actor = write.Actor
		}

		_, err := p.vouchers.ChangeSoldBalance(ctx, c, p.domain.VoucherID(action.Code[0].Slot, action.Code[0].Ordinal),
			&wire.BalanceChange{Amount: wire.Some(amount), Reason: "order " + p.core.Secret.FormatID(coupon.PrefixOrder, k.order.ID) + " " + reason}, vouchers.Sale{Order: k.order.ID})
		return err
	})
}

// deliver emits the card's delivery event, which may trigger an email.
func (p *project) deliver(ctx context.Context, k *card, name, channel string) error {
	code, err := p.codeOf(k)
	if err != nil {
		return err
	}
	action := k.newAction(wire.EventCardDue, k.Amount, code)
	action.Channel = channel
	return p.recordAction(ctx, name, action)
}
