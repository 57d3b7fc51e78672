package offers

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"sync"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
	"github.com/scrip-engine/scrip/wire"
)

// Stacking rules apply to the order, however many requests built it. Codes that are already on the
// order stay and count first; a new code that conflicts with them is skipped. The command carries
// shard.FlagPaid, so it is evaluated again if another redemption reaches the order first.

// orderStack holds the codes that earlier requests redeemed on the order.
type orderStack struct {
	checked bool // the evaluation depends on the order's redemptions
	codes   []stackedCode
	named   []*part // the parts of this request that are among them
}

// stackedCode holds the properties of a code that stacking rules test.
type stackedCode struct {
	category string
	discount bool // not a gift card, nor points that pay
	alone    bool // a discount of an exclusive campaign
}

func (p *part) stackedCode() stackedCode {
	discount := p.paysOnOrder() == 0
	return stackedCode{p.category(), discount, discount && p.campaign != nil && p.campaign.Exclusive}
}

// readOrderStack fills r.paid.stack. It follows readPaid, and reuses the order if that has read it.
func (r *Redemption) readOrderStack(ctx context.Context) error {
	if r.replaces != nil || r.isPast || r.AnyOrder || r.group == nil || r.req.Order == nil {
		return nil
	}
	o := r.paid.order
	if !r.paid.orderRead {
		if wire.Unnamed(r.req.Order.SourceID) || !r.restrictsStacking() {
			return nil
		}
		known, err := r.E.sparesOrders(ctx)
		if !known {
			return OrNil(r.C, err)
		}
		o, err = r.E.redeemedOnNumber(ctx, r.C, r.project, r.orderNumber())
		if errors.Is(err, errViewsBehind) {
			err = r.checkUnindexedStack()
		}
		if err != nil {
			return OrNil(r.C, err)
		}
	}
	s := &r.paid.stack
	s.checked = !r.validates
	if o == nil || r.listed() != nil || r.validates && !r.sees(o) {
		return nil
	}
	counted := map[[2]uint32]bool{}
	return OrNil(r.C, o.EachCode(func(red *shard.Record, _ int64, active bool) error {
		own, code := r.named(red), [2]uint32{uint32(red.ID.Slot), red.Ordinal}
		if !active || counted[code] || own != nil && r.validates { // a validation evaluates its codes afresh
			return nil
		}
		counted[code] = true
		s.codes = append(s.codes, r.stackedCodeOf(red))
		if own != nil {
			s.named = append(s.named, own)
		}
		return nil
	}))
}

// stackedCodeOf returns the current stacking properties of a redeemed code or promotion tier.
func (r *Redemption) stackedCodeOf(red *shard.Record) stackedCode {
	p := part{campaign: r.View.Campaign(red.Campaign)}
	r.E.core.ShardOf(red.ID.Slot).State.Look(&shard.Query{Project: red.Project, ByPlace: true, Slot: red.ID.Slot, Ordinal: red.Ordinal}, &p.Look)
	if code := p.Look.View.Code; r.E.isTierCode(code) {
		if d, ok := r.View.DocumentByRef(red.Project, catalog.DocumentTier, string(code)); ok {
			p.promotion, _ = r.E.tiers.of(d)
		}
	}
	if red.Flags&shard.RecordIsGift != 0 {
		return stackedCode{category: p.category()}
	}
	return p.stackedCode()
}

// isOnOrder reports whether the stacking rules already counted p as part of the order: a change
// keeps it, or the request repeats an earlier one or continues a payment. The project's idempotency
// rules decide about those.
func (r *Redemption) isOnOrder(p *part) bool {
	named := r.paid.stack.named
	return p.was != nil || slices.Contains(named, p) && (len(named) == len(r.Parts) || p.Look.View.IsGift || r.namesCard())
}

// checkUnindexedStack is the fallback while the views are behind. A first redemption on an order
// proceeds. If the journal shows an earlier one, the caller must retry, because the stacking rules
// cannot be checked.
func (r *Redemption) checkUnindexedStack() error {
	if r.validates || r.group == nil || !r.restrictsStacking() {
		return nil
	}
	var last shard.Record
	number, state := r.orderNumber(), r.group.State
	if state.Record(state.Paid(r.project.Ordinal, number), &last) && last.Project == r.project.Ordinal && bytes.Equal(last.OrderName(), number) {
		return ViewError(r.C, views.ErrNotReady)
	}
	return nil
}

// restrictsStacking reports whether the project limits combinations at all. Other projects with
// evaluation 1 redeem without reading the order.
func (r *Redemption) restrictsStacking() bool {
	return min(r.rules.ApplicableLimit, r.rules.ApplicablePerCategory) < wire.RedeemablesMax ||
		len(r.rules.ExclusiveCategories) > 0 || r.E.exclusives.exist(r.View, r.project.Ordinal)
}

// exclusiveCampaigns caches whether a project has an exclusive campaign, with one entry per project.
type exclusiveCampaigns struct{ byProject sync.Map }

func (x *exclusiveCampaigns) exist(v catalog.View, project uint32) bool {
	type entry struct {
		index uint64
		exist bool
	}
	cached, _ := x.byProject.Load(project)
	if e, ok := cached.(entry); ok && e.index == v.Index() {
		return e.exist
	}
	exist := hasExclusiveCampaign(v, project)
	x.byProject.Store(project, entry{v.Index(), exist})
	return exist
}

func hasExclusiveCampaign(v catalog.View, project uint32) bool {
	for campaign := range v.Campaigns(project) {
		if campaign.Exclusive {
			return true
		}
	}
	return false
}

// notStackable explains why a request is declined when the stacking rules skip all of its codes.
const notStackable = "The stacking rules do not allow this code together with those already on the order. Change the order to replace them"
