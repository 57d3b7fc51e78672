package plans

import (
	"encoding/json"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offerterms"
	"github.com/scrip-engine/scrip/wire"
)

// waitingLists describes the price lists that may yet be approved. The zero value has none.
type waitingLists struct {
	subjects  map[string]bool // of the rows that they create or change
	campaigns map[uint32]bool // that they change
	rows      []*extent       // that they create
}

// readWaitingLists omits an earlier upload of the draft's own file, so that a retry finds its plan.
func (r *rowReader) readWaitingLists() (waitingLists, error) {
	lists := waitingLists{subjects: map[string]bool{}, campaigns: map[uint32]bool{}}

	for _, id := range r.requestedPlans() {
		plan, found := findPlan(r.view, r.project.Ordinal, id)
		if !found || r.IsStale(r.core.Catalog.View(), plan.Project, id) {
			continue
		}

		h, changes, err := readChanges(r.view, plan)
		if err != nil {
			return lists, err
		}

		if h.PriceList == "" || h.PriceList == r.priceList {
			continue
		}

		for i := range changes {
			if err := r.addWaitingChange(&lists, &changes[i], offerterms.NumberedRank(plan.Ordinal)); err != nil {
				return lists, err
			}
		}
	}

	return lists, nil
}

func (r *rowReader) addWaitingChange(lists *waitingLists, change *catalog.PromotionChange, rank offerterms.ListRank) error {
	if listing, isRow := change.Listing.Get(); isRow {
		lists.subjects[listing.Subject] = true
	}

	if change.Update != nil {
		p := r.promotionOf(r.view.Campaign(change.Update.Campaign))
		lists.campaigns[p.campaign.Ordinal] = true
		lists.subjects[r.listingOf(p, &p.terms).Subject] = true

		return nil
	}

	create := change.Create
	t := terms{Start: create.Start, End: create.End, InStore: create.InStore, Stores: create.Branches}

	if err := json.Unmarshal(change.Tier.Body, &t.Tier); err != nil {
		return err
	}

	lists.rows = append(lists.rows, r.extentOf(&t, rank))

	return nil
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
