package journal

import (
	"bytes"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// Without it an order of many lines would take its whole length in memory and in the log for
// ever, or come back as something else.
func TestLongFieldsArePacked(t *testing.T) {
	rng := rand.New(rand.NewPCG(1, 2))
	noise := make([]byte, 100_000)
	for i := range noise {
		noise[i] = byte(rng.Uint32())
	}
	f := func(v []byte, atMost int) {
		t.Helper()
		details := AppendDetail(AppendLong(AppendDetail(nil, TagOrderSource, []byte("o")), TagItems, v), TagOrderID, []byte("id"))
		if len(details) > atMost+16 || !bytes.Equal(DetailOf(details, TagItems), v) || HasField(details, TagItems) != (len(v) > 0) {
			t.Errorf("%d bytes take %d, want at most %d, and come back as %d", len(v), len(details), atMost, len(DetailOf(details, TagItems)))
		}
		if string(DetailOf(details, TagOrderSource)) != "o" || string(DetailOf(details, TagOrderID)) != "id" || HasField(details, TagMetadata) {
			t.Errorf("the fields beside %d bytes are others", len(v))
		}
	}
	text := func(n int) []byte { return []byte(strings.Repeat(`{"product_id":"p","quantity":1}`, n/31+1))[:n] }
	f(nil, 0)
	f(text(compressMinBytes-1), compressMinBytes-1)
	f(text(compressMinBytes), compressMinBytes/4)
	f(text(coupon.KeptBytesMax), coupon.KeptBytesMax/10)
	f(text(expandedBytesMax), expandedBytesMax/10)
	f(text(expandedBytesMax+1), expandedBytesMax+1)
	f(noise, len(noise)) // what does not get shorter stays as it is
	for _, bad := range []string{"", "?", "\xff\xff\xff\xff\x0f", string(noise[:50])} {
		if v := DetailOf(codec.AppendBytes([]byte{byte(TagItems | CompressedBit)}, []byte(bad)), TagItems); len(v) > 0 {
			t.Errorf("%q is %d bytes", bad, len(v))
		}
	}
}
