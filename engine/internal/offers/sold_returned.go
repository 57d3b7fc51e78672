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

// ending applies returns to an order's list of sold cards.
type ending struct {
	e       *Offers
	project uint32
	lines   []wire.OrderItem
	cards   []shard.SoldCard
	counted []bool // cards matched to a returned unit
}

// beginEnding returns nil for an order without cards.
func (e *Offers) beginEnding(o *ShopOrder) (*ending, error) {
	cards, err := o.Sale.Cards()
	if len(cards) == 0 || err != nil {
		return nil, err
	}
	lines, err := storedItems(o.Sale)
	if err != nil {
		return nil, err
	}
	return &ending{e, o.Sale.Project, lines, cards, make([]bool, len(cards))}, nil
}

// CardsOf returns an order's sold gift cards with returns applied.
func (e *Offers) CardsOf(o *ShopOrder) ([]shard.SoldCard, error) {
	n, err := e.afterReturns(o)
	if n == nil {
		return nil, err
	}
	return n.cards, nil
}

// afterReturns returns nil for an order without cards.
func (e *Offers) afterReturns(o *ShopOrder) (*ending, error) {
	n, err := e.beginEnding(o)
	if n == nil {
		return nil, err
	}
	returned, _, err := returnedLines(o)
	if err != nil {
		return nil, err
	}
	for i := range returned {
		n.endReturned(&returned[i])
	}
	return n, nil
}

// appendCameBack lists the returned cards in the next order record, since daily totals have already
// reversed them. Any version that sells cards supports the field.
func (e *Offers) appendCameBack(details []byte, was *ShopOrder) ([]byte, error) {
	n, err := e.afterReturns(was)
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

// cardsBack totals the gift cards that returning units would cancel.
func (r *GoodsReturn) cardsBack(units []int64) (back shard.CardsBack, err error) {
	if r.order == nil {
		return back, nil
	}
	n, err := r.E.afterReturns(r.order)
	if n == nil {
		return back, err
	}
	was := slices.Clone(n.cards)
	for i := range min(len(units), len(r.Sold.items)) {
		if units[i] == 0 {
			continue
		}
		for _, k := range n.endReturned(&returnedUnits{&r.Sold.Order.Items[i], units[i], i, r.Sold}) {
			if !was[k].Ended {
				back.Count, back.Amount, back.Currency = back.Count+1, back.Amount+was[k].Amount, uint32(r.order.Sale.Currency)
			}
		}
	}
	return back, nil
}

// endReturned cancels a card per returned unit and returns their indexes. If the shop has already
// removed the unit from the order, its cancelled card is matched.
func (n *ending) endReturned(back *returnedUnits) (ended []int) {
	isOfKind, wish := n.kindOf(back), wishSaid(&back.sold.items[back.line])
	hasWish := func(card *shard.SoldCard) bool {
		return wish != nil && card.Line != shard.NoLine && bytes.Equal(wishSaid(&n.lines[card.Line]), wish)
	}
	byWish := slices.ContainsFunc(n.cards, func(card shard.SoldCard) bool { return isOfKind(&card) && hasWish(&card) })
	var left int64 // matching units removed since the redemption
	for i := range back.sold.Order.Items {
		if it := &back.sold.Order.Items[i]; it.IsSame(back.of) && it.IsAtPriceOf(back.of) && (!byWish || bytes.Equal(wishSaid(&back.sold.items[i]), wish)) {
			left += it.Quantity
		}
	}
	for k := range n.cards {
		if card := &n.cards[k]; isOfKind(card) && (hasWish(card) || !byWish && (card.Line != shard.NoLine || n.counted[k])) {
			left--
		}
	}
	for _, first := range [...]func(card *shard.SoldCard) bool{
		func(card *shard.SoldCard) bool { return card.Line == shard.NoLine && int64(len(ended)) < left },
		hasWish,
		func(card *shard.SoldCard) bool { return card.Line == int64(back.line) },
		func(card *shard.SoldCard) bool { return card.Line != shard.NoLine },
	} {
		for k := len(n.cards) - 1; k >= 0 && int64(len(ended)) < back.units; k-- {
			if card := &n.cards[k]; !n.counted[k] && first(card) && isOfKind(card) {
				card.Ended, n.counted[k], ended = true, true, append(ended, k)
			}
		}
	}
	return ended
}

// kindOf matches cards by the product and price of returned units.
func (n *ending) kindOf(back *returnedUnits) func(card *shard.SoldCard) bool {
	product := n.e.productOfLine(n.e.core.Catalog.View(), n.project, &wire.OrderItem{ProductID: back.of.ProductID, SKUID: back.of.SKUID, SourceID: back.of.SourceID})
	return func(card *shard.SoldCard) bool {
		if card.Amount != costOf(back.of)/max(back.of.Quantity, 1) {
			return false
		}
		if card.Product == product || card.Line == shard.NoLine {
			return card.Product == product
		}
		it := toItem(&n.lines[card.Line]) // the product may have been deleted
		return it.IsSame(back.of)
	}
}

// knowsCards rejects a return that would refund a gift card without cancelling it, because the card
// was not on the order at redemption.
func (r *GoodsReturn) knowsCards(units []int64) error {
	if r.order == nil {
		return nil
	}
	n, err := r.E.beginEnding(r.order)
	if n == nil {
		return OrNil(r.C, err)
	}
	v, refundsCards := r.E.core.Catalog.View(), r.Req.Rest
	for i := range r.Sold.items {
		if g := r.E.goodsOfLine(v, n.project, &r.Sold.items[i]); g.isCard() {
			refundsCards = refundsCards || units[i] > 0
			n.endReturned(&returnedUnits{&r.Sold.Order.Items[i], r.Sold.Order.Items[i].Quantity, i, r.Sold})
		}
	}
	if refundsCards && slices.ContainsFunc(n.cards, func(card shard.SoldCard) bool { return !card.Ended }) {
		return core.Refused(r.C, coupon.OrderRules, "The order's gift cards were added or repriced after redemption. "+
			"First recalculate its codes with POST /v1/orders/{id}/changes")
	}
	return nil
}

// tellSpent cancels the returned gift cards and reports how much of them was spent.
func (r *GoodsReturn) tellSpent(ctx context.Context, out *wire.Return) error {
	v := r.E.core.Catalog.View()
	var now []returnedUnits
	for _, it := range out.Items {
		if it.Line < int64(len(r.Sold.items)) && it.Quantity > 0 {
			if g := r.E.goodsOfLine(v, r.C.Caller.Project, &r.Sold.items[it.Line]); g.isCard() {
				now = append(now, returnedUnits{&r.Sold.Order.Items[it.Line], it.Quantity, int(it.Line), r.Sold})
			}
		}
	}
	if len(now) == 0 {
		return nil
	}
	o, err := r.E.FindOrder(ctx, r.C, ProjectOf(r.C, v), r.E.core.Secret.FormatID(coupon.PrefixOrder, r.Sold.parent.OrderID()))
	if err != nil {
		return err
	}
	n, err := r.E.beginEnding(o)
	if n == nil {
		return OrNil(r.C, err)
	}
	if !out.Dry {
		if err := r.E.Above.EndCards(ctx, o); err != nil {
			return err
		}
	}
	var ended []int
	for _, back := range now {
		before := back
		before.units = back.of.Quantity - back.units - out.Items[slices.IndexFunc(out.Items, func(it wire.ReturnedItem) bool { return it.Line == int64(back.line) })].Left
		n.endReturned(&before)
		ended = append(ended, n.endReturned(&back)...)
	}
	spent, err := r.E.Above.SpentOfCards(o, n.cards, ended)
	if spent > 0 {
		out.SpentOfCards = wire.Some(spent)
	}
	return OrNil(r.C, err)
}

// readSpent reads how much was spent from the gift cards that a change removes.
func (x *replacement) readSpent(e *Offers, c *core.Call) error {
	was, err := e.CardsOf(x.order)
	if len(was) == 0 || err != nil {
		return OrNil(c, err)
	}
	now, err := (&shard.Record{Kind: shard.KindSale, Details: x.sale.Details}).Cards()
	if err != nil {
		return core.AsWire(c, err)
	}
	for k := range was {
		if !was[k].Ended && now[k].Ended {
			x.ends = append(x.ends, k)
		}
	}
	x.spent, err = e.Above.SpentOfCards(x.order, was, x.ends)
	return OrNil(c, err)
}

// endCards cancels those cards after the commit. More may have been spent since readSpent.
func (x *replacement) endCards(ctx context.Context, e *Offers, c *core.Call, out *wire.RedeemResponse) error {
	if len(x.ends) == 0 {
		return nil
	}
	spent, err := e.endCards(ctx, x.order, x.ends)
	if spent > 0 {
		out.SpentOfCards = wire.Some(spent)
	}
	return cardsUnknown(c, err)
}

// endCards cancels the cards that an order no longer pays for, and returns the amount spent from
// which.
func (e *Offers) endCards(ctx context.Context, o *ShopOrder, which []int) (spent int64, err error) {
	if err := e.Above.EndCards(ctx, o); err != nil {
		return 0, err
	}
	cards, err := o.Sale.Cards()
	if err != nil {
		return 0, err
	}
	return e.Above.SpentOfCards(o, cards, which)
}

// endWritten cancels the cards that a write removed, and warns about amounts already spent.
func (e *Offers) endWritten(ctx context.Context, c *core.Call, before, o *ShopOrder) (notice string, err error) {
	cards, err := o.Sale.Cards()
	if !slices.ContainsFunc(cards, func(card shard.SoldCard) bool { return card.Ended }) || core.Proof(&c.Caller).Tries {
		return "", OrNil(c, err)
	}
	was, err := e.CardsOf(before)
	if err != nil {
		return "", cardsUnknown(c, err)
	}
	var ended []int
	for k := range min(len(was), len(cards)) {
		if cards[k].Ended && !was[k].Ended {
			ended = append(ended, k)
		}
	}
	spent, err := e.endCards(ctx, o, ended)
	if spent > 0 {
		in := coupon.Currency(o.Sale.Currency)
		notice = in.Decimal(spent) + " " + in.String() + " was already spent from the canceled gift cards: do not refund that amount."
	}
	return notice, cardsUnknown(c, err)
}

func cardsUnknown(c *core.Call, err error) error {
	if err == nil {
		return nil
	}
	return core.Fail(c, wire.KeyOutcomeUnknown, "The change was applied, but its gift cards may not be canceled yet; retry with the same key: "+err.Error())
}
