package archive

import (
	"bytes"
	"testing"
)

func TestTruncate(t *testing.T) { inEachLayout(t, testTruncate) }

func testTruncate(t *testing.T, l layout) {
	for name, last := range map[string]uint64{"everything": 0, "at a boundary": 20, "after a boundary": 21, "one record": 59} {
		t.Run(name, func(t *testing.T) {
			f := newArchiveFixture(t, l, 20, 40, 60)
			newest := f.content(segmentName(41, 60))

			f.ok(f.store.Truncate(last, f.indexer))

			for _, s := range []*Store{f.store, mustOpen(t, f.cfg)} {
				if s.Durable() != last {
					t.Fatalf("durable = %d, want %d", s.Durable(), last)
				}
				f.check(t, s)
			}

			if !bytes.Equal(f.content(segmentName(41, 60)+discardedSuffix), newest) {
				t.Error("the discarded segment was changed")
			}

			f.ok(f.store.Write(60, f.next))
			f.check(t, f.store)
		})
	}
}
