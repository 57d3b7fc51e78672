package bulk

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/storage/durable"
	"github.com/scrip-engine/scrip/wire"
)

// Export files are stored in chunks: exp_….0, exp_….1 and so on. A chunk is durable before the
// state file records it and the next cursor, so a crash loses at most one chunk.

const exportsDir = "exports"

// exportState is the checkpoint of an export file.
type exportState struct {
	Pieces []int64 `json:"pieces"` // sizes in bytes
	Rows   int64   `json:"rows"`
	Next   string  `json:"next,omitempty"` // cursor
	Done   bool    `json:"done,omitempty"`
	PINs   bool    `json:"pins,omitempty"` // pinColumn was added

	// Erasures is the number of the project's erasures when the first chunk began.
	Erasures int64 `json:"erasures,omitempty"`
	// MergedLogs is the catalog's FormerShards at that time. A merge invalidates Next.
	MergedLogs uint32 `json:"merged_logs,omitempty"`
}

func (s *exportState) bytes() (n int64) {
	for _, size := range s.Pieces {
		n += size
	}
	return n
}

func (b *Bulk) exportPath(id string) string {
	return b.core.FS.PathJoin(b.node.Settings.Dir, exportsDir, id)
}

func (b *Bulk) chunkPath(id string, chunk int) string {
	return fmt.Sprintf("%s.%d", b.exportPath(id), chunk)
}

// readExportState returns the zero state if no checkpoint exists.
func (b *Bulk) readExportState(id string) (s exportState, err error) {
	f, err := b.core.FS.Open(b.exportPath(id))
	if errors.Is(err, os.ErrNotExist) {
		return s, nil
	}
	if err != nil {
		return s, err
	}
	err = json.NewDecoder(f).Decode(&s)
	return s, errors.Join(err, f.Close())
}

// appendChunk durably writes a chunk, then the checkpoint.
func (b *Bulk) appendChunk(id string, s *exportState, chunk []byte) error {
	use, err := b.node.Disk.Space.Ask(int64(len(chunk)))
	if err != nil {
		return err
	}
	if len(chunk) > 0 {
		if err := durable.WritePrivateFile(use.FS(b.core.FS), b.chunkPath(id, len(s.Pieces)), chunk); err != nil {
			return err
		}
		s.Pieces = append(s.Pieces, int64(len(chunk)))
	}
	state, err := json.Marshal(s)
	if err != nil {
		return err
	}
	return durable.WritePrivateFile(b.core.FS, b.exportPath(id), state)
}

// ExportFile is a finished export. Download it with Write.
type ExportFile struct {
	e      *Bulk
	id     string
	state  exportState
	node   string // peer that has the file; empty if local
	Format string
}

// ExportFile opens the file of an export.
func (b *Bulk) ExportFile(ctx context.Context, c core.Call, id string) (*ExportFile, error) {
	d, err := b.core.FindDocument(ctx, &c, exportKind, id, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	x := b.currentExport(d)
	if x.Reason == erasedExportReason {
		return nil, core.Fail(&c, wire.KeyNotFound, erasedExportReason)
	}
	if x.Status != wire.ExportDone {
		return nil, core.Fail(&c, wire.KeyNotFound, "The export is not ready: its status is "+x.Status)
	}
	state, err := b.readExportState(d.ID)
	if err != nil {
		return nil, core.AsWire(&c, err)
	}
	node := ""
	if !state.Done {
		if state, node, err = b.findExport(ctx, d.ID); node == "" && err != nil {
			return nil, core.Fail(&c, wire.KeyUnavailable, "The export file may be on an unreachable node; try again")
		}
	}
	if !state.Done {
		return nil, core.Fail(&c, wire.KeyNotFound, "The export file is no longer on this server; create a new export")
	}
	return &ExportFile{b, d.ID, state, node, x.Request.Format}, nil
}

// Size returns the file size in bytes.
func (f *ExportFile) Size() int64 { return f.state.bytes() }

// Write copies length bytes from offset first to w. It stops if the caller loses access.
func (f *ExportFile) Write(ctx context.Context, c core.Call, w io.Writer, first, length int64) error {
	if length == 0 {
		return nil
	}
	w = f.e.reports.WhileOpen(&c, w)
	for i, size := range f.state.Pieces {
		if first >= size {
			first -= size
			continue
		}
		n := min(size-first, length)
		if n == 0 {
			break
		}
		if err := ctx.Err(); err != nil {
			return err
		}
		var err error
		if f.node == "" {
			err = f.e.copyChunk(w, f.id, i, first, n)
		} else {
			err = f.e.fetchChunk(ctx, f.node, w, f.id, i, first, n)
		}
		if err != nil {
			return core.AsWire(&c, err)
		}
		first, length = 0, length-n
	}
	return nil
}

func (b *Bulk) copyChunk(w io.Writer, id string, chunk int, first, n int64) error {
	file, err := b.core.FS.Open(b.chunkPath(id, chunk), vfs.SequentialReadsOption)
	if err != nil {
		return err
	}
	_, err = io.Copy(w, io.NewSectionReader(file, first, n))
	return errors.Join(err, file.Close())
}

func (b *Bulk) removeExportFiles(live map[string]bool) error {
	return b.removeExportFilesIf(func(id string) bool { return !live[id] })
}

func (b *Bulk) removeExportFilesIf(isObsolete func(id string) bool) error {
	dir := b.core.FS.PathJoin(b.node.Settings.Dir, exportsDir)
	names, err := b.core.FS.List(dir)
	if err != nil {
		return err
	}
	var errs []error
	for _, name := range names {
		if id, _, _ := strings.Cut(name, "."); isObsolete(id) {
			if err := b.core.FS.Remove(b.core.FS.PathJoin(dir, name)); !errors.Is(err, os.ErrNotExist) {
				errs = append(errs, err)
			}
		}
	}
	return errors.Join(errs...)
}

func (b *Bulk) removeExportFile(id string) error {
	return b.removeExportFilesIf(func(other string) bool { return other == id })
}
