package bench

import (
	"context"
	"io"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

type engineAdmin struct{ e *engine.Engine }

// NewEngineAdmin returns the API of a standalone engine. It does not wait for the read barrier.
func NewEngineAdmin(e *engine.Engine) Admin { return &engineAdmin{e} }

func (a *engineAdmin) CreateCampaign(ctx context.Context, req *wire.CampaignCreate) error {
	_, err := a.e.Services().Campaigns.CreateCampaign(ctx, a.e.Default(), req)
	return err
}

func (a *engineAdmin) Import(ctx context.Context, campaign string, csv io.Reader) (*wire.AsyncResult, error) {
	job, err := a.e.Services().Bulk.Import(ctx, a.e.Default(), campaign, jobs.FormatCSV, csv)
	return a.wait(ctx, job, err)
}

func (a *engineAdmin) Generate(ctx context.Context, campaign string, count int64) (*wire.AsyncResult, error) {
	job, err := a.e.Services().Bulk.Generate(ctx, a.e.Default(), campaign, count, new(wire.GenerateRequest))
	return a.wait(ctx, job, err)
}

func (a *engineAdmin) wait(ctx context.Context, job *wire.Accepted, err error) (*wire.AsyncResult, error) {
	if err != nil {
		return nil, err
	}
	return awaitJob(ctx, func() (*wire.AsyncAction, error) {
		return a.e.Services().Bulk.AsyncAction(ctx, a.e.Default(), job.AsyncActionID)
	})
}

// jobPollInterval is 1% of the shortest measured job.
const jobPollInterval = 5 * time.Millisecond

func awaitJob(ctx context.Context, poll func() (*wire.AsyncAction, error)) (*wire.AsyncResult, error) {
	ticker := time.NewTicker(jobPollInterval)
	defer ticker.Stop()
	for {
		action, err := poll()
		switch {
		case err != nil:
			return nil, err
		case action.Status == wire.AsyncDone:
			return action.Result, nil
		case action.Status == wire.AsyncFailed:
			return nil, &client.JobFailedError{Action: action}
		}
		select {
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		case <-ticker.C:
		}
	}
}

func (a *engineAdmin) codes(ctx context.Context, campaign string) (*wire.List[wire.Voucher], error) {
	return a.e.Services().Vouchers.Vouchers(ctx, a.e.Default(), queries.VoucherQuery{Page: queries.Page{Limit: 1, Number: 1}, Campaign: campaign})
}

func (a *engineAdmin) CountCodes(ctx context.Context, campaign string) (int64, error) {
	list, err := a.codes(ctx, campaign)
	if err != nil {
		return 0, err
	}
	return list.Total, nil
}

func (a *engineAdmin) SomeCode(ctx context.Context, campaign string) (code string, err error) {
	return code, awaitCount(ctx, 1, func() (int64, error) {
		list, err := a.codes(ctx, campaign)
		if err != nil || len(list.Data) == 0 {
			return 0, err
		}
		code = list.Data[0].Code
		return 1, nil
	})
}

func (a *engineAdmin) Voucher(ctx context.Context, code string) (*wire.Voucher, error) {
	return a.e.Services().Vouchers.Voucher(ctx, a.e.Default(), code)
}

func (a *engineAdmin) page(ctx context.Context, campaign, cursor string, limit int) (*wire.List[wire.RedemptionEntry], error) {
	p := queries.Page{Limit: limit, Cursor: cursor}
	if cursor == "" {
		p.Number = 1
	}
	return a.e.Services().Reports.Redemptions(ctx, a.e.Default(), queries.RedemptionQuery{Page: p, Campaign: campaign})
}

func (a *engineAdmin) Count(ctx context.Context, campaign string) (int64, error) {
	list, err := a.page(ctx, campaign, "", 1)
	if err != nil {
		return 0, err
	}
	return list.Total, nil
}

func (a *engineAdmin) Uses(ctx context.Context, campaign, cursor string, each func(Listed)) (string, error) {
	list, err := a.page(ctx, campaign, cursor, listPageSize)
	if err != nil {
		return "", err
	}
	for _, entry := range list.Data {
		each(listed(&entry))
	}
	return list.NextCursor, nil
}

func listed(entry *wire.RedemptionEntry) Listed {
	if b := entry.Rollback; b != nil {
		return Listed{ID: b.ID, Rollback: true, Of: b.Redemption, Status: b.Status, Amount: b.Amount.Value}
	}
	r := entry.Redemption
	l := Listed{ID: r.ID, Status: r.Status, Amount: r.Amount.Value}
	if r.Order != nil {
		l.discount = r.Order.TotalDiscountAmount
	}
	if r.Voucher != nil {
		l.Code = r.Voucher.Code
	}
	return l
}

func (a *engineAdmin) Redeem(ctx context.Context, key string, req *wire.RedeemRequest) (*wire.Redemption, error) {
	call := a.e.Default()
	call.Key = key
	var out wire.RedeemResponse
	if err := a.e.Redeem(ctx, call, req, &out); err != nil {
		return nil, err
	}
	return &out.Redemptions[0], nil
}

func (a *engineAdmin) Rollback(ctx context.Context, key, id string) error {
	call := a.e.Default()
	call.Key = key
	_, err := a.e.Rollback(ctx, call, id, new(wire.RollbackRequest))
	return err
}
