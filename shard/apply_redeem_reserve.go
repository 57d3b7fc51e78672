package shard

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
)

// reserve replaces the session's reservation with the order.
func (rd *redeemer) reserve(h *Header, o *redemption, r *Reply) {
	session := tables.Session{
		Name:     o.Session,
		Until:    min(o.ReserveUntil, rd.clock.Now()+coupon.SessionSecondsMax*1000),
		Customer: o.customer,
		Paying:   o.Paying,
		Quote:    slices.Clone(o.Quote),
	}

	if o.MultiCapture {
		session.Until, session.Paying, session.MultiCapture = o.ReserveUntil, true, true
		session.Order = orderDigest(o.Project, journal.DetailOf(o.orderDetails(), journal.TagOrderSource))
	}

	parts := make([]tables.ReservedPart, len(o.Parts))
	usage := make([]journal.Usage, 0, o.estimateUsage())

	for i := range o.Parts {
		p, v := &o.Parts[i], &o.codes[i].view

		first := len(usage)
		usage = rd.appendUsage(usage, o, i)

		parts[i] = tables.ReservedPart{
			Code: p.place(), Campaign: v.Campaign, ByCustomer: v.PerCustomer > 0 && o.customer != coupon.ID{},
			Applied: p.counted(), Gift: p.Gift, Order: p.countedOrder(), Units: p.Units,
			Takes: slices.Clip(usage[first:]),
		}
	}

	if o.createsCustomer {
		rd.createCustomer(h, o)
	}

	// An order without codes or a quote only ends the previous reservation.
	rd.reservations.Replace(o.own, tables.NewReservation(session, parts))
	*r = Reply{ReservedUntil: session.Until, Customer: o.customer}
}

// estimateUsage returns the usual number of elements that appendUsage adds for all parts.
func (o *redemption) estimateUsage() (n int) {
	for i := range o.Parts {
		for k := range o.Parts[i].Takes {
			if take := &o.Parts[i].Takes[k]; !take.Meter.IsZero() || take.PerOrder {
				n++
			}
		}
	}

	return n
}

// orderDigest identifies the order of a multi-capture reservation.
func orderDigest(project uint32, name []byte) coupon.Hash {
	sum := sha256.Sum256(append(binary.LittleEndian.AppendUint32(nil, project), name...))
	return codec.HashAt(sum[:16])
}

// uncaptured returns what a redemption leaves of its session's reservation, or nil.
func (o *redemption) uncaptured() *tables.Reservation {
	if !o.own.IsMultiCapture() {
		return nil
	}

	parts := slices.Collect(o.own.Parts())

	for i := range o.Parts {
		p := &o.Parts[i]

		paid := p.Gift
		if o.replaces != nil {
			paid = o.replaces.addedPayment(p)
		}

		for k := range parts {
			if held := &parts[k]; held.Code == p.place() {
				captured := min(paid, held.Gift)
				held.Gift, paid = held.Gift-captured, paid-captured
			}
		}
	}

	return withCredits(o.own.Session(), parts)
}

// trimMultiCaptures releases what an order's reservations hold beyond the amount that its change leaves
// to capture. Changes before format 5, which have no TagPayment, release nothing.
func (rd *redeemer) trimMultiCaptures(o *redemption) {
	uncaptured, n := binary.Uvarint(journal.DetailOf(o.Details, journal.TagUncaptured))
	if n <= 0 || !journal.HasField(o.Details, journal.TagPayment) {
		return
	}

	order := orderDigest(o.Project, journal.DetailOf(o.Details, journal.TagOrderSource))
	needed := int64(min(uncaptured, money.AmountMax))

	for _, res := range slices.SortedFunc(rd.reservations.OfOrder(order), compareLatestFirst) {
		parts := slices.Collect(res.Parts())
		for i := range parts {
			parts[i].Gift = min(parts[i].Gift, needed)
			needed -= parts[i].Gift
		}

		rd.reservations.Replace(res, withCredits(res.Session(), parts))
	}
}

func compareLatestFirst(a, b *tables.Reservation) int {
	return cmp.Or(cmp.Compare(b.Session().Until, a.Session().Until), tables.CompareReservations(a, b))
}

// withCredits returns a multi-capture reservation of the parts that hold credits, or nil if none does.
func withCredits(session tables.Session, parts []tables.ReservedPart) *tables.Reservation {
	return tables.NewReservation(session, slices.DeleteFunc(parts, func(p tables.ReservedPart) bool { return p.Gift == 0 }))
}
