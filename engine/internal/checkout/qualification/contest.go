package qualification

import (
	"cmp"
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerindex"
	"github.com/scrip-engine/scrip/engine/internal/pricing/productindex"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// assumedPrice is the unit price, in minor units, of a product without one in the catalog.
const assumedPrice = 10_000

// cachedOffersMax bounds the loaded offers of a contest, at 2 KB each. A row of a price list is needed
// only while its product is visited.
const cachedOffersMax = 2048

// Contest runs checkout's selection on single products, in a catalog that need not be in the log. It
// reads no counters, and assumes that every contender is eligible. It is not safe for concurrent use.
type Contest struct {
	input      pricing.Input
	workspace  pricing.Workspace
	search     offerindex.Search
	searchedAt int64 // the time of collections in that search
	index      *offerindex.Index

	all     []*Contender
	byEntry map[*offerindex.Entry]*Contender

	loadOffer func(*offerindex.Entry) *pricing.Offer
	offers    map[*Contender]*pricing.Offer // at most cachedOffersMax

	// outcomes caches Select for the most recent item, by quantity and contenders.
	outcomes   map[string]Outcome
	outcomesOf *catalog.Document
}

// Outcome is the result of a selection. It must not be modified.
type Outcome struct {
	Selected []*Contender
	Saving   int64
}

// Contender is a running or scheduled automatic tier that discounts items.
type Contender struct {
	Campaign   *catalog.Campaign
	Discount   *discount.Discount
	Start, End int64 // 0 is unbounded

	// Quantity is the fewest units of one product to which the discount can apply.
	Quantity int64
	// HasAmounts reports whether the discount is more than a percentage.
	HasAmounts bool
	// MixesProducts reports whether the parts of its bundle have different products.
	MixesProducts bool
	// IsConditional reports whether it depends on a rule, the time of day or the store.
	IsConditional bool
	// HasRules reports whether it depends on a rule or the time of day.
	HasRules bool
	// Limits are those of the campaign and the tier.
	Limits []catalog.Limit

	entry    *offerindex.Entry
	local    *discount.Discount // within its rules' scopes, and in the contest's currency
	position uint32             // in Contest.All
}

// KeyOf returns a map key for a number and some contenders of one contest.
func KeyOf(number int64, contenders []*Contender) string {
	key := binary.AppendVarint(make([]byte, 0, 64), number)
	for _, c := range contenders {
		key = binary.AppendUvarint(key, uint64(c.position))
	}

	return string(key)
}

// RunsAt reports whether a time is within the contender's dates.
func (c *Contender) RunsAt(at int64) bool { return c.Start <= at && (c.End == 0 || at < c.End) }

// NewContest returns the contest in planned, which derives from the replicated view applied. currency is
// the project's.
func (svc *Service) NewContest(c *core.Call, applied, planned catalog.View, currency money.Currency) *Contest {
	project := domain.ProjectOf(c, planned)

	t := &Contest{
		input:     pricing.Input{Catalog: svc.redemption.CatalogAt(planned, project), Stacking: new(domain.StackingPolicy(project))},
		workspace: pricing.Workspace{Pool: new(pricing.Pool)},
		index:     svc.redemption.OfferIndex(applied, project.Ordinal).UpdatedTo(planned),
		byEntry:   map[*offerindex.Entry]*Contender{},
		outcomes:  map[string]Outcome{},
		offers:    map[*Contender]*pricing.Offer{},
		loadOffer: func(entry *offerindex.Entry) *pricing.Offer {
			return svc.redemption.PromotionOf(planned, project, entry)
		},
	}

	t.input.Now, t.searchedAt = planned.Time(), max(planned.Time(), svc.core.Clock.UnixMilli())

	// The shared index would keep every product that the contest compiles.
	t.workspace.Products = svc.domain.ProductIndexes.Empty(project.Ordinal).UpdatedTo(planned)

	for _, entry := range t.index.All(contestKinds()) {
		if entry.Tier == nil || entry.Tier.CompiledDiscount.Stage() != discount.StageItems {
			continue
		}

		if local, applies := t.loadOffer(entry).Discount.In(currency, currency); applies {
			contender := newContender(entry)
			contender.local, contender.position = local, uint32(len(t.all))
			t.byEntry[entry], t.all = contender, append(t.all, contender)
		}
	}

	return t
}

func (t *Contest) offerOf(c *Contender) *pricing.Offer {
	if offer := t.offers[c]; offer != nil {
		return offer
	}

	if len(t.offers) == cachedOffersMax {
		clear(t.offers)
	}

	offer := t.loadOffer(c.entry)
	offer.Discount, t.offers[c] = c.local, offer

	return offer
}

func contestKinds() []offerindex.Kind {
	return []offerindex.Kind{offerindex.AutomaticTier, offerindex.RegularPrice}
}

func newContender(entry *offerindex.Entry) *Contender {
	m, tier := entry.Campaign, entry.Tier
	discount := tier.CompiledDiscount.Wire()
	hasRules := len(tier.Rules)+len(m.Schedule)+len(tier.Schedule) > 0

	return &Contender{
		Campaign: m,
		Discount: &tier.CompiledDiscount,
		Start:    max(m.Start, tier.Start),
		End:      min(cmp.Or(m.End, tier.End), cmp.Or(tier.End, m.End)),
		Quantity: leastQuantity(discount),

		HasAmounts:    discount.HasAmounts(),
		MixesProducts: mixesProducts(discount),
		IsConditional: hasRules || len(m.Branches) > 0,
		HasRules:      hasRules,
		Limits:        slices.Concat(m.Limits, tier.Limits),

		entry: entry,
	}
}

func mixesProducts(d *wire.Discount) bool {
	differs := func(part wire.BundleItem) bool { return !slices.Equal(part.Of, d.Bundle[0].Of) }

	return d.Buy != nil || slices.ContainsFunc(d.Bundle, differs)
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
	defer t.workspace.Release()

	hasPrice = t.setOrder(item, 1)

	lines := t.workspace.Lines(t.input.Catalog, t.input.Order.Items, t.searchedAt)

	for _, entry := range t.index.Match(&t.search, lines, offerindex.Query{Kinds: contestKinds()}) {
		if c := t.byEntry[entry]; c != nil {
			contenders = append(contenders, c)
		}
	}

	if len(contenders) == 0 {
		return nil, hasPrice
	}

	trial, isPriced := pricing.NewContest(&t.input, &t.workspace)
	defer trial.Release()

	// The index also returns offers that turn out not to match.
	return slices.DeleteFunc(contenders, func(c *Contender) bool { return !isPriced || !trial.Involves(t.offerOf(c), 0) }), hasPrice
}

// Select returns the contenders that checkout would apply to some units of an item.
func (t *Contest) Select(item *catalog.Document, quantity int64, contenders []*Contender) Outcome {
	if t.outcomesOf != item {
		t.outcomesOf = item
		clear(t.outcomes)
	}

	key := KeyOf(quantity, contenders)

	outcome, isKnown := t.outcomes[key]
	if !isKnown {
		outcome = t.run(item, quantity, contenders)
		t.outcomes[key] = outcome
	}

	return outcome
}

func (t *Contest) run(item *catalog.Document, quantity int64, contenders []*Contender) (outcome Outcome) {
	defer t.workspace.Release()

	t.setOrder(item, quantity)

	trial, isPriced := pricing.NewContest(&t.input, &t.workspace)
	defer trial.Release()

	if !isPriced {
		return Outcome{}
	}

	offers := make([]*pricing.Offer, len(contenders))
	for i, c := range contenders {
		offers[i] = t.offerOf(c)
	}

	for _, pick := range trial.Select(offers) {
		outcome.Selected = append(outcome.Selected, contenders[pick.Offer])
		outcome.Saving += pick.Saving
	}

	return outcome
}

// Stored returns the content of a product or SKU.
func (t *Contest) Stored(item *catalog.Document) productindex.Item {
	line := lineOf(item, 1)

	return t.workspace.Products.FindLine(&line)
}

// PriceOf returns the catalog price of a product or SKU in the project's currency.
func (t *Contest) PriceOf(item *catalog.Document) (price int64, hasPrice bool) {
	stored := t.Stored(item)

	return stored.Price(t.input.Project, t.input.Project.Currency)
}

func lineOf(item *catalog.Document, quantity int64) wire.OrderItem {
	line := wire.OrderItem{SourceID: item.Key, ProductID: item.ID, Quantity: wire.Some(quantity)}
	if item.Kind == catalog.DocumentSKU {
		line.ProductID, line.SKUID = "", item.ID
	}

	return line
}

func (t *Contest) setOrder(item *catalog.Document, quantity int64) (hasPrice bool) {
	in, line := &t.input, lineOf(item, quantity)

	price, hasPrice := t.PriceOf(item)
	if !hasPrice {
		price = assumedPrice
	}

	line.Price = wire.Some(price)
	in.Order = &wire.Order{Items: []wire.OrderItem{line}}

	return hasPrice
}
