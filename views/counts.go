package views

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/binread"
	"github.com/scrip-engine/scrip/shard"
)

// Counts are sums over a project, a campaign or a customer, exact at the
// watermark. Amounts are in minor units of the project's or the card's currency.
type Counts struct {
	// Codes. Deleted ones include those of an ended campaign. All of these are zero
	// for a customer.
	Issued, Deleted, Disabled int64
	Held                      int64 // that somebody has now
	LimitsChanged             int64 // how often a code got another number of uses
	ValidityChanged           int64 // how often a code was told to be off or on, or got another end

	Redemptions int64 // ever made
	RolledBack  int64 // of those, wholly given back
	Rollbacks   int64 // records, the partial ones too

	// Orders are those redeemed on, each once, however many codes it had; Order is the sum
	// of their amounts. OrdersBack and OrderBack are what of both is over: everything that
	// was redeemed on the order here was given back.
	Orders, OrdersBack int64
	Order, OrderBack   int64
	// Foreign and ForeignBack are those of Orders and OrdersBack that are in another currency than the project's: their
	// amounts are in no sum.
	Foreign, ForeignBack int64

	Discount int64 // taken off them
	// DiscountBack is the part of Discount whose redemptions were given back, or goods that
	// it was for.
	DiscountBack int64

	// Credits of gift cards. Points are no money: what moved them is in their own
	// accounts, those of coupon.Points.
	Gift                  int64 // credits spent
	GiftBack              int64 // credits given back
	CreditsIn, CreditsOut int64 // balance added and removed by hand

	First, Last int64 // instants of the first and the newest redemption; 0 without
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
	return end(&in)
}

// foreign is 1 for a record of an order in another currency than the project's.
func foreign(rec *shard.Record) int64 {
	if rec.Flags&shard.RecordForeign != 0 {
		return 1
	}
	return 0
}

// redeemed counts one redemption.
func (c *Counts) redeemed(rec *shard.Record) {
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

// rolledBack counts one rollback of a redemption, whole or in part. over: nothing is left
// on its order here.
func (c *Counts) rolledBack(back, redemption *shard.Record, over bool) {
	if by, ok := back.Replaced(); !ok || by.Next == (coupon.ID{}) { // else the order was changed, and the code stays with it
		c.Rollbacks++
		if back.Flags&shard.RecordEnd != 0 {
			c.RolledBack++
		}
	}
	c.GiftBack += back.Money()
	c.DiscountBack += back.Summed(back.Discount)
	if over && hasOrder(redemption) {
		c.OrdersBack++
		c.ForeignBack += foreign(redemption)
		c.OrderBack += redemption.SummedOrder()
	}
}

// leaveReplaced has an order that was changed count as it is now alone, not also as it was: what came back was never the
// customer's. It takes back what redeemed and rolledBack have counted of it. over is as there.
func (c *Counts) leaveReplaced(back, redemption *shard.Record, over bool) {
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
	if over && hasOrder(redemption) {
		amount := redemption.SummedOrder()
		c.Orders--
		c.OrdersBack--
		c.Foreign -= foreign(redemption)
		c.ForeignBack -= foreign(redemption)
		c.Order -= amount
		c.OrderBack -= amount
	}
}

// add sums what several shards know.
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

// CampaignCounts sums over a campaign; 0 are the codes without one.
func (v *Views) CampaignCounts(project, campaign uint32) (c Counts, asOf int64, err error) {
	return v.counts(campaignScope(project, campaign))
}

func (v *Views) counts(s scope) (c Counts, asOf int64, err error) {
	err = v.read(func(sn *snapshot) error {
		for i := range v.followers {
			var one Counts
			if err := sn.value(appendCounts(nil, i, s), &one); err != nil {
				return err
			}
			c.add(&one)
		}
		asOf = sn.asOf
		return nil
	})
	return c, asOf, err
}
