package httpapi

import (
	"context"
	"io"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

func (f *fake) ImportHistory(ctx context.Context, c engine.Call, hints wire.ImportHints, body io.Reader) (*wire.Accepted, error) {
	return f.ImportRows(ctx, c, wire.AsyncHistoryImport, hints.Dates, body)
}

func (f *fake) TryHistory(ctx context.Context, c engine.Call, hints wire.ImportHints, body io.Reader) (*wire.ImportReport, error) {
	return f.TryRows(ctx, c, wire.AsyncHistoryImport, hints.Dates, body)
}
