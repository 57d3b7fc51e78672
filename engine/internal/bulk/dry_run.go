package bulk

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/jobs"
)

// checkParamsFormat fails a dry run if the cluster's format cannot store the job's parameters.
func (b *Bulk) checkParamsFormat(ctx context.Context, c core.Call, params jobs.ImportParams) error {
	core.CallerState(&c.Caller).DryRun = true
	params.File = nil // shared with the report, and withQuestions may shorten it
	return b.withQuestions(ctx, &c, &params, nil)
}

// checkImportFormat is checkParamsFormat for a code import, and also covers its new campaigns.
func (b *Bulk) checkImportFormat(ctx context.Context, c core.Call, i *fileImport) error {
	if len(i.Report.Refused) > 0 {
		return nil
	}
	if err := b.checkParamsFormat(ctx, c, i.Params); err != nil {
		return err
	}
	core.CallerState(&c.Caller).DryRun = true
	for _, rule := range slices.Concat(i.plan.rules...) {
		if _, err := b.campaigns.DefineRule(ctx, &c, &rule); err != nil {
			return err
		}
	}
	put := *i.put
	put.Campaigns = i.plan.create
	return b.core.CheckCommand(&c, catalog.Since(&put))
}
