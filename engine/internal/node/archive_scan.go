package node

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/storage/archive"
)

// Every node rereads its archive in the background, to find damage while other copies are intact
// (docs/adr/0040-archive-repair.md).
const (
	// scanTimePerByte limits a scan to 16 MiB/s, or 1.3 TiB a day.
	scanTimePerByte = 60 * time.Nanosecond
	unthrottled     = time.Duration(0)

	// The pause after a scan is a multiple of its duration, so that a small archive is checked often
	// and a large one about daily.
	scanPauseFactor = 100
	scanPauseMin    = time.Minute
	scanPauseMax    = 24 * time.Hour
)

// WatchArchive starts the background scan, the repair of damaged segments, and the placement.
func (n *Node) WatchArchive() {
	n.GoWork(n.remote.runPlacement)
	n.GoWork(n.runArchiveScans)
	n.GoWork(n.runArchiveRepairs)
}

func (n *Node) runArchiveScans(ctx context.Context) {
	for pause := scanPauseMin; ; {
		select {
		case <-ctx.Done():
			return
		case <-n.archiveHealth.scanNow:
		case <-time.After(pause):
		}

		began := time.Now()
		if err := n.ScanArchive(ctx); err != nil && ctx.Err() == nil {
			n.Log.Error("the archive scan found damage that is not repaired", "error", err)
		}
		pause = min(max(scanPauseFactor*time.Since(began), scanPauseMin), scanPauseMax)
	}
}

// ScanArchive verifies every segment once, and tries to repair the damaged ones. It returns the first
// damage that remains.
func (n *Node) ScanArchive(ctx context.Context) (remaining error) {
	var all []archiveSegment
	for _, g := range n.Shards {
		for _, s := range g.History.Segments() {
			all = append(all, archiveSegment{g, s.Name})
		}
	}

	// In random order, so that a node that restarts often still covers a large archive.
	for _, i := range rand.Perm(len(all)) {
		if err := n.ensureIntact(ctx, all[i], scanTimePerByte); remaining == nil {
			remaining = err
		}

		if ctx.Err() != nil {
			return ctx.Err()
		}
	}

	return remaining
}

// verifySegment reads all of a segment that is on this node. A file that cannot be read counts as damaged.
func (n *Node) verifySegment(ctx context.Context, s archiveSegment, timePerByte time.Duration) (err error) {
	if s.info().Remote {
		err = s.shard.History.VerifyIndex(s.name)
	} else {
		err = n.verifyFile(ctx, s, timePerByte)
	}

	if err != nil && !errors.Is(err, archive.ErrDamaged) {
		return fmt.Errorf("%w: %w", archive.ErrDamaged, err)
	}

	return err
}

func (n *Node) verifyFile(ctx context.Context, s archiveSegment, timePerByte time.Duration) error {
	f, err := n.FS.Open(n.FS.PathJoin(archiveDir(n.FS, n.Settings.Dir, s.shard), s.name), vfs.SequentialReadsOption)
	if err != nil {
		return err
	}

	_, err = archive.ReadSegment(s.name, &pacedReader{ctx, f, timePerByte}, nil)

	return errors.Join(err, f.Close())
}

// pacedReader pauses after each read in proportion to its size.
type pacedReader struct {
	ctx         context.Context
	file        io.Reader
	timePerByte time.Duration
}

func (r *pacedReader) Read(b []byte) (int, error) {
	n, err := r.file.Read(b)

	select {
	case <-r.ctx.Done():
		return n, r.ctx.Err()
	case <-time.After(time.Duration(n) * r.timePerByte):
		return n, err
	}
}
