package durable

import (
	"bytes"
	"errors"
	"slices"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// recordedFile keeps what is written, and the offsets up to which it was written back.
type recordedFile struct {
	vfs.File
	content    []byte
	steps      []int64
	isFullSync bool
	syncErr    error
}

func (f *recordedFile) Write(b []byte) (int, error) {
	f.content = append(f.content, b...)
	return len(b), nil
}

func (f *recordedFile) SyncTo(offset int64) (bool, error) {
	f.steps = append(f.steps, offset)
	return f.isFullSync, f.syncErr
}

func TestWriteBack(t *testing.T) {
	t.Parallel()

	const step = writeBackBytes

	for name, c := range map[string]struct {
		writes     []int
		isFullSync bool
		want       []int64
	}{
		"below a step":    {[]int{step - 1}, false, nil},
		"one step":        {[]int{step - 1, 1}, false, []int64{step}},
		"one large write": {[]int{10, 3 * step}, false, []int64{step, 2 * step, 3 * step}},
		"only full syncs": {[]int{2 * fullSyncBytes}, true, []int64{step, step + fullSyncBytes}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()

			recorded := &recordedFile{isFullSync: c.isFullSync}
			file := WriteBack(recorded)

			var all []byte

			for _, size := range c.writes {
				b := bytes.Repeat([]byte("abcdefg"), size)[:size]
				all = append(all, b...)

				if n, err := file.Write(b); n != size || err != nil {
					t.Fatalf("Write = %d, %v; want %d", n, err, size)
				}
			}

			if !bytes.Equal(recorded.content, all) || !slices.Equal(recorded.steps, c.want) {
				t.Errorf("wrote %d bytes in the steps %v, want %d in %v", len(recorded.content), recorded.steps, len(all), c.want)
			}
		})
	}
}

func TestWriteBackReportsAFailedStep(t *testing.T) {
	t.Parallel()

	errDisk := errors.New("disk")

	n, err := WriteBack(&recordedFile{syncErr: errDisk}).Write(make([]byte, 2*writeBackBytes))
	if n != writeBackBytes || !errors.Is(err, errDisk) {
		t.Errorf("Write = %d, %v; want %d, %v", n, err, writeBackBytes, errDisk)
	}
}
