package httpapi

import (
	"io"

	"github.com/scrip-engine/scrip/wire"
)

// importHistoryCSV handles POST /v1/history/importCSV, importing another system's orders or
// redemptions.
func importHistoryCSV(x *exchange) error {
	q := x.query()
	hints := wire.ImportHints{Dates: q.oneOf("dates", wire.DatesDMY, wire.DatesMDY), Answers: q.text("answers"), Map: q.texts("map")}
	switch {
	case q.err != nil:
		return q.err
	case !x.dry:
		return x.receive(func(file io.Reader) (*wire.Accepted, error) {
			return x.server.engine.Bulk.ImportHistory(x.ctx, x.call, hints, file)
		})
	}
	var report *wire.ImportReport
	err := x.readUpload(func(file io.Reader) (err error) {
		report, err = x.server.engine.Bulk.TryHistory(x.ctx, x.call, hints, file)
		return err
	})
	if err != nil {
		return err
	}
	return x.json(report)
}
