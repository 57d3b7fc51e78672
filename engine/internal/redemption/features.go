package redemption

import (
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/feature"
	"github.com/scrip-engine/scrip/engine/internal/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// errFieldNeeds rejects a field of the request until the upgrade is finalized. That is no server error,
// so that a shop can send the request in an older form.
func errFieldNeeds(c *core.Call, field string, f feature.Feature) error {
	return core.Field(c, wire.KeyNotSupported, field,
		fmt.Sprintf("needs format %d. When all nodes are upgraded, run: scrip cluster finalize", f.Format()))
}

// newestFeature returns the newest feature that the body of the command needs. Activating it covers the
// others, so the cases here and in the functions below must run from the newest format to the oldest.
func (co *checkout) newestFeature() feature.Feature {
	if co.req.Order != nil {
		switch {
		case co.orderStatus().IsProvisional:
			return feature.ProvisionalStatus
		case co.withholdsCards():
			return feature.WithheldCards
		}
	}

	if co.req.Sold || co.replaces != nil {
		if f := co.newestReportFeature(); f != feature.None {
			return f
		}
	}

	return co.newestSaleFeature()
}

// newestReportFeature covers the fields that only a report or change can have.
func (co *checkout) newestReportFeature() feature.Feature {
	hasUnquoted := slices.ContainsFunc(co.result.Applied, func(p *pricing.Verdict) bool { return p.Unquoted > 0 })
	hasExcess := len(co.result.OverLimit()) > 0 && co.recordsEveryReport()

	switch {
	case hasUnquoted:
		return feature.UnquotedAmounts
	case hasExcess, co.isEmptyReport:
		return feature.ReportsAsSales
	}

	return feature.None
}

// newestSaleFeature covers the price and its payment.
func (co *checkout) newestSaleFeature() feature.Feature {
	switch cart := &co.result.Cart; {
	case cart.TiesBySource:
		return feature.TiesBySource
	case cart.HasRevisions():
		return feature.RevisedTerms
	case len(co.result.OverLimit()) > 0:
		return feature.OverLimitAmounts
	case slices.ContainsFunc(co.result.Applied, sharesUse):
		return feature.SaleCountsOnce
	case co.payment.isRequested:
		return feature.PayingRedemptions
	case co.wantsGrowingHistory():
		return feature.GrowingHistory
	case co.exceedsOlderSize():
		return feature.LargeSales
	case cart.Order.ByUnit:
		return feature.UnitAllocation
	case co.session.multiCapture:
		return feature.MultiCapture
	case cart.Completed != nil && orderstate.HasTax(cart.Completed.Items):
		return feature.ExclusiveTax
	case co.replaces != nil && co.replaces.IsPaidWithPoints():
		return feature.PointsRefunds
	}

	return feature.None
}

// exceedsOlderSize reports whether the command lists so many offers that it needs feature.LargeSales.
func (co *checkout) exceedsOlderSize() bool {
	if co.replaces == nil {
		return len(co.result.Sequence) > coupon.OrderRedemptionsMax // a quote lists the skipped ones too
	}

	const olderReplacedMax = 3 * coupon.OrderRedemptionsMax

	return len(co.result.Applied) > coupon.OrderRedemptionsMax || len(co.replaces.Offers) > olderReplacedMax
}

func sharesUse(p *pricing.Verdict) bool {
	return slices.ContainsFunc(p.Use.Takes, func(t shard.Take) bool { return t.PerOrder })
}
