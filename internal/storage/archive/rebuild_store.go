package archive

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"syscall"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// RepairSegment replaces a damaged or missing segment of an open store, in its format. If its file is
// intact, as after an operator has replaced it, it is only reopened. Reads and writes may run
// concurrently, but not Close or other repairs. Reads of the segment itself fail while the files are
// swapped. A remote segment becomes local, and stays readable.
func (r *Repairer) RepairSegment(s *Store, name string) error {
	all := *s.segments.Load()
	i := indexOf(all, name)
	if i < 0 {
		return fmt.Errorf("segment %s: %w", name, ErrNotFound)
	}

	if digest, err := verifyFile(s.cfg.FS, s.cfg.Dir, name); err == nil && digest == all[i].chain && all[i].isLocal() {
		return s.reopen(i, func() error { return nil })
	}

	missing := gap{previous: origin(), last: all[i].last, digest: all[i].chain, format: all[i].format}
	if i > 0 {
		missing.previous = all[i-1]
	}

	staged, err := r.stage(s.cfg.FS, s.cfg.Dir, missing)
	if err != nil {
		return err
	}

	if !all[i].isLocal() {
		return s.move(all[i], stagedName(0), name)
	}

	return s.reopen(i, func() error { return staged.commit(name) })
}

// reopen replaces the segment at an index with the file that swap leaves under its name.
func (s *Store) reopen(i int, swap func() error) error {
	s.publishing.Lock()
	defer s.publishing.Unlock()

	all := slices.Clone(*s.segments.Load())
	old := all[i]

	old.file.replaced.Store(true)
	if err := errors.Join(swap(), s.files.evict(old.name)); err != nil {
		return err
	}

	g, err := openSegment(s.files, old.name)
	if err != nil {
		return err
	}
	all[i] = g

	return s.publish(all)
}

func verifyFile(fsys vfs.FS, dir, name string) (digest uint64, err error) {
	return verifyFileAs(fsys, fsys.PathJoin(dir, name), name)
}

// verifyFileAs verifies that the file at a path is the segment with a name.
func verifyFileAs(fsys vfs.FS, path, name string) (digest uint64, err error) {
	f, err := fsys.Open(path, vfs.SequentialReadsOption)
	if err != nil {
		return 0, err
	}

	digest, err = ReadSegment(name, f, nil)

	return digest, errors.Join(err, f.Close())
}

// isDamage reports whether a read failed because of the file, and not for lack of permission or
// resources.
func isDamage(err error) bool {
	for _, cause := range [...]error{ErrDamaged, fs.ErrNotExist, syscall.EIO, io.EOF, io.ErrUnexpectedEOF} {
		if errors.Is(err, cause) {
			return true
		}
	}

	return false
}

// observe passes a read error on. If the segment caused it, it is ErrDamaged and is reported to
// Config.OnDamage.
func (s *Store) observe(g *segment, err error) error {
	if err == nil || !isDamage(err) || errors.Is(err, errMoved) || errors.Is(err, ErrUnavailable) {
		return err
	}

	if s.cfg.OnDamage != nil {
		s.cfg.OnDamage(g.name)
	}

	if errors.Is(err, ErrDamaged) {
		return err
	}

	return fmt.Errorf("%w: %w", ErrDamaged, err)
}

func (s *Store) lookup(g *segment, dst []byte, index int, key uint64, match func([]byte) bool) ([]byte, error) {
	out, err := g.lookup(dst, index, key, s.cfg.Seq, match)
	if !errors.Is(err, ErrNotFound) {
		s.countRead(g)
	}

	return out, s.observe(g, err)
}
