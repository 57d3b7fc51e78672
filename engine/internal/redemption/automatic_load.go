package redemption

import (
	"context"
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/offerindex"
	"github.com/scrip-engine/scrip/engine/internal/orderstate"
	"github.com/scrip-engine/scrip/internal/messages"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

const automaticOption = "options.automatic_promotions"

// automaticMode is the state of a request that is priced with automatic promotions. Its candidate
// tiers follow the named codes in Input.Codes.
type automaticMode struct {
	enabled    bool
	selects    bool // new promotions may join the order
	extent     selectionExtent
	candidates int // trailing entries of Input.Codes

	quoteIsVoid bool // an attempt has found that the session's quote is for another cart
	wasDeclined bool // the shard has declined an attempt

	onOrder redeemedOffers
	replays bool // the receipt is an earlier request on the order, under any key

	cancelled func() error // the request's context.Context.Err
}

// selectionExtent is the last result that an evaluation with automatic promotions computes.
type selectionExtent uint8

const (
	wholeCart     selectionExtent = iota
	appliedSales                  // the cart at its sale prices
	eligibleSales                 // the sales that pass screening, for lines that are no order
)

// named returns the codes and tiers that the request names.
func (in *Input) named() []loadedCode { return in.Codes[:len(in.Codes)-in.automatic.candidates] }

// enableAutomatic validates the option.
func (ld *loader) enableAutomatic() error {
	switch order := ld.req.Order; {
	case ld.req.Past:
		return core.Field(ld.Call, wire.KeyNotSupported, automaticOption, "is not allowed with past: name the promotions that the order got")
	case order == nil:
		return core.Field(ld.Call, wire.KeyInvalidPayload, "order", "is required for automatic promotions")
	case !ld.quote && !ld.req.Dry && wire.Unnamed(order.SourceID):
		return core.Field(ld.Call, wire.KeyInvalidPayload, "order.source_id", "is required for automatic promotions")
	}

	ld.automatic = automaticMode{enabled: true, selects: true}
	ld.Group = ld.Service.core.Shards[0]

	return ld.checkAutomaticAvailable()
}

func (ld *loader) checkAutomaticAvailable() error {
	if len(ld.Service.core.Shards) > 1 {
		return core.FieldWith(ld.Call, wire.KeyNotSupported, automaticOption, messages.PromotionsNeedOneLog)
	}

	if !ld.Service.core.AllowsVersion(catalog.Format5) {
		return core.Replication(ld.Call, core.ErrOlderNodes)
	}

	// Not a server error, so that a shop can price the cart without the list.
	if len(ld.unavailableGifts()) > 0 && !ld.Service.core.AllowsVersion(catalog.Format6) {
		return core.Field(ld.Call, wire.KeyNotSupported, unavailableGiftsOption, "needs format 6. When all nodes are upgraded, run: scrip cluster finalize")
	}

	return nil
}

// SupportsAutomatic reports whether the server accepts requests with automatic promotions.
func (q Qualifier) SupportsAutomatic() bool { return q.checkAutomaticAvailable() == nil }

// isSelectable reports whether a tier of the campaign may join the order. A store sale gets only
// promotions that are meant for stores.
func (ld *loader) isSelectable(campaign *catalog.Campaign) bool {
	if campaign == nil || !campaign.Automatic || !ld.automatic.selects {
		return false
	}

	if ld.automatic.extent != wholeCart && !campaign.Sale {
		return false
	}

	atStore := ld.req.Options.InStore || ld.location != shard.Spot{}

	return (campaign.InStore || !atStore) && !slices.Contains(ld.automatic.onOrder.campaigns, campaign.Ordinal)
}

// loadCandidates appends the tiers that selection considers: those that match the cart, and those of
// the session's quote or of the changed order, which may have ended since.
func (ld *loader) loadCandidates() error {
	if !ld.automatic.enabled {
		return nil
	}

	ld.endSpeculation()

	if ld.quotesUnavailableGift() {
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
		ld.Codes[named+i].automatic, ld.Codes[named+i].indexed = true, tier.entry

		if err := ld.addCode(named+i, ref); err != nil {
			return err
		}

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
	required := append(ld.fixedPrice.tiers(), ld.replaces.automaticTiers(ld.Service)...)
	listed := slices.Grow(ld.markNamedTiers(required), len(required))
	tiers = make([]candidateTier, 0, len(required))

	for i, entry := range ld.offerIndex().FindTiers(required) {
		if id := required[i]; !slices.Contains(listed, id) {
			listed = append(listed, id)
			tiers = append(tiers, newCandidateTier(id, entry))
		}
	}

	if !ld.automatic.selects || ld.reliesOnQuote() {
		return tiers, nil
	}

	matching, err := ld.matchingTiers()
	tiers = slices.Grow(tiers, len(matching))

	for _, tier := range matching {
		if !slices.Contains(listed, tier.Document.ID) && ld.isSelectable(tier.Campaign) {
			tiers = append(tiers, newCandidateTier(tier.Document.ID, tier))
		}
	}

	return tiers, err
}

// reliesOnQuote reports whether the request loads only the promotions of its session's quote.
func (in *Input) reliesOnQuote() bool { return in.fixedPrice != nil && !in.automatic.quoteIsVoid }

// markNamedTiers leaves a named tier to selection if that could pick it anyway, so that it applies
// once and at the same price. It returns the IDs of all named tiers.
func (ld *loader) markNamedTiers(required []string) (ids []string) {
	for i := range ld.named() {
		code := &ld.Codes[i]
		if !code.isTier() {
			continue
		}

		id := code.requested.ID
		tier, exists := ld.View.DocumentByRef(ld.Project.Ordinal, catalog.DocumentTier, id)

		ids = append(ids, id)
		code.automatic = slices.Contains(required, id) || exists && ld.isSelectable(ld.View.Campaign(tier.Campaign))
	}

	return ids
}

// evaluateCart is priceOffers for a request with automatic promotions.
func (co *checkout) evaluateCart(ctx context.Context) error {
	if !co.pricesByUnit() {
		return core.FieldWith(co.Call, wire.KeyNotSupported, automaticOption, messages.PromotionsOnOlderOrder)
	}

	co.automatic.cancelled = ctx.Err

	if !co.reliesOnQuote() {
		co.setEvaluation(evaluate(&co.Input))
	} else if quoted := evaluateQuoted(&co.Input); quoted != nil {
		co.setEvaluation(quoted)
	} else {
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
	ev := co.Evaluation

	switch {
	case co.automatic.extent == appliedSales: // the offers that follow carry the decline
	case ev.priced == coupon.MissingAmount:
		field, details := ev.missingAmountDetails()
		return core.Field(co.Call, ev.priced.Key(), field, details)
	case ev.priced != coupon.OK:
		return core.Declined(co.Call, ev.priced, "")
	case ev.isCancelled():
		field, details := ev.cancelledOrderDetails()
		return core.Field(co.Call, coupon.OrderRules.Key(), field, details)
	case ev.paid.isLess:
		return core.Field(co.Call, coupon.OrderRules.Key(), "order.amount", orderstate.OrderTotalDropped)
	case ev.sessionLimit != nil && len(ev.sorted) == 0:
		return ev.renderDecline(cartPart(), ev.sessionLimit)
	}

	return nil
}

// cartPart returns the subject of a decline that concerns no code.
func cartPart() *Part {
	p := new(Part)
	p.requested, p.Look = &wire.Redeemable{Object: "order"}, new(shard.Look)

	return p
}

// reservesPromotions reports whether the request's session holds budgets of automatic promotions.
// Other sessions do not, so that abandoned carts use up nothing.
func (in *Input) reservesPromotions() bool {
	return in.session.reserves() && in.session.requested.Paying && !IsAnonymous(in.Call)
}

// changesSession reports whether a validation has anything to commit.
func (co *checkout) changesSession() bool {
	fixesOrEnds := co.automatic.enabled && (co.reservesPromotions() || co.session.exists)

	return fixesOrEnds || slices.ContainsFunc(co.Evaluation.chosen, (*Part).needsCommit)
}

// withSelection marks the parent record of the request that decided the order's promotions.
func (ev *Evaluation) withSelection(details []byte) []byte {
	emptied := ev.replaces != nil && ev.replaces.wasAutomatic && len(ev.chosen) == 0
	reported := ev.req.Sold && ev.req.Options.AutomaticPromotions && (ev.Cart.Order.ByUnit || emptied)
	addsCodes := !ev.automatic.selects && ev.replaces == nil && !ev.session.reserves()

	if !reported && (!ev.automatic.enabled || addsCodes) {
		return details
	}

	return shard.AppendDetail(details, shard.TagAutomatic, binary.AppendUvarint(nil, uint64(ev.omittedPromotions)))
}

// markReportedPromotion records a tier of an offline sale as selected, so that returns and changes
// treat it like one.
func (p *Part) markReportedPromotion(step *promo.Step) {
	isMarked := p.previous == nil && step.Discount.Use().Automatic
	if p.reported && step.Discount != nil && !isMarked {
		step.Discount = step.Discount.WithUse(promo.Use{Automatic: true, Competes: p.stage() == promo.StageItems})
	}
}
