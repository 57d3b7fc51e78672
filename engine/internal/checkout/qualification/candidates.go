package qualification

import (
	"slices"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerindex"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Candidates returns the offers that match the scenario and filters, and may apply to the order.
func (q *Qualification) Candidates(o *wire.QualificationOptions) (out []Offer, err error) {
	if q.filter, err = readFilter(q.Call, o); err != nil {
		return nil, err
	}

	if q.Wallet {
		if out, err = q.ownedCodes(); err != nil {
			return nil, err
		}
	}

	open, err := q.standalone()
	if err != nil {
		return nil, err
	}

	query := offerindex.Query{Kinds: q.kinds(), NearMisses: true}
	if cursor, err := time.Parse(time.RFC3339Nano, o.StartingAfter); err == nil { // see after
		query.CreatedAt = cursor.UnixMilli()
	}

	out = slices.Concat(out, open, q.Offers(query))

	return slices.DeleteFunc(out, func(offer Offer) bool { return !q.considers(&offer) }), nil
}

// kinds returns the catalog's offers that the scenario includes.
func (s Scenario) kinds() (kinds []offerindex.Kind) {
	if s.tiers {
		kinds = append(kinds, offerindex.AutomaticTier, offerindex.ManualTier)
	}

	if s.stacks {
		kinds = append(kinds, offerindex.Stack)
	}

	if s.Campaigns {
		kinds = append(kinds, offerindex.Campaign)
	}

	return kinds
}

// considers reports whether an offer is available and meets the filters.
func (q *Qualification) considers(o *Offer) bool {
	if o.Object() == wire.ObjectCampaign && !q.canIssue(o.Campaign) {
		return false
	}

	return q.meetsFilter(o)
}

// canIssue reports whether a campaign generates codes on demand or has a free one on the customer's
// shard.
func (q *Qualification) canIssue(campaign uint32) bool {
	c := q.View.Campaign(campaign)
	if c == nil || !redemption.MayJoin(q.Call, q.Project, c) {
		return false
	}
	if shopper := core.AsShopper(q.Call); c.Voucher.Type != wire.VoucherDiscount && (shopper == nil || !shopper.InPortal) {
		return false // cards are claimed only in the customer portal
	}
	home := q.Customer.Shard(q.svc.customers)
	return c.Type == wire.CampaignAutoUpdate || q.svc.domain.CountCodes(c) > 0 && slices.ContainsFunc(q.svc.core.Shards, func(g *core.ShardGroup) bool {
		return (home == nil || g == home) && q.svc.domain.CodePools.HasFree(g, campaign, domain.IsShared(c), q.svc.domain.ReservedSpans(q.View, c))
	})
}

// ownedCodes returns the customer's codes.
func (q *Qualification) ownedCodes() ([]Offer, error) {
	if q.Customer.ID == (coupon.ID{}) || redemption.IsAnonymous(q.Call) {
		return nil, nil
	}
	if shopper := core.AsShopper(q.Call); shopper == nil || !shopper.InPortal {
		return q.newest(views.CodeQuery{Holder: q.Customer.ID, Limit: walletMax}, func(*tables.CodeView) bool { return true })
	}
	taken := 0
	return q.newest(views.CodeQuery{Holder: q.Customer.ID, Limit: portalScanMax}, func(v *tables.CodeView) bool {
		if taken >= walletMax+olderMax || taken >= walletMax && q.isSpent(v) {
			q.Truncated = true
			return false
		}
		taken++
		return true
	})
}

// isSpent reports whether a code has no remaining value. Expired cards with money or points still
// count.
func (q *Qualification) isSpent(v *tables.CodeView) bool {
	if v.IsGift {
		return v.Balance == 0 && !v.InPoints()
	}
	c := q.View.Campaign(v.Campaign)
	usedUp := v.Limit != tables.Unlimited && v.Used >= v.Limit
	campaignEnded := c != nil && c.End != 0 && q.Now >= c.End

	return usedUp || q.Now >= v.Until || campaignEnded
}

// standalone returns unowned discount codes without a campaign, if the project offers them. Knowing
// such a code is enough to use it, so the caller must be allowed to list codes.
func (q *Qualification) standalone() ([]Offer, error) {
	if !q.tiers || !domain.DefaultsOf(q.Project).OffersStandalone || core.AsShopper(q.Call) != nil || !q.Call.Caller.May(staff.Codes, staff.Read) {
		return nil, nil
	}
	return q.newest(views.CodeQuery{Standalone: true, Limit: walletMax}, func(v *tables.CodeView) bool { return !v.IsGift && v.Holder == coupon.ID{} })
}

// newest returns the newest codes of a list that match wanted.
func (q *Qualification) newest(list views.CodeQuery, wanted func(*tables.CodeView) bool) (out []Offer, err error) {
	list.Project, list.Descending = q.Project.Ordinal, true
	page, err := q.svc.domain.Views.Codes(list)
	if err != nil {
		return nil, domain.ViewError(q.Call, err)
	}
	if q.Truncated = q.Truncated || page.More; page.Behind {
		q.walletAsOf = wire.Time(page.AsOf)
	}
	var l shard.Look
	for _, ref := range page.Codes {
		if err := q.svc.domain.LookupRef(q.Project, ref, &l); err != nil {
			return nil, core.AsWire(q.Call, err)
		}
		if !l.View.Found || l.View.Deleted || !wanted(&l.View) {
			continue
		}
		out = append(out, q.offerOfCode(&l.View))
	}
	return out, nil
}
