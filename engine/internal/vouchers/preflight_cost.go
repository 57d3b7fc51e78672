package vouchers

import (
	"math/bits"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// bound is an upper bound, unlimited if not set.
type bound struct {
	value int64
	set   bool
}

func (b *bound) lower(maximum int64) {
	if !b.set || maximum < b.value {
		b.value, b.set = maximum, true
	}
}

func (b bound) opt() wire.Opt[int64] {
	if !b.set {
		return wire.Opt[int64]{}
	}
	return wire.Some(b.value)
}

// CostOf returns a campaign's maximum cost with a number of codes. Existing codes count with their
// own terms.
func (svc *Service) CostOf(v catalog.View, p *catalog.Project, campaign *catalog.Campaign, codes int64) wire.PreflightCost {
	w, err := svc.valueOf(v, p, campaign, codes, nil)
	if err != nil { // the codes that were not read can be worth anything
		svc.domain.LogOmitted(err)
		w.add(bound{}, bound{})
	}
	if campaign.Voucher.Type != wire.VoucherGift && (offerterms.IsPromotion(campaign) || campaign.Type == wire.CampaignAutoUpdate) {
		w.add(bound{}, svc.maxPerUse(v, p, campaign))
	}
	return svc.withinUnitLimit(v, campaign, svc.withinLimits(p, campaign, w))
}

// withinLimits caps w by the campaign's limits.
func (svc *Service) withinLimits(p *catalog.Project, campaign *catalog.Campaign, w *codeValue) wire.PreflightCost {
	out := wire.PreflightCost{Currency: p.Currency}
	for _, g := range svc.core.Shards {
		info, _ := g.State.Campaign(campaign.Ordinal)
		out.Spent += info.Applied - info.AppliedBack
	}
	isCard := campaign.Voucher.Type == wire.VoucherGift
	each, uses, all, budget := w.each, w.uses, w.all, bound{}
	if isCard {
		out.Currency = campaign.Voucher.Currency
	}
	zone := svc.domain.ZoneOf(p, campaign)
	for i := range campaign.Limits {
		l := &campaign.Limits[i]
		periods, ok := svc.periodsOf(l.Period, campaign, zone)
		if l.Scope != wire.ScopePerCampaign || !ok || isCard {
			continue
		}
		switch l.Measure {
		case wire.MeasureRedemptions, wire.MeasureUnits: // a use that costs anything takes a unit
			uses.lower(saturatingMul(l.Most, periods))
		case wire.MeasureDiscountAmount:
			budget.lower(saturatingMul(l.Most, periods))
		}
	}
	if each.set && uses.set {
		all.lower(saturatingMul(each.value, uses.value))
	}
	maximum := budget
	if out.Bound = wire.BoundBudget; all.set && (!budget.set || all.value < budget.value) {
		maximum, out.Bound = all, wire.BoundUses
	}
	if !maximum.set {
		out.Bound = ""
	}
	out.Most, out.Uses, out.Each = maximum.opt(), uses.opt(), each.opt()
	return out
}

// maxPerUse returns the maximum discount per use, or a card's initial balance.
func (svc *Service) maxPerUse(v catalog.View, p *catalog.Project, campaign *catalog.Campaign) (each bound) {
	home, err := money.ParseCurrency(p.Currency)
	if err != nil {
		return each
	}
	if offerterms.IsPromotion(campaign) {
		for _, d := range svc.domain.TiersOf(v, campaign.Ordinal) {
			t, ok := svc.domain.Tiers.Of(d)
			if !ok || t.Off {
				continue
			}
			maximum, bounded := t.CompiledDiscount.Most(home)
			if !bounded {
				return bound{}
			}
			each = bound{max(each.value, maximum), true}
		}
		return each
	}
	if campaign.Voucher.Type == wire.VoucherGift {
		return bound{campaign.Voucher.GiftAmount, true}
	}
	return maxDiscount(campaign.Voucher.Discount, p)
}

// maxDiscount returns the maximum of an encoded discount on one order.
func maxDiscount(benefit []byte, p *catalog.Project) (each bound) {
	home, unknown := money.ParseCurrency(p.Currency)
	if d, _, err := discount.DecodeDiscount(benefit); err == nil && unknown == nil && len(benefit) > 0 {
		each.value, each.set = d.Most(home)
	}
	return each
}

// periodsMax is ten years of days.
const periodsMax = 3660

// periodsOf counts the limit periods in a campaign's run. It returns false if they are unbounded.
func (svc *Service) periodsOf(period string, campaign *catalog.Campaign, zone *time.Location) (n int64, ok bool) {
	if period == "" {
		return 1, true
	}
	if campaign.End == 0 {
		return 0, false
	}
	for at := max(campaign.Start, campaign.Created); at < campaign.End; n++ {
		within, known := discount.Period(period).At(at, zone)
		if !known || n >= periodsMax {
			return 0, false
		}
		at = within.Until
	}
	return max(n, 1), true
}

// saturatingMul returns a*b, capped at money.IntMax.
func saturatingMul(a, b int64) int64 {
	if hi, lo := bits.Mul64(uint64(max(a, 0)), uint64(max(b, 0))); hi == 0 && lo < money.IntMax {
		return int64(lo)
	}
	return money.IntMax
}
