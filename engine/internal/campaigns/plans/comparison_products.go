package plans

import (
	"cmp"
	"context"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/checkout/qualification"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
)

const (
	// comparedBytesMax bounds the memory of a ProductComparison. Each write counts with its content and
	// comparedBytesEach.
	comparedBytesMax  = 16 << 20
	comparedBytesEach = 256
)

// ProductComparison warns of the prices that result from writing products or SKUs. It is not safe for
// concurrent use.
type ProductComparison struct {
	svc  *Service
	call *core.Call

	hasPromotions bool

	entries   []catalog.DocumentEntry
	positions map[string]int // in entries, by source ID
	bytes     int
	isPartial bool
}

// CompareProducts returns an empty comparison for the caller's project.
func (svc *Service) CompareProducts(c *core.Call) *ProductComparison {
	pc := &ProductComparison{svc: svc, call: c, positions: map[string]int{}}

	for m := range svc.core.Catalog.View().LiveCampaigns(c.Caller.Project) {
		pc.hasPromotions = pc.hasPromotions || m.Automatic
	}

	return pc
}

// Add records a write, which replaces an earlier one with its source ID.
func (pc *ProductComparison) Add(write *campaigns.ProductWrite) {
	at, isRepeated := pc.positions[write.Entry.Key]
	keepsPrice := write.IsUnchanged() || write.Old == nil && !pc.hasPromotions

	switch {
	case keepsPrice && !isRepeated:
		return
	case pc.bytes > comparedBytesMax:
		pc.isPartial = true
		return
	case isRepeated:
		pc.entries[at] = write.Entry
	default:
		pc.positions[write.Entry.Key] = len(pc.entries)
		pc.entries = append(pc.entries, write.Entry)
	}

	pc.bytes += len(write.Entry.Body) + comparedBytesEach
}

// Notes returns the warnings about all writes.
func (pc *ProductComparison) Notes(ctx context.Context) ([]string, error) {
	if len(pc.entries) == 0 {
		return nil, nil
	}

	applied := pc.svc.core.Catalog.View()

	s, err := pc.svc.shopOf(pc.call, applied.At(pc.svc.core.Clock.UnixMilli()))
	if err != nil {
		return nil, err
	}

	trial, items := s.view.TryDocuments(s.project.Ordinal, pc.entries)

	before := &itemPricer{contest: s.qualification.NewContest(pc.call, applied, s.view, s.currency), now: s.view.Time()}
	after := &itemPricer{contest: s.qualification.NewContest(pc.call, applied, trial, s.currency), now: s.view.Time()}

	var prices []comparedPrice

	for _, item := range items {
		if err := ctx.Err(); err != nil {
			return nil, err
		}

		p := compareItem(before, after, s.view.Document(item.Ordinal), item)
		if before.isSpent() || after.isSpent() {
			pc.isPartial = true
			break
		}

		prices = append(prices, p)
	}

	notes := comparePrices(prices, s.view.Time()).notes()
	if pc.isPartial {
		notes = append(notes, fmt.Sprintf("Prices were checked for only %d products, so others may be reduced further", len(prices)))
	}

	return notes, nil
}

// compareItem compares two versions of a product or SKU, of which old may be nil. A cut of the catalog
// price counts as a reduction: from 10.00 to 2.00 with 1.00 off is 90%.
func compareItem(before, after *itemPricer, old, item *catalog.Document) comparedPrice {
	p := comparedPrice{id: cmp.Or(item.Key, item.ID)}

	var oldPrice int64

	if old != nil {
		oldPrice, _ = before.contest.PriceOf(old)
		p.before = before.stateOf(old, oldPrice)
	}

	p.after = after.stateOf(item, oldPrice)

	return p
}

// itemPricer prices products and SKUs in one version of the catalog.
type itemPricer struct {
	contest *qualification.Contest
	now     int64
	work    int // as in overlapSearch
}

func (p *itemPricer) isSpent() bool { return p.work > overlapWorkMax }

// stateOf returns the state of an item, whose regular price is the higher of its own and formerPrice. The
// result is incomplete once p is spent.
func (p *itemPricer) stateOf(item *catalog.Document, formerPrice int64) (state priceState) {
	contenders, hasPrice := p.contest.For(item)
	p.work += lookupWork + len(contenders)

	price, _ := p.contest.PriceOf(item)
	regular := max(price, formerPrice)

	if hasPrice {
		state.reduction = reductionOf(regular, price)
	}

	for period, running := range periodsOf(contenders, p.now) {
		state.isDiscounted, state.end = true, period.end

		if hasPrice {
			state.reduction = max(state.reduction, p.deepestReduction(item, price, regular, running))
		}
	}

	return state
}

// deepestReduction returns the most that some promotions take off the regular price, in any channel.
func (p *itemPricer) deepestReduction(item *catalog.Document, price, regular int64, running []*qualification.Contender) (deepest float64) {
	for _, c := range running {
		if p.isSpent() {
			break
		}

		for rivals := range rivalsOf(c, running) {
			p.work += len(running)

			saving := p.contest.Select(item, c.Quantity, rivals).Saving
			deepest = max(deepest, reductionOf(regular*c.Quantity, price*c.Quantity-saving))
		}
	}

	return deepest
}
