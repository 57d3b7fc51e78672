package views

import (
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/internal/encoding/binread"
)

// Moved sums gift card balance movements in minor units of one currency. Sums are non-negative and
// wrap at 2^63, about a thousand times money.AmountMax.
type Moved struct {
	Issued   int64 // with new cards: created, generated, imported
	Added    int64 // to existing cards
	Removed  int64 // from them
	Redeemed int64
	Refunded int64 // by rollbacks
	Deleted  int64 // balances of cards deleted individually or with their campaign

	// Breakdown of Issued, Added and Removed by cause.
	IssuedSold, AddedSold, AddedGoodwill, AddedReplaced, RemovedCanceled, RemovedReplaced int64
}

// Owed returns the resulting liability.
func (m *Moved) Owed() int64 {
	return m.Issued + m.Added - m.Removed - m.Redeemed + m.Refunded - m.Deleted
}

func (m *Moved) list() [12]*int64 {
	return [...]*int64{&m.Issued, &m.Added, &m.Removed, &m.Redeemed, &m.Refunded, &m.Deleted,
		&m.IssuedSold, &m.AddedSold, &m.AddedGoodwill, &m.AddedReplaced, &m.RemovedCanceled, &m.RemovedReplaced}
}

// add adds o multiplied by times.
func (m *Moved) add(o *Moved, times int64) {
	from := o.list()
	for i, v := range m.list() {
		*v += times * *from[i]
	}
}

// flow holds the balance movements of one scope and fund, one step per timestamp. Each chunk starts
// with the running total, so the liability at any time is read from one key.
//
// The newest steps are in the head. A chunk is split off only once a later step exists, so its
// content depends only on the records (V1).
type flow struct {
	ended  bool // campaign deleted: refunds are written off immediately
	before Moved
	steps  []step // strictly ascending by timestamp
}

type step struct {
	stamp int64
	Moved
}

// flowSteps is the number of steps per key, about 250 bytes, rewritten by each commit that touches
// a card.
const flowSteps = 32

// reset makes f empty and keeps its memory.
func (f *flow) reset() { *f = flow{steps: f.steps[:0]} }

// move adds m to the step for stamp, appending one if needed.
func (f *flow) move(stamp int64, m *Moved) {
	if n := len(f.steps); n == 0 || f.steps[n-1].stamp != stamp {
		f.steps = append(f.steps, step{stamp: stamp})
	}
	f.steps[len(f.steps)-1].add(m, 1)
}

// until returns the total of the movements in f before stamp.
func (f *flow) until(stamp int64) Moved {
	sum := f.before
	for i := 0; i < len(f.steps) && f.steps[i].stamp < stamp; i++ {
		sum.add(&f.steps[i].Moved, 1)
	}
	return sum
}

// spill moves full chunks to their own keys. key is the head's.
func (f *flow) spill(key []byte, d *writeBuffer) {
	var space [keyBytesMax]byte
	prefix := append(space[:0], key[:len(key)-1]...)
	cut := 0
	for ; len(f.steps)-cut > flowSteps; cut += flowSteps {
		chunk := flow{before: f.before, steps: f.steps[cut : cut+flowSteps]}
		d.add(appendAt(prefix, partEntry, chunk.steps[0].stamp), &chunk)
		f.before = chunk.until(f.steps[cut+flowSteps].stamp)
	}
	if f.steps = slices.Delete(f.steps, 0, cut); cap(f.steps) > 2*flowSteps {
		f.steps = slices.Clone(f.steps)
	}
}

func (f *flow) appendTo(dst []byte) []byte {
	if len(f.steps) == 0 {
		return dst
	}
	ended := byte(0)
	if f.ended {
		ended = 1
	}
	dst = append(dst, ended)
	for _, v := range f.before.list() {
		dst = binary.AppendUvarint(dst, uint64(*v))
	}
	last := int64(0)
	for i := range f.steps {
		s := &f.steps[i]
		dst = binary.AppendUvarint(dst, uint64(s.stamp-last))
		last = s.stamp
		mask := uint64(0) // one bit for each sum that is not zero
		for bit, v := range s.list() {
			if *v != 0 {
				mask |= 1 << bit
			}
		}
		dst = binary.AppendUvarint(dst, mask)
		for _, v := range s.list() {
			if *v != 0 {
				dst = binary.AppendUvarint(dst, uint64(*v))
			}
		}
	}
	return dst
}

func (f *flow) decode(b []byte) error {
	in := binread.New(b)
	f.reset()
	f.ended = in.Uvarint() == 1
	for _, v := range f.before.list() {
		*v = int64(in.Uvarint())
	}
	stamp := int64(0)
	for in.Len() > 0 && len(f.steps) < flowSteps {
		delta, mask := int64(in.Uvarint()), in.Uvarint()
		if stamp += delta; !in.Ok() || delta <= 0 || stamp <= 0 {
			return errFormat
		}
		f.steps = append(f.steps, step{stamp: stamp})
		for bit, v := range f.steps[len(f.steps)-1].list() {
			if mask>>bit&1 == 1 {
				*v = int64(in.Uvarint())
			}
		}
	}
	if len(f.steps) == 0 {
		return errFormat
	}
	return finishDecode(&in)
}
