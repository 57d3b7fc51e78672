package render

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
	"github.com/scrip-engine/scrip/wire"
)

// EventPublished adds a publication's codes to its event.
func (svc *Service) EventPublished(rec *shard.Record, d *wire.EventData) {
	d.PublicationID = svc.core.Secret.FormatID(coupon.PrefixPublication, rec.ID)
	for _, place := range shard.Published(nil, rec) {
		single := *rec
		single.ID.Slot, single.Ordinal = place.Slot, place.Ordinal
		id, code := svc.VoucherOf(svc.core.ShardOf(place.Slot), &single)
		if rec.Uses == 1 {
			d.VoucherID, d.Code = id, code
			return
		}
		d.Codes = append(d.Codes, code)
	}
	d.Count = wire.Some(rec.Uses)
}

// CountPublications sets a code's publication count. If the views are unavailable, it omits the
// summary instead of reporting zero.
func (svc *Service) CountPublications(code *shard.CodeView, out *wire.Voucher) {
	page, err := svc.domain.Views.List(views.ListQuery{Kind: views.Publications, Project: code.Project,
		Code: &views.Place{Slot: code.Slot, Ordinal: code.Ordinal}, Limit: 1})
	if err != nil {
		out.Publish = nil
		return
	}
	out.Publish.Count = page.Total
}

// VoucherOf returns the ID and text of rec's code. A purged code has only an ID.
func (svc *Service) VoucherOf(g *core.ShardGroup, rec *shard.Record) (id, code string) {
	var l shard.Look
	g.State.Look(&shard.Query{Project: rec.Project, ByPlace: true, Slot: rec.ID.Slot, Ordinal: rec.Ordinal}, &l)
	if l.View.Found {
		code = string(l.View.Code)
	}
	return svc.domain.VoucherID(rec.ID.Slot, rec.Ordinal), code
}
