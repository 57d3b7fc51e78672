package orderstate

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/engine/internal/pricing/productindex"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// The gift cards that an order sells are determined when it is written, from the current products
// and the caller's permissions, and stored in its record (journal.SoldCard). The leader then issues
// or cancels cards to match.
//
//   - A card stays with a line of its product and price, so correcting an address issues no new
//     card.
//   - It is inactive while the order is unpaid or undone, and cancelled permanently once it has no line.
//   - Units paid before their product became a gift card never issue one.

// timersMax bounds a project's orders with scheduled card deliveries.
const timersMax = catalog.DocumentsMax / 2

// cardSale derives an order's next list of sold cards from the previous one.
type cardSale struct {
	e        *Service
	c        *core.Call
	p        *catalog.Project
	v        catalog.View
	now      *wire.Order
	sale     *shard.Sale
	before   []wire.OrderItem   // previous lines
	sold     []journal.SoldCard // as stored
	was      []journal.SoldCard
	cards    []journal.SoldCard
	free     []int64 // per line: units without a card
	redirect bool    // an existing card's delivery changes
	byCard   bool    // the order was paid with a gift card

	hasBuyer bool
	isQuoted bool // see OrderWrite.IsQuoted

	lookupErr error // the first; it invalidates the result of matching cards to lines
}

// cancelReturned cancels returned cards permanently, since an order change resets the order's
// returns.
func (s *cardSale) cancelReturned(was *ShopOrder) error {
	now, err := s.e.AfterReturns(was)
	for n := range s.was {
		if err == nil && now.counted[n] {
			s.was[n].Line, s.was[n].Ended = journal.NoLine, true
		}
	}
	return err
}

func (s *cardSale) addPayment(red *journal.Record, _ int64, active bool) error {
	s.byCard = s.byCard || active && red.Money() > 0
	return nil
}

// match assigns the existing cards to the new lines, and adds cards for the other units.
func (s *cardSale) match(ch *OrderWrite, was *ShopOrder) error {
	err := s.matchExisting()
	if err == nil {
		err = s.addConfirmed(ch, was)
	}

	if s.lookupErr != nil {
		return core.AsWire(s.c, s.lookupErr)
	}

	return err
}

// sellCards returns the order's cards after a write, and sets ch.sells.
func (svc *Service) sellCards(c *core.Call, p *catalog.Project, ch *OrderWrite, was *ShopOrder, before []wire.OrderItem, now *wire.Order, sale *shard.Sale) ([]journal.SoldCard, error) {
	s := &cardSale{e: svc, c: c, p: p, v: svc.core.Catalog.View(), now: now, sale: sale, before: before, isQuoted: ch.IsQuoted}
	s.hasBuyer = sale.Customer != (coupon.ID{}) || ch.assumesBuyer || core.CallerState(&c.Caller).DryRun

	var err error
	if s.was, err = was.Sale.Cards(); err != nil {
		return nil, core.AsWire(c, err)
	}
	if ch.Req.Past.Value || was.IsPast() || len(s.was) == 0 && !svc.domain.HasProducts(s.v, p.Ordinal) {
		return nil, nil
	}
	s.sold = slices.Clone(s.was)
	if len(s.was) > 0 {
		now.Items = slices.Clone(now.Items) // updateDelivery modifies them
	}
	s.free = make([]int64, len(now.Items))
	for i := range now.Items {
		s.free[i] = now.Items[i].Quantity.Or(1)
	}
	if ch.RedeemsAgain { // the evaluation checks retained card payments
		err = s.cancelReturned(was)
	} else {
		err = was.EachCode(s.addPayment)
	}
	if err != nil {
		return nil, core.AsWire(c, err)
	}
	isUndone, err := s.applyRollbacks(ch, was)
	if err != nil {
		return nil, core.AsWire(c, err)
	}
	if err := s.match(ch, was); err != nil {
		return nil, err
	}
	isPaid := sale.Count > 0 && !isUndone
	ch.sells = 0
	for n := range s.cards {
		card := &s.cards[n]
		if card.Ended = !isPaid || card.Line == journal.NoLine; !card.Ended && (n >= len(s.was) || s.was[n].Ended) {
			ch.sells += card.Amount
		}
	}
	if ch.sells > 0 || s.redirect {
		err = maySell(c, p)
	}
	return s.cards, err
}

// matchExisting matches existing cards to lines. Unchanged delivery options match first, so that the right
// one of two equal cards is cancelled.
func (s *cardSale) matchExisting() error {
	s.cards = slices.Clone(s.was)
	for n := range s.cards {
		s.cards[n].Line = journal.NoLine
	}
	var guessed []int
	for _, sameDelivery := range [...]bool{true, false} {
		for n := range s.cards {
			card, had := &s.cards[n], s.was[n].Line
			if card.Line != journal.NoLine || had == journal.NoLine {
				continue
			}
			i := s.lineOf(card, &s.before[had], sameDelivery)
			if i < 0 {
				continue
			}
			s.free[i]--
			card.Line = int64(i)
			if !sameDelivery {
				guessed = append(guessed, n)
			}
		}
	}
	if err := s.rejectAmbiguous(guessed); err != nil {
		return err
	}
	for _, n := range guessed {
		if err := s.updateDelivery(&s.cards[n], &s.before[s.was[n].Line], int(s.cards[n].Line)); err != nil {
			return err
		}
	}
	return nil
}

// rejectAmbiguous rejects a write if it is unclear which card it cancels. guessed are the cards whose
// delivery options changed.
func (s *cardSale) rejectAmbiguous(guessed []int) error {
	for _, n := range guessed {
		stays := &s.was[n]
		for k := range s.cards {
			ends := &s.was[k]
			if s.cards[k].Line == journal.NoLine && ends.Line != journal.NoLine && ends.Product == stays.Product && ends.Amount == stays.Amount &&
				!bytes.Equal(rawDelivery(&s.before[ends.Line]), rawDelivery(&s.before[stays.Line])) && !s.namesBlank(n) {
				return s.reject(int(s.cards[n].Line), ".metadata."+wire.CardWishField, "has changed while another gift card at the same price was removed, so it is "+
					"unclear which card to cancel: remove the item in one request and edit the others in the next")
			}
		}
	}
	return nil
}

// namesBlank reports whether a physical card's line identifies it.
func (s *cardSale) namesBlank(n int) bool {
	return len(s.cards[n].Blank) > 0 && s.isSameBlank(&s.cards[n], &s.now.Items[s.cards[n].Line])
}

// lineOf returns a line with a free unit for a card from the line had, or -1.
func (s *cardSale) lineOf(card *journal.SoldCard, had *wire.OrderItem, sameDelivery bool) int {
	was, old := orderlines.ToItem(had), rawDelivery(had)
	for i := range s.now.Items {
		line := &s.now.Items[i]
		it, requested := orderlines.ToItem(line), rawDelivery(line)
		if s.free[i] == 0 || !it.IsAtPriceOf(&was) || !it.IsSame(&was) && s.e.productOrdinal(s.v, s.p.Ordinal, line) != card.Product {
			continue
		}
		if bytes.Equal(requested, old) || !sameDelivery && (requested == nil || s.isSameBlank(card, line)) {
			return i
		}
	}
	return -1
}

// productOrdinal returns 0 for an unknown product.
func (svc *Service) productOrdinal(v catalog.View, project uint32, line *wire.OrderItem) uint32 {
	if g := svc.domain.LineProduct(v, project, line); g.Product != nil {
		return g.Product.Ordinal
	}
	return 0
}

// isSameBlank reports whether card and line have the same physical card, or both have none.
func (s *cardSale) isSameBlank(card *journal.SoldCard, line *wire.OrderItem) bool {
	delivery, _ := parseDelivery(line) // validated later
	if delivery.Code == "" || len(card.Blank) == 0 {
		return delivery.Code == "" && len(card.Blank) == 0
	}
	v := s.lookup(delivery.Code)
	return v.Found && card.Blank[0] == journal.CodePlace{Slot: v.Slot, Ordinal: v.Ordinal}
}

func (s *cardSale) lookup(code string) *tables.CodeView {
	var l shard.Look
	r := s.e.domain.ResolveText(s.p, code, nil)
	s.lookupErr = cmp.Or(s.lookupErr, r.Lookup(&l))
	return &l.View
}

// updateDelivery applies a line's delivery options to its card. A line without any retains the previous
// ones.
func (s *cardSale) updateDelivery(card *journal.SoldCard, had *wire.OrderItem, i int) error {
	line := &s.now.Items[i]
	switch old, requested := rawDelivery(had), rawDelivery(line); {
	case bytes.Equal(old, requested):
		return nil
	case requested == nil:
		line.Metadata = line.Metadata.Patch(wire.Raw(fmt.Appendf(nil, `{%q:%s}`, wire.CardWishField, old)))
		return nil
	}
	s.redirect = true
	_, err := s.setDelivery(card, i)
	return err
}

// excludeUnsold excludes units that were paid earlier without issuing a card.
func (s *cardSale) excludeUnsold() {
	for had := range s.before {
		was := orderlines.ToItem(&s.before[had])
		unsold := was.Quantity
		for n := range s.sold {
			if s.sold[n].Line == int64(had) {
				unsold--
			}
		}
		product := s.e.productOrdinal(s.v, s.p.Ordinal, &s.before[had])
		for i := 0; i < len(s.free) && unsold > 0 && product != 0; i++ {
			if s.e.productOrdinal(s.v, s.p.Ordinal, &s.now.Items[i]) == product {
				some := min(unsold, s.free[i])
				unsold, s.free[i] = unsold-some, s.free[i]-some
			}
		}
	}
}

// add validates the remaining units and, if the order is paid, adds a card for each.
func (s *cardSale) add() error {
	products := s.e.domain.ProductIndexes.At(s.v, s.p.Ordinal)
	products.Prefetch(s.now.Items)

	stored := len(s.cards)
	for i, units := range s.free {
		g := products.FindLine(&s.now.Items[i])
		if units == 0 || !g.IsCard() {
			continue
		}
		if units > int64(coupon.SoldCardsMax-len(s.cards)) {
			return s.reject(i, ".quantity", fmt.Sprintf("exceeds the limit of %d gift cards per order: split the order", coupon.SoldCardsMax))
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
		s.cards = s.cards[:stored]
	}
	return nil
}

func (s *cardSale) reject(line int, field, reason string) error {
	return core.Field(s.c, wire.KeyInvalidOrder, fmt.Sprintf("items[%d]%s", line, field), reason)
}

func (s *cardSale) rejectDelivery(line int, bad *deliveryError) error {
	field := ".metadata." + wire.CardWishField
	if bad.field != "" {
		field += "." + bad.field
	}
	return s.reject(line, field, bad.reason)
}

// soldCardYearsMin is the least validity of a card from a campaign that has an end, but no validity period.
// US federal law requires as much.
const soldCardYearsMin = 5

// newCard returns the card that each unit of a line sells.
func (s *cardSale) newCard(i int, g *productindex.Item) (card journal.SoldCard, err error) {
	it, terms, now := orderlines.ToItem(&s.now.Items[i]), g.Content.GiftCard, s.e.core.Clock.UnixMilli()
	m, ok := s.v.CampaignByRef(s.p.Ordinal, terms.Campaign)
	if !ok {
		return card, s.reject(i, "", "is a gift card of a campaign that was deleted")
	}
	cost, currency := ledger.CostOf(&it), CurrencyOfCards(s.p, m)
	card = journal.SoldCard{Product: g.Product.Ordinal, Campaign: m.Ordinal, Line: int64(i), Amount: cost / it.Quantity}
	switch {
	case s.byCard:
		return card, s.reject(i, "", "is a gift card, but the order was paid with another gift card. "+NoCardForCards)
	case currency != money.Currency(s.sale.Currency).String():
		return card, s.reject(i, "", "is a gift card in "+currency+", but the order is in "+money.Currency(s.sale.Currency).String())
	case it.Measure != 0 || it.IsNegative():
		return card, s.reject(i, "", "is a gift card, which needs a whole quantity and a positive price")
	case cost%it.Quantity != 0:
		return card, s.reject(i, ".amount", fmt.Sprintf("cannot be divided into %d gift cards of equal value", it.Quantity))
	}

	if err := s.checkOnSale(i, card.Amount, terms, m); err != nil {
		return card, err
	}

	delivery, err := s.setDelivery(&card, i)
	if err != nil {
		return card, err
	}
	if m.PublishedFor != "" {
		span, err := discount.ReadSpan("activity_duration_after_publishing", m.PublishedFor)
		if err != nil {
			return card, core.AsWire(s.c, err)
		}
		card.Until = span.After(time.UnixMilli(max(now, card.At)).In(s.e.domain.ZoneOf(s.p, m)), 1).UnixMilli()
	} else if m.End != 0 { // the end of the sale must not expire the card
		card.Until = max(m.End, time.UnixMilli(max(now, card.At)).UTC().AddDate(soldCardYearsMin, 0, 0).UnixMilli())
	}
	if delivery.Code != "" {
		err = s.assignBlank(&card, i, delivery.Code)
	}
	return card, err
}

// checkOnSale rejects the card of a line whose campaign has ended, or that is not sold for an amount.
func (s *cardSale) checkOnSale(line int, amount int64, terms *wire.ProductGiftCard, m *catalog.Campaign) error {
	currency := CurrencyOfCards(s.p, m)

	switch {
	case s.isQuoted:
		return nil
	case m.End != 0 && m.End <= s.e.core.Clock.UnixMilli():
		return s.reject(line, "", "is a gift card of a campaign that ended at "+coupon.FormatInstant(m.End))
	case amount < terms.MinAmount || amount > terms.MaxAmount:
		return s.reject(line, ".price", fmt.Sprintf("is %s, but this gift card is sold for %s to %s",
			wire.Money(amount, currency), wire.Money(terms.MinAmount, currency), wire.Money(terms.MaxAmount, currency)))
	}

	return nil
}

// setDelivery sets a card's delivery channel and time from its line.
func (s *cardSale) setDelivery(card *journal.SoldCard, i int) (wire.CardWish, error) {
	now := s.e.core.Clock.UnixMilli()
	delivery, bad := parseDelivery(&s.now.Items[i])
	if bad == nil {
		bad = s.e.checkDelivery(&delivery)
	}
	if bad == nil {
		card.At, bad = deliveryTime(delivery.DeliverAt, s.e.domain.ZoneOf(s.p, new(catalog.Campaign)), now)
	}
	card.Channel = delivery.Channel
	switch {
	case bad != nil:
		return delivery, s.rejectDelivery(i, bad)
	case delivery.Email+delivery.To+delivery.From+delivery.Message != "" && !s.hasBuyer:
		return delivery, core.Field(s.c, wire.KeyInvalidOrder, "customer", "is required when a gift card has a recipient or message, so that they can be erased with the buyer")
	case card.At > now && s.v.CountDocuments(s.p.Ordinal, catalog.DocumentTimer) >= timersMax:
		return delivery, core.Fail(s.c, wire.KeyCapacity, fmt.Sprintf("Gift card deliveries are already scheduled for %d orders: this one can only be delivered immediately", timersMax))
	}
	return delivery, nil
}

// assignBlank assigns a blank physical card to the sale.
func (s *cardSale) assignBlank(card *journal.SoldCard, i int, code string) error {
	v := s.lookup(code)
	card.Blank = []journal.CodePlace{{Slot: v.Slot, Ordinal: v.Ordinal}}
	reason := s.e.NotBlankReason(v, card.Campaign)
	taken := func(other journal.SoldCard) bool {
		return other.Line != journal.NoLine && slices.Equal(other.Blank, card.Blank)
	}
	if reason == "" && (s.now.Items[i].Quantity.Or(1) != 1 || slices.ContainsFunc(s.cards, taken)) {
		reason = "is a single card and can be sold only once: use a separate item for each card"
	}
	if reason != "" {
		return s.rejectDelivery(i, &deliveryError{"code", reason})
	}
	return nil
}

// NotBlankReason explains why a code is not a blank card of the campaign, or returns "".
func (svc *Service) NotBlankReason(v *tables.CodeView, campaign uint32) string {
	switch {
	case !v.Found || svc.domain.IsDeleted(v) || v.Campaign != campaign:
		return "is not a card from the product's campaign"
	case v.Issued != 0 || v.Balance != 0:
		return "is a card that was already sold"
	case v.Disabled:
		return "is a disabled card"
	case v.Until <= svc.core.Clock.UnixMilli():
		return "is a card that has expired"
	}
	return ""
}

// CurrencyOfCards returns the currency of a campaign's gift cards.
func CurrencyOfCards(p *catalog.Project, m *catalog.Campaign) string {
	return cmp.Or(m.Voucher.Currency, p.Currency)
}

// A gift card cannot pay for gift cards, because its refund would be immediate even if the new
// cards were already spent.
const NoCardForCards = "Gift cards cannot pay for an order that includes gift cards: sell them in a separate order"
