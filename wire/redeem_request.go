package wire

import (
	"cmp"

	"github.com/scrip-engine/scrip/internal/coupon/ordersize"
	"github.com/scrip-engine/scrip/internal/sys/prefetch"
)

// RedeemRequest is the body of POST /v1/redemptions and /v1/validations, and of the legacy POST
// /v1/vouchers/{code}/redemption and …/validate. It reuses its memory across calls to Decode and
// must not be copied afterwards, because Order, Customer and Session may point into it.
type RedeemRequest struct {
	Redeemables []Redeemable `json:"redeemables,omitempty"`
	Order       *Order       `json:"order,omitempty"`
	Customer    *Customer    `json:"customer,omitempty"`
	TrackingID  string       `json:"tracking_id,omitempty"`
	Metadata    Raw          `json:"metadata,omitempty"`
	Options     Options      `json:"options,omitzero"`
	// Gift, Reward, PIN and Scanned belong to the older bodies; DecodeFor puts them into Redeemables.
	Gift    GiftUse   `json:"gift,omitzero"`
	Reward  RewardUse `json:"reward,omitzero"`
	PIN     string    `json:"pin,omitempty"`
	Scanned bool      `json:"scanned,omitempty"`
	// IdempotencyKey is read in the items of a batch. Elsewhere the header carries it, which the Go client
	// and the embedded engine take from this field unless the call has a key.
	IdempotencyKey string `json:"idempotency_key,omitempty"`
	// Session makes a validation reserve, and identifies the reservation in a redemption. An order
	// is never blocked by its own session.
	Session *Session `json:"session,omitempty"`
	// Identifiers holds the values for ScopePerIdentifier limits, such as {"device": "a81f"}. Scrip
	// extension.
	Identifiers Identifiers `json:"identifiers,omitempty"`
	// Dry returns the result without applying it. Scrip extension.
	Dry bool `json:"dry,omitempty"`
	// Past marks a historical redemption at CreatedAt, which counts only for its customer.
	// CreatedAt is ignored without Past or Sold. Scrip extension.
	Past      bool `json:"past,omitempty"`
	CreatedAt Time `json:"created_at,omitzero"`
	// Now overrides the evaluation time of a read-only request. Scrip extension.
	Now Time `json:"now,omitzero"`
	// Sold reports a sale completed at CreatedAt. The amounts granted are in Quote, or else in each
	// redeemable. Scrip extension.
	Sold bool `json:"sold,omitempty"`
	// Quote is the order of the validation that priced a Sold request, which is otherwise unchanged.
	// The sale is recorded as quoted, even if its offers have changed since. Scrip extension.
	Quote *OrderCalculated `json:"quote,omitempty"`
	// QuoteToken pays the quote of a paying validation, in place of its cart. Order may then have only a
	// source ID, a paid status and metadata. Scrip extension.
	QuoteToken string `json:"quote_token,omitempty"`
	// ExpectedTotal makes a redemption fail with outdated_copy, and change nothing, unless the order's
	// total_amount has this value. Scrip extension.
	ExpectedTotal Opt[int64] `json:"expected_total,omitzero"`

	order    Order
	customer Customer
	session  Session
	space    []byte // canonical bytes of this request
	in       reader // embedded to avoid an allocation
}

// ValidateRequest and ExplainRequest share RedeemRequest's body, so a validated request can be
// redeemed unchanged.
type (
	ValidateRequest = RedeemRequest
	ExplainRequest  = RedeemRequest
)

var requestFields = fieldNames{"redeemables", "order", "customer", "tracking_id", "metadata", "options",
	"gift", "idempotency_key", "session", "identifiers", "dry", "now", "reward", "customer_id", "past", "created_at", "pin", "scanned", "sold",
	"expected_total", "quote", "quote_token"}

// Reset empties r and keeps its memory. The next Decode overwrites
// everything that was decoded before.
func (r *RedeemRequest) Reset() {
	items := r.order.Items[:0]
	clear(r.order.Items)
	clear(r.Redeemables)
	*r = RedeemRequest{
		Redeemables: r.Redeemables[:0],
		Options:     Options{Expand: r.Options.Expand[:0]},
		space:       r.space[:0],
	}
	r.order.Items = items
}

// Decode reads a body that names its redeemables. The error is a *FieldError.
func (r *RedeemRequest) Decode(body []byte) error {
	if err := r.decodeBody(body); err != nil {
		return err
	}
	if len(r.Redeemables) == 0 {
		if r.Options.AutomaticPromotions || r.Sold || r.QuoteToken != "" {
			return nil
		}
		return fieldErr(KeyInvalidPayload, "redeemables", "must specify a voucher")
	}
	if err := r.placeUse(); err != nil {
		return err
	}
	if err := r.placePIN(); err != nil {
		return err
	}
	return nil
}

// placePIN moves top-level PIN fields to the only redeemable.
func (r *RedeemRequest) placePIN() *FieldError {
	if r.PIN == "" && !r.Scanned {
		return nil
	}
	if len(r.Redeemables) > 1 {
		field := "pin"
		if r.PIN == "" {
			field = "scanned"
		}
		return fieldErr(KeyInvalidPayload, field, "is ambiguous here: move it into one of the redeemables")
	}
	item := &r.Redeemables[0]
	item.PIN, item.Scanned = cmp.Or(item.PIN, r.PIN), item.Scanned || r.Scanned
	r.PIN, r.Scanned = "", false
	return nil
}

// placeUse moves a top-level gift or reward to the only redeemable. If it were ignored, the card
// would pay in full.
func (r *RedeemRequest) placeUse() *FieldError {
	if !r.Gift.Credits.Set && r.Reward == (RewardUse{}) {
		return nil
	}
	item := &r.Redeemables[0]
	for i := range r.Redeemables {
		if v := &r.Redeemables[i]; v.Gift.Credits.Set || v.Reward != (RewardUse{}) {
			item = v // the redeemable's own value wins
		}
	}
	switch {
	case item.Gift.Credits.Set || item.Reward != (RewardUse{}):
	case len(r.Redeemables) > 1 && r.Gift.Credits.Set:
		return fieldErr(KeyInvalidPayload, "gift", "is ambiguous here: move it into one of the redeemables")
	case len(r.Redeemables) > 1:
		return fieldErr(KeyInvalidPayload, "reward", "is ambiguous here: move it into one of the redeemables")
	default:
		item.Gift, item.Reward = r.Gift, r.Reward
	}
	r.Gift, r.Reward = GiftUse{}, RewardUse{}
	return nil
}

// DecodeFor decodes a legacy request whose code is in the path.
func (r *RedeemRequest) DecodeFor(code string, body []byte) error {
	return r.DecodeForA(ObjectVoucher, code, body)
}

// DecodeForA is like DecodeFor for any object in the path, such as a promotion tier.
func (r *RedeemRequest) DecodeForA(object, id string, body []byte) error {
	if err := r.decodeBody(body); err != nil {
		return err
	}
	if len(r.Redeemables) > 0 {
		return fieldErr(KeyInvalidPayload, "redeemables", "must be omitted: the path specifies what to redeem")
	}
	if r.Sold {
		return fieldErr(KeyNotSupported, "sold", "is only supported by POST /v1/redemptions")
	}
	if r.QuoteToken != "" {
		return fieldErr(KeyNotSupported, "quote_token", "is only supported by POST /v1/redemptions")
	}
	if r.Options.AutomaticPromotions {
		return fieldErr(KeyNotSupported, "options.automatic_promotions", "is only supported by POST /v1/redemptions and /v1/validations")
	}
	r.Redeemables = append(r.Redeemables, Redeemable{Object: object, ID: id, Gift: r.Gift, Reward: r.Reward, PIN: r.PIN, Scanned: r.Scanned})
	r.Gift, r.Reward, r.PIN, r.Scanned = GiftUse{}, RewardUse{}, "", false
	return nil
}

// DecodeCart decodes a qualification body, discarding any redeemables.
func (r *RedeemRequest) DecodeCart(body []byte) error {
	if err := r.decodeBody(body); err != nil {
		return err
	}
	r.Redeemables = r.Redeemables[:0]
	return nil
}

// decodeBody returns error, not *FieldError: a nil pointer in an interface
// would be taken for a failure.
func (r *RedeemRequest) decodeBody(body []byte) error {
	prefetch.Value(r)
	prefetch.Slice(r.Redeemables[:cap(r.Redeemables)])
	prefetch.Slice(r.order.Items[:cap(r.order.Items)])
	r.Reset()
	if err := r.in.startShallow(body); err != nil {
		return err
	}
	if err := r.in.finish(r.decode(&r.in)); err != nil {
		return err
	}
	return nil
}

func (r *RedeemRequest) decode(in *reader) *FieldError {
	f, customerID, placed, dated := in.object(requestFields), "", Opt[Time]{}, false
	f.object = "RedeemRequest"
	hasToken := false
	for f.next() {
		switch f.index {
		case 0:
			f.done(in.redeemables(&r.Redeemables))
		case 1:
			r.Order = &r.order
			f.done(r.order.decode(in, &r.space))
		case 2:
			r.Customer = &r.customer
			f.done(r.customer.decode(in, &r.space))
		case 3:
			f.done(in.text(&r.TrackingID, IDBytesMax))
		case 4:
			f.done(in.raw(&r.Metadata, &r.space))
		case 5:
			f.done(r.Options.decode(in))
		case 6:
			f.done(r.Gift.decode(in))
		case 7:
			f.done(in.text(&r.IdempotencyKey, TextBytesMax))
		case 8:
			f.done(r.session.decode(in))
			if !r.session.IsZero() {
				r.Session = &r.session
			}
		case 9:
			f.done(r.Identifiers.decode(in))
		case 10:
			if !f.skipDryOff() {
				f.done(in.bool(&r.Dry))
			}
		case 11:
			f.done(in.day(&r.Now))
		case 12:
			f.done(r.Reward.decode(in))
		case 13:
			f.done(in.anyID(&customerID))
		case 14:
			f.done(in.bool(&r.Past))
		case 15:
			dated = true
			f.done(in.echoedTime(&placed))
		case 16:
			f.done(in.text(&r.PIN, TextBytesMax))
		case 17:
			f.done(in.bool(&r.Scanned))
		case 18:
			f.done(in.bool(&r.Sold))
		case 19:
			f.done(in.amount(&r.ExpectedTotal))
		case quoteField:
			f.done(in.quote(&r.Quote, &r.space))
		case quoteTokenField:
			hasToken = true
			f.done(in.text(&r.QuoteToken, QuoteTokenBytesMax))
		}
	}
	if f.err == nil {
		f.err = r.checkQuote(f.null&(1<<quoteField) != 0)
	}
	if f.skippedDry && !r.Dry && f.err == nil {
		return errMisspelledDry()
	}
	if r.CreatedAt = placed.Value; (r.Past || r.Sold) && dated && !placed.Set && f.err == nil {
		return fieldErr(KeyInvalidPayload, "created_at", "%v", errTime)
	}
	if len(r.Redeemables) > RedeemablesMax && !r.Sold && f.err == nil {
		return fieldErr(KeyInvalidPayload, "redeemables", "has more than %d elements", RedeemablesMax)
	}
	if r.customer.adoptID(customerID) {
		r.Customer = &r.customer
	}
	r.adoptOrderCustomer(in)
	if f.err == nil && (hasToken || f.null&(1<<quoteTokenField) != 0) {
		return r.checkQuoteToken()
	}
	return f.err
}

// Kinds of redeemables: a code, or an offer without one.
const (
	ObjectVoucher        = "voucher"
	ObjectPromotionTier  = "promotion_tier"
	ObjectPromotionStack = "promotion_stack"
)

var redeemableObjects = []string{ObjectVoucher, ObjectPromotionTier, ObjectPromotionStack}

// Redeemable identifies a voucher by code or a promotion by ID.
type Redeemable struct {
	Object string    `json:"object"`
	ID     string    `json:"id"`
	Gift   GiftUse   `json:"gift,omitzero"`
	Reward RewardUse `json:"reward,omitzero"`
	// PIN is the card's PIN. Scanned reports that the card was scanned and needs none. Neither is
	// part of the idempotency fingerprint. Scrip extension.
	PIN     string `json:"pin,omitempty"`
	Scanned bool   `json:"scanned,omitempty"`
	// Given is the discount granted in an offline sale. Gift cards use Gift instead. Scrip
	// extension.
	Given *Given `json:"given,omitempty"`
}

// GiftUse requests part of a gift card's balance. Without Credits, the card pays as much of the
// order as it can.
type GiftUse struct {
	Credits Opt[int64] `json:"credits,omitzero"`
	// Currency must match the card's currency. Scrip extension.
	Currency string `json:"currency,omitempty" check:"currency"`
}

var (
	redeemableFields = fieldNames{"object", "id", "gift", "reward", "pin", "scanned", "given"}
	giftUseFields    = fieldNames{"credits", "currency"}
)

func (v *Redeemable) decode(r *reader) *FieldError {
	f := r.object(redeemableFields)
	f.object = "Redeemable"
	for f.next() {
		switch f.index {
		case 0:
			f.done(r.enum(&v.Object, redeemableObjects))
		case 1:
			f.done(r.text(&v.ID, CodeBytesMax))
		case 2:
			f.done(v.Gift.decode(r))
		case 3:
			f.done(v.Reward.decode(r))
		case 4:
			f.done(r.text(&v.PIN, TextBytesMax))
		case 5:
			f.done(r.bool(&v.Scanned))
		case 6:
			v.Given = new(Given)
			f.done(v.Given.decode(r))
		}
	}
	switch {
	case f.err != nil:
		return f.err
	case v.Object == "":
		return fieldErr(KeyInvalidPayload, "object", "is missing")
	case v.ID == "":
		return fieldErr(KeyInvalidPayload, "id", "is missing")
	}
	return nil
}

func (v *GiftUse) decode(r *reader) *FieldError {
	f := r.object(giftUseFields)
	f.object = "GiftUse"
	for f.next() {
		if f.index == 0 {
			f.done(r.amount(&v.Credits))
		} else {
			f.done(r.currency(&v.Currency))
		}
	}
	return f.err
}

func (r *reader) redeemables(dst *[]Redeemable) *FieldError {
	list := r.array(ordersize.RedemptionsMax) // for an offline sale
	for list.next() {
		*dst = append(*dst, Redeemable{})
		list.done((*dst)[list.index].decode(r))
	}
	return list.err
}
