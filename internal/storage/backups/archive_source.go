package backups

import (
	"context"
	"errors"
	"fmt"

	"github.com/scrip-engine/scrip/internal/storage/archive"
	"github.com/scrip-engine/scrip/internal/storage/blobstore"
)

// ArchiveSources returns the listings of a group's archive at the point as sources for a repair: that
// of its base, and the newest one in the log.
func (p *Point) ArchiveSources(ctx context.Context, group string) ([]archive.Source, error) {
	folder := archiveFolder + group

	var newest []File
	err := eachSegment(ctx, p.store, p.log, func(_ *segmentRef, s *segment) error {
		if files := filesIn(s.Folders, folder); len(files) > 0 {
			newest = files
		}

		return nil
	})
	if err := unlessBroken(err); err != nil { // the listings before the damage may suffice
		return nil, err
	}

	return []archive.Source{archiveSource(ctx, p.store, newest), archiveSource(ctx, p.store, filesIn(p.baseFolders, folder))}, nil
}

func archiveSource(ctx context.Context, store blobstore.Store, files []File) archive.Source {
	return func(after uint64, visit func(seq uint64, record []byte) error) error {
		for _, file := range files {
			if first, last, _ := archive.SegmentRange(file.Name); first <= after+1 && after < last {
				return visitRecords(ctx, store, file.objectName(), after, visit)
			}
		}

		return nil
	}
}

func visitRecords(ctx context.Context, store blobstore.Store, object string, after uint64, visit func(seq uint64, record []byte) error) error {
	f, err := getCompressed(ctx, store, object)
	if err != nil {
		return err
	}

	err = readArchiveObject(object, f, func(seq uint64, record []byte) error {
		if seq <= after {
			return nil
		}

		return errors.Join(visit(seq, record), ctx.Err())
	})
	if err = errors.Join(err, f.Close()); err != nil {
		return fmt.Errorf("%s: %w", store, err)
	}

	return nil
}
