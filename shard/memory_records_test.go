package shard

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/sys/arena"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Without it the place of a long record that was archived would fit only another one of the
// very same length: the memory of a node would grow with its age, until it is crowded.
func TestLongRecordSpaceIsReused(t *testing.T) {
	w := newWorld(t)
	w.create("MANY", 0, tables.Spec{Mask: tables.SpecLimit, Limit: tables.Unlimited})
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
			details := journal.AppendDetail(nil, journal.TagItems, noise[:1+rng.IntN(1<<(10+rng.IntN(7)))])
			if r := w.redeem("MANY", fmt.Sprint(round, i), Redeem{Details: details}); r.Outcome != coupon.OK {
				t.Fatalf("%+v", r)
			}
		}
		live = max(live, usedBy(w.s))
		w.now += coupon.KeyMemoryMillis + 1
		for archived, steps := uint64(0), 0; archived < w.s.LastSeq(); steps++ {
			upTo := w.s.ArchiveStep(w.s.LastSeq())
			if steps > 2*orders {
				t.Fatalf("archiving stands at %d of %d", archived, w.s.LastSeq())
			}
			if r := w.apply(AppendArchive(w.header(journal.KindArchive, 0, ""), &Archive{Seq: upTo})); r.Outcome != coupon.OK {
				t.Fatalf("%+v", r)
			}
			archived, _ = w.s.Archived()
		}
		if err := w.s.Apply(w.now, nil, nil); err != nil { // frees the records
			t.Fatal(err)
		}
	}
	if mapped, limit := w.s.tables.Mapped(), 2*live+int64(1+w.s.tables.Arenas())*arena.RegionBytes; mapped > limit {
		t.Errorf("%d bytes taken for %d that lived at most, want no more than %d", mapped, live, limit)
	}
}
