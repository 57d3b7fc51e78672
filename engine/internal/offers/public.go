package offers

import (
	"context"
	"errors"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// What a public key validates and redeems goes the way of all redemptions. The answers
// differ: of a code that is refused they do not say why, nor whether there is such a code,
// unless whoever asks may know it: its holder, proven by a customer token, and everybody
// where the campaign calls its codes public.
//
// With several codes even the question which of them is skipped would tell something about
// a code that is refused. So each is tried alone first, and those that are refused alone do
// not take part.

func FirstRefusal(alone []triedAlone) error {
	for i := range alone {
		if alone[i].Refused != nil {
			return alone[i].Refused
		}
	}
	return nil
}

// Claimed is the customer of a request. A token says who it is, whatever the page says.
// Without one a single name is left: two would join customers, and a profile would
// overwrite that of a customer whom the page only claims to be open for.
func Claimed(c *core.Call, said *wire.Customer) *wire.Customer {
	if core.AsShopper(c).Customer != (coupon.ID{}) {
		return &wire.Customer{ID: core.AsShopper(c).ID}
	}
	switch {
	case said == nil:
		return nil
	case said.ID != "":
		return &wire.Customer{ID: said.ID}
	case said.SourceID != "":
		return &wire.Customer{SourceID: said.SourceID}
	case said.Email != "":
		return &wire.Customer{Email: said.Email}
	case said.Phone != "":
		return &wire.Customer{Phone: said.Phone}
	}
	return nil
}

// triedAlone is what became of one code of several when it was tried alone.
type triedAlone struct {
	Refused *wire.Error
	Rules   wire.StackingRules
}

// TryAlone validates each of several codes for itself, and returns those that pass. One code
// is tried by the request itself.
func TryAlone(c *core.Call, ctx context.Context, e *Offers, req *wire.RedeemRequest) ([]triedAlone, []wire.Redeemable, error) {
	if len(req.Redeemables) < 2 {
		return nil, req.Redeemables, nil
	}
	var rest []wire.Redeemable
	tried := make([]triedAlone, len(req.Redeemables))
	for i := range req.Redeemables {
		one := *req
		one.Redeemables, one.Session = req.Redeemables[i:i+1], nil
		var out wire.ValidationResponse
		if err := e.ValidatePublic(ctx, c, &one, &out); err != nil {
			return nil, nil, err
		}
		tried[i].Rules = out.StackingRules
		if tried[i].Refused = out.Redeemables[0].Result.Error; out.Valid {
			rest = append(rest, req.Redeemables[i])
		}
	}
	return tried, rest, nil
}

// ValidatePublic is Validate for a public key whose request has been checked. It lists every code,
// also in partial mode.
func (e *Offers) ValidatePublic(ctx context.Context, c *core.Call, req *wire.RedeemRequest, out *wire.ValidationResponse) error {
	val := e.newValidation(c, req)
	defer val.Release()
	return val.respond(ctx, out)
}

// IsStranger reports a public key without a proof of who asks.
func IsStranger(c *core.Call) bool {
	return core.AsShopper(c) != nil && core.AsShopper(c).Customer == (coupon.ID{})
}

// mayHold reports whether whoever asks may use the codes of a holder, if the request is that
// customer's.
func mayHold(c *core.Call, holder coupon.ID) bool {
	return !IsStranger(c) || core.AsShopper(c).Named == holder
}

// mayTell reports whether whoever asks may know why the code is refused.
func (in *input) mayTell(p *part) bool {
	v := &p.Look.View
	switch {
	case core.AsShopper(in.C) == nil, p.isTier(): // a promotion is no secret
		return true
	case !v.Found || v.Deleted:
		return false
	case p.campaign != nil && p.campaign.PublicCodes:
		return true
	}
	return !IsStranger(in.C) && v.Holder == in.customer.ID
}

// told is a refusal as the caller gets it. What is kept from public keys counts as a wrong
// guess, and so does a wrong PIN.
func (in *input) told(p *part, why *wire.Error) *wire.Error {
	tells := in.mayTell(p)
	if !tells || why.Key == wire.KeyWrongPIN && core.AsShopper(in.C) != nil {
		in.E.Above.WrongGuess(in.C, in.E.guess(&p.Ref, p.asked.PIN))
	}
	if tells {
		return why
	}
	details := ""
	if in.E.typos.of(in.View, in.project, p.asked.ID) {
		details = typingError
	}
	hidden := core.Fail(in.C, wire.KeyNotApplicable, details)
	hidden.ShopperMessage = in.E.shopperSentence(in.C, hidden)
	return hidden
}

// toldAtEnd is told for the error that ends a redemption.
func (co *checkout) toldAtEnd(err error) error {
	e, ok := errors.AsType[*wire.Error](err)
	if core.AsShopper(co.C) == nil || !ok || len(co.Codes) == 0 {
		return err
	}
	if _, refused := coupon.RefusalOf(e.Key); !refused || e.Key == wire.KeyCapacity || e.ResourceType == "customer" {
		return err
	}
	return co.told(co.blamedPart(), e)
}

// HideCustomer leaves of the customer of a redemption what the page said itself: the id opens
// codes that the customer holds.
func HideCustomer(c *core.Call, out *wire.RedeemResponse) {
	if !IsStranger(c) {
		return
	}
	for i := range out.Redemptions {
		hideFrom(c, &out.Redemptions[i])
	}
	if out.Parent != nil {
		hideFrom(c, out.Parent)
	}
	hideFromOrder(c, out.Order)
}

func hideFrom(c *core.Call, r *wire.Redemption) {
	if r.Customer = nil; core.AsShopper(c).Named == (coupon.ID{}) {
		r.CustomerID = ""
	}
	hideFromOrder(c, r.Order)
}

func hideFromOrder(c *core.Call, o *wire.OrderCalculated) {
	if o != nil && core.AsShopper(c).Named == (coupon.ID{}) {
		o.CustomerID, o.Customer = "", nil
	}
}

// MayJoin reports a campaign of which a page can get a code.
func MayJoin(c *core.Call, p *catalog.Project, campaign *catalog.Campaign) bool {
	if core.AsShopper(c) != nil && core.AsShopper(c).Entered {
		return campaign.Claimable && !IsPromotion(campaign)
	}
	return core.AsShopper(c) == nil || campaign.JoinOnce && !IsPromotion(campaign) && p.PublicKeys.Allows(AllowPublish)
}

// IsPublishingRefused reports an error that says something about the campaign: a page learns no
// more than that there is no code.
func IsPublishingRefused(err error) bool {
	var e *wire.Error
	if !errors.As(err, &e) {
		return false
	}
	_, refused := coupon.RefusalOf(e.Key)
	return refused && e.Key != wire.KeyCapacity || e.Key == wire.KeyNotFound || e.Key == wire.KeyNoVoucherSuitableForPublishing
}

// What a project may allow public keys to do, beside validating.
const (
	AllowRedeem         = "redeem"
	AllowReserve        = "reserve"
	AllowPublish        = "publish"
	AllowTrack          = "track"
	AllowUpdateCustomer = "update_customer"
)

// publicActs are the words of public_keys.allow.
var PublicActs = []string{AllowRedeem, AllowReserve, AllowPublish, AllowTrack, AllowUpdateCustomer}

// WrongGuessesMax is how many codes a guesser may get wrong in guessesWithin: nobody mistypes
// so many, and at this rate a code of 12 random characters lasts for ever.
const WrongGuessesMax = 20
