package raftstore

import (
	"bytes"
	"context"
	"errors"
	"io/fs"
	"path"
	"testing"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/storage/durable"
)

// filesWith are the files below a directory that hold some bytes.
func filesWith(t testing.TB, fsys vfs.FS, dir string, b []byte) (found []string) {
	t.Helper()
	names, err := fsys.List(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range names {
		name = path.Join(dir, name)
		if info, err := fsys.Stat(name); errors.Is(err, fs.ErrNotExist) {
			continue // Pebble has removed it
		} else if err != nil {
			t.Fatal(err)
		} else if info.IsDir() {
			found = append(found, filesWith(t, fsys, name, b)...)
			continue
		}
		data, err := durable.ReadFile(fsys, name)
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			t.Fatal(err)
		}
		if bytes.Contains(data, b) {
			found = append(found, name)
		}
	}
	return found
}

// Without it what was removed from the log lies in the files that Pebble keeps to write over them, and in its tables: in a
// quiet shop for weeks.
func TestEraseLogPurgesTruncatedEntries(t *testing.T) {
	mem := vfs.NewMem()
	n := start(t, testConfig(t, mem, nil))
	old := [][]byte{[]byte("in an old file of the log"), []byte("in a table with others"), []byte("in the newest file")}
	put := func(i uint64, b []byte) {
		t.Helper()
		if err := n.host.db.Set(makeKey(99, kindLog, i), b, pebble.Sync); err != nil {
			t.Fatal(err)
		}
	}
	stays := []byte("what was not removed")
	put(1, old[0])
	for range 2 { // the second file is the first one, written over from the front
		if err := n.host.rotateWAL(); err != nil {
			t.Fatal(err)
		}
	}
	put(2, old[1])
	put(4, stays)
	if err := n.host.rotateWAL(); err != nil {
		t.Fatal(err)
	}
	put(3, old[2])
	if err := n.host.db.DeleteRange(makeKey(99, kindLog, 0), makeKey(99, kindLog, 4), pebble.NoSync); err != nil {
		t.Fatal(err)
	}
	for _, b := range old {
		if len(filesWith(t, mem, "data", b)) == 0 {
			t.Errorf("nothing holds %q: this test tests nothing", b)
		}
	}
	if err := n.host.EraseLog(context.Background()); err != nil {
		t.Fatal(err)
	}
	for _, b := range old {
		if left := filesWith(t, mem, "data", b); len(left) > 0 {
			t.Errorf("%q is in %q", b, left)
		}
	}
	if len(filesWith(t, mem, "data", stays)) == 0 {
		t.Errorf("%q is gone", stays)
	}
	mustPropose(t, n, 1, 2, 3)
	mustClose(t, n)
	n = start(t, testConfig(t, mem, nil))
	if n.ledger.size() != 3 {
		t.Errorf("after a start there are %d of 3 ids", n.ledger.size())
	}
	mustClose(t, n)
}
