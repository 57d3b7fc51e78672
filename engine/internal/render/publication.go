package render

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// PublicationSource returns the shard key of a publication's source ID within a campaign.
func (svc *Service) PublicationSource(g *core.ShardGroup, p *catalog.Project, campaign, name string) (coupon.Hash, error) {
	h := svc.core.Secret.Hash(p.ID, coupon.DomainName, []byte("publication\x00"+campaign+"\x00"+name))

	for _, slot := range svc.core.FormerSlots(h.Lo) {
		former := domain.InSlot(h, slot)
		if _, exists, err := g.State.PublicationNamed(former); exists || err != nil {
			return former, err
		}
	}

	return domain.InSlot(h, svc.core.SlotIn(g, h.Lo)), nil
}

// PublicationNamed returns the publication with a source ID within a campaign, unless its code is deleted.
func (svc *Service) PublicationNamed(g *core.ShardGroup, p *catalog.Project, campaign, name string) (id coupon.ID, exists bool, err error) {
	source, err := svc.PublicationSource(g, p, campaign, name)
	if err != nil {
		return coupon.ID{}, false, err
	}

	return g.State.PublicationNamed(source)
}

// EventPublished adds a publication's codes to its event.
func (svc *Service) EventPublished(rec *journal.Record, d *wire.EventData) error {
	d.PublicationID = svc.core.Secret.FormatID(coupon.PrefixPublication, rec.ID)
	for _, place := range journal.Published(nil, rec) {
		single := *rec
		single.ID.Slot, single.Ordinal = place.Slot, place.Ordinal
		id, code, err := svc.VoucherOf(svc.core.ShardOf(place.Slot), &single)
		if err != nil {
			return err
		}
		if rec.Uses == 1 {
			d.VoucherID, d.Code = id, code
			return nil
		}
		d.Codes = append(d.Codes, code)
	}
	d.Count = wire.Some(rec.Uses)
	return nil
}

// CountPublications sets a code's publication count. If the views are unavailable, it omits the
// summary instead of reporting zero.
func (svc *Service) CountPublications(code *tables.CodeView, out *wire.Voucher) {
	page, err := svc.domain.Views.List(views.ListQuery{Kind: views.Publications, Project: code.Project,
		Code: &views.Place{Slot: code.Slot, Ordinal: code.Ordinal}, Limit: 1})
	if err != nil {
		out.Publish = nil
		return
	}
	out.Publish.Count = page.Total
}

// VoucherOf returns the ID and text of rec's code. A purged code has only an ID, as does one that
// returns an error.
func (svc *Service) VoucherOf(g *core.ShardGroup, rec *journal.Record) (id, code string, err error) {
	var l shard.Look
	err = g.State.Lookup(&shard.Query{Project: rec.Project, ByPlace: true, Slot: rec.ID.Slot, Ordinal: rec.Ordinal}, &l)

	return svc.domain.VoucherID(rec.ID.Slot, rec.Ordinal), string(l.View.Code), err
}
