package redemption

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/orderlines"
	"github.com/scrip-engine/scrip/engine/internal/saleterms"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// termsBuffers is the memory for the terms of a sale that an Evaluation reuses.
type termsBuffers struct {
	record   saleterms.Record
	mentions promo.Mentions
	answers  []promo.Answer // backs the lines of record.Collections
	encoded  []byte
}

// recordTerms encodes the terms that the command stores, in its record or its quote. It returns
// errReload after switching a single server to format 6.
func (co *checkout) recordTerms(ctx context.Context) error {
	ev := co.Evaluation

	storesPrice := !co.readOnly && (!co.quote || ev.storesQuote())
	storesNewOrderPrice := storesPrice && ev.Cart.HasOrder && !ev.followsQuote

	if !storesNewOrderPrice || !ev.hasTerms() || !ev.Applies() {
		return nil
	}

	if !co.retainsVersions {
		return co.startRetention(ctx)
	}

	if ev.quotedTerms != nil {
		ev.encodeTerms(ev.quotedTerms.Record(ev.recordLines))
		return nil
	}

	r := &ev.termsBuf.record
	defer r.Reset()

	r.AsSold, r.At, r.Settings = ev.Project.Repricing == wire.RepricingAsSold, ev.Now, ev.Project.Version
	if ev.replaces != nil {
		ev.replaces.Terms.Continue(r)
	}

	for _, p := range ev.chosen {
		ev.recordRedeemed(r, p)
	}

	co.recordAlternatives(r)
	ev.recordLines(r)
	ev.encodeTerms(r)

	return nil
}

func (ev *Evaluation) encodeTerms(r *saleterms.Record) {
	ev.termsBuf.encoded = r.Append(ev.termsBuf.encoded[:0], ev.Order.Items)
	ev.saleTerms = ev.termsBuf.encoded
}

// startRetention switches to format 6, unless the cluster is not finalized. The request must then be
// loaded again, because an edit just before the switch has not retained the versions that it saw.
func (co *checkout) startRetention(ctx context.Context) error {
	if !co.Service.core.AllowsVersion(catalog.Format6) {
		return nil
	}

	if err := co.Service.core.CheckWritable(co.Call); err != nil {
		return err
	}

	return reloadIf(co.Service.core.HasVersion(ctx, co.Call, catalog.Format6))
}

// hasTerms reports whether a refund could depend on more than the discounts that the redemptions store.
func (ev *Evaluation) hasTerms() bool {
	continuesTerms := ev.quotedTerms != nil || ev.replaces != nil && ev.replaces.Terms.IsRecorded()
	if ev.Project.Repricing != "" || continuesTerms {
		return true
	}

	readsCatalog := len(ev.lines) > 0 || len(ev.Project.Shipping)+len(ev.Project.Fees) > 0

	discounts := 0

	for _, p := range ev.chosen {
		if p.discount == nil {
			continue
		}

		isAutomatic := p.tier != nil && p.Campaign.Automatic
		if readsCatalog || isAutomatic || len(p.Rules) > 0 {
			return true
		}

		discounts++
	}

	return discounts > 1 // their categories decide whether they combine, and in what order
}

// withTerms appends the terms to the details of the request's record.
func (ev *Evaluation) withTerms(details []byte) []byte {
	if len(ev.saleTerms) == 0 || ev.session.reserves() {
		return details
	}

	ev.buf.details = shard.AppendLong(details, shard.TagTerms, ev.saleTerms)

	return ev.buf.details
}

// recordRedeemed adds a discount that the order gets.
func (ev *Evaluation) recordRedeemed(r *saleterms.Record, p *Part) {
	switch {
	case p.discount == nil:
	case p.sold() != nil:
		ref := p.sold().OfferRef
		ref.IsAlternative = false
		r.Offers = append(r.Offers, ref)
	case p.previous != nil: // its rules remain inferred
		ev.recordMentions(r, p)
	default:
		ref := ev.offerRef(p)

		// A renewal has waived conditions, and an offline sale need not have met any.
		if r.AsSold && !ev.req.Sold && !p.isRenewal() {
			ev.addCircumstances(&ref, p)
		}

		r.Offers = append(r.Offers, ref)
		ev.recordMentions(r, p)
	}
}

func (p *loadedCode) soldCode() saleterms.Code {
	return saleterms.Code{Slot: p.Look.View.Slot, Ordinal: p.Look.View.Ordinal}
}

// offerRef refers to the loaded versions of a code or tier.
func (ev *Evaluation) offerRef(p *Part) saleterms.OfferRef {
	ref := saleterms.OfferRef{Code: p.soldCode(), Index: ev.Project.Version, At: ev.Now, Class: p.class()}

	if c := p.Campaign; c != nil {
		ref.Campaign, ref.ZoneName, ref.Automatic = c.Ordinal, c.TimeZone, c.Automatic
	}

	if p.tier != nil {
		ref.Tier, ref.Index = p.tier.Ordinal, max(ref.Index, p.tier.Version)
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
func (ev *Evaluation) addCircumstances(ref *saleterms.OfferRef, p *Part) (possible bool) {
	if len(ref.RuleRefs) < len(p.Rules) {
		return false // one is unreadable
	}

	for i := range p.Rules {
		rule := &p.Rules[i]
		if !rule.Rules.ReadsOrder() && !p.check.Refuses && p.use.Applied > 0 {
			continue // it was met, and no other order changes that
		}

		q := ev.RuleRequest(p, rule)

		ref.RuleRefs[i].Circumstances, possible = rule.Rules.Circumstances(&q)
		if !possible {
			return false
		}
	}

	return true
}

// recordMentions adds the collections and product fields that an offer reads.
func (ev *Evaluation) recordMentions(r *saleterms.Record, p *Part) {
	m := &ev.termsBuf.mentions
	m.Collections, m.Texts, m.Fields = m.Collections[:0], m.Texts[:0], m.Fields[:0]

	m.AddDiscount(p.discount)

	for _, rule := range p.Rules {
		if rule.Rules != nil {
			m.AddRules(rule.Rules)
		}
	}

	for _, name := range m.Collections {
		r.Mention(name, ev.isPurchasedOnly(p), false)
	}

	for _, text := range m.Texts {
		if orderlines.IsCollection(ev.View, ev.Project.Ordinal, text) {
			r.Mention(text, ev.isPurchasedOnly(p), true)
		}
	}

	r.MentionFields(m.Fields)
}

// recordLines adds the facts of each line, once all mentions are known.
func (ev *Evaluation) recordLines(r *saleterms.Record) {
	requested := ev.effectiveItems()
	for i := range ev.Cart.Order.Items {
		r.Lines = append(r.Lines, ev.lineFacts(r, i, &requested[i]))
	}

	answers := slices.Grow(ev.termsBuf.answers[:0], len(r.Collections)*len(r.Lines))

	for k := range r.Collections {
		m := &r.Collections[k]

		for i := range r.Lines {
			answer := promo.No
			if len(ev.lines) > 0 {
				answer = ev.lines[i].inCollection(m.Name, m.AsPurchased)
			}

			answers = append(answers, answer)
		}

		m.Lines = answers[len(answers)-len(r.Lines):]
	}

	ev.termsBuf.answers = answers
}

func (ev *Evaluation) lineFacts(r *saleterms.Record, i int, requested *wire.OrderItem) (facts saleterms.LineFacts) {
	item := &ev.Cart.Order.Items[i]
	price, priced := int64(0), false

	if sold := ev.soldLine(i); sold != nil {
		facts, _ = sold.Facts()
		facts.Metadata, price, priced = sold.Product(r.Fields)
	} else {
		facts.Role = item.Role
		facts.OwnsProductMetadata, facts.OwnsSKUMetadata = len(requested.Product.Metadata) > 0, len(requested.SKU.Metadata) > 0

		if len(ev.lines) > 0 {
			facts.Product, facts.SKU = saleterms.IdentityOf(ev.lines[i].Product), saleterms.IdentityOf(ev.lines[i].Sku)
		}

		if len(r.Fields) > 0 || !item.HasPrice {
			facts.Metadata, price, priced = ev.productOf(i)
			facts.Metadata = r.SelectFields(facts.Metadata)
		}
	}

	if priced && !item.HasPrice {
		facts.Price = wire.Some(price)
	}

	return facts
}
