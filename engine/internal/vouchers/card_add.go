package vouchers

import (
	"context"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// A customer can add a gift card to their account with its code and PIN. The card may be stolen, so
// the publication gets a recognizable source ID, and a replacement card does not inherit that
// owner.

// CardToAdd returns the card that a customer entered, if they own it or may add it.
func (svc *Service) CardToAdd(ctx context.Context, c *core.Call, req *wire.PortalCardAdd) (*tables.CodeView, error) {
	code, err := svc.resolveTypedCode(c, strings.TrimSpace(req.Code))
	if err != nil {
		return nil, err
	}
	ref, l, err := svc.domain.FindCode(ctx, c, code)
	if err != nil && !core.IsKey(err, wire.KeyNotFound) {
		return nil, err
	}
	fits := err == nil && !ref.Query.ByPlace && svc.isAddableCard(&l.View, core.AsShopper(c).Customer) // IDs are not secret
	if fits && !l.View.PIN.IsZero() {
		pinResult := redemption.TriedPIN{Outcome: coupon.PINRequired}
		if strings.TrimSpace(req.PIN) != "" && !svc.domain.IsPINLocked(&l.View) {
			if err := svc.redemption.TryPIN(ctx, c, &l.View, req.PIN, &pinResult); err != nil {
				return nil, err
			}
		}
		fits = pinResult.Outcome == coupon.OK
	}
	if !fits {
		return nil, svc.DeclineCardAdd(c, req)
	}
	return &l.View, nil
}

// resolveTypedCode resolves text to a code, ignoring spaces and dashes. An ambiguous match is not
// resolved, so that a request tries its PIN on one card only.
func (svc *Service) resolveTypedCode(c *core.Call, text string) (string, error) {
	v := svc.core.Catalog.View()
	found, err := svc.SearchSpellings(c, v, domain.ProjectOf(c, v), text)
	// ignore matches by ID
	if err != nil || len(found) != 1 || !strings.EqualFold(domain.NormalizeTyped(found[0].Code), domain.NormalizeTyped(text)) {
		return text, err
	}
	return found[0].Code, nil
}

// DeclineCardAdd returns the same error for every cause and counts a wrong guess. It counts the text
// as typed, because merging two spellings would reveal that the card exists.
func (svc *Service) DeclineCardAdd(c *core.Call, req *wire.PortalCardAdd) error {
	typed := svc.domain.ResolveText(domain.ProjectOf(c, svc.core.Catalog.View()), strings.TrimSpace(req.Code), nil)
	svc.domain.Hooks.Guesses.WrongGuess(c, svc.redemption.GuessKey(&typed, req.PIN))
	return core.Fail(c, wire.KeyNotApplicable, "")
}

// isAddableCard excludes empty cards, which are yet to be sold, owner-only cards, and cards that
// activity_duration_after_publishing would expire sooner. A PIN is required: otherwise a seen or
// guessed code could be claimed, and the response would reveal which codes exist.
func (svc *Service) isAddableCard(v *tables.CodeView, customer coupon.ID) bool {
	switch campaign := svc.core.Catalog.View().Campaign(v.Campaign); {
	case !v.IsGift || v.InPoints():
		return false
	case v.Holder != coupon.ID{}:
		return svc.domain.IsSameCustomer(v.Holder, customer)
	case campaign != nil && campaign.PublishedFor != "":
		return false
	}
	return v.Balance > 0 && v.Mask&tables.SpecHolderOnly == 0 && !v.PIN.IsZero()
}

// CardAddSourceID returns the source_id of the publication with which a customer adds a card.
func (svc *Service) CardAddSourceID(card *tables.CodeView) string {
	return "added " + svc.domain.VoucherID(card.Slot, card.Ordinal)
}

// isAddedByHolder reports whether the card's owner added it themselves.
func (svc *Service) isAddedByHolder(card *tables.CodeView, campaign string) (bool, error) {
	g := svc.core.ShardOf(card.Slot)
	id, exists, err := svc.render.PublicationNamed(g, svc.core.Catalog.View().Project(card.Project), campaign, svc.CardAddSourceID(card))
	if err != nil || !exists {
		return false, err
	}
	var added journal.Record
	found, err := domain.Event(g, id, &added)
	return !found || svc.domain.IsSameCustomer(added.Customer, card.Holder), err
}
