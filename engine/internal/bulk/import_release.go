package bulk

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
)

// mayImport checks whether the import requires approval.
func (e *Bulk) mayImport(c *core.Call, i *fileImport) error {
	if len(i.Report.Refused) > 0 {
		return nil
	}
	how, err := json.Marshal([]any{i.put.Digest, i.req.ImportHints, i.req.Create})
	if err != nil {
		return core.AsWire(c, err)
	}
	file := &offers.Imported{Basis: fmt.Sprintf("%x", sha256.Sum256(how)), Codes: i.Report.Codes, LargestCard: i.LargestCard, Cards: i.OnCards, Creates: i.plan.create}
	if i.put.Campaign != 0 {
		file.Into = i.found
	}
	return e.offers.MayImport(c, i.put.Kind, file)
}
