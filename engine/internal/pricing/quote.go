package pricing

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/saleterms"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/shard"
)

// A paying reservation stores its result as a quote, because the shop is about to authorize that
// total. A redemption of the same cart with that session repeats the stored steps instead of
// evaluating the offers again. It still checks that each code is enabled, unexpired and within its
// limits, and that the customer's order history meets its rules (docs/adr/0045).

// Quote is the result of a paying validation. It holds no codes and no personal data.
type Quote struct {
	at      int64       // Unix milliseconds
	binding uint64      // see bindingOf
	lines   int         // in the cart, before offers added any
	inputs  []ruleInput // the values that rules read
	codes   []quotedCode
	terms   []byte // for the redemption to store; see Result.SaleTerms
	cart    []byte // an encoded quotedCart; empty before format 7

	omittedPromotions int

	// DecodeForReport sets these.
	outline   *quotedCart
	soldTerms *saleterms.Quoted
}

// Tiers returns the IDs of the quote's automatic promotions. q may be nil.
func (q *Quote) Tiers() (ids []string) {
	for i := 0; q != nil && i < len(q.codes); i++ {
		if id := q.codes[i].tier; id != "" {
			ids = append(slices.Grow(ids, len(q.codes)-i), id)
		}
	}

	return ids
}

// quotedCode is the result for one code, in order of application.
type quotedCode struct {
	index         int    // in Input.Offers, if the request names it
	tier          string // otherwise the ID of an automatic tier
	responseIndex int

	// skip or decline is set if the code was left out.
	skip    string
	decline coupon.Outcome

	step   discount.Step // without a discount for a card
	units  int64         // counted by unit limits
	points int64         // spent for the step
}

// AppendQuote appends the encoded quote of a result, with the outline by which a report can match it.
func (r *Result) AppendQuote(dst []byte) []byte {
	const typicalCodesMax = 8

	quote := newQuote(r, make([]quotedCode, 0, typicalCodesMax))
	quote.cart = encodeQuotedCart(r)

	return quote.append(dst)
}

// newQuote appends the quote's codes to an empty list.
func newQuote(r *Result, codes []quotedCode) Quote {
	quote := Quote{at: r.Input.Now, lines: len(r.Cart.Order.Items), inputs: r.Input.ruleInputs(), omittedPromotions: r.OmittedPromotions}
	quote.binding, quote.terms = bindingOf(r, quote.inputs), r.SaleTerms

	for _, p := range r.Sequence {
		code := quotedCode{index: p.Index, responseIndex: p.responseIndex, skip: p.Skip}
		if p.Index >= len(r.Input.named()) {
			code.index, code.tier = 0, p.Requested.ID
		}

		switch position := slices.Index(r.Applied, p); {
		case position >= 0 && r.Cart.OwnSteps()[position].Discount != nil:
			code.step, code.units, code.points = r.Cart.OwnSteps()[position], p.Use.Units, p.Use.Gift
		case position < 0 && p.Skip == "":
			code.decline = p.Check.Outcome
		}

		codes = append(codes, code)
	}

	quote.codes = codes

	return quote
}

// redeemQuote repeats the session's quote. It returns nil if there is none for this request.
func redeemQuote(in *Input, ws *Workspace) *Result {
	quote := in.Quote
	if quote == nil || in.Order == nil {
		return nil
	}

	needsPartial := slices.ContainsFunc(quote.codes, func(code quotedCode) bool { return code.decline != coupon.OK })
	if needsPartial && !in.Partial {
		return nil
	}

	r := quote.match(in, ws)
	if r == nil {
		return nil
	}

	r.OmittedPromotions = quote.omittedPromotions
	r.FollowsQuote, r.SaleTerms = true, quote.terms

	for i := range quote.codes {
		p := quotedVerdict(r, &quote.codes[i])
		followQuote(&r.Input, p, &quote.codes[i])
		r.Sequence = append(r.Sequence, p)
	}

	r.apply()

	if len(r.Applied) == 0 && !r.Input.acceptsNoOffer() {
		applyIdleQuote(r)
	}

	// Leaving out a declined code would change the total, so it fails even a PARTIAL request.
	for _, p := range r.Sequence {
		if p.Quoted != nil && p.Check.Refuses && p.Check.Outcome != coupon.NoEffect {
			r.brokenQuote = cmp.Or(r.brokenQuote, p)
		}
	}

	return r
}

// applyIdleQuote redeems a quote whose codes deduct nothing, such as free shipping on a cart without a
// shipping line. The shop has authorized the total, and a redemption needs a code, so the first is used.
func applyIdleQuote(r *Result) {
	for _, p := range r.Sequence {
		if p.Quoted != nil && p.Check.Outcome == coupon.NoEffect && !p.Look.View.IsGift {
			p.Check, p.isRequired = shard.Check{}, true
			r.apply()

			return
		}
	}
}

// quotedVerdict returns the part of a quoted code. The input has all of the quote's tiers.
func quotedVerdict(r *Result, code *quotedCode) *Verdict {
	index := code.index
	for code.tier != "" && r.Verdicts[index].Requested.ID != code.tier {
		index++
	}

	return &r.Verdicts[index]
}

// followQuote prepares a code to get its quoted result.
func followQuote(in *Input, p *Verdict, code *quotedCode) {
	p.responseIndex = code.responseIndex

	switch {
	case code.skip != "":
		p.Skip, p.displaced = code.skip, true
	case code.decline != coupon.OK:
		p.Check = shard.Check{Outcome: code.decline, Refuses: true}
		p.isQuotedDecline = true
	default:
		p.Quoted, p.Rules = code, historyRules(in, p)

		if !p.Look.View.IsGift {
			p.Discount = code.step.Discount
		}
	}
}

// historyRules returns the code's rules that read the order history, as they were at the quote. The
// results of the others are fixed, and the reservation holds their limits.
func historyRules(in *Input, p *Verdict) (rules []Rule) {
	if p.IsRenewal() {
		return nil // they governed only the sign-up
	}

	for _, rule := range p.Rules {
		quoted := in.Decoded.RulesOf(saleterms.RuleAsOf(rule.ValidationRule, p.Campaign, p.Terms, in.Quote.at))
		if quoted == nil || !quoted.ReadsHistory() {
			continue
		}

		// The loaded counters belong to the limits of the current version.
		wasEdited := rule.AsOf(in.Quote.at) != rule.ValidationRule
		if wasEdited && rule.Rules != nil && slices.Equal(quoted.Limits(), rule.Rules.Limits()) {
			rule.Rules = quoted
		}

		rules = append(rules, rule)
	}

	return rules
}

// applyQuoted repeats the quoted step of a discount or a payment with points.
func applyQuoted(cart *Cart, p *Verdict) coupon.Outcome {
	if cart.Outcome != coupon.OK {
		return cart.Outcome
	}

	if cart.stepsBefore == 0 {
		cart.Stack.RepeatExactly(&p.Quoted.step)
	} else {
		cart.Stack.Repeat(&p.Quoted.step, true) // the quote binds the amounts of earlier requests, but not their units
	}

	p.fillStep(cart.LastStep())

	p.Use.Foreign = cart.IsForeign()
	p.Use.Gift, p.Use.GiftMax, p.Use.GiftAsked = p.Quoted.points, p.Quoted.points, p.Quoted.points

	if slices.ContainsFunc(p.Usages, IsUnitLimit) {
		p.Units.Counted, p.Use.Units = true, p.Quoted.units
	}

	return coupon.OK
}
