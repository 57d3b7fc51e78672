package node

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"path"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/storage/archive"
	"github.com/scrip-engine/scrip/internal/storage/blobstore"
)

// The archive location holds copies of segment files, which are never changed or deleted:
//
//	CLUSTER/shard-0/SEGMENT-HASH
//
// HASH is the start of the file's SHA-256, so nodes with equal files share an object. A restored cluster
// has a new ID. An object that replaces a damaged or offline one has a version after its name.

const (
	// objectVersionsMax bounds the uploads of one segment to a location that damages them.
	objectVersionsMax = 8

	listTimeout   = time.Minute
	uploadTimeout = 10 * time.Minute
	// listInterval is the time between searches for lost objects.
	listInterval = 5 * time.Minute
)

var errObjectDiffers = errors.New("it differs from the uploaded file")

// list returns the sizes of the objects with a prefix.
func (r *remoteArchive) list(ctx context.Context, prefix string) (map[string]int64, error) {
	ctx, cancel := context.WithTimeout(ctx, listTimeout)
	defer cancel()

	objects, err := r.location.List(ctx, prefix)
	if err != nil {
		return nil, fmt.Errorf("the archive location is unreachable: %w", err)
	}

	sizes := make(map[string]int64, len(objects))
	for _, object := range objects {
		sizes[object.Name] = object.Bytes
	}

	return sizes, nil
}

func (r *remoteArchive) prefixOf(g *core.ShardGroup) string {
	return r.node.Host.ClusterID() + "/" + HistoryName(g) + "/"
}

// findLostObjects compares the location with the remote segments, if that is due. It also detects an
// outage while no request reads an old record.
func (r *remoteArchive) findLostObjects(ctx context.Context) error {
	isDue := time.Since(r.lastListing()) >= listInterval
	if r.location == nil || !isDue {
		return nil
	}

	began := time.Now()
	wanted, prefixes := map[string]int64{}, map[string]bool{}

	for _, g := range r.node.Shards {
		prefixes[r.prefixOf(g)] = true

		for _, s := range g.History.Segments() {
			if s.Object != "" {
				wanted[s.Object], prefixes[path.Dir(s.Object)+"/"] = s.Bytes, true
			}
		}
	}

	found := map[string]int64{}

	for prefix := range prefixes {
		sizes, err := r.list(ctx, prefix)
		if err != nil {
			return err
		}

		maps.Copy(found, sizes)
	}

	for object, size := range wanted {
		if found[object] != size {
			r.markLost(object, fs.ErrNotExist)
		}
	}

	r.probeOldest(ctx, slices.Sorted(maps.Keys(wanted)))
	r.recordListing(began)

	return nil
}

// probeOldest checks that listed objects can be read. A lifecycle rule moves the oldest ones to cold
// storage first, so it continues while it finds lost ones.
func (r *remoteArchive) probeOldest(ctx context.Context, objects []string) {
	for _, object := range objects {
		if r.isLost(object) {
			continue
		}

		if responds := r.probe(ctx, object); !responds || !r.isLost(object) {
			return
		}
	}
}

// upload copies a local segment to the location, and returns its object once both that and the copy in
// the continuous backup are verified. The caller holds archiveHealth.repairing, so the file is stable.
func (r *remoteArchive) upload(ctx context.Context, g *core.ShardGroup, s *archive.Info) (object string, err error) {
	ctx, cancel := context.WithTimeout(ctx, uploadTimeout)
	defer cancel()

	// The cheapest step that fails during an outage comes first.
	name := r.prefixOf(g) + s.Name
	existing, err := r.list(ctx, name)
	if err != nil {
		return "", err
	}

	if err := r.continuousCopy(ctx, g).Verify(*s); err != nil {
		return "", fmt.Errorf("the backup has no verified copy of segment %s yet: %s", s.Name, err.Error())
	}

	file, err := r.node.FS.Open(r.node.FS.PathJoin(archiveDir(r.node.FS, r.node.Settings.Dir, g), s.Name))
	if err != nil {
		return "", err
	}
	defer func() { err = errors.Join(err, file.Close()) }()

	sum, err := hashSegment(s.Name, io.NewSectionReader(file, 0, s.Bytes))
	if err != nil {
		r.node.archiveHealth.suspect(archiveSegment{g, s.Name})

		return "", err
	}

	for version := 1; version <= objectVersionsMax; version++ {
		object = objectName(name, sum, version)

		if _, exists := existing[object]; !exists {
			if err := r.location.Create(ctx, object, io.NewSectionReader(file, 0, s.Bytes)); err != nil && !errors.Is(err, fs.ErrExist) {
				return "", err
			}
		}

		err = r.compareObject(ctx, object, sum)
		if isUnusable := errors.Is(err, errObjectDiffers) || errors.Is(err, blobstore.ErrOffline); !isUnusable {
			break
		}
	}

	return object, err
}

func objectName(segment string, sum []byte, version int) string {
	name := fmt.Sprintf("%s-%x", segment, sum[:8])
	if version > 1 {
		name += fmt.Sprint("-", version)
	}

	return name
}

// hashSegment verifies a segment's file, and returns its SHA-256.
func hashSegment(name string, file io.Reader) ([]byte, error) {
	hash := sha256.New()
	if _, err := archive.ReadSegment(name, io.TeeReader(file, hash), nil); err != nil {
		return nil, err
	}

	_, err := io.Copy(hash, file)

	return hash.Sum(nil), err
}

// compareObject reads an object back.
func (r *remoteArchive) compareObject(ctx context.Context, object string, sum []byte) error {
	content, err := r.location.Get(ctx, object)
	if err != nil {
		return err
	}

	hash := sha256.New()
	_, err = io.Copy(hash, content)
	if err := errors.Join(err, content.Close()); err != nil {
		return err
	}

	if !bytes.Equal(hash.Sum(nil), sum) {
		return fmt.Errorf("%s in %s: %w", object, r.location, errObjectDiffers)
	}

	return nil
}

// verifyObject reads all of a remote segment from the location, and marks a damaged object as lost. The
// error is then archive.ErrUnavailable, as for an outage.
func (r *remoteArchive) verifyObject(ctx context.Context, g *core.ShardGroup, s *archive.Info) error {
	file, err := g.History.OpenSegment(s.Name)
	if err != nil {
		return err
	}

	source := &failureRecorder{Reader: &pacedReader{ctx, file, unthrottled}}
	_, err = archive.ReadSegment(s.Name, source, nil)
	if err = errors.Join(err, file.Close()); err == nil {
		return nil
	}

	if source.failure == nil {
		r.markLost(s.Object, err)
	}

	return fmt.Errorf("segment %s: %w: %s", s.Name, archive.ErrUnavailable, err.Error())
}

// failureRecorder distinguishes a failed read from bad content.
type failureRecorder struct {
	io.Reader
	failure error
}

func (r *failureRecorder) Read(b []byte) (int, error) {
	n, err := r.Reader.Read(b)
	if err != nil && !errors.Is(err, io.EOF) {
		r.failure = err
	}

	return n, err
}
