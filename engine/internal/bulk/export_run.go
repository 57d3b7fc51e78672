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
	// exportPieceBytes is what a crash costs at most, and what an export has in memory.
	exportPieceBytes = 4 << 20
	// exportBytesMax bounds a file: fifty million codes.
	exportBytesMax = 8 << 30
	// exportLookEvery is how often files are looked for that have become too old.
	exportLookEvery = 10 * time.Minute
	// exportRetry is when something that failed for a while is tried again.
	exportRetry = 10 * time.Second
)

// exportSoon makes the runner look for work. It never waits.
func (e *Bulk) exportSoon() {
	select {
	case e.exportKick <- struct{}{}:
	default: // it will look anyway
	}
}

// runExports writes one file after the other, the oldest export first, until the engine is
// closed. The next start goes on where this one stopped.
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

// writeExports writes what is asked for, and removes what is too old.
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

// tidyExports removes old exports and files that nobody wants, and returns the oldest export
// that is to be written.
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

// writeExport writes a file to its end. A nil error means that the export is over, or deleted.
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
	if errors.Is(err, errHasPIN) { // the pieces are forgotten before the first is written over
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

// finalError returns the error that asking again would not change, nil for another one.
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

// errExportGone ends the writing of an export that was deleted.
var errExportGone = errors.New("the export was deleted")

// noteExport writes down how far an export is; gone: it was deleted.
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

// writePieces goes on from the state's cursor. A piece ends where a page does.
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
