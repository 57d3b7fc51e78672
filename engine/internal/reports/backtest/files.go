package backtest

import (
	"bufio"
	"context"
	"crypto/rand"
	"errors"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/cespare/xxhash/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/importer/extsort"
	"github.com/scrip-engine/scrip/internal/storage/durable"
	"github.com/scrip-engine/scrip/wire"
)

const directory = "backtests"

// fileRef locates an upload or a results file. It stays on the node that wrote it, and other nodes
// fetch it on demand.
type fileRef struct {
	Node string `json:"node"`
	Name string `json:"name"`
}

// Start serves this node's files to its peers and removes those that are no longer needed.
func (s *Service) Start() {
	if !s.core.IsStandalone() {
		s.core.Host.Handle(core.RPCBacktestStat, func(ctx context.Context, _ string, name []byte) ([]byte, error) {
			return nil, s.checkFile(ctx, fileRef{s.core.Host.NodeID(), string(name)})
		})
		s.core.Host.HandleFetch(core.RPCBacktestRead, func(ctx context.Context, _ string, name []byte, w io.Writer) error {
			return s.copyFile(ctx, w, fileRef{s.core.Host.NodeID(), string(name)})
		})
	}
	s.core.GoWork(func(ctx context.Context) { s.watchCatalog(ctx, nil, s.removeUnusedFiles) })
}

func (s *Service) dir() string { return s.core.FS.PathJoin(s.base.Node.Settings.Dir, directory) }

// path confines a name, which may come from a peer, to the directory.
func (s *Service) path(name string) string {
	return s.core.FS.PathJoin(s.dir(), s.core.FS.PathBase(name))
}

func (s *Service) isLocal(ref fileRef) bool {
	return s.core.IsStandalone() || ref.Node == s.core.Host.NodeID()
}

// reserveFile names a new file. After release, the file is removed unless a job refers to it.
func (s *Service) reserveFile() (ref fileRef, release func()) {
	ref = fileRef{s.core.Host.NodeID(), rand.Text()}
	s.writing.Store(ref.Name, nil)
	return ref, func() { s.writing.Delete(ref.Name) }
}

// writeFile creates or replaces a file durably, leaving the disk space that checkouts need.
func (s *Service) writeFile(ref fileRef, write func(*bufio.Writer) error) error {
	space, err := s.base.Node.Disk.Space.AskForJob(0)
	if err != nil {
		return err
	}
	if err := durable.MakeDir(s.core.FS, s.dir()); err != nil {
		return err
	}
	f, err := durable.CreatePrivate(s.core.FS, s.path(ref.Name))
	if err != nil {
		return err
	}
	// Small syncs keep the final one from stalling the log.
	f = vfs.NewSyncingFile(f, vfs.SyncingFileOptions{BytesPerSync: 512 << 10})
	w := bufio.NewWriterSize(space.File(f), 64<<10)
	if err := write(w); err != nil {
		return errors.Join(err, f.Close(), s.core.FS.Remove(s.path(ref.Name)))
	}
	return errors.Join(w.Flush(), f.Sync(), f.Close(), durable.SyncDir(s.core.FS, s.dir()))
}

// saveUpload stores an order file and returns its digest, which identifies a retry.
func (s *Service) saveUpload(ref fileRef, file io.Reader) (uint64, error) {
	digest := xxhash.New()
	err := s.writeFile(ref, func(w *bufio.Writer) error { return copyUpload(io.MultiWriter(digest, w), file) })
	return digest.Sum64(), err
}

func copyUpload(w io.Writer, file io.Reader) error {
	n, err := io.Copy(w, io.LimitReader(file, coupon.UploadBytesMax+1))
	if err != nil {
		return err
	}

	return core.CheckBytes(new(core.Call), wire.KeyPayloadTooLarge, "file", int(n), coupon.UploadBytesMax)
}

func (s *Service) checkFile(ctx context.Context, ref fileRef) (err error) {
	if s.isLocal(ref) {
		_, err = s.core.FS.Stat(s.path(ref.Name))
	} else {
		_, err = s.core.Host.Ask(ctx, ref.Node, core.RPCBacktestStat, []byte(ref.Name))
	}
	return err
}

// checkResults returns not_found if a results file is lost, and unavailable if its node may return.
func (s *Service) checkResults(ctx context.Context, c *core.Call, ref fileRef) error {
	err := s.checkFile(ctx, ref)
	if err == nil {
		return nil
	}
	s.core.Log.Warn("cannot read the results of a backtest", "node", ref.Node, "error", err)

	// A peer's errors arrive as text. Only those of its file system name the file.
	responded := s.isLocal(ref) || strings.Contains(err.Error(), ref.Name)
	if !responded && slices.Contains(s.core.Host.Nodes(), ref.Node) {
		return core.Fail(c, wire.KeyUnavailable, "The server that ran the backtest is not responding. Retry later")
	}

	return core.Fail(c, wire.KeyNotFound, "The server that ran the backtest is unreachable or no longer has the file. Run the backtest again")
}

func (s *Service) copyFile(ctx context.Context, w io.Writer, ref fileRef) error {
	f, release, err := s.openFile(ctx, ref)
	if err != nil {
		return err
	}
	_, err = io.Copy(w, f)
	return errors.Join(err, release())
}

// openFile opens a file. A peer's is copied first, so that a slow reader does not hold one of the
// few transfers between nodes.
func (s *Service) openFile(ctx context.Context, ref fileRef) (f vfs.File, release func() error, err error) {
	if s.isLocal(ref) {
		if f, err = s.core.FS.Open(s.path(ref.Name)); err != nil {
			return nil, nil, err
		}
		return f, f.Close, nil
	}
	return s.tempFile(func(w *bufio.Writer) error {
		return s.core.Host.Fetch(ctx, ref.Node, core.RPCBacktestRead, []byte(ref.Name), w)
	})
}

// tempFile writes a file and opens it for reading. release removes it.
func (s *Service) tempFile(write func(*bufio.Writer) error) (f vfs.File, release func() error, err error) {
	ref, unreserve := s.reserveFile()
	if err = s.writeFile(ref, write); err == nil {
		f, err = s.core.FS.Open(s.path(ref.Name))
	}
	if err != nil {
		unreserve()
		return nil, nil, err
	}
	return f, func() error {
		defer unreserve()
		return errors.Join(f.Close(), s.core.FS.Remove(s.path(ref.Name)))
	}, nil
}

// createSortFile creates a temporary file for a run, whose results file has created the directory.
func (s *Service) createSortFile() (extsort.File, error) {
	ref, release := s.reserveFile()
	f, err := extsort.CreateFile(s.core.FS, s.path(ref.Name), s.base.Node.Disk.Space)
	if err != nil {
		release()
		return nil, err
	}

	return reservedFile{f, release}, nil
}

// reservedFile releases its name when it is closed.
type reservedFile struct {
	extsort.File
	release func()
}

func (f reservedFile) Close() error {
	defer f.release()

	return f.File.Close()
}

// removeUnusedFiles keeps the uploads of unfinished jobs and the results of finished ones.
func (s *Service) removeUnusedFiles(ctx context.Context) error {
	names, err := s.core.FS.List(s.dir())
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	// A file is released after its job is stored, so reservations must be read before the catalog.
	names = slices.DeleteFunc(names, func(name string) bool {
		_, reserved := s.writing.Load(name)
		return reserved
	})
	if len(names) == 0 {
		return nil
	}
	if _, err := s.core.CatLog.ReadIndex(ctx); err != nil {
		return err
	}
	v, used := s.core.Catalog.View(), map[string]bool{}
	for _, p := range v.Projects() {
		for _, j := range jobsOf(v, p.Ordinal) {
			used[j.Results.Name], used[j.Upload.Name] = true, !j.finished()
		}
	}
	for _, name := range names {
		if used[name] {
			continue
		}
		if err := s.core.FS.Remove(s.path(name)); err != nil && !errors.Is(err, os.ErrNotExist) {
			return err
		}
	}
	return nil
}
