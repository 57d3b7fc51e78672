package reports

import (
	"cmp"
	"context"

	"github.com/scrip-engine/scrip/engine/internal/checkout/declines"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// RuleSample is an order and customer to test a rule on.
type RuleSample struct {
	redemption string // ID of the sampled redemption, if any
	Req        wire.RedeemRequest
	Event      wire.Raw // metadata of a custom event, if any
}

// TestValidationRule evaluates a rule or draft against the given orders or recently redeemed ones.
// It treats the rule's counters as zero and writes nothing.
func (svc *Service) TestValidationRule(ctx context.Context, c core.Call, id string, req *wire.ValidationRuleTest) (*wire.ValidationRuleTested, error) {
	rule, err := svc.campaigns.FindRule(ctx, &c, id, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	d := domain.ReadDefinition(rule)
	if len(req.Rules) > 0 {
		d.Rules = req.Rules
	}
	if req.Error != nil {
		d.Error = req.Error
	}
	rules, err := d.Compile()
	if err != nil {
		return nil, core.AsWire(&c, err)
	}
	samples, err := svc.ruleSamples(ctx, &c, req)
	if err != nil {
		return nil, err
	}
	out := &wire.ValidationRuleTested{Object: "validation_rule_test", Total: int64(len(samples)), Data: []wire.RuleTestResult{}}
	for i := range samples {
		result, err := svc.TryRule(ctx, c, rule, rules, &samples[i])
		if err != nil {
			return nil, err
		}
		if result.Valid {
			out.Passed++
		}
		out.Data = append(out.Data, *result)
	}
	return out, nil
}

// ruleSamples returns the request's samples, then recent redemptions.
func (svc *Service) ruleSamples(ctx context.Context, c *core.Call, req *wire.ValidationRuleTest) ([]RuleSample, error) {
	last := req.Last.Or(0)
	if len(req.Samples)+int(min(last, wire.RuleSamplesMax)) == 0 {
		return nil, core.Field(c, wire.KeyInvalidPayload, "samples", "is required unless last is set: the orders to test the rule on")
	}
	if last > wire.RuleSamplesMax || len(req.Samples) > wire.RuleSamplesMax {
		return nil, core.Field(c, wire.KeyInvalidPayload, "last", "is too large: a rule can be tested on at most 100 orders")
	}
	samples := make([]RuleSample, len(req.Samples), len(req.Samples)+int(last))
	for i := range req.Samples {
		s := &req.Samples[i]
		samples[i].Req = wire.RedeemRequest{Order: s.Order, Customer: s.Customer, Metadata: s.Metadata, Now: s.Now}
	}
	if last == 0 {
		return samples, nil
	}
	list, err := svc.Redemptions(ctx, *c, queries.RedemptionQuery{Page: queries.Page{Limit: int(last)}})
	if err != nil {
		return nil, err
	}
	for _, entry := range list.Data {
		if r := entry.Redemption; r != nil {
			samples = append(samples, RuleSample{redemption: r.ID, Req: asRequested(c, r)})
		}
	}
	return samples, nil
}

// asRequested reconstructs a redemption's request from its stored fields.
func asRequested(c *core.Call, r *wire.Redemption) (req wire.RedeemRequest) {
	req.Metadata, req.Now = r.Metadata, r.Date
	if r.CustomerID != "" {
		req.Customer = &wire.Customer{ID: string(r.CustomerID)}
	}
	if r.Order == nil {
		return req
	}
	o := &wire.Order{SourceID: r.Order.SourceID, Status: r.Order.Status, Currency: r.Order.Currency, Amount: r.Order.InitialAmount, Metadata: r.Order.Metadata}
	if !o.Amount.Set {
		o.Amount = wire.Some(r.Order.Amount)
	}
	for i := range r.Order.Items {
		it := r.Order.Items[i].OrderItem
		if before, ok := it.InitialQuantity.Get(); ok {
			if before == 0 {
				continue // added by the discount
			}
			it.Quantity, it.Amount = it.InitialQuantity, it.InitialAmount
		}
		o.Items = append(o.Items, it)
	}
	req.Order = o
	return req
}

// TryRule evaluates a rule for one order, without a code.
func (svc *Service) TryRule(ctx context.Context, c core.Call, rule *catalog.ValidationRule, rules *discount.Rules, s *RuleSample) (*wire.RuleTestResult, error) {
	r, err := svc.redemption.NewProbe(ctx, &c, &s.Req, pricing.Assumptions{})
	if err != nil {
		return nil, err
	}
	defer r.Release()
	if r.Group = r.Customer.Group; r.Group == nil {
		r.Group = svc.core.Shards[0]
	}
	r.Now = cmp.Or(r.SimulatedTime(), svc.core.Clock.UnixMilli())
	ev := r.Unpriced()
	ev.Cart.AttachProducts()
	ev.Cart.Start()
	p, partRule := new(pricing.Verdict), pricing.Rule{ValidationRule: rule, Rules: rules}
	p.Look, p.Rules = new(shard.Look), []pricing.Rule{partRule}
	ev.Cart.CaptureOrder(p)
	for range rules.Limits() {
		partRule.LimitIndexes = append(partRule.LimitIndexes, -1)
	}
	newRequest := func() discount.RuleRequest {
		q := ev.Rules().RuleRequest(p, &partRule)
		q.Event, q.HideMetadata = s.Event, s.redemption != "" && q.HideCustomer
		for i := range q.Room {
			q.Room[i].Free = !q.Room[i].Nobody
		}
		return q
	}
	q := newRequest()
	rules.Explain(&q, func(discount.RuleCheck) {})
	if err := r.LoadOrderHistory(ctx); err != nil { // the pass above determined whether it is needed
		return nil, err
	}
	q = newRequest()
	decline, details := rules.Check(&q)
	out := &wire.RuleTestResult{RedemptionID: s.redemption, Valid: decline == coupon.OK, Details: details, RuleKey: q.Broken(), Checks: []wire.ExplainCheck{}}
	if decline != coupon.OK {
		out.Key = decline.Key()
	}
	rules.Explain(&q, func(check discount.RuleCheck) {
		out.Checks = append(out.Checks, declines.RenderRuleCheck(check, decline))
	})
	return out, nil
}
