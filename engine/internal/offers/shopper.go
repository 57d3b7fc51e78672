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

// A decline's message and details are for staff. Shoppers get one actionable sentence that reveals
// nothing about other customers, whose codes appear not to exist. It is computed only if the
// request names a language.

// sentence identifies a shopper-facing message.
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

// sentenceOfKey maps decline and skip keys to messages. The default is sayInvalid.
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

// sentenceOfReserved covers the limit scopes that checkouts with other codes can reserve.
var sentenceOfReserved = map[string]sentence{
	wire.ScopePerCampaign: sayOfferReserved, wire.ScopePerBranch: sayOfferReserved, wire.ScopePerIdentifier: sayOfferReserved,
	wire.ScopePerCustomerPerCampaign: sayOwnCheckout, wire.ScopeSessionsPerCustomer: sayOwnCheckout,
}

// forShopper returns the message for a declined code, using the evaluation's details.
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

// shopperSentence returns the message for a decline from the error alone.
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

// Skipped returns the result of a code that was not evaluated.
func (e *Offers) Skipped(c *core.Call, id, key, object string) wire.RedeemableResult {
	verdict := wire.SkippedFor(id, key).Of(object)
	verdict.Result.Details.ShopperMessage = e.shopperSentence(c, &wire.Error{Key: key})
	return verdict
}

// languageOf returns the caller's first supported language, falling back across regions and then to
// English.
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

// ShopperSentences returns all shopper messages in English.
func ShopperSentences() []string { return slices.Clone(ourShopperLanguages[mails.English].says[:]) }

// withAdded returns the built-in and custom languages by lowercase tag.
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
		all[base] = cmp.Or(all[base], one) // pt-BR also serves pt
		all[tag] = one
	}
	return all
}

func (l *shopperLanguage) withAmount(said sentence, amount int64, in coupon.Currency) string {
	return strings.ReplaceAll(l.says[said], amountPlace, l.forms.Money(in, amount))
}
