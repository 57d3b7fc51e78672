package archive

import (
	"errors"
	"fmt"
	"io/fs"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// A Directory is a history that is not open.
type Directory struct {
	FS  vfs.FS
	Dir string
	// Archived is the last record that exists only in the history, and Digest covers the journal up
	// to it. The caller can write later records again.
	Archived, Digest uint64
	// Thorough verifies every byte, instead of only what Open reads. A remote segment without an object
	// then counts as missing.
	Thorough bool
}

// RepairDirectory rebuilds damaged and missing records up to d.Archived. After those, it ends the
// history before the first damage. It returns the names of the segments that it wrote or gave up,
// also after an error. It compresses them only if the directory has an intact compressed segment.
func (r *Repairer) RepairDirectory(d Directory) (repaired []string, err error) {
	faults, err := d.faults()
	if err != nil {
		return nil, err
	}

	for _, f := range faults {
		staged, err := r.stage(d.FS, d.Dir, f.gap)
		if err != nil {
			return repaired, errors.Join(f.cause, err)
		}

		for _, name := range f.stranded {
			if err := setAside(d.FS, d.Dir, name, discardedSuffix); err != nil {
				return repaired, err
			}
		}
		if err := staged.commit(f.damaged...); err != nil {
			return repaired, err
		}

		if len(staged.names) == 0 {
			repaired = append(repaired, f.damaged...)
		}
		repaired = append(repaired, staged.names...)
	}

	return repaired, nil
}

// fault is a run of damaged or missing segments.
type fault struct {
	gap
	damaged  []string
	cause    error    // of the last damaged segment
	stranded []string // segments after the new end of the history
}

func (f *fault) exists() bool { return f.last > f.previous.last || len(f.damaged)+len(f.stranded) > 0 }

func (d *Directory) faults() (all []fault, err error) {
	names, err := segmentNames(d.FS, d.Dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}

	current := fault{gap: gap{previous: origin()}}
	endAt := func(last, digest uint64) {
		current.last, current.digest = last, digest
		if current.exists() {
			all = append(all, current)
		}
	}

	newestFormat := plain
	for i, name := range names {
		g, err := d.inspect(name)
		if isDamage(err) {
			current.damaged, current.cause = append(current.damaged, name), err
			continue
		}
		if err != nil {
			return nil, err
		}

		newestFormat = max(newestFormat, g.format)

		if g.first > max(current.previous.last, d.Archived)+1 {
			current.stranded = names[i:]
			break
		}

		endAt(g.first-1, g.chainBefore)
		current = fault{gap: gap{previous: g}}
	}

	endAt(d.Archived, d.Digest)

	for i := range all {
		all[i].format = newestFormat
	}

	return all, nil
}

// inspect verifies a segment and returns it closed.
func (d *Directory) inspect(name string) (g *segment, err error) {
	files := newFileCache(d.FS, d.Dir)
	defer func() { err = errors.Join(err, files.close()) }()

	if g, err = openSegment(files, name); err != nil {
		return nil, err
	}

	switch {
	case !d.Thorough:
		return g, g.loadFilter()
	case g.isLocal():
		_, err := verifyFile(d.FS, d.Dir, name)

		return g, err
	case g.object != "":
		return g, g.verifyIndex()
	default:
		return nil, fmt.Errorf("the records of segment %s: %w", name, fs.ErrNotExist)
	}
}
