package journal

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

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

func (s *SoldCard) fields(c *codec.Coder) {
	c.U32(&s.Product, &s.Campaign)
	c.Varint(&s.Line, &s.Amount, &s.At, &s.Until)
	c.Text(&s.Channel, wordBytesMax)
	PlaceFields(c, &s.Blank, 1)
	c.Bool(&s.Ended)
}

func cardFields(c *codec.Coder, cards *[]SoldCard) *codec.Coder {
	codec.Length(c, cards, coupon.SoldCardsMax)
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
	return AppendDetail(details, TagCards, cardFields(codec.NewEncoder(nil), &cards).Out)
}

// Cards returns the cards of a sale. r may be nil.
func (r *Record) Cards() (cards []SoldCard, err error) {
	if r == nil || r.Kind != KindSale || !HasField(r.Details, TagCards) {
		return nil, nil
	}
	err = cardFields(codec.NewDecoder(DetailOf(r.Details, TagCards)), &cards).End()
	return cards, err
}

// CardsBack is the count and sale amount of the gift cards revoked by a return or rollback.
type CardsBack struct {
	Count, Amount int64
	Currency      uint32
}

func (b *CardsBack) fields(c *codec.Coder) *codec.Coder {
	c.Varint(&b.Count, &b.Amount)
	c.U32(&b.Currency)
	return c
}

// AppendCardsBack appends TagCardsBack unless the count is zero.
func AppendCardsBack(details []byte, back CardsBack) []byte {
	if back.Count == 0 {
		return details
	}
	return AppendDetail(details, TagCardsBack, back.fields(codec.NewEncoder(nil)).Out)
}

// CardsBack returns the TagCardsBack field of a return or rollback.
func (r *Record) CardsBack() (back CardsBack, err error) {
	if HasField(r.Details, TagCardsBack) {
		err = back.fields(codec.NewDecoder(DetailOf(r.Details, TagCardsBack))).End()
	}
	return back, err
}
