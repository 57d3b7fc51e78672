package redemption

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/offerindex"
	"github.com/scrip-engine/scrip/engine/internal/selection"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// assumedPrice is the unit price, in minor units, of a product without one in the catalog.
const assumedPrice = 10_000

// Contest runs checkout's selection on single products, in a catalog that need not be in the log. It
// reads no counters, and assumes that every contender is eligible. It is not safe for concurrent use.
type Contest struct {
	input Input
	index *offerindex.Index
	rules selection.Rules

	all     []*Contender
	byEntry map[*offerindex.Entry]*Contender
}

// Contender is a running or scheduled automatic tier that discounts items.
type Contender struct {
	Campaign   *catalog.Campaign
	Discount   *promo.Discount
	Start, End int64 // 0 is unbounded

	// Quantity is the fewest units of one product to which the discount can apply.
	Quantity int64
	// HasAmounts reports whether the discount is more than a percentage.
	HasAmounts bool
	// IsConditional reports whether it depends on a rule, the time of day or the store.
	IsConditional bool

	code loadedCode
}

// RunsAt reports whether a time is within the contender's dates.
func (c *Contender) RunsAt(at int64) bool { return c.Start <= at && (c.End == 0 || at < c.End) }

// NewContest returns the contest in planned, which derives from the replicated view applied. currency is
// the project's.
func (svc *Service) NewContest(c *core.Call, applied, planned catalog.View, currency coupon.Currency) *Contest {
	project := domain.ProjectOf(c, planned)

	t := &Contest{
		input:   Input{Service: svc, Call: c, View: planned, Project: project, Now: planned.Time(), req: new(wire.RedeemRequest)},
		index:   svc.offers.At(applied, project.Ordinal).UpdatedTo(planned),
		rules:   selection.Rules{StackingRules: new(domain.StackingRules(project))},
		byEntry: map[*offerindex.Entry]*Contender{},
	}

	t.rules.LimitsTotal, t.rules.LimitsCategories = promotionLimits(project)
	t.input.rules = t.rules.StackingRules

	// The shared index would keep every product that the contest compiles.
	t.input.carts.products = svc.domain.ProductIndexes.Empty(project.Ordinal).UpdatedTo(planned)

	for _, entry := range t.index.All(contestKinds()) {
		if entry.Tier == nil || entry.Tier.CompiledDiscount.Stage() != promo.StageItems {
			continue
		}

		contender := t.newContender(entry)

		if local, applies := contender.code.discount.In(currency, currency); applies {
			contender.code.discount = local
			t.byEntry[entry], t.all = contender, append(t.all, contender)
		}
	}

	return t
}

func contestKinds() []offerindex.Kind { return []offerindex.Kind{offerindex.AutomaticTier} }

func (t *Contest) newContender(entry *offerindex.Entry) *Contender {
	m, tier := entry.Campaign, entry.Tier

	c := &Contender{
		Campaign: m,
		Discount: &tier.CompiledDiscount,
		Start:    max(m.Start, tier.Start),
		End:      min(cmp.Or(m.End, tier.End), cmp.Or(tier.End, m.End)),
		Quantity: leastQuantity(tier.CompiledDiscount.Wire()),

		HasAmounts:    tier.CompiledDiscount.Wire().HasAmounts(),
		IsConditional: len(tier.Rules)+len(m.Branches)+len(m.Schedule)+len(tier.Schedule) > 0,
	}

	c.code = loadedCode{Campaign: m, tier: entry.Document, promotion: tier.Tier, indexed: entry, automatic: true, exists: true}
	c.code.Look = &shard.Look{View: shard.CodeView{Campaign: m.Ordinal}}
	c.code.requested = &wire.Redeemable{Object: wire.ObjectPromotionTier, ID: entry.Document.ID}

	ld := loader{Input: t.input}
	ld.loadRules(&c.code)
	ld.loadDiscount(&c.code)

	return c
}

func leastQuantity(d *wire.Discount) (units int64) {
	if d.Buy != nil {
		return d.Buy.Quantity.Value + 1
	}

	for _, item := range d.Bundle {
		units += item.Quantity
	}

	return max(units, 1)
}

// All returns every contender, from the oldest campaign to the newest.
func (t *Contest) All() []*Contender { return t.all }

// For returns the contenders for a product or SKU in the order of All, and whether it has a price.
func (t *Contest) For(item *catalog.Document) (contenders []*Contender, hasPrice bool) {
	defer t.input.releaseCarts()

	hasPrice = t.setOrder(item, 1)

	for _, entry := range t.input.matchIn(t.index, t.input.req.Order.Items, offerindex.Query{Kinds: contestKinds()}) {
		if c := t.byEntry[entry]; c != nil {
			contenders = append(contenders, c)
		}
	}

	if len(contenders) == 0 {
		return nil, hasPrice
	}

	ev, isPriced := t.evaluate()
	defer ev.Release()

	// The index also returns offers that turn out not to match.
	return slices.DeleteFunc(contenders, func(c *Contender) bool { return !isPriced || !ev.Stack.Bid(c.code.discount).Involves(0) }), hasPrice
}

// Select returns the contenders that checkout would apply to some units of an item.
func (t *Contest) Select(item *catalog.Document, quantity int64, contenders []*Contender) (selected []*Contender) {
	defer t.input.releaseCarts()

	t.setOrder(item, quantity)

	ev, isPriced := t.evaluate()
	defer ev.Release()

	if !isPriced {
		return nil
	}

	offers := make([]selection.Offer, len(contenders))
	for i, c := range contenders {
		part := Part{loadedCode: c.code}
		offers[i] = selection.Offer{Discount: ev.withSharingRules(&part, part.discount), Class: part.class(), Campaign: c.Campaign.Ordinal, Budget: coupon.AmountMax}
	}

	for _, pick := range selection.Select(&ev.Stack, offers, &t.rules, &ev.selection.work).Picks {
		selected = append(selected, contenders[pick.Offer])
	}

	return selected
}

func (t *Contest) setOrder(item *catalog.Document, quantity int64) (hasPrice bool) {
	in := &t.input
	line := wire.OrderItem{SourceID: item.Key, ProductID: item.ID, Quantity: wire.Some(quantity)}

	if item.Kind == catalog.DocumentSKU {
		line.ProductID, line.SKUID = "", item.ID
	}

	stored := in.products().FindLine(&line)

	price, hasPrice := stored.Price(in.Project, in.Project.Currency)
	if !hasPrice {
		price = assumedPrice
	}

	line.Price = wire.Some(price)
	in.req.Order = &wire.Order{Items: []wire.OrderItem{line}}

	return hasPrice
}

func (t *Contest) evaluate() (ev *Evaluation, isPriced bool) {
	ev = NewEvaluation(&t.input)
	ev.Cart.Order.ByUnit, ev.PurchasedOnly = true, true
	ev.AttachProducts()

	return ev, ev.Price() == coupon.OK
}
