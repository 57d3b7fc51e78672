package plans

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// PreviewPromotionsChange returns the effect of ChangePromotions.
func (svc *Service) PreviewPromotionsChange(ctx context.Context, c core.Call, req *wire.PromotionsChange) (*wire.PromotionPlan, error) {
	if err := svc.authorize(ctx, &c); err != nil {
		return nil, err
	}

	heap := svc.heap.lease(&c)
	defer heap.release()

	d, err := svc.buildDraft(ctx, heap, wire.PlanOfBulk, func(d *draft) error { return d.addMatching(ctx, req) })
	if err != nil {
		return nil, err
	}

	return &d.preview, nil
}

// ChangePromotions ends or disables promotions together. Once it returns, no node applies them (P7).
func (svc *Service) ChangePromotions(ctx context.Context, c core.Call, req *wire.PromotionsChange) (*wire.Accepted, error) {
	if err := svc.authorize(ctx, &c); err != nil {
		return nil, err
	}

	r := request{origin: wire.PlanOfBulk, digest: digestOf(req), selection: req.Selection}

	heap := svc.heap.lease(&c)
	defer heap.release()

	return svc.submit(ctx, heap, r, func(d *draft) error { return d.addMatching(ctx, req) })
}

func (d *draft) addMatching(ctx context.Context, req *wire.PromotionsChange) error {
	if req.Action != wire.PromotionsEnd && req.Action != wire.PromotionsDisable {
		return core.Field(d.call, wire.KeyInvalidPayload, "action", "must be end or disable")
	}

	matches, err := d.match(ctx, req)
	if err != nil {
		return err
	}

	slices.SortFunc(matches, func(a, b *catalog.Campaign) int { return cmp.Compare(a.Ordinal, b.Ordinal) })

	matches = slices.Compact(matches)
	if err := d.heap.hold(int64(len(matches)) * stoppedBytes); err != nil {
		return err
	}

	for _, m := range matches {
		p := d.promotionOf(m)
		e := &edit{promotion: p, after: p.terms}

		switch {
		case m.Draft || !d.view.IsLive(m):
		case req.Action == wire.PromotionsEnd:
			e.endsNow = true
		default:
			e.after.Active = false
		}

		if err := d.add(e); err != nil {
			return err
		}
	}

	return nil
}

func (d *draft) match(ctx context.Context, req *wire.PromotionsChange) ([]*catalog.Campaign, error) {
	isListed := len(req.IDs) > 0
	isFiltered := !isEmptyFilter(req.Filters) || strings.TrimSpace(req.Search) != ""

	switch {
	case isListed && !isFiltered && !req.All:
		return d.matchIDs(req.IDs)
	case !isListed && isFiltered != req.All:
		return d.matchFilters(ctx, req)
	}

	return nil, core.Fail(d.call, wire.KeyInvalidPayload, "Select promotions in exactly one way: ids, filters and search, or all")
}

func isEmptyFilter(filters wire.Raw) bool { return strings.Trim(string(filters), "{}[], \t\r\n") == "" }

func (d *draft) matchIDs(ids []string) (matches []*catalog.Campaign, err error) {
	for _, id := range ids {
		m, found := d.findCampaign(id)
		if !found || m.Deleted != 0 || !offerterms.IsPromotion(m) {
			return nil, core.MissingRef(d.call, "promotion", id, "ids")
		}

		matches = append(matches, m)

		// Stopping only the newest row with the ID would leave an older price running.
		for other := range d.view.CampaignsBySourceID(d.project.Ordinal, id) {
			if d.view.IsLive(other) {
				matches = append(matches, other)
			}
		}
	}

	return matches, nil
}

func (d *draft) matchFilters(ctx context.Context, req *wire.PromotionsChange) (matches []*catalog.Campaign, err error) {
	query := queries.CampaignQuery{
		Page:         queries.Page{Limit: lists.ExportPage, Filters: string(req.Filters)},
		CampaignType: wire.CampaignPromotion,
		ValidAfter:   wire.Time(d.view.Time()),
	}

	if req.Search != "" {
		query.AddFilter(domain.MustJSON(map[string]string{lists.SearchField: req.Search}))
	}

	for {
		page, err := d.campaigns.Campaigns(ctx, *d.call, query)
		if err != nil {
			return nil, err
		}

		for i := range page.Data {
			if m, found := d.view.CampaignByID(d.project.Ordinal, page.Data[i].ID); found {
				matches = append(matches, m)
			}
		}

		if !page.HasMore {
			return matches, nil
		}

		query.Cursor = page.NextCursor
	}
}
