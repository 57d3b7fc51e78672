package views

import (
	"slices"
	"testing"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/journal"
)

// eachRecord visits the journals of all shards.
func (w *world) eachRecord(visit func(shardAt int, rec *journal.Record)) {
	for i, s := range w.shards {
		for seq := uint64(1); seq <= s.LastSeq(); seq++ {
			var rec journal.Record
			if !s.Record(seq, &rec) {
				w.t.Fatalf("record %d is missing", seq)
			}
			visit(i, &rec)
		}
	}
}

func TestLocateAgreesWithTheJournal(t *testing.T) {
	t.Parallel()

	w := newWorld(t, 2, seeded(t))
	defer w.close()
	w.acts(1000)

	v := open(t, vfs.NewMem(), w)
	defer closeViews(t, v)
	catchUp(t, v, w)

	reversed, listed := 0, 0
	w.eachRecord(func(i int, rec *journal.Record) {
		var want []uint64
		if newest := new(journal.Record); w.shards[i].NewestReversal(journal.KindRollback, rec.ID, newest) {
			want = append(want, newest.Seq)
			reversed++
		}

		found, err := v.LocateReversal(i, journal.KindRollback, rec.ID)
		if err != nil || !slices.Equal(found.Seqs, want) || found.UpTo != w.shards[i].LastSeq() {
			t.Fatalf("rollback of record %d = %v, %v; want %v", rec.Seq, found, err, want)
		}

		source := journal.DetailOf(rec.Details, journal.TagOrderSource)
		if rec.Kind != journal.KindRedeem || len(source) == 0 {
			return
		}

		found, err = v.LocateRedemptions(i, rec.Project, source)
		if err != nil || found.UpTo >= rec.Seq && !slices.Contains(found.Seqs, rec.Seq) {
			t.Fatalf("redemptions of %s = %v, %v; want %d among them", source, found, err, rec.Seq)
		}
		listed += len(found.Seqs)
	})

	if reversed == 0 || listed == 0 {
		t.Errorf("found %d rollbacks and %d redemptions, want some of each", reversed, listed)
	}
}

// v1.6.0 keeps the store after a downgrade, but indexes no reversals.
func TestLocateCoversNothingThatAnOlderReleaseProjected(t *testing.T) {
	t.Parallel()

	u := newUpgradeTest(t, 1)
	before := u.shards[0].LastSeq()
	for u.shards[0].LastSeq() == before {
		u.act()
	}

	u.edit(func(db *pebble.DB) {
		var mark watermark
		var stamp indexStamp
		must(t, get(db, watermarkKey(0), &mark))
		must(t, get(db, indexStampKey(0), &stamp))

		if stamp != (indexStamp{version: indexOfDuplicates, seq: mark.seq}) {
			t.Errorf("stamp = %v, want the one that v1.6.0 accepts", stamp)
		}

		p := newProjector(0, u.shards[0], db, mark, 1)
		p.restrictTo(layout{index: indexOfDuplicates, reports: reportsVersion})
		projectSome(t, p, 1)
	})

	v, release := u.openHeld()
	catchUp(t, v, u.world)

	wantCovered := func(want uint64) {
		t.Helper()

		found, err := v.LocateReversal(0, journal.KindRollback, u.reds[0])
		if err != nil || found.UpTo != want {
			t.Errorf("covered up to %d, %v; want %d", found.UpTo, err, want)
		}
	}

	wantCovered(0)

	release()
	must(t, v.awaitUpgrade(t.Context()))
	catchUp(t, v, u.world)
	wantCovered(u.shards[0].LastSeq())
}

// The projection reads orders with the lock held, so waiting behind a writer would deadlock.
func TestLocateDoesNotWaitForAReplacement(t *testing.T) {
	t.Parallel()

	u := newUpgradeTest(t, 1)
	v := u.open(u.fs, nil)
	catchUp(t, v, u.world)

	v.mu.Lock()
	found, err := v.LocateReversal(0, journal.KindRollback, u.reds[0])
	v.mu.Unlock()

	if err != nil || found.UpTo != 0 {
		t.Errorf("covered up to %d, %v; want 0", found.UpTo, err)
	}
}
