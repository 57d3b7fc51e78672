package diskspace

import (
	"errors"
	"io/fs"
	"syscall"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// small is a disk of so many bytes, of which others take some.
type small struct {
	vfs.FS
	size, others uint64
}

func (d *small) GetDiskUsage(string) (vfs.DiskUsage, error) {
	used := d.others
	names, err := d.FS.List("")
	for _, name := range names {
		if info, err := d.FS.Stat(name); err == nil {
			used += uint64(info.Size())
		}
	}
	return vfs.DiskUsage{AvailBytes: d.size - min(used, d.size)}, err
}

func (d *small) Create(name string, c vfs.DiskWriteCategory) (vfs.File, error) {
	f, err := d.FS.Create(name, c)
	return &onSmall{f, d}, err
}

type onSmall struct {
	vfs.File
	disk *small
}

func (f *onSmall) Write(b []byte) (int, error) {
	if u, _ := f.disk.GetDiskUsage(""); u.AvailBytes < uint64(len(b)) {
		return 0, syscall.ENOSPC
	}
	return f.File.Write(b)
}

const mb = 1 << 20

// Without it: a snapshot or an upload takes the space that the log needs (D1).
func TestLargeWritesRespectWatermark(t *testing.T) {
	d := &small{FS: vfs.NewMem(), size: 20 * mb}
	r := New(d, "", 8*mb, "")
	if _, err := r.Ask(13 * mb); !errors.Is(err, ErrNoSpace) || !IsFull(err) {
		t.Errorf("13 of 12 MB: %v", err)
	}
	use, err := r.Ask(12 * mb)
	if err != nil {
		t.Fatal(err)
	}
	write := func(name string) (written int, err error) {
		f, err := use.FS(d).Create(name, vfs.WriteCategoryUnspecified)
		if err != nil {
			t.Fatal(err)
		}
		for err == nil && written < 12 {
			if _, err = f.Write(make([]byte, mb)); err == nil {
				written++
			}
		}
		return written, errors.Join(err, f.Close())
	}
	if n, err := write("whole"); n != 12 || err != nil {
		t.Errorf("%d MB, %v", n, err)
	}
	if err := d.Remove("whole"); err != nil {
		t.Fatal(err)
	}
	d.others = 6 * mb // meanwhile
	if n, err := write("stopped"); n < 5 || n > 8 || !errors.Is(err, ErrNoSpace) {
		t.Errorf("%d MB, %v", n, err)
	}
	if _, err := r.Ask(-mb); err != nil {
		t.Errorf("over what is there: %v", err)
	}
	var none *Disk
	if use, err := none.Ask(1 << 60); err != nil || use.Still() != nil {
		t.Errorf("without bounds: %v", err)
	}
}

// Without it: a reserve of a larger watermark counts as free, and changes go on until the disk is full to the end.
func TestTheReserveFollowsTheWatermark(t *testing.T) {
	d := &small{FS: vfs.NewMem(), size: 100 * mb}
	f := func(watermark, want int64) {
		t.Helper()
		if err := New(d, "", uint64(watermark), "reserve").Hold(); err != nil {
			t.Fatal(err)
		}
		info, err := d.Stat("reserve")
		if want == 0 && errors.Is(err, fs.ErrNotExist) {
			return
		}
		if err != nil || info.Size() != want {
			t.Errorf("with a watermark of %d: %v, %v, want %d", watermark, info, err, want)
		}
	}
	f(80*mb, 40*mb)
	f(8*mb, 4*mb)
	d.others = 90 * mb
	f(8*mb, 4*mb) // less is free, but it is still half of the watermark
	f(mb, 0)
	d.others = 0
	f(80*mb, 40*mb)
}

// Without it: a disk that somebody has filled ends the log, and every start after (D2).
func TestTheReserveIsForTheLog(t *testing.T) {
	d := &small{FS: vfs.NewMem(), size: 20 * mb}
	r := New(d, "", 8*mb, "reserve")
	if err := r.Hold(); err != nil {
		t.Fatal(err)
	}
	if free, err := r.Free(); err != nil || free != 20*mb {
		t.Errorf("%d bytes are free with the reserve, %v (D3)", free, err)
	}
	d.others = 16 * mb
	onRelease := 0
	write := func(r *Disk) error {
		f, err := r.Emergency(d, func() { onRelease++ }).Create("log", vfs.WriteCategoryUnspecified)
		if err != nil {
			t.Fatal(err)
		}
		_, err = f.Write(make([]byte, 2*mb))
		return errors.Join(err, f.Close())
	}
	if err := write(New(d, "", 8*mb, "reserve")); err != nil || onRelease != 1 { // the next process
		t.Errorf("%v, told %d times", err, onRelease)
	}
	d.others = 20 * mb
	if err := write(New(d, "", 8*mb, "reserve")); !IsFull(err) || onRelease != 1 {
		t.Errorf("with nothing left: %v, told %d times", err, onRelease)
	}
}
