package publications

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/reports"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// channelAPI is the default channel.
const channelAPI = "API"

func (svc *Service) voucherIDs(codes []journal.CodePlace) []string {
	ids := make([]string, len(codes))
	for i, place := range codes {
		ids[i] = svc.domain.VoucherID(place.Slot, place.Ordinal)
	}

	return ids
}

// renderPublication renders a publication record with the current state of its codes.
func (svc *Service) renderPublication(g *core.ShardGroup, rec *journal.Record) (*wire.Publication, error) {
	out := &wire.Publication{
		ID: svc.core.Secret.FormatID(coupon.PrefixPublication, rec.ID), Object: "publication", CreatedAt: wire.Time(rec.Stamp),
		CustomerID: svc.domain.CustomerID(rec.Customer), Customer: &wire.PublishedTo{SimpleCustomer: *svc.render.SimpleCustomer(rec.Project, rec.Customer)},
		SourceID: wire.Nullable(journal.DetailOf(rec.Details, journal.TagTracking)), Channel: string(journal.DetailOf(rec.Details, journal.TagChannel)),
		Metadata: domain.MetadataOr(journal.DetailOf(rec.Details, journal.TagMetadata)), Result: wire.ResultSuccess,
	}
	if out.TrackingID = out.Customer.SourceID; out.Channel == "" {
		out.Channel = channelAPI
	}
	v := svc.core.Catalog.View()
	codes := journal.Published(nil, rec)
	out.VouchersID = svc.voucherIDs(codes)
	var l shard.Look
	for _, place := range codes {
		if err := g.State.Lookup(&shard.Query{Project: rec.Project, ByPlace: true, Slot: place.Slot, Ordinal: place.Ordinal}, &l); err != nil {
			return nil, err
		}
		switch {
		case !l.View.Found:
		case len(codes) == 1:
			out.Voucher = svc.render.Voucher(v, &l.View)
			svc.render.Assets(v, &l.View, out.Voucher)
			out.Voucher.Categories = domain.CategoriesOf(v, rec.Project, out.Voucher.Category)
			if svc.render.CountPublications(&l.View, out.Voucher); out.Voucher.Publish != nil {
				out.Voucher.Publish.Count = max(out.Voucher.Publish.Count, 1) // the views may not have this one yet
			}
		default:
			out.Vouchers = append(out.Vouchers, string(l.View.Code))
		}
	}
	return out, nil
}

// publicationNames maps Voucherify's filter aliases to field paths.
var publicationNames = map[string]string{
	"voucher_code": "voucher.code", "voucher_type": "voucher.type", "is_referral_code": "voucher.is_referral_code",
	"campaign_name": "voucher.campaign", "campaign_id": "voucher.campaign_id", "parent_object_id": "voucher.campaign_id",
	"customer_source_id": "customer.source_id", "customer_name": "customer.name"}

func PublicationShape() *lists.Shape {
	return lists.ShapeOf[wire.Publication]("publication", wire.ListPublications).WithAliases(publicationNames)
}

// Publications lists code assignments. Declined ones are not recorded.
func (svc *Service) Publications(ctx context.Context, c core.Call, q queries.PublicationQuery) (*wire.List[wire.Publication], error) {
	v, p, err := svc.lists.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}
	w, err := svc.lists.ReadFilters(&c, p, PublicationShape(), q.Filters)
	if err != nil {
		return nil, err
	}
	lq := views.ListQuery{Kind: views.Publications, Project: p.Ordinal, Name: q.SourceID}
	lq.From, lq.Until = w.Between(int64(q.After), int64(q.Before))
	named := queries.RedemptionQuery{Campaign: q.Campaign, Customer: q.Customer, Voucher: q.Voucher}
	canMatch, err := svc.reports.FilterRedemptions(v, p, &named, &lq)
	if err != nil {
		return nil, core.AsWire(&c, err)
	}
	if q.Result == wire.ResultFailure || !canMatch {
		return lists.EmptyList[wire.Publication](wire.ListPublications), nil
	}
	return lists.ListRecords(svc.lists, &c, &lq, q.Page, PublicationShape(), w, func(g *core.ShardGroup, rec *journal.Record) (*wire.Publication, error) {
		out, err := svc.renderPublication(g, rec)
		return out, domain.WireError(&c, err)
	})
}

// Activities lists a customer's actions and their effects.
func (svc *Service) Activities(ctx context.Context, c core.Call, ref string, q queries.ActivityQuery) (*wire.List[wire.Event], error) {
	customer, err := svc.customers.CurrentCustomer(ctx, &c, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	s := lists.ShapeOf[wire.Event]("activity", wire.ListData).WithAliases(map[string]string{"campaign_id": "data.campaign_id"})
	p, activity := domain.ProjectOf(&c, svc.core.Catalog.View()), &reports.Activity{CampaignType: q.CampaignType, Category: q.Category}
	page := activity.Narrow(p, q.Page.Match("type", q.Type).Match("campaign_id", q.Campaign))
	w, err := svc.lists.ReadFilters(&c, p, s, page.Filters)
	if err != nil {
		return nil, err
	}
	lq := views.ListQuery{Kind: views.Timeline, Project: c.Caller.Project, Customer: customer.ID}
	lq.From, lq.Until = w.Between(int64(q.After), int64(q.Before))
	out, err := lists.ListRecords(svc.lists, &c, &lq, page, s, w, svc.reports.ActivityRenderer(&c, activity))
	if err != nil {
		return nil, err
	}
	out.MoreStartingAfter = out.NextCursor
	return out, nil
}

func walletShape() *lists.Shape {
	return lists.ShapeOf[wire.HeldRedeemable]("redeemable", wire.ListData).WithAliases(map[string]string{"voucher_code": "redeemable.voucher.code", "status": "redeemable.status"})
}

// Redeemables lists the codes that a customer has, the newest first.
func (svc *Service) Redeemables(ctx context.Context, c core.Call, ref string, q queries.WalletQuery) (*wire.List[wire.HeldRedeemable], error) {
	customer, err := svc.customers.CurrentCustomer(ctx, &c, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	v := svc.core.Catalog.View()
	p := domain.ProjectOf(&c, v)
	w, err := svc.lists.ReadFilters(&c, p, walletShape(), q.Filters)
	if err != nil {
		return nil, err
	}
	cq := views.CodeQuery{Project: p.Ordinal, Holder: customer.ID}
	cq.From, cq.Until = w.Between(int64(q.After), int64(q.Before))
	if !svc.vouchers.NarrowCodes(v, p, &cq, q.Campaign, "") || !svc.vouchers.NarrowCodes(v, p, &cq, w.Only("campaign_id"), "") {
		return lists.EmptyList[wire.HeldRedeemable](wire.ListData), nil
	}
	l := &lists.Listing[wire.HeldRedeemable]{Shape: walletShape(), Cursor: lists.CursorCodes, Filter: w}
	l.Encode = func(dst []byte, o *wire.HeldRedeemable) ([]byte, error) { return wire.AppendObject(dst, o) }
	l.Read = func(after views.Position, limit int, descending bool) (found []lists.Entry[wire.HeldRedeemable], info views.PageInfo, err error) {
		cq.After, cq.Limit, cq.Descending = after, limit, descending
		page, err := svc.domain.Views.Codes(cq)
		if err != nil {
			return nil, info, domain.ViewError(&c, err)
		}
		var lookup shard.Look
		for i, ref := range page.Codes {
			if err := svc.domain.LookupRef(p, ref, &lookup); err != nil {
				return nil, info, core.AsWire(&c, err)
			}
			found = append(found, lists.Entry[wire.HeldRedeemable]{At: page.At[i], Object: svc.heldRedeemable(v, &lookup, ref.Created)})
		}
		return found, page.PageInfo, nil
	}
	out, err := lists.SelectPage(svc.lists, &c, q.Page, l)
	if err != nil {
		return nil, err
	}
	out.MoreStartingAfter = out.NextCursor
	return out, nil
}

func (svc *Service) heldRedeemable(v catalog.View, l *shard.Look, since int64) wire.HeldRedeemable {
	code := svc.render.Voucher(v, &l.View)
	out := wire.HeldRedeemable{
		ID:        svc.core.Secret.FormatID(coupon.PrefixHolder, svc.core.ShardOf(l.View.Slot).State.CodeID(l.View.Slot, l.View.Ordinal)),
		CreatedAt: wire.Time(since), RedeemableID: code.ID, RedeemableObject: "voucher", CustomerID: code.HolderID,
		HolderRole: wire.HolderOwner, CampaignID: code.CampaignID, VoucherType: code.Type, Object: "redeemable_holder",
		Redeemable: wire.RedeemableDetails{Type: "voucher", Voucher: code, Status: statusOf(code, l)},
	}
	if l.View.Referral {
		out.HolderRole = wire.HolderReferrer
	}
	if campaign := v.Campaign(l.View.Campaign); campaign != nil {
		out.CampaignType = campaign.CampaignType
		if !campaign.Active {
			out.Redeemable.Status = wire.HeldDisabled
		}
	}
	return out
}

func statusOf(code *wire.Voucher, l *shard.Look) string {
	v := &l.View
	switch {
	case v.Disabled:
		return wire.HeldDisabled
	case code.StartDate != 0 && l.Now < int64(code.StartDate):
		return wire.HeldNotActiveYet
	case code.ExpirationDate != 0 && l.Now >= int64(code.ExpirationDate):
		return wire.HeldExpired
	case v.Limit != tables.Unlimited && v.Used >= v.Limit:
		return wire.HeldUsed
	case v.IsGift && v.Balance == 0:
		return wire.HeldNoBalance
	}
	return wire.HeldActive
}
