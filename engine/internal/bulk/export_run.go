package bulk

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/storage/durable"
	"github.com/scrip-engine/scrip/wire"
)

const (
	// exportChunkBytes bounds an export's memory use and the work lost in a crash.
	exportChunkBytes = 4 << 20
	// exportBytesMax allows about 50 million codes.
	exportBytesMax      = 8 << 30
	exportPruneInterval = 10 * time.Minute
	exportBackoff       = 10 * time.Second
)

// wakeExports never blocks.
func (b *Bulk) wakeExports() {
	select {
	case b.exportKick <- struct{}{}:
	default: // already signaled
	}
}

// runExports writes exports one at a time, oldest first, resuming after a restart.
func (b *Bulk) runExports(ctx context.Context) {
	if err := durable.MakeDir(b.core.FS, b.core.FS.PathJoin(b.node.Settings.Dir, exportsDir)); err != nil {
		b.core.Log.Error("exports cannot be written", "error", err)
		return
	}
	for {
		wait := exportPruneInterval
		if err := b.writeExports(ctx); err != nil && ctx.Err() == nil {
			b.core.Log.Warn("export failed; retrying", "error", err)
			wait = exportBackoff
		}
		timer := time.NewTimer(wait)
		select {
		case <-ctx.Done():
			timer.Stop()
			return
		case <-b.exportKick:
			timer.Stop()
		case <-timer.C:
		}
	}
}

func (b *Bulk) writeExports(ctx context.Context) error {
	for {
		next, err := b.pruneExports(ctx)
		if next == nil || err != nil {
			return err
		}
		if err := b.writeExport(ctx, next); err != nil {
			return err
		}
	}
}

// pruneExports removes expired exports and orphaned files, and returns the oldest pending export.
func (b *Bulk) pruneExports(ctx context.Context) (next *catalog.Document, err error) {
	b.exporting.Lock()
	defer b.exporting.Unlock()
	live := map[string]bool{}
	now := b.core.Clock.Now().UnixMilli()
	err = b.eachExport(func(d *catalog.Document, x *exportContent) error {
		switch {
		case x.finished() && now-d.Updated >= exportTTL.Milliseconds():
			c := core.SystemCall(d.Project)
			if err := b.core.DeleteDocument(ctx, &c, exportKind, d.ID); err != nil && !core.IsKey(err, wire.KeyNotFound) {
				return err
			}
			return nil
		case !x.finished() && (next == nil || d.Ordinal < next.Ordinal):
			next = d
		}
		live[d.ID] = true
		return nil
	})
	if err != nil {
		return nil, err
	}
	return next, b.removeExportFiles(live)
}

// writeExport returns nil once the export has finished, failed permanently, been deleted, or must
// start over after an erasure.
func (b *Bulk) writeExport(ctx context.Context, d *catalog.Document) error {
	b.exporting.Lock()
	defer b.exporting.Unlock()
	c := core.SystemCall(d.Project)
	x := readExport(d)
	if x.Status == wire.ExportScheduled {
		x.Status = wire.ExportInProgress
		if gone, err := b.saveExport(ctx, &c, d, &x); gone || err != nil {
			return err
		}
	}
	state, err := b.resumeExport(ctx, d, &x)
	if err != nil {
		return err
	}
	err = b.writeChunks(ctx, c, d, &x, &state)
	if errors.Is(err, errHasPIN) { // reset the checkpoint before overwriting chunks
		state = exportState{PINs: true, Erasures: state.Erasures, MergedLogs: state.MergedLogs}
		if err = b.appendChunk(d.ID, &state, nil); err == nil {
			err = b.writeChunks(ctx, c, d, &x, &state)
		}
	}
	x.Rows, x.Bytes, x.Status, x.Erasures = state.Rows, state.bytes(), wire.ExportDone, &state.Erasures
	if errors.Is(err, errExportGone) || b.isWithdrawn(d, &x) { // which is still pending, and starts over
		return nil
	}
	if err != nil {
		final := permanentError(err)
		if final == nil {
			return err
		}
		x.Status, x.Reason = wire.ExportError, final.Error()
		if err := b.removeExportFile(d.ID); err != nil { // no erasure would reach the partial file
			return err
		}
	}
	_, err = b.saveExport(ctx, &c, d, &x)
	return err
}

// resumeExport returns an export's checkpoint. It discards the file if a customer was erased, or the logs
// were merged, since it began.
func (b *Bulk) resumeExport(ctx context.Context, d *catalog.Document, x *exportContent) (exportState, error) {
	erasures := b.erasuresFor(d, x) // before the views catch up with them
	if err := b.customers.AwaitViews(ctx); err != nil {
		return exportState{}, err
	}

	mergedLogs := b.core.Catalog.View().Cluster().FormerShards

	state, err := b.readExportState(d.ID)
	if err != nil || state.Erasures == erasures && state.MergedLogs == mergedLogs {
		return state, err
	}

	return exportState{Erasures: erasures, MergedLogs: mergedLogs}, b.removeExportFile(d.ID)
}

// permanentError returns err if it is not retryable, and nil otherwise.
func permanentError(err error) *wire.Error {
	var apiErr *wire.Error
	if !errors.As(err, &apiErr) {
		return nil
	}
	info, known := wire.Lookup(apiErr.Key)
	if !known || info.Family == wire.FamilyRetry || info.Family == wire.FamilyUnknown {
		return nil
	}
	return apiErr
}

var errExportGone = errors.New("the export was deleted")

// saveExport stores x in the catalog and reports whether the export was deleted.
func (b *Bulk) saveExport(ctx context.Context, c *core.Call, d *catalog.Document, x *exportContent) (gone bool, err error) {
	body, err := json.Marshal(x)
	if err != nil {
		return false, err
	}
	_, err = b.core.EditDocument(ctx, c, exportKind, d.ID, x, func(*catalog.Document) (string, json.RawMessage, error) { return "", body, nil })
	if core.IsKey(err, wire.KeyNotFound) {
		return true, nil
	}
	return false, err
}

// writeChunks resumes from the checkpoint. Chunks end on page boundaries.
func (b *Bulk) writeChunks(ctx context.Context, c core.Call, d *catalog.Document, x *exportContent, s *exportState) error {
	p := domain.ProjectOf(&c, b.core.Catalog.View())
	kind := b.exportTypeOf(p, &x.Request)
	if kind == nil {
		return core.Fail(&c, wire.KeyNotSupported, "This version does not export "+x.Request.ExportedObject)
	}
	var chunk bytes.Buffer
	rows, err := newExportRows(&chunk, kind, &x.Request, s.PINs, b.lists.MemberReader(p))
	if err != nil {
		return core.AsWire(&c, err)
	}
	if len(s.Pieces) == 0 {
		rows.writeHeader()
	}
	params := x.Request.Parameters
	page := queries.Page{Limit: lists.ExportPage, Order: params.Order, Filters: string(params.Filters)}
	if x.Only != "" {
		page.AddFilter(x.Only)
	}
	for !s.Done {
		if b.core.Catalog.View().Document(d.Ordinal) == nil {
			return errExportGone
		}
		if err := ctx.Err(); err != nil {
			return err
		}
		page.Cursor = s.Next
		s.Next, err = kind.read(ctx, c, page, func(object []byte) error {
			if belongs, err := b.includesObject(x, object); !belongs {
				return err
			}
			s.Rows++
			return rows.add(object)
		})
		if err != nil {
			return err
		}
		if s.Done = s.Next == ""; !s.Done && chunk.Len() < exportChunkBytes {
			continue
		}
		if s.bytes()+int64(chunk.Len()) > exportBytesMax {
			return core.Fail(&c, wire.KeyPayloadTooLarge, fmt.Sprintf("The file would exceed %d bytes: filter by campaign or date", int64(exportBytesMax)))
		}
		if err := b.appendChunk(d.ID, s, chunk.Bytes()); err != nil {
			return err
		}
		chunk.Reset()
	}
	return nil
}
