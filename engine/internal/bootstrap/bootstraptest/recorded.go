package bootstraptest

import (
	"archive/zip"
	"encoding/json"
	"errors"
	"io/fs"
	"sync/atomic"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/sys/clock"
)

// recordingNotes is the file notes.json of a recording.
type recordingNotes struct {
	Time   int64 // of the clock, in Unix milliseconds
	Keys   int64 // see World.Keys
	Values map[string]string
}

// Recorded is New for a data directory in an earlier format, which this release cannot write. It opens
// testdata/recorded/NAME.zip, and also returns the IDs that the recording notes. Recordings never change.
func Recorded(t testing.TB, name string) (*World, map[string]string) {
	t.Helper()
	suite.Parallel(t)

	w := &World{TB: t, Keys: new(atomic.Int64), fs: vfs.NewMem()}

	archive, err := zip.OpenReader("testdata/recorded/" + name + ".zip")
	w.OK(err)

	text, err := fs.ReadFile(archive, "notes.json")
	w.OK(errors.Join(err, copyTree(w.fs, archive, "data"), archive.Close()))

	var notes recordingNotes
	w.OK(json.Unmarshal(text, &notes))

	w.Clock = clock.NewFakeMilli(notes.Time)
	w.Keys.Store(notes.Keys)
	w.Open()
	suite.Cleanup(t, w.Close)

	return w, notes.Values
}

func copyTree(to vfs.FS, from fs.FS, root string) error {
	return fs.WalkDir(from, root, func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}

		if entry.IsDir() {
			return to.MkdirAll(path, 0o700)
		}

		content, err := fs.ReadFile(from, path)
		if err != nil {
			return err
		}

		file, err := to.Create(path, vfs.WriteCategoryUnspecified)
		if err != nil {
			return err
		}

		_, err = file.Write(content)

		return errors.Join(err, file.Close())
	})
}
