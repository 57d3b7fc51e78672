package shard

import (
	"errors"
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// searchedImport returns the first chunk of a job, as its proposer completes it.
func (w *retiringWorld) searchedImport(codes ...string) []byte {
	w.t.Helper()

	q := &Import{Project: 1, Campaign: 1, Rules: testRules, Job: 1, Chunk: 1}
	for _, code := range codes {
		q.Codes = append(q.Codes, tables.NewCode{Hash: w.hash(code), Issued: []byte(code)})
	}

	cmd, err := w.s.WithSearches(AppendImport(lateHeader(journal.KindImport, 0), q), nil)
	if err = errors.Join(err, Verify(cmd)); err != nil {
		w.t.Fatal(err)
	}

	return cmd
}

func (w *retiringWorld) deleteRetired(code string) {
	w.t.Helper()

	v := w.look(code).View
	cmd := AppendDelete(w.header(journal.KindDelete, v.Slot, ""), &Delete{Project: 1, Ordinal: v.Ordinal})
	w.wantOutcome(w.apply(w.withRetired(cmd, journal.CodePlace{Slot: v.Slot, Ordinal: v.Ordinal})), coupon.OK)
}

func (w *retiringWorld) wantDuplicateRows(r Reply, rows ...uint32) {
	w.t.Helper()
	w.wantOutcome(r, coupon.OK)

	var want []journal.FailedRow
	for _, row := range rows {
		want = append(want, journal.FailedRow{Row: row, Outcome: coupon.DuplicateFound})
	}

	if !slices.Equal(r.FailedRows, want) {
		w.t.Errorf("failed rows = %v, want %v", r.FailedRows, want)
	}
}

func newWorldWithRetired(t *testing.T, version uint32, codes ...string) *retiringWorld {
	w := newRetiringWorld(t)
	w.s.Follow(version)

	for _, code := range codes {
		w.create(code, 1, tables.Spec{})
		w.retireForGood(code)
	}

	return w
}

func TestImportRejectsRetiredCodesWithoutRevivingThem(t *testing.T) {
	t.Parallel()

	for version, wantRetired := range map[uint32]int{duplicatesVersion - 1: 0, duplicatesVersion: 2} {
		w := newWorldWithRetired(t, version, "old", "older", "deleted")
		w.deleteRetired("deleted")
		w.retireForGood("deleted")

		cmd := w.searchedImport("old", "deleted", "a", "b", "c", "d", "e", "f", "older", "g")
		w.wantDuplicateRows(w.apply(cmd), 0, 8)

		if got := int(w.s.Memory().Retired); got != wantRetired {
			t.Errorf("version %d: retired codes = %d, want %d", version, got, wantRetired)
		}
	}
}

// A proposer marks a duplicate. Before its command arrives, the code is deleted.
func TestOutdatedDuplicateIsIgnored(t *testing.T) {
	t.Parallel()

	for _, isRetiredAgain := range []bool{false, true} {
		w := newWorldWithRetired(t, duplicatesVersion, "old")
		outdated := w.searchedImport("old")

		w.deleteRetired("old")
		w.archive()

		if isRetiredAgain && !w.retire("old") {
			t.Fatal("the deleted code was not retired")
		}

		w.wantDuplicateRows(w.apply(outdated))
	}
}

func TestImportWithoutRoomRevivesNothing(t *testing.T) {
	t.Parallel()

	w := newWorldWithRetired(t, duplicatesVersion, "deleted")
	w.deleteRetired("deleted")
	w.retireForGood("deleted")

	w.s.tables.Budget.SetLimit(1 << 20)
	w.fillTo(tables.BulkBudget(1 << 20))
	w.wantOutcome(w.apply(w.searchedImport("deleted")), coupon.CapacityExceeded)

	if got := w.s.Memory().Retired; got != 1 {
		t.Errorf("retired codes = %d, want 1", got)
	}
}
