package redemption

import (
	"sync"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/checkout/declines"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/customers"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerindex"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Replayer evaluates past orders against a fixed catalog version and the counters of a private
// shard. It reads live customer profiles and writes nothing. It is not safe for concurrent use.
type Replayer struct {
	co      checkout
	request wire.RedeemRequest
	results []ReplayResult
	body    shard.Order

	index func() *offerindex.Index // of the fixed catalog version
}

// ReplayCode is a code or promotion tier in the private shard.
type ReplayCode struct {
	wire.Redeemable
	Slot    uint16
	Ordinal uint32
}

// ReplayResult is the outcome of one code. Applied is false and Outcome is OK if the stacking rules
// skipped it.
type ReplayResult struct {
	Applied  bool
	Discount int64
	Outbid   bool // other automatic promotions won its units
	ReplayDecline
}

// ReplayDecline is the reason for a decline, with the limit or rule condition that caused it.
type ReplayDecline struct {
	Outcome                 coupon.Outcome
	LimitScope, LimitPeriod string
	Rule                    *catalog.ValidationRule
	RuleKey                 string
}

// NewReplayer returns a Replayer for a project.
func (svc *Service) NewReplayer(v catalog.View, project uint32, state *shard.Shard) (*Replayer, error) {
	filter, err := core.NewBloomFilter()
	if err != nil {
		return nil, err
	}
	// A service of its own keeps replays out of the server's metrics.
	private := &Service{core: svc.core, node: svc.node, domain: svc.domain, render: svc.render, lists: svc.lists,
		customers: svc.customers, orderState: svc.orderState, Declines: svc.Declines, Metrics: newMetrics(nil)}
	call := core.SystemCall(project)
	r := new(Replayer)
	r.index = sync.OnceValue(func() *offerindex.Index { return svc.offers.At(v, project) })
	r.request.Options.ApplicationMode = wire.ModePartial
	r.co.init(private, &call, &r.request)
	r.co.readOnly = true // skips the tier counters that only reports read
	r.co.Group = &core.ShardGroup{State: state, Bloom: filter}
	r.co.UseView(v)
	return r, nil
}

// SelectAutomatically makes Evaluate choose among the tiers of automatic campaigns, as a checkout with
// automatic promotions does.
func (r *Replayer) SelectAutomatically(on bool) {
	r.co.automatic = automaticMode{enabled: on, selects: on}
}

// SetOrder selects the order to evaluate. id is zero for a guest, and need not exist in any shard.
func (r *Replayer) SetOrder(order *wire.Order, at int64, id coupon.ID, customer *wire.Customer, past discount.Past) {
	r.co.releaseCarts() // the caller may reuse the order's memory
	r.request.Order, r.request.Now, r.request.Customer = order, wire.Time(at), nil
	r.co.Customer = customers.CustomerRef{}
	if id != (coupon.ID{}) {
		r.request.Customer = customer
		r.co.Customer = customers.CustomerRef{ID: id, Source: domain.CustomerName{ID: id}.Mark()}
	}
	r.co.orderHistory = customerHistory{loaded: true, Past: past}
}

// MatchingTiers returns the IDs of the enabled automatic tiers that may apply to the order.
func (r *Replayer) MatchingTiers() (ids []string) {
	query := offerindex.Query{Kinds: []offerindex.Kind{offerindex.AutomaticTier, offerindex.RegularPrice}}

	for _, entry := range r.co.matchIn(r.index(), r.request.Order.Items, query) {
		ids = append(ids, entry.Document.ID)
	}

	return ids
}

// Evaluate applies codes to the order under the project's stacking rules, omitting declined ones.
// It returns a result per code, valid until the next call.
func (r *Replayer) Evaluate(codes []*ReplayCode) []ReplayResult {
	co := &r.co
	co.setResult(nil)
	co.Codes = co.buf.newCodes(len(codes))
	for i, code := range codes {
		p := &co.Codes[i]
		p.Index, p.Requested = i, &code.Redeemable
		p.Ref.Known, p.Ref.Group = true, co.Group
		p.Ref.Query = shard.Query{Project: co.Project.Ordinal, ByPlace: true, Slot: code.Slot, Ordinal: code.Ordinal}
	}
	co.assume.AnyChannel = true // loads no per-store or per-identifier limits
	co.loadCodes()
	co.assume.AnyChannel = false
	for i := range co.Codes {
		co.Codes[i].assumeRunning(&co.requestState)
		co.Codes[i].IsPromotion = co.automatic.enabled && co.Codes[i].IsAutomaticTier()
	}
	co.priceAgain()

	r.results = r.results[:0]
	for i := range co.result.Verdicts {
		p := &co.result.Verdicts[i]
		outbid := p.Selection != nil && p.Selection.Lost == wire.LostOutbid
		r.results = append(r.results, ReplayResult{Outbid: outbid, ReplayDecline: replayDecline(p)})
	}
	for _, p := range co.result.Applied {
		r.results[p.Index] = ReplayResult{Applied: true, Discount: p.Use.Applied}
	}
	return r.results
}

// assumeRunning lifts the code's status, dates, stores and owner. Its schedules still apply.
func (p *loadedCode) assumeRunning(in *requestState) {
	p.Facts.CampaignOff, p.Facts.CampaignFrom, p.Facts.CampaignUntil = false, tables.AlwaysFrom, tables.AlwaysUntil
	p.Look.View.Holder, p.WrongStore = coupon.ID{}, false
	if !p.Closed || len(p.Windows) == 0 {
		return
	}
	p.Closed = false
	zone := in.zoneOf(p.Campaign)
	for _, w := range p.Windows {
		open, _ := w.At(in.Now, originBefore(w.Every, w.Origin, in.Now, zone), zone)
		p.Closed = p.Closed || !open
	}
}

// originBefore moves the origin of a recurring window back by whole intervals until it precedes at.
func originBefore(every discount.Span, origin, at int64, zone *time.Location) int64 {
	if every == (discount.Span{}) {
		return origin
	}
	start := time.UnixMilli(origin).In(zone)
	for n := 48; origin > at; n *= 2 { // multiples of four years keep the day of the month
		origin = every.After(start, -n).UnixMilli()
	}
	return origin
}

func replayDecline(p *pricing.Verdict) ReplayDecline {
	if !p.Check.Refuses {
		return ReplayDecline{}
	}
	d := ReplayDecline{Outcome: p.Check.Outcome, LimitScope: declines.LimitScope(&p.Check)}
	if p.FailedLimit > 0 {
		l := p.Limits[p.FailedLimit-1]
		d.LimitScope, d.LimitPeriod = l.Scope, l.Period
	}
	// A missing customer or an exhausted limit can take precedence over an unmet rule. Reporting both
	// separates the orders that would not have qualified anyway.
	if d.Outcome == p.Violation.Outcome || d.Outcome == coupon.MissingCustomer || d.LimitScope != "" {
		d.Rule, d.RuleKey = p.Violation.Rule, p.Violation.Key
	}
	return d
}

// Proposal returns the command body for the last evaluation, in which a code must have applied. It
// omits the lines and details that only readers of the record need.
func (r *Replayer) Proposal() *shard.Order {
	ev := r.co.result
	q := &r.body
	*q = shard.Order{Project: r.co.Project.Ordinal, Currency: ev.Cart.Currency.Numeric(), Customer: r.co.Customer.ID,
		Anchor: ev.Applied[0].Use.Ordinal, Parts: q.Parts[:0]}
	for _, p := range ev.Applied {
		q.Amount = max(q.Amount, p.Use.Order)
		q.Parts = append(q.Parts, proposed(p))
	}
	return q
}
