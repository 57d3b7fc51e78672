package released

import (
	"archive/tar"
	"compress/gzip"
	"errors"
	"io"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/dev/answers"
	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// Without this an upgrade loses what was stored before it, or reads it as something else:
// a used code that can be used again, a balance that is another.
func TestDataDirectories(t *testing.T) {
	eachRelease(t, "", func(t *testing.T, r *release) {
		dir := filepath.Join(t.TempDir(), "data")
		unpack(t, filepath.Join(r.folder, "data.tar.gz"), dir)
		r.ask(t, dir, false)
		r.goesOn(t, dir)
	})
}

// Without this a backup is found to be of no use on the day it is needed.
func TestBackups(t *testing.T) {
	eachRelease(t, "", func(t *testing.T, r *release) {
		r.restore(t, "backup")
	})
}

// Without this nobody dares to let a server keep its backup all the time and to upgrade it.
func TestBackupRetentionPolicy(t *testing.T) {
	eachRelease(t, "", func(t *testing.T, r *release) {
		if _, err := os.Stat(filepath.Join(r.folder, "kept.tar.gz")); errors.Is(err, fs.ErrNotExist) {
			return // this release had none
		}
		r.restore(t, "kept")
	})
}

// restore asks what a backup has, and goes on from there.
func (r *release) restore(t *testing.T, kind string) {
	t.Helper()
	dir := r.restored(t, kind)
	r.except(t, "testdata/restored.txt", false) // not every release needs all of them
	r.ask(t, dir, true)
	r.goesOn(t, dir)
}

// restored is the directory that a backup of the release becomes.
func (r *release) restored(t *testing.T, kind string) (dir string) {
	t.Helper()
	from, dir := filepath.Join(t.TempDir(), kind), filepath.Join(t.TempDir(), "data")
	unpack(t, filepath.Join(r.folder, kind+".tar.gz"), from)
	if _, err := engine.RestoreTo(t.Context(), engine.RestoreConfig{From: from, Dir: dir, WithoutErasures: true}); err != nil {
		t.Fatal(err)
	}
	return dir
}

// release is a folder of testdata.
type release struct {
	folder     string
	stopped    time.Time
	exceptions []exception
}

// exception is what a release said and nobody says any more, for a reason.
type exception struct {
	what *regexp.Regexp
	used bool
}

// eachRelease does something with what each release recorded of a kind: a folder within that of the release.
func eachRelease(t *testing.T, kind string, f func(*testing.T, *release)) {
	t.Helper()
	suite.Parallel(t)
	folders, err := filepath.Glob(filepath.Join("testdata", "*", kind, "stopped.txt"))
	if err != nil || len(folders) == 0 {
		t.Fatalf("%d releases, %v", len(folders), err)
	}
	for _, file := range folders {
		r := &release{folder: filepath.Dir(file)}
		name := strings.Split(filepath.ToSlash(file), "/")[1]
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			if r.stopped, err = time.Parse(time.RFC3339, strings.TrimSpace(string(text))); err != nil {
				t.Fatal(err)
			}
			r.except(t, filepath.Join("testdata", "corrected.txt"), false)
			r.except(t, filepath.Join("testdata", name, "corrected.txt"), true)
			f(t, r)
		})
	}
}

// except reads lines of a pattern of "METHOD PATH PLACE", " # " and the reason. One that is needed
// has to excuse something.
func (r *release) except(t *testing.T, file string, needed bool) {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(text)) {
		pattern, reason, _ := strings.Cut(strings.TrimSpace(line), " # ")
		if pattern == "" || pattern[0] == '#' {
			continue
		}
		if reason == "" {
			t.Errorf("%s: no reason: %s", file, pattern)
		}
		r.exceptions = append(r.exceptions, exception{what: regexp.MustCompile("^(?:" + pattern + ")$"), used: !needed})
	}
}

// ask puts the release's questions in the order in which it was asked: those of each part
// after a start. A restored directory lacks the job that the release left unfinished, and
// gets it from the same request.
func (r *release) ask(t *testing.T, dir string, restored bool) {
	t.Helper()
	for _, name := range []string{"asked", "changed"} {
		n := open(t, dir, r.stopped.Add(time.Second), func(c *engine.Config) { c.EndRecovery = restored })
		unfinished := r.questions(t, "unfinished")
		got := r.compare(t, n, &unfinished[0], !restored)
		settle(t, n, got.Answer)
		viewed(t, n)
		all := r.questions(t, name)
		for i := range all {
			r.compare(t, n, &all[i], true)
			if name == "changed" {
				viewed(t, n)
			}
		}
		n.stop()
	}
	for _, e := range r.exceptions {
		if !e.used {
			t.Errorf("an exception that nothing needs: %s", e.what)
		}
	}
}

func (r *release) questions(t *testing.T, name string) []answers.Exchange {
	t.Helper()
	all, err := answers.Read(filepath.Join(r.folder, name+".jsonl.gz"))
	if err != nil || len(all) == 0 {
		t.Fatalf("%d questions, %v", len(all), err)
	}
	return all
}

// compare asks a question and reports what is not as the release said.
func (r *release) compare(t *testing.T, n *node, q *answers.Exchange, same bool) *answers.Exchange {
	t.Helper()
	got, err := n.Send(t.Context(), q)
	if err != nil {
		t.Fatal(err)
	}
	if !same {
		return got
	}
	got.Answer = []byte(answers.WithReleasedTotals(string(got.Answer)))
	var places []string
	for _, place := range got.Diff(q) {
		if what := q.Method + " " + q.Path + " " + place; !r.excuses(what) {
			places = append(places, what)
		}
	}
	if len(places) > 0 {
		t.Errorf("%s\n%s\n got %d %s\nwant %d %s", strings.Join(places, "\n"), q.Body, got.Status, got.Answer, q.Status, q.Answer)
	}
	return got
}

func (r *release) excuses(what string) bool {
	for i := range r.exceptions {
		if e := &r.exceptions[i]; e.what.MatchString(what) {
			e.used = true
			return true
		}
	}
	return false
}

// goesOn opens the directory once more, backs it up, and finds the last answers both there
// and in what the backup restores.
func (r *release) goesOn(t *testing.T, dir string) {
	t.Helper()
	later := r.stopped.Add(time.Minute)
	backup, copied := filepath.Join(t.TempDir(), "again"), filepath.Join(t.TempDir(), "copy")
	n := open(t, dir, later, nil)
	r.compareLast(t, n)
	if _, err := n.engine.Services().Node.Backup(t.Context(), backup); err != nil {
		t.Fatal(err)
	}
	n.stop()
	if _, err := engine.RestoreTo(t.Context(), engine.RestoreConfig{From: backup, Dir: copied, Erasures: []string{dir}}); err != nil {
		t.Fatal(err)
	}
	n = open(t, copied, later, func(c *engine.Config) { c.EndRecovery = true })
	r.compareLast(t, n)
}

func (r *release) compareLast(t *testing.T, n *node) {
	t.Helper()
	viewed(t, n)
	all := r.questions(t, "changed")
	for i := range all {
		if all[i].Method == http.MethodGet {
			r.compare(t, n, &all[i], true)
		}
	}
}

func unpack(t *testing.T, file, dir string) {
	t.Helper()
	in, err := os.Open(file)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = in.Close() }() // it was only read
	zipped, err := gzip.NewReader(in)
	if err != nil {
		t.Fatal(err)
	}
	for files := tar.NewReader(zipped); ; {
		h, err := files.Next()
		if errors.Is(err, io.EOF) {
			return
		}
		if err != nil {
			t.Fatal(err)
		}
		name := filepath.Join(dir, filepath.FromSlash(h.Name))
		if h.Typeflag == tar.TypeDir {
			continue
		}
		if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
			t.Fatal(err)
		}
		out, err := os.OpenFile(name, os.O_CREATE|os.O_WRONLY, 0o600)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := io.Copy(out, files); err != nil {
			t.Fatal(err)
		}
		if err := out.Close(); err != nil {
			t.Fatal(err)
		}
	}
}
