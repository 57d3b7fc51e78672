package backups

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"sync"

	"github.com/scrip-engine/scrip/internal/storage/archive"
	"github.com/scrip-engine/scrip/internal/storage/blobstore"
	"github.com/scrip-engine/scrip/shard"
)

// compressedFolder follows the folder's name in the objects of compressed segments.
const compressedFolder = "/compressed"

// SegmentObject returns the File.Object of a segment of a group's archive. Nodes can write the same
// records in different formats. Their objects differ, so that an upload never puts a compressed segment
// into a restore point of an older release, and listed sizes hold.
func SegmentObject(group string, s archive.Info) string {
	folder := archiveFolder + group
	if s.Compressed {
		folder += compressedFolder
	}

	return fmt.Sprintf("%s/%s-%016x", folder, s.Name, s.Digest)
}

// An ArchiveCopy reads a group's archive in a backup that may still be written. It does not see segments
// that are listed after its first use.
type ArchiveCopy struct {
	ctx   context.Context
	store blobstore.Store
	group string

	listings func() ([]archive.Source, error)
}

// OpenArchiveCopy reads nothing yet. at and cluster are as for Find.
func OpenArchiveCopy(ctx context.Context, store blobstore.Store, at int64, cluster, group string) *ArchiveCopy {
	listings := sync.OnceValues(func() ([]archive.Source, error) {
		point, err := Find(ctx, store, at, cluster)
		if err != nil {
			return nil, err
		}

		return point.ArchiveSources(ctx, group)
	})

	return &ArchiveCopy{ctx: ctx, store: store, group: group, listings: listings}
}

// OpenSegment returns the file of a segment, unverified. The error is fs.ErrNotExist if the backup has
// none with its boundaries.
func (c *ArchiveCopy) OpenSegment(s archive.Info) (io.ReadCloser, error) {
	return getCompressed(c.ctx, c.store, c.objectOf(s))
}

func (c *ArchiveCopy) objectOf(s archive.Info) string {
	file := File{Object: SegmentObject(c.group, s)}

	return file.objectName()
}

// Records is a archive.Source. It reads the segment with the next record to its end.
func (c *ArchiveCopy) Records(after uint64, visit func(seq uint64, record []byte) error) error {
	listings, err := c.listings()
	if err != nil {
		return err
	}

	visited := false
	visitAndNote := func(seq uint64, record []byte) error {
		visited = true

		return visit(seq, record)
	}

	for _, listing := range listings {
		if err = listing(after, visitAndNote); visited {
			return err
		}
	}

	return errors.Join(fmt.Errorf("%s has no intact copy of record %d", c.store, after+1), err)
}

// Verify reads the copy of a segment's records, in whatever segments the backup has them.
func (c *ArchiveCopy) Verify(s archive.Info) error {
	err := visitRecords(c.ctx, c.store, c.objectOf(s), s.Last, nil)
	if !errors.Is(err, fs.ErrNotExist) {
		return err
	}

	after, digest := s.First-1, s.DigestBefore
	addRecord := func(seq uint64, record []byte) error {
		if seq <= s.Last {
			after, digest = seq, shard.Chain(digest, record)
		}

		return nil
	}

	for after < s.Last {
		if err := c.Records(after, addRecord); err != nil {
			return err
		}
	}

	if digest != s.Digest {
		return fmt.Errorf("records %d to %d in %s belong to another journal", s.First, s.Last, c.store)
	}

	return nil
}
