package shard

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/arena"
	"github.com/scrip-engine/scrip/internal/dev/suite"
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
		if v := DetailOf(appendBytes([]byte{byte(TagItems | tagCompressed)}, []byte(bad)), TagItems); len(v) > 0 {
			t.Errorf("%q is %d bytes", bad, len(v))
		}
	}
}

// Without it the place of a long record that was archived would fit only another one of the
// very same length: the memory of a node would grow with its age, until it is crowded.
func TestLongRecordSpaceIsReused(t *testing.T) {
	w := newWorld(t)
	w.create("MANY", 0, Spec{Mask: SpecLimit, Limit: Unlimited})
	seed := suite.Seed(t)
	rng := rand.New(rand.NewPCG(seed, 1))
	noise := make([]byte, 200<<10)
	for i := range noise {
		noise[i] = byte(rng.Uint32())
	}
	const rounds, orders = 20, 200
	live := int64(0)
	for round := range rounds {
		for i := range orders {
			details := AppendDetail(nil, TagItems, noise[:1+rng.IntN(1<<(10+rng.IntN(7)))])
			if r := w.redeem("MANY", fmt.Sprint(round, i), Redeem{Details: details}); r.Outcome != coupon.OK {
				t.Fatalf("%+v", r)
			}
		}
		live = max(live, w.s.used.Load())
		w.now += coupon.KeyMemoryMillis + 1
		for archived, steps := uint64(0), 0; archived < w.s.LastSeq(); steps++ {
			upTo := w.s.ArchiveStep(w.s.LastSeq())
			if steps > 2*orders {
				t.Fatalf("archiving stands at %d of %d", archived, w.s.LastSeq())
			}
			if r := w.apply(AppendArchive(w.header(KindArchive, 0, ""), &Archive{Seq: upTo})); r.Outcome != coupon.OK {
				t.Fatalf("%+v", r)
			}
			archived, _ = w.s.Archived()
		}
		w.s.trim()
	}
	if mapped, limit := w.s.mapped.Load(), 2*live+int64(1+len(w.s.arenas))*arena.RegionBytes; mapped > limit {
		t.Errorf("%d bytes taken for %d that lived at most, want no more than %d", mapped, live, limit)
	}
}
