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

// The gift cards that an order sells are determined when it is written, from the current products
// and the caller's permissions, and stored in its record (shard.SoldCard). The leader then issues
// or cancels cards to match.
//
//   - A card stays with a line of its product and price, so correcting an address issues no new
//     card.
//   - It is inactive while the order is unpaid, and cancelled permanently once it has no line.
//   - Units paid before their product became a gift card never issue one.

// timersMax bounds a project's orders with scheduled card deliveries.
const timersMax = catalog.DocumentsMax / 2

// selling derives an order's next list of sold cards from the previous one.
type selling struct {
	e        *Offers
	c        *core.Call
	p        *catalog.Project
	v        catalog.View
	now      *wire.Order
	sale     *shard.Sale
	before   []wire.OrderItem // previous lines
	sold     []shard.SoldCard // as stored
	was      []shard.SoldCard
	cards    []shard.SoldCard
	free     []int64 // per line: units without a card
	redirect bool    // an existing card's delivery changes
	byCard   bool    // the order was paid with a gift card
}

// leaveReturned cancels returned cards permanently, since an order change resets the order's
// returns.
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

// sellCards returns the order's cards after a write, and sets ch.sells.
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
	now.Items = slices.Clone(now.Items) // do not modify the request
	for i := range now.Items {
		s.free = append(s.free, now.Items[i].Quantity.Or(1))
	}
	if ch.anew { // the evaluation checks retained card payments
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
	// Validate unpaid orders too, so that they fail before the customer pays.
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

// keep matches existing cards to lines. Unchanged delivery options match first, so that the right
// one of two equal cards is cancelled.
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

// refuseGuess rejects a write if it is unclear which card it cancels. guessed are the cards whose
// delivery options changed.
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

// namesBlank reports whether a physical card's line identifies it.
func (s *selling) namesBlank(n int) bool {
	return len(s.cards[n].Blank) > 0 && s.isSameBlank(&s.cards[n], &s.now.Items[s.cards[n].Line])
}

// lineOf returns a line with a free unit for a card from the line had, or -1.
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

// productOfLine returns 0 for an unknown product.
func (e *Offers) productOfLine(v catalog.View, project uint32, line *wire.OrderItem) uint32 {
	if g := e.goodsOfLine(v, project, line); g.Product != nil {
		return g.Product.Ordinal
	}
	return 0
}

// isSameBlank reports whether card and line have the same physical card, or both have none.
func (s *selling) isSameBlank(card *shard.SoldCard, line *wire.OrderItem) bool {
	wish, _ := readWish(line) // validated later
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

// follow applies a line's delivery options to its card. A line without any retains the previous
// ones.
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

// leaveUnsold excludes units that were paid earlier without issuing a card.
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

// add validates the remaining units and, if the order is paid, adds a card for each.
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

// newCard returns the card that each unit of a line sells.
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

// deliver sets a card's delivery channel and time from its line.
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

// takeBlank assigns a blank physical card to the sale.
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

// NoBlank explains why a code is not a blank card of the campaign, or returns "".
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
