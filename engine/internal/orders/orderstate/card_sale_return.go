package orderstate

import (
	"bytes"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// A returned gift card is cancelled without a new order record. The response must state the final
// refundable amount, so the card is cancelled before responding instead of later by the leader.

// cardCancellation applies returns to an order's list of sold cards.
type cardCancellation struct {
	e       *Service
	Project uint32
	lines   []wire.OrderItem
	Cards   []journal.SoldCard
	counted []bool // cards matched to a returned unit
}

// NewCardCancellation returns nil for an order without cards.
func (svc *Service) NewCardCancellation(o *ShopOrder) (*cardCancellation, error) {
	cards, err := o.Sale.Cards()
	if len(cards) == 0 || err != nil {
		return nil, err
	}
	lines, err := render.StoredItems(o.Sale)
	if err != nil {
		return nil, err
	}
	return &cardCancellation{svc, o.Sale.Project, lines, cards, make([]bool, len(cards))}, nil
}

// CardsOf returns an order's sold gift cards with returns and rollbacks applied.
func (svc *Service) CardsOf(o *ShopOrder) ([]journal.SoldCard, error) {
	n, err := svc.AfterReturns(o)
	if n == nil {
		return nil, err
	}

	isUndone, err := svc.isUndoneSinceWrite(o)
	if isUndone {
		endAll(n.Cards)
	}

	return n.Cards, err
}

// AfterReturns returns nil for an order without cards.
func (svc *Service) AfterReturns(o *ShopOrder) (*cardCancellation, error) {
	n, err := svc.NewCardCancellation(o)
	if n == nil {
		return nil, err
	}

	records, err := o.decodeRequests()
	if err != nil {
		return nil, err
	}

	for i := range records.Requests { // a card stays cancelled even if the order is placed again
		last := records.ReturnOf(&records.Requests[i])
		if last == nil {
			continue
		}

		for position, units := range last.Refunded.Units {
			if units > 0 && position < len(last.Items) {
				n.CancelReturned(&last.Sale, position, units)
			}
		}
	}

	return n, nil
}

// appendReturnedCards lists the returned cards in the next order record, since daily totals have already
// reversed them. Any version that sells cards supports the field.
func (svc *Service) appendReturnedCards(details []byte, was *ShopOrder) ([]byte, error) {
	n, err := svc.AfterReturns(was)
	if n == nil {
		return details, err
	}
	var numbers []byte
	for k := range n.Cards {
		if n.counted[k] {
			numbers = append(numbers, byte(k)) // coupon.SoldCardsMax fits in a byte
		}
	}
	return journal.AppendDetail(details, journal.TagCameBack, numbers), nil
}

// Held returns the indexes of the cards that are part of the order's price: those neither removed nor
// returned. cc may be nil.
func (cc *cardCancellation) Held() (held []int) {
	if cc == nil {
		return nil
	}

	for k := range cc.Cards {
		if cc.Cards[k].Line != journal.NoLine && !cc.counted[k] {
			held = append(held, k)
		}
	}

	return held
}

// CancelReturned cancels a card per returned unit and returns their indexes. If the shop has already
// removed the unit from the order, its cancelled card is matched.
func (cc *cardCancellation) CancelReturned(sold *ledger.Sale, position int, units int64) (ended []int) {
	isOfKind, delivery := cc.kindOf(&sold.Order.Items[position]), rawDelivery(&sold.Items[position])
	removed := cc.removedUnits(sold, position)

	for _, first := range [...]func(card *journal.SoldCard) bool{
		func(card *journal.SoldCard) bool { return card.Line == journal.NoLine && int64(len(ended)) < removed },
		func(card *journal.SoldCard) bool { return cc.hasDelivery(card, delivery) },
		func(card *journal.SoldCard) bool { return card.Line == int64(position) },
		func(card *journal.SoldCard) bool { return card.Line != journal.NoLine },
	} {
		for k := len(cc.Cards) - 1; k >= 0 && int64(len(ended)) < units; k-- {
			if card := &cc.Cards[k]; !cc.counted[k] && first(card) && isOfKind(card) {
				card.Ended, cc.counted[k], ended = true, true, append(ended, k)
			}
		}
	}

	return ended
}

// removedUnits counts the cards like those at a position that the shop has removed since the sale.
func (cc *cardCancellation) removedUnits(sold *ledger.Sale, position int) (removed int64) {
	item, delivery := &sold.Order.Items[position], rawDelivery(&sold.Items[position])
	isOfKind := cc.kindOf(item)
	byDelivery := slices.ContainsFunc(cc.Cards, func(card journal.SoldCard) bool { return isOfKind(&card) && cc.hasDelivery(&card, delivery) })

	for i, other := range sold.Order.Items {
		sameDelivery := !byDelivery || bytes.Equal(rawDelivery(&sold.Items[i]), delivery)
		if sameDelivery && other.IsSame(item) && other.IsAtPriceOf(item) {
			removed += other.Quantity
		}
	}

	for k := range cc.Cards {
		card := &cc.Cards[k]

		isAccountedFor := card.Line != journal.NoLine || cc.counted[k]
		if byDelivery {
			isAccountedFor = cc.hasDelivery(card, delivery)
		}
		if isAccountedFor && isOfKind(card) {
			removed--
		}
	}

	return removed
}

func (cc *cardCancellation) hasDelivery(card *journal.SoldCard, delivery []byte) bool {
	return delivery != nil && card.Line != journal.NoLine && bytes.Equal(rawDelivery(&cc.lines[card.Line]), delivery)
}

// kindOf matches cards by the product and price of returned units.
func (cc *cardCancellation) kindOf(item *discount.Item) func(card *journal.SoldCard) bool {
	product := cc.e.productOrdinal(cc.e.core.Catalog.View(), cc.Project, &wire.OrderItem{ProductID: item.ProductID, SKUID: item.SKUID, SourceID: item.SourceID})
	return func(card *journal.SoldCard) bool {
		if card.Amount != ledger.CostOf(item)/max(item.Quantity, 1) {
			return false
		}
		if card.Product == product || card.Line == journal.NoLine {
			return card.Product == product
		}
		it := orderlines.ToItem(&cc.lines[card.Line]) // the product may have been deleted
		return it.IsSame(item)
	}
}

// CancelCards cancels the cards that an order no longer pays for, and returns the amount spent from
// which.
func (svc *Service) CancelCards(ctx context.Context, o *ShopOrder, which []int) (spent int64, err error) {
	if err := svc.Cards.EndCards(ctx, o); err != nil {
		return 0, err
	}
	cards, err := o.Sale.Cards()
	if err != nil {
		return 0, err
	}
	return svc.Cards.SpentOfCards(o, cards, which)
}

// CancelRemovedCards cancels the cards that a write without a refund removed, and warns about amounts
// already spent.
func (svc *Service) CancelRemovedCards(ctx context.Context, c *core.Call, before, o *ShopOrder) (notice string, err error) {
	cards, err := o.Sale.Cards()
	if !slices.ContainsFunc(cards, func(card journal.SoldCard) bool { return card.Ended }) || core.CallerState(&c.Caller).DryRun {
		return "", domain.WireError(c, err)
	}
	was, err := svc.CardsOf(before)
	if err != nil {
		return "", ErrCardsPending(c, err)
	}
	var ended []int
	for k := range min(len(was), len(cards)) {
		if cards[k].Ended && !was[k].Ended {
			ended = append(ended, k)
		}
	}
	spent, err := svc.CancelCards(ctx, o, ended)
	if spent > 0 {
		in := money.Currency(o.Sale.Currency)
		notice = in.Decimal(spent) + " " + in.String() + " was already spent from the canceled gift cards: do not refund that amount."
	}
	return notice, ErrCardsPending(c, err)
}

func ErrCardsPending(c *core.Call, err error) error {
	if err == nil {
		return nil
	}
	return core.Fail(c, wire.KeyOutcomeUnknown, "The change was applied, but its gift cards may not be canceled yet; retry with the same key: "+err.Error())
}
