package shard

import (
	"bytes"
	"errors"
	"math"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/shard/tables"
)

// fuzzShard is small and has something to meet in slot 0x123: a code, a gift card, a
// customer, an order that redeemed both and a session that holds the card.
func fuzzShard(t testing.TB) *Shard {
	s := New(Config{Last: coupon.Slots - 1, Epoch: 1})
	t.Cleanup(s.Close)
	commands := formatCommands()
	commands = append([]*command{commands[journal.KindCampaign-1]}, commands...) // which comes before its codes
	for i, c := range commands {
		c.h.Epoch, c.h.NotAfter, c.h.BasisMask, c.h.ValidFrom = 1, math.MaxInt64, 0, tables.AlwaysFrom
		c.h.CatalogIndex, c.h.Flags = 1000, 0
		c.h.Key.Lo += uint64(i)
		switch q := c.body.(type) {
		case *tables.Campaign:
			q.Ended = false
		case *Create:
			q.Code.Spec = tables.Spec{Mask: tables.SpecGift, Gift: 100, Currency: 978}
		case *Import:
			q.Codes[0].Issued = []byte("C")
		default:
			continue
		}
		if err := s.Apply(1, [][]byte{c.encode()}, nil); err != nil {
			t.Fatal(err)
		}
	}
	replies := make([]Reply, 2)
	if err := s.Apply(1, [][]byte{fuzzOrder(0).encode(), fuzzOrder(1000).encode()}, replies); err != nil ||
		replies[0].ID != fuzzParent || replies[1].ReservedUntil != 1000 {
		t.Fatalf("%+v, %v", replies, err)
	}
	return s
}

func fuzzHeader(kind journal.Kind) Header {
	return Header{Kind: kind, Slot: 0x123, Epoch: 1, NotAfter: math.MaxInt64, CatalogIndex: 1000, ValidFrom: tables.AlwaysFrom, ValidUntil: tables.AlwaysUntil}
}

// fuzzOrder redeems the card and the code of fuzzShard, or reserves the card.
func fuzzOrder(holdUntil int64) *command {
	meter := coupon.Hash{Hi: 0x123<<52 | 9, Lo: 9}
	q := &Order{Project: 2, Customer: coupon.ID{Slot: 2, Seq: 3 + uint64(holdUntil)}, Session: coupon.Hash{Hi: 5, Lo: 6}, ReserveUntil: holdUntil, Parts: []Part{
		{Slot: 0x123, Campaign: 3, Gift: 20, GiftMax: 20, Takes: []Take{{meter, journal.MeasureCredits, ScopeIdentifier, false, 90, tables.AlwaysUntil, false, false}}},
		{Slot: 0x123, Ordinal: 2, Campaign: 3, Applied: 5}}}
	if holdUntil != 0 {
		q.Parts = q.Parts[:1]
	}
	return &command{fuzzHeader(journal.KindOrder), q}
}

// fuzzParent is the order that fuzzShard redeemed: behind it are its two redemptions.
var fuzzParent = coupon.ID{Slot: 0x123, Seq: 4}

func fuzzReversal(kind journal.Kind) *command {
	q := &Reversal{Parent: fuzzParent, Project: 2}
	for i := range uint64(2) {
		q.Children = append(q.Children, Rollback{Redemption: coupon.ID{Slot: 0x123, Seq: fuzzParent.Seq + 1 + i}, Project: 2, Amount: RollbackAll})
		if kind == journal.KindReturn {
			q.Goods, q.Children[i].Amount = true, 3
		}
	}
	return &command{fuzzHeader(kind), q}
}

// A committed entry that panics stops every replica at the same place for ever.
// And what Apply accepts, Restore must: else the shard dies at its next start.
//
//test:norace
func FuzzApply(f *testing.F) {
	for _, c := range formatCommands() {
		c.h.Epoch, c.h.NotAfter, c.h.BasisMask, c.h.CatalogIndex = 1, math.MaxInt64, 0, 1000
		f.Add(int64(5), c.encode())
		c.h.Slot, c.h.Key = 0, coupon.Hash{}
		f.Add(int64(math.MaxInt64), c.encode())
	}
	for _, c := range []*command{fuzzOrder(0), fuzzOrder(2000), fuzzReversal(journal.KindOrderRollback), fuzzReversal(journal.KindReturn),
		{fuzzHeader(journal.KindRollback), &fuzzReversal(journal.KindOrderRollback).body.(*Reversal).Children[0]},
		{fuzzHeader(journal.KindRelease), &Release{Session: coupon.Hash{Hi: 5, Lo: 6}}}} {
		f.Add(int64(5), c.encode())
	}
	f.Fuzz(func(t *testing.T, stamp int64, cmd []byte) {
		s := fuzzShard(t)
		replies := make([]Reply, 2)
		err := s.Apply(stamp, [][]byte{cmd, cmd}, replies)
		if err != nil {
			if !errors.Is(err, codec.ErrFormat) {
				t.Fatalf("an error of another family: %v", err)
			}
			if stamp <= tables.StampMax && Verify(cmd) == nil {
				t.Fatalf("verified, but Apply stops: %v", err)
			}
			return
		}
		if err := Verify(cmd); err != nil && replies[0].Outcome != coupon.Moved {
			t.Fatalf("applied, but not verified: %v", err)
		}
		if replies[0].Outcome == coupon.OK && replies[0].Seq != 0 && replies[0].Stamp > tables.StampMax {
			t.Fatalf("stamped %d", replies[0].Stamp)
		}
		var img bytes.Buffer
		fz, err := s.Snapshot()
		if err != nil {
			t.Fatal(err)
		}
		if _, err := fz.WriteTo(&img); err != nil {
			t.Fatal(err)
		}
		fz.Release()
		back := New(Config{Last: coupon.Slots - 1, Epoch: 1})
		defer back.Close()
		if err := back.Restore(&img); err != nil {
			t.Fatalf("applied, but its snapshot is refused: %v", err)
		}
		if mustDigest(t, back) != mustDigest(t, s) {
			t.Fatal("S9: the restored shard has another digest")
		}
	})
}

// The header is read before anything is known of a command.
func FuzzDecodeHeader(f *testing.F) {
	f.Add(formatCommands()[0].encode())
	f.Fuzz(func(t *testing.T, b []byte) {
		var h Header
		body, err := DecodeHeader(b, &h)
		if err != nil {
			if !errors.Is(err, codec.ErrFormat) {
				t.Fatal(err)
			}
			return
		}
		if again := append(AppendHeader(nil, &h), body...); !bytes.Equal(again, b) {
			t.Fatalf("read %x, written %x", b, again)
		}
	})
}

// Journal records come from snapshots and, later, from segments on disk.
func FuzzDecodeRecord(f *testing.F) {
	rec := formatRecord()
	f.Add(journal.Append(nil, &rec))
	f.Fuzz(func(t *testing.T, b []byte) {
		var rec, again journal.Record
		if err := journal.DecodeRecord(b, &rec); err != nil {
			if !errors.Is(err, codec.ErrFormat) {
				t.Fatal(err)
			}
			return
		}
		for tag := range journal.Tag(20) {
			journal.DetailOf(rec.Details, tag)
		}
		if err := journal.DecodeRecord(journal.Append(nil, &rec), &again); err != nil || again.Seq != rec.Seq || journal.Encoded(b).Anchor() == math.MaxUint64 {
			t.Fatalf("%+v, read again: %+v, %v", rec, again, err)
		}
	})
}

// A damaged snapshot must be refused, not crash, hang or eat the memory. The digest
// of the journal hides most changes of it from this test: TestRestoreRejects
// makes those with the right digest.
//
//test:norace
func FuzzRestore(f *testing.F) {
	var img bytes.Buffer
	fz, err := fuzzShard(f).Snapshot()
	if err != nil {
		f.Fatal(err)
	}
	if _, err := fz.WriteTo(&img); err != nil {
		f.Fatal(err)
	}
	whole := img.Bytes()
	slot := bytes.Index(whole, []byte("SUMMER"))
	for _, pos := range []int{0, 6, 30, 54, 58, 62, 66, 80, slot - 20, slot - 8, slot, slot + 8, slot + 16, slot + 60, len(whole) - 10} {
		f.Add(uint32(pos), []byte{0xff, 0xff, 0xff, 0xff}, uint32(0))
		f.Add(uint32(pos), []byte{1}, uint32(pos))
	}
	f.Fuzz(func(t *testing.T, pos uint32, patch []byte, cut uint32) {
		b := bytes.Clone(whole)
		copy(b[int(pos)%len(b):], patch)
		b = b[:len(b)-int(cut)%len(b)]
		s := New(Config{Last: coupon.Slots - 1, Epoch: 1})
		defer s.Close()
		if err := s.Restore(bytes.NewReader(b)); err != nil {
			if !errors.Is(err, codec.ErrFormat) {
				t.Fatalf("an error of another family: %v", err)
			}
			return
		}
		var l Look
		for slot := range uint16(coupon.Slots) {
			s.Look(&Query{ByPlace: true, Slot: slot}, &l)
		}
		mustDigest(t, s)
	})
}
