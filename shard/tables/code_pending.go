package tables

import (
	"cmp"
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/internal/money"
)

// Pendings lists earned points that activate later. They enter the balance at their activation
// time, and their record is written before the next balance change. They precede the lots in the
// extra block, in activation order, flagged by hasPending:
//
//	{id u64, from i64, until i64, amount i64, details length u16, details} | total bytes u16
type Pendings []byte

const (
	pendingFixedBytes = 34
	// PendingMax bounds a card's pending entries. With PendingDetailsMax, their size fits 16 bits.
	PendingMax        = 100
	PendingDetailsMax = 600
	hasPending        = uint32(1) << 30
	pendingsBytesMax  = PendingMax*(pendingFixedBytes+PendingDetailsMax) + 2
)

// Pending is an entry of pending points, usually earned by an order.
type Pending struct {
	ID     coupon.ID // of the record that made it
	From   int64     // activation time
	Until  int64     // expiration time; 0 for never
	Amount int64
	// Details is copied to the activation record.
	Details []byte
}

func (p Pendings) first() (e Pending, rest Pendings, ok bool) {
	if len(p) < pendingFixedBytes {
		return e, nil, false
	}

	le := binary.LittleEndian
	end := pendingFixedBytes + int(le.Uint16(p[32:]))

	if end > len(p) {
		return e, nil, false
	}

	e = Pending{codec.UnpackID(le.Uint64(p)), int64(le.Uint64(p[8:])), int64(le.Uint64(p[16:])), int64(le.Uint64(p[24:])), p[pendingFixedBytes:end:end]}
	return e, p[end:], true
}

func (p Pendings) add(e *Pending) Pendings {
	le := binary.LittleEndian
	p = le.AppendUint64(p, codec.PackID(e.ID))

	for _, v := range [...]int64{e.From, e.Until, e.Amount} {
		p = le.AppendUint64(p, uint64(v))
	}

	return append(le.AppendUint16(p, uint16(len(e.Details))), e.Details...)
}

// List returns the entries in order of activation.
func (p Pendings) List() (all []Pending) {
	for e, rest, ok := p.first(); ok; e, rest, ok = rest.first() {
		all = append(all, e)
	}

	return all
}

// PendingsOf sorts and encodes entries.
func PendingsOf(all []Pending) (p Pendings) {
	slices.SortFunc(all, func(a, b Pending) int {
		return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(codec.PackID(a.ID), codec.PackID(b.ID)))
	})

	for i := range all {
		p = p.add(&all[i])
	}

	return p
}

func (p Pendings) valid() bool {
	n, last := 0, int64(0)

	for ; len(p) > 0; n++ {
		e, rest, ok := p.first()

		hasValidAmount := e.Amount > 0 && e.Amount <= money.AmountMax
		hasValidDates := e.From > 0 && e.From >= last && e.From <= StampMax && e.Until >= 0

		if !ok || !hasValidAmount || !hasValidDates || e.ID.Slot >= coupon.Slots {
			return false
		}

		p, last = rest, e.From
	}

	return n > 0 && n <= PendingMax
}

// Size returns the bytes that p takes in an extra block.
func (p Pendings) Size() int {
	if len(p) == 0 {
		return 0
	}

	return len(p) + 2
}

func (b extraBlock) pendings() Pendings {
	end := len(b) - b.lots().Size() - 2
	if binary.LittleEndian.Uint32(b)&hasPending == 0 || end < extraFixedBytes {
		return nil
	}

	begin := max(end-int(binary.LittleEndian.Uint16(b[end:])), extraFixedBytes)
	return Pendings(b[begin:end:end])
}

// EachPending calls f for each pending entry in activation order. Details aliases v.
func (v *CodeView) EachPending(f func(Pending)) {
	for e, rest, ok := v.pending.first(); ok; e, rest, ok = rest.first() {
		f(e)
	}
}
