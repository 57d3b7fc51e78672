package offers

import (
	"context"
	"strings"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A customer may put a gift card in her own name if she knows its code and its PIN. She may have stolen it, too. So its
// publication has a name by which it is known again, and the card that replaces it is not hers by itself.

// CardToAdd finds the card that a customer has typed: one that is hers, or can become so.
func (e *Offers) CardToAdd(ctx context.Context, c *core.Call, req *wire.PortalCardAdd) (*shard.CodeView, error) {
	code, err := e.codeMeant(c, strings.TrimSpace(req.Code))
	if err != nil {
		return nil, err
	}
	ref, l, err := e.FindCode(ctx, c, code)
	if err != nil && !core.IsKey(err, wire.KeyNotFound) {
		return nil, err
	}
	fits := err == nil && !ref.Query.ByPlace && e.mayBeAdded(&l.View, core.AsShopper(c).Customer) // an id is no secret
	if fits && !l.View.PIN.IsZero() {
		tried := triedPIN{outcome: coupon.PINRequired}
		if strings.TrimSpace(req.PIN) != "" && !e.pinWaits(&l.View) {
			if err := e.tryPIN(ctx, c, &l.View, req.PIN, &tried); err != nil {
				return nil, err
			}
		}
		fits = tried.outcome == coupon.OK
	}
	if !fits {
		return nil, e.RefuseToAdd(c, req)
	}
	return &l.View, nil
}

// codeMeant is the one code that has the characters of a text, whatever its blanks and dashes. Of several none is chosen: a
// request tries its PIN on one card.
func (e *Offers) codeMeant(c *core.Call, text string) (string, error) {
	v := e.core.Catalog.View()
	found, err := e.readOut(c, v, ProjectOf(c, v), text)
	if err != nil || len(found) != 1 || !strings.EqualFold(AsSaid(found[0].Code), AsSaid(text)) { // not one that an id has found
		return text, err
	}
	return found[0].Code, nil
}

// RefuseToAdd is the same whatever stands against a card, and counts as a wrong guess. It counts the text as it was typed:
// two spellings that were one guess would tell that the card exists.
func (e *Offers) RefuseToAdd(c *core.Call, req *wire.PortalCardAdd) error {
	typed := e.ResolveText(ProjectOf(c, e.core.Catalog.View()), strings.TrimSpace(req.Code), nil)
	e.Above.WrongGuess(c, e.guess(&typed, req.PIN))
	return core.Fail(c, wire.KeyNotApplicable, "")
}

// mayBeAdded leaves out a blank card, which somebody else is going to buy, and one whose holder only the shop names. A
// campaign's activity_duration_after_publishing would shorten its life. Without a PIN whoever has seen or guessed a code could take
// the card, and the answer would tell which codes exist.
func (e *Offers) mayBeAdded(v *shard.CodeView, customer coupon.ID) bool {
	switch campaign := e.core.Catalog.View().Campaign(v.Campaign); {
	case !v.IsGift || v.InPoints():
		return false
	case v.Holder != coupon.ID{}:
		return e.IsOnePerson(v.Holder, customer)
	case campaign != nil && campaign.PublishedFor != "":
		return false
	}
	return v.Balance > 0 && v.Mask&shard.SpecHolderOnly == 0 && !v.PIN.IsZero()
}

// AddedName is the source_id of the publication by which a customer adds a card.
func (e *Offers) AddedName(card *shard.CodeView) string {
	return "added " + e.VoucherID(card.Slot, card.Ordinal)
}

// isAddedByHolder reports a card that its holder has put in her name herself.
func (e *Offers) isAddedByHolder(card *shard.CodeView, campaign string) (bool, error) {
	g := e.core.ShardOf(card.Slot)
	id, ok := g.State.PublicationNamed(e.PublicationSource(g, e.core.Catalog.View().Project(card.Project), campaign, e.AddedName(card)))
	if !ok {
		return false, nil
	}
	var added shard.Record
	found, err := Event(g, id, &added)
	return !found || e.IsOnePerson(added.Customer, card.Holder), err
}
