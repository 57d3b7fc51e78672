package backtest

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"io"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/importer/spreadsheet"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// previewsMax bounds the files that a node previews at once.
const previewsMax = 4

// PreviewBacktestFile returns the mapping table of an order file, and the reason why a backtest would
// reject it, if any. It uses only the Dates and Map of the request, and stores nothing.
func (s *Service) PreviewBacktestFile(ctx context.Context, c core.Call, ref string, req *wire.BacktestRequest, file io.Reader) (*wire.ImportReport, error) {
	campaign, err := s.findCampaign(ctx, &c, ref, core.RoleUser)
	if err != nil {
		return nil, err
	}

	defer s.previews.Add(-1)
	if s.previews.Add(1) > previewsMax {
		return nil, core.Fail(&c, wire.KeyUnavailable, "Too many order files are being read. Retry later")
	}

	upload, release, err := s.tempFile(func(w *bufio.Writer) error { return copyUpload(w, file) })
	if err != nil {
		return nil, apiError(&c, err)
	}

	r := &run{Service: s, call: &c, job: &job{Request: *req}, project: s.core.Catalog.View().Project(campaign.Project)}
	r.zone = s.base.Domain.ZoneOf(r.project, new(catalog.Campaign))

	report, err := (&fileSource{run: r, file: upload}).preview(ctx)
	if err := errors.Join(err, release()); err != nil {
		return nil, apiError(&c, err)
	}

	return report, nil
}

func (f *fileSource) preview(ctx context.Context) (*wire.ImportReport, error) {
	report := jobs.NewReport()
	report.Format = "csv"

	carts, err := f.openMapping(ctx)
	if err == nil {
		err = carts.Describe(report)
	}

	err = cmp.Or(f.in.err, err)
	if rejected, ok := errors.AsType[*spreadsheet.FileError](err); ok {
		report.Refused = []string{rejected.Message}
		return report, nil
	}

	return report, err
}
