package reports

import (
	"context"
	"net/url"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Lists come from the views and report their as-of time. The list of a single code waits for all
// acknowledged writes and is linearizable.

// Redemptions lists matching redemptions, and rollbacks if the query requests them.
func (svc *Service) Redemptions(ctx context.Context, c core.Call, q queries.RedemptionQuery) (*wire.List[wire.RedemptionEntry], error) {
	v, p, err := svc.lists.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}
	lq := views.ListQuery{Kind: views.Redemptions, Project: p.Ordinal, Order: q.Order,
		From: int64(q.After), Until: int64(q.Before)}
	if q.WithRollbacks {
		if q.Status != "" {
			return nil, core.Field(&c, wire.KeyInvalidQueryParams, "status", "cannot be combined with with_rollbacks")
		}
		// consistent with orders and cost reports, which wait too
		if err := svc.customers.AwaitViews(ctx); err != nil {
			return nil, domain.ViewError(&c, err)
		}
		lq.Kind = views.RedemptionsAndRollbacks
	}
	w, err := svc.lists.ReadFilters(&c, p, lists.RedemptionShape(wire.ListRedemptions), q.Filters)
	if err != nil {
		return nil, err
	}
	lq.From, lq.Until = w.Between(lq.From, lq.Until)
	if q.Customer == "" {
		q.Customer = w.Only("customer_id")
	}
	if q.Voucher == "" {
		q.Voucher = w.Only("voucher_code")
	}
	if q.Campaign == "" {
		q.Campaign = w.Only("campaign", "campaign_name", "campaign_id")
	}
	canMatch, err := svc.FilterRedemptions(v, p, &q, &lq)
	if err != nil {
		return nil, core.AsWire(&c, err)
	}
	if q.Result == wire.ResultFailure || !canMatch {
		return lists.EmptyList[wire.RedemptionEntry](wire.ListRedemptions), nil
	}
	return lists.ListRecords(svc.lists, &c, &lq, q.Page, lists.RedemptionShape(wire.ListRedemptions), w, svc.entryRenderer(&c))
}

// FilterRedemptions resolves the references in q. It returns false if nothing can match.
func (svc *Service) FilterRedemptions(v catalog.View, p *catalog.Project, q *queries.RedemptionQuery, lq *views.ListQuery) (bool, error) {
	switch q.Status {
	case "":
	case wire.StatusSucceeded:
		lq.Status = views.Succeeded
	case wire.StatusRolledBack:
		lq.Status = views.RolledBack
	default:
		return false, nil
	}
	if q.Campaign != "" {
		campaign, ok := v.CampaignByRef(p.Ordinal, q.Campaign)
		if !ok {
			campaign, ok = v.CampaignByID(p.Ordinal, q.Campaign) // a deleted campaign keeps its redemptions
		}
		if !ok {
			return false, nil
		}
		lq.Campaign = campaign.Ordinal
	}
	if q.Customer != "" {
		var cv tables.CustomerView
		if !svc.domain.FindCustomer(p, q.Customer, &cv) {
			return false, nil
		}
		lq.Customer = cv.ID
	}
	if q.Voucher != "" {
		r := svc.domain.Resolve(p, q.Voucher, nil)
		var l shard.Look
		if err := r.Lookup(&l); err != nil || !l.View.Found || l.View.Project != p.Ordinal {
			return false, err
		}
		lq.Code = &views.Place{Slot: l.View.Slot, Ordinal: l.View.Ordinal}
	}
	return true, nil
}

// VoucherRedemptions lists the redemptions and rollbacks of one code.
func (svc *Service) VoucherRedemptions(ctx context.Context, c core.Call, code string, p queries.Page) (*wire.List[wire.RedemptionEntry], error) {
	out, l, err := lists.ListOfCode(ctx, svc.lists, &c, code, views.RedemptionsAndRollbacks, p, lists.RedemptionShape(wire.ListRedemptionEntries), svc.entryRenderer(&c))
	if err != nil {
		return nil, err
	}
	out.Uses = &wire.VoucherUses{RedeemedQuantity: l.View.Used, Quantity: wire.Cleared[int64](), URL: "/v1/vouchers/" + url.PathEscape(code) + "/redemption"}
	if l.View.Limit != tables.Unlimited {
		out.Uses.Quantity = wire.Some(l.View.Limit)
	}
	if l.View.IsGift {
		out.Uses.RedeemedAmount = wire.Some(l.View.Issued - l.View.Balance)
	}
	return out, nil
}

func (svc *Service) entryRenderer(c *core.Call) func(*core.ShardGroup, *journal.Record) (*wire.RedemptionEntry, error) {
	return func(g *core.ShardGroup, rec *journal.Record) (*wire.RedemptionEntry, error) {
		return svc.orders.RenderEntry(c, g, rec)
	}
}
