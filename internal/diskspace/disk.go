package diskspace

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"sync"
	"sync/atomic"
	"syscall"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// ErrNoSpace means that nothing was written, or that it was stopped. It is an ENOSPC, as
// what the disk itself would have said a little later.
var ErrNoSpace = fmt.Errorf("not enough free space above the watermark: %w", syscall.ENOSPC)

// IsFull reports whether an error is that of a full disk, or of a used up quota.
func IsFull(err error) bool {
	return errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT)
}

const (
	// reserveMax is what a start writes at the most before it frees anything: two
	// memtables of the log, and a new log of that size.
	reserveMax = 64 << 20
	// reserveMin is not worth a file.
	reserveMin = 1 << 20
	// pieceBytes of the reserve are given up at a time: more than the largest write of a log, which is tried again once.
	pieceBytes = 4 << 20
	// looseBytes stay free beside the reserve of a full disk. Whoever has filled it takes them, too, at every start: so they
	// are few. The first write that needs more gets a piece.
	looseBytes = 64 << 10
	// jobsLeave is how many watermarks jobs and uploads leave free (D4). With the watermark's default the second one is
	// 512 MiB: half for the log until its next snapshot, half for hours of redemptions.
	jobsLeave = 2
	// lookBytes are written between two looks at the free space.
	lookBytes = 1 << 20
)

// Disk is the free space of one disk. A nil Disk is one without bounds. Its methods may
// be called from any number of goroutines.
type Disk struct {
	fs   vfs.FS
	dir  string
	keep uint64 // the watermark
	name string // in errors: clients read those of a server, and no path of it

	mu   sync.Mutex // guards the fields below, and the reserve's file
	path string
	held uint64 // bytes of the reserve
	gave bool   // a part of it, since Hold was called
}

// New returns the disk on which dir lies, with a watermark. reserve is the path
// of the file that holds a part of it, empty for none.
func New(fsys vfs.FS, dir string, keep uint64, reserve string) *Disk {
	d := &Disk{fs: fsys, dir: dir, keep: keep, name: "the disk of " + dir, path: reserve}
	if reserve != "" {
		d.name = "the disk of the data directory"
		if info, err := fsys.Stat(reserve); err == nil {
			d.held = uint64(info.Size())
		}
	}
	return d
}

// Free is what is free, the reserve included (D3). Its error may be vfs.ErrUnsupported.
func (d *Disk) Free() (uint64, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.freeLocked()
}

func (d *Disk) freeLocked() (uint64, error) {
	u, err := d.fs.GetDiskUsage(d.dir)
	return u.AvailBytes + d.held, err
}

// Ask is called before so many bytes are written (D1); 0 where nobody knows how many.
// A file that is written over has its space already, and asks for none.
func (d *Disk) Ask(bytes int64) (*Use, error) {
	if d == nil {
		return nil, nil
	}
	return d.ask(bytes, d.keep)
}

// AskForJob is Ask for the file of a job, which leaves more free (D4).
func (d *Disk) AskForJob(bytes int64) (*Use, error) {
	if d == nil {
		return nil, nil
	}
	return d.ask(bytes, d.JobsLeave())
}

// JobsLeave is how many bytes jobs leave free (D4).
func (d *Disk) JobsLeave() uint64 { return jobsLeave * d.keep }

func (d *Disk) ask(bytes int64, keep uint64) (*Use, error) {
	free, err := d.Free()
	if err != nil {
		return nil, nil // it is not known: the disk itself will tell
	}
	u := &Use{disk: d, least: keep}
	switch {
	case bytes >= 0 && free < keep+uint64(bytes):
		return nil, fmt.Errorf("%s: %w: %d bytes needed, %d free, %d reserved", d.name, ErrNoSpace, bytes, free, keep)
	case bytes < 0:
		u.least = min(keep, free/2) // on some file systems to write over is to take more
	}
	return u, nil
}

// Use is the permission to write. A nil Use is one without bounds.
type Use struct {
	disk  *Disk
	least uint64
}

// Still returns an error when the free space has fallen too low.
func (u *Use) Still() error {
	if u == nil {
		return nil
	}
	if free, err := u.disk.Free(); err == nil && free < u.least {
		return fmt.Errorf("%s: %w: %d bytes are left, %d reserved", u.disk.name, ErrNoSpace, free, u.least)
	}
	return nil
}

// File is f, which stops being written when there is no space any more.
func (u *Use) File(f vfs.File) vfs.File {
	if u == nil {
		return f
	}
	return &file{File: f, use: u}
}

type file struct {
	vfs.File
	use  *Use
	left int
}

func (f *file) Write(b []byte) (int, error) {
	if f.left -= len(b); f.left < 0 {
		if err := f.use.Still(); err != nil {
			return 0, err
		}
		f.left = lookBytes
	}
	return f.File.Write(b)
}

// FS is fsys, of which every new file is one of File.
func (u *Use) FS(fsys vfs.FS) vfs.FS {
	if u == nil {
		return fsys
	}
	return &asking{fsys, u}
}

type asking struct {
	vfs.FS
	use *Use
}

func (a *asking) Create(name string, c vfs.DiskWriteCategory) (vfs.File, error) {
	f, err := a.FS.Create(name, c)
	if err != nil {
		return nil, err
	}
	return a.use.File(f), nil
}

// Unwrap satisfies vfs.FS.
func (a *asking) Unwrap() vfs.FS { return a.FS }

// Emergency is fsys for what must be written: on a full disk it gets the reserve (D2).
// told is called when that has happened.
func (d *Disk) Emergency(fsys vfs.FS, told func()) vfs.FS {
	if d == nil {
		return fsys
	}
	return vfs.OnDiskFull(fsys, func() {
		if d.give() {
			told()
		}
	})
}

// OnePiece is Emergency for what is worth one piece of the reserve, and no more: another program may take it at once.
func (d *Disk) OnePiece(fsys vfs.FS, told func()) vfs.FS {
	if d == nil {
		return fsys
	}
	var given atomic.Bool
	return vfs.OnDiskFull(fsys, func() {
		if !given.Swap(true) && d.give() {
			told()
		}
	})
}

func (d *Disk) give() bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.path == "" || d.held == 0 {
		return false
	}
	d.gave = true
	left := d.held - min(pieceBytes, d.held)
	if left < reserveMin {
		d.held = 0
		return d.fs.Remove(d.path) == nil
	}
	return d.shrink(left) == nil
}

// HoldAgain is Hold for who ends: what the log has left of a piece is for the next start, and not for others.
func (d *Disk) HoldAgain() error {
	if d == nil {
		return nil
	}
	d.mu.Lock()
	gave := d.gave
	d.mu.Unlock()
	if !gave {
		return nil
	}
	return d.Hold()
}

// Hold makes the reserve, a larger one when there is space for it again, or a smaller one when the watermark
// was lowered: what is more than a part of it would be free only in name. The caller asks for it once in a while.
func (d *Disk) Hold() error {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.gave = false
	free, err := d.freeLocked()
	if err != nil || d.path == "" {
		return nil // without bounds
	}
	most := min(reserveMax, d.keep/2)
	want := min(most, free-min(looseBytes, free))
	if d.held <= most && want < d.held+reserveMin {
		return nil
	}
	switch {
	case want < reserveMin:
		d.held = 0
		if err := d.fs.Remove(d.path); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		return nil
	case want < d.held:
		return d.shrink(want)
	}
	return d.grow(want)
}

// grow makes the file of the reserve larger, or a new one. What it holds stays held: another program may wait for it.
func (d *Disk) grow(bytes uint64) error {
	open := d.fs.OpenReadWrite
	if d.held == 0 {
		open = func(name string, c vfs.DiskWriteCategory, _ ...vfs.OpenOption) (vfs.File, error) {
			return d.fs.Create(name, c)
		}
	}
	f, err := open(d.path, vfs.WriteCategoryUnspecified)
	if errors.Is(err, fs.ErrNotExist) {
		d.held = 0 // somebody has deleted it: the next call makes another one
	}
	if err != nil {
		return err
	}
	// Where space cannot be set aside by itself, zeros take it.
	if err = f.Preallocate(0, int64(bytes)); err != nil {
		err = fill(f, d.held, bytes)
	} else {
		_, err = f.WriteAt([]byte{0}, int64(bytes)-1) // its size says at the next start how much it is
	}
	if err = errors.Join(err, f.Close()); err != nil {
		if d.held == 0 {
			err = errors.Join(err, d.fs.Remove(d.path))
		}
		return err
	}
	d.held = bytes
	return nil
}

// shrink gives up what is more than so many bytes, and never all of it for a moment.
func (d *Disk) shrink(bytes uint64) error {
	f, err := d.fs.OpenReadWrite(d.path, vfs.WriteCategoryUnspecified)
	if err != nil {
		return err
	}
	onDisk := f.Fd() != vfs.InvalidFd
	if err := f.Close(); err != nil {
		return err
	}
	if onDisk {
		if err := os.Truncate(d.path, int64(bytes)); err != nil {
			return err
		}
		d.held = bytes
		return nil
	}
	d.held = 0 // in memory nobody else waits for space
	if err := d.fs.Remove(d.path); err != nil {
		return err
	}
	return d.grow(bytes)
}

func fill(f vfs.File, from, bytes uint64) error {
	for at := from; at < bytes; at += lookBytes {
		if _, err := f.WriteAt(make([]byte, min(lookBytes, bytes-at)), int64(at)); err != nil {
			return err
		}
	}
	return nil
}
