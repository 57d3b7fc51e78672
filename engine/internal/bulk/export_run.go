package bulk

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/internal/durable"
	"github.com/scrip-engine/scrip/wire"
)

const (
	// exportPieceBytes bounds an export's memory use and the work lost in a crash.
	exportPieceBytes = 4 << 20
	// exportBytesMax allows about 50 million codes.
	exportBytesMax  = 8 << 30
	exportLookEvery = 10 * time.Minute
	exportRetry     = 10 * time.Second
)

// exportSoon never blocks.
func (e *Bulk) exportSoon() {
	select {
	case e.exportKick <- struct{}{}:
	default: // already signaled
	}
}

// runExports writes exports one at a time, oldest first, resuming after a restart.
func (e *Bulk) runExports(ctx context.Context) {
	if err := durable.MakeDir(e.core.FS, e.core.FS.PathJoin(e.node.Settings.Dir, exportsDir)); err != nil {
		e.core.Log.Error("exports cannot be written", "error", err)
		return
	}
	for {
		wait := exportLookEvery
		if err := e.writeExports(ctx); err != nil && ctx.Err() == nil {
			e.core.Log.Warn("export failed; retrying", "error", err)
			wait = exportRetry
		}
		timer := time.NewTimer(wait)
		select {
		case <-ctx.Done():
			timer.Stop()
			return
		case <-e.exportKick:
			timer.Stop()
		case <-timer.C:
		}
	}
}

func (e *Bulk) writeExports(ctx context.Context) error {
	for {
		next, err := e.tidyExports(ctx)
		if next == nil || err != nil {
			return err
		}
		if err := e.writeExport(ctx, next); err != nil {
			return err
		}
	}
}

// tidyExports removes expired exports and orphaned files, and returns the oldest pending export.
func (e *Bulk) tidyExports(ctx context.Context) (next *catalog.Document, err error) {
	e.exporting.Lock()
	defer e.exporting.Unlock()
	living := map[string]bool{}
	now := e.core.Clock.Now().UnixMilli()
	err = e.eachExport(func(d *catalog.Document, x *exportContent) error {
		switch {
		case x.over() && now-d.Updated >= exportLife.Milliseconds():
			c := core.OwnCall(d.Project)
			if err := e.core.DeleteDocument(ctx, &c, exportKind, d.ID); err != nil && !core.IsKey(err, wire.KeyNotFound) {
				return err
			}
			return nil
		case !x.over() && (next == nil || d.Ordinal < next.Ordinal):
			next = d
		}
		living[d.ID] = true
		return nil
	})
	if err != nil {
		return nil, err
	}
	return next, e.removeExportFiles(living)
}

// writeExport returns nil once the export has finished, failed permanently or been deleted.
func (e *Bulk) writeExport(ctx context.Context, d *catalog.Document) error {
	e.exporting.Lock()
	defer e.exporting.Unlock()
	c := core.OwnCall(d.Project)
	x := readExport(d)
	if x.Status == wire.ExportScheduled {
		x.Status = wire.ExportInProgress
		if gone, err := e.noteExport(ctx, &c, d, &x); gone || err != nil {
			return err
		}
	}
	if err := e.offers.AwaitViews(ctx); err != nil {
		return err
	}
	state, err := e.readExportState(d.ID)
	if err != nil {
		return err
	}
	err = e.writePieces(ctx, c, d, &x, &state)
	if errors.Is(err, errHasPIN) { // reset the checkpoint before overwriting chunks
		state = exportState{PINs: true}
		if err = e.addPiece(d.ID, &state, nil); err == nil {
			err = e.writePieces(ctx, c, d, &x, &state)
		}
	}
	x.Rows, x.Bytes, x.Status = state.Rows, state.bytes(), wire.ExportDone
	if errors.Is(err, errExportGone) {
		return nil
	}
	if err != nil {
		final := finalError(err)
		if final == nil {
			return err
		}
		x.Status, x.Reason = wire.ExportError, final.Error()
	}
	_, err = e.noteExport(ctx, &c, d, &x)
	return err
}

// finalError returns err if it is not retryable, and nil otherwise.
func finalError(err error) *wire.Error {
	var told *wire.Error
	if !errors.As(err, &told) {
		return nil
	}
	info, known := wire.Lookup(told.Key)
	if !known || info.Family == wire.FamilyRetry || info.Family == wire.FamilyUnknown {
		return nil
	}
	return told
}

var errExportGone = errors.New("the export was deleted")

// noteExport stores x in the catalog and reports whether the export was deleted.
func (e *Bulk) noteExport(ctx context.Context, c *core.Call, d *catalog.Document, x *exportContent) (gone bool, err error) {
	body, err := json.Marshal(x)
	if err != nil {
		return false, err
	}
	_, err = e.core.EditDocument(ctx, c, exportKind, d.ID, x, func(*catalog.Document) (string, json.RawMessage, error) { return "", body, nil })
	if core.IsKey(err, wire.KeyNotFound) {
		return true, nil
	}
	return false, err
}

// writePieces resumes from the checkpoint. Chunks end on page boundaries.
func (e *Bulk) writePieces(ctx context.Context, c core.Call, d *catalog.Document, x *exportContent, s *exportState) error {
	p := offers.ProjectOf(&c, e.core.Catalog.View())
	kind := e.exportOf(p, &x.Request)
	if kind == nil {
		return core.Fail(&c, wire.KeyNotSupported, "This version does not export "+x.Request.ExportedObject)
	}
	var piece bytes.Buffer
	rows, err := newExportRows(&piece, kind, &x.Request, s.PINs, e.offers.MemberReader(p))
	if err != nil {
		return core.AsWire(&c, err)
	}
	if len(s.Pieces) == 0 {
		rows.head()
	}
	ask := x.Request.Parameters
	page := offers.Page{Limit: offers.ExportPage, Order: ask.Order, Filters: string(ask.Filters)}
	if x.Only != "" {
		page.AddFilter(x.Only)
	}
	for !s.Done {
		if e.core.Catalog.View().Document(d.Ordinal) == nil {
			return errExportGone
		}
		if err := ctx.Err(); err != nil {
			return err
		}
		page.Cursor = s.Next
		s.Next, err = kind.read(ctx, c, page, func(object []byte) error {
			if belongs, err := e.belongs(x, object); !belongs {
				return err
			}
			s.Rows++
			return rows.add(object)
		})
		if err != nil {
			return err
		}
		if s.Done = s.Next == ""; !s.Done && piece.Len() < exportPieceBytes {
			continue
		}
		if s.bytes()+int64(piece.Len()) > exportBytesMax {
			return core.Fail(&c, wire.KeyPayloadTooLarge, fmt.Sprintf("The file would exceed %d bytes: filter by campaign or date", int64(exportBytesMax)))
		}
		if err := e.addPiece(d.ID, s, piece.Bytes()); err != nil {
			return err
		}
		piece.Reset()
	}
	return nil
}
