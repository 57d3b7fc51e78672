package guardfs

import (
	"os"

	"github.com/cockroachdb/errors/oserror"
	"github.com/cockroachdb/pebble/v2/vfs"
)

// guarded routes mutations through do and passes reads through.
type guarded struct {
	vfs.FS
	guard *Guard
	rule  Rule
}

func (g *guarded) do(op Op, change func() error) error {
	if g.rule.Stopped() {
		return nil // G3
	}
	slot := g.guard.begin(op)
	err := change()
	g.guard.end(slot)
	return g.handleError(op, err)
}

// handleError reports fatal errors (G2). Removing a missing file is not fatal.
func (g *guarded) handleError(op Op, err error) error {
	if err == nil || !g.rule.Fatal(op) || op.Name == Remove && oserror.IsNotExist(err) {
		return err
	}
	g.rule.Fail(op, err)
	if g.rule.Stopped() {
		return nil // G3
	}
	return err
}

// file is do for operations that open a file. Once stopped, it returns a throwaway in-memory file.
func (g *guarded) file(op Op, open func() (vfs.File, error)) (vfs.File, error) {
	var f vfs.File
	err := g.do(op, func() (err error) {
		f, err = open()
		return err
	})
	if err != nil {
		return nil, err
	}
	if f == nil || g.rule.Stopped() {
		if f != nil {
			_ = f.Close() // the process is ending, and nothing was written to it
		}
		if f, err = vfs.NewMem().Create("nowhere", vfs.WriteCategoryUnspecified); err != nil {
			return nil, err
		}
	}
	return &file{File: f, fs: g, path: op.Path, sync: Sync}, nil
}

func (g *guarded) Create(name string, c vfs.DiskWriteCategory) (vfs.File, error) {
	return g.file(Op{Create, name}, func() (vfs.File, error) { return g.FS.Create(name, c) })
}

func (g *guarded) OpenReadWrite(name string, c vfs.DiskWriteCategory, o ...vfs.OpenOption) (vfs.File, error) {
	return g.file(Op{Open, name}, func() (vfs.File, error) { return g.FS.OpenReadWrite(name, c, o...) })
}

func (g *guarded) ReuseForWrite(old, name string, c vfs.DiskWriteCategory) (vfs.File, error) {
	return g.file(Op{Reuse, name}, func() (vfs.File, error) { return g.FS.ReuseForWrite(old, name, c) })
}

// OpenDir wraps the directory so that its syncs are tracked.
func (g *guarded) OpenDir(name string) (vfs.File, error) {
	f, err := g.FS.OpenDir(name)
	if err != nil {
		return nil, err
	}
	return &file{File: f, fs: g, path: name, sync: SyncDir}, nil
}

func (g *guarded) Link(old, name string) error {
	return g.do(Op{Link, name}, func() error { return g.FS.Link(old, name) })
}

func (g *guarded) Remove(name string) error {
	return g.do(Op{Remove, name}, func() error { return g.FS.Remove(name) })
}

func (g *guarded) RemoveAll(name string) error {
	return g.do(Op{Remove, name}, func() error { return g.FS.RemoveAll(name) })
}

func (g *guarded) Rename(old, name string) error {
	return g.do(Op{Rename, name}, func() error { return g.FS.Rename(old, name) })
}

func (g *guarded) MkdirAll(dir string, perm os.FileMode) error {
	return g.do(Op{MakeDir, dir}, func() error { return g.FS.MkdirAll(dir, perm) })
}

// Unwrap satisfies vfs.FS.
func (g *guarded) Unwrap() vfs.FS { return g.FS }

type file struct {
	vfs.File
	fs   *guarded
	path string
	sync string // Sync or SyncDir
}

func (f *file) Write(p []byte) (int, error) {
	n := len(p) // discarded writes report full length
	err := f.fs.do(Op{Write, f.path}, func() (err error) {
		n, err = f.File.Write(p)
		return err
	})
	return f.writeResult(n, len(p), err)
}

func (f *file) WriteAt(p []byte, at int64) (int, error) {
	n := len(p)
	err := f.fs.do(Op{Write, f.path}, func() (err error) {
		n, err = f.File.WriteAt(p, at)
		return err
	})
	return f.writeResult(n, len(p), err)
}

// writeResult reports a full write if the error was suppressed.
func (f *file) writeResult(n, all int, err error) (int, error) {
	if err == nil {
		return all, nil
	}
	return n, err
}

func (f *file) Sync() error { return f.fs.do(Op{f.sync, f.path}, f.File.Sync) }

func (f *file) SyncData() error { return f.fs.do(Op{f.sync, f.path}, f.File.SyncData) }

func (f *file) SyncTo(length int64) (whole bool, err error) {
	err = f.fs.do(Op{f.sync, f.path}, func() (err error) {
		whole, err = f.File.SyncTo(length)
		return err
	})
	return whole, err
}

// Close closes the file even after a fatal error.
func (f *file) Close() error {
	slot := f.fs.guard.begin(Op{Close, f.path})
	err := f.File.Close()
	f.fs.guard.end(slot)
	if err != nil && f.fs.rule.Stopped() {
		return nil // G3
	}
	return f.fs.handleError(Op{Close, f.path}, err)
}
