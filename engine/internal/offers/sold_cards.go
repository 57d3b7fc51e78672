package offers

import (
	"bytes"
	"fmt"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Which gift cards an order sells is decided when it is written, by the products of then and the rights of who writes it,
// and stands in its record (shard.SoldCard). The leader makes the cards agree with that list: package due.
//
//   - A card stays with a line of its product and its price. So a corrected address makes no other card.
//   - It has ended while the order is not paid, and for good when no line is left for it.
//   - What was paid before its product became a card sells none, whatever is said of the order later.

// timersMax bounds the orders of a project whose cards wait for their hour: half of what the catalog holds.
const timersMax = catalog.DocumentsMax / 2

// selling is the list of cards on its way from one record of an order to the next.
type selling struct {
	e        *Offers
	c        *core.Call
	p        *catalog.Project
	v        catalog.View
	now      *wire.Order
	sale     *shard.Sale
	before   []wire.OrderItem // the lines until now
	sold     []shard.SoldCard // as the record has them
	was      []shard.SoldCard
	cards    []shard.SoldCard
	free     []int64 // by line: the units that no card stands for yet
	redirect bool    // a card that there is goes elsewhere
	byCard   bool    // a gift card has paid on the order
}

// leaveReturned has the cards that came back end for good: an order that redeems anew forgets its returns.
func (s *selling) leaveReturned(was *ShopOrder) error {
	now, err := s.e.CardsOf(was)
	for n := range now {
		if now[n].Ended && !s.was[n].Ended {
			s.was[n].Line, s.was[n].Ended = shard.NoLine, true
		}
	}
	return err
}

func (s *selling) notePayment(red *shard.Record, _ int64, stands bool) error {
	s.byCard = s.byCard || stands && red.Money() > 0
	return nil
}

// sellCards lists the cards of an order as it is to be. It notes in the change for how much it sells some anew.
func (e *Offers) sellCards(c *core.Call, p *catalog.Project, ch *OrderChange, was *ShopOrder, before []wire.OrderItem, now *wire.Order, sale *shard.Sale) ([]shard.SoldCard, error) {
	s := &selling{e: e, c: c, p: p, v: e.core.Catalog.View(), now: now, sale: sale, before: before}
	var err error
	if s.was, err = was.Sale.Cards(); err != nil {
		return nil, core.AsWire(c, err)
	}
	if ch.Req.Past.Value || was.IsPast() || len(s.was) == 0 && !e.hasProducts(s.v, p.Ordinal) {
		return nil, nil
	}
	s.sold = slices.Clone(s.was)
	now.Items = slices.Clone(now.Items) // the request stays as it is
	for i := range now.Items {
		s.free = append(s.free, now.Items[i].Quantity.Or(1))
	}
	if ch.anew { // of what stays with the order the redemption is asked
		err = s.leaveReturned(was)
	} else {
		err = was.EachCode(s.notePayment)
	}
	if err != nil {
		return nil, core.AsWire(c, err)
	}
	if err := s.keep(); err != nil {
		return nil, err
	}
	if was.Sale != nil && was.Sale.Uses > 0 {
		s.leaveUnsold()
	}
	// What would be refused of the paid order is refused before the customer pays.
	if sale.Count > 0 || !sale.Over && ch.Req.HasItems() {
		if err := s.add(); err != nil {
			return nil, err
		}
	}
	ch.sells = 0
	for n := range s.cards {
		card := &s.cards[n]
		if card.Ended = sale.Count == 0 || card.Line == shard.NoLine; !card.Ended && (n >= len(s.was) || s.was[n].Ended) {
			ch.sells += card.Amount
		}
	}
	if ch.sells > 0 || s.redirect {
		err = maySell(c, p)
	}
	return s.cards, err
}

// keep finds the lines of the cards that there are: first of those whose buyer says the same as before, so that of two cards
// at one price the right one ends.
func (s *selling) keep() error {
	s.cards = slices.Clone(s.was)
	for n := range s.cards {
		s.cards[n].Line = shard.NoLine
	}
	var guessed []int
	for _, sameWish := range [...]bool{true, false} {
		for n := range s.cards {
			card, had := &s.cards[n], s.was[n].Line
			if card.Line != shard.NoLine || had == shard.NoLine {
				continue
			}
			i := s.lineOf(card, &s.before[had], sameWish)
			if i < 0 {
				continue
			}
			s.free[i]--
			card.Line = int64(i)
			if !sameWish {
				guessed = append(guessed, n)
			}
		}
	}
	if err := s.refuseGuess(guessed); err != nil {
		return err
	}
	for _, n := range guessed {
		if err := s.follow(&s.cards[n], &s.before[s.was[n].Line], int(s.cards[n].Line)); err != nil {
			return err
		}
	}
	return nil
}

// refuseGuess refuses a write after which one of several cards ends, where its lines do not say which. guessed are the cards
// that have a line with another wish now.
func (s *selling) refuseGuess(guessed []int) error {
	for _, n := range guessed {
		stays := &s.was[n]
		for k := range s.cards {
			ends := &s.was[k]
			if s.cards[k].Line == shard.NoLine && ends.Line != shard.NoLine && ends.Product == stays.Product && ends.Amount == stays.Amount &&
				!bytes.Equal(wishSaid(&s.before[ends.Line]), wishSaid(&s.before[stays.Line])) && !s.namesBlank(n) {
				return s.refuse(int(s.cards[n].Line), ".metadata."+wire.CardWishField, "has changed while another gift card at the same price was removed, so it is "+
					"unclear which card to cancel: remove the item in one request and edit the others in the next")
			}
		}
	}
	return nil
}

// namesBlank reports a card of plastic whose line says which one it is.
func (s *selling) namesBlank(n int) bool {
	return len(s.cards[n].Blank) > 0 && s.isSameBlank(&s.cards[n], &s.now.Items[s.cards[n].Line])
}

// lineOf finds a line with a unit left for a card that another one had; -1 for none.
func (s *selling) lineOf(card *shard.SoldCard, had *wire.OrderItem, sameWish bool) int {
	was, old := toItem(had), wishSaid(had)
	for i := range s.now.Items {
		line := &s.now.Items[i]
		it, said := toItem(line), wishSaid(line)
		if s.free[i] == 0 || !it.IsAtPriceOf(&was) || !it.IsSame(&was) && s.e.productOfLine(s.v, s.p.Ordinal, line) != card.Product {
			continue
		}
		if bytes.Equal(said, old) || !sameWish && (said == nil || s.isSameBlank(card, line)) {
			return i
		}
	}
	return -1
}

// productOfLine is the ordinal of the product; 0 where it is not known.
func (e *Offers) productOfLine(v catalog.View, project uint32, line *wire.OrderItem) uint32 {
	if g := e.goodsOfLine(v, project, line); g.Product != nil {
		return g.Product.Ordinal
	}
	return 0
}

// isSameBlank reports a line that names the plastic card that was sold, or none where none was.
func (s *selling) isSameBlank(card *shard.SoldCard, line *wire.OrderItem) bool {
	wish, _ := readWish(line) // follow refuses it
	if wish.Code == "" || len(card.Blank) == 0 {
		return wish.Code == "" && len(card.Blank) == 0
	}
	v := s.lookAt(wish.Code)
	return v.Found && card.Blank[0] == shard.CodePlace{Slot: v.Slot, Ordinal: v.Ordinal}
}

func (s *selling) lookAt(code string) *shard.CodeView {
	var l shard.Look
	r := s.e.ResolveText(s.p, code, nil)
	r.Look(&l)
	return &l.View
}

// follow has a card follow what its line says now. A line that is sent again without a wish keeps the one that it had.
func (s *selling) follow(card *shard.SoldCard, had *wire.OrderItem, i int) error {
	line := &s.now.Items[i]
	switch old, said := wishSaid(had), wishSaid(line); {
	case bytes.Equal(old, said):
		return nil
	case said == nil:
		line.Metadata = line.Metadata.Patch(wire.Raw(fmt.Appendf(nil, `{%q:%s}`, wire.CardWishField, old)))
		return nil
	}
	s.redirect = true
	_, err := s.deliver(card, i)
	return err
}

// leaveUnsold sets aside the units that were paid before, and made no card.
func (s *selling) leaveUnsold() {
	for had := range s.before {
		was := toItem(&s.before[had])
		unsold := was.Quantity
		for n := range s.sold {
			if s.sold[n].Line == int64(had) {
				unsold--
			}
		}
		product := s.e.productOfLine(s.v, s.p.Ordinal, &s.before[had])
		for i := 0; i < len(s.free) && unsold > 0 && product != 0; i++ {
			if s.e.productOfLine(s.v, s.p.Ordinal, &s.now.Items[i]) == product {
				some := min(unsold, s.free[i])
				unsold, s.free[i] = unsold-some, s.free[i]-some
			}
		}
	}
}

// add checks the units that are left, and lists a card for each if the order is paid.
func (s *selling) add() error {
	kept := len(s.cards)
	for i, units := range s.free {
		g := s.e.goodsOfLine(s.v, s.p.Ordinal, &s.now.Items[i])
		if units == 0 || !g.isCard() {
			continue
		}
		if units > int64(coupon.SoldCardsMax-len(s.cards)) {
			return s.refuse(i, ".quantity", fmt.Sprintf("exceeds the limit of %d gift cards per order: split the order", coupon.SoldCardsMax))
		}
		card, err := s.newCard(i, &g)
		if err != nil {
			return err
		}
		for range units {
			s.cards = append(s.cards, card)
		}
	}
	if s.sale.Count == 0 {
		s.cards = s.cards[:kept]
	}
	return nil
}

func (s *selling) refuse(line int, field, why string) error {
	return core.Field(s.c, wire.KeyInvalidOrder, fmt.Sprintf("items[%d]%s", line, field), why)
}

func (s *selling) refuseWish(line int, bad *wishError) error {
	field := ".metadata." + wire.CardWishField
	if bad.field != "" {
		field += "." + bad.field
	}
	return s.refuse(line, field, bad.why)
}

// newCard is what each unit of a line sells.
func (s *selling) newCard(i int, g *goods) (card shard.SoldCard, err error) {
	it, terms, now := toItem(&s.now.Items[i]), g.of.GiftCard, s.e.core.Clock.UnixMilli()
	m, ok := s.v.CampaignByRef(s.p.Ordinal, terms.Campaign)
	if !ok {
		return card, s.refuse(i, "", "is a gift card of a campaign that was deleted")
	}
	cost, currency := costOf(&it), CurrencyOfCards(s.p, m)
	card = shard.SoldCard{Product: g.Product.Ordinal, Campaign: m.Ordinal, Line: int64(i), Amount: cost / it.Quantity}
	switch {
	case s.byCard:
		return card, s.refuse(i, "", "is a gift card, but the order was paid with another gift card. "+noCardForCards)
	case m.End != 0 && m.End <= now:
		return card, s.refuse(i, "", "is a gift card of a campaign that ended at "+coupon.FormatInstant(m.End))
	case currency != coupon.Currency(s.sale.Currency).String():
		return card, s.refuse(i, "", "is a gift card in "+currency+", but the order is in "+coupon.Currency(s.sale.Currency).String())
	case cost%it.Quantity != 0:
		return card, s.refuse(i, ".amount", fmt.Sprintf("cannot be divided into %d gift cards of equal value", it.Quantity))
	case card.Amount < terms.MinAmount || card.Amount > terms.MaxAmount:
		return card, s.refuse(i, ".price", fmt.Sprintf("is %s, but this gift card is sold for %s to %s",
			wire.Money(card.Amount, currency), wire.Money(terms.MinAmount, currency), wire.Money(terms.MaxAmount, currency)))
	}
	wish, err := s.deliver(&card, i)
	if err != nil {
		return card, err
	}
	if m.PublishedFor != "" {
		span, err := promo.ReadSpan("activity_duration_after_publishing", m.PublishedFor)
		if err != nil {
			return card, core.AsWire(s.c, err)
		}
		card.Until = span.After(time.UnixMilli(max(now, card.At)).In(s.e.ZoneOf(s.p, m)), 1).UnixMilli()
	}
	if wish.Code != "" {
		err = s.takeBlank(&card, i, wish.Code)
	}
	return card, err
}

// deliver reads from a line how and when its card is delivered.
func (s *selling) deliver(card *shard.SoldCard, i int) (wire.CardWish, error) {
	now := s.e.core.Clock.UnixMilli()
	wish, bad := readWish(&s.now.Items[i])
	if bad == nil {
		bad = s.e.checkWish(&wish)
	}
	if bad == nil {
		card.At, bad = deliveryTime(wish.DeliverAt, s.e.ZoneOf(s.p, new(catalog.Campaign)), now)
	}
	card.Channel = wish.Channel
	switch {
	case bad != nil:
		return wish, s.refuseWish(i, bad)
	case wish.Email+wish.To+wish.From+wish.Message != "" && s.sale.Customer == (coupon.ID{}) && !core.Proof(&s.c.Caller).Tries:
		return wish, core.Field(s.c, wire.KeyInvalidOrder, "customer", "is required when a gift card has a recipient or message, so that they can be erased with the buyer")
	case card.At > now && s.v.CountDocuments(s.p.Ordinal, catalog.DocumentTimer) >= timersMax:
		return wish, core.Fail(s.c, wire.KeyCapacity, fmt.Sprintf("Gift card deliveries are already scheduled for %d orders: this one can only be delivered immediately", timersMax))
	}
	return wish, nil
}

// takeBlank has a card of plastic get the amount.
func (s *selling) takeBlank(card *shard.SoldCard, i int, code string) error {
	v := s.lookAt(code)
	card.Blank = []shard.CodePlace{{Slot: v.Slot, Ordinal: v.Ordinal}}
	why := s.e.NoBlank(v, card.Campaign)
	taken := func(other shard.SoldCard) bool {
		return other.Line != shard.NoLine && slices.Equal(other.Blank, card.Blank)
	}
	if why == "" && (s.now.Items[i].Quantity.Or(1) != 1 || slices.ContainsFunc(s.cards, taken)) {
		why = "is a single card and can be sold only once: use a separate item for each card"
	}
	if why != "" {
		return s.refuseWish(i, &wishError{"code", why})
	}
	return nil
}

// NoBlank says why a code is no blank card of a campaign; "" if it is one.
func (e *Offers) NoBlank(v *shard.CodeView, campaign uint32) string {
	switch {
	case !v.Found || e.Gone(v) || v.Campaign != campaign:
		return "is not a card from the product's campaign"
	case v.Issued != 0 || v.Balance != 0:
		return "is a card that was already sold"
	case v.Disabled:
		return "is a disabled card"
	case v.Until <= e.core.Clock.UnixMilli():
		return "is a card that has expired"
	}
	return ""
}
