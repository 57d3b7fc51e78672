package shard

import "github.com/scrip-engine/scrip/coupon"

// SoldCard is a gift card sold by an order (TagCards). Each record lists all cards the order ever
// sold, so indexes are stable. The recipient is stored encrypted in the order line.
type SoldCard struct {
	Product, Campaign uint32 // ordinals in the catalog
	// Line is the order line in this record, or NoLine.
	Line   int64
	Amount int64
	// At is the delivery time, or 0 for immediately. Until is the expiration, or 0 for the
	// campaign's.
	At, Until int64
	// Channel is the API name of the delivery channel.
	Channel string
	// Blank is the physical card to load. If it is empty, a code is generated.
	Blank []CodePlace
	// Ended is set if the order is no longer paid or the line was removed.
	Ended bool
}

// NoLine is the SoldCard.Line of a removed line.
const NoLine = -1

// wordBytesMax bounds API enum strings in a record.
const wordBytesMax = 64

func (s *SoldCard) fields(c *coder) {
	c.u32(&s.Product, &s.Campaign)
	c.varint(&s.Line, &s.Amount, &s.At, &s.Until)
	c.text(&s.Channel, wordBytesMax)
	c.locations(&s.Blank, 1)
	c.bool(&s.Ended)
}

func (c *coder) text(v *string, limit int) {
	b := []byte(*v)
	c.bytes(&b, limit)
	*v = string(b)
}

func cardFields(c *coder, cards *[]SoldCard) *coder {
	length(c, cards, coupon.SoldCardsMax)
	for i := range *cards {
		(*cards)[i].fields(c)
	}
	return c
}

// AppendCards appends TagCards unless cards is empty.
func AppendCards(details []byte, cards []SoldCard) []byte {
	if len(cards) == 0 {
		return details
	}
	return AppendDetail(details, TagCards, cardFields(newEncoder(nil), &cards).out)
}

// Cards returns the cards of a sale. r may be nil.
func (r *Record) Cards() (cards []SoldCard, err error) {
	if r == nil || r.Kind != KindSale || !HasField(r.Details, TagCards) {
		return nil, nil
	}
	err = cardFields(newDecoder(DetailOf(r.Details, TagCards)), &cards).end()
	return cards, err
}

// CardsBack is the count and sale amount of the gift cards revoked by a return.
type CardsBack struct {
	Count, Amount int64
	Currency      uint32
}

func (b *CardsBack) fields(c *coder) *coder {
	c.varint(&b.Count, &b.Amount)
	c.u32(&b.Currency)
	return c
}

// AppendCardsBack appends TagCardsBack unless the count is zero.
func AppendCardsBack(details []byte, back CardsBack) []byte {
	if back.Count == 0 {
		return details
	}
	return AppendDetail(details, TagCardsBack, back.fields(newEncoder(nil)).out)
}

// CardsBack returns the TagCardsBack field of a return.
func (r *Record) CardsBack() (back CardsBack, err error) {
	if r.Kind == KindReturn && HasField(r.Details, TagCardsBack) {
		err = back.fields(newDecoder(DetailOf(r.Details, TagCardsBack))).end()
	}
	return back, err
}
