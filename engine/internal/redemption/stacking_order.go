package redemption

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Stacking rules apply to the order, however many requests built it. Codes that are already on the
// order stay and count first; a new code that conflicts with them is skipped. The command carries
// shard.FlagPaid, so it is evaluated again if another redemption reaches the order first.

// orderStack holds the codes that earlier requests redeemed on the order.
type orderStack struct {
	checked bool // the evaluation depends on the order's redemptions
	codes   []stackedCode
	named   []int // indexes of the request's codes that are among them
}

// stackedCode holds the properties of a code that stacking rules test.
type stackedCode struct {
	category  string
	discount  bool // not a gift card, nor points that pay
	alone     bool // a discount of an exclusive campaign
	automatic bool // a promotion that Scrip selected, or that an offline sale reports
	sale      bool // it sets sale prices

	sparesSales bool // see selection.Class

	campaign string   // see codeCampaign
	followed []string // see followedCampaigns
}

func (p *loadedCode) stackedCode() stackedCode {
	discount := p.paymentRank() == 0

	exclusive := p.Campaign != nil && p.Campaign.Exclusive
	if p.sold() != nil {
		exclusive = p.sold().Class.Exclusive
	}

	category := p.category()
	mayExclude := exclusive || category != ""

	return stackedCode{
		category:    category,
		discount:    discount,
		alone:       discount && exclusive,
		automatic:   p.automatic || p.reported,
		sale:        p.isSale(),
		sparesSales: mayExclude && p.discount != nil && p.discount.ExcludeSaleItems,
		campaign:    p.codeCampaign(),
		followed:    p.followedCampaigns(),
	}
}

// tolerates reports whether a code combines with another even if it is exclusive.
func (c stackedCode) tolerates(other stackedCode) bool {
	return c.sparesSales && other.sale || c.follows(other) || other.follows(c)
}

// loadOrderStack fills ld.paid.stack. It follows loadPriorPayments and reuses the order that it read.
func (ld *loader) loadOrderStack(ctx context.Context) error {
	if ld.assume.AnyOrder || ld.Group == nil || ld.req.Order == nil {
		return nil
	}
	o := ld.paid.order
	if !ld.paid.orderRead {
		if wire.Unnamed(ld.req.Order.SourceID) || !ld.restrictsStacking() {
			return nil
		}
		known, err := ld.Service.OrdersEnabled(ctx)
		if !known {
			return domain.WireError(ld.Call, err)
		}
		if o, err = ld.loadOrderRedemptions(ctx); err != nil {
			return err
		}
	}
	s := &ld.paid.stack
	s.checked = !ld.quote
	if o == nil || ld.reconciled() != nil || ld.quote && !ld.canSeeOrder(o) {
		return nil
	}
	ld.endSpeculation()
	counted := map[[2]uint32]bool{}
	return domain.WireError(ld.Call, o.EachCode(func(red *shard.Record, _ int64, active bool) error {
		own, code := ld.codeFor(red), [2]uint32{uint32(red.ID.Slot), red.Ordinal}
		if !active || counted[code] || own != nil && ld.quote { // a validation evaluates its codes afresh
			return nil
		}
		counted[code] = true
		s.codes = append(s.codes, ld.stackedCodeOf(red))
		if own != nil {
			s.named = append(s.named, own.index)
		}
		return nil
	}))
}

// stackedCodeOf returns the current stacking properties of a redeemed code or promotion tier.
func (ld *loader) stackedCodeOf(red *shard.Record) stackedCode {
	p := loadedCode{Campaign: ld.View.Campaign(red.Campaign)}
	p.automatic = promo.IsAutomatic(shard.DetailOf(red.Details, shard.TagAllocation))
	p.Look = new(shard.Look)
	ld.Service.core.ShardOf(red.ID.Slot).State.Look(&shard.Query{Project: red.Project, ByPlace: true, Slot: red.ID.Slot, Ordinal: red.Ordinal}, p.Look)
	if code := p.Look.View.Code; ld.Service.domain.IsTierCode(code) {
		if d, ok := ld.View.DocumentByRef(red.Project, catalog.DocumentTier, string(code)); ok {
			p.promotion, _ = ld.Service.domain.Tiers.Of(d)
		}
	}
	if red.Flags&shard.RecordIsGift != 0 {
		return stackedCode{category: p.category()}
	}
	stacked := p.stackedCode()
	stacked.sale = promo.IsSale(shard.DetailOf(red.Details, shard.TagAllocation))
	if p.automatic && ld.namesDiscountCode() {
		stacked.followed = ld.followedByTier(string(p.Look.View.Code))
	}
	return stacked
}

// isOnOrder reports whether the stacking rules already counted p as part of the order: a change
// keeps it, or the request repeats an earlier one or continues a payment. The project's idempotency
// rules decide about those.
func (ev *Evaluation) isOnOrder(p *Part) bool {
	named := ev.paid.stack.named
	return p.previous != nil || slices.Contains(named, p.index) && (len(named) == len(ev.Parts) || p.Look.View.IsGift || ev.hasGiftCard())
}

// restrictsStacking reports whether the project limits combinations at all. Other projects with
// evaluation 1 redeem without reading the order.
func (ld *loader) restrictsStacking() bool {
	return min(ld.rules.ApplicableLimit, ld.rules.ApplicablePerCategory) < wire.RedeemablesMax ||
		len(ld.rules.ExclusiveCategories) > 0 || ld.View.HasExclusiveCampaign(ld.Project.Ordinal)
}

// notStackable explains why a request is declined when the stacking rules skip all of its codes.
const notStackable = "The stacking rules do not allow this code together with those already on the order. Change the order to replace them"
