package offers

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/languages"
	"github.com/scrip-engine/scrip/mails"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// The message and the details of a refusal are for the shop's staff. A shopper gets one sentence that says what she can do, and
// nothing of other customers: a code that is somebody else's reads like one that does not exist. Only a request that names a
// language gets it, so the others pay nothing for it.

// sentence is one thing that a shopper is told.
type sentence uint8

const (
	sayInvalid sentence = iota
	sayNotYet
	sayExpired
	sayNotNow
	saySignIn
	sayNotForYou
	sayOwnReferral
	sayEmptyCart
	sayCurrency
	sayNotThisOrder
	sayFromAmount // with an amount
	sayUsedUp
	sayUsedByYou
	sayUsedForNow
	sayCardEmpty
	sayCardHas // with an amount
	sayFewPoints
	sayNoEffect
	sayLocked
	sayOfferReserved
	sayOwnCheckout
	sayEnterPIN
	sayWrongPIN
	sayPINWait
	sayNotTogether
	sayOtherFirst
	sentenceCount
)

// sentenceOfKey has the keys of refusals, and of codes that are skipped. Others get sayInvalid.
var sentenceOfKey = map[string]sentence{
	wire.KeyVoucherNotActive: sayNotYet, wire.KeyVoucherExpired: sayExpired, coupon.VoucherNotActiveNow.Key(): sayNotNow,
	coupon.MissingCustomer.Key(): saySignIn, coupon.ReferrerRedeems.Key(): sayOwnReferral,
	coupon.MissingOrder.Key(): sayEmptyCart, coupon.MissingAmount.Key(): sayEmptyCart, coupon.CurrencyMismatch.Key(): sayCurrency,
	coupon.OrderRules.Key(): sayNotThisOrder, coupon.RedemptionRules.Key(): sayNotThisOrder,
	wire.KeyQuantityExceeded: sayUsedUp, wire.KeyBudgetExceeded: sayUsedUp,
	wire.KeyGiftAmountExceeded: sayCardEmpty, coupon.PointsExceeded.Key(): sayFewPoints,
	wire.KeyNoEffect: sayNoEffect, wire.KeyLockedBySession: sayLocked,
	coupon.PINRequired.Key(): sayEnterPIN, wire.KeyWrongPIN: sayWrongPIN, coupon.PINWait.Key(): sayPINWait,
	wire.SkipLimit: sayNotTogether, wire.SkipCategoryLimit: sayNotTogether, wire.SkipExclusiveLimit: sayNotTogether,
	wire.SkipExclusiveCategoryLimit: sayNotTogether, wire.SkipExclusion: sayNotTogether, wire.SkipAfterRefusal: sayOtherFirst,
}

// sentenceOfReserved has the limits of which checkouts with other codes may have reserved the rest.
var sentenceOfReserved = map[string]sentence{
	wire.ScopePerCampaign: sayOfferReserved, wire.ScopePerBranch: sayOfferReserved, wire.ScopePerIdentifier: sayOfferReserved,
	wire.ScopePerCustomerPerCampaign: sayOwnCheckout, wire.ScopeSessionsPerCustomer: sayOwnCheckout,
}

// forShopper is the sentence for a code that was just refused, with what the look has seen.
func (ev *Evaluation) forShopper(p *part, c *shard.Check, e *wire.Error) string {
	if ev.C.Languages == "" {
		return ""
	}
	in, v := ev.E.languageOf(ev.C), &p.Look.View
	byRule := c.Outcome == p.broken.refusal && e.Field == ""
	switch {
	case p.skip != "" && c.Outcome == coupon.RedemptionRules:
		return in.says[sentenceOfKey[p.skip]]
	case byRule && p.broken.demand.Message != "":
		return p.broken.demand.Message
	case byRule && p.broken.demand.Least > 0:
		return in.withAmount(sayFromAmount, p.broken.demand.Least, ev.cart.currency)
	case byRule && c.Outcome == coupon.CustomerRules:
		return in.says[sayNotForYou]
	case c.Outcome == coupon.GiftAmountExceeded && c.Actual > 0:
		return in.withAmount(sayCardHas, c.Actual, coupon.Currency(v.Currency))
	}
	return in.says[sentenceOf(e)]
}

// shopperSentence is the sentence for a refusal of which no more is known than it says itself.
func (e *Offers) shopperSentence(c *core.Call, refusal *wire.Error) string {
	if c.Languages == "" {
		return ""
	}
	return e.languageOf(c).says[sentenceOf(refusal)]
}

func sentenceOf(e *wire.Error) sentence {
	said := sentenceOfKey[e.Key]
	switch {
	case said == sayLocked:
		return cmp.Or(sentenceOfReserved[e.LimitScope], said)
	case said != sayUsedUp:
		return said
	case e.LimitPeriod != "":
		return sayUsedForNow
	case e.LimitScope == wire.ScopePerCustomerPerCode, e.LimitScope == wire.ScopePerCustomerPerCampaign:
		return sayUsedByYou
	}
	return said
}

// Skipped is the verdict on a code that was not tried.
func (e *Offers) Skipped(c *core.Call, id, key, object string) wire.RedeemableResult {
	verdict := wire.SkippedFor(id, key).Of(object)
	verdict.Result.Details.ShopperMessage = e.shopperSentence(c, &wire.Error{Key: key})
	return verdict
}

// languageOf is the first of the caller's languages that there are sentences in, whatever its region; else English.
func (e *Offers) languageOf(c *core.Call) *shopperLanguage {
	for _, tag := range Languages(c) {
		tag = strings.ToLower(strings.ReplaceAll(tag, "_", "-"))
		base, _, _ := strings.Cut(tag, "-")
		if known := cmp.Or(e.shopperLanguages[tag], e.shopperLanguages[base]); known != nil {
			return known
		}
	}
	return e.shopperLanguages[mails.English]
}

// ShopperSentences are all that there are, in English.
func ShopperSentences() []string { return slices.Clone(ourShopperLanguages[mails.English].says[:]) }

// withAdded returns our languages and those that the shop has added, by their tags in small letters.
func withAdded(added languages.Set) map[string]*shopperLanguage {
	all, english := maps.Clone(ourShopperLanguages), ourShopperLanguages[mails.English]
	for _, l := range added {
		if len(l.Shoppers) == 0 {
			continue
		}
		tag := strings.ToLower(l.Tag)
		base, _, _ := strings.Cut(tag, "-")
		one := &shopperLanguage{added.Forms(l.Tag), cmp.Or(ourShopperLanguages[base], english).says}
		for said, text := range english.says {
			one.says[said] = cmp.Or(l.Shoppers[text], one.says[said])
		}
		all[base] = cmp.Or(all[base], one) // pt-BR will do for pt
		all[tag] = one
	}
	return all
}

func (l *shopperLanguage) withAmount(said sentence, amount int64, in coupon.Currency) string {
	return strings.ReplaceAll(l.says[said], amountPlace, l.forms.Money(in, amount))
}
