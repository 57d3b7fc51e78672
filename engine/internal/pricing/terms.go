package pricing

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/engine/internal/pricing/saleterms"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// termsBuffers is the memory for the terms of a sale that a Result reuses.
type termsBuffers struct {
	record   saleterms.Record
	mentions discount.Mentions
	answers  []discount.Answer // backs the lines of record.Collections
	encoded  []byte
}

func (r *Result) hasQuotedTerms() bool { return r.report != nil && r.report.terms != nil }

// RecordTerms sets r.SaleTerms. siblings returns the other tiers of the automatic campaigns whose tier the
// request names. withConfinedRows is false while the cluster cannot store those.
func (r *Result) RecordTerms(siblings func() []*Offer, withConfinedRows bool) {
	t := termsRecorder{result: r, in: &r.Input, cart: &r.Cart, termsBuf: &r.termsBuf, withConfinedRows: withConfinedRows}

	record := &r.termsBuf.record
	defer record.Reset()

	if r.hasQuotedTerms() {
		record = r.report.terms.Record(r.report.positions, t.recordLines)
	} else {
		t.record(record, siblings())
	}

	record.IsReported = r.Input.isReport()

	r.termsBuf.encoded = record.Append(r.termsBuf.encoded[:0], r.Cart.Completed.Items)
	r.SaleTerms = r.termsBuf.encoded
}

// termsRecorder derives the terms of a sale from its result.
type termsRecorder struct {
	result   *Result
	in       *Input
	cart     *Cart
	termsBuf *termsBuffers

	withConfinedRows bool
}

func (t termsRecorder) record(r *saleterms.Record, siblings []*Offer) {
	project := t.in.Project

	r.At, r.Settings = t.in.Now, project.Version
	if t.in.Change != nil {
		t.in.Change.Terms.Continue(r)
	}

	for _, p := range t.result.Applied {
		t.recordRedeemed(r, p)
	}

	t.recordAlternatives(r, siblings)
	t.recordLines(r)

	if t.withConfinedRows {
		t.recordConfinedRows(r)
	}
}

// recordRedeemed adds a discount that the order gets.
func (t termsRecorder) recordRedeemed(r *saleterms.Record, p *Verdict) {
	switch {
	case p.Discount == nil:
	case p.sold() != nil:
		ref := p.sold().OfferRef
		ref.IsAlternative = false
		r.Offers = append(r.Offers, ref)
	case p.Held != nil: // its rules remain inferred
		t.recordMentions(r, p)
	default:
		ref := t.offerRef(p)

		// A renewal has waived conditions, and an offline sale need not have met any.
		if !p.IsReported() && !p.IsRenewal() {
			t.addCircumstances(&ref, p)
		}

		r.Offers = append(r.Offers, ref)
		t.recordMentions(r, p)
	}
}

// offerRef refers to the loaded versions of a code or tier.
func (t termsRecorder) offerRef(p *Verdict) saleterms.OfferRef {
	ref := saleterms.OfferRef{Code: p.soldCode(), Index: t.in.Project.Version, At: t.in.Now, Class: p.class()}

	if c := p.Campaign; c != nil {
		ref.Campaign, ref.ZoneName, ref.Automatic = c.Ordinal, c.TimeZone, c.Automatic
	}

	if p.TierDocument != nil {
		ref.Tier, ref.Index = p.TierDocument.Ordinal, max(ref.Index, p.TierDocument.Version)
	}

	for _, rule := range p.Rules {
		if rule.Rules != nil {
			ref.RuleRefs = append(ref.RuleRefs, saleterms.RuleRef{Ordinal: rule.Ordinal})
			ref.Index = max(ref.Index, rule.Version)
		}
	}

	return ref
}

// addCircumstances evaluates the conditions of p's rules that are not on the order. It reports whether
// some order could meet the rules.
func (t termsRecorder) addCircumstances(ref *saleterms.OfferRef, p *Verdict) (possible bool) {
	if len(ref.RuleRefs) < len(p.Rules) {
		return false // one is unreadable
	}

	for i := range p.Rules {
		rule := &p.Rules[i]
		if !rule.Rules.ReadsOrder() && !p.Check.Refuses && p.Use.Applied > 0 {
			continue // it was met, and no other order changes that
		}

		q := t.result.Rules().RuleRequest(p, rule)

		ref.RuleRefs[i].Circumstances, possible = rule.Rules.Circumstances(&q)
		if !possible {
			return false
		}
	}

	return true
}

// recordMentions adds the collections and product fields that an offer reads.
func (t termsRecorder) recordMentions(r *saleterms.Record, p *Verdict) {
	m := &t.termsBuf.mentions
	m.Collections, m.Texts, m.Fields = m.Collections[:0], m.Texts[:0], m.Fields[:0]

	m.AddDiscount(p.Discount)

	for _, rule := range p.Rules {
		if rule.Rules != nil {
			m.AddRules(rule.Rules)
		}
	}

	for _, name := range m.Collections {
		r.Mention(name, false)
	}

	for _, text := range m.Texts {
		if orderlines.IsCollection(t.in.View, t.in.Project.Ordinal, text) {
			r.Mention(text, true)
		}
	}

	r.MentionFields(m.Fields)

	if p.Discount.Same == discount.SameProduct && t.cart.TiesBySource {
		r.HasFamilies = true
	}
}

// recordLines adds the facts of each line, once all mentions are known.
func (t termsRecorder) recordLines(r *saleterms.Record) {
	requested, count := t.in.Order.Items, len(t.cart.Order.Items)

	r.Lines = slices.Grow(r.Lines[:0], count)[:count]
	clear(r.Lines)

	for i := range r.Lines {
		t.fillLineFacts(r, i, &requested[i])
	}

	answers := slices.Grow(t.termsBuf.answers[:0], len(r.Collections)*len(r.Lines))

	for k := range r.Collections {
		m := &r.Collections[k]

		for i := range r.Lines {
			answer := discount.No
			if len(t.cart.lines) > 0 {
				answer = t.cart.lines[i].In(m.Name)
			}

			answers = append(answers, answer)
		}

		m.Lines = answers[len(answers)-len(r.Lines):]
	}

	t.termsBuf.answers = answers
}

func (t termsRecorder) fillLineFacts(r *saleterms.Record, i int, requested *wire.OrderItem) {
	facts, item := &r.Lines[i], &t.cart.Order.Items[i]
	price, priced := int64(0), false

	if sold := t.cart.soldLine(i); sold != nil {
		*facts, _ = sold.Facts()
		facts.Metadata, price, priced = sold.Product(r.Fields)
	} else {
		facts.Role = item.Role
		facts.OwnsProductMetadata, facts.OwnsSKUMetadata = len(requested.Product.Metadata) > 0, len(requested.SKU.Metadata) > 0

		if len(t.cart.lines) > 0 {
			facts.Product, facts.SKU = saleterms.IdentityOf(t.cart.lines[i].Product), saleterms.IdentityOf(t.cart.lines[i].Sku)
		}

		if len(r.Fields) > 0 || !item.HasPrice {
			facts.Metadata, price, priced = t.cart.ProductOf(i)
			facts.Metadata = r.SelectFields(facts.Metadata)
		}
	}

	if r.HasFamilies && len(t.cart.lines) > 0 {
		facts.Family = t.cart.lines[i].Family()
	}

	if floors := t.cart.Order.Floors; floors != nil {
		facts.MinPrice = floors[i]
	}

	if priced && !item.HasPrice {
		facts.Price = wire.Some(price)
	}
}
