package redemption

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerindex"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/i18n/messages"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

const (
	automaticOption        = "options.automatic_promotions"
	unavailableGiftsOption = "options.unavailable_gifts"
)

// automaticMode is the state of a request that is priced with automatic promotions. Its candidate
// tiers follow the named codes in requestState.Codes.
type automaticMode struct {
	enabled    bool
	selects    bool // new promotions may join the order
	extent     selectionExtent
	candidates int // trailing entries of requestState.Codes

	quoteIsVoid bool // an attempt has found that the session's quote is for another cart
	wasDeclined bool // the shard has declined an attempt

	onOrder redeemedOffers
	replays bool // the receipt is an earlier request on the order, under any key
}

// selectionExtent is the last result that an evaluation with automatic promotions computes.
type selectionExtent uint8

const (
	wholeCart     selectionExtent = iota
	appliedSales                  // the cart at its sale prices
	eligibleSales                 // the sales that pass screening, for lines that are no order
)

// named returns the codes and tiers that the request names.
func (in *requestState) named() []loadedCode { return in.Codes[:len(in.Codes)-in.automatic.candidates] }

// enableAutomatic validates the option.
func (ld *loader) enableAutomatic() error {
	switch {
	case ld.req.Past:
		return core.Field(ld.Call, wire.KeyNotSupported, automaticOption, "is not allowed with past: name the promotions that the order got")
	case ld.req.Order == nil:
		return core.Field(ld.Call, wire.KeyInvalidPayload, "order", "is required for automatic promotions")
	}

	ld.automatic = automaticMode{enabled: true, selects: true}
	ld.Group = ld.Service.core.Shards[0]

	return nil
}

// isSelectable reports whether a tier of the campaign may join the order. A store sale gets only
// promotions that are meant for stores.
func (ld *loader) isSelectable(campaign *catalog.Campaign) bool {
	if campaign == nil || !campaign.Automatic || !ld.automatic.selects {
		return false
	}

	// Another row of a price list may take precedence over a sale.
	if ld.automatic.extent != wholeCart && !campaign.Sale && !offerterms.IsPriceRow(campaign) {
		return false
	}

	return ld.isOfferedHere(campaign) && !slices.Contains(ld.automatic.onOrder.campaigns, campaign.Ordinal)
}

func (ld *loader) isOfferedHere(campaign *catalog.Campaign) bool {
	atStore := ld.req.Options.InStore || ld.location != journal.Spot{}

	return campaign.InStore || !atStore
}

// checksPrecedence reports whether a change that selects no promotions still loads the rows of price lists. They keep
// the order's own rows off added goods that a newer list covers.
func (ld *loader) checksPrecedence() bool {
	return !ld.automatic.selects && ld.replaces != nil && !ld.replaces.IgnoresLimits
}

// loadCandidates appends the tiers that selection considers: those that match the cart, and those of
// the session's quote or of the changed order, which may have ended since.
func (ld *loader) loadCandidates() error {
	if !ld.automatic.enabled {
		return nil
	}

	ld.endSpeculation()

	if ld.fixedPrice.AddsAny(ld.req.Options.UnavailableGifts, ld.effectiveItems()) {
		ld.fixedPrice = nil
	}

	named := len(ld.named())

	tiers, err := ld.candidateTiers()
	if err != nil {
		return err
	}

	ld.requested = append(ld.buf.requested.Empty(named+len(tiers)), ld.requested[:named]...)
	ld.Codes, ld.automatic.candidates = ld.buf.resizeCodes(named, named+len(tiers)), len(tiers)

	const typicalTiersMax = 64

	hashes := make([]coupon.Hash, 0, typicalTiersMax)

	for i, tier := range tiers {
		ref := ld.codeOf(tier)
		ref.Query.Session = ld.session.name
		ref.Prefetch()

		ld.requested = append(ld.requested, wire.Redeemable{Object: wire.ObjectPromotionTier, ID: tier.id})
		ld.Codes[named+i].IsPromotion, ld.Codes[named+i].indexed = true, tier.entry

		ld.addCode(named+i, ref)

		hashes = append(hashes, ref.Query.Hash)
	}

	ld.Group.State.Prefetch(hashes)

	return nil
}

// candidateTier is a tier that selection considers.
type candidateTier struct {
	id    string
	entry *offerindex.Entry // nil unless the index has compiled the tier
}

// newCandidateTier accepts a nil entry.
func newCandidateTier(id string, entry *offerindex.Entry) candidateTier {
	if entry == nil || entry.Tier == nil {
		return candidateTier{id: id}
	}

	return candidateTier{id: id, entry: entry}
}

func (ld *loader) codeOf(tier candidateTier) domain.CodeRef {
	if tier.entry == nil {
		return ld.Service.domain.RefByText(ld.Project, []byte(tier.id))
	}

	ref := tier.entry.Tier.Code
	ref.Query.Rules = domain.RulesOf(ld.Project) // the index does not follow the project's settings

	return ref
}

// candidateTiers returns the candidates that the request does not name.
func (ld *loader) candidateTiers() (tiers []candidateTier, err error) {
	required := ld.fixedPrice.Tiers()
	if ld.replaces != nil {
		required = ld.replaces.TierIDs
	}

	listed := slices.Grow(ld.markNamedTiers(required), len(required))

	tiers = make([]candidateTier, 0, len(required))

	for i, entry := range ld.offerIndex().FindTiers(required) {
		if id := required[i]; !slices.Contains(listed, id) {
			listed = append(listed, id)
			tiers = append(tiers, newCandidateTier(id, entry))
		}
	}

	if !ld.automatic.selects && !ld.checksPrecedence() || ld.reliesOnQuote() {
		return tiers, nil
	}

	matching, err := ld.matchingTiers()
	tiers = slices.Grow(tiers, len(matching))

	for _, tier := range matching {
		mayOverrule := ld.checksPrecedence() && offerterms.IsPriceRow(tier.Campaign) && ld.isOfferedHere(tier.Campaign)

		if !slices.Contains(listed, tier.Document.ID) && (mayOverrule || ld.isSelectable(tier.Campaign)) {
			tiers = append(tiers, newCandidateTier(tier.Document.ID, tier))
		}
	}

	return tiers, err
}

// reliesOnQuote reports whether the request loads only the promotions of its session's quote.
func (in *requestState) reliesOnQuote() bool {
	return in.fixedPrice != nil && !in.automatic.quoteIsVoid
}

// markNamedTiers leaves a named tier to selection if that could pick it anyway, so that it applies
// once and at the same price. It returns the IDs of all named tiers.
func (ld *loader) markNamedTiers(required []string) (ids []string) {
	for i := range ld.named() {
		code := &ld.Codes[i]
		if !code.IsTier() {
			continue
		}

		id := code.Requested.ID
		tier, exists := ld.View.DocumentByRef(ld.Project.Ordinal, catalog.DocumentTier, id)

		ids = append(ids, id)
		code.IsPromotion = slices.Contains(required, id) || exists && ld.isSelectable(ld.View.Campaign(tier.Campaign))
	}

	return ids
}

// priceCart is price for a request with automatic promotions.
func (co *checkout) priceCart(ctx context.Context, in *pricing.Input) error {

	in.Interrupted = ctx.Err
	co.setResult(pricing.Price(in, &co.workspace))

	if co.reliesOnQuote() && !co.result.FollowsQuote {
		co.automatic.quoteIsVoid = true
		return errReload
	}

	if ctx.Err() != nil {
		return core.FailWith(co.Call, wire.KeyUnavailable, messages.CartDeadline)
	}

	return co.checkCart()
}

// checkCart declines a cart that no offer could apply to. Without the option, a code carries such a
// decline.
func (co *checkout) checkCart() error {
	ev := co.result

	switch {
	case co.automatic.extent == appliedSales: // the offers that follow carry the decline
	case ev.Cart.Outcome == coupon.MissingAmount:
		field, details := co.Describer().MissingAmountDetails()
		return core.Field(co.Call, ev.Cart.Outcome.Key(), field, details)
	case ev.Cart.Outcome != coupon.OK:
		return core.Declined(co.Call, ev.Cart.Outcome, ev.Cart.OutcomeDetails())
	case co.isCancelled():
		field, details := co.Describer().CancelledOrderDetails()
		return core.Field(co.Call, coupon.OrderRules.Key(), field, details)
	case ev.Input.Earlier.IsLess:
		return core.Field(co.Call, coupon.OrderRules.Key(), "order.amount", orderstate.OrderTotalDropped)
	case ev.SessionLimit != nil && len(ev.Sequence) == 0:
		return co.Describer().Decline(cartVerdict(), ev.SessionLimit)
	}

	return nil
}

// cartVerdict returns the subject of a decline that concerns no code.
func cartVerdict() *pricing.Verdict {
	p := new(pricing.Verdict)
	p.Requested, p.Look = &wire.Redeemable{Object: "order"}, new(shard.Look)

	return p
}

// reservesPromotions reports whether the request's session holds budgets of automatic promotions.
// Other sessions do not, so that abandoned carts use up nothing.
func (in *requestState) reservesPromotions() bool {
	return in.session.reserves() && in.session.requested.Paying && !IsAnonymous(in.Call)
}

// changesSession reports whether a validation has anything to commit.
func (co *checkout) changesSession() bool {
	fixesOrEnds := co.automatic.enabled && (co.reservesPromotions() || co.session.exists)

	return fixesOrEnds || slices.ContainsFunc(co.result.Applied, (*pricing.Verdict).NeedsCommit)
}
