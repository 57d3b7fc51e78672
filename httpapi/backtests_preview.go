package httpapi

import (
	"context"
	"io"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

// backtestPreviewer is separate from backtestService, so that earlier implementations keep that one.
type backtestPreviewer interface {
	PreviewBacktestFile(ctx context.Context, c engine.Call, campaign string, req *wire.BacktestRequest, orders io.Reader) (*wire.ImportReport, error)
}

var _ backtestPreviewer = (*engine.Engine)(nil)

func previewBacktestFile(x *exchange) error {
	s, ok := x.server.engine.(backtestPreviewer)
	if !ok {
		return reject(wire.KeyNotSupported, "This engine does not run backtests")
	}

	campaign, err := x.idParam()
	if err != nil {
		return err
	}

	q := x.query()
	req := &wire.BacktestRequest{Map: q.texts("map"), Dates: q.oneOf("dates", wire.DatesDMY, wire.DatesMDY)}
	if q.err != nil {
		return q.err
	}

	var out *wire.ImportReport
	err = x.readUpload(func(file io.Reader) (err error) {
		out, err = s.PreviewBacktestFile(x.server.base, x.call, campaign, req, file)
		return err
	})

	return x.respond(out, err)
}
