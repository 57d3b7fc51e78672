package plans

import (
	"context"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// offersBytesMax bounds the offers of one preview, whose rows can all repeat the same rules and sets.
const offersBytesMax = 16 << 20

// describeOffers adds to a preview the offers that its changes start. They are never stored: a waiting
// plan is outdated as soon as one of them changes.
func (svc *Service) describeOffers(v catalog.View, changes []catalog.PromotionChange, preview *wire.PromotionPlan) error {
	size := 0

	for i := range changes {
		if size > offersBytesMax {
			preview.Notes = append(preview.Notes, fmt.Sprintf("All terms are listed for only the first %d changes. Split the plan to review the others", i))
			break
		}

		offer, err := svc.campaigns.DescribeStart(v, &changes[i])
		if err != nil {
			return err
		}

		preview.Changes[i].Offer = offer
		for _, term := range offer {
			size += len(term.After)
		}
	}

	return nil
}

// describeWaiting adds the current offers and prices to a stored plan, as long as it can be applied.
func (svc *Service) describeWaiting(ctx context.Context, heap *lease, v catalog.View, plan *catalog.Document, preview *wire.PromotionPlan) error {
	if svc.IsStale(v, plan.Project, plan.ID) {
		return nil
	}

	_, changes, err := readChanges(v, plan)
	if err != nil {
		return err
	}

	numberRows(changes, plan.Ordinal)
	svc.refreshPrices(ctx, heap, v, changes, preview)

	return svc.describeOffers(v, changes, preview)
}

// numberRows gives the rows of a stored price list their rank, which a trial would otherwise take to be the newest.
func numberRows(changes []catalog.PromotionChange, list uint32) {
	for i := range changes {
		if listing, isRow := changes[i].Listing.Get(); isRow && listing.List == 0 && !listing.IsAdopted {
			listing.List = list
			changes[i].Listing = catalog.Set(listing)
		}
	}
}

// fullPreview returns the preview of a draft that will not be stored.
func (d *draft) fullPreview() (*wire.PromotionPlan, error) {
	preview := d.preview // a copy, so that the response does not keep the draft in memory
	if !d.isValid() {
		return &preview, nil
	}

	if err := d.describeOffers(d.view, d.changes, &preview); err != nil {
		return nil, core.AsWire(d.call, err)
	}

	return &preview, nil
}
