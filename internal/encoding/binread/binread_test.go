package binread

import (
	"bytes"
	"encoding/binary"
	"math"
	"testing"
)

func written() []byte {
	b := []byte{7}
	b = binary.LittleEndian.AppendUint16(b, 300)
	b = binary.LittleEndian.AppendUint32(b, 70_000)
	b = binary.LittleEndian.AppendUint64(b, math.MaxUint64)
	b = binary.AppendUvarint(b, math.MaxUint64)
	b = binary.AppendVarint(b, math.MinInt64)
	b = append(b, 3, 'a', 'b', 'c')
	return append(b, 2, 'x', 'y')
}

func read(b []byte) (all []any, fault string) {
	r := New(b)
	all = []any{r.U8(), r.U16(), r.U32(), r.U64(), r.Uvarint(), r.Varint(), string(r.Bytes(3)), r.Count(2), string(r.Take(r.Len()))}
	return all, r.End()
}

// Without it a damaged record would be read as another one, or the reader read beyond it.
func TestEveryCutFailsAndZerosFollow(t *testing.T) {
	whole := written()
	want := []any{uint8(7), uint16(300), uint32(70_000), uint64(math.MaxUint64), uint64(math.MaxUint64), int64(math.MinInt64), "abc", 2, "xy"}
	got, fault := read(whole)
	if fault != "" {
		t.Fatal(fault)
	}
	for i := range want {
		if got[i] != want[i] {
			t.Errorf("value %d is %v, want %v", i, got[i], want[i])
		}
	}
	for n := range len(whole) - 2 {
		got, fault := read(bytes.Clone(whole[:n]))
		if fault == "" {
			t.Errorf("%d of %d bytes: no fault", n, len(whole))
		}
		if got[len(got)-1] != "" {
			t.Errorf("%d of %d bytes: %v after a fault", n, len(whole), got)
		}
	}
}

// Without it a length in a damaged record would make the reader allocate or return too
// much.
func TestLimitsAndLeftovers(t *testing.T) {
	for name, f := range map[string]func(r *Reader){
		"trailing bytes": func(r *Reader) { r.U8() },
		"length":         func(r *Reader) { r.Bytes(2) },
		"count":          func(r *Reader) { r.Count(2) },
		"short":          func(r *Reader) { r.Take(-1) },
		"mine":           func(r *Reader) { r.Fail("mine"); r.Fail("later") },
	} {
		r := New([]byte{3, 1, 2, 3, 4})
		f(&r)
		if got := r.End(); got != name || r.Fault() != name || r.Len() != 0 {
			t.Errorf("%s: %q, %d bytes left", name, got, r.Len())
		}
	}
}
