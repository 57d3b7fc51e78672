package orderstate

import (
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/ledger"
	"github.com/scrip-engine/scrip/internal/owed"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A shop whose report redeemed nothing may keep the order up to date with writes, instead of returns and changes.
// The discount_amount of such a write replaces the reported discounts.

// appendWrittenOverLimit adds the over-limit amounts of the previous write and those of a new one, which
// has the given lines. An order change restates them in its own record.
func (o *ShopOrder) appendWrittenOverLimit(details []byte, write *OrderWrite, sale *shard.Sale, items []wire.OrderItem) ([]byte, error) {
	if write.RedeemsAgain {
		return details, nil
	}

	if sale.Over {
		details = appendLoweredExcess(details, o.Excess(), nil, nil)
	} else if write.Req.DiscountAmount.Set && o.hasOnlyEmptyReports() {
		l, err := o.Ledger()
		if err != nil {
			return nil, err
		}

		if restated, isNew := o.restateDiscounts(l, sale, items); isNew {
			details = appendLoweredExcess(details, o.Excess(), restated, items)

			return appendRestated(AppendOverLimit(details, restated), len(o.Redemptions)), nil
		}
	}

	var earlier ledger.OverLimits

	if o.Sale != nil && (shard.HasField(o.Sale.Details, shard.TagOverLimit) || shard.HasField(o.Sale.Details, shard.TagRestated)) {
		previous, err := o.decodeWrite()
		if err != nil {
			return nil, err
		}

		earlier, details = previous.OverLimit.Moved(previous.Items, items), appendRestated(details, previous.Restates)
	}

	return AppendOverLimit(details, slices.Concat(earlier, write.OverLimit.Moved(write.ReportedItems, items))), nil
}

// hasOnlyEmptyReports reports whether all of the order's requests are reports that redeemed nothing.
func (o *ShopOrder) hasOnlyEmptyReports() bool {
	for i := range o.Redemptions {
		rec := &o.Redemptions[i].Rec

		isReport := shard.HasField(rec.Details, shard.TagKeepsSale) || shard.HasField(rec.Details, shard.TagOverLimit)
		if !rec.IsEmptySelection() || !isReport || IsChange(rec) || shard.HasField(rec.Details, shard.TagOpened) {
			return false
		}
	}

	return len(o.Redemptions) > 0
}

// restateDiscounts returns the over-limit amounts on the lines of a write, with its discount in place of the
// reported ones. The excess of a card stays. isNew is false if the write has the discount that the order has already,
// with or without that excess, or if Scrip has settled a refund.
func (o *ShopOrder) restateDiscounts(l *ledger.Ledger, sale *shard.Sale, items []wire.OrderItem) (all ledger.OverLimits, isNew bool) {
	var discounts, cards ledger.OverLimits

	stated := o.Excess()

	for _, one := range l.OverLimitOn(items) {
		if one.Code == ledger.OwnDiscount || slices.ContainsFunc(stated, func(e shard.Excess) bool { return e.Code == one.Code }) {
			discounts = append(discounts, one)
		} else {
			cards = append(cards, one)
		}
	}

	isKnown := sale.Discount == discounts.Total() || sale.Discount == discounts.Total()+cards.Total()
	if isKnown || len(l.Returns) > 0 || l.HasRollbacks() {
		return nil, false
	}

	room, totals := ledger.Costs(items, sale.Amount), make([]int64, len(discounts))

	for i := range discounts {
		totals[i] = discounts[i].Total()
	}

	if discounts.Total() == 0 {
		discounts, totals = ledger.OverLimits{{Code: ledger.OwnDiscount, Shares: slices.Clone(room)}}, []int64{1}
	}

	for i, amount := range owed.Divide(sale.Discount, totals, 1) {
		discounts[i].Shares = owed.Fit(amount, discounts[i].Shares, room, 1)

		for line, share := range discounts[i].Shares {
			room[line] -= share
		}
	}

	return append(discounts, cards...), true
}

func appendRestated(details []byte, requests int) []byte {
	if requests == 0 {
		return details
	}

	return shard.AppendDetail(details, shard.TagRestated, binary.AppendUvarint(nil, uint64(requests)))
}

func restatedBy(write *shard.Record) int {
	requests, _ := binary.Uvarint(shard.DetailOf(write.Details, shard.TagRestated))

	return int(requests)
}
