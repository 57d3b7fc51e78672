package jobs

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/sys/clock"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a list whose end was torn off would be given up, or read on into
// what is no line.
func FuzzRejects(f *testing.F) {
	head := appendLine(nil, encodeLine(chunking{Version: 1, Codes: 5, Bytes: 100, Shards: 1}))
	entry := appendLine(nil, encodeLine(&Reject{Row: 3, Code: "A", Reason: wire.KeyDuplicateFound, Sent: true}))
	f.Add([]byte{})
	f.Add(head)
	f.Add(append(head, entry...))
	f.Add(append(append(head, entry...), entry[:20]...))
	f.Add(append(head, appendLine(nil, encodeLine(&Reject{Row: -64, Reason: "x"}))...))
	f.Add([]byte("00000000 \n"))
	f.Add([]byte(strings.Repeat("x", rejectLineBytesMax+1)))
	c := newCity(f, 1)
	f.Fuzz(func(t *testing.T, file []byte) {
		fs := vfs.NewMem()
		r, err := New(Config{Host: c, FS: fs, Dir: spoolDir})
		if err != nil {
			t.Fatal(err)
		}
		defer r.Close()
		w, err := fs.Create(r.path(RejectsName(1)), vfs.WriteCategoryUnspecified)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := w.Write(file); err != nil {
			t.Fatal(err)
		}
		if err := w.Close(); err != nil {
			t.Fatal(err)
		}
		x, err := r.openRejects(1, chunking{Version: 1}, true)
		if err != nil {
			return
		}
		if _, err := x.add(Reject{Row: 5_000, Reason: wire.KeyInvalidCode}); err != nil {
			t.Fatal(err)
		}
		if err := x.close(); err != nil {
			t.Fatal(err)
		}
		// What was taken in and what was added is what the next start finds.
		again, err := r.openRejects(1, chunking{Version: 9}, false)
		if err != nil {
			t.Fatal(err)
		}
		if again.chunking != x.chunking || again.total() != x.total() || !again.unsent(5_000) {
			t.Errorf("%+v with %d rows became %+v with %d", x.chunking, x.total(), again.chunking, again.total())
		}
		if err := again.close(); err != nil {
			t.Fatal(err)
		}
	})
}

// Without this the sample could show any rows, or more than a command holds.
func TestSampleHasTheFirstRows(t *testing.T) {
	c := newCity(t, 1)
	r := c.runner(vfs.NewMem(), nil)
	defer r.Close()
	x, err := r.openRejects(1, r.chunking, true)
	if err != nil {
		t.Fatal(err)
	}
	for row := int64(500); row > 0; row-- {
		for range 2 { // the second is known already
			if _, err := x.add(Reject{Row: row, Code: strings.Repeat("é", 300), Reason: wire.KeyInvalidCode, Details: strings.Repeat("x", 9999)}); err != nil {
				t.Fatal(err)
			}
		}
	}
	if err := x.close(); err != nil {
		t.Fatal(err)
	}
	first := x.sample()
	if len(first) != catalog.FailuresMax || x.total() != 500 {
		t.Fatalf("%d in the sample of %d", len(first), x.total())
	}
	for i, f := range first {
		if f.Row != int64(i)+1 || len(f.Code) > catalog.FailureCodeBytesMax {
			t.Fatalf("at %d stands row %d", i, f.Row)
		}
	}
	if n := len(rejectsOf(t, r, 1)); n != 500 {
		t.Errorf("%d rows in the file", n)
	}
}

// Without this a file whose rows all fail, as a nightly one with codes that exist, takes 150 MB
// of the disk for a million rows, two hundred times over.
func TestRejectsAreBounded(t *testing.T) {
	c := newCity(t, 1)
	fs := vfs.NewMem()
	r := c.runner(fs, nil)
	defer r.Close()
	r.rejectsDetailed, r.rejectsStored = 10_000, 100_000
	const rows, jobs = 20_000, 5
	for job := uint32(1); job <= jobs; job++ {
		x, err := r.openRejects(job, r.chunking, true)
		if err != nil {
			t.Fatal(err)
		}
		for row := int64(1); row <= rows; row++ {
			if row == rows/2 { // a crash: the rest goes on behind what is there
				if err := x.close(); err != nil {
					t.Fatal(err)
				}
				if x, err = r.openRejects(job, r.chunking, false); err != nil || x.total() != row-1 || !x.unsent(2) || x.unsent(3) {
					t.Fatalf("%d rows after a restart, %v", x.total(), err)
				}
			}
			reason := []string{wire.KeyDuplicateFound, wire.KeyInvalidCode}[row%2]
			if _, err := x.add(Reject{Row: row, Code: "CODE", Reason: reason, Details: "Somebody has it already.", Sent: row%3 == 0}); err != nil {
				t.Fatal(err)
			}
		}
		if err := x.close(); err != nil {
			t.Fatal(err)
		}
		info, err := fs.Stat(r.path(RejectsName(job)))
		if err != nil || info.Size() > r.rejectsDetailed+rows*2 {
			t.Fatalf("%d bytes for %d rows, %v", info.Size(), rows, err)
		}
		got := rejectsOf(t, r, job)
		if len(got) != rows || got[rows] != wire.KeyDuplicateFound || got[rows-1] != wire.KeyInvalidCode {
			t.Fatalf("%d of %d rows are listed", len(got), rows)
		}
	}
	r.PruneRejects()
	if got := spooled(t, fs); !strings.HasSuffix(got, RejectsName(jobs)) || strings.Contains(got, RejectsName(1)) {
		t.Errorf("kept are %s", got)
	}
}

// Without this a job whose list is gone, or that another version began, would cut
// its file in another way and lose the rows between.
func TestImportCannotResume(t *testing.T) {
	fails := func(name, want string, harm func(r *Runner, job uint32)) {
		t.Helper()
		c := newCity(t, 2)
		fs := vfs.NewMem()
		r := c.runner(fs, smallChunks)
		var rows []string
		for i := range 50 {
			rows = append(rows, fmt.Sprintf("C-%d,", i))
		}
		job := c.importJob(r, FormatCSV, csvOf(rows...))
		k := newCrash(vfs.NewCrashableMem(), 8, 0, newRand(1))
		c.gate = k.host
		r.Wake()
		<-k.gone
		r.Close()
		made := c.issued()
		c.gate = nil
		r = c.runner(fs, nil)
		defer r.Close()
		harm(r, job)
		r.Wake()
		f := c.finish()
		if f.Status != catalog.JobFailed || f.Created != made || f.Total != 50 || !strings.Contains(f.Error, want) {
			t.Errorf("%s: %d were made: %+v", name, made, f)
		}
	}
	fails("no list", "missing", func(r *Runner, job uint32) { r.remove(RejectsName(job)) })
	header := func(c chunking) func(r *Runner, job uint32) {
		return func(r *Runner, job uint32) {
			f, err := r.cfg.FS.Create(r.path(RejectsName(job)), vfs.WriteCategoryUnspecified)
			if err != nil {
				t.Fatal(err)
			}
			if _, err := f.Write(appendLine(nil, encodeLine(c))); err != nil {
				t.Fatal(err)
			}
			if err := f.Close(); err != nil {
				t.Fatal(err)
			}
		}
	}
	fails("another version", "another version", header(chunking{Version: chunkingVersion + 1, Codes: 5, Bytes: 1000, Shards: 2}))
	fails("other shards", "another version", header(chunking{Version: chunkingVersion, Codes: 5, Bytes: 1000, Shards: 3}))
}

// Without this an upgrade in the middle of an import ends it, or lets it go on where its rows are cut in another way.
func TestImportFromEarlierReleaseResumes(t *testing.T) {
	for release, version := range map[string]int{"v1.0.0": 2, "v1.1.0": 8} {
		asReleased := func(r *Runner) { smallChunks(r); r.chunking.Version = version }
		var rows []string
		for i := range 50 {
			rows = append(rows, fmt.Sprintf("C-%d,", i))
		}
		c, fs := newCity(t, 2), vfs.NewMem()
		r := c.runner(fs, asReleased)
		c.importJob(r, FormatCSV, csvOf(rows...))
		k := newCrash(vfs.NewCrashableMem(), 8, 0, newRand(1))
		c.gate = k.host
		r.Wake()
		<-k.gone
		r.Close()
		if made := c.issued(); made == 0 || made == 50 {
			t.Fatalf("%s: it has stopped with %d codes, and not in the middle", release, made)
		}
		c.gate = nil
		r = c.runner(fs, nil)
		r.Wake()
		if f := c.finish(); f.Status != catalog.JobDone || f.Created != 50 || c.issued() != 50 {
			t.Errorf("%s: %d codes are there: %+v", release, c.issued(), f)
		}
		r.Close()

		c = newCity(t, 2)
		r = c.runner(vfs.NewMem(), asReleased)
		c.importJob(r, FormatCSV, csvOf(append(rows, `LAST,"never closed`)...))
		r.Wake()
		if f := c.finish(); f.Status != catalog.JobFailed || f.Created != 0 || !strings.Contains(f.Error, "differently") {
			t.Errorf("%s, with a row that cannot be read: %+v", release, f)
		}
		r.Close()
	}
}

// Without it the list of an import names a customer for years after she was erased.
func TestOldRejectsArePruned(t *testing.T) {
	c := newCity(t, 1)
	fs, now := vfs.NewMem(), clock.NewFakeMilli(1)
	r := c.runner(fs, func(r *Runner) { r.cfg.Clock = now })
	defer r.Close()
	c.importJob(r, FormatCSV, csvOf("SAME,", "SAME,"))
	r.Wake()
	c.finish()
	now.Set(time.UnixMilli(c.Job(1).FinishedAt).Add(rejectsRetention))
	if r.PruneRejects(); !strings.Contains(spooled(t, fs), RejectsName(1)) {
		t.Errorf("the list is gone too early: %s", spooled(t, fs))
	}
	now.Advance(time.Millisecond)
	if r.PruneRejects(); strings.Contains(spooled(t, fs), RejectsName(1)) {
		t.Error("the list is still there")
	}
}
