package bulk

import (
	"bytes"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// rowPlan is the write that a product or SKU row needs if no other row precedes it. It is zero for a
// malformed row.
type rowPlan struct {
	campaigns.ProductWrite
	isValid bool
	names   []string // the IDs and keys that the row reads or changes
}

func newRowPlan(write campaigns.ProductWrite, isValid bool, sourceID, id string) rowPlan {
	plan := rowPlan{ProductWrite: write, isValid: isValid}
	plan.Entry.Key = strings.Clone(sourceID) // the request is not retained

	plan.names = append(make([]string, 0, 4), plan.Entry.Key)
	if id != "" {
		plan.names = append(plan.names, strings.Clone(id))
	}
	if write.Old != nil {
		plan.names = append(plan.names, write.Old.ID, write.Old.Key)
	}

	return plan
}

// planRows returns the plan of each row, in the current view.
func (b *Bulk) planRows(c *core.Call, k *rowKind, rows []*jobs.Row) []rowPlan {
	v, list := b.core.Catalog.View(), b.joinRequests(c, k, rows)

	if k.schema == domain.SchemaSKU {
		return planEach(list, len(rows), func(req *skuRequest) rowPlan {
			write, ok := b.campaigns.PlanSKU(v, c, req.parent(), &req.SKUPut)
			return newRowPlan(write, ok && req.isIdentified(), req.SourceID, req.ID)
		})
	}

	return planEach(list, len(rows), func(req *wire.ProductPut) rowPlan {
		write, ok := b.campaigns.PlanProduct(v, c, req)
		return newRowPlan(write, ok && req.SourceID != "", req.SourceID, req.ID)
	})
}

// joinRequests returns a JSON list, which decodes much faster than each of its elements alone. An
// unreadable row becomes null.
func (b *Bulk) joinRequests(c *core.Call, k *rowKind, rows []*jobs.Row) []byte {
	texts := make([][]byte, len(rows))

	for i, row := range rows {
		var err error
		if texts[i], err = b.objectOf(c, k, row); err != nil {
			texts[i] = []byte("null")
		}
	}

	return slices.Concat([]byte("["), bytes.Join(texts, []byte(",")), []byte("]"))
}

func planEach[Request any](list []byte, length int, plan func(*Request) rowPlan) []rowPlan {
	plans := make([]rowPlan, length)

	err := wire.DecodeEach(list, func(i int, req *Request, invalid *wire.FieldError) bool {
		if invalid == nil {
			plans[i] = plan(req)
		}

		return true
	})
	if err != nil {
		return nil // the rows run singly, which reports the malformed one
	}

	return plans
}
