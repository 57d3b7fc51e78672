package offers

import (
	"bytes"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A returned gift card is cancelled without a new order record. The response must state the final
// refundable amount, so the card is cancelled before responding instead of later by the leader.

// cardCancellation applies returns to an order's list of sold cards.
type cardCancellation struct {
	e       *Offers
	project uint32
	lines   []wire.OrderItem
	cards   []shard.SoldCard
	counted []bool // cards matched to a returned unit
}

// newCardCancellation returns nil for an order without cards.
func (svc *Offers) newCardCancellation(o *ShopOrder) (*cardCancellation, error) {
	cards, err := o.Sale.Cards()
	if len(cards) == 0 || err != nil {
		return nil, err
	}
	lines, err := storedItems(o.Sale)
	if err != nil {
		return nil, err
	}
	return &cardCancellation{svc, o.Sale.Project, lines, cards, make([]bool, len(cards))}, nil
}

// CardsOf returns an order's sold gift cards with returns applied.
func (svc *Offers) CardsOf(o *ShopOrder) ([]shard.SoldCard, error) {
	n, err := svc.afterReturns(o)
	if n == nil {
		return nil, err
	}
	return n.cards, nil
}

// afterReturns returns nil for an order without cards.
func (svc *Offers) afterReturns(o *ShopOrder) (*cardCancellation, error) {
	n, err := svc.newCardCancellation(o)
	if n == nil {
		return nil, err
	}
	returned, _, err := returnedLines(o)
	if err != nil {
		return nil, err
	}
	for i := range returned {
		n.cancelReturned(&returned[i])
	}
	return n, nil
}

// appendReturnedCards lists the returned cards in the next order record, since daily totals have already
// reversed them. Any version that sells cards supports the field.
func (svc *Offers) appendReturnedCards(details []byte, was *ShopOrder) ([]byte, error) {
	n, err := svc.afterReturns(was)
	if n == nil {
		return details, err
	}
	var numbers []byte
	for k := range n.cards {
		if n.counted[k] {
			numbers = append(numbers, byte(k)) // coupon.SoldCardsMax fits in a byte
		}
	}
	return shard.AppendDetail(details, shard.TagCameBack, numbers), nil
}

// returnedCards totals the gift cards that returning units would cancel.
func (r *ItemReturn) returnedCards(units []int64) (back shard.CardsBack, err error) {
	if r.order == nil {
		return back, nil
	}
	n, err := r.Offers.afterReturns(r.order)
	if n == nil {
		return back, err
	}
	was := slices.Clone(n.cards)
	for i := range min(len(units), len(r.Sold.items)) {
		if units[i] == 0 {
			continue
		}
		for _, k := range n.cancelReturned(&returnedUnits{&r.Sold.Order.Items[i], units[i], i, r.Sold}) {
			if !was[k].Ended {
				back.Count, back.Amount, back.Currency = back.Count+1, back.Amount+was[k].Amount, uint32(r.order.Sale.Currency)
			}
		}
	}
	return back, nil
}

// cancelReturned cancels a card per returned unit and returns their indexes. If the shop has already
// removed the unit from the order, its cancelled card is matched.
func (cc *cardCancellation) cancelReturned(back *returnedUnits) (ended []int) {
	isOfKind, delivery := cc.kindOf(back), rawDelivery(&back.sold.items[back.line])
	hasDelivery := func(card *shard.SoldCard) bool {
		return delivery != nil && card.Line != shard.NoLine && bytes.Equal(rawDelivery(&cc.lines[card.Line]), delivery)
	}
	byDelivery := slices.ContainsFunc(cc.cards, func(card shard.SoldCard) bool { return isOfKind(&card) && hasDelivery(&card) })
	var left int64 // matching units removed since the redemption
	for i := range back.sold.Order.Items {
		if it := &back.sold.Order.Items[i]; it.IsSame(back.of) && it.IsAtPriceOf(back.of) && (!byDelivery || bytes.Equal(rawDelivery(&back.sold.items[i]), delivery)) {
			left += it.Quantity
		}
	}
	for k := range cc.cards {
		if card := &cc.cards[k]; isOfKind(card) && (hasDelivery(card) || !byDelivery && (card.Line != shard.NoLine || cc.counted[k])) {
			left--
		}
	}
	for _, first := range [...]func(card *shard.SoldCard) bool{
		func(card *shard.SoldCard) bool { return card.Line == shard.NoLine && int64(len(ended)) < left },
		hasDelivery,
		func(card *shard.SoldCard) bool { return card.Line == int64(back.line) },
		func(card *shard.SoldCard) bool { return card.Line != shard.NoLine },
	} {
		for k := len(cc.cards) - 1; k >= 0 && int64(len(ended)) < back.units; k-- {
			if card := &cc.cards[k]; !cc.counted[k] && first(card) && isOfKind(card) {
				card.Ended, cc.counted[k], ended = true, true, append(ended, k)
			}
		}
	}
	return ended
}

// kindOf matches cards by the product and price of returned units.
func (cc *cardCancellation) kindOf(back *returnedUnits) func(card *shard.SoldCard) bool {
	product := cc.e.productOrdinal(cc.e.core.Catalog.View(), cc.project, &wire.OrderItem{ProductID: back.of.ProductID, SKUID: back.of.SKUID, SourceID: back.of.SourceID})
	return func(card *shard.SoldCard) bool {
		if card.Amount != costOf(back.of)/max(back.of.Quantity, 1) {
			return false
		}
		if card.Product == product || card.Line == shard.NoLine {
			return card.Product == product
		}
		it := toItem(&cc.lines[card.Line]) // the product may have been deleted
		return it.IsSame(back.of)
	}
}

// checkCardsCancellable rejects a return that would refund a gift card without cancelling it, because the card
// was not on the order at redemption.
func (r *ItemReturn) checkCardsCancellable(units []int64) error {
	if r.order == nil {
		return nil
	}
	n, err := r.Offers.newCardCancellation(r.order)
	if n == nil {
		return WireError(r.C, err)
	}
	v, refundsCards := r.Offers.core.Catalog.View(), r.Req.Rest
	for i := range r.Sold.items {
		if g := r.Offers.lineProduct(v, n.project, &r.Sold.items[i]); g.isCard() {
			refundsCards = refundsCards || units[i] > 0
			n.cancelReturned(&returnedUnits{&r.Sold.Order.Items[i], r.Sold.Order.Items[i].Quantity, i, r.Sold})
		}
	}
	if refundsCards && slices.ContainsFunc(n.cards, func(card shard.SoldCard) bool { return !card.Ended }) {
		return core.Declined(r.C, coupon.OrderRules, "The order's gift cards were added or repriced after redemption. "+
			"First recalculate its codes with POST /v1/orders/{id}/changes")
	}
	return nil
}

// cancelReturnedCards cancels the returned gift cards and reports how much of them was spent.
func (r *ItemReturn) cancelReturnedCards(ctx context.Context, out *wire.Return) error {
	v := r.Offers.core.Catalog.View()
	var now []returnedUnits
	for _, it := range out.Items {
		if it.Line < int64(len(r.Sold.items)) && it.Quantity > 0 {
			if g := r.Offers.lineProduct(v, r.C.Caller.Project, &r.Sold.items[it.Line]); g.isCard() {
				now = append(now, returnedUnits{&r.Sold.Order.Items[it.Line], it.Quantity, int(it.Line), r.Sold})
			}
		}
	}
	if len(now) == 0 {
		return nil
	}
	o, err := r.Offers.FindOrder(ctx, r.C, ProjectOf(r.C, v), r.Offers.core.Secret.FormatID(coupon.PrefixOrder, r.Sold.parent.OrderID()))
	if err != nil {
		return err
	}
	n, err := r.Offers.newCardCancellation(o)
	if n == nil {
		return WireError(r.C, err)
	}
	if !out.Dry {
		if err := r.Offers.Above.EndCards(ctx, o); err != nil {
			return err
		}
	}
	var ended []int
	for _, back := range now {
		before := back
		before.units = back.of.Quantity - back.units - out.Items[slices.IndexFunc(out.Items, func(it wire.ReturnedItem) bool { return it.Line == int64(back.line) })].Left
		n.cancelReturned(&before)
		ended = append(ended, n.cancelReturned(&back)...)
	}
	spent, err := r.Offers.Above.SpentOfCards(o, n.cards, ended)
	if spent > 0 {
		out.SpentOfCards = wire.Some(spent)
	}
	return WireError(r.C, err)
}

// readSpent reads how much was spent from the gift cards that a change removes.
func (rep *replacement) readSpent(e *Offers, c *core.Call) error {
	was, err := e.CardsOf(rep.order)
	if len(was) == 0 || err != nil {
		return WireError(c, err)
	}
	now, err := (&shard.Record{Kind: shard.KindSale, Details: rep.sale.Details}).Cards()
	if err != nil {
		return core.AsWire(c, err)
	}
	for k := range was {
		if !was[k].Ended && now[k].Ended {
			rep.cancelledCards = append(rep.cancelledCards, k)
		}
	}
	rep.spent, err = e.Above.SpentOfCards(rep.order, was, rep.cancelledCards)
	return WireError(c, err)
}

// cancelCards cancels those cards after the commit. More may have been spent since readSpent.
func (rep *replacement) cancelCards(ctx context.Context, e *Offers, c *core.Call, out *wire.RedeemResponse) error {
	if len(rep.cancelledCards) == 0 {
		return nil
	}
	spent, err := e.cancelCards(ctx, rep.order, rep.cancelledCards)
	if spent > 0 {
		out.SpentOfCards = wire.Some(spent)
	}
	return errCardsPending(c, err)
}

// cancelCards cancels the cards that an order no longer pays for, and returns the amount spent from
// which.
func (svc *Offers) cancelCards(ctx context.Context, o *ShopOrder, which []int) (spent int64, err error) {
	if err := svc.Above.EndCards(ctx, o); err != nil {
		return 0, err
	}
	cards, err := o.Sale.Cards()
	if err != nil {
		return 0, err
	}
	return svc.Above.SpentOfCards(o, cards, which)
}

// cancelRemovedCards cancels the cards that a write removed, and warns about amounts already spent.
func (svc *Offers) cancelRemovedCards(ctx context.Context, c *core.Call, before, o *ShopOrder) (notice string, err error) {
	cards, err := o.Sale.Cards()
	if !slices.ContainsFunc(cards, func(card shard.SoldCard) bool { return card.Ended }) || core.CallerState(&c.Caller).DryRun {
		return "", WireError(c, err)
	}
	was, err := svc.CardsOf(before)
	if err != nil {
		return "", errCardsPending(c, err)
	}
	var ended []int
	for k := range min(len(was), len(cards)) {
		if cards[k].Ended && !was[k].Ended {
			ended = append(ended, k)
		}
	}
	spent, err := svc.cancelCards(ctx, o, ended)
	if spent > 0 {
		in := coupon.Currency(o.Sale.Currency)
		notice = in.Decimal(spent) + " " + in.String() + " was already spent from the canceled gift cards: do not refund that amount."
	}
	return notice, errCardsPending(c, err)
}

func errCardsPending(c *core.Call, err error) error {
	if err == nil {
		return nil
	}
	return core.Fail(c, wire.KeyOutcomeUnknown, "The change was applied, but its gift cards may not be canceled yet; retry with the same key: "+err.Error())
}
