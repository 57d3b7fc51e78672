package bulk

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
)

// namedPromotionsMax bounds the promotions that a note lists.
const namedPromotionsMax = 5

// entrantCounter counts the products that an import would add to running promotions, which needs no approval.
type entrantCounter struct {
	bulk *Bulk
	call *core.Call

	entrants   map[string]bool // source IDs
	byCampaign map[string]int  // by name
}

func (b *Bulk) newEntrantCounter(c *core.Call) *entrantCounter {
	return &entrantCounter{bulk: b, call: c, entrants: map[string]bool{}, byCampaign: map[string]int{}}
}

// add takes at most coupon.OrderItemsMax valid plans.
func (e *entrantCounter) add(plans []rowPlan) {
	v, now := e.bulk.core.Catalog.View(), e.bulk.core.Clock.UnixMilli()

	var edited []*catalog.Document

	for _, plan := range plans {
		if !plan.IsUnchanged() {
			edited = append(edited, plan.documentAt(now))
		}
	}

	for i, campaigns := range e.bulk.qualification.EnteredPromotions(v, domain.ProjectOf(e.call, v), edited, now) {
		if len(campaigns) == 0 || e.entrants[edited[i].Key] {
			continue
		}

		e.entrants[edited[i].Key] = true

		for _, campaign := range campaigns {
			e.byCampaign[campaign.Name]++
		}
	}
}

// documentAt returns the document that the write would leave. A new one has no ordinal, and its source
// ID as its ID.
func (p *rowPlan) documentAt(now int64) *catalog.Document {
	d := catalog.Document{ID: p.Entry.Key, Kind: p.Entry.Kind, Parent: p.Entry.Parent, Created: now}
	if p.Old != nil {
		d = *p.Old
	}

	d.Key, d.Body, d.Updated = p.Entry.Key, p.Entry.Body, now

	return &d
}

// notes names the promotions that gain the most products.
func (e *entrantCounter) notes() []string {
	if len(e.entrants) == 0 {
		return nil
	}

	names := slices.SortedFunc(maps.Keys(e.byCampaign), func(a, b string) int {
		return cmp.Or(cmp.Compare(e.byCampaign[b], e.byCampaign[a]), strings.Compare(a, b))
	})
	if len(names) > namedPromotionsMax {
		names = append(names[:namedPromotionsMax], "…")
	}

	return []string{fmt.Sprintf("products that enter running promotions: %d, in %s", len(e.entrants), strings.Join(names, ", "))}
}
