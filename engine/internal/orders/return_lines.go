package orders

import (
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/wire"
)

// units resolves the requested lines and rejects more units than remain.
func (r *ItemReturn) units(done *discount.Refund) ([]int64, error) {
	res, err := r.Sold.Replay()
	if err != nil {
		return nil, domain.HistoryError(r.Call, err)
	}

	items, units := r.Sold.LinesOf(res), make([]int64, len(res.Lines))

	for i := range r.Req.Items {
		requested, field := &r.Req.Items[i], fmt.Sprintf("items[%d]", i)

		lines, reason := r.findLines(items, requested)
		if reason != "" {
			return nil, core.Field(r.Call, wire.KeyInvalidRollbackParams, field, reason)
		}

		first := lines[0]
		if items[first].IsNegative() {
			continue // it goes back with the last of the goods
		}

		isMeasured := items[first].Measure != 0
		wanted := requested.Portions(isMeasured, done.Left(res, first)-units[first])

		if len(lines) == 1 && wanted > done.Left(res, first)-units[first] {
			if lines, err = r.mergedLines(items, first); err != nil {
				return nil, domain.HistoryError(r.Call, err)
			}
		}

		var left int64
		for _, line := range lines {
			left += done.Left(res, line) - units[line]
		}

		if reason := checkQuantity(requested, isMeasured, wanted, left); reason != "" {
			return nil, core.Field(r.Call, wire.KeyInvalidRollbackParams, field+".quantity", reason)
		}

		for _, line := range lines {
			taken := min(wanted, done.Left(res, line)-units[line])
			units[line] += taken
			wanted -= taken
		}
	}

	if len(r.Req.Items) > 0 && owed.Sum(units) == 0 && !r.Req.Rest {
		return nil, core.Field(r.Call, wire.KeyInvalidRollbackParams, "items", "lists only negative lines, which cannot be returned. Remove them with an order change")
	}

	return units, nil
}

// checkQuantity returns why the wanted portions of a line cannot be returned, or "".
func checkQuantity(requested *wire.ReturnItem, isMeasured bool, wanted, left int64) string {
	switch {
	case requested.Measure != 0 && !isMeasured:
		return "must be an integer, because the line was sold in whole units. Send measured: true with such lines to allow parts"
	case wanted >= 1 && wanted <= left:
		return ""
	case left == 0:
		return "is too large: all units were already returned"
	case isMeasured:
		return fmt.Sprintf("must be from 0.001 to %s, the quantity not yet returned", wire.Measure(left))
	}

	return fmt.Sprintf("must be from 1 to %d, the quantity not yet returned", left)
}

// mergedLines returns a line of the sale, followed by those that the order shows as one with it.
func (r *ItemReturn) mergedLines(items []discount.Item, line int) ([]int, error) {
	if r.order == nil {
		return []int{line}, nil
	}

	l, err := r.order.Ledger()
	if err != nil {
		return nil, err
	}

	sold := orderstate.SaleForLedger(r.Sold)
	isOfOtherParcel := func(position int) bool { return position >= len(items) || !items[position].IsSame(&items[line]) }

	return slices.DeleteFunc(l.WithPaidSale(&sold).MergedWith(line), isOfOtherParcel), nil
}

// findLines finds the requested line, or explains why there is none. If no line matches field by
// field, any of its IDs may match, since the order and request can mix Scrip's IDs and source IDs.
//
// It returns several lines only if separate requests added the same free item, which the order shows as
// one line.
func (r *ItemReturn) findLines(items []discount.Item, requested *wire.ReturnItem) (lines []int, reason string) {
	lines = matchingLines(items, requested, func(i int) bool { return hasIDsOf(&items[i], requested) })
	if len(lines) == 0 {
		lines = matchingLines(items, requested, func(i int) bool { return r.isKnownAs(&items[i], i, requested) })
	}
	if len(lines) == 0 {
		return nil, "does not match any item that the order had at redemption"
	}

	areAdded := lines[0] >= len(r.Sold.Order.Items)
	differ := slices.ContainsFunc(lines, func(i int) bool { return !items[i].IsSame(&items[lines[0]]) })

	if len(lines) > 1 && (!areAdded || differ) {
		return nil, "matches several order items: specify the position in line"
	}

	return lines, ""
}

func matchingLines(items []discount.Item, requested *wire.ReturnItem, matches func(line int) bool) (lines []int) {
	for i := range items {
		if requested.Line.Or(int64(i)) == int64(i) && matches(i) {
			lines = append(lines, i)
		}
	}

	return lines
}

// hasIDsOf reports whether an item has each ID of the request in the same field.
func hasIDsOf(it *discount.Item, requested *wire.ReturnItem) bool {
	return (requested.SourceID == "" || requested.SourceID == it.SourceID) &&
		(requested.ProductID == "" || requested.ProductID == it.ProductID) &&
		(requested.SKUID == "" || requested.SKUID == it.SKUID)
}

// isKnownAs reports whether a line has each ID of the request in any field.
func (r *ItemReturn) isKnownAs(it *discount.Item, line int, requested *wire.ReturnItem) bool {
	names := []string{"", it.SourceID, it.ProductID, it.SKUID}
	if line < len(r.Sold.Items) {
		known := &r.Sold.Items[line]
		names = append(names, known.Product.ID, known.Product.SourceID, known.SKU.ID, known.SKU.SourceID)
	}

	return slices.Contains(names, requested.SourceID) && slices.Contains(names, requested.ProductID) && slices.Contains(names, requested.SKUID)
}
