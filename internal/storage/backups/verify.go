package backups

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"

	"github.com/klauspost/compress/zstd"

	"github.com/scrip-engine/scrip/internal/storage/blobstore"
)

// Verification streams snapshots, auxiliary files and the log, and checks that the log is
// contiguous. It holds only a few blocks of one object, one name in 32,000, and a few bytes per
// file and base.

// Verifying configures Verify. The zero value reads everything.
type Verifying struct {
	// Newest skips objects that the latest restore point does not need.
	Newest bool
	// Gap is the previous Report.Gap, which is not reported as broken again.
	Gap string
	// Known lists files that need not be reread. Verify updates it.
	Known *Known
	// Rest is called after each read, for throttling.
	Rest func(bytes int)
}

// Report is the result of Verify.
type Report struct {
	Spans  []Span // restorable ranges
	Broken []BrokenError
	// Gap names the segment after the latest gap in the part skipped by Verifying.Newest, if any. A
	// new base does not repair it.
	Gap string
	// More counts broken objects omitted from Broken.
	More  int
	Read  int // objects
	Bytes int64
}

// Until returns the latest restorable time, or 0.
func (r *Report) Until() int64 {
	if len(r.Spans) == 0 {
		return 0
	}
	return r.Spans[len(r.Spans)-1].Until
}

// brokenMax limits Report.Broken.
const brokenMax = 100

type verifier struct {
	Verifying
	ctx   context.Context
	store blobstore.Store
	zstd  *zstd.Decoder
	out   Report
	files map[uint64]bool // validity by name hash
	at    *verifiedChain
	from  baseRef // newest complete base, if Newest is set
	in    string  // its chain
}

// Verify checks a backup. Problems appear in the report; an error means that it could not be read.
func Verify(ctx context.Context, store blobstore.Store, opts Verifying) (*Report, error) {
	z, err := zstd.NewReader(nil, zstd.WithDecoderConcurrency(1), zstd.WithDecoderLowmem(true), zstd.WithDecoderMaxWindow(8*windowBytes))
	if err != nil {
		return nil, err
	}
	defer z.Close()
	v := &verifier{Verifying: opts, ctx: ctx, store: store, zstd: z, files: map[uint64]bool{}}
	if opts.Newest {
		if err := v.findNewest(); err != nil {
			return nil, err
		}
	}
	if err := store.Each(ctx, filesFolder, v.file); err != nil {
		return nil, err
	}
	if err := store.Each(ctx, "", v.object); err != nil {
		return nil, err
	}
	v.endChain()
	if len(v.out.Spans) == 0 && len(v.out.Broken) == 0 {
		return nil, fmt.Errorf("%w: %s contains no complete backup", ErrNone, store)
	}
	return &v.out, nil
}

// findNewest finds the newest complete base, and any earlier gap, from object names alone.
func (v *verifier) findNewest() error {
	var log gapDetector
	var gap *logGap
	err := v.store.Each(v.ctx, "", func(o blobstore.Object) error {
		name, _, rest, ok := chainOf(o.Name)
		if !ok {
			return nil
		}
		if log.chain != name {
			log = gapDetector{chain: name}
		}
		c := chain{name: name}
		switch c.add(o.Name, rest); {
		case len(c.bases) == 1 && c.bases[0].complete:
			v.from, v.in = c.bases[0], name
			log.base(o.Name, c.bases[0].number)
		case len(c.segments) == 1:
			if g := log.segment(o.Name, c.segments[0].number); g != nil {
				gap = g
			}
		}
		return nil
	})
	if err != nil || gap == nil || gap.chain == v.in && gap.missing >= v.from.number || v.isGone(gap.before) {
		return err // any gap is found by reading, or was caused by pruning
	}
	if v.out.Gap = gap.after; gap.after != v.Gap {
		v.record(gap.after, fmt.Errorf("%w: earlier files are missing, so that period cannot be restored", ErrDamaged))
	}
	return nil
}

// needs reports whether an object of a chain is to be read.
func (v *verifier) needs(name string, number uint64, folder string) bool {
	return !v.Newest || name == v.in && number >= v.from.number && (folder == "" || folder == v.from.folder)
}

// broken records a missing or corrupt object, and returns any other error.
func (v *verifier) broken(name string, err error) error {
	if err == nil || !isBroken(err) {
		return err
	}
	v.record(name, err)
	return nil
}

func (v *verifier) record(name string, err error) {
	if len(v.out.Broken) == brokenMax {
		v.out.More++
		return
	}
	v.out.Broken = append(v.out.Broken, BrokenError{Name: name, Err: err})
}

// isGone reports whether an object is no longer there.
func (v *verifier) isGone(name string) bool {
	_, err := v.store.Stat(v.ctx, name)
	return errors.Is(err, fs.ErrNotExist)
}

// file verifies an auxiliary file.
func (v *verifier) file(o blobstore.Object) error {
	if !v.Known.has(&o) {
		err := v.read(&o, func(r io.Reader) error { return verifyFile(o.Name, r) })
		if errors.Is(err, fs.ErrNotExist) {
			return nil // pruned; checkFiles reports it if it is needed
		}
		if err != nil {
			v.files[hashOf(o.Name)] = false
			return v.broken(o.Name, err)
		}
		v.Known.add(&o)
	}
	v.files[hashOf(o.Name)] = true
	return nil
}

// object verifies the next object. A chain's bases sort before its log.
func (v *verifier) object(o blobstore.Object) error {
	name, _, rest, ok := chainOf(o.Name)
	if !ok {
		return nil
	}
	if v.at == nil || v.at.name != name {
		v.endChain()
		v.at = &verifiedChain{chain: chain{name: name}}
	}
	single := chain{name: name}
	single.add(o.Name, rest)
	switch {
	case len(single.bases) == 1 && v.needs(name, single.bases[0].number, single.bases[0].folder):
		return v.basePart(&o, &single.bases[0])
	case len(single.segments) == 1 && v.needs(name, single.segments[0].number, ""):
		return v.segment(&o, &single.segments[0])
	}
	return nil
}

// read decompresses an object for visit, then drains it to verify the checksum.
func (v *verifier) read(o *blobstore.Object, visit func(io.Reader) error) error {
	f, err := v.store.Get(v.ctx, o.Name)
	if err != nil {
		return err
	}
	from := &source{Reader: f, throttle: v.Rest}
	if err = v.zstd.Reset(from); err == nil {
		err = errors.Join(visit(v.zstd), drain(v.zstd))
	}
	v.out.Read, v.out.Bytes = v.out.Read+1, v.out.Bytes+from.bytes
	if from.failed != nil {
		err = fmt.Errorf("read %s: %w", o.Name, from.failed)
	}
	return errors.Join(err, f.Close())
}

func drain(r io.Reader) error {
	if _, err := io.Copy(io.Discard, struct{ io.Reader }{r}); err != nil {
		return fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	return nil
}
