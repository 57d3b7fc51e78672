package demo

import (
	"bytes"
	"context"
	_ "embed"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// Layering rules forbid importing examples/, so go generate copies the files here.
//
//go:generate cp ../../../examples/summer-sale/campaign.json ../../../examples/summer-sale/codes.csv data/

//go:embed data/campaign.json
var demoCampaign []byte

//go:embed data/codes.csv
var demoCodes []byte

const (
	// demoWait is the load timeout. 200 codes take milliseconds, but a slow machine must still start.
	demoWait = 2 * time.Minute
	demoPoll = 5 * time.Millisecond
	// demoAmount is the example order's total in minor units.
	demoAmount   = 12900
	demoCustomer = "ann@example.com"
)

// Code is the code that the demo suggests redeeming.
type Code struct{ Text string }

// LoadExample loads the example campaign into an empty project. Idempotency keys let it resume after a
// crash.
func LoadExample(ctx context.Context, e *engine.Engine) error {
	ctx, cancel := context.WithTimeout(ctx, demoWait)
	defer cancel()
	var campaign wire.CampaignCreate
	if err := wire.Decode(demoCampaign, &campaign); err != nil {
		return fmt.Errorf("example campaign: %w", err)
	}

	err := e.Services().Request(ctx, new(e.Default()), func(ctx context.Context) error {
		return importIfEmpty(ctx, e, &campaign)
	})
	if err != nil {
		return fmt.Errorf("load the example campaign: %w", err)
	}
	return nil
}

// importIfEmpty imports the example unless the project has other campaigns, or codes.
func importIfEmpty(ctx context.Context, e *engine.Engine, campaign *wire.CampaignCreate) error {
	all, err := e.Services().Campaigns.Campaigns(ctx, e.Default(), queries.CampaignQuery{Page: queries.Page{Limit: 2}})
	if err != nil {
		return err
	}

	wasInterrupted := all.Total == 1 && all.Data[0].Name == campaign.Name && all.Data[0].VouchersCount == 0
	if all.Total > 0 && !wasInterrupted {
		return nil
	}

	return importDemo(ctx, e, campaign)
}

func importDemo(ctx context.Context, e *engine.Engine, campaign *wire.CampaignCreate) error {
	call := e.Default()
	call.Key = "demo-campaign"
	if _, err := e.Services().Campaigns.CreateCampaign(ctx, call, campaign); err != nil && !client.Is(err, wire.KeyDuplicateFound) {
		return err
	}
	call.Key = "demo-codes"
	job, err := e.Services().Bulk.Import(ctx, call, campaign.Name, jobs.FormatCSV, bytes.NewReader(demoCodes))
	if err != nil {
		return err
	}
	ticker := time.NewTicker(demoPoll)
	defer ticker.Stop()
	for {
		action, err := e.Services().Bulk.AsyncAction(ctx, e.Default(), job.AsyncActionID)
		switch {
		case err != nil:
			return err
		case action.Status == wire.AsyncDone:
			return nil
		case action.Status == wire.AsyncFailed:
			return &client.JobFailedError{Action: action}
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-ticker.C:
		}
	}
}

// PickCode returns the first example code that is still redeemable, or nil.
func PickCode(ctx context.Context, e *engine.Engine) (*Code, error) {
	codes, err := exampleCodes()
	if err != nil {
		return nil, err
	}
	for _, code := range codes {
		d := &Code{Text: code}
		var resp wire.ValidationResponse
		if err := e.Validate(ctx, e.Default(), d.request(), &resp); err != nil {
			return nil, err
		}
		if resp.Valid {
			return d, nil
		}
		if resp.Redeemables[0].Result.Error.Key == wire.KeyNotFound {
			return nil, nil // not demo data
		}
	}
	return nil, nil // all are used up, or the campaign is disabled
}

// exampleCodes are the codes of the example campaign, in the order of their file.
func exampleCodes() (codes []string, err error) {
	rows, err := codefile.NewVoucherCSV(codefile.NewCSVReader(bytes.NewReader(demoCodes)))
	for err == nil {
		var row *wire.VoucherImport
		if row, err = rows.Read(); err == nil {
			codes = append(codes, row.Code)
		}
	}
	if !errors.Is(err, io.EOF) {
		return nil, fmt.Errorf("example codes: %w", err)
	}
	return codes, nil
}

func (d *Code) request() *wire.RedeemRequest {
	return client.ForCode(d.Text, demoCustomer, &wire.Order{Amount: wire.Some[int64](demoAmount)})
}

// Body returns a JSON request that redeems the code.
func (d *Code) Body() string { return string(d.request().AppendJSON(nil)) }
