package pace

import (
	"errors"
	"path/filepath"
	"slices"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
)

func TestFreeShrinksAFileWhileItMayRest(t *testing.T) {
	t.Parallel()

	path := filepath.Join(t.TempDir(), "snapshot")

	file, err := vfs.Default.Create(path, vfs.WriteCategoryUnspecified)
	if err != nil {
		t.Fatal(err)
	}

	_, err = file.WriteAt([]byte{1}, 4*freeStepBytes-1)
	if err := errors.Join(err, vfs.Default.Remove(path)); err != nil {
		t.Fatal(err)
	}

	var steps []int64

	mayRest := func() bool {
		info, err := file.Stat()
		if err != nil {
			t.Fatal(err)
		}
		steps = append(steps, info.Size()/freeStepBytes)

		return len(steps) < 3
	}

	if err := Free(file, mayRest); err != nil {
		t.Fatal(err)
	}
	if want := []int64{4, 3, 2}; !slices.Equal(steps, want) {
		t.Errorf("sizes in steps = %v, want %v", steps, want)
	}
	if _, err := file.Stat(); err == nil {
		t.Error("the file is still open")
	}
}
