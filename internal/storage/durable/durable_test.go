package durable

import (
	"errors"
	"io/fs"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
)

// afterPowerLoss is what is left of fsys when only what was synced is.
func afterPowerLoss(fsys *vfs.MemFS) *vfs.MemFS {
	return fsys.CrashClone(vfs.CrashCloneCfg{UnsyncedDataPercent: 0})
}

// Without it a data directory, or one of those above it, would be gone with
// everything that was synced in it.
func TestDirectoriesAreFoundAgain(t *testing.T) {
	fsys := vfs.NewCrashableMem()
	if err := MakeDir(fsys, "a/b/c"); err != nil {
		t.Fatal(err)
	}
	if _, err := afterPowerLoss(fsys).Stat("a/b/c"); err != nil {
		t.Error(err)
	}
	if err := MakeDir(fsys, "a/b/c"); err != nil {
		t.Errorf("made already: %v", err)
	}
}

// Without it what was removed would come back beside what took its place.
func TestRemovedFilesDoNotReappear(t *testing.T) {
	fsys := vfs.NewCrashableMem()
	f, err := fsys.Create("f", vfs.WriteCategoryUnspecified)
	if err != nil {
		t.Fatal(err)
	}
	if err := f.Close(); err != nil {
		t.Fatal(err)
	}
	if err := SyncDir(fsys, ""); err != nil {
		t.Fatal(err)
	}
	if _, err := afterPowerLoss(fsys).Stat("f"); err != nil {
		t.Fatalf("its name was synced: %v", err)
	}
	if err := Remove(fsys, "", "f"); err != nil {
		t.Fatal(err)
	}
	if _, err := afterPowerLoss(fsys).Stat("f"); err == nil {
		t.Error("it came back")
	}
	if err := Remove(fsys, "", "f"); err == nil {
		t.Error("nothing was removed, and nobody was told")
	}
}

// closedAbove is a file system on which the directory above the data may not be read.
type closedAbove struct {
	vfs.FS
	above string
}

func (c closedAbove) OpenDir(name string) (vfs.File, error) {
	if name == c.above {
		return nil, &fs.PathError{Op: "open", Path: name, Err: fs.ErrPermission}
	}
	return c.FS.OpenDir(name)
}

// Without it a data directory that an operator has made below one of mode 0711 is
// refused.
func TestDirectoryUnderInaccessibleParent(t *testing.T) {
	fsys := vfs.NewMem()
	if err := MakeDir(fsys, "srv/data"); err != nil {
		t.Fatal(err)
	}
	if err := MakeDir(closedAbove{fsys, "srv"}, "srv/data"); err != nil {
		t.Error(err)
	}
	if err := MakeDir(closedAbove{fsys, "srv"}, "srv/other"); err == nil {
		t.Error("a name that is not durable was promised")
	}
}

func holds(t *testing.T, fsys vfs.FS, path, want string) {
	t.Helper()
	if b, err := ReadFile(fsys, path); err != nil || string(b) != want {
		t.Errorf("%s holds %q, %v; want %q", path, b, err, want)
	}
}

// Without it a crash would leave half of a file under the name of a whole one, or take
// back what a caller was told is durable.
func TestWriteFileIsAtomic(t *testing.T) {
	for name, write := range map[string]func(vfs.FS, string, []byte) error{
		"file":         WriteFile,
		"private file": WritePrivateFile,
		"open file": func(fsys vfs.FS, path string, data []byte) error {
			f, err := ReplaceFile(fsys, path, data)
			if err != nil {
				return err
			}
			return f.Close()
		},
	} {
		t.Run(name, func(t *testing.T) {
			for failing := range int32(20) {
				fsys := vfs.NewCrashableMem()
				if err := errors.Join(MakeDir(fsys, "d"), write(fsys, "d/f", []byte("old"))); err != nil {
					t.Fatal(err)
				}
				broken := errorfs.Wrap(fsys, errorfs.ErrInjected.If(errorfs.And(errorfs.Writes, errorfs.OnIndex(failing))))
				err := write(broken, "d/f", []byte("newer"))
				if err == nil {
					if failing < 4 { // create, write, sync, rename
						t.Errorf("only %d changes were made", failing)
					}
					holds(t, afterPowerLoss(fsys), "d/f", "newer")
					return
				}
				b, err := ReadFile(afterPowerLoss(fsys), "d/f")
				if err != nil || string(b) != "old" && string(b) != "newer" {
					t.Errorf("after a failure of change %d: %q, %v", failing, b, err)
				}
			}
			t.Error("it never succeeds")
		})
	}
}

// Without it a log or counters would be appended to a file that is not there.
func TestAReplacedFileIsAppendedTo(t *testing.T) {
	fsys := vfs.NewCrashableMem()
	f, err := ReplaceFile(fsys, "f", []byte("ab"))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := f.Write([]byte("cd")); err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(f.Sync(), f.Close()); err != nil {
		t.Fatal(err)
	}
	holds(t, afterPowerLoss(fsys), "f", "abcd")
	if b, err := ReadFileStart(fsys, "f", 3); err != nil || string(b) != "abc" {
		t.Errorf("the first 3 bytes are %q, %v", b, err)
	}
}
