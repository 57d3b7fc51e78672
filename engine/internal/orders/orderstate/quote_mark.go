package orderstate

import (
	"encoding/binary"
	"errors"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// QuoteMark is the value of journal.TagQuoted: the facts of a late payment's quote that the rest of its record
// does not show. It is a list of uvarints: the total, the number of item offers, those offers, and then a line
// and a quantity per gift.
type QuoteMark struct {
	Total int64

	// itemOffers has the ledger.OverLimit.Code of each over-limit discount that was on items.
	itemOffers []uint64

	// ordered has the quantity without gifts, for each line that has some. A report stores gifts like
	// ordered units, but the shop repeats its own cart.
	ordered map[int]int64
}

var errQuoteMark = errors.New("malformed quote of a reported sale")

// AppendQuoteMark adds the mark of a quote to the details of its report.
func AppendQuoteMark(details []byte, quote *wire.OrderCalculated, itemOffers []uint64) []byte {
	numbers := append([]uint64{uint64(quote.TotalAmount), uint64(len(itemOffers))}, itemOffers...)

	for line := range quote.Items {
		if item := &quote.Items[line].OrderItem; ledger.HasAddedUnits(item) {
			numbers = append(numbers, uint64(line), uint64(item.InitialQuantity.Value))
		}
	}

	var mark []byte
	for _, number := range numbers {
		mark = binary.AppendUvarint(mark, number)
	}

	return journal.AppendLong(details, journal.TagQuoted, mark)
}

// ReadQuoteMark returns the zero value for a record without a mark.
func ReadQuoteMark(rec *journal.Record) (QuoteMark, error) {
	var numbers []uint64

	for rest := journal.DetailOf(rec.Details, journal.TagQuoted); len(rest) > 0; {
		number, size := binary.Uvarint(rest)
		if size <= 0 {
			return QuoteMark{}, errQuoteMark
		}

		numbers, rest = append(numbers, number), rest[size:]
	}

	if len(numbers) == 0 {
		return QuoteMark{}, nil
	}

	if len(numbers) < 2 || numbers[1] > uint64(len(numbers)-2) {
		return QuoteMark{}, errQuoteMark
	}

	total, offers, rest := numbers[0], numbers[1], numbers[2:]
	mark := QuoteMark{Total: int64(total), itemOffers: rest[:offers], ordered: map[int]int64{}}

	for pair := range slices.Chunk(rest[offers:], 2) {
		if len(pair) < 2 {
			return QuoteMark{}, errQuoteMark
		}

		mark.ordered[int(pair[0])] = int64(pair[1])
	}

	return mark, nil
}

// QuotedItemOffers identifies the over-limit discounts that the quote of a late payment had on items.
func (o *ShopOrder) QuotedItemOffers() (codes []uint64, err error) {
	for i := range o.Redemptions {
		mark, err := ReadQuoteMark(&o.Redemptions[i].Rec)
		if err != nil {
			return nil, err
		}

		codes = append(codes, mark.itemOffers...)
	}

	return codes, nil
}

// MarkGifts returns the stored lines with their gifts as a response shows them.
func (m QuoteMark) MarkGifts(stored []wire.OrderItem) []wire.OrderItem {
	if len(m.ordered) == 0 {
		return stored
	}

	lines := slices.Clone(stored)

	for line := range lines {
		if quantity, hasGifts := m.ordered[line]; hasGifts {
			lines[line].InitialQuantity = wire.Some(quantity)
		}
	}

	return lines
}
