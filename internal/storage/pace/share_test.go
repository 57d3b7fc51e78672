package pace

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
)

func never() bool { return false }

// restAfterSlice returns the rest of a new task after a slice of a millisecond.
func restAfterSlice(share *Share, mayRest func() bool) time.Duration {
	pacer := share.NewPacer(mayRest)
	<-time.After(time.Millisecond)

	return timeOf(pacer.RestIfDue)
}

func TestTasksDivideTheShare(t *testing.T) {
	t.Parallel()

	for name, tc := range map[string]struct {
		share  *Share
		others []func() bool // the conditions of the tasks that ran before
		since  time.Duration // their last slice
		want   time.Duration
	}{
		"alone":                 {share: new(Share), want: 3 * time.Millisecond},
		"beside one":            {share: new(Share), others: []func() bool{Always}, want: 7 * time.Millisecond},
		"beside two":            {share: new(Share), others: []func() bool{Always, Always}, want: 11 * time.Millisecond},
		"beside an urgent one":  {share: new(Share), others: []func() bool{never}, want: 19 * time.Millisecond},
		"after the other ended": {share: new(Share), others: []func() bool{never}, since: activeTime, want: 3 * time.Millisecond},
		"without a share":       {others: []func() bool{Always, never}, want: 3 * time.Millisecond},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()

			synctest.Test(t, func(t *testing.T) {
				for _, mayRest := range tc.others {
					restAfterSlice(tc.share, mayRest)
				}
				<-time.After(tc.since)

				if got := restAfterSlice(tc.share, Always); got != tc.want {
					t.Errorf("rest = %v, want %v", got, tc.want)
				}
			})
		})
	}
}

func TestUrgentTaskDoesNotRestBesideOthers(t *testing.T) {
	t.Parallel()

	synctest.Test(t, func(t *testing.T) {
		share := new(Share)
		restAfterSlice(share, Always)

		if got := restAfterSlice(share, never); got != 0 {
			t.Errorf("rest = %v, want 0", got)
		}
	})
}

func TestCompactionIsOneTask(t *testing.T) {
	t.Parallel()

	synctest.Test(t, func(t *testing.T) {
		files := new(Share).Compactions(vfs.NewMem(), Always)

		for _, name := range []string{"000001.sst", "000002.sst"} {
			table, err := files.Create(name, compactionCategory)
			if err != nil {
				t.Fatal(err)
			}

			<-time.After(time.Millisecond)

			const want = 3 * time.Millisecond
			if took := timeOf(func() { _, err = table.Write([]byte("block")) }); took != want || err != nil {
				t.Errorf("%s: write took %v with error %v, want %v", name, took, err, want)
			}

			if err := table.Close(); err != nil {
				t.Fatal(err)
			}
		}
	})
}
