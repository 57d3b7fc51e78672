package archive

import (
	"errors"
	"fmt"
	"io"
)

// Send is like Store.Send, but needs only the segment with the next record to be present. It fails if
// there is none. Nodes that cannot open their histories use it to repair each other.
func (d *Directory) Send(w io.Writer, after uint64) (err error) {
	names, err := segmentNames(d.FS, d.Dir)
	if err != nil {
		return err
	}

	files := newFileCache(d.FS, d.Dir)
	defer func() { err = errors.Join(err, files.close()) }()

	for _, name := range names {
		if first, last, _ := parseName(name); first > after+1 || last <= after {
			continue
		}

		g, err := openSegment(files, name)
		if err != nil {
			return err
		}

		return g.send(w, after)
	}

	return fmt.Errorf("%w: %d is not in %s", ErrNotFound, after+1, d.Dir)
}
