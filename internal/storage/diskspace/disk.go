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

// ErrNoSpace means that a write was rejected or aborted at the watermark. It wraps ENOSPC.
var ErrNoSpace = fmt.Errorf("not enough free space above the watermark: %w", syscall.ENOSPC)

// IsFull reports whether err indicates a full disk or an exceeded quota.
func IsFull(err error) bool {
	return errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT)
}

const (
	// reserveMax covers the most that startup writes before freeing space: two log memtables and a
	// new WAL of that size.
	reserveMax = 64 << 20
	// reserveMin is the smallest reserve worth a file.
	reserveMin = 1 << 20
	// pieceBytes is the amount of reserve released at a time. It exceeds the largest log write,
	// which is retried only once.
	pieceBytes = 4 << 20
	// slackBytes is left unreserved on a full disk. It is small because the process that filled the
	// disk may consume it on every restart.
	slackBytes = 64 << 10
	// jobWatermarkFactor is the free space that jobs and uploads must leave, in watermarks (D4). By default,
	// the extra 512 MiB covers the log until its next snapshot and hours of redemptions.
	jobWatermarkFactor = 2
	checkIntervalBytes = 1 << 20
)

// Disk manages one disk's free space. A nil Disk is unlimited. It is safe for concurrent use.
type Disk struct {
	fs        vfs.FS
	dir       string
	watermark uint64
	name      string // used in errors; must not expose server paths to clients

	mu       sync.Mutex // guards the fields below, and the reserve's file
	path     string
	held     uint64 // reserve size in bytes
	released bool   // since the last Disk.Hold
}

// New returns a Disk for dir with the given watermark. reserve is the reserve file's path, or empty
// for none.
func New(fsys vfs.FS, dir string, watermark uint64, reserve string) *Disk {
	d := &Disk{fs: fsys, dir: dir, watermark: watermark, name: "the disk of " + dir, path: reserve}
	if reserve != "" {
		d.name = "the disk of the data directory"
		if info, err := fsys.Stat(reserve); err == nil {
			d.held = uint64(info.Size())
		}
	}
	return d
}

// Free returns the free bytes, including the reserve (D3). It may return vfs.ErrUnsupported.
func (d *Disk) Free() (uint64, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.freeLocked()
}

func (d *Disk) freeLocked() (uint64, error) {
	u, err := d.fs.GetDiskUsage(d.dir)
	return u.AvailBytes + d.held, err
}

// Ask checks that a write fits above the watermark (D1). bytes is 0 if unknown, or negative when
// overwriting a file.
func (d *Disk) Ask(bytes int64) (*Use, error) {
	if d == nil {
		return nil, nil
	}
	return d.admit(bytes, d.watermark)
}

// AskForJob is like Disk.Ask, but uses the job watermark (D4).
func (d *Disk) AskForJob(bytes int64) (*Use, error) {
	if d == nil {
		return nil, nil
	}
	return d.admit(bytes, d.JobsLeave())
}

// JobsLeave returns the number of bytes that jobs must leave free (D4).
func (d *Disk) JobsLeave() uint64 { return jobWatermarkFactor * d.watermark }

func (d *Disk) admit(bytes int64, watermark uint64) (*Use, error) {
	free, err := d.Free()
	if err != nil {
		return nil, nil // free space unknown; rely on ENOSPC
	}
	u := &Use{disk: d, minFree: watermark}
	switch {
	case bytes >= 0 && free < watermark+uint64(bytes):
		return nil, fmt.Errorf("%s: %w: %d bytes needed, %d free, %d reserved", d.name, ErrNoSpace, bytes, free, watermark)
	case bytes < 0:
		u.minFree = min(watermark, free/2) // overwrites use space on some file systems
	}
	return u, nil
}

// Use authorizes a write. A nil ~ is unlimited.
type Use struct {
	disk    *Disk
	minFree uint64
}

// Still returns an error when the free space has fallen too low.
func (p *Use) Still() error {
	if p == nil {
		return nil
	}
	if free, err := p.disk.Free(); err == nil && free < p.minFree {
		return fmt.Errorf("%s: %w: %d bytes are left, %d reserved", p.disk.name, ErrNoSpace, free, p.minFree)
	}
	return nil
}

// File wraps f so that writes fail when free space is too low.
func (p *Use) File(f vfs.File) vfs.File {
	if p == nil {
		return f
	}
	return &file{File: f, permit: p}
}

type file struct {
	vfs.File
	permit *Use
	left   int
}

func (f *file) Write(b []byte) (int, error) {
	if f.left -= len(b); f.left < 0 {
		if err := f.permit.Still(); err != nil {
			return 0, err
		}
		f.left = checkIntervalBytes
	}
	return f.File.Write(b)
}

// FS wraps fsys so that File is applied to every created file.
func (p *Use) FS(fsys vfs.FS) vfs.FS {
	if p == nil {
		return fsys
	}
	return &limitedFS{fsys, p}
}

type limitedFS struct {
	vfs.FS
	permit *Use
}

func (l *limitedFS) Create(name string, c vfs.DiskWriteCategory) (vfs.File, error) {
	f, err := l.FS.Create(name, c)
	if err != nil {
		return nil, err
	}
	return l.permit.File(f), nil
}

// Unwrap satisfies vfs.FS.
func (l *limitedFS) Unwrap() vfs.FS { return l.FS }

// Emergency wraps fsys for essential writes. On a full disk it releases part of the reserve (D2)
// and calls onRelease.
func (d *Disk) Emergency(fsys vfs.FS, onRelease func()) vfs.FS {
	if d == nil {
		return fsys
	}
	return vfs.OnDiskFull(fsys, func() {
		if d.releasePiece() {
			onRelease()
		}
	})
}

// OnePiece is like Emergency, but releases at most one piece, since another process may consume it.
func (d *Disk) OnePiece(fsys vfs.FS, onRelease func()) vfs.FS {
	if d == nil {
		return fsys
	}
	var given atomic.Bool
	return vfs.OnDiskFull(fsys, func() {
		if !given.Swap(true) && d.releasePiece() {
			onRelease()
		}
	})
}

func (d *Disk) releasePiece() bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.path == "" || d.held == 0 {
		return false
	}
	d.released = true
	left := d.held - min(pieceBytes, d.held)
	if left < reserveMin {
		d.held = 0
		return d.fs.Remove(d.path) == nil
	}
	return d.shrink(left) == nil
}

// HoldAgain reclaims released reserve space at shutdown, saving it for the next start.
func (d *Disk) HoldAgain() error {
	if d == nil {
		return nil
	}
	d.mu.Lock()
	released := d.released
	d.mu.Unlock()
	if !released {
		return nil
	}
	return d.Hold()
}

// Hold creates or resizes the reserve to fit the free space and watermark. Call it periodically.
func (d *Disk) Hold() error {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.released = false
	free, err := d.freeLocked()
	if err != nil || d.path == "" {
		return nil // no reserve to manage
	}
	limit := min(reserveMax, d.watermark/2)
	want := min(limit, free-min(slackBytes, free))
	if d.held <= limit && want < d.held+reserveMin {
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

// grow creates or extends the reserve without releasing space that another process could claim.
func (d *Disk) grow(bytes uint64) error {
	open := d.fs.OpenReadWrite
	if d.held == 0 {
		open = func(name string, c vfs.DiskWriteCategory, _ ...vfs.OpenOption) (vfs.File, error) {
			return d.fs.Create(name, c)
		}
	}
	f, err := open(d.path, vfs.WriteCategoryUnspecified)
	if errors.Is(err, fs.ErrNotExist) {
		d.held = 0 // deleted externally; the next call recreates it
	}
	if err != nil {
		return err
	}
	// Write zeros if preallocation fails.
	if err = f.Preallocate(0, int64(bytes)); err != nil {
		err = fill(f, d.held, bytes)
	} else {
		_, err = f.WriteAt([]byte{0}, int64(bytes)-1) // the file size persists the reserve size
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

// shrink truncates the reserve in place, so the remainder is never released.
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
	d.held = 0 // in memory, no other process competes for space
	if err := d.fs.Remove(d.path); err != nil {
		return err
	}
	return d.grow(bytes)
}

func fill(f vfs.File, from, bytes uint64) error {
	for at := from; at < bytes; at += checkIntervalBytes {
		if _, err := f.WriteAt(make([]byte, min(checkIntervalBytes, bytes-at)), int64(at)); err != nil {
			return err
		}
	}
	return nil
}
