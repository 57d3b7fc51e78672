package offers

import (
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A RECOMPUTE return checks the codes' validation rules against the remaining items, so a discount
// is lost if the order falls below its minimum. Only conditions on the order are checked again.
// Rules apply as they were at the sale; later changes and assignments are ignored.

// rules returns that check, or nil if no eligible discount has rules.
func (r *ItemReturn) rules() func(step int, remaining *promo.Goods) bool {
	s := r.Sold
	if policyOf(r.Req) != promo.Recompute || !slices.ContainsFunc(s.Steps, func(st promo.Step) bool { return st.Discount != nil && st.Discount.OfGoods }) {
		return nil
	}
	q := r.originalCheckout()
	defer q.Release()
	parts := make([]*part, len(s.children))
	some := false
	for i := range s.children {
		if d := s.Steps[i].Discount; d != nil && d.OfGoods {
			parts[i] = &part{redeemable: *q.loadCodeAsOf(&s.children[i])}
			some = some || len(parts[i].rules) > 0
		}
	}
	if !some {
		return nil
	}
	return func(step int, remaining *promo.Goods) bool {
		return parts[step] == nil || r.meets(parts[step], remaining)
	}
}

// originalCheckout returns the request of the sale, as of the time of the sale.
func (r *ItemReturn) originalCheckout() *checkout {
	co := r.Offers.newCheckout(r.C, &wire.RedeemRequest{Order: r.Sold.asRequest()})
	co.useView(r.Offers.core.Catalog.View())
	co.group, co.Now = r.Group, r.Sold.parent.Stamp
	return co
}

// asRequest returns the order in request form.
func (s *storedOrder) asRequest() *wire.Order {
	if !s.hasOrder {
		return nil
	}
	return &wire.Order{ID: s.head.ID, SourceID: s.head.SourceID, Status: s.head.Status, Currency: s.head.Currency, Metadata: s.head.Metadata, Items: s.items}
}

// loadCodeAsOf loads a redemption's code with the rules in effect at the time.
func (ld *loader) loadCodeAsOf(rec *shard.Record) *redeemable {
	p := &redeemable{requested: new(wire.Redeemable)}
	p.Look = new(shard.Look)
	ld.group.State.Look(&shard.Query{Project: rec.Project, ByPlace: true, Slot: rec.ID.Slot, Ordinal: rec.Ordinal}, p.Look)
	p.exists = p.loadFacts(ld)
	ld.loadRules(p)
	for i := range p.rules {
		p.rules[i].rules = p.ruleAsOf(ld.E, &p.rules[i], rec.Stamp)
	}
	p.rules = slices.DeleteFunc(p.rules, func(one partRule) bool { return one.rules == nil })
	return p
}

// ruleAsOf returns a rule as of the sale, or nil if it was not assigned then or is unknown.
func (p *redeemable) ruleAsOf(e *Offers, one *partRule, sold int64) *promo.Rules {
	if one.ValidationRule == nil || p.assignedAt(one.ValidationRule) > sold {
		return nil
	}
	rules, _ := e.Rules.Of(one.AsOf(sold))
	return rules
}

// assignedAt returns when the rule was assigned.
func (p *redeemable) assignedAt(rule *catalog.ValidationRule) int64 {
	if p.terms != nil && p.terms.Rule == rule.ID {
		return p.terms.Assigned
	}
	for i := range p.campaign.Rules {
		if p.campaign.Rules[i].Rule == rule.Ordinal {
			return p.campaign.Rules[i].Created
		}
	}
	return 0
}

// meets checks a code's rules against the remaining items.
func (r *ItemReturn) meets(p *part, remaining *promo.Goods) bool {
	co := r.originalCheckout()
	defer co.Release()
	q := newEvaluation(&co.input)
	defer q.release()
	q.purchasedOnly = true
	q.attachProducts()
	for i := range remaining.Items {
		remaining.Items[i].Known = q.cart.order.Items[i].Known
	}
	for i := range p.rules {
		req := promo.RuleRequest{Order: q.order, Items: remaining.Items, Amount: remaining.Amount, InitialAmount: remaining.Amount, TotalAmount: remaining.Left,
			Now: q.Now, Zone: q.zoneOf(p.campaign), UTCBounds: q.E.core.IsLegacy(q.project), Context: &ruleContext{q, p}, OfGoods: true, OrderAlone: true}
		if decline, _ := p.rules[i].rules.Check(&req); decline != coupon.OK {
			return false
		}
	}
	return true
}
