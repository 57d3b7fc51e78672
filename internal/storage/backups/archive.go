package backups

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path"
	"strings"

	"github.com/scrip-engine/scrip/internal/storage/archive"
	"github.com/scrip-engine/scrip/internal/storage/blobstore"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/shard/tables"
)

// A shard's snapshot omits its archived records, whatever their age. A base therefore needs the
// archive segments from the first record to the last one that its snapshot omits (B8). Replaying the
// log recreates all later records.

const (
	// archiveFolder precedes a group's name in the name of the folder with its archive.
	archiveFolder = "history/"
	// shardGroup starts the names of the groups that have an archive.
	shardGroup = "shard-"
)

var errArchiveGap = errors.New("the archive has a gap")

func isArchive(folder string) bool { return strings.HasPrefix(folder, archiveFolder) }

func (f *File) objectName() string { return filesFolder + f.Object + suffix }

// neededArchive returns the segments that a group's snapshot depends on, in order. base is the
// folder of the snapshot, and folders are the listings in its manifest.
func neededArchive(ctx context.Context, store blobstore.Store, base string, g *raftstore.BackupGroup, folders []Folder) (Folder, error) {
	needed := Folder{Name: archiveFolder + g.Name}
	if !strings.HasPrefix(g.Name, shardGroup) {
		return needed, nil
	}

	archived, err := archivedBy(ctx, store, base+g.File+suffix)
	if err != nil {
		return needed, err
	}

	end := uint64(0)
	for _, file := range filesIn(folders, needed.Name) {
		first, last, _ := archive.SegmentRange(file.Name)
		if end >= archived || first != end+1 {
			break
		}
		needed.Files, end = append(needed.Files, file), last
	}

	if end < archived {
		return needed, fmt.Errorf("%w: %w: %s has no segment with record %d, and its snapshot needs all up to %d",
			ErrDamaged, errArchiveGap, g.Name, end+1, archived)
	}

	return needed, nil
}

func filesIn(folders []Folder, name string) []File {
	for _, f := range folders {
		if f.Name == name {
			return f.Files
		}
	}

	return nil
}

// archivedBy returns the last record that a stored shard snapshot omits.
func archivedBy(ctx context.Context, store blobstore.Store, snapshot string) (seq uint64, err error) {
	f, err := getCompressed(ctx, store, snapshot)
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, f.Close()) }()

	state, err := raftstore.SnapshotState(f)
	if err != nil {
		return 0, err
	}

	seq, _, err = tables.SnapshotArchived(state)

	return seq, err
}

// isArchiveObject reports whether an object holds an archive segment.
func isArchiveObject(name string) bool { return strings.HasPrefix(name, filesFolder+archiveFolder) }

// readArchiveObject verifies a decompressed segment, whose object is named FILE-DIGEST. The checksum
// of zstd does not suffice: earlier versions uploaded segments without verifying them.
func readArchiveObject(object string, r io.Reader, visit func(seq uint64, record []byte) error) error {
	name := strings.TrimSuffix(path.Base(object), suffix)
	file := name[:max(strings.LastIndexByte(name, '-'), 0)]

	digest, err := archive.ReadSegment(file, r, visit)
	if err == nil && name != fmt.Sprintf("%s-%016x", file, digest) {
		return fmt.Errorf("%w: %s belongs to another journal", ErrDamaged, file)
	}

	return err
}

// verifyFile reads an auxiliary file to its end.
func verifyFile(object string, r io.Reader) error {
	if !isArchiveObject(object) {
		return drain(r)
	}

	if err := readArchiveObject(object, r, nil); err != nil {
		return fmt.Errorf("%w: %w", ErrDamaged, err)
	}

	return nil
}
