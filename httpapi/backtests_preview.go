package httpapi

import (
	"io"

	"github.com/scrip-engine/scrip/wire"
)

func previewBacktestFile(x *exchange) error {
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
		out, err = x.server.engine.Backtests.PreviewBacktestFile(x.ctx, x.call, campaign, req, file)
		return err
	})

	return x.respond(out, err)
}
