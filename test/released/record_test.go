package released

import (
	"archive/tar"
	"compress/gzip"
	"errors"
	"flag"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/dev/answers"
)

var record = flag.String("record", "", "write a data directory, a backup and answers of this tree into testdata under the name of a release")

// memoryOfArchive makes memory so short that records go to the archive at once.
const memoryOfArchive = 1 << 10

// TestRecord writes what later trees must open; see doc.go. Without the flag it only says
// that the steps can be read.
func TestRecord(t *testing.T) {
	parts := readSteps(t, "steps.txt")
	if *record == "" {
		return
	}
	folder := filepath.Join("testdata", *record)
	if err := errors.Join(os.RemoveAll(folder), os.MkdirAll(folder, 0o755)); err != nil {
		t.Fatal(err)
	}
	s := newStory(t)
	dir, backup, kept := filepath.Join(t.TempDir(), "data"), filepath.Join(t.TempDir(), "backup"), filepath.Join(t.TempDir(), "kept")
	began := time.Now()
	for _, p := range parts {
		ago, isTime := strings.CutSuffix(p.name, " ago")
		switch {
		case isTime:
			s.past(dir, began, ago, p.steps)
		case p.name == "unfinished":
			keep(t, dir, kept)
			n := open(t, dir, time.Now(), nil)
			if _, err := n.engine.Backup(t.Context(), backup); err != nil {
				t.Fatal(err)
			}
			question := *s.ask(n, &p.steps[0])
			s.write(filepath.Join(folder, p.name), []answers.Exchange{question}, s.said.String(), time.Now())
			n.stop()
			stopped(t, folder)
			pack(t, dir, filepath.Join(folder, "data.tar.gz"))
			pack(t, backup, filepath.Join(folder, "backup.tar.gz"))
			pack(t, kept, filepath.Join(folder, "kept.tar.gz"))
		default:
			s.answers(dir, folder, &p)
		}
	}
	recordCluster(t, filepath.Join(folder, "cluster"))
}

// stopped notes when a release wrote the last of a directory.
func stopped(t *testing.T, folder string) {
	t.Helper()
	if err := os.WriteFile(filepath.Join(folder, "stopped.txt"), []byte(time.Now().UTC().Format(time.RFC3339)+"\n"), 0o644); err != nil {
		t.Fatal(err)
	}
}

// keep brings a backup up to date that is kept all the time.
func keep(t *testing.T, dir, to string) {
	t.Helper()
	n := open(t, dir, time.Now(), func(c *engine.Config) { c.Backup.To = to })
	eventually(t, "the backup", func() bool {
		kept := n.engine.Status().Backup
		return kept != nil && kept.Until != 0
	})
	n.stop()
}

// past runs steps by a clock of then, after what was old by then went to the archive.
func (s *story) past(dir string, began time.Time, ago string, steps []step) {
	s.Helper()
	by, err := time.ParseDuration(ago)
	if err != nil {
		s.Fatal(err)
	}
	if _, err := os.Stat(dir); err == nil {
		before := archived(s.T, dir) // memory pressure starts the archiver during startup
		n := open(s.T, dir, began.Add(-by), func(c *engine.Config) { c.MemoryBudgetBytes = memoryOfArchive })
		eventually(s.T, "the archive", func() bool { return archived(s.T, dir) > before })
		n.stop()
	}
	n := open(s.T, dir, time.Now().Add(-by), nil)
	defer n.stop()
	for i := range steps {
		settle(s.T, n, s.ask(n, &steps[i]).Answer)
	}
	viewed(s.T, n)
}

// archived counts the files of the archive.
func archived(t *testing.T, dir string) int {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(dir, "history", "*", "*"))
	if err != nil {
		t.Fatal(err)
	}
	return len(files)
}

// answers asks the questions of a part, and writes them down with what was said.
func (s *story) answers(dir, folder string, p *part) {
	s.Helper()
	began, known := time.Now(), s.said.String()
	n := open(s.T, dir, began, nil)
	defer n.stop()
	settle(s.T, n, s.ask(n, &step{Exchange: s.unfinished(folder)}).Answer)
	viewed(s.T, n)
	var all []answers.Exchange
	for i := range p.steps {
		all = append(all, *s.ask(n, &p.steps[i]))
		if p.name == "changed" {
			viewed(s.T, n)
		}
	}
	s.write(filepath.Join(folder, p.name), all, known, began)
}

func (s *story) unfinished(folder string) answers.Exchange {
	s.Helper()
	all, err := answers.Read(filepath.Join(folder, "unfinished.jsonl.gz"))
	if err != nil || len(all) != 1 {
		s.Fatalf("%d questions, %v", len(all), err)
	}
	return all[0]
}

// publicID is how ids look. The name of a picture goes on behind it.
var publicID = regexp.MustCompile(`\b[a-z]+_[0-9a-z]{16}(?:_|\b)`)

// write keeps what is the same each time: not the times after those of the directory, nor
// ids that were not known by then.
func (s *story) write(file string, all []answers.Exchange, said string, began time.Time) {
	s.Helper()
	known := func(text string) bool {
		return !slices.ContainsFunc(publicID.FindAllString(text, -1), func(id string) bool { return !strings.Contains(said, id) })
	}
	for i := range all {
		var err error
		all[i].Answer, err = answers.Normalize(all[i].Answer, func(v any) bool {
			text, _ := v.(string)
			at, err := time.Parse(time.RFC3339, text)
			return err == nil && !at.Before(began.Truncate(time.Second)) || !known(text)
		})
		if err != nil {
			s.Fatal(err)
		}
	}
	if err := answers.Write(file+".jsonl.gz", all); err != nil {
		s.Fatal(err)
	}
}

// withoutReserve leaves out 64 MiB of zeros, which every start makes where they are missing.
type withoutReserve struct{ fs.FS }

// ReadDir implements fs.ReadDirFS.
func (w withoutReserve) ReadDir(name string) ([]fs.DirEntry, error) {
	all, err := fs.ReadDir(w.FS, name)
	return slices.DeleteFunc(all, func(d fs.DirEntry) bool { return d.Name() == "reserve" }), err
}

func pack(t *testing.T, dir, file string) {
	t.Helper()
	out, err := os.Create(file)
	if err != nil {
		t.Fatal(err)
	}
	zipped, err := gzip.NewWriterLevel(out, gzip.BestCompression)
	if err != nil {
		t.Fatal(err)
	}
	files := tar.NewWriter(zipped)
	if err := errors.Join(files.AddFS(withoutReserve{os.DirFS(dir)}), files.Close(), zipped.Close(), out.Close()); err != nil {
		t.Fatal(err)
	}
}
