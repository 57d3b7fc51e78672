package bulk

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/jobs"
)

// storedBytesMax bounds the size of the document that a row creates.
func storedBytesMax(row *jobs.Row) int64 {
	size := len(row.Object)
	for i, cell := range row.Cells[:min(len(row.Cells), len(row.Header))] {
		if cell != "" {
			size += len(row.Header[i]) + len(cell) + 1
		}
	}

	return int64(min(escapedBytesMax*size, catalog.RefBytesMax+catalog.RawBytesMax))
}

// checkProductRoom rejects a spooled file whose new products or SKUs do not fit. It reads the file
// again only if it would not fit with every row new.
func (b *Bulk) checkProductRoom(ctx context.Context, c core.Call, kind, spool string, file *rowsFile) error {
	k := rowKindOf(kind)
	if !k.isProduct() || b.core.CheckProductRoom(&c, int(file.params.Rows), file.storedBytesMax) == nil {
		return nil
	}

	added := newProducts{keys: map[string]bool{}}
	var batch []*jobs.Row

	_, err := b.Jobs.Runner.RowsWith(ctx, spool, kind, &file.params, func(row *jobs.Row) {
		if len(added.keys) > catalog.ProductsMax {
			return // no server has room for these
		}

		batch = append(batch, cloneRow(row))
		if len(batch) == catalog.DocumentEntriesMax {
			added.add(b.planRows(&c, &k, batch))
			batch = batch[:0]
		}
	})
	added.add(b.planRows(&c, &k, batch))

	switch {
	case err != nil:
		return core.AsWire(&c, err)
	case len(added.keys) == 0:
		return nil
	}

	return b.core.CheckProductRoom(&c, len(added.keys), added.bytes)
}

// cloneRow copies a product row, whose memory the reader reuses.
func cloneRow(row *jobs.Row) *jobs.Row {
	return &jobs.Row{Object: slices.Clone(row.Object), Header: row.Header, Cells: slices.Clone(row.Cells), Numeric: row.Numeric}
}

// newProducts counts the documents that rows would create.
type newProducts struct {
	keys  map[string]bool
	bytes int64
}

func (n *newProducts) add(plans []rowPlan) {
	for _, plan := range plans {
		if key := plan.Entry.Key; plan.isValid && plan.Old == nil && !n.keys[key] {
			n.keys[key] = true
			n.bytes += int64(len(key) + len(plan.Entry.Body))
		}
	}
}
