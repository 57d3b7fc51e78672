//go:build unix

package node

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// dirWith returns a directory with empty files, or a path that does not exist for nil.
func dirWith(t *testing.T, files []string) string {
	t.Helper()

	dir := filepath.Join(t.TempDir(), "data")
	if files == nil {
		return dir
	}

	err := os.Mkdir(dir, 0o700)
	for _, name := range files {
		path := filepath.Join(dir, name)
		err = errors.Join(err, os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, nil, 0o600))
	}

	if err != nil {
		t.Fatal(err)
	}

	return dir
}

// filesIn is the inverse of dirWith.
func filesIn(t *testing.T, dir string) []string {
	t.Helper()

	files := []string{}

	err := fs.WalkDir(os.DirFS(dir), ".", func(path string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			files = append(files, path)
		}

		return err
	})
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		t.Fatal(err)
	}

	return files
}

func writeRestored(d *restoreDir) error {
	return os.WriteFile(filepath.Join(d.path, "new"), nil, 0o600)
}

func TestRestoreReplacesOnlyAnUnfinishedOne(t *testing.T) {
	t.Parallel()

	tests := map[string]struct {
		before, after []string
		wantErr       error
	}{
		"absent":               {nil, []string{"new"}, nil},
		"empty":                {[]string{}, []string{"new"}, nil},
		"new disk":             {[]string{lostAndFound}, []string{lostAndFound, "new"}, nil},
		"unfinished":           {[]string{unfinishedFile, lostAndFound, "views/db"}, []string{lostAndFound, "new"}, nil},
		"unfinished by v1.7.0": {[]string{recoveryFile, "replica/RESTORING"}, []string{"new"}, nil},
		"finished":             {[]string{recoveryFile, "replica/LOCK"}, []string{recoveryFile, "replica/LOCK"}, errNotEmpty},
		"unrelated":            {[]string{"RESTORING", "notes"}, []string{"RESTORING", "notes"}, errNotEmpty},
	}

	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			cfg := RestoreConfig{FS: vfs.Default, From: "backup", Dir: dirWith(t, tt.before)}

			if err := cfg.intoDir(writeRestored); !errors.Is(err, tt.wantErr) {
				t.Errorf("error = %v, want %v", err, tt.wantErr)
			}

			if got := filesIn(t, cfg.Dir); !slices.Equal(got, tt.after) {
				t.Errorf("files = %q, want %q", got, tt.after)
			}
		})
	}
}

func TestFailedRestoreLeavesNothing(t *testing.T) {
	t.Parallel()

	failure := errors.New("damaged")

	for _, before := range [][]string{nil, {}, {lostAndFound}} {
		cfg := RestoreConfig{FS: vfs.Default, From: "backup", Dir: dirWith(t, before)}

		if err := cfg.intoDir(func(d *restoreDir) error { return errors.Join(writeRestored(d), failure) }); !errors.Is(err, failure) {
			t.Errorf("error = %v, want %v", err, failure)
		}

		if got := filesIn(t, cfg.Dir); !slices.Equal(got, before) || (got == nil) != (before == nil) {
			t.Errorf("files = %#v, want %#v", got, before)
		}
	}
}

func TestRestoreLeavesARunningOneAlone(t *testing.T) {
	t.Parallel()

	cfg := RestoreConfig{FS: vfs.Default, From: "backup", Dir: dirWith(t, nil)}

	err := cfg.intoDir(func(d *restoreDir) error {
		written := writeRestored(d)

		if err := cfg.intoDir(func(*restoreDir) error { return nil }); !errors.Is(err, errRestoreRunning) {
			t.Errorf("second restore: %v, want %v", err, errRestoreRunning)
		}

		if got, want := filesIn(t, cfg.Dir), []string{unfinishedFile, "new"}; !slices.Equal(got, want) {
			t.Errorf("files = %q, want %q", got, want)
		}

		return written
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestRepeatedRestoreKeepsItsInputs(t *testing.T) {
	t.Parallel()

	files := []string{unfinishedFile, "input"}
	dir := dirWith(t, files)
	input := filepath.Join(dir, "input")

	for _, cfg := range []RestoreConfig{{From: input}, {From: "backup", Erasures: []string{input}}, {From: "backup", Inputs: []string{input}}} {
		cfg.FS, cfg.Dir = vfs.Default, dir

		if err := cfg.intoDir(writeRestored); err == nil || !strings.Contains(err.Error(), input) {
			t.Errorf("error = %v, want one that names %s", err, input)
		}

		if got := filesIn(t, dir); !slices.Equal(got, files) {
			t.Errorf("files = %q, want %q", got, files)
		}
	}
}
