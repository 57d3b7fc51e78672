package plans

import (
	"encoding/json"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// readWaitingRows returns the rows that the price lists which may yet be approved would create. It omits an earlier
// upload of the draft's own file, so that a retry finds its plan.
func (r *rowReader) readWaitingRows() (rows []*extent, err error) {
	for _, id := range r.requestedPlans() {
		plan, found := findPlan(r.view, r.project.Ordinal, id)
		if !found || r.IsStale(r.core.Catalog.View(), plan.Project, id) {
			continue
		}

		h, changes, err := readChanges(r.view, plan)
		if err != nil {
			return nil, err
		}

		if h.PriceList == "" || h.PriceList == r.priceList {
			continue
		}

		for _, change := range changes {
			create := change.Create
			if create == nil {
				continue
			}

			t := terms{Start: create.Start, End: create.End, InStore: create.InStore, Stores: create.Branches}
			if err := json.Unmarshal(change.Tier.Body, &t.Tier); err != nil {
				return nil, err
			}

			rows = append(rows, r.extentOf(&t, offerterms.NumberedRank(plan.Ordinal)))
		}
	}

	return rows, nil
}

// requestedPlans returns the IDs of the plans whose approval is requested or granted.
func (s *shop) requestedPlans() (ids []string) {
	s.view.EachDocument(s.project.Ordinal, catalog.DocumentRequest, func(d *catalog.Document) {
		var request struct {
			Status  string             `json:"status"`
			Subject core.PendingChange `json:"subject"`
		}

		isReadable := json.Unmarshal(d.Body, &request) == nil // nobody can approve another
		isOpen := request.Status == wire.RequestWaiting || request.Status == wire.RequestReleased

		if isReadable && isOpen && request.Subject.About.Type == wire.ObjectPromotionPlan {
			ids = append(ids, request.Subject.About.ID)
		}
	})

	return ids
}

// newestOtherList returns the ordinal of the last stored price list with other content than the draft, or 0.
func (d *draft) newestOtherList() (newest uint32) {
	for plan, h := range d.storedPlans() {
		if h.PriceList != "" && h.PriceList != d.priceList {
			newest = max(newest, plan.Ordinal)
		}
	}

	return newest
}
