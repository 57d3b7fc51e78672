package declines

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/delivery/mails"
	"github.com/scrip-engine/scrip/internal/i18n/languages"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A decline's message and details are for staff. Shoppers get one actionable sentence that reveals
// nothing about other customers, whose codes appear not to exist. It is computed only if the
// request names a language.

// messageID identifies a shopper-facing message.
type messageID uint8

const (
	msgInvalid messageID = iota
	msgNotYet
	msgExpired
	msgNotNow
	msgSignIn
	msgNotForYou
	msgOwnReferral
	msgEmptyCart
	msgCurrency
	msgNotThisOrder
	msgFromAmount // with an amount
	msgUsedUp
	msgUsedByYou
	msgUsedForNow
	msgCardEmpty
	msgCardHas // with an amount
	msgFewPoints
	msgNoEffect
	msgLocked
	msgOfferReserved
	msgOwnCheckout
	msgEnterPIN
	msgWrongPIN
	msgPINWait
	msgNotTogether
	msgOtherFirst
	msgAddItems    // with a list of items
	msgAddQuantity // with a quantity
	messageCount
)

// messageByKey maps decline and skip keys to messages. The default is msgInvalid.
var messageByKey = map[string]messageID{
	wire.KeyVoucherNotActive: msgNotYet, wire.KeyVoucherExpired: msgExpired, coupon.VoucherNotActiveNow.Key(): msgNotNow,
	coupon.MissingCustomer.Key(): msgSignIn, coupon.ReferrerRedeems.Key(): msgOwnReferral,
	coupon.MissingOrder.Key(): msgEmptyCart, coupon.MissingAmount.Key(): msgEmptyCart, coupon.CurrencyMismatch.Key(): msgCurrency,
	coupon.OrderRules.Key(): msgNotThisOrder, coupon.RedemptionRules.Key(): msgNotThisOrder,
	wire.KeyQuantityExceeded: msgUsedUp, wire.KeyBudgetExceeded: msgUsedUp,
	wire.KeyGiftAmountExceeded: msgCardEmpty, coupon.PointsExceeded.Key(): msgFewPoints,
	wire.KeyNoEffect: msgNoEffect, wire.KeyLockedBySession: msgLocked,
	coupon.PINRequired.Key(): msgEnterPIN, wire.KeyWrongPIN: msgWrongPIN, coupon.PINWait.Key(): msgPINWait,
	wire.SkipLimit: msgNotTogether, wire.SkipCategoryLimit: msgNotTogether, wire.SkipExclusiveLimit: msgNotTogether,
	wire.SkipExclusiveCategoryLimit: msgNotTogether, wire.SkipExclusion: msgNotTogether, wire.SkipAfterRefusal: msgOtherFirst,
}

// messageByReservedScope covers the limits other than that of the code itself.
var messageByReservedScope = map[string]messageID{
	wire.ScopePerCampaign: msgOfferReserved, wire.ScopePerBranch: msgOfferReserved, wire.ScopePerIdentifier: msgOfferReserved,
	wire.ScopePerCustomerPerCode: msgOwnCheckout, wire.ScopePerCustomerPerCampaign: msgOwnCheckout, wire.ScopeSessionsPerCustomer: msgOwnCheckout,
}

// shopperMessage returns the message for a declined code, using the evaluation's details.
func (d Describer) shopperMessage(p *pricing.Verdict, c *shard.Check, e *wire.Error) string {
	if d.call.Languages == "" {
		return ""
	}
	in, v := d.svc.languageOf(d.call), &p.Look.View
	byRule := c.Outcome == p.Violation.Outcome && e.Field == ""
	switch {
	case p.Skip != "" && c.Outcome == coupon.RedemptionRules:
		return in.messages[messageByKey[p.Skip]]
	case byRule && p.Violation.Demand.Message != "":
		return p.Violation.Demand.Message
	case byRule && p.Violation.Demand.Least > 0:
		return in.withAmount(msgFromAmount, p.Violation.Demand.Least, d.cart.Currency)
	case byRule && c.Outcome == coupon.CustomerRules:
		return in.messages[msgNotForYou]
	case c.Outcome == coupon.OrderRules && lacksOnlyItems(e.Lacks):
		return in.askForItems(e.Lacks.Needs)
	case c.Outcome == coupon.GiftAmountExceeded && c.Actual > 0:
		return in.withAmount(msgCardHas, c.Actual, money.Currency(v.Currency))
	}
	return in.messages[messageFor(e)]
}

// ShopperMessage returns the message for a decline from the error alone.
func (svc *Service) ShopperMessage(c *core.Call, decline *wire.Error) string {
	if c.Languages == "" {
		return ""
	}
	return svc.languageOf(c).messages[messageFor(decline)]
}

func messageFor(e *wire.Error) messageID {
	id := messageByKey[e.Key]
	switch {
	case id == msgLocked:
		return cmp.Or(messageByReservedScope[e.LimitScope], id)
	case id != msgUsedUp:
		return id
	case e.LimitPeriod != "":
		return msgUsedForNow
	case e.LimitScope == wire.ScopePerCustomerPerCode, e.LimitScope == wire.ScopePerCustomerPerCampaign:
		return msgUsedByYou
	}
	return id
}

// Skipped returns the result of a code that was not evaluated.
func (svc *Service) Skipped(c *core.Call, id, key, object string) wire.RedeemableResult {
	verdict := wire.SkippedFor(id, key).Of(object)
	verdict.Result.Details.ShopperMessage = svc.ShopperMessage(c, &wire.Error{Key: key})
	return verdict
}

// languageOf returns the caller's first supported language, falling back across regions and then to
// English.
func (svc *Service) languageOf(c *core.Call) *shopperLanguage {
	for _, tag := range domain.Languages(c) {
		tag = strings.ToLower(strings.ReplaceAll(tag, "_", "-"))
		base, _, _ := strings.Cut(tag, "-")
		if known := cmp.Or(svc.shopperLanguages[tag], svc.shopperLanguages[base]); known != nil {
			return known
		}
	}
	return svc.shopperLanguages[mails.English]
}

// ShopperMessages returns all shopper messages in English.
func ShopperMessages() []string { return slices.Clone(builtinLanguages[mails.English].messages[:]) }

// mergeLanguages returns the built-in and custom languages by lowercase tag.
func mergeLanguages(added languages.Set) map[string]*shopperLanguage {
	all, english := maps.Clone(builtinLanguages), builtinLanguages[mails.English]
	for _, l := range added {
		if len(l.Shoppers) == 0 {
			continue
		}
		tag := strings.ToLower(l.Tag)
		base, _, _ := strings.Cut(tag, "-")
		lang := &shopperLanguage{added.Forms(l.Tag), cmp.Or(builtinLanguages[base], english).messages}
		if general := l.Shoppers[english.messages[msgNotThisOrder]]; general != "" { // for files that predate these
			lang.messages[msgAddItems], lang.messages[msgAddQuantity] = general, general
		}
		for id, text := range english.messages {
			lang.messages[id] = cmp.Or(l.Shoppers[text], lang.messages[id])
		}
		all[base] = cmp.Or(all[base], lang) // pt-BR also serves pt
		all[tag] = lang
	}
	return all
}

func (l *shopperLanguage) withAmount(id messageID, amount int64, in money.Currency) string {
	return strings.ReplaceAll(l.messages[id], amountPlaceholder, l.forms.Money(in, amount))
}
