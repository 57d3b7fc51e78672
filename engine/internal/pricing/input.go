package pricing

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/selection"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Input is everything that a price depends on. Pricing modifies neither it nor what it refers to.
type Input struct {
	Catalog
	Circumstances

	Purpose    Purpose
	Promotions PromotionScope
	Stacking   *selection.Policy

	// Order is completed from the stored order, but not from the catalog. It may be nil.
	Order *wire.Order

	// Offers has those that the request names, followed by Candidates automatic tiers.
	Offers     []*Offer
	Candidates int

	Earlier *Earlier      // what other requests have redeemed on the order; may be nil
	Change  *Change       // nil unless the request changes a redeemed order
	Sales   []AppliedSale // precede the offers, which do not include them
	Rulings Rulings       // for named rows of price lists

	// Quote is that of the request's session, or nil. If a report does not match it, Requote may supply
	// a new quote of the reported order.
	Quote   *Quote
	Requote func() *Quote

	// SessionLimit is set if the customer may open no further reservation.
	SessionLimit *shard.Check

	// Interrupted, if set, returns an error once the result is no longer needed.
	Interrupted func() error

	UnavailableGifts unavailableGifts
	Record           Record // nil if the order is not stored

	FixedCurrency  money.Currency // of an order with active redemptions
	IsCancelled    bool
	HasStoredCards bool // the stored order sells gift cards

	Partial      bool // declined codes are omitted instead of failing the request
	NearMisses   bool // measure what the nearest promotions lack
	IsStacked    bool // the redemptions get a parent record
	IsReconciled bool // the payments have already happened
	ReportsQuote bool // the report is that of a quote with automatic promotions
	AnyRedeemer  bool // the project lets any customer redeem an owned code

	StoresEmptyReport bool // a report is a sale even if it redeems nothing

	// sameLines, if set, is a stack that may have sorted the order's lines already.
	sameLines *discount.Stack
}

// Record is the journal record of a request. Its size limits the catalog data that lines can get.
type Record interface {
	// HasRoomFor reports whether the record can hold the request and some more bytes.
	HasRoomFor(bytes int) bool
}

// Purpose is what a price is for.
type Purpose uint8

// The purposes from ForProductPage on charge nothing.
const (
	ForRedemption  Purpose = iota
	ForReport              // the shop has granted the amounts already
	ForImport              // of a past redemption
	ForProductPage         // each line is a product, and only the sales are screened
	ForQuote               // reserves nothing
	ForReservation         // reserves the codes
	ForPayment             // reserves the promotions too
)

// PromotionScope determines which automatic promotions an order can get.
type PromotionScope uint8

const (
	NoPromotions      PromotionScope = iota
	EarlierPromotions                // only those that the order has
	OnlySales                        // other candidates can only take precedence over them
	AllPromotions
)

// Circumstances describe who buys, when and where.
type Circumstances struct {
	Now int64 // Unix milliseconds

	Customer       coupon.ID   // zero for a guest
	CustomerSource coupon.Hash // a keyed hash of their identifier
	Facts          Facts
	Assume         Assumptions

	Metadata    wire.Raw
	Identifiers map[string]string
	Store       string // its ID
	InStore     bool

	AccessKey     uint32 // its ordinal
	IsPublicKey   bool
	HidesCustomer bool // declines must not reveal customer data

	Secret *coupon.Secret // keys the binding of a quote
}

// Facts supplies what is too costly to load for every request. Only rules and referral codes need it.
type Facts interface {
	// Customer returns nil for a guest. created is 0 for a new customer.
	Customer() (profile *wire.Customer, created int64)

	// History returns the customer's orders. RoughHistory need only show whether there are any.
	History() discount.Past
	RoughHistory() discount.Past
	// HistoryUpTo is History for a rule that treats all totals from bound upward alike.
	HistoryUpTo(bound discount.Past) discount.Past

	InSegment(segment string) (member, known bool)

	// IsCustomer and SharesMailbox compare the customer with the owner of a code, who may be zero.
	IsCustomer(owner coupon.ID) bool
	SharesMailbox(program *catalog.Campaign, owner coupon.ID) bool

	// Languages returns the caller's languages, best first.
	Languages() []string
}

// Assumptions replace facts that a hypothetical request does not have. Real redemptions use the
// zero value.
type Assumptions struct {
	AnyOrder    bool              // conditions on the order are met
	AnyCustomer bool              // conditions on the customer are met
	NewCustomer bool              // with AnyCustomer: the limits of the request's customer still apply
	AnyChannel  bool              // conditions on the store, device and API key are met
	Simulation  bool              // draft campaigns are active, and declines are not logged
	Campaign    *catalog.Campaign // replaces the stored campaign with the same ordinal
	FirstOrder  wire.Opt[bool]    // whether this is the customer's first order
}

func (in *Input) isReport() bool { return in.Purpose == ForReport }

// isQuote reports whether nothing is charged. Codes that the order has redeemed are then priced again,
// instead of being treated as earlier payments.
func (in *Input) isQuote() bool { return in.Purpose >= ForProductPage }

func (in *Input) reservesPromotions() bool { return in.Purpose == ForPayment }

func (in *Input) hasPromotions() bool { return in.Promotions != NoPromotions }

func (in *Input) selectsPromotions() bool { return in.Promotions >= OnlySales }

// named returns the offers that the request names.
func (in *Input) named() []*Offer { return in.Offers[:len(in.Offers)-in.Candidates] }

func (in *Input) namesDiscountCode() bool {
	return slices.ContainsFunc(in.named(), (*Offer).IsNamedDiscount)
}

func (in *Input) hasGiftCard() bool { return slices.ContainsFunc(in.Offers, (*Offer).IsGiftCard) }

// acceptsNoOffer reports whether the request is valid even if nothing applies.
func (in *Input) acceptsNoOffer() bool {
	return in.hasPromotions() && (in.selectsPromotions() || in.Change != nil || len(in.named()) == 0)
}

func (in *Input) isOmitted(p *Verdict) bool {
	return p.displaced || p.Check.Refuses && (in.Partial || p.Check.Outcome == coupon.NoEffect)
}

// isOnOrder reports whether the stacking rules already counted p as part of the order: a change
// keeps it, or the request repeats an earlier one or continues a payment. The project's idempotency
// rules decide about those.
func (in *Input) isOnOrder(p *Verdict) bool {
	named := in.Earlier.RepeatedOffers
	if p.Held != nil || !slices.Contains(named, p.Index) {
		return p.Held != nil
	}

	repeatsRequest := len(named) == len(in.Offers)

	return repeatsRequest || p.Look.View.IsGift || in.hasGiftCard()
}
