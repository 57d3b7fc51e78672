package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/ordersize"
	"github.com/scrip-engine/scrip/shard/internal/codec"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// Part flags. The reservation's own flags are repeated in each part, and are 0 in older snapshots.
const (
	reservedByCustomer   = 1 << 0
	reservedPaying       = 1 << 1
	reservedMultiCapture = 1 << 7
)

// reservedQuote precedes a quote and the number of parts, which is always smaller. It needs format 5.
const reservedQuote = 255

// reservedManyParts precedes a number of parts that takes four bytes. It needs format 7.
const reservedManyParts = 254

// reservedUsagesMax has room for a part's takes and a SharedUseMark.
const reservedUsagesMax = TakesMax + 1

func (w *snapshotWriter) partCount(n int) {
	if n < reservedManyParts {
		w.u8(byte(n))
		return
	}

	w.u8(reservedManyParts)
	w.u32(uint32(n))
}

// partCount reads the rest of a number of parts.
func (r *snapshotReader) partCount(first byte) uint32 {
	if first == reservedManyParts {
		return r.u32()
	}

	return uint32(first)
}

// writeReservations writes reservations in expiration order. They are immutable, so it needs no
// lock.
func (snap *Snapshot) writeReservations(w *snapshotWriter) {
	slices.SortFunc(snap.reservations, compareReservations)
	w.u32(uint32(len(snap.reservations)))
	for _, h := range snap.reservations {
		w.b = codec.AppendHash(w.b, h.name)
		w.i64(h.until)
		w.u64(codec.PackID(h.customer))
		if len(h.quote) > 0 {
			w.b = codec.AppendBytes(append(w.b, reservedQuote), h.quote)
		}
		w.partCount(len(h.parts))
		for i := range h.parts {
			p := &h.parts[i]
			w.u32(p.place())
			w.u32(p.campaign)
			w.u8(codec.BoolByte(p.byCustomer)*reservedByCustomer | codec.BoolByte(h.paying)*reservedPaying | codec.BoolByte(h.multiCapture)*reservedMultiCapture)
			w.i64(p.applied)
			w.i64(p.gift)
			w.u8(byte(len(p.takes)))
			for _, t := range p.takes {
				w.b = append(codec.AppendHash(w.b, t.Meter), byte(t.Measure))
			}
			if p.countsOrder() {
				w.i64(p.order)
			}
			if p.countsUnits() {
				w.i64(p.units)
			}
		}
		if h.multiCapture {
			w.b = codec.AppendHash(w.b, h.order)
		}
		w.flush(false)
	}
}

func (s *Shard) readReservations(r *snapshotReader) {
	var last *reservation
	for n := r.u32(); n > 0 && r.err == nil; n-- {
		h := &reservation{name: codec.HashAt(r.raw(16)), until: r.i64(), customer: codec.UnpackID(r.u64())}
		parts := r.u8()
		if parts == reservedQuote {
			h.quote, h.paying = slices.Clone(r.bytes(quoteBytesMax)), true
			parts = r.u8()
		}
		for k := r.partCount(parts); k > 0 && r.err == nil; k-- {
			h.parts = append(h.parts, s.readReservedPart(r, h))
		}
		if h.multiCapture {
			h.order = codec.HashAt(r.raw(16))
		}
		if r.err != nil {
			return
		}
		if h.units() == 0 || len(h.parts) > ordersize.RedemptionsMax || h.until <= s.now || h.customer.Slot >= coupon.Slots ||
			last != nil && compareReservations(last, h) >= 0 || s.reservations.byName[h.name] != nil || h.name.IsZero() {
			r.fail("reservation")
			return
		}
		s.swapReservationLocked(nil, h)
		last = h
	}
	if s.reservations.units > reservedUnitsMax || !s.reservationsCovered() {
		r.fail("sum of reservations")
	}
}

func (s *Shard) readReservedPart(r *snapshotReader, parent *reservation) reservedPart {
	var p reservedPart
	p.slot, p.ordinal = record.UnpackPlace(r.u32())
	p.campaign = r.u32()
	switches := r.u8()
	p.byCustomer, parent.paying = switches&reservedByCustomer != 0, switches&reservedPaying != 0
	parent.multiCapture = switches&reservedMultiCapture != 0
	p.applied, p.gift = r.i64(), r.i64()
	n := r.u8()
	if s.codeRow(p.slot, p.ordinal) == nil || p.campaign != 0 && s.campaignOf(p.campaign) == nil ||
		coupon.CheckAmount(p.applied) != nil || coupon.CheckAmount(p.gift) != nil || n > reservedUsagesMax {
		r.fail("code of a reservation")
		return p
	}
	for range n {
		b := r.raw(record.UsageBytes)
		p.takes = append(p.takes, record.Usage{Meter: codec.HashAt(b), Measure: Measure(b[16])})
	}
	if p.countsOrder() {
		if p.order = r.i64(); coupon.CheckAmount(p.order) != nil {
			r.fail("order of a reservation")
		}
	}
	if p.countsUnits() {
		p.units = r.i64()
	}
	if coupon.CheckAmount(p.units) != nil {
		r.fail("units of a reservation")
	}
	return p
}

// countsUnits reports whether the part's units are in a snapshot.
func (p *reservedPart) countsUnits() bool {
	return slices.ContainsFunc(p.takes, func(t record.Usage) bool { return t.Measure == MeasureUnits })
}

// countsOrder reports whether the amount of the order is in a snapshot.
func (p *reservedPart) countsOrder() bool {
	return slices.ContainsFunc(p.takes, func(t record.Usage) bool { return t.Measure == MeasureOrder || t.Measure == record.MeasureShared })
}

// reservationsCovered reports whether every card's balance covers its reservations.
func (s *Shard) reservationsCovered() bool {
	for place, reserved := range s.reservations.credits { // order: all must pass
		slot, ordinal := record.UnpackPlace(place)
		extra := s.extraOf(slot, s.codeRow(slot, ordinal))
		// reserved points can expire
		if extra == nil || extra.i64(extraBalance) < reserved && extra.currency() != coupon.Points.Numeric() {
			return false
		}
	}
	return true
}

// readMeters also restores free rows, so that later allocations match on all replicas.
func (s *Shard) readMeters(r *snapshotReader, slot uint16, n, free uint32) {
	t := &s.slots[slot]
	used := uint32(0)
	for i := uint32(0); i < n && r.err == nil; i++ {
		_, b := t.meters.add(t.a, meterRowBytes)
		copy(b, r.raw(meterRowBytes))
		row := meterRow(b)
		if row.name().IsZero() {
			continue
		}
		if row.name().Slot() != slot || row.used() <= 0 {
			r.fail("meter")
			return
		}
		t.meterIndex.add(t.a, row.name().Lo, uint64(i))
		s.grow(meterBytes)
		used++
	}
	s.meters += int(used)
	t.freeMeter = free
	if r.err == nil && !s.validFreeList(t, n-used) {
		r.fail("free meters")
	}
}

// validFreeList reports whether the free list has exactly n valid rows.
func (s *Shard) validFreeList(t *slot, n uint32) bool {
	at := t.freeMeter
	for ; at != 0 && n > 0; n-- {
		if at > t.meters.n {
			return false
		}
		row := meterRow(t.meters.at(t.a, at-1, meterRowBytes))
		if !row.name().IsZero() || row.used() < 0 || row.used() > int64(t.meters.n) {
			return false
		}
		at = uint32(row.used())
	}
	return at == 0 && n == 0
}
