package backtest

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/importer/spreadsheet"
	"github.com/scrip-engine/scrip/internal/storage/diskspace"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/wire"
)

const (
	competitorsMax = 10
	// queuedMax and storedMax bound a project's unfinished and finished backtests.
	queuedMax, storedMax = 10, 50
	retention            = 30 * 24 * time.Hour
	fullUptake           = wire.Percent(10_000)
)

// Service runs the backtests of one engine.
type Service struct {
	core *core.Core
	base *bootstrap.Base

	wake    chan struct{}
	writing sync.Map // names of the files that no job refers to yet

	previews atomic.Int32 // in progress
}

// New returns a Service. Call Start once the data directory is open.
func New(b *bootstrap.Base) *Service {
	return &Service{core: b.Core, base: b, wake: make(chan struct{}, 1)}
}

// CreateBacktest queues a job that replays past orders against a campaign. The orders come from a
// CSV or .xlsx file, or from the project if file is nil.
func (s *Service) CreateBacktest(ctx context.Context, c core.Call, ref string, req *wire.BacktestRequest, file io.Reader) (*wire.Backtest, error) {
	campaign, err := s.findCampaign(ctx, &c, ref, core.RoleUser)
	if err != nil {
		return nil, err
	}
	if file == nil && len(req.Map) > 0 {
		return nil, core.Field(&c, wire.KeyInvalidPayload, "map", "requires a file of orders")
	}
	j := job{Status: wire.AsyncEnqueued}
	if j.Request, err = s.resolveRequest(&c, campaign, *req); err != nil {
		return nil, err
	}
	if err := s.core.CheckWritable(&c); err != nil {
		return nil, err
	}
	queued := slices.DeleteFunc(jobsOf(s.core.Catalog.View(), campaign.Project), (*job).finished)
	if len(queued) >= queuedMax {
		return nil, core.Fail(&c, wire.KeyCapacity, "Too many backtests are queued. Cancel one, or wait for it to finish")
	}
	var digest uint64
	if file != nil {
		var release func()
		j.Upload, release = s.reserveFile()
		defer release()
		if digest, err = s.saveUpload(j.Upload, file); err != nil {
			return nil, apiError(&c, err)
		}
	}
	body, err := json.Marshal(&j)
	if err != nil {
		return nil, core.AsWire(&c, err)
	}
	d, err := s.core.CreateDocument(ctx, &c, jobKind, []any{campaign.ID, req, digest}, &catalog.PutDocument{Campaign: campaign.Ordinal, Body: body})
	if err != nil {
		return nil, err
	}
	select {
	case s.wake <- struct{}{}:
	default:
	}
	return s.Backtest(ctx, c, d.ID)
}

// resolveRequest validates a request, and replaces dates, names and omitted fields with their values.
func (s *Service) resolveRequest(c *core.Call, campaign *catalog.Campaign, req wire.BacktestRequest) (wire.BacktestRequest, error) {
	v := s.core.Catalog.View()
	zone := s.base.Domain.ZoneOf(v.Project(campaign.Project), new(catalog.Campaign))
	req.From, req.To = req.From.In(zone, false), req.To.In(zone, false)
	req.UptakePercent, req.Seed = wire.Some(req.UptakePercent.Or(fullUptake)), wire.Some(req.Seed.Or(1))
	switch {
	case !givesDiscounts(campaign):
		return req, core.Fail(c, wire.KeyInvalidPayload, "Only discount campaigns and promotions can be backtested")
	case req.To != 0 && req.To <= req.From:
		return req, core.Field(c, wire.KeyInvalidPayload, "to", "The period must end after it starts")
	case req.UptakePercent.Value <= 0 || req.UptakePercent.Value > fullUptake:
		return req, core.Field(c, wire.KeyInvalidPayload, "uptake_percent", "The uptake must be above 0 and at most 100")
	case req.VouchersCount.Value < 0:
		return req, core.Field(c, wire.KeyInvalidPayload, "vouchers_count", "is outside the allowed range for a campaign")
	case len(req.With) > competitorsMax:
		return req, core.Field(c, wire.KeyInvalidPayload, "with", fmt.Sprintf("must list at most %d campaigns", competitorsMax))
	}
	var ids []string
	hasCodes := !offerterms.IsPromotion(campaign)
	for i, ref := range req.With {
		field := fmt.Sprintf("with[%d]", i)
		other, ok := v.CampaignByRef(campaign.Project, ref)
		switch {
		case !ok:
			return req, core.MissingRef(c, "campaign", ref, field)
		case !givesDiscounts(other):
			return req, core.Field(c, wire.KeyInvalidPayload, field, "Only discount campaigns and promotions can be backtested")
		case other.ID == campaign.ID || slices.Contains(ids, other.ID):
			return req, core.Field(c, wire.KeyInvalidPayload, field, "is already part of the backtest")
		}
		ids = append(ids, other.ID)
		hasCodes = hasCodes || !offerterms.IsPromotion(other)
	}
	if !hasCodes && req.UptakePercent.Value != fullUptake {
		return req, core.Field(c, wire.KeyInvalidPayload, "uptake_percent", "applies only to codes: a promotion is offered to every order")
	}
	req.With = ids
	return req, nil
}

func givesDiscounts(c *catalog.Campaign) bool {
	return offerterms.IsPromotion(c) || c.Voucher.Type == wire.VoucherDiscount && len(c.Referral) == 0
}

// Backtest returns a backtest with its report, if it has one.
func (s *Service) Backtest(ctx context.Context, c core.Call, id string) (*wire.Backtest, error) {
	if _, err := s.findJob(ctx, &c, id); err != nil {
		return nil, err
	}
	v := s.core.Catalog.View() // the job, its campaign and its report must come from one version
	d, ok := v.DocumentByRef(c.Caller.Project, jobKind.Kind, id)
	if !ok {
		return nil, core.Missing(&c, jobKind.Name, id)
	}
	out := render(v, d)
	if out.Status == wire.AsyncDone {
		var err error
		if out.Report, err = readReport(v, d); err != nil {
			return nil, core.AsWire(&c, err)
		}

		if decodeJob(d).hidesOrders(&c, out.Report) {
			out.Report.Largest = []wire.BacktestDiscount{}
		}
	}
	return &out, nil
}

// Backtests returns a campaign's backtests, without reports.
func (s *Service) Backtests(ctx context.Context, c core.Call, ref string, page queries.Page) (*wire.List[wire.Backtest], error) {
	campaign, err := s.findCampaign(ctx, &c, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return lists.ListDocuments(ctx, s.base.Lists, &c, jobKind, page, wire.ListData,
		func(d *catalog.Document) bool { return d.Campaign == campaign.Ordinal }, render)
}

// CancelBacktest stops a backtest. A finished one is returned unchanged.
func (s *Service) CancelBacktest(ctx context.Context, c core.Call, id string) (*wire.Backtest, error) {
	if err := authorize(&c); err != nil {
		return nil, err
	}
	if err := s.update(ctx, c, id, func(j *job) { j.Status = wire.BacktestCancelled }); err != nil {
		return nil, err
	}
	return s.Backtest(ctx, c, id)
}

// BacktestCSV returns a function that writes the per-order results as CSV. Amounts are in minor units,
// unless amounts is wire.AmountsMajor.
func (s *Service) BacktestCSV(ctx context.Context, c core.Call, id, amounts string) (func(context.Context, io.Writer) error, error) {
	j, err := s.findJob(ctx, &c, id)
	if err != nil {
		return nil, err
	}
	if j.Status != wire.AsyncDone {
		return nil, core.Fail(&c, wire.KeyNotFound, "The backtest has no results: its status is "+j.Status)
	}

	report, err := readReport(s.core.Catalog.View(), j.document)
	if err != nil {
		return nil, core.AsWire(&c, err)
	}
	export := resultsExport{withhold: j.hidesOrders(&c, report), inMajorUnits: amounts == wire.AmountsMajor}

	if err := s.checkResults(ctx, &c, j.Results); err != nil {
		return nil, err
	}
	return func(ctx context.Context, w io.Writer) error {
		f, release, err := s.openFile(ctx, j.Results)
		if err != nil {
			return err
		}

		return errors.Join(export.copy(s.base.Reports.WhileOpen(&c, w), f), release())
	}, nil
}

// authorize requires the right to read orders, which reports quote.
func authorize(c *core.Call) error {
	if !c.Caller.May(staff.Redemptions, staff.Read) {
		return core.Fail(c, wire.KeyForbidden, "Backtests read orders, which requires the scope "+staff.Redemptions.String())
	}
	return nil
}

func (s *Service) findCampaign(ctx context.Context, c *core.Call, ref, role string) (*catalog.Campaign, error) {
	if err := authorize(c); err != nil {
		return nil, err
	}
	return s.base.Domain.FindCampaign(ctx, c, ref, role)
}

func (s *Service) findJob(ctx context.Context, c *core.Call, id string) (*job, error) {
	if err := authorize(c); err != nil {
		return nil, err
	}
	d, err := s.core.FindDocument(ctx, c, jobKind, id, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return decodeJob(d), nil
}

// apiError converts the errors of files and views.
func apiError(c *core.Call, err error) *wire.Error {
	var invalid *spreadsheet.FileError
	switch {
	case errors.As(err, &invalid):
		e := core.Fail(c, wire.KeyInvalidPayload, truncate(invalid.Message, 2000))
		e.Field = "file"
		return e
	case errors.Is(err, diskspace.ErrNoSpace), diskspace.IsFull(err):
		return core.Fail(c, wire.KeyDiskFull, "")
	case errors.Is(err, views.ErrNotReady):
		return core.AsWire(c, domain.ViewError(c, err))
	}
	return core.AsWire(c, err)
}

// truncate bounds a message that quotes a file.
func truncate(text string, bytes int) string {
	if len(text) <= bytes {
		return text
	}
	return strings.ToValidUTF8(text[:bytes], "") + "…"
}
