package qualification

import (
	"cmp"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// render renders the offer that was evaluated last.
func (q *Qualification) render(o *Offer) (*wire.Qualified, error) {
	out := q.describe(o)
	if err := q.Last.renderEffect(&out); err != nil {
		return nil, err
	}

	return &out, nil
}

// describe renders an offer without its effect on the order.
func (q *Qualification) describe(o *Offer) wire.Qualified {
	out := wire.Qualified{ID: o.ID(), Object: o.Object(), CreatedAt: wire.Time(o.Created), Metadata: domain.MetadataOr(nil),
		Assignments: wire.NoAssignments()}
	if c := q.View.Campaign(o.Campaign); c != nil {
		out.CampaignID, out.CampaignName, out.Category, out.Assignments = c.ID, c.Name, c.Category, render.Assignments(q.View, c)
		if o.Object() == wire.ObjectCampaign {
			out.Name, out.Metadata = c.Name, domain.MetadataOr(c.Metadata)
		}
	}
	switch {
	case o.tier != nil:
		shown := q.svc.render.DescribeTier(q.View, o.tier)
		out.Name, out.Banner, out.Hierarchy, out.Metadata = shown.Name, shown.Banner, shown.Hierarchy, shown.Metadata
		out.Category, out.Assignments = cmp.Or(shown.Category, out.Category), render.WithOwn(shown.ValidationAssignment, out.Assignments)
	case o.Stack != nil:
		out.Name = q.svc.render.Stack(q.View, o.Stack).Name
	case o.Object() == wire.ObjectVoucher:
		var l shard.Look
		if q.svc.domain.LookupForDisplay(&o.Ref, &l); l.View.Found {
			v := q.svc.render.Voucher(q.View, &l.View)
			out.Code, out.Metadata, out.Category = v.Code, v.Metadata, cmp.Or(v.Category, out.Category)
			out.Assignments = render.WithOwn(v.ValidationAssignment, out.Assignments)
		}
	}
	return out
}
