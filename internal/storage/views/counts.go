package views

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/encoding/binread"
	"github.com/scrip-engine/scrip/internal/journal"
)

// Counts are sums over a project, a campaign or a customer, exact at the
// watermark. Amounts are in minor units of the project's or the card's currency.
type Counts struct {
	// Codes. Deleted ones include those of an ended campaign. All of these are zero
	// for a customer.
	Issued, Deleted, Disabled int64
	Held                      int64 // currently assigned
	LimitsChanged             int64 // changes to a code's usage limit
	ValidityChanged           int64 // enables, disables and expiry changes

	Redemptions int64 // including those rolled back
	RolledBack  int64 // fully rolled back
	Rollbacks   int64 // including partial ones

	// Orders counts distinct orders with redemptions, and Order sums their amounts. OrdersBack and
	// OrderBack cover those whose redemptions in this scope are all rolled back.
	Orders, OrdersBack int64
	Order, OrderBack   int64
	// Foreign and ForeignBack count the foreign-currency orders in Orders and OrdersBack. Their
	// amounts are not summed.
	Foreign, ForeignBack int64

	Discount int64
	// DiscountBack is the part of Discount reversed by rollbacks or returns.
	DiscountBack int64

	// Gift card credits. Points are accounted separately, under money.Points.
	Gift                  int64 // credits spent
	GiftBack              int64 // credits refunded
	CreditsIn, CreditsOut int64 // manual balance adjustments

	First, Last int64 // times of the first and last redemption; 0 if none
}

func (c *Counts) list() [22]*int64 {
	return [...]*int64{&c.Issued, &c.Deleted, &c.Disabled, &c.Held, &c.Redemptions, &c.RolledBack, &c.Rollbacks,
		&c.Orders, &c.OrdersBack, &c.Order, &c.OrderBack, &c.Discount, &c.DiscountBack, &c.Gift, &c.GiftBack, &c.CreditsIn, &c.CreditsOut, &c.First, &c.Foreign, &c.ForeignBack, &c.LimitsChanged,
		&c.ValidityChanged}
}

func (c *Counts) appendTo(dst []byte) []byte {
	if *c == (Counts{}) {
		return dst
	}
	for _, v := range c.list() {
		dst = binary.AppendVarint(dst, *v)
	}
	return binary.AppendVarint(dst, c.Last)
}

func (c *Counts) decode(b []byte) error {
	in := binread.New(b)
	for _, v := range c.list() {
		*v = in.Varint()
	}
	c.Last = in.Varint()
	return finishDecode(&in)
}

// foreign returns 1 for a foreign-currency order, otherwise 0.
func foreign(rec *journal.Record) int64 {
	if rec.Flags&journal.RecordForeign != 0 {
		return 1
	}
	return 0
}

func (c *Counts) addRedemption(rec *journal.Record) {
	c.Redemptions++
	if hasOrder(rec) {
		c.Orders++
		c.Foreign += foreign(rec)
	}
	c.Order += rec.SummedOrder()
	c.Discount += rec.Summed(rec.Applied)
	c.Gift += rec.Money()
	if c.First == 0 {
		c.First = rec.Stamp
	}
	c.Last = rec.Stamp
}

// addRollback counts a full or partial rollback. rolledBack means that the order has no redemptions left
// in this scope.
func (c *Counts) addRollback(back, redemption *journal.Record, rolledBack bool) {
	// otherwise the code carries over to the updated order
	if by, ok := back.Replaced(); !ok || by.Next == (coupon.ID{}) {
		c.Rollbacks++
		if back.Flags&journal.RecordEnd != 0 {
			c.RolledBack++
		}
	}
	c.GiftBack += back.Money()
	c.DiscountBack += back.Summed(back.Discount)
	if rolledBack && hasOrder(redemption) {
		c.OrdersBack++
		c.ForeignBack += foreign(redemption)
		c.OrderBack += redemption.SummedOrder()
	}
}

// excludeReplaced undoes the counting of a redemption and its rollback when an order update replaced
// it, so that only the current order counts.
func (c *Counts) excludeReplaced(back, redemption *journal.Record, rolledBack bool) {
	by, ok := back.Replaced()
	if !ok {
		return
	}
	if by.Next != (coupon.ID{}) {
		gift, off := back.Money(), back.Summed(back.Discount)
		c.Gift -= gift
		c.GiftBack -= gift
		c.Discount -= off
		c.DiscountBack -= off
	}
	if rolledBack && hasOrder(redemption) {
		amount := redemption.SummedOrder()
		c.Orders--
		c.OrdersBack--
		c.Foreign -= foreign(redemption)
		c.ForeignBack -= foreign(redemption)
		c.Order -= amount
		c.OrderBack -= amount
	}
}

func (c *Counts) add(o *Counts) {
	from := o.list()
	first, last := c.First, c.Last
	for i, v := range c.list() {
		*v += *from[i]
	}
	c.First, c.Last = max(first, o.First), max(last, o.Last)
	if first != 0 && o.First != 0 {
		c.First = min(first, o.First)
	}
}

// ProjectCounts sums over a whole project. asOf is as in ListPage.
func (v *Views) ProjectCounts(project uint32) (c Counts, asOf int64, err error) {
	return v.counts(projectScope(project))
}

// CampaignCounts sums over a campaign; 0 selects standalone codes.
func (v *Views) CampaignCounts(project, campaign uint32) (c Counts, asOf int64, err error) {
	return v.counts(campaignScope(project, campaign))
}

func (v *Views) counts(s scope) (c Counts, asOf int64, err error) {
	err = v.read(func(sn *snapshot) error {
		for i := range v.followers {
			var delta Counts
			if err := sn.value(appendCounts(nil, i, s), &delta); err != nil {
				return err
			}
			c.add(&delta)
		}
		asOf = sn.asOf
		return nil
	})
	return c, asOf, err
}
