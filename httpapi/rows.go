package httpapi

import (
	"io"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// Bulk imports in which each row upserts one object.

func importRowsOrDryRun(kind string, format string) handler {
	return func(x *exchange) error {
		q := x.query()
		hints := wire.ImportHints{Answers: q.text("answers"), Map: q.texts("map")}
		switch {
		case q.err != nil:
			return q.err
		case hints.Answers != "" || hints.Map != nil:
			return x.importFile(&engine.ImportRequest{Kind: kind, Format: format, DryRun: x.dry, ImportHints: hints})
		case !x.dry:
			return x.importRows(kind, format)
		}
		var report *wire.ImportReport
		err := x.readUpload(func(file io.Reader) (err error) {
			report, err = x.server.engine.Bulk.TryRows(x.ctx, x.call, kind, format, file)
			return err
		})
		if err != nil {
			return err
		}
		return x.json(report)
	}
}

func updateRows(kind string) handler {
	return func(x *exchange) error { return x.importRows(kind, jobs.FormatJSON) }
}

func (x *exchange) importRows(kind string, format string) error {
	return x.receive(func(file io.Reader) (*wire.Accepted, error) {
		return x.server.engine.Bulk.ImportRows(x.ctx, x.call, kind, format, file)
	})
}

// updateMetadata applies the same metadata to every object listed in the body.
func updateMetadata(kind string) handler {
	return func(x *exchange) error {
		req, err := decode[wire.MetadataChange, noResponse](x)
		if err != nil {
			return err
		}
		return x.respond(x.server.engine.Bulk.ChangeMetadata(x.ctx, x.call, kind, req))
	}
}
