package redemption

import (
	"encoding/binary"
	"errors"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// quoteMark is the value of shard.TagQuoted: what a repetition of a late payment must match, and the rest
// of its record does not show. It is a list of uvarints: the total, then a line and a quantity per gift.
type quoteMark struct {
	total int64
	// ordered has the quantity without gifts, for each line that has some. A report stores gifts like
	// ordered units, but the shop repeats its own cart.
	ordered map[int]int64
}

var errQuoteMark = errors.New("malformed quote of a reported sale")

func appendQuoteMark(details []byte, quote *wire.OrderCalculated) []byte {
	mark := binary.AppendUvarint(nil, uint64(quote.TotalAmount))

	for line := range quote.Items {
		if item := &quote.Items[line].OrderItem; pricing.HasAddedUnits(item) {
			mark = binary.AppendUvarint(binary.AppendUvarint(mark, uint64(line)), uint64(item.InitialQuantity.Value))
		}
	}

	return shard.AppendLong(details, shard.TagQuoted, mark)
}

// readQuoteMark returns the zero value for a record without a mark.
func readQuoteMark(rec *shard.Record) (quoteMark, error) {
	var numbers []int64

	for rest := shard.DetailOf(rec.Details, shard.TagQuoted); len(rest) > 0; {
		number, size := binary.Uvarint(rest)
		if size <= 0 {
			return quoteMark{}, errQuoteMark
		}

		numbers, rest = append(numbers, int64(number)), rest[size:]
	}

	switch {
	case len(numbers) == 0:
		return quoteMark{}, nil
	case len(numbers)%2 == 0:
		return quoteMark{}, errQuoteMark
	}

	mark := quoteMark{total: numbers[0], ordered: map[int]int64{}}
	for pair := range slices.Chunk(numbers[1:], 2) {
		mark.ordered[int(pair[0])] = pair[1]
	}

	return mark, nil
}

// markGifts returns the stored lines with their gifts as a response shows them.
func (m quoteMark) markGifts(stored []wire.OrderItem) []wire.OrderItem {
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
