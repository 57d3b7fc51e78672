package redemption

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/saleterms"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
)

// A paying reservation stores its result as a quote, because the shop is about to authorize that
// total. A redemption of the same cart with that session repeats the stored steps instead of
// evaluating the offers again. It still checks that each code is enabled, unexpired and within its
// limits, and that the customer's order history meets its rules (docs/adr/0045).

// priceQuote is the result of a paying validation. It holds no codes and no personal data.
type priceQuote struct {
	at      int64       // Unix milliseconds
	binding uint64      // see Evaluation.binding
	lines   int         // in the cart, before offers added any
	inputs  []ruleInput // the values that rules read
	codes   []quotedCode
	terms   []byte // for the redemption to store; see Evaluation.saleTerms
	cart    []byte // an encoded quotedCart; empty before format 7

	omittedPromotions int
}

// tiers returns the IDs of the quote's automatic promotions. q may be nil.
func (q *priceQuote) tiers() (ids []string) {
	for i := 0; q != nil && i < len(q.codes); i++ {
		if id := q.codes[i].tier; id != "" {
			ids = append(slices.Grow(ids, len(q.codes)-i), id)
		}
	}

	return ids
}

// quotedCode is the result for one code, in order of application.
type quotedCode struct {
	index         int    // in Input.Codes, if the request names it
	tier          string // otherwise the ID of an automatic tier
	responseIndex int

	// skip or decline is set if the code was left out.
	skip    string
	decline coupon.Outcome

	step   promo.Step // without a discount for a card
	units  int64      // counted by unit limits
	points int64      // spent for the step

	// required makes a redemption use the code even without an effect. It is not stored.
	required bool
}

// loadQuote reads the state of the request's session.
func (ld *loader) loadQuote() (err error) {
	ld.fixedPrice = nil

	if ld.session.name.IsZero() || ld.Group == nil {
		return nil
	}

	ld.session.quote, ld.session.exists = ld.verified().Quote(ld.session.name)

	isCheckout := !ld.quote && ld.replaces == nil
	if !isCheckout || len(ld.session.quote) == 0 {
		return nil
	}

	ld.fixedPrice, err = decodeQuote(ld.session.quote)

	return domain.WireError(ld.Call, err)
}

// attachQuote adds the quote that a reservation stores, or the digest of the one that a redemption
// found.
func (ev *Evaluation) attachQuote(q *shard.Order) {
	if !ev.session.reserves() {
		q.QuoteSeen = shard.QuoteDigest(ev.session.quote)
		return
	}

	if !ev.storesQuote() {
		return
	}

	quote := ev.newQuote()
	if ev.Service.core.AllowsVersion(catalog.Format7) {
		quote.cart = ev.encodeQuotedCart()
	}

	ev.buf.quote = quote.append(ev.buf.quote[:0])
	q.Quote = ev.buf.quote
}

// storesQuote reports whether the request is a reservation that fixes its price.
func (ev *Evaluation) storesQuote() bool {
	isPaying := ev.reservesPromotions() && !ev.session.multiCapture

	// A request that repeats a code of its order is replayed or changes the order, and uses no quote.
	return isPaying && ev.Cart.Order.ByUnit && !slices.ContainsFunc(ev.chosen, func(p *Part) bool { return p.own.active })
}

func (ev *Evaluation) newQuote() *priceQuote {
	quote := &priceQuote{at: ev.Now, lines: len(ev.Cart.Order.Items), inputs: ev.ruleInputs(), omittedPromotions: ev.omittedPromotions}
	quote.binding, quote.terms = ev.binding(quote.inputs), ev.saleTerms
	quote.codes = make([]quotedCode, 0, len(ev.sorted))

	for _, p := range ev.sorted {
		code := quotedCode{index: p.index, responseIndex: p.responseIndex, skip: p.skip}
		if p.index >= len(ev.named()) {
			code.index, code.tier = 0, p.requested.ID
		}

		switch position := slices.Index(ev.chosen, p); {
		case position >= 0 && ev.ownSteps()[position].Discount != nil:
			code.step, code.units, code.points = ev.ownSteps()[position], p.use.Units, p.use.Gift
		case position < 0 && p.skip == "":
			code.decline = p.check.Outcome
		}

		quote.codes = append(quote.codes, code)
	}

	return quote
}

// evaluateQuoted repeats the session's quote. It returns nil if there is none for this request.
func evaluateQuoted(in *Input) *Evaluation {
	quote := in.fixedPrice
	if quote == nil || in.req.Order == nil {
		return nil
	}

	needsPartial := slices.ContainsFunc(quote.codes, func(code quotedCode) bool { return code.decline != coupon.OK })
	if needsPartial && !in.partial {
		return nil
	}

	ev := quote.match(in)
	if ev == nil {
		return nil
	}

	ev.Cart.Order.ByUnit, ev.omittedPromotions = true, quote.omittedPromotions
	ev.followsQuote, ev.saleTerms = true, quote.terms

	for i := range quote.codes {
		p := ev.quotedPart(&quote.codes[i])
		ev.followQuote(p, &quote.codes[i])
		ev.sorted = append(ev.sorted, p)
	}

	ev.applySorted()

	if len(ev.chosen) == 0 && !ev.acceptsNoOffer() {
		ev.applyIdleQuote()
	}

	// Leaving out a declined code would change the total, so it fails even a PARTIAL request.
	for _, p := range ev.sorted {
		if p.quoted != nil && p.check.Refuses && p.check.Outcome != coupon.NoEffect {
			ev.brokenQuote = cmp.Or(ev.brokenQuote, p)
		}
	}

	return ev
}

// applyIdleQuote redeems a quote whose codes deduct nothing, such as free shipping on a cart without a
// shipping line. The shop has authorized the total, and a redemption needs a code, so the first is used.
func (ev *Evaluation) applyIdleQuote() {
	for _, p := range ev.sorted {
		if p.quoted != nil && p.check.Outcome == coupon.NoEffect && !p.Look.View.IsGift {
			p.check, p.quoted.required = shard.Check{}, true
			ev.applySorted()

			return
		}
	}
}

// quotedPart returns the part of a quoted code. loadCandidates has loaded all of the quote's tiers.
func (ev *Evaluation) quotedPart(code *quotedCode) *Part {
	index := code.index
	for code.tier != "" && ev.Parts[index].requested.ID != code.tier {
		index++
	}

	return &ev.Parts[index]
}

// followQuote prepares a code to get its quoted result.
func (ev *Evaluation) followQuote(p *Part, code *quotedCode) {
	p.responseIndex = code.responseIndex

	switch {
	case code.skip != "":
		p.skip, p.displaced = code.skip, true
	case code.decline != coupon.OK:
		p.check = shard.Check{Outcome: code.decline, Refuses: true}
		p.isQuotedDecline = true
	default:
		p.quoted, p.Rules = code, ev.historyRules(p)

		if !p.Look.View.IsGift {
			p.discount = code.step.Discount
		}
	}
}

// historyRules returns the code's rules that read the order history, as they were at the quote. The
// results of the others are fixed, and the reservation holds their limits.
func (ev *Evaluation) historyRules(p *Part) (rules []PartRule) {
	if p.isRenewal() {
		return nil // they governed only the sign-up
	}

	for _, rule := range p.Rules {
		quoted, _ := ev.Service.Rules.Of(saleterms.RuleAsOf(rule.ValidationRule, p.Campaign, p.terms, ev.fixedPrice.at))
		if quoted == nil || !quoted.ReadsHistory() {
			continue
		}

		// The loaded counters belong to the limits of the current version.
		wasEdited := rule.AsOf(ev.fixedPrice.at) != rule.ValidationRule
		if wasEdited && rule.Rules != nil && slices.Equal(quoted.Limits(), rule.Rules.Limits()) {
			rule.Rules = quoted
		}

		rules = append(rules, rule)
	}

	return rules
}

// applyQuoted repeats the quoted step of a discount or a payment with points.
func (ev *Evaluation) applyQuoted(p *Part) coupon.Outcome {
	if ev.priced != coupon.OK {
		return ev.priced
	}

	if ev.stepsBefore == 0 {
		ev.Stack.RepeatExactly(&p.quoted.step)
	} else {
		ev.Stack.Repeat(&p.quoted.step, true) // the quote binds the amounts of earlier requests, but not their units
	}

	p.fillStep(ev.lastStep())

	p.use.Foreign = ev.Cart.IsForeign()
	p.use.Gift, p.use.GiftMax, p.use.GiftAsked = p.quoted.points, p.quoted.points, p.quoted.points

	if slices.ContainsFunc(p.usages, isUnitLimit) {
		p.units.counted, p.use.Units = true, p.quoted.units
	}

	return coupon.OK
}
