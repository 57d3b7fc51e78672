package shard

import "github.com/scrip-engine/scrip/coupon"

// SoldCard is a gift card that an order has sold (TagCards). Each record of the order lists all that it ever sold, so the
// place of a card in the list is its number for good. Who gets the card is in the line, where it is encrypted.
type SoldCard struct {
	Product, Campaign uint32 // ordinals in the catalog
	// Line is the one of this record that sells it; NoLine when the order has none any more.
	Line   int64
	Amount int64
	// At is when it is delivered, 0 at once; Until when it ends, 0 with its campaign.
	At, Until int64
	// Channel is how it is delivered, in the words of the API.
	Channel string
	// Blank is the card that gets the amount, if it is one of plastic. Else a code is drawn.
	Blank []CodePlace
	// Ended: the order is not paid any more, or has no such line.
	Ended bool
}

// NoLine is SoldCard.Line of a line that is gone.
const NoLine = -1

// wordBytesMax bounds the words of the API in a record.
const wordBytesMax = 64

func (s *SoldCard) fields(c *coder) {
	c.u32(&s.Product, &s.Campaign)
	c.varint(&s.Line, &s.Amount, &s.At, &s.Until)
	c.text(&s.Channel, wordBytesMax)
	c.places(&s.Blank, 1)
	c.bool(&s.Ended)
}

func (c *coder) text(v *string, most int) {
	b := []byte(*v)
	c.bytes(&b, most)
	*v = string(b)
}

func cardFields(c *coder, cards *[]SoldCard) *coder {
	length(c, cards, coupon.SoldCardsMax)
	for i := range *cards {
		(*cards)[i].fields(c)
	}
	return c
}

// AppendCards appends the field to the details of a sale; nothing for no card.
func AppendCards(details []byte, cards []SoldCard) []byte {
	if len(cards) == 0 {
		return details
	}
	return AppendDetail(details, TagCards, cardFields(writing(nil), &cards).out)
}

// Cards reads the field of a sale. A nil record has none.
func (r *Record) Cards() (cards []SoldCard, err error) {
	if r == nil || r.Kind != KindSale || !HasField(r.Details, TagCards) {
		return nil, nil
	}
	err = cardFields(reading(DetailOf(r.Details, TagCards)), &cards).end()
	return cards, err
}

// CardsBack are the sold gift cards that end by a return: how many, and for how much they were sold.
type CardsBack struct {
	Count, Amount int64
	Currency      uint32
}

func (b *CardsBack) fields(c *coder) *coder {
	c.varint(&b.Count, &b.Amount)
	c.u32(&b.Currency)
	return c
}

// AppendCardsBack appends the field to the details of a return; nothing for no card.
func AppendCardsBack(details []byte, back CardsBack) []byte {
	if back.Count == 0 {
		return details
	}
	return AppendDetail(details, TagCardsBack, back.fields(writing(nil)).out)
}

// CardsBack reads the field of a return.
func (r *Record) CardsBack() (back CardsBack, err error) {
	if r.Kind == KindReturn && HasField(r.Details, TagCardsBack) {
		err = back.fields(reading(DetailOf(r.Details, TagCardsBack))).end()
	}
	return back, err
}
