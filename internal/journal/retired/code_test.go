package retired

import (
	"encoding/hex"
	"reflect"
	"slices"
	"testing"
)

var sample = Code{Place: 3<<ordinalBits | 9, Hash: 0x0abcdef, Issue: 300, Version: 2, Flags: 4, Text: []byte("SUMMER"), Extra: []byte{1}, Uses: []byte{2, 3}}

func TestEncodingIsFrozen(t *testing.T) {
	t.Parallel()

	batch := Batch{Chain: 3, Previous: Link{Seq: 5, Digest: 6}, Content: List(nil).With(&sample)}
	encoded := batch.Append(nil)

	const want = "0300" + "0500000000000000" + "0600000000000000" + "09003000" + "efcdab00" + "ac02" + "02" + "04" + "0653554d4d4552" + "0101" + "020203"
	if got := hex.EncodeToString(encoded); got != want {
		t.Errorf("batch = %s, want %s", got, want)
	}

	decoded, ok := DecodeBatch(encoded)
	codes := slices.Collect(List(decoded.Content).All())

	if !ok || decoded.Previous != batch.Previous || !reflect.DeepEqual(codes, []Code{sample}) {
		t.Errorf("decoded %+v with %+v", decoded, codes)
	}

	if slot, ordinal := sample.Slot(), sample.Ordinal(); slot != 3 || ordinal != 9 {
		t.Errorf("place = %d/%d, want 3/9", slot, ordinal)
	}
}

func FuzzList(f *testing.F) {
	whole := List(nil).With(&sample).With(&Code{Hash: NoHash})
	for n := range len(whole) + 1 {
		f.Add([]byte(whole[:n]))
	}

	f.Fuzz(func(t *testing.T, data []byte) {
		var again List

		codes := slices.Collect(List(data).All())
		for i := range codes {
			again = again.With(&codes[i])
		}

		if got := slices.Collect(again.All()); !again.IsValid() || len(got) != len(codes) {
			t.Errorf("%d codes became %d", len(codes), len(got))
		}

		if len(codes) == 0 && len(data) > 0 && List(data).IsValid() {
			t.Error("a list without a whole code is valid")
		}
	})
}
