package bulk

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/core"
)

// checkImportApproval checks whether the import requires approval.
func (b *Bulk) checkImportApproval(c *core.Call, i *fileImport) error {
	if len(i.Report.Refused) > 0 {
		return nil
	}
	opts, err := json.Marshal([]any{i.put.Digest, i.req.ImportHints, i.req.Create})
	if err != nil {
		return core.AsWire(c, err)
	}
	file := &campaigns.ImportSummary{Basis: fmt.Sprintf("%x", sha256.Sum256(opts)), Codes: i.Report.Codes, LargestCard: i.LargestCard, Cards: i.OnCards, Creates: i.plan.create}
	if i.put.Campaign != 0 {
		file.Into = i.found
	}
	return b.campaigns.CheckImportApproval(c, i.put.Kind, file)
}
