package shard

import (
	"encoding/binary"
	"math"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// meterRow is a limit counter, 32 bytes, little-endian:
//
//	0 name 16 bytes   16 used i64   24 until i64
//
// A row is freed when it returns to zero, or some time after its period or campaign ends. A free
// row has a zero name, and used holds the next free ordinal plus one. Snapshots include free rows,
// so that all replicas allocate alike (S9).
type meterRow []byte

const meterRowBytes = 32

func (m meterRow) name() coupon.Hash { return codec.HashAt(m) }
func (m meterRow) used() int64       { return int64(binary.LittleEndian.Uint64(m[16:])) }
func (m meterRow) until() int64      { return int64(binary.LittleEndian.Uint64(m[24:])) }
func (m meterRow) setUsed(v int64)   { binary.LittleEndian.PutUint64(m[16:], uint64(v)) }

func (m meterRow) set(name coupon.Hash, used, until int64) {
	codec.AppendHash(m[:0], name)
	m.setUsed(used)
	binary.LittleEndian.PutUint64(m[24:], uint64(until))
}

// meter returns the named row, or nil. It requires the Apply goroutine or the stripe.
func (s *Shard) meter(name coupon.Hash) (meterRow, uint32) {
	t := &s.slots[name.Slot()]
	v, ok := t.meterIndex.find(t.a, name.Lo, func(v uint64) bool {
		return meterRow(t.meters.at(t.a, uint32(v), meterRowBytes)).name() == name
	})
	if !ok {
		return nil, 0
	}
	return meterRow(t.meters.at(t.a, uint32(v), meterRowBytes)), uint32(v)
}

func (s *Shard) metered(name coupon.Hash) int64 {
	if row, _ := s.meter(name); row != nil {
		return row.used()
	}
	return 0
}

// charge adjusts a meter and extends its life to at least until. Refunds to a collected meter are
// dropped. The stripe must be held.
func (s *Shard) charge(name coupon.Hash, by, until int64) {
	slot := name.Slot()
	row, ordinal := s.meter(name)
	switch {
	case row == nil && by <= 0:
		return
	case row == nil:
		s.addMeter(name, by, until)
		return
	}
	s.saveUndo(slot, tableMeters, ordinal, row)
	if row.set(name, max(row.used()+by, 0), max(row.until(), until)); row.used() == 0 {
		s.freeMeterRow(slot, ordinal, row)
	}
}

func (s *Shard) addMeter(name coupon.Hash, used, until int64) {
	slot := name.Slot()
	t := &s.slots[slot]
	ordinal := t.freeMeter - 1
	var row meterRow
	if t.freeMeter == 0 {
		ordinal, row = t.meters.add(t.a, meterRowBytes)
	} else {
		row = t.meters.at(t.a, ordinal, meterRowBytes)
		s.saveUndo(slot, tableMeters, ordinal, row)
		t.freeMeter = uint32(row.used())
	}
	row.set(name, used, until)
	t.meterIndex.add(t.a, name.Lo, uint64(ordinal))
	s.grow(meterBytes)
	s.meters++
	s.metersAdded++
}

// freeMeterRow frees a row. The stripe is held.
func (s *Shard) freeMeterRow(slot uint16, ordinal uint32, row meterRow) {
	t := &s.slots[slot]
	s.saveUndo(slot, tableMeters, ordinal, row)
	t.meterIndex.remove(t.a, row.name().Lo, uint64(ordinal))
	row.set(coupon.Hash{}, int64(t.freeMeter), 0)
	t.freeMeter = ordinal + 1
	s.grow(-meterBytes)
	s.meters--
}

// fullSweepSteps is the extra sweep per command while memory is full: tens of microseconds.
const fullSweepSteps = 512

// meterCursor is the position of the clock sweep that collects expired meters.
type meterCursor struct {
	slot uint16
	row  uint32
}

// campaignLifetime encodes the campaign in the until field of a meter without a period. First-version meters
// have AlwaysUntil and are never collected. Publications also encode a code location; see
// table_publication.go.
//
// The distance from AlwaysUntil has the ordinal's low bits, then the location, then its high bits, which
// are zero before format 6.
func campaignLifetime(campaign uint32) int64 {
	low, high := int64(campaign)%(1<<publicationBits), int64(campaign)>>publicationBits

	return AlwaysUntil - (high<<campaignHighShift | low)
}

// campaignOfLifetime returns the campaign that a distance from AlwaysUntil encodes.
func campaignOfLifetime(distance int64) uint32 {
	low, high := distance%(1<<publicationBits), distance>>campaignHighShift

	return uint32(high<<publicationBits | low)
}

const campaignHighShift = publicationBits + 32

// lifetimeSpan is the range below AlwaysUntil that encodes a campaign and location.
const lifetimeSpan = 1 << (campaignBits + 32)

// meterExpired reports whether the meter's period or campaign has ended.
func (s *Shard) meterExpired(row meterRow) bool {
	if of := AlwaysUntil - row.until(); of < lifetimeSpan {
		c := s.campaignOf(campaignOfLifetime(of))
		return c != nil && c.Ended
	}
	return row.until() <= s.now
}

// sweepMeters sweeps three rows per meter that the command added, so at most about half are expired
// and other commands pay nothing. No stripe may be held.
func (s *Shard) sweepMeters() {
	steps := 3 * s.metersAdded
	if s.full(recordOverheadMax) {
		steps += fullSweepSteps
	}
	for range steps {
		t := &s.slots[s.meterSweep.slot]
		if s.meterSweep.row >= t.meters.n {
			s.meterSweep = meterCursor{slot: (s.meterSweep.slot + 1) % coupon.Slots}
			continue
		}
		row := meterRow(t.meters.at(t.a, s.meterSweep.row, meterRowBytes))
		if !row.name().IsZero() && s.meterExpired(row) {
			p := s.lock(s.meterSweep.slot)
			s.freeMeterRow(s.meterSweep.slot, s.meterSweep.row, row)
			p.mu.Unlock()
		}
		s.meterSweep.row++
	}
	s.metersAdded = 0
}

// meterOf resolves the take's meter for a customer.
func (t *Take) meterOf(campaign uint32, customer coupon.ID) coupon.Hash {
	if t.Meter.IsZero() {
		return record.CampaignMeter(campaign, t.Measure)
	}
	if !t.ByCustomer {
		return t.Meter
	}
	// Customers cannot collide: each half is a permutation of the IDs.
	id := codec.PackID(customer)
	name := coupon.Hash{Hi: codec.SeqHash(t.Meter.Hi ^ codec.SeqHash(id)), Lo: codec.SeqHash(t.Meter.Lo ^ id)}
	if t.Scope == ScopeCustomer {
		return name.In(t.Meter.Slot()) // in the code's slot
	}
	return name
}

// counted returns the campaign's net usage of m.
func (c *Counters) counted(m Measure) int64 {
	switch m {
	case MeasureUses:
		return c.redeemed - c.rolledBack
	case MeasureDiscount:
		return net(c.applied, c.appliedBack)
	}
	return net(c.credits, c.creditsBack)
}

// net returns sum - refunded. A saturated sum stays saturated and exceeds every limit.
func net(sum, refunded int64) int64 {
	if sum == math.MaxInt64 {
		return sum
	}
	return sum - refunded
}
