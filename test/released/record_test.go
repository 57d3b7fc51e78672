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
	"github.com/scrip-engine/scrip/wire"
)

var record = flag.String("record", "", "write a data directory, a backup and answers of this tree into testdata under the name of a release")

// memoryOfArchive makes memory so short that records go to the archive at once.
const memoryOfArchive = 1 << 10

// TestRecord writes what later trees must open; see doc.go. Without the flag it only checks that the
// steps can be read.
func TestRecord(t *testing.T) {
	steps, defaults := readSteps(t, "steps.txt"), readSteps(t, "defaults.txt")
	if *record == "" {
		return
	}

	folder := filepath.Join("testdata", *record)

	recordShop(t, folder, steps)
	recordCluster(t, filepath.Join(folder, "cluster"))
	recordShop(t, folder+"-defaults", defaults)
}

func recordShop(t *testing.T, folder string, parts []part) {
	if err := errors.Join(os.RemoveAll(folder), os.MkdirAll(folder, 0o755)); err != nil {
		t.Fatal(err)
	}

	s := newStory(t)
	dir, kept := filepath.Join(t.TempDir(), "data"), filepath.Join(t.TempDir(), "kept")
	began := time.Now()

	for _, p := range parts {
		ago, isTime := strings.CutSuffix(p.name, " ago")

		switch {
		case isTime:
			s.past(dir, kept, began, ago, p.steps)
		case p.name == "unfinished":
			s.packAll(dir, kept, folder, &p)
		default:
			s.answers(dir, folder, &p)
		}
	}
}

// packAll starts the job of the part "unfinished", and packs the directory and its backups.
func (s *story) packAll(dir, kept, folder string, p *part) {
	t := s.T

	// A backup takes snapshots, so the original would lose its log tail.
	copied, backup := filepath.Join(t.TempDir(), "copy"), filepath.Join(t.TempDir(), "backup")
	if err := os.CopyFS(copied, os.DirFS(dir)); err != nil {
		t.Fatal(err)
	}

	n := open(t, copied, time.Now(), nil)
	if _, err := n.engine.Services().Node.Backup(t.Context(), backup); err != nil {
		t.Fatal(err)
	}
	n.stop()

	n = open(t, dir, time.Now(), nil)
	wantLogTail(t, n)
	wantCompressedSegments(t, dir)

	question := *s.ask(n, &p.steps[0])
	s.write(filepath.Join(folder, p.name), []answers.Exchange{question}, s.said.String(), time.Now())
	n.stop()

	stopped(t, folder)
	pack(t, dir, filepath.Join(folder, "data.tar.gz"))
	pack(t, backup, filepath.Join(folder, "backup.tar.gz"))
	pack(t, kept, filepath.Join(folder, "kept.tar.gz"))
}

// wantLogTail requires a snapshot of the shard, and the last part's commands after it.
func wantLogTail(t *testing.T, n *node) {
	const commandsMin = 8

	groups := n.engine.Services().Status().Groups
	shard := groups[len(groups)-1]

	if shard.ImageIndex == 0 || shard.Applied < shard.ImageIndex+commandsMin {
		t.Fatalf("snapshot at %d of %d commands, want a tail of at least %d", shard.ImageIndex, shard.Applied, commandsMin)
	}
}

func wantCompressedSegments(t *testing.T, dir string) {
	const compressedHeader = "SCHS\x02\x00"

	files, err := filepath.Glob(filepath.Join(dir, "history", "*", "*.segment"))
	if err != nil {
		t.Fatal(err)
	}

	for _, file := range files {
		segment, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}

		if strings.HasPrefix(string(segment), compressedHeader) {
			return
		}
	}

	t.Fatalf("none of %d segments is compressed", len(files))
}

// stopped notes when a release wrote the last of a directory.
func stopped(t *testing.T, folder string) {
	t.Helper()
	if err := os.WriteFile(filepath.Join(folder, "stopped.txt"), []byte(time.Now().UTC().Format(time.RFC3339)+"\n"), 0o644); err != nil {
		t.Fatal(err)
	}
}

// past runs steps on an earlier clock, after older records were archived and dead codes retired. The
// last part runs with a continuous backup, which then has its steps as a log.
func (s *story) past(dir, kept string, began time.Time, ago string, steps []step) {
	s.Helper()
	by, err := time.ParseDuration(ago)
	if err != nil {
		s.Fatal(err)
	}

	if _, err := os.Stat(dir); err == nil {
		s.archive(dir, began.Add(-by))
	}

	isLast := by == 0
	n := open(s.T, dir, time.Now().Add(-by), func(c *engine.Config) {
		if isLast {
			c.Backup.To = kept
		}
	})
	defer n.stop()

	awaitBackup := func() {
		since := wire.Time(time.Now().UnixMilli())

		eventually(s.T, "the backup", func() bool {
			backup := n.engine.Services().Status().Backup
			return backup != nil && backup.Until >= since
		})
	}

	if isLast {
		awaitBackup()
		defer awaitBackup()
	}

	for i := range steps {
		settle(s.T, n, s.ask(n, &steps[i]).Answer)
	}
	viewed(s.T, n)
}

// archive starts the engine under memory pressure, which archives records and retires codes.
func (s *story) archive(dir string, now time.Time) {
	before := archived(s.T, dir)

	n := open(s.T, dir, now, func(c *engine.Config) { c.MemoryBudgetBytes = memoryOfArchive })
	defer n.stop()

	eventually(s.T, "the archive", func() bool { return archived(s.T, dir) > before })
	eventually(s.T, "retired codes", func() bool { return n.engine.Services().Status().Shards[0].RetiredCodes > 0 })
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
