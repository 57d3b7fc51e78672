package journal

import (
	"bytes"
	"testing"
)

func TestDetailOfFieldsOfEverySize(t *testing.T) {
	t.Parallel()

	// A length takes one, two or three bytes.
	for _, size := range []int{1, 127, 128, 1<<14 - 1, 1 << 14} {
		items := bytes.Repeat([]byte{0x80}, size)
		first := AppendDetail(nil, TagItems, items)
		details := AppendDetail(first, TagOrderID, []byte("id"))

		if got := DetailOf(details, TagItems); !bytes.Equal(got, items) {
			t.Errorf("field of %d bytes has %d", size, len(got))
		}
		if got := DetailOf(details, TagOrderID); string(got) != "id" {
			t.Errorf("field after %d bytes = %q, want id", size, got)
		}
		if HasField(details, TagSpot) {
			t.Errorf("an absent field was found after %d bytes", size)
		}

		for end := range len(first) {
			if HasField(first[:end], TagItems) {
				t.Fatalf("field of %d bytes was found in the first %d", size, end)
			}
		}
	}
}
