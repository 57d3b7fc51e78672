package offerindex

import (
	"cmp"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/prefetch"
	"github.com/scrip-engine/scrip/promo"
)

// Tier is a promotion tier with everything that the catalog has about it, so that a request looks up
// nothing but its counters.
type Tier struct {
	*domain.Tier

	Code    domain.CodeRef        // of its hidden code
	Terms   *domain.CompiledTerms // nil if it has none
	Rules   []Rule                // the campaign's, followed by its own
	Counted []catalog.Limit       // the campaign's limits, joined with its own and its counters
	Benefit promo.Benefit         // of its discount
}

// Rule is a validation rule with its compiled form.
type Rule struct {
	Stored   *catalog.ValidationRule // nil if deleted
	Compiled *promo.Rules            // nil if unreadable
}

// compileTier returns nil if the tier's terms are unreadable.
func (ix *Index) compileTier(e *Entry, decoded *domain.Tier) *Tier {
	project, code := ix.view.Project(ix.project), []byte(e.Document.ID)
	t := &Tier{Tier: decoded, Code: ix.domain.RefByText(project, code), Counted: decoded.CountedIn(e.Campaign)}
	t.Benefit = decoded.CompiledDiscount.BenefitIn(e.Campaign.Ordinal)

	if d, hasTerms := ix.view.DocumentByRef(ix.project, catalog.DocumentTerms, ix.domain.TermsKey(project, code)); hasTerms {
		terms, readable := ix.domain.Terms.Of(d)
		if !readable {
			return nil
		}

		t.Terms = terms
	}

	for rule := range domain.RulesOfCode(ix.view, ix.project, e.Campaign, t.Terms) {
		compiled, _ := ix.compile(rule)
		t.Rules = append(t.Rules, Rule{Stored: rule, Compiled: compiled})
	}

	return t
}

// FindTier returns the entry of an enabled tier, or nil.
func (ix *Index) FindTier(id string) *Entry {
	d, ok := ix.view.DocumentByRef(ix.project, catalog.DocumentTier, id)
	if !ok {
		return nil
	}

	_, e, _ := ix.entries.Get(d.Ordinal)

	return e
}

// Prefetch loads the tiers of entries into the CPU cache. Each pass follows one more pointer, so that
// the cache misses of different entries overlap.
func Prefetch(entries []*Entry) {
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
		prefetch.SharedSlice(t.Counted)
	})

	eachTier(func(t *Tier) {
		prefetch.SharedSlice(t.CompiledDiscount.ApplicableTo)
		prefetch.String(t.Name)
	})

	eachTier(func(t *Tier) {
		if targets := t.CompiledDiscount.ApplicableTo; len(targets) > 0 {
			prefetch.String(cmp.Or(targets[0].ID, targets[0].SourceID))
		}
	})
}
