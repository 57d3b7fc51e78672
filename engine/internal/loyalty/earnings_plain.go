package loyalty

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// settlePlain settles a stored record of a plain order, and reports whether it could. Such an order is
// built once for its request, and not for its payment unless a further rule may apply.
func (ly *Loyalty) settlePlain(ctx context.Context, c *core.Call, g *core.ShardGroup, stored *journal.Record) (settled bool, err error) {
	seen, _ := ly.domain.Views.Watermark(g.Index) // before the earnings are read

	found, err := ly.domain.Views.Order(stored.Project, stored.OrderName())
	if err != nil {
		return false, err
	}

	o, err := ly.readPlainOrder(stored, found)
	if o == nil || err != nil || slices.ContainsFunc(o.campaigns, ly.isReferralProgram) {
		return false, err
	}

	if mayEarn, err := ly.mayEarnMore(o, stored); !mayEarn {
		return true, err
	}

	if stored.ID != o.request.ID || len(o.rules) > 0 {
		return false, nil
	}

	return true, ly.earnForRequest(ctx, c, g, stored, seen)
}

// readOutline is readGoods for a plain order, without its lines.
func (o *earningOrder) readOutline() (err error) {
	if o.state, err = o.Outline(); err != nil {
		return err
	}

	o.amount, o.isOutline = o.state.Amount, true
	o.goods = earningGoods{Order: o.AsPlaced(o.state), total: o.state.Totals().Net()}

	return o.checkStillPlain()
}

// loadLinesFor completes an outline if a rule needs more than the order's amounts and metadata.
func (o *earningOrder) loadLinesFor(r *domain.EarningContent) error {
	ofWholeOrder := []string{wire.EarnByOrderAmount, wire.EarnByOrderTotal, wire.EarnByOrderMetadata}
	ratesLines := r.Loyalty.Type != wire.EarnFixed && !slices.Contains(ofWholeOrder, r.Loyalty.CalculationType)

	if needsLines := ratesLines || r.Rule != ""; !needsLines || !o.isOutline {
		return nil
	}

	if err := o.readGoods(o.ShopOrder); err != nil {
		return err
	}

	o.isOutline = false

	return o.checkStillPlain()
}

func (o *earningOrder) checkStillPlain() error {
	if o.state.HasRollbacks() || len(o.state.Returns) > 0 {
		return errEarningsConflict
	}

	return nil
}

func (ly *Loyalty) isReferralProgram(ordinal uint32) bool {
	campaign := ly.core.Catalog.View().Campaign(ordinal)

	return campaign != nil && len(campaign.Referral) > 0
}

// mayEarnMore reports whether a rule that has not credited the order is open to its customer at a trigger.
func (ly *Loyalty) mayEarnMore(o *plainOrder, trigger *journal.Record) (bool, error) {
	if trigger.Customer == (coupon.ID{}) {
		return false, nil
	}

	rules, err := ly.rulesAt(trigger, "")
	if err != nil {
		return false, err
	}

	for _, rule := range rules {
		if slices.Contains(o.rules, rule.document.Ordinal) {
			continue
		}

		if rule.program.AutoJoin {
			return true, nil
		}

		if card, err := ly.memberOf(trigger.Project, trigger.Customer, rule.program, trigger.Stamp); card != nil || err != nil {
			return card != nil, err
		}
	}

	return false, nil
}

// earnForRequest credits the stored request of a plain order that had no earnings up to seen. It ignores
// the payment, like a worker that runs before it (L1).
func (ly *Loyalty) earnForRequest(ctx context.Context, c *core.Call, g *core.ShardGroup, request *journal.Record, seen uint64) error {
	records := &orderstate.ShopOrder{Name: request.OrderName(), ID: request.ID, Redemptions: []orderstate.RedeemedOn{{Group: g, Rec: *request}}}
	o := &earningOrder{ShopOrder: records, seen: []uint64{seen}}

	if err := o.readOutline(); err != nil {
		return err
	}

	if err := ly.summarizeState(c, o); err != nil {
		return err
	}

	return ly.earn(ctx, c, o, o, request, earnTrigger{rec: request, purchase: request, placed: true})
}
