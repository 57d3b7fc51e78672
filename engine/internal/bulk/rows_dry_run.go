package bulk

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

const previewRowsMax = 5

// TryRows is a dry run of ImportRows, with the same validation of each row.
func (b *Bulk) TryRows(ctx context.Context, c core.Call, kind string, format string, body io.Reader) (*wire.ImportReport, error) {
	return b.dryRunRows(ctx, c, &ImportRequest{Kind: kind, Format: format}, body)
}

func (b *Bulk) dryRunRows(ctx context.Context, c core.Call, req *ImportRequest, body io.Reader) (*wire.ImportReport, error) {
	kind, format := req.Kind, req.Format
	if err := errors.Join(b.domain.MayEdit(ctx, &c), b.core.CheckWritable(&c)); err != nil {
		return nil, core.AsWire(&c, err)
	}
	switch kind {
	case wire.AsyncCustomersImport, wire.AsyncProductsImport, wire.AsyncSKUsImport, wire.AsyncOrdersImport:
	default: // code updates have no dry run
		return nil, core.Fail(&c, wire.KeyNotSupported, "This version does not support the job type "+kind)
	}
	limit := rowsBytesMax(format)
	name, _, _, err := b.Jobs.Runner.Spool(ctx, body, limit)
	if err != nil {
		return nil, spoolError(&c, err, format, limit)
	}
	defer b.Jobs.Runner.Discard(name)
	file, err := b.analyzeRows(ctx, &c, req, name)
	if err != nil {
		return nil, err
	}
	if len(file.report.Refused) > 0 {
		return file.report, nil
	}
	if err := b.checkProductRoom(ctx, c, kind, name, file); err != nil {
		return nil, err
	}
	return b.dryRunEach(ctx, c, name, kind, &file.params, file.report)
}

func (b *Bulk) dryRunEach(ctx context.Context, c core.Call, name, kind string, opts *jobs.ImportParams, report *wire.ImportReport) (*wire.ImportReport, error) {
	k := rowKindOf(kind)
	effects := b.newProductEffects(&c, &k)
	err := b.Jobs.Runner.TryRows(ctx, name, kind, opts, report, func(row *jobs.Row) (string, *wire.Error) {
		object, text, err := b.dryRunRow(ctx, c, &k, row)
		if err != nil {
			return object, core.AsWire(&c, err)
		}
		effects.add(text)
		if len(report.Objects) < previewRowsMax {
			report.Objects = append(report.Objects, slices.Clone(text))
			report.Preview = append(report.Preview, b.previewObject(&c, object, text)...)
		}
		return object, nil
	})
	if err != nil {
		return nil, core.AsWire(&c, err)
	}
	notes, err := effects.notes(ctx)
	if err != nil {
		return nil, core.AsWire(&c, err)
	}
	report.Notes = append(report.Notes, notes...)
	return report, nil
}

// previewObject returns the price of a product or the amount of an order, if it has one.
func (b *Bulk) previewObject(c *core.Call, name string, text []byte) []wire.ImportRow {
	var o struct {
		Line          int
		Price, Amount *int64
		Currency      string
	}
	if json.Unmarshal(text, &o) != nil || o.Price == nil && o.Amount == nil {
		return nil
	}
	currency := cmp.Or(o.Currency, domain.ProjectOf(c, b.core.Catalog.View()).Currency)
	return []wire.ImportRow{{Line: o.Line, Code: name, Money: wire.Money(*cmp.Or(o.Price, o.Amount), currency)}}
}

func (b *Bulk) dryRunRow(ctx context.Context, c core.Call, k *rowKind, row *jobs.Row) (object string, text []byte, err error) {
	core.CallerState(&c.Caller).DryRun, c.Key = true, ""
	if text, err = b.objectOf(&c, k, row); err != nil {
		return "", nil, err
	}
	r, err := k.read(b, &c, text)
	if err == nil {
		err = r.do(ctx, c)
	}
	if errors.Is(err, core.ErrDryRun) {
		err = nil
	}
	return r.object, text, err
}
