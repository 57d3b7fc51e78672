package offers

import (
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// CardsOf lists the gift cards that an order has sold, as it is now: those have ended, too, that came back as goods do.
func (e *Offers) CardsOf(o *ShopOrder) ([]shard.SoldCard, error) {
	cards, err := o.Sale.Cards()
	if len(cards) == 0 || err != nil {
		return nil, err
	}
	returned, _, err := returnedLines(o)
	if len(returned) == 0 || err != nil {
		return cards, err
	}
	lines, err := storedItems(o.Sale)
	if err != nil {
		return nil, err
	}
	counted := make([]bool, len(cards))
	for i := range returned {
		e.endReturned(o.Sale.Project, &returned[i], lines, cards, counted)
	}
	return cards, nil
}

// endReturned ends a card for each unit that came back, unless a card of the kind has lost its line: the shop has written
// the order down without it. counted are the cards that stand for a unit already.
func (e *Offers) endReturned(project uint32, back *returnedUnits, lines []wire.OrderItem, cards []shard.SoldCard, counted []bool) {
	product := e.productOfLine(e.core.Catalog.View(), project, &wire.OrderItem{ProductID: back.of.ProductID, SKUID: back.of.SKUID, SourceID: back.of.SourceID})
	isOfKind := func(card *shard.SoldCard) bool {
		if card.Amount != costOf(back.of)/max(back.of.Quantity, 1) {
			return false
		}
		if card.Product == product || card.Line == shard.NoLine {
			return card.Product == product
		}
		it := toItem(&lines[card.Line]) // the product may have been deleted
		return it.IsSame(back.of)
	}
	units := back.units
	for _, first := range [...]func(line int64) bool{
		func(line int64) bool { return line == shard.NoLine },
		func(line int64) bool { return line == int64(back.line) },
		func(int64) bool { return true },
	} {
		for n := len(cards) - 1; n >= 0 && units > 0; n-- {
			if card := &cards[n]; !counted[n] && first(card.Line) && isOfKind(card) {
				card.Ended, counted[n], units = true, true, units-1
			}
		}
	}
}
