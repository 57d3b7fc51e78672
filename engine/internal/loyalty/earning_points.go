package loyalty

import (
	"cmp"
	"context"
	"encoding/json"
	"math"
	"slices"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/reports"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

func newOrdersEarned(reg prometheus.Registerer) prometheus.Counter {
	total := prometheus.NewCounter(prometheus.CounterOpts{Name: "scrip_engine_orders_earned_total",
		Help: "Orders that earned points, once for each earning rule."})
	if reg != nil {
		reg.MustRegister(total)
	}
	return total
}

// earn credits the points of every rule that applied to the purchase. then is the order as of t.
func (ly *Loyalty) earn(ctx context.Context, c *core.Call, o, then *earningOrder, t earnTrigger) error {
	rec := t.rec
	v := ly.core.Catalog.View()
	cards := map[uint32]*shard.CodeView{}
	for _, d := range ly.rulesAt(v, t.purchase, "") {
		r, _ := ly.domain.Earnings.Of(d) // rulesAt has read it
		program := v.Campaign(d.Campaign)
		if o.has(d.Ordinal) {
			continue
		}
		if d.Updated > t.purchase.Stamp && o.earnedBefore(d.Updated) {
			continue // the rule may apply only because of the edit
		}
		card, cached := cards[program.Ordinal]
		if !cached {
			var err error
			if card, err = ly.memberOf(rec.Project, o.customer, program, t.purchase.Stamp); err != nil {
				return err
			}
			cards[program.Ordinal] = card
		}
		if card == nil && !program.AutoJoin {
			continue
		}
		points, err := ly.pointsOfOrder(ctx, c, r, then, rec)
		if err == nil && points > 0 && card == nil {
			card, err = ly.join(ctx, program, o.customer)
			cards[program.Ordinal] = card
		}
		if err == nil {
			points, err = ly.applyTier(ctx, c, card, d, t.purchase, points)
		}
		if err != nil {
			return err
		}
		if points == 0 || card == nil {
			continue
		}
		entry := &shard.Earned{Rule: d.Ordinal, Cause: rec.ID, First: points, Of: then.amount}
		entry.Stands = o.due(entry)
		if ly.reevaluates(c, o, entry) {
			if entry.Stands, _, err = ly.pointsAfterReturns(ctx, c, o, entry, rec); err != nil {
				return err
			}
		}
		if entry.Stands == 0 {
			if err := ly.recordLostPoints(ctx, c, o, card, entry); err != nil {
				return err
			}
			continue
		}
		from := ly.activationTime(program, r, rec.Stamp)
		if err := ly.changeEarned(ctx, c, o, &ruleEarnings{card: *card, from: from, until: ly.domain.EarnedPointsExpiry(program, r, max(from, rec.Stamp))}, entry.Stands, entry); err != nil {
			return err
		}
		ly.ordersEarned.Inc()
	}
	return nil
}

// recordLostPoints writes an entry without points for an order that lost them before the worker reached
// it, so that a later record can restore them.
func (ly *Loyalty) recordLostPoints(ctx context.Context, c *core.Call, o *earningOrder, card *shard.CodeView, entry *shard.Earned) error {
	if isFinal := o.returned >= entry.Of; isFinal {
		return nil
	}

	return ly.changeEarned(ctx, c, o, &ruleEarnings{card: *card}, 0, entry)
}

// rulesAt returns the earning rules active at rec's time for a custom event, or for orders if event
// is "".
func (ly *Loyalty) rulesAt(v catalog.View, rec *shard.Record, event string) (rules []*catalog.Document) {
	at := rec.Stamp
	v.EachDocument(rec.Project, catalog.DocumentEarningRule, func(d *catalog.Document) {
		r, ok := ly.domain.Earnings.Of(d)
		program := v.Campaign(d.Campaign)
		if ok && r.Event == event && isRuleActive(r, d, at) && program != nil && program.Active && !program.Draft &&
			at >= program.Start && (program.End == 0 || at < program.End) && ly.isEarningTime(program, d, r, at) {
			rules = append(rules, d)
		}
	})
	return rules
}

// recalculate recalculates the points of an order paid again with a different amount. Points from a
// deleted rule are kept.
func (ly *Loyalty) recalculate(ctx context.Context, c *core.Call, o, then *earningOrder, by *ruleEarnings, t earnTrigger) error {
	rec := t.rec
	d := ly.core.Catalog.View().Document(by.newest.Rule)
	if d == nil {
		isNewChange := orderstate.IsChange(rec) && by.writtenAt.IsBefore(rec)
		if isReferral(by.newest.Rule) && by.newest.Stands > 0 && isNewChange { // its reward does not depend on the amount
			by.recalculated, by.newest.Of = true, then.amount
		}
		return nil
	}
	points, ok, err := ly.pointsAtTrigger(ctx, c, d, o, then, by, t)
	if ok && err == nil {
		by.recalculated, by.newest.First, by.newest.Of = true, points, then.amount
		by.basis = rec.ID
	}
	return err
}

// earnedBefore reports whether the order had a ledger entry before an instant.
func (o *earningOrder) earnedBefore(at int64) bool {
	return slices.ContainsFunc(o.earned, func(by *ruleEarnings) bool { return by.since < at })
}

func (o *earningOrder) has(rule uint32) bool { return o.earnedBy(rule) != nil }

func (o *earningOrder) earnedBy(rule uint32) *ruleEarnings {
	for _, by := range o.earned {
		if by.newest.Rule == rule {
			return by
		}
	}
	return nil
}

// isRuleActive reports whether a rule is enabled and was in effect at the given time.
func isRuleActive(r *domain.EarningContent, d *catalog.Document, at int64) bool {
	return !r.Off && d.Created <= at && at >= r.Start && (r.End == 0 || at < r.End)
}

// isEarningTime reports whether a rule's schedule includes at. An unreadable schedule never does.
func (ly *Loyalty) isEarningTime(program *catalog.Campaign, d *catalog.Document, r *domain.EarningContent, at int64) bool {
	schedule, err := domain.ReadSchedule(r.Schedule)
	if schedule == nil || err != nil {
		return err == nil
	}
	open, _ := schedule.At(at, cmp.Or(r.Start, d.Created), ly.domain.ZoneOf(ly.core.Catalog.View().Project(program.Project), program))
	return open
}

// pointsOfOrder returns 0 if the validation rule fails or is unreadable.
func (ly *Loyalty) pointsOfOrder(ctx context.Context, c *core.Call, r *domain.EarningContent, o *earningOrder, rec *shard.Record) (int64, error) {
	if err := o.loadLinesFor(r); err != nil {
		return 0, err
	}

	if r.Rule != "" {
		rule, _ := ly.core.Catalog.View().ValidationRuleByID(rec.Project, r.Rule)
		rules, ok := ly.redemption.Rules.Of(rule)
		if !ok {
			ly.redemption.Metrics.RulesUnanswered.Inc()
			return 0, nil
		}
		order := o.goods.atSalePrices()
		req := wire.RedeemRequest{Order: &order, Customer: &wire.Customer{ID: ly.domain.CustomerID(o.customer)}, Now: wire.Time(rec.Stamp)}
		if o.requestCustomer != nil {
			req.Customer = o.requestCustomer
		}
		result, err := ly.reports.TryRule(ctx, *c, rule, rules, &reports.RuleSample{Req: req})
		if err != nil || !result.Valid {
			return 0, err
		}
	}
	if r.Loyalty.Type == wire.EarnFixed {
		return r.Loyalty.Points.Value, nil
	}
	rate, _ := rateOf(&r.Loyalty)
	if rate == nil || rate.Every.Value <= 0 {
		return 0, nil
	}
	times := ly.rateBase(r, rate, o, rec) / rate.Every.Value
	if times > coupon.AmountMax/max(rate.Points.Value, 1) {
		return coupon.AmountMax, nil
	}
	return times * rate.Points.Value, nil
}

// rateBase returns the quantity that a rate applies to. Foreign-currency amounts count as zero.
func (ly *Loyalty) rateBase(r *domain.EarningContent, rate *wire.EarningRate, o *earningOrder, rec *shard.Record) (n int64) {
	kind := r.Loyalty.CalculationType
	if home := ly.core.Catalog.View().Project(rec.Project).Currency; o.goods.Currency != "" && o.goods.Currency != home &&
		kind != wire.EarnByOrderMetadata && kind != wire.EarnByItemsQuantity {
		return 0
	}
	switch kind {
	case wire.EarnByOrderAmount:
		return o.amount
	case wire.EarnByOrderTotal:
		return o.goods.total
	case wire.EarnByOrderMetadata:
		return metadataInt(o.goods.Metadata, rate.Property)
	}
	for i := range o.goods.Items {
		it := &o.goods.Items[i]
		if !ly.rateCoversItem(rate, it, rec) {
			continue
		}
		switch kind {
		case wire.EarnByItemsQuantity:
			n += it.Quantity.Value
		case wire.EarnByItemsAmount:
			n += it.Amount.Value
		default:
			n += o.goods.subtotals[i]
		}
	}
	return n
}

// metadataInt returns the integer part of a positive metadata number, or 0.
func metadataInt(metadata wire.Raw, name string) int64 {
	var members map[string]json.RawMessage
	var n float64
	if json.Unmarshal(metadata, &members) != nil || json.Unmarshal(members[name], &n) != nil || !(n > 0) {
		return 0
	}
	return int64(math.Min(n, coupon.AmountMax))
}

// rateCoversItem reports whether a line is of the products that a rate names. From evaluation 3, lines
// that are not goods count only if the rate names their product or SKU.
func (ly *Loyalty) rateCoversItem(rate *wire.EarningRate, item *wire.OrderItem, rec *shard.Record) bool {
	targets := targetsOf(rate)
	it := ly.redemption.ItemAt(rec.Project, item, rec.Stamp)
	project := ly.core.Catalog.View().Project(rec.Project)
	eligible := domain.EvaluationOf(project) < wire.Evaluation3 || ly.redemption.IsMerchandise(rec.Project, item)
	for _, t := range targets {
		target := promo.Target{ID: t.ID, SourceID: t.ID, SKU: t.Object == wire.ObjectSKU, Collection: t.Object == "products_collection"}
		if target.Covers(&it) && (eligible || !target.Collection) {
			return true
		}
	}
	return len(targets) == 0 && eligible
}
