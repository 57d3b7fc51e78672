package test

import (
	"testing"
)

// Without this the list of jobs is a row of ids, and nobody finds the import that is to be undone.
func TestJobsNameTheirCampaign(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().TenPercent("Sale", "", "")
	for file, want := range map[string]struct{ into, name string }{
		"Code\nA-1\n": {"Sale", "Sale"},
		"Code,Discount,Campaign\nB-1,5 %,Autumn\n":               {"", "Autumn"},
		"Code,Discount,Campaign\nC-1,5 %,One\nC-2,5 %,Another\n": {"", ""},
		"Code,Discount\nD-1,5 %\n":                               {"", ""},
	} {
		id, err := w.importFile(w.shop().Keyed(file), want.into, file)
		w.ok(err)
		w.awaitJobs()
		if job, err := w.bulk.AsyncAction(t.Context(), w.c, id); err != nil || job.Campaign != want.name || job.Result.DoneCount == 0 {
			t.Errorf("%q: %s, %v", file, jsonOf(t, job), err)
		}
	}
}
