package backups

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/storage/blobstore"
	"github.com/scrip-engine/scrip/raftstore"
)

// verifiedBase tracks a base's verification.
type verifiedBase struct {
	baseRef
	Line
	until  int64
	next   uint64
	groups map[uint32]raftstore.BackupGroup // not yet verified
	ends   map[uint32]uint64
}

// verifiedChain is a chain whose log is being read.
type verifiedChain struct {
	chain
	bases  []*verifiedBase // that the log has not reached, in order
	open   bool            // within a restorable span
	opened string          // the span's first base
	line   Line
	from   int64
	until  int64
	last   uint64            // previous segment number
	ends   map[uint32]uint64 // last index by group
	newest *verifiedBase     // the span's latest base
}

// gapDetector detects gaps from segment names, which sort after the chain's bases.
type gapDetector struct {
	chain string
	next  uint64 // 0: nothing can be restored yet
	last  string
}

type logGap struct {
	chain         string
	missing       uint64 // first missing segment number
	before, after string
}

// base records a complete base. The log must be contiguous after the first.
func (n *gapDetector) base(name string, number uint64) {
	if n.next == 0 {
		n.next, n.last = number, name
	}
}

func (n *gapDetector) segment(name string, number uint64) (gap *logGap) {
	if n.next == 0 || number < n.next {
		return nil
	}
	if number > n.next {
		gap = &logGap{n.chain, n.next, n.last, name}
	}
	n.next, n.last = number+1, name
	return gap
}

func (v *verifier) basePart(o *blobstore.Object, ref *baseRef) error {
	c := v.at
	if strings.HasSuffix(o.Name, "/"+baseName) { // the first in its folder
		info, err := readBase(v.ctx, v.store, ref.folder)
		v.out.Read, v.out.Bytes = v.out.Read+1, v.out.Bytes+o.Bytes
		if err == nil {
			err = v.checkBase(ref, info)
		}
		if err != nil {
			return v.broken(o.Name, err)
		}
		b := &verifiedBase{baseRef: *ref, Line: info.Line, until: info.Until, next: info.Next,
			groups: map[uint32]raftstore.BackupGroup{}, ends: map[uint32]uint64{}}
		for _, g := range info.Groups {
			b.groups[g.ID] = g
		}
		c.bases = append(c.bases, b)
		return nil
	}
	if len(c.bases) == 0 || c.bases[len(c.bases)-1].folder != ref.folder {
		return nil // of a base that is not finished, or cannot be used
	}
	b := c.bases[len(c.bases)-1]
	err := v.read(o, func(r io.Reader) error {
		g, err := raftstore.VerifySnapshot(r)
		if err != nil {
			return err
		}
		want, ok := b.groups[g.ID]
		if !ok || g.Index != want.Index || g.Term != want.Term || o.Name != ref.folder+want.File+suffix {
			return fmt.Errorf("%w: it is not the snapshot that its base references", ErrDamaged)
		}
		delete(b.groups, g.ID)
		b.ends[g.ID] = g.Index
		return nil
	})
	if errors.Is(err, fs.ErrNotExist) && v.isGone(ref.folder+baseName) {
		c.bases = c.bases[:len(c.bases)-1] // pruned concurrently
		return nil
	}
	return v.broken(o.Name, err)
}

// checkBase checks the files that a base lists, and that its archives reach its snapshots.
func (v *verifier) checkBase(ref *baseRef, info *baseManifest) error {
	for _, g := range info.Groups {
		_, err := neededArchive(v.ctx, v.store, ref.folder, &g, info.Folders)

		// A broken snapshot is reported under its own name, when it is read.
		isBrokenSnapshot := isBroken(err) && !errors.Is(err, errArchiveGap)
		if err != nil && !isBrokenSnapshot {
			return err
		}
	}

	if err := v.checkViews(ref, info.Views); err != nil {
		return err
	}

	return v.checkFiles(info.Folders)
}

// checkFiles checks that all files listed by a base or segment are valid.
func (v *verifier) checkFiles(folders []Folder) error {
	for _, f := range folders {
		for _, file := range f.Files {
			name := file.objectName()
			if err := v.readIfNew(name); err != nil {
				return err
			}

			if !v.files[hashOf(name)] {
				return fmt.Errorf("%w: it needs %s, which is missing or damaged", ErrDamaged, name)
			}
		}
	}
	return nil
}

// readIfNew verifies a file that may have been uploaded after the listing.
func (v *verifier) readIfNew(name string) error {
	if _, isRead := v.files[hashOf(name)]; isRead {
		return nil
	}

	o, err := v.store.Stat(v.ctx, name)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}

	if err != nil {
		return err
	}

	return v.file(o)
}

// fill verifies earlier segments uploaded during the listing. A real gap ends the span.
func (v *verifier) fill(o *blobstore.Object, number uint64) error {
	for c := v.at; c.open && number > c.last+1; {
		last := c.last
		late, err := v.store.List(v.ctx, fmt.Sprintf("%s/%s/%010d-", c.name, logFolder, last+1))
		if err != nil {
			return err
		}
		for _, o := range late {
			if err := v.object(o); err != nil {
				return err
			}
		}
		if c.open && c.last == last {
			v.record(o.Name, fmt.Errorf("%w: the %d preceding files are missing", ErrDamaged, number-last-1))
			v.close()
		}
	}
	return nil
}

func (v *verifier) segment(o *blobstore.Object, ref *segmentRef) error {
	c := v.at
	v.reach(ref.number)
	if err := v.fill(o, ref.number); err != nil {
		return err
	}
	var folders []Folder
	err := v.read(o, func(r io.Reader) error {
		s, err := streamSegment(r, c.follow)
		if err == nil && c.open && s.Line != c.line {
			err = fmt.Errorf("%w: it belongs to a different timeline than its base", ErrDamaged)
		}
		if err == nil {
			folders = s.Folders
		}
		return err
	})
	if errors.Is(err, fs.ErrNotExist) && (!c.open || v.isGone(c.opened)) {
		c.open = false // the span was pruned concurrently
		return nil
	}
	if err == nil {
		err = v.checkFiles(folders)
	}
	if err != nil {
		v.close()
		return v.broken(o.Name, err)
	}
	c.last, c.until = max(c.last, ref.number), max(c.until, ref.until)
	return nil
}

// follow checks that a group's entries are contiguous, allowing duplicates.
func (c *verifiedChain) follow(group uint32, index uint64) error {
	if !c.open {
		return nil
	}
	end, ok := c.ends[group]
	if !ok || index > end+1 {
		return fmt.Errorf("%w: group %d ends at %d but resumes at %d", ErrDamaged, group, end, index)
	}
	c.ends[group] = max(end, index)
	return nil
}

// reach activates the bases whose log starts at or before number.
func (v *verifier) reach(number uint64) {
	c := v.at
	for len(c.bases) > 0 && c.bases[0].number <= number {
		b := c.bases[0]
		c.bases = c.bases[1:]
		if len(b.groups) > 0 {
			missing := slices.Min(slices.Collect(maps.Keys(b.groups)))
			v.record(b.folder+baseName, fmt.Errorf("%w: the snapshot of %s is missing or damaged", ErrDamaged, b.groups[missing].Name))
			continue
		}
		if c.open && b.number > c.last+1 { // a gap precedes this base
			v.close()
		}
		if c.newest = b; !c.open {
			c.open, c.opened, c.line, c.from, c.until, c.last, c.ends = true, b.folder+baseName, b.Line, b.at, 0, b.number-1, b.ends
		}
	}
}

// close ends the current span.
func (v *verifier) close() {
	if c := v.at; c.open {
		if c.open = false; c.until >= c.from {
			v.out.Spans = append(v.out.Spans, Span{c.from, c.until, c.line.ClusterID})
		}
	}
}

func (v *verifier) endChain() {
	c := v.at
	if c == nil {
		return
	}
	v.reach(^uint64(0))
	if b := c.newest; c.open && (b.next == 0 || b.next <= c.last+1) {
		c.until = max(c.until, b.until) // nothing has happened since
	}
	v.close()
	slices.SortFunc(v.out.Spans, func(a, b Span) int { return cmp.Compare(a.From, b.From) })
}
