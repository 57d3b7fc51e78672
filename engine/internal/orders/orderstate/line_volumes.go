package orderstate

import (
	"bytes"

	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// readVolumes returns the quantity and cost of each line in the output of wire.AppendItems. It reuses buf.
func readVolumes(buf []discount.Volume, stored []byte) ([]discount.Volume, error) {
	lines, arePriced := scanVolumes(buf[:0], stored)
	if arePriced {
		return lines, nil
	}

	items, err := wire.DecodeItems(stored)

	lines = lines[:0]
	for i := range items {
		item := orderlines.ToItem(&items[i])
		lines = append(lines, discount.Volume{Units: item.Quantity, Amount: ledger.CostOf(&item)})
	}

	return lines, err
}

// scanVolumes is the fast path, since every order with a promotion is read. It relies on valid JSON without
// spaces, and gives up at a line that is measured, or has neither a price nor an amount of its own.
func scanVolumes(dst []discount.Volume, stored []byte) (_ []discount.Volume, arePriced bool) {
	item, depth := discount.Item{Quantity: 1}, 0

	for i := 0; i < len(stored); i++ {
		switch stored[i] {
		case '"':
			end := endOfString(stored, i)
			if depth == 1 && string(stored[i+1:end]) == "measured" {
				return dst, false
			}
			if depth == 1 {
				scanLineField(&item, stored[i+1:end], stored[end:])
			}
			i = end
		case '{':
			depth++
		case '}':
			if depth--; depth > 0 {
				continue
			}

			if !item.HasPrice && !item.HasAmount {
				return dst, false
			}

			dst = append(dst, discount.Volume{Units: item.Quantity, Amount: ledger.CostOf(&item)})
			item = discount.Item{Quantity: 1}
		}
	}

	return dst, true
}

// endOfString returns the index of the quote that closes the one at start.
func endOfString(text []byte, start int) int {
	for i := start + 1; i < len(text); i++ {
		switch text[i] {
		case '"':
			return i
		case '\\':
			i++
		}
	}

	return len(text)
}

// scanLineField reads the number after a key. rest begins with the key's closing quote.
func scanLineField(item *discount.Item, key, rest []byte) {
	value, isKey := bytes.CutPrefix(rest, []byte(`":`))

	var n int64

	digits := 0
	for ; digits < len(value) && value[digits] >= '0' && value[digits] <= '9'; digits++ {
		n = 10*n + int64(value[digits]-'0')
	}

	if !isKey || digits == 0 {
		return
	}

	switch string(key) {
	case "quantity":
		item.Quantity = n
	case "price":
		item.Price, item.HasPrice = n, true
	case "amount":
		item.Amount, item.HasAmount = n, true
	}
}
