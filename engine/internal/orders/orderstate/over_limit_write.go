package orderstate

import (
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A shop whose report redeemed nothing may keep the order up to date with writes, instead of returns and changes.
// The discount_amount of such a write replaces the reported discounts: until payment in the write's own record,
// and afterwards in a change.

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

		goods := &wire.Order{Items: items, Amount: wire.Some(sale.Amount)}
		if restated, isNew := o.restateDiscounts(l, goods, sale.Discount); isNew && len(l.Returns) == 0 && !l.HasRollbacks() {
			details = appendLoweredExcess(details, o.Excess(), restated, items)

			return appendRestated(AppendOverLimit(details, restated), len(o.Redemptions)), nil
		}
	}

	var earlier ledger.OverLimits

	if o.Sale != nil && (journal.HasField(o.Sale.Details, journal.TagOverLimit) || journal.HasField(o.Sale.Details, journal.TagRestated)) {
		previous, err := o.decodeWrite()
		if err != nil {
			return nil, err
		}

		earlier, details = previous.OverLimit.Moved(previous.Items, items), appendRestated(details, previous.Restates)
	}

	return AppendOverLimit(details, slices.Concat(earlier, write.OverLimit.Moved(write.ReportedItems, items))), nil
}

func (o *ShopOrder) hasOnlyEmptyReports() bool {
	isOther := func(on RedeemedOn) bool { return !isEmptyReport(&on.Rec) }

	return len(o.Redemptions) > 0 && !slices.ContainsFunc(o.Redemptions, isOther)
}

// isEmptyReport reports whether a request is a report of the shop's own amounts that redeemed nothing. A late
// payment has those of its quote, which the shop need not know.
func isEmptyReport(rec *journal.Record) bool {
	isReport := journal.HasField(rec.Details, journal.TagKeepsSale) || journal.HasField(rec.Details, journal.TagOverLimit)
	isOfScrip := journal.HasField(rec.Details, journal.TagOpened) || journal.HasField(rec.Details, journal.TagQuoted)

	return rec.IsEmptySelection() && isReport && !isOfScrip && !IsChange(rec)
}

// restateDiscounts returns the over-limit amounts on the goods of a write, with its discount in place of the
// reported ones. The excess of a card stays. isNew is false if the write has the discount that the order has already,
// with or without that excess.
func (o *ShopOrder) restateDiscounts(l *ledger.Ledger, goods *wire.Order, discount int64) (all ledger.OverLimits, isNew bool) {
	var discounts, cards ledger.OverLimits

	stated := o.Excess()
	for _, one := range l.OverLimitOn(goods.Items) {
		if one.Code == ledger.OwnDiscount || slices.ContainsFunc(stated, func(e shard.Excess) bool { return e.Code == one.Code }) {
			discounts = append(discounts, one)
		} else {
			cards = append(cards, one)
		}
	}

	discount = min(discount, goods.Amount.Value)
	if isKnown := discount == discounts.Total() || discount == discounts.Total()+cards.Total(); isKnown {
		return append(discounts, cards...), false
	}

	room, totals := ledger.Costs(goods.Items, goods.Amount.Value), make([]int64, len(discounts))
	for i := range discounts {
		totals[i] = discounts[i].Total()
	}

	if discounts.Total() == 0 {
		discounts, totals = ledger.OverLimits{{Code: ledger.OwnDiscount, Shares: slices.Clone(room)}}, []int64{1}
	}

	for i, amount := range owed.Divide(discount, totals, 1) {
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

	return journal.AppendDetail(details, journal.TagRestated, binary.AppendUvarint(nil, uint64(requests)))
}

func restatedBy(write *journal.Record) int {
	requests, _ := binary.Uvarint(journal.DetailOf(write.Details, journal.TagRestated))

	return int(requests)
}
