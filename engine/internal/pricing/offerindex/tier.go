package offerindex

import (
	"cmp"
	"slices"
	"unique"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/invertedindex"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/sys/prefetch"
)

// Tier is a promotion tier with everything that the catalog has about it, so that a request looks up
// nothing but its counters.
type Tier struct {
	*offerterms.Tier

	Code    domain.CodeRef            // of its hidden code
	Terms   *offerterms.CompiledTerms // nil if it has none
	Rules   []Rule                    // the campaign's, followed by its own
	Counted []catalog.Limit           // the campaign's limits, joined with its own and its counters

	// WithBenefit is the discount with its discount.Benefit, which is slow to compute. In a sale it comes
	// from discount.Discount.AsSale instead.
	WithBenefit *discount.Discount
}

// Rule is a validation rule with its compiled form.
type Rule struct {
	Stored   *catalog.ValidationRule // nil if deleted
	Compiled *discount.Rules         // nil if unreadable
}

// compileTier returns nil if the tier's terms are unreadable.
func (ix *Index) compileTier(e *Entry, decoded *offerterms.Tier) *Tier {
	project, code := ix.view.Project(ix.project), []byte(e.Document.ID)
	t := &Tier{Tier: decoded, Code: ix.domain.RefByText(project, code), Counted: countedOf(decoded, e.Campaign)}

	t.WithBenefit = &decoded.CompiledDiscount
	if e.Campaign.Sale && t.WithBenefit.IsPerUnit() {
		t.WithBenefit = t.WithBenefit.AsSale()
	}

	// This comes last, since a copy of its result would keep the result in memory too.
	if benefit := decoded.CompiledDiscount.BenefitIn(e.Campaign.Ordinal); benefit != (discount.Benefit{}) {
		t.WithBenefit = t.WithBenefit.WithUse(discount.Use{Benefit: benefit})
	}

	if d, hasTerms := ix.view.DocumentByRef(ix.project, catalog.DocumentTerms, ix.domain.TermsKey(project, code)); hasTerms {
		terms, readable := ix.domain.Terms.Of(d)
		if !readable {
			return nil
		}

		t.Terms = terms
	}

	for rule := range offerterms.RulesOfCode(ix.view, ix.project, e.Campaign, t.Terms) {
		compiled, _ := ix.compile(rule)
		t.Rules = append(t.Rules, Rule{Stored: rule, Compiled: compiled})
	}

	return t
}

// countedOf returns the same slice for all tiers without a limit, such as the rows of a price list.
func countedOf(tier *offerterms.Tier, m *catalog.Campaign) []catalog.Limit {
	if len(tier.Limits)+len(m.Limits) == 0 {
		return domain.TierCounters[:]
	}

	return withSharedNames(tier.CountedIn(m))
}

// withSharedNames returns a copy of limits whose scopes and measures all tiers share, so that comparing
// them causes no cache miss.
func withSharedNames(limits []catalog.Limit) []catalog.Limit {
	limits = slices.Clone(limits)

	for i := range limits {
		l := &limits[i]
		l.Scope, l.Measure = unique.Make(l.Scope).Value(), unique.Make(l.Measure).Value()
	}

	return limits
}

// FindTiers returns the entry of each tier, or nil for one that is disabled or has ended.
func (ix *Index) FindTiers(ids []string) []*Entry {
	const typicalTiersMax = 32

	ordinals := make([]uint32, 0, typicalTiersMax)
	for _, id := range ids {
		ordinals = ix.links.AppendIDs(ordinals, invertedindex.NameKey(id))
	}

	entries := make([]*Entry, len(ids))

	for _, e := range ix.appendEntries(make([]*Entry, 0, typicalTiersMax), ordinals) {
		if id, _ := e.identity(); slices.Contains(ids, id) {
			entries[slices.Index(ids, id)] = e
		}
	}

	return entries
}

// appendEntries appends the entries with the given IDs, and prefetches them.
func (ix *Index) appendEntries(dst []*Entry, ids []uint32) []*Entry {
	for _, id := range ids {
		_, e, _ := ix.entries.Get(id)
		prefetch.Shared(e)
		dst = append(dst, e)
	}

	prefetchTiers(dst[len(dst)-len(ids):])

	return dst
}

// prefetchTiers loads the tiers of entries into the CPU cache. Each pass follows one more pointer, so that
// the cache misses of different entries overlap.
func prefetchTiers(entries []*Entry) {
	eachTier := func(visit func(*Tier)) {
		for _, e := range entries {
			if e.Tier != nil {
				visit(e.Tier)
			}
		}
	}

	for _, e := range entries {
		prefetch.Shared(e.Campaign)
		prefetch.Line(e.Document)
	}

	eachTier(prefetch.Shared[Tier])

	eachTier(func(t *Tier) {
		prefetch.Shared(t.Tier)
		prefetch.SharedSlice(t.Code.Query.Folded)
		prefetch.Line(&t.Counted[0])

		if t.WithBenefit != &t.CompiledDiscount {
			prefetch.Shared(t.WithBenefit)
		}
	})

	eachTier(func(t *Tier) {
		prefetch.SharedSlice(t.CompiledDiscount.ApplicableTo)
	})

	eachTier(func(t *Tier) {
		if targets := t.CompiledDiscount.ApplicableTo; len(targets) > 0 {
			prefetch.String(cmp.Or(targets[0].ID, targets[0].SourceID))
		}
	})
}
