package shard

import (
	"bytes"
	"encoding/binary"
	"errors"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// The checksums of a snapshot say that it is what was written, not that what was
// written makes sense. What no command could have made must be refused at the
// door: behind it, it would panic in the middle of a redemption. Each case
// damages a sound shard in place and takes a formally perfect snapshot of it.
//
//test:norace
func TestRestoreRejects(t *testing.T) {
	f := func(want string, damage func(s *Shard, c *CodeView)) {
		t.Helper()
		w := formatWorld(t, life1+life2)
		damage(w.s, &w.look("d").View)
		rechain(w.s)
		var img bytes.Buffer
		fz, err := w.s.Snapshot()
		if err != nil {
			t.Fatal(err)
		}
		if _, err := fz.WriteTo(&img); err != nil {
			t.Fatal(err)
		}
		fz.Release()
		err = newWorld(t).s.Restore(&img)
		switch {
		case want == "" && err != nil:
			t.Errorf("refused: %v", err)
		case want != "" && (err == nil || !errors.Is(err, ErrFormat) || !strings.Contains(err.Error(), want)):
			t.Errorf("error %v, want one about %q", err, want)
		}
	}
	row := func(s *Shard, c *CodeView) codeRow { return s.codeRow(c.Slot, c.Ordinal) }
	extra := func(s *Shard, c *CodeView) extraBlock { return s.extraOf(c.Slot, row(s, c)) }
	f("", func(*Shard, *CodeView) {})
	f("time", func(s *Shard, _ *CodeView) { s.now = -1 })
	f("time", func(s *Shard, _ *CodeView) { s.now = stampMax + 1 })
	f("projects", func(s *Shard, _ *CodeView) { s.fences = make([]uint64, projectsMax+1) })
	f("campaign", func(s *Shard, _ *CodeView) { s.campaigns[1].Ordinal = 2 })
	f("campaign", func(s *Shard, _ *CodeView) { s.campaigns[1].Limit = -2 })
	f("order of jobs", func(s *Shard, _ *CodeView) { s.jobOrder = append(s.jobOrder, s.jobOrder[0]) })
	f("issue", func(s *Shard, c *CodeView) { row(s, c).setIssue(99) })
	f("flags", func(s *Shard, c *CodeView) { row(s, c).setFlag(1<<62, true) })
	f("flags", func(s *Shard, c *CodeView) { row(s, c).setFlag(flagUsed, true) })
	f("extra", func(s *Shard, c *CodeView) { extra(s, c).put(extraBalance, -1) })
	f("extra", func(s *Shard, c *CodeView) { extra(s, c).put(extraBalance, balanceMax+1) })
	f("", func(s *Shard, c *CodeView) { // points have come to a card that was nearly full
		extra(s, c).put(extraBalance, coupon.AmountMax+25)
		extra(s, c).put(extraIssued, coupon.AmountMax+25)
	})
	f("extra", func(s *Shard, c *CodeView) { extra(s, c).put(extraUsed, -1) })
	f("extra", func(s *Shard, c *CodeView) { extra(s, c).put(extraLimit, -2) })
	f("extra", func(s *Shard, c *CodeView) { extra(s, c).put(extraHolder, -1) })
	f("extra", func(s *Shard, c *CodeView) { extra(s, c).setMask(SpecOpening << 1) })
	f("extra", func(s *Shard, c *CodeView) { binary.LittleEndian.PutUint16(extra(s, c)[extraLengths+2:], 1) })
	f("order of codes", func(s *Shard, _ *CodeView) { s.order.n-- })
	f("sweep", func(s *Shard, _ *CodeView) { s.sweepAt[0] = 0 })
	f("sweep", func(s *Shard, _ *CodeView) { s.sweepAt[1] = s.journal.rows.len() + 2 })
	f("uses", func(s *Shard, _ *CodeView) {
		l := findWithoutExtra(s)
		l.setUse(l.use() | useMask)
	})
	f("record offset", func(s *Shard, _ *CodeView) { binary.LittleEndian.PutUint64(s.journal.at(3)[8:], 4) })
	f("record offset", func(s *Shard, c *CodeView) {
		s.journal.at(c.IssueSeq)[16]++ // the per-slot sequence of its id
	})
	f("record offset", func(s *Shard, _ *CodeView) { s.journal.at(1)[5] = 99 })
	f("record offset", func(s *Shard, _ *CodeView) {
		binary.LittleEndian.PutUint64(s.journal.at(2)[24:], uint64(stampMax)+1)
	})
	f("slot of a record", func(s *Shard, _ *CodeView) { s.journal.at(1)[23] = 0xff })
	f("record offset", func(s *Shard, _ *CodeView) {
		for seq := uint64(1); ; seq++ {
			if rec := s.journal.at(seq); rec.Kind() == KindOrder {
				rec[len(rec)-1] = 0xff // the slot of its last redemption
				return
			}
		}
	})
	f("slots of another shard", func(s *Shard, _ *CodeView) { s.cfg.Epoch++ })
}

// The same for meters and reservations: a free row that is linked twice would make one
// meter of two, and credits that are held but not there a balance below zero.
//
//test:norace
func TestRestoreRejectsMetersAndReservations(t *testing.T) {
	f := func(want string, damage func(s *Shard, used, free *slot, h *reservation)) {
		t.Helper()
		w := formatWorld(t, life1+life2)
		var used, free *slot
		for i := range w.s.slots {
			if t := &w.s.slots[i]; t.freeMeter != 0 {
				free = t
			} else if t.meters.n != 0 {
				used = t
			}
		}
		damage(w.s, used, free, w.s.reservations.queue[0])
		var img bytes.Buffer
		fz, err := w.s.Snapshot()
		if err != nil {
			t.Fatal(err)
		}
		if _, err := fz.WriteTo(&img); err != nil {
			t.Fatal(err)
		}
		err = newWorld(t).s.Restore(&img)
		if want == "" && err != nil || want != "" && (!errors.Is(err, ErrFormat) || !strings.Contains(err.Error(), want)) {
			t.Errorf("error %v, want one about %q", err, want)
		}
	}
	row := func(s *Shard, t *slot) meterRow { return t.meters.at(t.a, 0, meterRowBytes) }
	f("", func(*Shard, *slot, *slot, *reservation) {})
	f("hand", func(s *Shard, _, _ *slot, _ *reservation) { s.meterSweep.slot = coupon.Slots })
	f("meter", func(s *Shard, used, _ *slot, _ *reservation) { row(s, used).setUsed(0) })
	f("meter", func(s *Shard, used, _ *slot, _ *reservation) { row(s, used)[0] ^= 1 })
	f("free meters", func(_ *Shard, used, _ *slot, _ *reservation) { used.freeMeter = 1 })
	f("free meters", func(_ *Shard, _, free *slot, _ *reservation) { free.freeMeter = 0 })
	f("free meters", func(_ *Shard, _, free *slot, _ *reservation) { free.freeMeter = 99 })
	f("free meters", func(s *Shard, _, free *slot, _ *reservation) { row(s, free).setUsed(1) })
	f("reservation", func(s *Shard, _, _ *slot, h *reservation) { h.until = s.now })
	f("reservation", func(_ *Shard, _, _ *slot, h *reservation) { h.name = coupon.Hash{} })
	f("reservation", func(_ *Shard, _, _ *slot, h *reservation) { h.parts = nil })
	f("reservation", func(_ *Shard, _, _ *slot, h *reservation) { h.customer.Slot = coupon.Slots })
	f("reservation", func(s *Shard, _, _ *slot, h *reservation) { s.reservations.queue = append(s.reservations.queue, h) })
	f("code of a reservation", func(_ *Shard, _, _ *slot, h *reservation) { h.parts[0].ordinal = 99 })
	f("code of a reservation", func(_ *Shard, _, _ *slot, h *reservation) { h.parts[0].campaign = 99 })
	f("code of a reservation", func(_ *Shard, _, _ *slot, h *reservation) { h.parts[0].applied = -1 })
	f("sum of reservations", func(_ *Shard, _, _ *slot, h *reservation) { h.parts[0].gift = 1 })
	f("merge of customers", func(s *Shard, _, _ *slot, _ *reservation) {
		_, row := s.merges.add(s.common, mergeRowBytes)
		row[0], row[8] = 1, 1 // into oneself
	})
	// Whoever forgets a customer ends every id: one that is not there would be a panic.
	merged := func(s *Shard, off int) coupon.ID {
		return codec.UnpackID(binary.LittleEndian.Uint64(s.merges.at(s.common, 0, mergeRowBytes)[off:]))
	}
	for off := range 2 {
		f("merge of customers", func(s *Shard, _, _ *slot, _ *reservation) { s.merges.at(s.common, 0, mergeRowBytes)[8*off+2] ^= 1 })
		f("merge of customers", func(s *Shard, _, _ *slot, _ *reservation) {
			row, _ := s.customerOf(merged(s, 8*off))
			row.put32(52, row.flags()|customerErased)
		})
	}
	f("merge of customers", func(s *Shard, _, _ *slot, _ *reservation) {
		row, _ := s.customerOf(merged(s, 0))
		row.put32(52, row.flags()&^customerMerged)
	})
	f("name", func(s *Shard, t, _ *slot, _ *reservation) {
		_, row := t.names.add(t.a, nameRowBytes)
		row[15] = 1 // of nobody
	})
}

// Numbers of codes and customers have 20 bits; a snapshot that says more, or more
// than follows, is refused before anything is allocated for it.
//
//test:norace
func TestRestoreBoundsASlot(t *testing.T) {
	var img bytes.Buffer
	fz, err := newWorld(t).s.Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	if _, err := fz.WriteTo(&img); err != nil {
		t.Fatal(err)
	}
	b := img.Bytes()
	last := b[len(b)-8-4-4-34:] // the last slot; behind it no reservations, no cancelled orders and an empty journal
	if binary.LittleEndian.Uint16(last) != coupon.Slots-1 {
		t.Fatalf("the last slot begins with % x", last[:2])
	}
	for off := 2; off < 34; off += 4 {
		for _, n := range []uint32{1, codesPerSlotMax + 1, codesPerSlotMax + 2, 1<<32 - 1} {
			binary.LittleEndian.PutUint32(last[off:], n)
			s := newWorld(t).s
			if err := s.Restore(bytes.NewReader(b)); err == nil || !errors.Is(err, ErrFormat) {
				t.Errorf("%d rows at %d: error %v", n, off, err)
			}
			if used := usedBy(s); used > 1<<20 {
				t.Errorf("%d rows at %d: %d bytes taken", n, off, used)
			}
		}
		binary.LittleEndian.PutUint32(last[off:], 0)
	}
}

// findWithoutExtra returns the row of a used code without an extra block.
func findWithoutExtra(s *Shard) codeRow {
	for slot := range uint16(coupon.Slots) {
		for i := range s.slots[slot].codes.n {
			if r := s.codeRow(slot, i); !r.has(flagExtra) && r.lastUse() != 0 {
				return r
			}
		}
	}
	return nil
}

// rechain makes the digest of a journal that was changed in place.
func rechain(s *Shard) {
	s.journal.chain = 0
	for seq := uint64(1); seq <= s.journal.last(); seq++ {
		s.journal.chain = record.ChainDigest(s.journal.chain, s.journal.at(seq))
	}
}

// A journal that was changed behind the digest is noticed.
func TestRestoreChecksTheJournalsDigest(t *testing.T) {
	w := formatWorld(t, life1+life2)
	rec := w.s.journal.at(5)
	rec[len(rec)-1] ^= 1
	var img bytes.Buffer
	fz, err := w.s.Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	if _, err := fz.WriteTo(&img); err != nil {
		t.Fatal(err)
	}
	if err := newWorld(t).s.Restore(&img); err == nil || !errors.Is(err, ErrFormat) {
		t.Fatalf("error %v", err)
	}
}

// A snapshot cut off anywhere is refused, also where nothing but zeros is missing.
//
//test:norace
func TestRestoreRejectsEveryPrefix(t *testing.T) {
	w := formatWorld(t, life1+life2)
	var img bytes.Buffer
	fz, err := w.s.Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	if _, err := fz.WriteTo(&img); err != nil {
		t.Fatal(err)
	}
	b := img.Bytes()
	s := newWorld(t).s
	for n := 0; n < len(b); n += 1 + n/50 {
		if err := s.Restore(bytes.NewReader(b[:n])); err == nil || !errors.Is(err, ErrFormat) {
			t.Fatalf("%d of %d bytes: error %v", n, len(b), err)
		}
	}
	if err := s.Restore(bytes.NewReader(append(bytes.Clone(b), 0))); err == nil {
		t.Fatal("a byte too many was taken")
	}
	if err := s.Restore(bytes.NewReader(b)); err != nil {
		t.Fatal(err)
	}
}
