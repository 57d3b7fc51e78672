package test

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"errors"
	"io"
	"os"
	"path"
	"path/filepath"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/sys/clock"
)

func TestCodesOfEarlierReleasesAreRetired(t *testing.T) {
	suite.Parallel(t)

	recordings, err := filepath.Glob("../../test/released/testdata/*/data.tar.gz")
	if err != nil || len(recordings) == 0 {
		t.Fatalf("%d recordings: %v", len(recordings), err)
	}

	for _, recording := range recordings {
		t.Run(filepath.Base(filepath.Dir(recording)), func(t *testing.T) {
			w := openRecording(t, recording)
			w.awaitJobs() // each recording has an unfinished one

			want := w.oldestCodes()

			w.archiveEarly()

			retired, err := w.node.RetireAll(t.Context(), w.core.Shards[0])
			if retired == 0 || err != nil {
				t.Fatalf("retired %d codes: %v", retired, err)
			}

			w.archiveEarly()
			w.restartFromSnapshot()

			if got := w.oldestCodes(); got != want {
				t.Errorf("the retired codes are\n%s\nwant\n%s", got, want)
			}
		})
	}
}

func (w *world) oldestCodes() string {
	w.t.Helper()
	w.ok(w.customers.AwaitViews(w.t.Context()))
	w.awaitRetiredIndex()

	query := VoucherQuery{}
	query.Limit, query.Order = 100, "created_at"

	list, err := w.vouchers.Vouchers(w.t.Context(), w.c, query)
	w.ok(err)

	return withoutTimeOfRead(w.t, list)
}

// openRecording opens a data directory that a release has recorded, at the time when it was stopped.
func openRecording(t *testing.T, file string) *world {
	t.Helper()

	fs := vfs.NewMem()
	if err := unpackInto(fs, "data", file); err != nil {
		t.Fatal(err)
	}

	text, err := os.ReadFile(filepath.Join(filepath.Dir(file), "stopped.txt"))
	if err != nil {
		t.Fatal(err)
	}

	stopped, err := time.Parse(time.RFC3339+"\n", string(text))
	if err != nil {
		t.Fatal(err)
	}

	w := &world{t: t, fs: fs, clock: clock.NewFakeMilli(stopped.Add(time.Second).UnixMilli())}

	return w.openDir("data")
}

func unpackInto(fs vfs.FS, dir, file string) error {
	packed, err := os.ReadFile(file)
	if err != nil {
		return err
	}

	unzipped, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		return err
	}

	for files := tar.NewReader(unzipped); err == nil; {
		var header *tar.Header
		if header, err = files.Next(); err == nil && header.Typeflag != tar.TypeDir {
			err = copyInto(fs, path.Join(dir, header.Name), files)
		}
	}

	if errors.Is(err, io.EOF) {
		return nil
	}

	return err
}

func copyInto(fs vfs.FS, name string, content io.Reader) error {
	if err := fs.MkdirAll(path.Dir(name), 0o700); err != nil {
		return err
	}

	out, err := fs.Create(name, vfs.WriteCategoryUnspecified)
	if err != nil {
		return err
	}

	_, err = io.Copy(out, content)

	return errors.Join(err, out.Close())
}
