package bulk

import (
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without this a wrong file stays for good; or undoing it takes a customer's code away, or the
// right file cannot come after it.
func TestAnImportIsUndone(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		w.TenPercent("Sale", "", "")
		const file = "Code\nUSED\nHELD\nFREE-1\nFREE-2\nFREE-3\n"
		result := func(id string, done, failed int64) *wire.AsyncResult {
			t.Helper()
			w.awaitJobs()
			job, err := w.AsyncAction(t.Context(), w.Call, id)
			if w.OK(err); job.Result == nil || job.Result.DoneCount != done || job.Result.FailedCount != failed {
				t.Fatalf("%s, want %d done and %d failed", jsonOf(t, job), done, failed)
			}
			return job.Result
		}
		first, err := w.importFile(w.Keyed("file"), "Sale", file)
		w.OK(err)
		result(first, 5, 0)
		w.Add("Sale", "OTHER", `{}`)
		w.Redeem("USED", `,"order":{"amount":1000}`)
		_, err = w.update("HELD", `{"holder_id":"ann"}`)
		w.OK(err)

		undone, err := w.UndoJob(t.Context(), w.Keyed("undo"), first)
		w.OK(err)
		left := map[string]bool{}
		for _, f := range result(undone.AsyncActionID, 3, 2).Failed {
			left[f.Code] = f.Reason == wire.KeyVoucherInUse
		}
		if !left["USED"] || !left["HELD"] || w.Voucher("OTHER").Deleted {
			t.Errorf("left %v", left)
		}
		if again, err := w.UndoJob(t.Context(), w.Keyed("undo"), first); err != nil || again.AsyncActionID != undone.AsyncActionID {
			t.Errorf("asked again: %+v, %v", again, err)
		}
		w.Declined("FREE-1", `,"order":{"amount":1000}`, wire.KeyNotFound)

		second, err := w.importFile(w.Keyed("file"), "Sale", file)
		if w.OK(err); second == first {
			t.Fatal("the file's key still answers for the import that was undone")
		}
		result(second, 3, 2)
		w.Redeem("FREE-1", `,"order":{"amount":1000}`)
		_, err = w.UndoJob(t.Context(), w.Call, undone.AsyncActionID)
		w.Wants(err, wire.KeyNotSupported)
		_, err = w.UndoJob(t.Context(), w.Call, "aa_unknown")
		w.Wants(err, wire.KeyNotFound)
	})
}

// Without this cards that came in with a hundredth of their money stay, because the file names whose they are.
func TestImportOfOwnedCodesIsUndone(t *testing.T) {
	w := newWorld(t, 1)
	w.TenPercent("Sale", "", "")
	const file = "Code,Holder Source Id\nANNS,ann\nBERTS,bert\nGIVEN,ann\n"
	done := func(id string, want int64) {
		t.Helper()
		w.awaitJobs()
		if job, err := w.AsyncAction(t.Context(), w.Call, id); err != nil || job.Result.DoneCount != want {
			t.Errorf("%s, %v; want %d done", jsonOf(t, job), err, want)
		}
	}
	id, err := w.importFile(w.Call, "Sale", file)
	w.OK(err)
	done(id, 3)
	_, err = w.update("GIVEN", `{"holder_id":"carl"}`)
	w.OK(err)
	undone, err := w.UndoJob(t.Context(), w.Call, id)
	w.OK(err)
	done(undone.AsyncActionID, 2)
	id, err = w.importFile(w.Keyed("again"), "Sale", file)
	w.OK(err)
	done(id, 2)
}
