package node

import (
	"bytes"
	"errors"
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Whatever is read as a list is written back as it was.
func FuzzErasures(f *testing.F) {
	tag := coupon.Hash{Hi: 1, Lo: 2}
	whole := EncodeErasures(tag, []tables.Forgotten{{ID: coupon.ID{Slot: 3, Seq: 1<<40 | 4}, Stamp: 5}, {ID: coupon.ID{Seq: 6}, Stamp: -7}})
	for _, n := range []int{0, erasureHeaderBytes, erasureHeaderBytes + erasureBytes, len(whole) - 1, len(whole)} {
		f.Add(whole[:n])
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		list, torn, err := decodeErasures(b, tag)
		if err != nil {
			return
		}
		size := len(EncodeErasures(tag, list))
		again, _, err := decodeErasures(b[:size], tag)
		if err != nil || !slices.Equal(again, list) || torn == (len(b) == size) {
			t.Errorf("%d entries, torn %v, of %d bytes", len(list), torn, len(b))
		}
	})
}

// An append of several pages of which power loss left only the last was never
// acknowledged. A hole in an earlier append is damage.
func TestTornAppendsWithHoles(t *testing.T) {
	tag := coupon.Hash{Hi: 1, Lo: 2}
	b := appendErasureHeader(nil, tag)
	for i := range 400 {
		before := i
		if i >= 100 {
			before = i - 100
		}
		b = appendErasure(b, tables.Forgotten{ID: coupon.ID{Slot: 1, Seq: uint64(i + 1)}, Stamp: int64(i)}, before)
	}
	torn := bytes.Clone(b)
	clear(torn[erasureHeaderBytes+100*erasureBytes : 4096])
	if got, torn, err := decodeErasures(torn, tag); err != nil || len(got) != 100 || !torn {
		t.Errorf("%d entries, torn %v, %v", len(got), torn, err)
	}
	clear(b[erasureHeaderBytes+99*erasureBytes : 4096])
	if _, _, err := decodeErasures(b, tag); !errors.Is(err, errErasuresDamaged) {
		t.Errorf("a hole in an acknowledged append: %v", err)
	}
}

// A list that is damaged in its middle, or another cluster's, must not be taken
// for what it is not: it would forget nobody, or strangers.
func TestDamagedListsAreRejected(t *testing.T) {
	tag := coupon.Hash{Hi: 1, Lo: 2}
	list := []tables.Forgotten{{ID: coupon.ID{Slot: 3, Seq: 1<<40 | 4}, Stamp: 5}, {ID: coupon.ID{Slot: coupon.Slots - 1, Seq: 6}, Stamp: 7}, {ID: coupon.ID{Slot: 0, Seq: 8}, Stamp: 9}}
	whole := EncodeErasures(tag, list)
	if got, torn, err := decodeErasures(whole, tag); err != nil || torn || !slices.Equal(got, list) {
		t.Fatalf("%v %v %v", got, torn, err)
	}
	for i := range whole {
		bad := bytes.Clone(whole)
		bad[i] ^= 1
		got, torn, err := decodeErasures(bad, tag)
		switch {
		case i < 8:
			if !errors.Is(err, errErasuresDamaged) {
				t.Errorf("byte %d: %v", i, err)
			}
		case i < erasureHeaderBytes:
			if !errors.Is(err, errErasuresForeign) {
				t.Errorf("byte %d: %v", i, err)
			}
		case i < len(whole)-erasureBytes:
			if !errors.Is(err, errErasuresDamaged) {
				t.Errorf("byte %d: %v", i, err)
			}
		case err != nil || !torn || !slices.Equal(got, list[:2]):
			t.Errorf("byte %d: %v %v %v", i, got, torn, err)
		}
	}
	for n := range whole {
		got, torn, err := decodeErasures(whole[:n], tag)
		if n >= erasureHeaderBytes && (err != nil || torn != ((n-erasureHeaderBytes)%erasureBytes != 0) || !slices.Equal(got, list[:(n-erasureHeaderBytes)/erasureBytes])) {
			t.Errorf("%d bytes: %v %v %v", n, got, torn, err)
		}
		if n < erasureHeaderBytes && err == nil {
			t.Errorf("%d bytes are a list", n)
		}
	}
}
