package offerindex

import (
	"cmp"

	"github.com/scrip-engine/scrip/engine/internal/pricing/invertedindex"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Kind classifies offers, so that a query does not visit those that it cannot use.
type Kind uint8

// Values of Kind.
const (
	AutomaticTier Kind = iota // a tier of an automatic campaign
	ManualTier                // any other tier
	Stack                     // a promotion stack
	Campaign                  // a code that a campaign could issue
	RegularPrice              // a blank row of a price list
	kinds
)

// campaignBit distinguishes campaign ordinals from document ordinals in the ID of an entry.
const campaignBit = 1 << 31

// Entry is an enabled offer. It must not be modified.
type Entry struct {
	Campaign *catalog.Campaign
	Document *catalog.Document // the tier or stack; nil for a campaign of codes
	Tier     *Tier             // nil for other offers, and if the tier's terms are unreadable

	id        uint32
	kind      Kind
	hierarchy int64 // of a tier

	discountNeeds []invertedindex.Need // of the discount, within the scopes of the rules
	ruleNeeds     []invertedindex.Need // of the rules' conditions

	// The entry's places in the tables.
	posted     invertedindex.Need
	postedNear invertedindex.Need
	links      []invertedindex.Key
	rung       *rung
}

// IsOffered reports whether a campaign of codes is an offer. Other cards are sold, not offered.
func IsOffered(c *catalog.Campaign) bool {
	return c.Voucher.Type == wire.VoucherDiscount || c.Voucher.Type == wire.VoucherGift && c.Claimable
}

func (ix *Index) isEnabled(c *catalog.Campaign) bool {
	return c != nil && c.Active && ix.view.IsLive(c)
}

// newEntry returns nil if there is no such offer. Stacks and cards have no discount.
func (ix *Index) newEntry(id uint32) (*Entry, *discount.Discount) {
	if id&campaignBit != 0 {
		c := ix.view.Campaign(id &^ campaignBit)
		if !ix.isEnabled(c) || offerterms.IsPromotion(c) || !IsOffered(c) {
			return nil, nil
		}

		discount, _ := ix.domain.Discounts.Of(c, new(tables.CodeView))

		return &Entry{Campaign: c, id: id, kind: Campaign}, discount
	}

	d := ix.view.Document(id)
	if d == nil || !ix.isEnabled(ix.view.Campaign(d.Campaign)) {
		return nil, nil
	}

	e := &Entry{Campaign: ix.view.Campaign(d.Campaign), Document: d, id: id, kind: Stack}
	if d.Kind == catalog.DocumentStack {
		return e, nil
	}

	tier, ok := ix.domain.Tiers.Of(d)
	if !ok || !ix.view.IsLiveTier(d) {
		return nil, nil
	}

	e.kind, e.hierarchy = ManualTier, tier.Hierarchy
	if e.Campaign.Automatic {
		e.kind = AutomaticTier
	}

	if e.Campaign.Automatic && offerterms.IsRegularPrice(e.Campaign, &tier.CompiledDiscount) {
		e.kind = RegularPrice
	}

	e.Tier = ix.compileTier(e, tier)
	e.links = append(e.links, invertedindex.NameKey(d.ID))

	return e, &tier.CompiledDiscount
}

// linkRules returns the readable rules of an offer, and records that the entry depends on them.
func (ix *Index) linkRules(e *Entry) (rules []*discount.Rules) {
	link := func(id string) {
		e.links = append(e.links, invertedindex.NameKey(id))

		rule, _ := ix.view.ValidationRuleByID(ix.project, id)
		if compiled, ok := ix.compile(rule); ok {
			rules = append(rules, compiled)
		}
	}

	for _, assigned := range e.Campaign.Rules {
		link(ix.view.ValidationRule(assigned.Rule).ID)
	}

	if e.Document == nil {
		return rules
	}

	termsKey := ix.domain.TermsKey(ix.view.Project(ix.project), []byte(e.Document.ID))
	e.links = append(e.links, invertedindex.NameKey(termsKey)) // also without terms, which may be added later

	if d, ok := ix.view.DocumentByRef(ix.project, catalog.DocumentTerms, termsKey); ok {
		if terms, ok := ix.domain.Terms.Of(d); ok && terms.Rule != "" {
			link(terms.Rule)
		}
	}

	return rules
}

func (ix *Index) setNeeds(e *Entry, benefit *discount.Discount, rules []*discount.Rules) {
	own, _ := invertedindex.HashNeeds(benefit.LineNeeds())
	e.discountNeeds = ix.admit(nil, own...)

	for _, r := range rules {
		conditions, fields := invertedindex.HashNeeds(r.LineNeeds())
		e.ruleNeeds = ix.admit(e.ruleNeeds, conditions...)
		e.links = append(e.links, fields...)

		if benefit.Kind == discount.Unit {
			continue // free items ignore scopes
		}

		// A scope without lines does not decline the offer. It only leaves it without effect.
		scope, _ := invertedindex.HashNeeds(r.Scope().LineNeeds())
		for _, n := range scope {
			e.discountNeeds = ix.admit(e.discountNeeds, append(n, invertedindex.NoEffect))
		}
	}
}

const (
	// needKeysMax bounds the keys in a project's needs, at about 24 bytes each.
	needKeysMax = 400_000
	// Needs of more than shortNeedMax keys can take only half of that.
	shortNeedMax = 20
)

// admit appends the needs that fit. Omitting one only makes its offer a candidate more often.
func (t *sharedTables) admit(dst []invertedindex.Need, needs ...invertedindex.Need) []invertedindex.Need {
	for _, n := range needs {
		limit := needKeysMax
		if len(n) > shortNeedMax {
			limit /= 2
		}

		if t.needKeys+len(n) <= limit {
			t.needKeys += len(n)
			dst = append(dst, n)
		}
	}

	return dst
}

// identity returns the offer's public ID and creation time.
func (e *Entry) identity() (id string, created int64) {
	if e.Document == nil {
		return e.Campaign.ID, e.Campaign.Created
	}

	return e.Document.ID, e.Document.Created
}

// compareEntries orders by campaign, and within one lists the tiers by hierarchy, then the stacks.
func compareEntries(a, b *Entry) int {
	return cmp.Or(
		cmp.Compare(a.Campaign.Ordinal, b.Campaign.Ordinal),
		cmp.Compare(a.kind, b.kind),
		cmp.Compare(a.hierarchy, b.hierarchy),
		cmp.Compare(a.id, b.id),
	)
}
