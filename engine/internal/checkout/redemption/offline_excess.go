package redemption

import (
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
)

// An over-limit discount has no redemption, but the goods are gone. The record of its report therefore states
// it as a shard.Excess, which is a cost and uses what is left of each limit (docs/adr/0081).

// excess returns the statements for the over-limit amounts of a report or an order change.
func (b *commandBuilder) excess(overLimit ledger.OverLimits) (all []shard.Excess) {

	var earlier []shard.Excess
	if b.replaces != nil {
		earlier = b.earlierExcess()
	}

	items := b.cart.Completed.Items

	// A change restates all discounts. One that grows is released, and then counted anew.
	for _, was := range earlier {
		now := overLimit.Of(was.Code)
		if now.Total() > was.Amount {
			now = ledger.OverLimit{}
		}

		all = append(all, was.Lowered(now.Total(), now.Units(items)))
	}

	for i := range b.named() {
		p := &b.result.Verdicts[i]
		granted := overLimit.Of(p.OverLimitKey)

		isStated := slices.ContainsFunc(all, func(e shard.Excess) bool { return e.Code == granted.Code && e.Amount > 0 })
		if isReportedDiscount(p) && granted.Total() > 0 && !isStated {
			all = append(all, b.newExcess(p, granted, all))
		}
	}

	return all
}

func isReportedDiscount(p *pricing.Verdict) bool {
	return p.IsReported() && !p.Look.View.IsGift && !p.Requested.Gift.Credits.Set
}

// newExcess returns the statement of a reported discount, which follows some others.
func (b *commandBuilder) newExcess(p *pricing.Verdict, granted ledger.OverLimit, preceding []shard.Excess) shard.Excess {
	account := fmt.Sprintf("\x00excess %q %d", b.orderOfExcess(), granted.Code)

	excess := shard.Excess{
		Account:   b.Service.core.KeyHash(b.Project.Ordinal, core.OpBeyondLimit, account),
		Code:      granted.Code,
		Campaign:  p.Look.View.Campaign,
		Amount:    granted.Total(),
		IsForeign: b.cart.IsForeign(),
	}

	use := shard.Part{Applied: excess.Amount, Units: p.Use.Units, Order: b.cart.LimitedAmount(), Foreign: excess.IsForeign}
	if !p.Units.Counted {
		use.Units = granted.Units(b.cart.Completed.Items)
	}

	for i := range p.Usages {
		take, isLimit := limitOfExcess(p, i)
		if !isLimit || b.isCountedAlready(p, &take, preceding) {
			continue
		}

		take.Again, take.PerOrder = false, false
		excess.Usages = append(excess.Usages, shard.ExcessUsage{Take: take, Wanted: take.Cost(&use)})
		excess.IsOnlyLimit = excess.IsOnlyLimit || p.Check.Refuses && int(p.FailedLimit) == i+1
	}

	if p.Report.Decline != coupon.OK { // its first reason stands
		excess.IsOnlyLimit = slices.ContainsFunc(b.earlierExcess(), func(e shard.Excess) bool { return e.Code == granted.Code && e.IsOnlyLimit })
	}

	return excess
}

func (b *commandBuilder) earlierExcess() []shard.Excess {
	if b.replaces != nil {
		return b.replaces.Order.Excess()
	}

	return b.priorOrder.order.Excess()
}

func (b *commandBuilder) orderOfExcess() string {
	if b.replaces != nil {
		return string(b.replaces.Order.Name)
	}

	return b.req.Order.SourceID
}

// limitOfExcess returns the i-th limit of a code, with the lowest maximum that its rules have for it. It
// reports false if that does not count an over-limit discount.
func limitOfExcess(p *pricing.Verdict, i int) (take shard.Take, isLimit bool) {
	take = p.Usages[i]
	take.Limit = p.Limits[i].Ceiling()

	for _, rule := range p.Rules {
		for n, index := range rule.LimitIndexes {
			if index == i {
				take.Limit = min(take.Limit, max(rule.Rules.Limits()[n].Most, 0))
			}
		}
	}

	lacksCustomer := take.ByCustomer && p.Facts.Customer == coupon.ID{}
	isReferral := p.Look.View.Referral && take.Measure == journal.MeasureUses // a declined code refers nobody

	return take, take.Measure.CountsExcess() && take.Limit != pricing.CountOnly && !lacksCustomer && !isReferral
}

// isCountedAlready reports whether a redemption or another discount of the request counts the same in a limit.
func (b *commandBuilder) isCountedAlready(p *pricing.Verdict, take *shard.Take, preceding []shard.Excess) bool {
	if slices.Contains(b.result.Applied, p) { // a change could not raise its redemption
		return take.Measure != journal.MeasureDiscount
	}

	if isOncePerOrder := take.PerOrder || take.Measure == journal.MeasureOrder; !isOncePerOrder {
		return false
	}

	campaign, customer := p.Look.View.Campaign, p.Facts.Customer

	isRedeemed := slices.ContainsFunc(b.result.Applied, func(other *pricing.Verdict) bool {
		return other.Look.View.Campaign == campaign && take.IsAmong(other.Usages)
	})

	return isRedeemed || slices.ContainsFunc(preceding, func(other shard.Excess) bool {
		return slices.ContainsFunc(other.Usages, func(usage shard.ExcessUsage) bool {
			return usage.Wanted > 0 && usage.MeterKey(other.Campaign, customer) == take.MeterKey(campaign, customer)
		})
	})
}

// beyondLimits returns the part of a granted amount that its limits had no room for. If a limit has counted
// three of four units with 40.00 off, that is 10.00. A code that was declined for another reason has no room at all.
func beyondLimits(all []shard.Excess, code uint64, granted int64) int64 {
	i := slices.IndexFunc(all, func(e shard.Excess) bool { return e.Code == code })
	if i < 0 || !all[i].IsOnlyLimit {
		return granted
	}

	var beyond int64

	for _, usage := range all[i].Usages {
		if missing := usage.Wanted - usage.Counted; missing > 0 {
			beyond = max(beyond, owed.Prorate(granted, missing, usage.Wanted))
		}
	}

	return beyond
}
