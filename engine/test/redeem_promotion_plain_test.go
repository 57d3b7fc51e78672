package test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/wire"
)

// A plain, slow reading of docs/guides/campaigns.md and docs/concepts/rules.md: every limit is counted again
// from all that was redeemed and not given back.

// plainLimit is a limit as docs/concepts/rules.md has it.
type plainLimit struct {
	scope  string
	budget bool // of money, not of uses
	most   int64
}

func (l *plainLimit) String() string {
	return fmt.Sprintf(`{"scope":%q,%q:%d}`, l.scope, map[bool]string{true: "discount_amount", false: "redemptions"}[l.budget], l.most)
}

// plainOffer is a promotion tier or a code.
type plainOffer struct {
	id, campaign, category string
	percent                bool
	value                  int64
	limits                 []plainLimit // with those of its campaign
	place                  int          // in its campaign
	disabled               bool
}

// plainTaken is one redemption of an order.
type plainTaken struct {
	id, order string
	of        *plainOffer
	who       string
	off       int64
}

// plainCheckout is a request.
type plainCheckout struct {
	key, who string
	amount   int64
	partial  bool
	ids      []string // of tiers, codes and the stack
	offers   []*plainOffer
}

// plainOutcome is what becomes of it.
type plainOutcome struct {
	refused  string // the key; empty when something is redeemed
	taken    []plainTaken
	left     []string // ids of what was refused, in the order of the request
	skipped  []string
	together int64 // taken off by all
}

type plainPromotions struct {
	rules wire.StackingRules
	taken []plainTaken
}

// why says what refuses a use that takes so much off; nothing when it is allowed.
func (m *plainPromotions) why(o *plainOffer, identity string, off int64, before []plainTaken) string {
	if o.disabled {
		return wire.KeyVoucherDisabled
	}
	for _, l := range o.limits {
		if identity == "" && strings.HasPrefix(l.scope, "per_customer") {
			return wire.KeyMissingCustomer
		}
	}
	reason := ""
	for _, l := range o.limits {
		sum := int64(0)
		for _, t := range append(slices.Clone(m.taken), append(slices.Clone(before), plainTaken{of: o, who: identity, off: off})...) {
			one := strings.HasSuffix(l.scope, "per_code") && t.of != o
			if one || t.of.campaign != o.campaign || strings.HasPrefix(l.scope, "per_customer") && t.who != identity {
				continue
			}
			if l.budget {
				sum += t.off
			} else {
				sum++
			}
		}
		switch {
		case sum <= l.most || l.budget && off == 0: // who takes nothing needs no room
		case l.budget:
			reason = cmp.Or(reason, wire.KeyBudgetExceeded)
		default:
			return wire.KeyQuantityExceeded
		}
	}
	return reason
}

func (o *plainOffer) off(left int64) int64 {
	if o.percent {
		return (left*o.value + 50) / 100
	}
	return min(left, o.value)
}

// skips says whether the project's rules leave an offer out, beside those that are applied.
func (m *plainPromotions) skips(o *plainOffer, all []*plainOffer, applied []plainTaken) bool {
	exclusive := func(o *plainOffer) bool { return slices.Contains(m.rules.ExclusiveCategories, o.category) }
	same, alone := int64(0), int64(0)
	for _, t := range applied {
		if t.of.category == o.category {
			same++
		}
		if exclusive(t.of) {
			alone++
		}
	}
	switch {
	case slices.ContainsFunc(all, exclusive) && !exclusive(o) && !slices.Contains(m.rules.JointCategories, o.category):
	case exclusive(o) && (alone >= m.rules.ApplicableExclusive || same >= m.rules.ApplicableExclusivePerCategory):
	case int64(len(applied)) >= m.rules.ApplicableLimit || o.category != "" && same >= m.rules.ApplicablePerCategory:
	default:
		return false
	}
	return true
}

// redeem says what becomes of a request now, and changes nothing.
func (m *plainPromotions) redeem(c *plainCheckout) (out plainOutcome) {
	all := slices.Clone(c.offers)
	if m.rules.SortingRule == wire.SortCategory {
		place := func(o *plainOffer) int {
			if i := slices.Index(m.rules.CategoryHierarchy, o.category); i >= 0 {
				return i
			}
			return len(m.rules.CategoryHierarchy)
		}
		slices.SortStableFunc(all, func(a, b *plainOffer) int { return place(a) - place(b) })
	}
	asked, reasons, idle := all, map[*plainOffer]string{}, []string(nil)
again:
	out.taken, out.skipped, out.together = nil, nil, 0
	refused := ""
	for i, o := range all {
		if m.skips(o, all, out.taken) {
			out.skipped = append(out.skipped, o.id)
			continue
		}
		off := o.off(c.amount - out.together)
		isIdle := off == 0 && m.rules.NoEffectRule == wire.NoEffectSkip
		if isIdle && len(asked) > 1 {
			reasons[o], idle = wire.KeyNoEffect, append(idle, o.id)
			all = slices.Delete(slices.Clone(all), i, i+1)
			goto again
		}
		if reason := m.why(o, c.who, off, out.taken); reason != "" {
			if reasons[o] = reason; c.partial {
				out.left, all = append(out.left, o.id), slices.Delete(slices.Clone(all), i, i+1)
				goto again // as if nobody had asked for it
			}
			refused = cmp.Or(refused, reason) // unless it takes nothing off once others are left out
		} else if isIdle {
			return plainOutcome{refused: wire.KeyNoEffect}
		}
		out.taken, out.together = append(out.taken, plainTaken{of: o, who: c.who, off: off}), out.together+off
	}
	if refused != "" {
		return plainOutcome{refused: refused}
	}
	if len(out.taken) > 0 {
		out.skipped = append(out.skipped, idle...)
		return out
	}
	for _, o := range asked {
		if reason := reasons[o]; reason != "" && reason != wire.KeyNoEffect {
			return plainOutcome{refused: reason}
		}
	}
	return plainOutcome{refused: wire.KeyNoEffect}
}

// plainScenario is what one project offers.
type plainScenario struct {
	plainPromotions
	offers []*plainOffer
	stack  string // of the first two offers
}

func anyLimits(rng *rand.Rand, n int, scopes ...string) (limits []plainLimit) {
	for range rng.IntN(n + 1) {
		l := plainLimit{scope: pick(rng, scopes...), budget: rng.IntN(3) == 0, most: rng.Int64N(5) + 1}
		if strings.HasPrefix(l.scope, "per_customer") {
			l.budget = false
		}
		if l.budget {
			l.most *= 700
		}
		if !slices.ContainsFunc(limits, func(o plainLimit) bool { return o.scope == l.scope && o.budget == l.budget }) {
			limits = append(limits, l)
		}
	}
	return limits
}

func limitsText(limits []plainLimit) string {
	var texts []string
	for i := range limits {
		texts = append(texts, limits[i].String())
	}
	return `"limits":[` + strings.Join(texts, ",") + `]`
}

func anyOffer(rng *rand.Rand) (o *plainOffer, discount string) {
	o = &plainOffer{category: pick(rng, "", "", "a", "b", "c"), percent: rng.IntN(2) == 0, value: rng.Int64N(9) + 1}
	if o.percent {
		o.value *= 5
		return o, fmt.Sprintf(`{"type":"PERCENT","percent_off":%d}`, o.value)
	}
	o.value *= 100
	return o, fmt.Sprintf(`{"type":"AMOUNT","amount_off":%d}`, o.value)
}

// anyScenario sets up rules, two promotions, a stack and a campaign with codes.
func (w *world) anyScenario(rng *rand.Rand) *plainScenario {
	s := new(plainScenario)
	lists := [][]string{{}, {}, {"a"}, {"b", "a"}}
	w.stackingRules(fmt.Sprintf(`{"conflict_rule":"FIRST","applicable_redeemables_limit":%d,"applicable_redeemables_per_category_limit":%d,"applicable_exclusive_redeemables_limit":%d,
		"applicable_exclusive_redeemables_per_category_limit":1,"exclusive_categories":%s,"joint_categories":%s,"redeemables_sorting_rule":%q,"category_hierarchy":["c","a"],"redeemables_no_effect_rule":%q}`,
		2+rng.IntN(4), 1+rng.IntN(3), 1+rng.IntN(2), quotedList(pick(rng, lists...)), quotedList(pick(rng, []string{}, []string{"c"})), pick(rng, wire.SortRequested, wire.SortCategory), pick(rng, wire.NoEffectSkip, wire.NoEffectRedeem)))
	s.rules = domain.StackingRules(domain.ProjectOf(&w.c, w.core.Catalog.View()))
	for _, name := range []string{"Autumn", "Winter"} {
		whole := anyLimits(rng, 2, "per_campaign", "per_customer_per_campaign", "per_code")
		w.promotion(name, ","+limitsText(whole))
		for i := range 2 + rng.IntN(2) {
			o, discount := anyOffer(rng)
			own := anyLimits(rng, 2, "per_code", "per_customer_per_code")
			tier, err := w.campaigns.CreatePromotionTier(w.t.Context(), w.c, name, bootstraptest.Decode[wire.PromotionTierCreate](w.t,
				fmt.Sprintf(`{"name":"%s %d","category":%q,"action":{"discount":%s},%s}`, name, i, o.category, discount, limitsText(own))))
			w.ok(err)
			o.id, o.campaign, o.place, o.limits = tier.ID, name, i, append(own, whole...)
			s.offers = append(s.offers, o)
		}
	}
	stack, err := w.campaigns.CreatePromotionStack(w.t.Context(), w.c, "Autumn", &wire.PromotionStackCreate{Name: "both", Tiers: &wire.StackTiers{IDs: []string{s.offers[0].id, s.offers[1].id}}})
	w.ok(err)
	s.stack = stack.ID
	of, discount := anyOffer(rng)
	whole := anyLimits(rng, 2, "per_campaign", "per_customer_per_campaign", "per_code")
	w.shop().Campaign(fmt.Sprintf(`{"name":"Codes","category":%q,%s,"voucher":{"type":"DISCOUNT_VOUCHER","discount":%s,"redemption":{"quantity":4}}}`, of.category, limitsText(whole), discount))
	for _, code := range []string{"ONE", "TWO"} {
		w.shop().Add("Codes", code, `{}`)
		o := *of
		o.id, o.campaign, o.limits = code, "Codes", append([]plainLimit{{scope: "per_code", most: 4}}, whole...)
		s.offers = append(s.offers, &o)
	}
	return s
}

func quotedList(texts []string) string {
	return strings.ReplaceAll(fmt.Sprintf("%q", texts), " ", ",")
}
