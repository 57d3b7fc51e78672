package redemption

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// loadPriorOverLimit deducts the order's over-limit amounts from its balance.
func (ld *loader) loadPriorOverLimit() error {
	order := cmp.Or(ld.priorOrder.order, ld.paid.order)
	if order == nil || !ld.canSeeOrder(order) {
		return nil
	}

	ld.endSpeculation()

	// A shop that got no redemption writes its edits of the order, and cannot be asked for a change.
	if ld.req.Sold && ld.paid.IsLess {
		isRedeemed, err := order.IsRedeemed()
		if err != nil {
			return domain.HistoryError(ld.Call, err)
		}

		ld.paid.IsLess = isRedeemed
	}

	remaining, err := ld.readPriorOverLimit(order)
	if remaining == 0 || err != nil {
		return domain.WireError(ld.Call, err)
	}

	ld.deductUnredeemed(remaining)

	return nil
}

// deductUnredeemed lowers the order's balance by an amount that has no redemption.
func (ld *loader) deductUnredeemed(amount int64) {
	ld.paid.Taken += amount

	if ld.req.Sold { // its amounts are given
		return
	}

	ld.paid.Discount += amount

	if ld.dependsOnPriorSteps() {
		ld.paid.Steps = append(ld.paid.Steps, pricing.PriorStep{Off: amount})
	}
}

// readPriorOverLimit sets in.paid.overLimit, and returns what remains of the amounts after returns.
func (in *requestState) readPriorOverLimit(order *orderstate.ShopOrder) (remaining int64, err error) {
	prior := &in.paid.OverLimit
	*prior = pricing.PriorOverLimit{}

	if in.req.Sold {
		err = order.EachCode(func(red *journal.Record, _ int64, active bool) error {
			if code := in.codeFor(red); code != nil && active {
				prior.Redeemed = append(prior.Redeemed, code.Index)
			}

			return nil
		})
	}

	if in.req.Sold && err == nil {
		prior.IsSale, err = order.HasMember(ledger.Redemption.IsActive)
	}

	if err != nil {
		return 0, err
	}

	if hasAny, err := order.HasUnpaidAmounts(); !hasAny || err != nil {
		return 0, err
	}

	l, err := order.Ledger()
	if err != nil {
		return 0, err
	}

	prior.Amounts = l.OverLimitOn(nil)

	own := prior.Amounts.Of(ledger.OwnDiscount).Total()
	prior.EndsOwnDiscount = own > 0 && in.reportsWrittenDiscounts(l)

	if prior.EndsOwnDiscount {
		return l.RemainingOverLimit() - own, nil
	}

	return l.RemainingOverLimit(), nil
}

// reportsWrittenDiscounts reports whether a request is the first to name the discounts of a sale.
func (in *requestState) reportsWrittenDiscounts(l *ledger.Ledger) bool {
	hasDiscount := func(request ledger.Request) bool {
		return len(request.Steps) > 0 && slices.ContainsFunc(request.Redemptions, func(r ledger.Redemption) bool { return r.IsDiscount && r.IsActive() })
	}

	isReport := in.req.Sold && in.late == nil && in.replaces == nil && statesDiscounts(in.req)

	return isReport && len(l.Returns) == 0 && !slices.ContainsFunc(l.Requests, hasDiscount)
}

// loadOverLimitState identifies the codes among the order's over-limit amounts and entries.
func (ld *loader) loadOverLimitState() {
	for i := range ld.Codes {
		p := &ld.Codes[i]

		if p.IsReported() {
			p.Report.Decline = ld.standingDecline(p)
		}

		if p.IsReported() || ld.replaces != nil && len(ld.replaces.Held.OverLimit) > 0 {
			p.OverLimitKey = ld.Service.overLimitCode(ld.Project, p.Requested, &p.Look.View)
		}
	}
}

// standingDecline declines a code that already has an over-limit entry for this order, even if it is
// available again, since the merchant may have resolved it. It also declines a loyalty card whose points are
// unknown.
func (ld *loader) standingDecline(p *loadedCode) coupon.Outcome {
	reason, isDeclined := coupon.RedemptionRules, ld.lacksReportedPoints(p)

	if d, ok := ld.Service.findOverLimit(ld.View, ld.Project, ld.req.Order.SourceID, p.Requested); ok && p.Held == nil {
		entry, _ := decodeOverLimit(d) // an unreadable entry still counts
		if outcome, isKnown := coupon.RefusalOf(entry.Key); isKnown {
			reason = outcome
		}

		isDeclined = isDeclined || !entry.InPart
	}

	if !isDeclined {
		return coupon.OK
	}

	return reason
}

// overLimitCode identifies a code, whether the request names it by its ID or its text.
func (svc *Service) overLimitCode(p *catalog.Project, requested *wire.Redeemable, v *tables.CodeView) uint64 {
	var name string
	if v.Found && v.Ordinal != journal.NoCode {
		name = svc.domain.VoucherID(v.Slot, v.Ordinal)
	} else {
		name = pricing.FoldedCode(p, requested.ID)
	}

	return svc.core.KeyHash(p.Ordinal, core.OpBeyondLimit, name).Lo
}
