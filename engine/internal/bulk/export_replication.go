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

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/encoding/binread"
	"github.com/scrip-engine/scrip/internal/storage/durable"
	"github.com/scrip-engine/scrip/wire"
)

// The catalog leader writes export files. Other nodes copy finished files and delete them with
// their exports, so downloads survive the loss of the writer. A node without a copy proxies to a
// peer.

const (
	exportCopyInterval = time.Second
	exportRPCTimeout   = 5 * time.Second
)

// ShareExports starts the upkeep of this node's export files and, in a cluster, their replication.
func (b *Bulk) ShareExports() {
	b.core.GoWork(b.sweepErasures)

	if b.core.IsStandalone() {
		return
	}
	b.core.Host.Handle(core.RPCExport, func(_ context.Context, _ string, request []byte) ([]byte, error) {
		id := string(request)
		if err := validateExportID(id); err != nil {
			return nil, err
		}
		state, err := b.readExportState(id)
		if err != nil || !state.Done {
			return nil, err
		}
		return json.Marshal(state)
	})
	b.core.Host.HandleFetch(core.RPCExportPart, func(_ context.Context, _ string, request []byte, w io.Writer) error {
		q := binread.New(request)
		chunk, first, n := int(q.U32()), int64(q.U64()), int64(q.U64())
		id := string(q.Rest())
		if err := validateExportID(id); err != nil || !q.Ok() {
			return errors.Join(err, errors.New("invalid export chunk request"))
		}
		return b.copyChunk(w, id, chunk, first, n)
	})
	b.core.GoWork(b.replicateExports)
}

// validateExportID prevents path traversal.
func validateExportID(id string) error {
	if id == "" || strings.ContainsAny(id, `./\`) {
		return fmt.Errorf("invalid export ID %q", id)
	}
	return nil
}

func (b *Bulk) fetchChunk(ctx context.Context, node string, w io.Writer, id string, chunk int, first, n int64) error {
	le := binary.LittleEndian
	request := le.AppendUint64(le.AppendUint64(le.AppendUint32(nil, uint32(chunk)), uint64(first)), uint64(n))
	return b.core.Host.Fetch(ctx, node, core.RPCExportPart, append(request, id...), w)
}

// findExport returns a peer with the complete file. If none is found, err is nil only if all peers
// responded.
func (b *Bulk) findExport(ctx context.Context, id string) (s exportState, node string, err error) {
	ctx, cancel := context.WithTimeout(ctx, exportRPCTimeout)
	defer cancel()
	nodes := b.node.Others()
	responses := make(chan peerResponse, len(nodes))
	for _, node := range nodes {
		go func() {
			body, err := b.core.Host.Ask(ctx, node, core.RPCExport, []byte(id))
			responses <- peerResponse{node, body, err}
		}()
	}
	for range nodes {
		a := <-responses
		if a.err == nil && len(a.body) > 0 {
			if err := json.Unmarshal(a.body, &s); err == nil && s.Done {
				return s, a.node, nil
			}
		}
		err = errors.Join(err, a.err)
	}
	return exportState{}, "", err
}

func (b *Bulk) replicateExports(ctx context.Context) {
	if err := durable.MakeDir(b.core.FS, b.core.FS.PathJoin(b.node.Settings.Dir, exportsDir)); err != nil {
		b.core.Log.Error("exports cannot be copied", "error", err)
		return
	}
	t := time.NewTicker(exportCopyInterval)
	defer t.Stop()
	for seen := uint64(0); ; {
		if now := b.core.Catalog.View().Index(); now != seen {
			err := b.copyExports(ctx)
			if err == nil {
				seen = now
			} else if _, due := b.core.LogLimiter.Due("exports", time.Now()); due && ctx.Err() == nil {
				b.core.Log.Warn("failed to copy an export file; retrying", "error", err)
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
func (b *Bulk) copyExports(ctx context.Context) error {
	b.exporting.Lock()
	defer b.exporting.Unlock()
	live := map[string]bool{}
	var missing []string
	err := b.eachExport(func(d *catalog.Document, x *exportContent) error {
		live[d.ID] = true
		if x.Status != wire.ExportDone {
			return nil
		}
		s, err := b.readExportState(d.ID)
		if !s.Done {
			missing = append(missing, d.ID)
		}
		return err
	})
	err = errors.Join(err, b.removeExportFiles(live))
	for _, id := range missing {
		err = errors.Join(err, b.copyExport(ctx, id))
	}
	if len(missing) > 0 { // one may have been withdrawn meanwhile
		err = errors.Join(err, b.removeWithdrawnExports())
	}
	return err
}

func (b *Bulk) eachExport(visit func(*catalog.Document, *exportContent) error) error {
	v := b.core.Catalog.View()
	for _, p := range v.Projects() {
		q := catalog.Query[catalog.Document]{Project: p.Ordinal, Limit: exportsMax}
		for page := v.ListDocuments(catalog.DocumentExport, q); len(page.Items) > 0; page = v.ListDocuments(catalog.DocumentExport, q) {
			for _, d := range page.Items {
				q.After = d.Ordinal
				x := b.currentExport(d)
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
func (b *Bulk) copyExport(ctx context.Context, id string) error {
	whole, node, err := b.findExport(ctx, id)
	if node == "" {
		return err
	}
	if err := b.removeExportFile(id); err != nil {
		return err
	}
	copied := exportState{Rows: whole.Rows}
	for i, size := range whole.Pieces {
		var chunk bytes.Buffer
		if err := b.fetchChunk(ctx, node, &chunk, id, i, 0, size); err != nil {
			return err
		}
		copied.Done = i == len(whole.Pieces)-1
		if err := b.appendChunk(id, &copied, chunk.Bytes()); err != nil {
			return err
		}
	}
	if !slices.Equal(copied.Pieces, whole.Pieces) {
		return errors.Join(fmt.Errorf("the copy of %s has different chunks", id), b.removeExportFile(id))
	}
	return nil
}
