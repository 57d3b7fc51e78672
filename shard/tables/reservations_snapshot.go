package tables

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/coupon/ordersize"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/internal/money"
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
const reservedUsagesMax = journal.TakesMax + 1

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

// capturedReservations is Reservations at the time of a snapshot.
type capturedReservations []*Reservation

func (t *Reservations) capture() capturedReservations {
	return capturedReservations(slices.Clone(t.queue))
}

// write writes the reservations in expiration order. They are immutable, so it needs no lock.
func (c capturedReservations) write(w *snapshotWriter) {
	slices.SortFunc(c, CompareReservations)
	w.u32(uint32(len(c)))

	for _, res := range c {
		session := &res.session

		w.hash(session.Name)
		w.i64(session.Until)
		w.u64(codec.PackID(session.Customer))

		if len(session.Quote) > 0 {
			w.u8(reservedQuote)
			w.bytes(session.Quote)
		}

		w.partCount(len(res.parts))
		for i := range res.parts {
			res.parts[i].write(w, session)
		}

		if session.MultiCapture {
			w.hash(session.Order)
		}

		w.flush(false)
	}
}

func (p *ReservedPart) write(w *snapshotWriter, session *Session) {
	flags := codec.BoolByte(p.ByCustomer)*reservedByCustomer |
		codec.BoolByte(session.Paying)*reservedPaying |
		codec.BoolByte(session.MultiCapture)*reservedMultiCapture

	w.u32(journal.Pack(p.Code))
	w.u32(p.Campaign)
	w.u8(flags)
	w.i64(p.Applied)
	w.i64(p.Gift)

	w.u8(byte(len(p.Takes)))
	for _, take := range p.Takes {
		w.hash(take.Meter)
		w.u8(byte(take.Measure))
	}

	if p.countsOrder() {
		w.i64(p.Order)
	}

	if p.countsUnits() {
		w.i64(p.Units)
	}
}

// countsUnits reports whether the part's units are in a snapshot.
func (p *ReservedPart) countsUnits() bool {
	return slices.ContainsFunc(p.Takes, func(t journal.Usage) bool { return t.Measure == journal.MeasureUnits })
}

// countsOrder reports whether the amount of the order is in a snapshot.
func (p *ReservedPart) countsOrder() bool {
	return slices.ContainsFunc(p.Takes, func(t journal.Usage) bool {
		return t.Measure == journal.MeasureOrder || t.Measure == journal.MeasureShared
	})
}

func (t *Reservations) read(r *snapshotReader, now int64, codes *Codes) {
	var previous *Reservation

	for n := r.u32(); n > 0 && r.err == nil; n-- {
		res := readReservation(r, codes)

		isInOrder := previous == nil || CompareReservations(previous, res) < 0
		if r.err != nil || !isInOrder || !res.isValid(now) || t.Get(res.session.Name) != nil {
			r.fail("reservation")
			return
		}

		t.add(res)
		previous = res
	}

	if t.units > ReservedUnitsMax || !t.areCovered(codes) {
		r.fail("sum of reservations")
	}
}

func (res *Reservation) isValid(now int64) bool {
	session := &res.session
	hasValidSize := res.Units() > 0 && len(res.parts) <= ordersize.RedemptionsMax

	return hasValidSize && session.Until > now && session.Customer.Slot < coupon.Slots && !session.Name.IsZero()
}

func readReservation(r *snapshotReader, codes *Codes) *Reservation {
	res := &Reservation{session: Session{Name: r.hash(), Until: r.i64(), Customer: codec.UnpackID(r.u64())}}
	session := &res.session

	parts := r.u8()
	if parts == reservedQuote {
		session.Quote, session.Paying = slices.Clone(r.bytes(QuoteBytesMax)), true
		parts = r.u8()
	}

	for n := r.partCount(parts); n > 0 && r.err == nil; n-- {
		res.parts = append(res.parts, readReservedPart(r, session, codes))
	}

	if session.MultiCapture {
		session.Order = r.hash()
	}

	return res
}

func readReservedPart(r *snapshotReader, session *Session, codes *Codes) ReservedPart {
	p := ReservedPart{Code: journal.Unpack(r.u32()), Campaign: r.u32()}

	flags := r.u8()
	p.ByCustomer = flags&reservedByCustomer != 0
	session.Paying, session.MultiCapture = flags&reservedPaying != 0, flags&reservedMultiCapture != 0

	p.Applied, p.Gift = r.i64(), r.i64()
	takes := r.u8()

	hasCampaign := p.Campaign == 0 || codes.campaigns.row(p.Campaign) != nil
	hasValidAmounts := money.CheckAmount(p.Applied) == nil && money.CheckAmount(p.Gift) == nil

	if !codes.At(p.Code.Slot, p.Code.Ordinal).Exists() || !hasCampaign || !hasValidAmounts || takes > reservedUsagesMax {
		r.fail("code of a reservation")
		return p
	}

	for range takes {
		p.Takes = append(p.Takes, journal.Usage{Meter: r.hash(), Measure: journal.Measure(r.u8())})
	}

	if p.countsOrder() {
		p.Order = r.amount("order of a reservation")
	}

	if p.countsUnits() {
		p.Units = r.amount("units of a reservation")
	}

	return p
}

// areCovered reports whether every card's balance covers its reservations.
func (t *Reservations) areCovered(codes *Codes) bool {
	for place, reserved := range t.credits { // order: all must pass
		extra := codes.At(journal.UnpackPlace(place)).extra()
		if extra == nil {
			return false
		}

		mayHaveExpired := extra.currency() == money.Points.Numeric()
		if extra.i64(extraBalance) < reserved && !mayHaveExpired {
			return false
		}
	}

	return true
}
