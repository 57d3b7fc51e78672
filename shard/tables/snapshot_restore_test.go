package tables

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/internal/money"
)

// The checksums of a snapshot say that it is what was written, not that what was
// written makes sense. What no command could have made must be refused at the
// door: behind it, it would panic in the middle of a redemption. Each case
// damages a sound shard in place and takes a formally perfect snapshot of it.
//
//test:norace
func TestRestoreRejects(t *testing.T) {
	f := func(want string, damage func(s *Set, c *CodeView)) {
		t.Helper()
		s := goldenSet(t)
		damage(s, viewOfText(t, s, "D"))
		rechain(s)
		img := bytes.NewBuffer(imageOf(t, s))
		err := newSet(t).Restore(img)
		switch {
		case want == "" && err != nil:
			t.Errorf("refused: %v", err)
		case want != "" && (err == nil || !errors.Is(err, codec.ErrFormat) || !strings.Contains(err.Error(), want)):
			t.Errorf("error %v, want one about %q", err, want)
		}
	}
	row := func(s *Set, c *CodeView) *codeRow { return s.Codes.At(c.Slot, c.Ordinal).row }
	extra := func(s *Set, c *CodeView) extraBlock { return s.Codes.At(c.Slot, c.Ordinal).extra() }
	f("", func(*Set, *CodeView) {})
	f("time", func(s *Set, _ *CodeView) { s.Clock.Set(-1) })
	f("time", func(s *Set, _ *CodeView) { s.Clock.Set(StampMax + 1) })
	f("projects", func(s *Set, _ *CodeView) { s.Campaigns.fences = make([]uint64, ProjectsMax+1) })
	f("campaign", func(s *Set, _ *CodeView) { s.Campaigns.rows[1].Ordinal = 2 })
	f("campaign", func(s *Set, _ *CodeView) { s.Campaigns.rows[1].Limit = -2 })
	f("order of jobs", func(s *Set, _ *CodeView) { s.Jobs.rows = append(s.Jobs.rows, s.Jobs.rows[0]) })
	f("issue", func(s *Set, c *CodeView) { row(s, c).setIssue(99) })
	f("flags", func(s *Set, c *CodeView) { row(s, c).setFlag(1<<62, true) })
	f("flags", func(s *Set, c *CodeView) { row(s, c).setFlag(flagUsed, true) })
	f("extra", func(s *Set, c *CodeView) { extra(s, c).put(extraBalance, -1) })
	f("extra", func(s *Set, c *CodeView) { extra(s, c).put(extraBalance, balanceMax+1) })
	f("", func(s *Set, c *CodeView) { // points have come to a card that was nearly full
		extra(s, c).put(extraBalance, money.AmountMax+25)
		extra(s, c).put(extraIssued, money.AmountMax+25)
	})
	f("extra", func(s *Set, c *CodeView) { extra(s, c).put(extraUsed, -1) })
	f("extra", func(s *Set, c *CodeView) { extra(s, c).put(extraLimit, -2) })
	f("extra", func(s *Set, c *CodeView) { extra(s, c).put(extraHolder, -1) })
	f("extra", func(s *Set, c *CodeView) { extra(s, c).setMask(SpecOpening << 1) })
	f("extra", func(s *Set, c *CodeView) { binary.LittleEndian.PutUint16(extra(s, c)[extraLengths+2:], 1) })
	f("order of codes", func(s *Set, _ *CodeView) { s.Codes.order.n-- })
	f("sweep", func(s *Set, _ *CodeView) { s.Receipts.cursors[0] = 0 })
	f("sweep", func(s *Set, _ *CodeView) { s.Receipts.cursors[1] = s.Journal.rows.len() + 2 })
	f("uses", func(s *Set, _ *CodeView) {
		l := findWithoutExtra(s)
		l.setUse(l.use() | useMask)
	})
	f("record offset", func(s *Set, _ *CodeView) { binary.LittleEndian.PutUint64(s.Journal.at(3)[8:], 4) })
	f("record offset", func(s *Set, c *CodeView) {
		s.Journal.at(c.IssueSeq)[16]++ // the per-slot sequence of its id
	})
	f("record offset", func(s *Set, _ *CodeView) { s.Journal.at(1)[5] = 99 })
	f("record offset", func(s *Set, _ *CodeView) {
		binary.LittleEndian.PutUint64(s.Journal.at(2)[24:], uint64(StampMax)+1)
	})
	f("slot of a record", func(s *Set, _ *CodeView) { s.Journal.at(1)[23] = 0xff })
	f("record offset", func(s *Set, _ *CodeView) {
		for seq := uint64(1); ; seq++ {
			if rec := s.Journal.at(seq); rec.Kind() == journal.KindOrder {
				rec[len(rec)-1] = 0xff // the slot of its last redemption
				return
			}
		}
	})
	f("slots of another shard", func(s *Set, _ *CodeView) { s.config.Slots.Epoch++ })
}

// The same for meters and reservations: a free row that is linked twice would make one
// meter of two, and credits that are held but not there a balance below zero.
//
//test:norace
func TestRestoreRejectsMetersAndReservations(t *testing.T) {
	f := func(want string, damage func(s *Set, used, free *meterSlot, h *Reservation)) {
		t.Helper()
		s := goldenSet(t)
		var used, free *meterSlot
		for i := range s.Meters.slots {
			if t := &s.Meters.slots[i]; t.free != 0 {
				free = t
			} else if t.rows.n != 0 {
				used = t
			}
		}
		damage(s, used, free, s.Reservations.queue[0])
		img := bytes.NewBuffer(imageOf(t, s))
		err := newSet(t).Restore(img)
		if want == "" && err != nil || want != "" && (!errors.Is(err, codec.ErrFormat) || !strings.Contains(err.Error(), want)) {
			t.Errorf("error %v, want one about %q", err, want)
		}
	}
	row := func(s *Set, t *meterSlot) meterRow { return t.rows.at(t.arena, 0, meterRowBytes) }
	f("", func(*Set, *meterSlot, *meterSlot, *Reservation) {})
	f("hand", func(s *Set, _, _ *meterSlot, _ *Reservation) { s.Meters.cursor.slot = coupon.Slots })
	f("meter", func(s *Set, used, _ *meterSlot, _ *Reservation) { row(s, used).setUsed(0) })
	f("meter", func(s *Set, used, _ *meterSlot, _ *Reservation) { row(s, used)[0] ^= 1 })
	f("free meters", func(_ *Set, used, _ *meterSlot, _ *Reservation) { used.free = 1 })
	f("free meters", func(_ *Set, _, free *meterSlot, _ *Reservation) { free.free = 0 })
	f("free meters", func(_ *Set, _, free *meterSlot, _ *Reservation) { free.free = 99 })
	f("free meters", func(s *Set, _, free *meterSlot, _ *Reservation) { row(s, free).setUsed(1) })
	f("reservation", func(s *Set, _, _ *meterSlot, h *Reservation) { h.session.Until = s.Clock.Now() })
	f("reservation", func(_ *Set, _, _ *meterSlot, h *Reservation) { h.session.Name = coupon.Hash{} })
	f("reservation", func(_ *Set, _, _ *meterSlot, h *Reservation) { h.parts = nil })
	f("reservation", func(_ *Set, _, _ *meterSlot, h *Reservation) { h.session.Customer.Slot = coupon.Slots })
	f("reservation", func(s *Set, _, _ *meterSlot, h *Reservation) { s.Reservations.queue = append(s.Reservations.queue, h) })
	f("code of a reservation", func(_ *Set, _, _ *meterSlot, h *Reservation) { h.parts[0].Code.Ordinal = 99 })
	f("code of a reservation", func(_ *Set, _, _ *meterSlot, h *Reservation) { h.parts[0].Campaign = 99 })
	f("code of a reservation", func(_ *Set, _, _ *meterSlot, h *Reservation) { h.parts[0].Applied = -1 })
	f("sum of reservations", func(_ *Set, _, _ *meterSlot, h *Reservation) { h.parts[0].Gift = 1 })
	f("merge of customers", func(s *Set, _, _ *meterSlot, _ *Reservation) {
		_, row := s.Customers.merges.add(s.Customers.common, mergeRowBytes)
		row[0], row[8] = 1, 1 // into oneself
	})
	// Whoever forgets a customer ends every id: one that is not there would be a panic.
	merged := func(s *Set, off int) coupon.ID {
		return codec.UnpackID(binary.LittleEndian.Uint64(s.Customers.merges.at(s.Customers.common, 0, mergeRowBytes)[off:]))
	}
	for off := range 2 {
		f("merge of customers", func(s *Set, _, _ *meterSlot, _ *Reservation) {
			s.Customers.merges.at(s.Customers.common, 0, mergeRowBytes)[8*off+2] ^= 1
		})
		f("merge of customers", func(s *Set, _, _ *meterSlot, _ *Reservation) {
			row := s.Customers.ByID(merged(s, 8*off)).row
			row.put32(52, row.flags()|customerErased)
		})
	}
	f("merge of customers", func(s *Set, _, _ *meterSlot, _ *Reservation) {
		row := s.Customers.ByID(merged(s, 0)).row
		row.put32(52, row.flags()&^customerMerged)
	})
	f("name", func(s *Set, _, _ *meterSlot, _ *Reservation) {
		_, row := s.Customers.addNameRow(0)
		row[15] = 1 // of nobody
	})
}

// Numbers of codes and customers have 20 bits; a snapshot that says more, or more
// than follows, is refused before anything is allocated for it.
//
//test:norace
func TestRestoreBoundsASlot(t *testing.T) {
	b := imageOf(t, newSet(t))
	last := b[len(b)-8-4-4-34:] // the last slot; behind it no reservations, no cancelled orders and an empty journal
	if binary.LittleEndian.Uint16(last) != coupon.Slots-1 {
		t.Fatalf("the last slot begins with % x", last[:2])
	}
	for off := 2; off < 34; off += 4 {
		for _, n := range []uint32{1, codesPerSlotMax + 1, codesPerSlotMax + 2, 1<<32 - 1} {
			binary.LittleEndian.PutUint32(last[off:], n)
			s := newSet(t)
			if err := s.Restore(bytes.NewReader(b)); err == nil || !errors.Is(err, codec.ErrFormat) {
				t.Errorf("%d rows at %d: error %v", n, off, err)
			}
			if used, _ := s.memory.sizes(); used > 1<<20 {
				t.Errorf("%d rows at %d: %d bytes taken", n, off, used)
			}
		}
		binary.LittleEndian.PutUint32(last[off:], 0)
	}
}

// findWithoutExtra returns the row of a used code without an extra block.
func findWithoutExtra(s *Set) *codeRow {
	for slot := range uint16(coupon.Slots) {
		for i := range s.Codes.slots[slot].rows.n {
			if r := s.Codes.At(slot, i).row; !r.has(flagExtra) && r.lastUse() != 0 {
				return r
			}
		}
	}
	return nil
}

// rechain makes the digest of a journal that was changed in place.
func rechain(s *Set) {
	s.Journal.chain = 0
	for seq := uint64(1); seq <= s.Journal.Last(); seq++ {
		s.Journal.chain = journal.ChainDigest(s.Journal.chain, s.Journal.at(seq))
	}
}

// A journal that was changed behind the digest is noticed.
func TestRestoreChecksTheJournalsDigest(t *testing.T) {
	s := goldenSet(t)
	rec := s.Journal.at(5)
	rec[len(rec)-1] ^= 1
	img := bytes.NewBuffer(imageOf(t, s))
	if err := newSet(t).Restore(img); err == nil || !errors.Is(err, codec.ErrFormat) {
		t.Fatalf("error %v", err)
	}
}

// A snapshot cut off anywhere is refused, also where nothing but zeros is missing.
//
//test:norace
func TestRestoreRejectsEveryPrefix(t *testing.T) {
	s := goldenSet(t)
	b := imageOf(t, s)
	for n := 0; n < len(b); n += 1 + n/50 {
		if err := s.Restore(bytes.NewReader(b[:n])); err == nil || !errors.Is(err, codec.ErrFormat) {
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

// goldenSet restores the recorded snapshot of a shard that has rows in every table.
func goldenSet(t *testing.T) *Set {
	t.Helper()

	text, err := os.ReadFile("../testdata/formats.golden")
	must(t, err)

	sections := map[string]string{}
	for line := range strings.Lines(string(text)) {
		if words := strings.Fields(line); words[0] == "snapshot" {
			sections[words[1]] = words[2]
		}
	}

	parts := []string{sections["meta"], sections["issues"], sections["order"], sections["forgotten"], sections["merges"]}
	for slot := range coupon.Slots {
		empty := fmt.Sprintf("%02x%02x%064x", slot%256, slot/256, 0)
		parts = append(parts, cmp.Or(sections[fmt.Sprint("slot-", slot)], empty))
	}

	image, err := hex.DecodeString(strings.Join(append(parts, sections["reservations"], sections["cancelled"], sections["journal"]), ""))
	must(t, err)

	return restore(t, append([]byte("SHRD\x03\x00"), image...))
}

func viewOfText(t *testing.T, s *Set, text string) *CodeView {
	t.Helper()

	log := s.Codes.CreationLog()
	for i := range log.Codes() {
		place, _ := log.Place(i)
		if code := s.Codes.At(place.Slot, place.Ordinal); string(code.Text()) == text {
			return viewOf(code)
		}
	}

	t.Fatalf("no code %s", text)

	return nil
}
