package redemption

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/views"
	"github.com/scrip-engine/scrip/wire"
)

func (q *Qualification) render(o *Offer) (*wire.Qualified, error) {
	out := q.describe(o)
	order, err := q.Evaluation.steps().RenderFinal()
	if err != nil {
		return nil, err
	}
	if out.Order = order; len(q.Evaluation.Parts) == 1 {
		out.Result = q.Evaluation.renderResult(&q.Evaluation.Parts[0])
	}
	return &out, nil
}

// describe renders an offer without its effect on the order.
func (q *Qualification) describe(o *Offer) wire.Qualified {
	out := wire.Qualified{ID: o.requested[0].ID, Object: o.requested[0].Object, CreatedAt: wire.Time(o.created), Metadata: domain.MetadataOr(nil),
		Assignments: wire.NoAssignments()}
	if c := q.View.Campaign(o.Campaign); c != nil {
		out.CampaignID, out.CampaignName, out.Category, out.Assignments = c.ID, c.Name, c.Category, render.Assignments(q.View, c)
		if o.Object() == wire.ObjectCampaign {
			out.Name, out.Metadata = c.Name, domain.MetadataOr(c.Metadata)
		}
	}
	switch {
	case o.tier != nil:
		shown := q.Service.render.DescribeTier(q.View, o.tier)
		out.Name, out.Banner, out.Hierarchy, out.Metadata = shown.Name, shown.Banner, shown.Hierarchy, shown.Metadata
		out.Category, out.Assignments = cmp.Or(shown.Category, out.Category), render.WithOwn(shown.ValidationAssignment, out.Assignments)
	case o.Stack != nil:
		out.Name = q.Service.render.Stack(q.View, o.Stack).Name
	case o.Object() == wire.ObjectVoucher:
		var l shard.Look
		if o.Ref.Lookup(&l); l.View.Found {
			v := q.Service.render.Voucher(q.View, &l.View)
			out.Code, out.Metadata, out.Category = v.Code, v.Metadata, cmp.Or(v.Category, out.Category)
			out.Assignments = render.WithOwn(v.ValidationAssignment, out.Assignments)
		}
	}
	return out
}

// Candidates returns the offers that match the scenario and filters.
func (q *Qualification) Candidates(o *wire.QualificationOptions) ([]Offer, error) {
	var filter *promo.Filter
	if len(o.Filters) > 0 && string(o.Filters) != "{}" {
		var err error
		if filter, err = promo.ReadFilter("options.filters", o.Filters); err != nil {
			return nil, core.AsWire(q.Call, err)
		}
		for _, name := range filter.Fields() {
			if !slices.Contains(offerFields[:], name) {
				return nil, core.Field(q.Call, wire.KeyNotSupported, "options.filters."+name, "is not a supported filter; valid filters: "+strings.Join(offerFields[:], ", "))
			}
		}
	}
	var wallet []Offer
	if q.Wallet {
		var err error
		if wallet, err = q.ownedCodes(); err != nil {
			return nil, err
		}
	}
	open, err := q.standalone()
	if err != nil {
		return nil, err
	}
	out := slices.Concat(wallet, open)
	for _, offer := range q.Service.offers.of(q.Service, q.View, q.Project) {
		object := offer.Object()
		if object == wire.ObjectCampaign && q.canIssue(offer.Campaign) || object == wire.ObjectPromotionTier && q.tiers || object == wire.ObjectPromotionStack && q.stacks {
			out = append(out, offer)
		}
	}
	if filter != nil {
		out = slices.DeleteFunc(out, func(offer Offer) bool {
			return !filter.Meets(q.Now, time.UTC, func(name string) []byte { return q.field(&offer, name) })
		})
	}
	return out, nil
}

// canIssue reports whether a campaign generates codes on demand or has a free one on the customer's
// shard.
func (q *Qualification) canIssue(campaign uint32) bool {
	c := q.View.Campaign(campaign)
	if !q.Campaigns || c == nil || !MayJoin(q.Call, q.Project, c) {
		return false
	}
	if shopper := core.AsShopper(q.Call); c.Voucher.Type != wire.VoucherDiscount && (shopper == nil || !shopper.InPortal) {
		return false // cards are claimed only in the customer portal
	}
	home := q.Customer.Shard(q.Service.customers)
	return c.Type == wire.CampaignAutoUpdate || q.Service.domain.CountCodes(c) > 0 && slices.ContainsFunc(q.Service.core.Shards, func(g *core.ShardGroup) bool {
		return (home == nil || g == home) && q.Service.CodePools.hasFree(g, campaign, domain.IsShared(c), q.Service.domain.ReservedSpans(q.View, c))
	})
}

// offerFields are the filterable fields.
var offerFields = [...]string{"campaign_id", "campaign_type", "category", "category_id", "code", "holder_role", "resource_id", "resource_type", "voucher_type"}

// field returns a filter field as JSON, or nil.
func (q *Qualification) field(o *Offer, name string) []byte {
	var value string
	c := q.View.Campaign(o.Campaign)
	switch {
	case name == "resource_type":
		value = o.Object()
	case name == "resource_id", name == "code" && o.Object() == wire.ObjectVoucher:
		value = o.requested[0].ID
	case name == "category":
		value = q.describe(o).Category
	case name == "category_id":
		value = domain.CategoryID(q.View, q.Project.Ordinal, q.describe(o).Category)
	case name == "holder_role" && o.Object() == wire.ObjectVoucher:
		value = q.roleOf(o)
	case name == "voucher_type" && o.Object() == wire.ObjectVoucher:
		var l shard.Look
		if o.Ref.Lookup(&l); l.View.Found {
			value = q.Service.render.Voucher(q.View, &l.View).Type
		}
	case c == nil:
	case name == "campaign_id":
		value = c.ID
	case name == "campaign_type":
		value = c.CampaignType
	case name == "voucher_type" && !domain.IsPromotion(c):
		value = c.Voucher.Type
	}
	if value == "" {
		return nil
	}
	text, err := json.Marshal(value)
	if err != nil {
		panic("encode string: " + err.Error())
	}
	return text
}

// roleOf returns the customer's holder_role for a code.
func (q *Qualification) roleOf(o *Offer) string {
	var l shard.Look
	switch o.Ref.Lookup(&l); {
	case l.View.Holder == coupon.ID{}:
		return ""
	case l.View.Referral:
		return wire.HolderReferrer
	}
	return wire.HolderOwner
}

// ownedCodes returns the customer's codes.
func (q *Qualification) ownedCodes() ([]Offer, error) {
	if q.Customer.ID == (coupon.ID{}) || IsAnonymous(q.Call) {
		return nil, nil
	}
	if shopper := core.AsShopper(q.Call); shopper == nil || !shopper.InPortal {
		return q.newest(views.CodeQuery{Holder: q.Customer.ID, Limit: walletMax}, func(*shard.CodeView) bool { return true })
	}
	taken := 0
	return q.newest(views.CodeQuery{Holder: q.Customer.ID, Limit: portalScanMax}, func(v *shard.CodeView) bool {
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
func (q *Qualification) isSpent(v *shard.CodeView) bool {
	if v.IsGift {
		return v.Balance == 0 && !v.InPoints()
	}
	c := q.View.Campaign(v.Campaign)
	return v.Limit != shard.Unlimited && v.Used >= v.Limit || q.Now >= v.Until || c != nil && c.End != 0 && q.Now >= c.End
}

// standalone returns unowned discount codes without a campaign, if the project offers them. Knowing
// such a code is enough to use it, so the caller must be allowed to list codes.
func (q *Qualification) standalone() ([]Offer, error) {
	if !q.tiers || !domain.DefaultsOf(q.Project).OffersStandalone || core.AsShopper(q.Call) != nil || !q.Call.Caller.May(staff.Codes, staff.Read) {
		return nil, nil
	}
	return q.newest(views.CodeQuery{Standalone: true, Limit: walletMax}, func(v *shard.CodeView) bool { return !v.IsGift && v.Holder == coupon.ID{} })
}

// newest returns the newest codes of a list that match wanted.
func (q *Qualification) newest(list views.CodeQuery, wanted func(*shard.CodeView) bool) (out []Offer, err error) {
	list.Project, list.Descending = q.Project.Ordinal, true
	page, err := q.Service.domain.Views.Codes(list)
	if err != nil {
		return nil, domain.ViewError(q.Call, err)
	}
	if q.Truncated = q.Truncated || page.More; page.Behind {
		q.walletAsOf = wire.Time(page.AsOf)
	}
	var l shard.Look
	for _, ref := range page.Codes {
		if q.Service.domain.LookupRef(q.Project, ref, &l); !l.View.Found || l.View.Deleted || !wanted(&l.View) {
			continue
		}
		code := string(l.View.Code)
		out = append(out, Offer{requested: [1]wire.Redeemable{{Object: wire.ObjectVoucher, ID: code}}, Ref: q.Service.domain.ResolveText(q.Project, code, nil),
			Campaign: l.View.Campaign, created: l.View.Created})
	}
	return out, nil
}
