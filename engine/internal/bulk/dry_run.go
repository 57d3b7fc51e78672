package bulk

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
)

// checkImportFormat fails the dry run of a code import if its new rules and campaigns cannot be stored.
func (b *Bulk) checkImportFormat(ctx context.Context, c core.Call, i *fileImport) error {
	if len(i.Report.Refused) > 0 {
		return nil
	}
	core.CallerState(&c.Caller).DryRun = true
	for _, rule := range slices.Concat(i.plan.rules...) {
		if _, err := b.campaigns.DefineRule(&c, &rule); err != nil {
			return err
		}
	}
	put := *i.put
	put.Campaigns = i.plan.create
	return b.core.CheckCommand(&c, catalog.Since(&put))
}
