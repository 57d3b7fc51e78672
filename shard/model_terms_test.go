package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// What the model knows of terms that change: of a code, and of a campaign for its codes.

// changeTerms notes who counts from now on, and which record changed the code.
func (m *model) changeTerms(c *modelCode, q *Update) {
	if !q.Terms {
		return
	}
	c.after = c.updated + 1
	if (q.Set.Mask|q.Clear)&tables.Terms == 0 {
		return
	}
	c.terms = m.seq + 1
	_, before, _, _ := m.limits(c)
	changed := *c
	changed.update(q)
	_, after, _, _ := m.limits(&changed)
	c.counting = c.counting || before > 0 || after > 0
}

// counts reports whether a use of the code counts for its customer: once there was a limit by
// customer, for good.
func (m *model) counts(c *modelCode) bool {
	_, perCustomer, _, _ := m.limits(c)
	ca := m.campaigns[c.campaign]
	return perCustomer > 0 || c.counting || ca != nil && ca.counting
}

// outdated reports a redemption that was evaluated before the terms changed, or the code.
func (c *modelCode) outdated(mask, version uint32) bool {
	switch mask {
	case 0:
		return c.terms != 0
	case BasisTerms:
		return version != uint32(c.terms)
	}
	return version != c.version
}

// termsThen compares what the code says of each of its redemptions with the terms that it had
// at that moment.
func (p *pair) termsThen(c *modelCode, v *tables.CodeView) {
	for _, e := range p.m.events {
		if e.kind != journal.KindRedeem || e.code != c {
			continue
		}
		then := *v
		changed := then.At(e.reply.Seq)
		if changed != (c.terms > e.reply.Seq) || then.Mask&tables.Terms != e.terms.Mask&tables.Terms ||
			e.terms.Mask&tables.SpecLimit != 0 && then.Limit != e.terms.Limit || e.terms.Mask&tables.SpecPerCustomer != 0 && then.PerCustomer != e.terms.PerCustomer ||
			e.terms.Mask&tables.SpecDiscount != 0 && string(then.Discount) != string(e.terms.Discount) {
			p.t.Fatalf("terms of %s at record %d: %+v, want %+v", c.text, e.reply.Seq, then, e.terms)
		}
	}
}

// untouched says what stands in the way of a code that is to be as if it had never been there.
func (m *model) untouched(c *modelCode) coupon.Outcome {
	reserved, _, _ := m.reservedOf(c, coupon.ID{}, coupon.Hash{})
	_, _, gift, _ := m.limits(c)
	changes := c.version - 1
	if c.dead {
		changes--
	}
	switch old := m.now >= c.created+24*60*60*1000; {
	case c.own.Holder != (coupon.ID{}) && changes > 0:
		return coupon.NotTheHolder
	case reserved > 0:
		return coupon.LockedBySession
	case changes == 0:
		return coupon.OK
	case old && c.used > 0:
		return coupon.QuantityExceeded
	case old && gift:
		return coupon.InvalidAmount
	}
	for _, e := range slices.Backward(m.events) {
		if e.code == c && e.reply.Seq > m.archived && e.kind == journal.KindRedeem {
			return coupon.QuantityExceeded
		}
		if e.code == c && e.reply.Seq > m.archived && e.kind == journal.KindBalance {
			return coupon.InvalidAmount
		}
	}
	return coupon.OK
}
