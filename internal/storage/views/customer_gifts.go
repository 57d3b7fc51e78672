package views

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

// A customer's counts include gift card payments for orders in the project's currency. Other
// payments, which are rare, are counted per currency.

// isPerCurrencyPayment reports whether a card payment is counted per currency: its order is foreign, or it has
// no order, so the record does not reveal the project's currency.
func isPerCurrencyPayment(red *journal.Record) bool {
	return red.Customer != (coupon.ID{}) && red.Money() != 0 && (foreign(red) != 0 || !hasOrder(red)) && !red.IsPast()
}

// countCurrencyPayment counts a per-currency payment, or a refund if amount is negative.
func (p *projector) countCurrencyPayment(red *journal.Record, amount int64) error {
	if !isPerCurrencyPayment(red) {
		return nil
	}
	return p.count(giftScope(red.Project, red.Customer, red.Currency), func(c *Counts) { c.Gift += amount })
}

// readGifts adds what a customer's cards paid in each currency.
func (sn *snapshot) readGifts(c *CustomerSums, project uint32, id coupon.ID) error {
	of := giftScope(project, id, 0)
	for i := range sn.v.followers {
		prefix := appendCounts(nil, i, of)
		prefix = prefix[:len(prefix)-2]
		it, err := sn.iter(prefix, prefixEnd(prefix))
		if err != nil {
			return err
		}
		for ok := it.First(); ok; ok = it.Next() {
			var delta Counts
			if err := delta.decode(it.Value()); err != nil {
				return err
			}
			if c.Gifts == nil {
				c.Gifts = map[uint16]int64{}
			}
			c.Gifts[binary.BigEndian.Uint16(it.Key()[len(prefix):])] += delta.Gift
		}
		if err := it.Error(); err != nil {
			return err
		}
	}
	return nil
}
