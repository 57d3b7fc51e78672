//go:build e2e

package test

import (
	"errors"
	"strings"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// tellBacktests backtests a draft on a file, and on a period without orders.
func tellBacktests(s *surface) {
	var create wire.CampaignCreate
	s.ok(wire.Decode([]byte(`{"name":"backtested","draft":true,"voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10}}}`), &create))
	_, err := s.c.CreateCampaign(s.ctx, &create)
	s.ok(err)
	const file = "Order,Date,Customer ID,Total\n1,01/04/2025,a,10.00\n2,02/04/2025,a,20.00\n3,03/04/2025,b,30.00\n4,04/04/2025,b,40.00\n"
	preview, err := s.c.PreviewBacktestFile(s.ctx, create.Name, &wire.BacktestRequest{Dates: wire.DatesDMY}, strings.NewReader(file))
	s.ok(err)
	if preview.Rows != 4 || len(preview.Refused) > 0 {
		s.Errorf("the preview has %d rows, want 4; refused: %q", preview.Rows, preview.Refused)
	}
	job, err := s.c.CreateBacktest(s.ctx, create.Name, &wire.BacktestRequest{From: wire.Day(2025, 4, 2), To: wire.Day(2025, 4, 4), Dates: wire.DatesDMY,
		UptakePercent: wire.Some[wire.Percent](9999), Seed: wire.Some[int64](7), VouchersCount: wire.Some[int64](1)}, strings.NewReader(file))
	s.ok(err)
	job, err = s.c.WaitBacktest(s.ctx, job.ID, nil)
	s.ok(err)
	if p := job.Parameters; job.Report.GrossCost != 200 || job.Report.Coverage.Orders != 2 || p.Seed.Value != 7 || p.UptakePercent.Value != 9999 {
		s.Errorf("parameters %+v gave the report %+v", p, job.Report)
	}
	var results strings.Builder
	s.ok(s.c.BacktestCSV(s.ctx, job.ID, &results))
	if !strings.HasSuffix(results.String(), ",3000,0,0,quantity_exceeded,\n") {
		s.Errorf("results: %s", &results)
	}
	job, err = s.c.CancelBacktest(s.ctx, job.ID)
	s.ok(err)
	if job.Status != wire.AsyncDone {
		s.Errorf("cancelling a finished backtest made it %s", job.Status)
	}

	job, err = s.c.CreateBacktest(s.ctx, create.Name, &wire.BacktestRequest{To: wire.Day(1990, 1, 1)}, nil)
	s.ok(err)
	_, err = s.c.WaitBacktest(s.ctx, job.ID, nil)
	if failure, ok := errors.AsType[*client.Error](err); !ok || failure.Answer.Field != "from" {
		s.Errorf("an empty period: %v", err)
	}
	list, err := s.c.Backtests(s.ctx, create.Name, client.Page{})
	s.ok(err)
	if len(list.Data) != 2 || list.Data[0].ID != job.ID {
		s.Errorf("list: %+v", list.Data)
	}
}
