package pace

import (
	"errors"
	"io/fs"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/storage/durable"
)

// timeOf returns how long a function takes on the fake clock.
func timeOf(do func()) time.Duration {
	began := time.Now()
	do()

	return time.Since(began)
}

func TestRestFollowsWork(t *testing.T) {
	t.Parallel()

	for name, tc := range map[string]struct {
		worked, want time.Duration
		mayRest      bool
	}{
		"within a slice": {workSlice - 1, 0, true},
		"after a slice":  {time.Millisecond, 3 * time.Millisecond, true},
		"preempted":      {time.Second, restMax, true},
		"urgent":         {time.Millisecond, 0, false},
	} {
		synctest.Test(t, func(t *testing.T) {
			pacer := New(func() bool { return tc.mayRest })
			<-time.After(tc.worked)

			if rested := timeOf(pacer.RestIfDue); rested != tc.want {
				t.Errorf("%s: rested %v, want %v", name, rested, tc.want)
			}
		})
	}
}

func TestLoadFollowsTheJournal(t *testing.T) {
	t.Parallel()

	synctest.Test(t, func(t *testing.T) {
		records := uint64(1_000_000)
		load := NewLoad(func() uint64 { return records })

		for i, step := range []struct {
			records uint64
			want    bool
		}{{records + BusyRate, false}, {records + 2*BusyRate + 1, true}, {5, false}} {
			<-time.After(time.Second)
			records = step.records

			if got := load.IsBusy(); got != step.want || load.IsBusy() != got {
				t.Errorf("step %d: busy = %t, want %t twice", i, got, step.want)
			}
		}
	})
}

func TestOnlyCompactionsArePaced(t *testing.T) {
	t.Parallel()

	for category, want := range map[vfs.DiskWriteCategory]time.Duration{compactionCategory: restMax, "pebble-memtable-flush": 0} {
		synctest.Test(t, func(t *testing.T) {
			file, err := new(Share).Compactions(vfs.NewMem(), Always).Create("table", category)
			if err != nil {
				t.Fatal(err)
			}

			<-time.After(time.Second)

			if took := timeOf(func() { _, err = file.Write([]byte("block")) }); took != want || err != nil {
				t.Errorf("%s: write took %v with error %v, want %v", category, took, err, want)
			}
		})
	}
}

func TestTablesAreFreedOneAtATime(t *testing.T) {
	t.Parallel()

	for _, test := range []struct {
		name    string
		mayRest bool
		isPaced bool
	}{
		{"000001.sst", true, true},
		{"000002.sst", false, false},
		{"000003.log", true, false},
	} {
		synctest.Test(t, func(t *testing.T) {
			files := vfs.NewCrashableMem()

			file, err := files.Create(test.name, compactionCategory)
			if err != nil {
				t.Fatal(err)
			}
			if err := errors.Join(file.Close(), durable.SyncDir(files, "")); err != nil {
				t.Fatal(err)
			}

			took := timeOf(func() { err = new(Share).Compactions(files, func() bool { return test.mayRest }).Remove(test.name) })
			if err != nil {
				t.Fatal(err)
			}

			_, err = files.CrashClone(vfs.CrashCloneCfg{}).Stat(test.name)
			if isSynced := errors.Is(err, fs.ErrNotExist); isSynced != test.isPaced || (took > 0) != test.isPaced {
				t.Errorf("%s: synced = %t after %v, want paced = %t", test.name, isSynced, took, test.isPaced)
			}
		})
	}
}

func TestWriterRestsBeforeItWrites(t *testing.T) {
	t.Parallel()

	synctest.Test(t, func(t *testing.T) {
		var (
			written strings.Builder
			err     error
		)

		w := Writer(&written, New(Always))
		<-time.After(time.Second)

		took := timeOf(func() { _, err = w.Write([]byte("block")) })
		if took != restMax || err != nil || written.String() != "block" {
			t.Errorf("wrote %q in %v with error %v, want the block in %v", written.String(), took, err, restMax)
		}
	})
}
