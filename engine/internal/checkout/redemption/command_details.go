package redemption

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/engine/internal/core/feature"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// encodeDetails encodes the details of an evaluated request in ascending tag order.
func (b *commandBuilder) encodeDetails(result *discount.Result) []byte {
	o, req := b.cart.Completed, b.req
	t := b.scratch.details[:0]
	if o != nil {
		t = journal.AppendDetail(t, journal.TagOrderSource, []byte(o.SourceID))
	}
	t = journal.AppendDetail(t, journal.TagTracking, []byte(req.TrackingID))
	if o != nil {
		t = journal.AppendLong(t, journal.TagOrderMetadata, o.Metadata)
	}
	t = journal.AppendLong(t, journal.TagMetadata, req.Metadata)
	if o != nil {
		if b.sendsLines() {
			b.storedLines = render.LinesToStore(o.Items, result)
		}
		if len(b.storedLines) > 0 {
			b.scratch.items = wire.AppendItems(b.scratch.items[:0], b.storedLines)
			t = b.appendLines(t)
		}
		t = journal.AppendDetail(t, journal.TagOrderID, []byte(b.shownOrderID(o)))
		t = b.orderStatus().Append(t)
		if len(b.result.Verdicts) > 0 && b.result.Verdicts[0].Look.View.InPoints() {
			t = journal.AppendDetail(t, journal.TagOrderCurrency, []byte(b.cart.Currency.String()))
		}
	}
	b.scratch.details = t
	return t
}

// appendLines appends the encoded lines. It does not compress those that encryptMetadata is about to replace.
func (b *commandBuilder) appendLines(details []byte) []byte {
	if b.encryptsMetadata() && domain.LinesHaveStrings(b.storedLines) {
		return journal.AppendDetail(details, journal.TagItems, b.scratch.items)
	}

	return journal.AppendLong(details, journal.TagItems, b.scratch.items)
}

// shownOrderID returns the order ID of the response, or "" if it derives from the request's own record.
func (b *commandBuilder) shownOrderID(requested *wire.Order) string {
	stored := b.priorOrder.order
	if b.replaces != nil {
		stored = b.replaces.Order
	}

	if requested.ID != "" || stored == nil || stored.ID == (coupon.ID{}) {
		return requested.ID
	}

	return b.Service.core.Secret.FormatID(coupon.PrefixOrder, stored.ID)
}

// sendsLines reports whether the command carries the order's lines. A reservation stores none. That of
// a large order has them anyway, so that it fails if the redemption would not fit in a log entry.
func (b *commandBuilder) sendsLines() bool {
	return !b.session.reserves() || b.orderExceeds(render.BufferBytesMax)
}

// withDiscount stores a single code's discount with its order, so that a return or a change can
// recompute it. Stacked codes store it in their steps.
func (b *commandBuilder) withDiscount(details []byte, p *pricing.Verdict, result *discount.Result) []byte {
	v, d := &p.Look.View, encodedDiscountOf(p)

	isRepriceable := result.HasOrder && !v.IsGift && !b.req.Past && !b.session.reserves()
	isPlainAmount := len(result.Lines) == 0 && !isRepriceable
	if v.IsGift && !p.PaysWithPoints() || isPlainAmount {
		return details
	}
	// The step's discount includes the resolved scopes, roles and currency.
	own := b.cart.LastStep().Discount
	isResolved := b.cart.HasProducts() || p.Converted || len(own.Scopes)+len(own.Roles) > 0
	if isResolved || p.PaysWithPoints() || p.Quoted != nil || discount.StoredEvaluation(d) != wire.Evaluation3 {
		d = discount.AppendDiscount(nil, own)
	}
	b.scratch.details = journal.AppendLong(details, journal.TagDiscount, d)
	return b.scratch.details
}

// encodedDiscountOf returns the discount as its tier, code or campaign stores it.
func encodedDiscountOf(p *pricing.Verdict) []byte {
	switch {
	case p.Tier != nil:
		return p.Tier.Discount
	case len(p.Look.View.Discount) == 0 && p.Campaign != nil:
		return p.Campaign.Voucher.Discount
	}

	return p.Look.View.Discount
}

// lineShares returns each line's share of the order discount, or nil if all are zero.
func (b *commandBuilder) lineShares(result *discount.Result) []int64 {
	if !b.sendsLines() {
		return nil
	}
	shares := b.scratch.lines[:0]
	some := false
	for i := range result.Lines {
		share := result.Lines[i].OrderShare
		some = some || share != 0
		shares = append(shares, share)
	}
	b.scratch.lines = shares
	if !some {
		return nil
	}
	return shares
}

// withTier stores the tier's name with the redemption, since the tier may be deleted later.
func (b *commandBuilder) withTier(details []byte, p *pricing.Verdict) []byte {
	if p.Tier == nil && p.Held != nil { // a deleted tier keeps its name on a changed order
		if tier := journal.DetailOf(p.Held.Record.Details, journal.TagTier); len(tier) > 0 {
			return journal.AppendDetail(details, journal.TagTier, tier)
		}
	}
	if p.Tier == nil {
		return details
	}
	return render.AppendTierName(details, p.Tier.Name)
}

// spreadsSets reports whether the request's multibuys are refunded by their sets. A shop that reports its own
// amounts refunds by them too.
func (b *commandBuilder) spreadsSets() bool {
	hasOwnAmounts := b.req.Past || b.req.Sold && b.late == nil

	return !hasOwnAmounts && b.Service.core.Features().Has(feature.SpreadMultibuys)
}

// withAllocation stores the allocation of a discount that was priced by unit.
func (b *commandBuilder) withAllocation(details []byte, step *discount.Step) []byte {
	if !step.ByUnit || step.Discount == nil {
		return details
	}

	if step.PicksUnits() && b.spreadsSets() {
		step = step.Spread()
	}

	b.scratch.allocation = discount.AppendAllocation(b.scratch.allocation[:0], step)

	return journal.AppendLong(details, journal.TagAllocation, b.scratch.allocation)
}

// withSelection marks the parent record of the request that decided the order's promotions.
func (b *commandBuilder) withSelection(details []byte) []byte {
	if b.result.HasStagedCodes() { // only quotes of format 7 match such a report
		details = journal.AppendDetail(details, journal.TagStaged, []byte{1})
	}

	if b.late != nil {
		details = orderstate.AppendQuoteMark(details, b.late.quote, b.quotedItemOffers())
	}

	// An empty report must not alter how the order's other requests are priced.
	isStaged := !b.isEmptyReport || !b.paid.OverLimit.IsSale

	reported := b.req.Sold && b.req.Options.AutomaticPromotions && isStaged
	addsCodes := !b.automatic.selects && b.replaces == nil && !b.session.reserves()

	if reported || b.automatic.enabled && !addsCodes {
		return journal.AppendDetail(details, journal.TagAutomatic, binary.AppendUvarint(nil, uint64(b.result.OmittedPromotions)))
	}

	if b.isSaleWithoutCodes() {
		return journal.AppendSaleWithoutCodes(details)
	}

	return details
}

// withAdded appends the cost of the free items that a single code added. Its record includes them in the
// order amount, and totals exclude them.
func withAdded(details []byte, result *discount.Result) []byte {
	cost := result.Amount - result.InitialAmount
	if cost == 0 {
		return details
	}

	return journal.AppendDetail(details, journal.TagAdded, binary.AppendUvarint(nil, uint64(cost)))
}

// withTerms appends the terms to the details of the request's record.
func (b *commandBuilder) withTerms(details []byte) []byte {
	if len(b.result.SaleTerms) == 0 || b.session.reserves() {
		return details
	}

	b.scratch.details = journal.AppendLong(details, journal.TagTerms, b.result.SaleTerms)

	return b.scratch.details
}

// withPriorDeduction stores the earlier deductions that the request's amount does not already reflect,
// and its over-limit amounts. Both lower the total without being a step of the request.
func (b *commandBuilder) withPriorDeduction(details []byte) []byte {
	taken := b.cart.PriorDeduction()
	if own := b.result.OwnDiscount(); own != nil || b.req.Sold || b.replaces != nil {
		overLimit := b.result.OverLimit()
		details = shard.AppendExcess(orderstate.AppendOverLimit(details, append(own, overLimit...)), b.excess(overLimit))
		taken += overLimit.Total()
	}
	if taken == 0 {
		return details
	}
	return journal.AppendDetail(details, journal.TagTakenBefore, binary.AppendUvarint(nil, uint64(taken)))
}

// withHeldImportMark carries the import mark over to a replacement that deducts no more.
func withHeldImportMark(p *pricing.Verdict, details []byte) []byte {
	if p.Held == nil || !p.Held.Imported || !p.Use.Keeps {
		return details
	}
	placed, _ := p.Held.Record.PastSince()
	return journal.AppendPast(details, placed)
}
