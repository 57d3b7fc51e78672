package loyalty

import (
	"context"
	"encoding/json"
	"math"
	"slices"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/reports"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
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

// earn credits the points of every rule that applied to the purchase. then is the order as of basis; see
// purchaseAsOf.
func (ly *Loyalty) earn(ctx context.Context, c *core.Call, o, then *earningOrder, basis *journal.Record, t earnTrigger) error {
	rules, err := ly.rulesAt(t.purchase, "")
	if err != nil {
		return err
	}

	cards := programCards{}

	for _, r := range rules {
		d := r.document
		mayOweToEdit := !r.isExact() && d.Updated > t.purchase.Stamp && o.earnedBefore(d.Updated)
		if o.has(d.Ordinal) || mayOweToEdit {
			continue
		}

		card, points, err := ly.pointsOfMember(ctx, c, r, o, then, t, cards)
		if err == nil && points > 0 {
			err = ly.creditOrder(ctx, c, o, r, card, t.rec, basis, &journal.Earned{Rule: d.Ordinal, Cause: t.rec.ID, First: points, Of: then.amount})
		}

		if err := ly.abandonedEarnings.skip(err, "failed to credit points", t.rec); err != nil {
			return err
		}
	}

	return nil
}

// programCards holds a customer's card in each program that was searched, or nil if they have none.
type programCards map[uint32]*tables.CodeView

// pointsOfMember returns the card that a rule credits, and the points after its tier. It enrolls the
// customer if the program does that, and otherwise returns no points without a card.
func (ly *Loyalty) pointsOfMember(ctx context.Context, c *core.Call, r *earningRule, o, then *earningOrder, t earnTrigger, cards programCards) (card *tables.CodeView, points int64, err error) {
	card, isKnown := cards[r.program.Ordinal]
	if !isKnown {
		if card, err = ly.memberOf(t.rec.Project, o.customer, r.program, t.purchase.Stamp); err != nil {
			return nil, 0, err
		}
		cards[r.program.Ordinal] = card
	}

	if card == nil && !r.program.AutoJoin {
		return nil, 0, nil
	}

	points, err = ly.pointsOfOrder(ctx, c, r, then, t.rec)
	if points == 0 || err != nil {
		return nil, 0, err
	}

	if card == nil {
		if card, err = ly.join(ctx, r.program, o.customer); card == nil {
			return nil, 0, err
		}
		cards[r.program.Ordinal] = card
	}

	points, err = ly.applyTier(ctx, c, card, r.document, t.purchase, points)

	return card, points, err
}

// creditOrder writes an order's first entry under a rule, with the points that it still retains.
func (ly *Loyalty) creditOrder(ctx context.Context, c *core.Call, o *earningOrder, r *earningRule, card *tables.CodeView, cause, basis *journal.Record, entry *journal.Earned) (err error) {
	entry.Stands = o.due(entry)
	if o.reevaluates(entry) {
		if entry.Stands, _, err = ly.pointsAfterReturns(ctx, c, o, r, entry, basis); err != nil {
			return err
		}
	}

	if entry.Stands == 0 {
		return ly.recordLostPoints(ctx, c, o, card, entry)
	}

	by := &ruleEarnings{card: *card}
	by.from, by.until = ly.validityOf(r, cause.Stamp)

	if err := ly.changeEarned(ctx, c, o, by, entry.Stands, entry); err != nil {
		return err
	}
	ly.ordersEarned.Inc()

	return nil
}

// recordLostPoints writes an entry without points for an order that lost them before the worker reached
// it, so that a later record can restore them.
func (ly *Loyalty) recordLostPoints(ctx context.Context, c *core.Call, o *earningOrder, card *tables.CodeView, entry *journal.Earned) error {
	if isFinal := o.returned >= entry.Of; isFinal {
		return nil
	}

	return ly.changeEarned(ctx, c, o, &ruleEarnings{card: *card}, 0, entry)
}

// recalculate recalculates the points of an order that was changed, placed again, or paid with a
// different amount.
func (ly *Loyalty) recalculate(ctx context.Context, c *core.Call, o, then *earningOrder, by *ruleEarnings, t earnTrigger) error {
	rec := t.rec
	if isReferral(by.newest.Rule) {
		isNewChange := orderstate.IsChange(rec) && by.writtenAt.IsBefore(rec)
		if by.newest.Stands > 0 && isNewChange { // its reward does not depend on the amount
			by.recalculated, by.newest.Of = true, then.amount
		}
		return nil
	}
	points, ok, err := ly.pointsAtTrigger(ctx, c, o, then, by, t)
	if ok && err == nil {
		by.recalculated, by.newest.First, by.newest.Of = true, points, then.amount
		by.evaluatedAt = rec.ID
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

// pointsOfOrder returns 0 if the validation rule fails or is unreadable.
func (ly *Loyalty) pointsOfOrder(ctx context.Context, c *core.Call, r *earningRule, o *earningOrder, rec *journal.Record) (int64, error) {
	if err := o.loadLinesFor(r.EarningContent); err != nil {
		return 0, err
	}

	if r.Rule != "" {
		order := o.goods.atSalePrices()
		req := wire.RedeemRequest{Order: &order, Customer: &wire.Customer{ID: ly.domain.CustomerID(o.customer)}, Now: wire.Time(rec.Stamp)}
		if o.requestCustomer != nil {
			req.Customer = o.requestCustomer
		}
		if isMet, err := ly.meetsCondition(ctx, c, r, &reports.RuleSample{Req: req}); !isMet {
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
	times := ly.rateBase(r.EarningContent, rate, o, rec) / rate.Every.Value
	if times > money.AmountMax/max(rate.Points.Value, 1) {
		return money.AmountMax, nil
	}
	return times * rate.Points.Value, nil
}

// rateBase returns the quantity that a rate applies to. Foreign-currency amounts count as zero.
func (ly *Loyalty) rateBase(r *domain.EarningContent, rate *wire.EarningRate, o *earningOrder, rec *journal.Record) (n int64) {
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
	return int64(math.Min(n, money.AmountMax))
}

// rateCoversItem reports whether a line is of the products that a rate names. Lines
// that are not goods count only if the rate names their product or SKU.
func (ly *Loyalty) rateCoversItem(rate *wire.EarningRate, item *wire.OrderItem, rec *journal.Record) bool {
	targets := targetsOf(rate)
	it := ly.redemption.ItemAt(rec.Project, item, rec.Stamp)
	eligible := ly.redemption.IsMerchandise(rec.Project, item)
	for _, t := range targets {
		target := discount.Target{ID: t.ID, SourceID: t.ID, SKU: t.Object == wire.ObjectSKU, Collection: t.Object == "products_collection"}
		if target.Covers(&it) && (eligible || !target.Collection) {
			return true
		}
	}
	return len(targets) == 0 && eligible
}
