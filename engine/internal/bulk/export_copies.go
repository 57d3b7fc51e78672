package bulk

import (
	"bytes"
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/binread"
	"github.com/scrip-engine/scrip/internal/durable"
	"github.com/scrip-engine/scrip/wire"
)

// The catalog leader writes export files. Other nodes copy finished files and delete them with
// their exports, so downloads survive the loss of the writer. A node without a copy proxies to a
// peer.

const (
	exportCopyEvery = time.Second
	exportAskWait   = 5 * time.Second
)

// ShareExports registers the export RPC handlers and starts replicating export files.
func (e *Bulk) ShareExports() {
	if e.core.IsAlone() {
		return
	}
	e.core.Host.Handle(core.QuestionExport, func(_ context.Context, _ string, question []byte) ([]byte, error) {
		id := string(question)
		if err := plainExportID(id); err != nil {
			return nil, err
		}
		state, err := e.readExportState(id)
		if err != nil || !state.Done {
			return nil, err
		}
		return json.Marshal(state)
	})
	e.core.Host.HandleFetch(core.QuestionPiece, func(_ context.Context, _ string, question []byte, w io.Writer) error {
		q := binread.New(question)
		piece, first, n := int(q.U32()), int64(q.U64()), int64(q.U64())
		id := string(q.Rest())
		if err := plainExportID(id); err != nil || !q.Ok() {
			return errors.Join(err, errors.New("invalid export chunk request"))
		}
		return e.writePiece(w, id, piece, first, n)
	})
	e.core.GoWork(e.keepExports)
}

// plainExportID prevents path traversal.
func plainExportID(id string) error {
	if id == "" || strings.ContainsAny(id, `./\`) {
		return fmt.Errorf("invalid export ID %q", id)
	}
	return nil
}

func (e *Bulk) fetchPiece(ctx context.Context, node string, w io.Writer, id string, piece int, first, n int64) error {
	le := binary.LittleEndian
	question := le.AppendUint64(le.AppendUint64(le.AppendUint32(nil, uint32(piece)), uint64(first)), uint64(n))
	return e.core.Host.Fetch(ctx, node, core.QuestionPiece, append(question, id...), w)
}

// findExport returns a peer with the complete file. If none is found, err is nil only if all peers
// responded.
func (e *Bulk) findExport(ctx context.Context, id string) (s exportState, node string, err error) {
	ctx, cancel := context.WithTimeout(ctx, exportAskWait)
	defer cancel()
	nodes := e.node.Others()
	answers := make(chan nodeSaid, len(nodes))
	for _, node := range nodes {
		go func() {
			body, err := e.core.Host.Ask(ctx, node, core.QuestionExport, []byte(id))
			answers <- nodeSaid{node, body, err}
		}()
	}
	for range nodes {
		a := <-answers
		if a.err == nil && len(a.body) > 0 {
			if err := json.Unmarshal(a.body, &s); err == nil && s.Done {
				return s, a.node, nil
			}
		}
		err = errors.Join(err, a.err)
	}
	return exportState{}, "", err
}

func (e *Bulk) keepExports(ctx context.Context) {
	if err := durable.MakeDir(e.core.FS, e.core.FS.PathJoin(e.node.Settings.Dir, exportsDir)); err != nil {
		e.core.Log.Error("exports cannot be copied", "error", err)
		return
	}
	t := time.NewTicker(exportCopyEvery)
	defer t.Stop()
	for seen := uint64(0); ; {
		if now := e.core.Catalog.View().Index(); now != seen {
			err := e.copyExports(ctx)
			if err == nil {
				seen = now
			} else if _, due := e.core.Seldom.Due("exports", time.Now()); due && ctx.Err() == nil {
				e.core.Log.Warn("failed to copy an export file; retrying", "error", err)
			}
		}
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		}
	}
}

// copyExports syncs local export files with the catalog.
func (e *Bulk) copyExports(ctx context.Context) error {
	e.exporting.Lock()
	defer e.exporting.Unlock()
	living := map[string]bool{}
	var missing []string
	err := e.eachExport(func(d *catalog.Document, x *exportContent) error {
		living[d.ID] = true
		if x.Status != wire.ExportDone {
			return nil
		}
		s, err := e.readExportState(d.ID)
		if !s.Done {
			missing = append(missing, d.ID)
		}
		return err
	})
	err = errors.Join(err, e.removeExportFiles(living))
	for _, id := range missing {
		err = errors.Join(err, e.copyExport(ctx, id))
	}
	return err
}

func (e *Bulk) eachExport(visit func(*catalog.Document, *exportContent) error) error {
	v := e.core.Catalog.View()
	for _, p := range v.Projects() {
		q := catalog.Query[catalog.Document]{Project: p.Ordinal, Limit: exportsMax}
		for page := v.ListDocuments(catalog.DocumentExport, q); len(page.Items) > 0; page = v.ListDocuments(catalog.DocumentExport, q) {
			for _, d := range page.Items {
				q.After = d.Ordinal
				x := readExport(d)
				if err := visit(d, &x); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

// copyExport fetches the file if a peer has it, overwriting any partial file from an earlier
// leadership term.
func (e *Bulk) copyExport(ctx context.Context, id string) error {
	whole, node, err := e.findExport(ctx, id)
	if node == "" {
		return err
	}
	if err := e.removeExportFile(id); err != nil {
		return err
	}
	copied := exportState{Rows: whole.Rows}
	for i, size := range whole.Pieces {
		var piece bytes.Buffer
		if err := e.fetchPiece(ctx, node, &piece, id, i, 0, size); err != nil {
			return err
		}
		copied.Done = i == len(whole.Pieces)-1
		if err := e.addPiece(id, &copied, piece.Bytes()); err != nil {
			return err
		}
	}
	if !slices.Equal(copied.Pieces, whole.Pieces) {
		return errors.Join(fmt.Errorf("the copy of %s has different chunks", id), e.removeExportFile(id))
	}
	return nil
}
