package wire

// Types of vouchers.
const (
	VoucherDiscount = "DISCOUNT_VOUCHER"
	VoucherGift     = "GIFT_VOUCHER"
	VoucherLoyalty  = "LOYALTY_CARD"
)

// Voucher is a code and what it gives, as every answer shows it.
type Voucher struct {
	ID         string `json:"id"`
	Code       string `json:"code"`
	Campaign   string `json:"campaign,omitempty"`
	CampaignID string `json:"campaign_id,omitempty"`
	Category   string `json:"category,omitempty"`
	CategoryID string `json:"category_id,omitempty"`
	// Categories has that of CategoryID, or none. It is there where a voucher is what was asked for, and not in each redemption.
	Categories  []Category   `json:"categories,omitzero" none:"absent"`
	Type        string       `json:"type"`
	Discount    *Discount    `json:"discount,omitempty"`
	Gift        *Gift        `json:"gift,omitempty"`
	LoyaltyCard *LoyaltyCard `json:"loyalty_card,omitempty"`
	StartDate   Time         `json:"start_date,omitzero"`
	// ExpirationDate is the first instant at which the code is expired.
	ExpirationDate Time   `json:"expiration_date,omitzero"`
	Active         bool   `json:"active"`
	AdditionalInfo string `json:"additional_info,omitempty"`
	Metadata       Raw    `json:"metadata"`
	IsReferralCode bool   `json:"is_referral_code"`
	HolderID       string `json:"holder_id,omitempty"`
	// Holder is ours: the holder by a name that other servers know, too. It is there where codes
	// are what was asked for.
	Holder     *Person `json:"holder,omitempty"`
	ReferrerID string  `json:"referrer_id,omitempty"` // who has a referral code
	// HolderOnly is ours: only the holder may redeem, and without one nobody.
	HolderOnly bool `json:"holder_only,omitempty"`
	// Deleted is ours: the code is gone and its redemptions remain.
	Deleted bool `json:"deleted,omitempty"`
	HasPIN  bool `json:"has_pin,omitempty"` // ours
	// PIN is ours: it is there in the answer that draws it, and in no other. PINWaitUntil is there where a voucher is what
	// was asked for: after wrong PINs it takes none until then.
	PIN          *string `json:"pin,omitempty"`
	PINWaitUntil Time    `json:"pin_wait_until,omitzero"`
	// Assets are there where a voucher is what was asked for, or what was published.
	Assets               *VoucherAssets     `json:"assets,omitempty"`
	Publish              *PublishSummary    `json:"publish,omitempty"`
	Redemption           *RedemptionSummary `json:"redemption,omitempty"`
	ValidationAssignment *Assignments       `json:"validation_rules_assignments,omitempty"`
	Schedule
	CreatedAt Time   `json:"created_at"`
	UpdatedAt Time   `json:"updated_at,omitzero"`
	Object    string `json:"object"` // voucher
	// Notices are ours: what a change means for what was redeemed before, and what still stands against a redemption.
	Notices []string `json:"notices,omitempty"`
}

// RedemptionSummary says how often a voucher may be and was redeemed.
type RedemptionSummary struct {
	Object string `json:"object"` // list
	// Quantity is the limit; null means unlimited.
	Quantity         Opt[int64] `json:"quantity"`
	RedeemedQuantity int64      `json:"redeemed_quantity"`
	// LockedQuantity is ours: the uses that sessions have reserved. The rest of
	// Quantity is free.
	LockedQuantity Opt[int64] `json:"locked_quantity,omitzero"`
	// RedeemedAmount is what was taken from a gift card.
	RedeemedAmount Opt[int64] `json:"redeemed_amount,omitzero"`
	// RedeemedPoints is what was spent of a loyalty card.
	RedeemedPoints Opt[int64] `json:"redeemed_points,omitzero"`
	// PerCustomer is ours: the limit for one customer.
	PerCustomer Opt[int64] `json:"per_customer,omitzero"`
	// RedeemedBy is ours: who used a code that is limited by customer, and how often. It is there
	// where codes are what was asked for, and absent where there are too many.
	RedeemedBy *Users `json:"redeemed_by,omitempty"`
	URL        string `json:"url"`
}

// VoucherAssets are pictures of the code for scanners.
type VoucherAssets struct {
	QR *Asset `json:"qr"`
	// Barcode is absent for codes that have none: with other characters than ASCII, or longer than 80.
	Barcode *Asset `json:"barcode,omitempty"`
}

// Asset is a picture. Whoever knows its address sees it.
type Asset struct {
	ID  string `json:"id"`
	URL string `json:"url"`
}

// PublishSummary leads to the publications of a voucher.
type PublishSummary struct {
	Object string `json:"object"` // list
	Count  int64  `json:"count"`  // only where one voucher is read; 0 in all other answers
	URL    string `json:"url"`
}

// VoucherCreate is the body of POST /v1/vouchers and POST /v1/vouchers/{code}.
type VoucherCreate struct {
	Code           string          `json:"code,omitempty" max:"1024"`
	Type           string          `json:"type,omitempty" enum:"DISCOUNT_VOUCHER,GIFT_VOUCHER,LOYALTY_CARD" later:"LUCKY_DRAW"`
	CodeConfig     *CodeConfig     `json:"code_config,omitempty"`
	Campaign       string          `json:"campaign,omitempty"`
	CampaignID     string          `json:"campaign_id,omitempty" max:"255"`
	Category       string          `json:"category,omitempty"`
	CategoryID     string          `json:"category_id,omitempty" max:"255"` // instead of Category
	Discount       *Discount       `json:"discount,omitempty"`
	Gift           *Gift           `json:"gift,omitempty"`
	LoyaltyCard    *LoyaltyCard    `json:"loyalty_card,omitempty"`
	Redemption     RedemptionLimit `json:"redemption,omitzero"`
	StartDate      Time            `json:"start_date,omitzero" day:"whole"`
	ExpirationDate Time            `json:"expiration_date,omitzero" day:"whole"`
	Active         Opt[bool]       `json:"active,omitzero"`
	AdditionalInfo string          `json:"additional_info,omitempty"`
	Metadata       Raw             `json:"metadata,omitempty"`
	// HolderID is ours: only this customer, an id or a source id, may redeem.
	HolderID string `json:"holder_id,omitempty" max:"255"`
	// Holder is the same by a name that other servers know, too. It counts where HolderID is
	// absent or another server's.
	Holder *Person `json:"holder,omitempty"`
	// HolderOnly is ours: without a holder nobody may redeem.
	HolderOnly Opt[bool] `json:"holder_only,omitzero"`
	// PIN is ours: whoever types the code has to give this, too. With DrawPIN the server draws one, and the answer has it.
	PIN     string `json:"pin,omitempty"`
	DrawPIN bool   `json:"draw_pin,omitempty"`
	// HasPIN is what an answer says of a code. Without one of the two above it is refused: the copy would pay without a PIN.
	HasPIN bool `json:"has_pin,omitempty"`
	// ValidationRules has the id of a validation rule that redemptions of this code must meet.
	ValidationRules []string `json:"validation_rules,omitempty" max:"255"`
	// Conditions are those of a row of a file, of which the import makes such a rule.
	Conditions *Conditions `json:"-"`
	// CampaignText is the campaign of a row of a file, as an export has it.
	CampaignText string `json:"-"`
	// Written is the code as a file has it, where it is stored as people type it.
	Written string `json:"-"`
	// CopyOf is the id in a body that was made of the answer about a code. Where that code is still here, this is
	// a copy of it, and its uses are not this one's.
	CopyOf string `json:"-"`
	Schedule
	// IgnoredLimit is set by Decode to the path of an unknown field that would be a limit.
	IgnoredLimit string `json:"-"`
}

// VoucherImport is an element of POST /v1/vouchers/import and of
// POST /v1/campaigns/{id}/import, and a row of an imported CSV file.
type VoucherImport = VoucherCreate

// RedemptionLimit is how often a code may be redeemed.
type RedemptionLimit struct {
	// Quantity tells null from absent: null is unlimited, absent is the default
	// (1 for a discount code, unlimited for a card).
	Quantity Opt[int64] `json:"quantity,omitzero" null:"keep"`
	// PerCustomer is ours.
	PerCustomer Opt[int64] `json:"per_customer,omitzero" null:"keep"`

	// What follows is for a code that was used before, here or elsewhere: how often, and what was
	// spent of a card. Campaigns have none of it.
	RedeemedQuantity Opt[int64] `json:"redeemed_quantity,omitzero"`
	RedeemedAmount   Opt[int64] `json:"redeemed_amount,omitzero"`
	RedeemedPoints   Opt[int64] `json:"redeemed_points,omitzero"`
	// RedeemedBy says who used the code. One that is limited by customer needs it, or those
	// who used it could use it again; an empty list says that nobody is known.
	RedeemedBy *Users `json:"redeemed_by,omitempty" most:"10000"`
}

// IsZero reports that all are absent.
func (l RedemptionLimit) IsZero() bool {
	return !l.Quantity.Set && !l.PerCustomer.Set && !l.IsUsed() && l.RedeemedBy == nil
}

// IsUsed reports a code that says that it was used.
func (l RedemptionLimit) IsUsed() bool {
	return l.RedeemedQuantity.Value > 0 || l.RedeemedAmount.Value > 0 || l.RedeemedPoints.Value > 0 || l.RedeemedBy != nil && len(*l.RedeemedBy) > 0
}

// CodeConfig shapes generated codes. Length is without prefix and postfix;
// Pattern overrides it, and each '#' of it is a random character.
type CodeConfig struct {
	Length  Opt[int64] `json:"length,omitzero"`
	Charset string     `json:"charset,omitempty"`
	Prefix  string     `json:"prefix,omitempty"`
	Postfix string     `json:"postfix,omitempty"`
	// Suffix is another name of Postfix, the one that the SDK's types have.
	Suffix  string `json:"suffix,omitempty"`
	Pattern string `json:"pattern,omitempty"`
	// CheckCharacter is ours: the last random character is computed from the others.
	CheckCharacter bool `json:"check_character,omitempty"`
}

// VoucherUpdate is the body of PUT /v1/vouchers/{code}. null clears a field.
type VoucherUpdate struct {
	Code           string      `json:"code,omitempty" max:"1024"`
	Category       Opt[string] `json:"category,omitzero" null:"keep"`
	CategoryID     Opt[string] `json:"category_id,omitzero" null:"keep" max:"255"`
	StartDate      Opt[Time]   `json:"start_date,omitzero" null:"keep" day:"whole"`
	ExpirationDate Opt[Time]   `json:"expiration_date,omitzero" null:"keep" day:"whole"`
	Active         Opt[bool]   `json:"active,omitzero"`
	AdditionalInfo Opt[string] `json:"additional_info,omitzero" null:"keep"`
	Metadata       Opt[Raw]    `json:"metadata,omitzero" null:"keep"`
	HolderID       Opt[string] `json:"holder_id,omitzero" null:"keep" max:"255"`
	// Holder is what it is in a VoucherCreate.
	Holder     *Person   `json:"holder,omitempty"`
	HolderOnly Opt[bool] `json:"holder_only,omitzero" null:"keep"`
	// PIN and DrawPIN are what they are in a VoucherCreate. null takes the PIN away.
	PIN     Opt[string] `json:"pin,omitzero" null:"keep"`
	DrawPIN bool        `json:"draw_pin,omitempty"`
	// ValidationRules has the id of the one validation rule of the code's own.
	ValidationRules Opt[[]string] `json:"validation_rules,omitzero" null:"keep" max:"255"`
	ScheduleUpdate
	Discount   *Discount           `json:"discount,omitempty"`
	Redemption RedemptionLimitEdit `json:"redemption,omitzero"`
	// UpdatedAt and CreatedAt say that the request is a copy of the voucher, and how old it is.
	// One that is older than the last change is refused where it would undo that.
	UpdatedAt Opt[Time] `json:"updated_at,omitzero" copied:"true"`
	CreatedAt Opt[Time] `json:"created_at,omitzero" copied:"true"`
	// The fields below cannot be changed. They may be sent back as they were read; another
	// value is refused.
	Type        string       `json:"type,omitempty"`
	Gift        *GiftAmount  `json:"gift,omitempty"`
	LoyaltyCard *LoyaltyCard `json:"loyalty_card,omitempty"`

	IsReferralCode Opt[bool] `json:"is_referral_code,omitzero"`
	ReferrerID     string    `json:"referrer_id,omitempty"`
	// ValidationAssignment is changed by ValidationRules.
	ValidationAssignment *Assignments `json:"validation_rules_assignments,omitempty"`
	// IgnoredLimit is set by Decode to the path of an unknown field that would be a limit.
	IgnoredLimit string `json:"-"`
}

// Copied is what an update has that is a copy of an object: when that was changed before it was
// read. Such a copy is refused where it would undo a later change.
type Copied struct {
	UpdatedAt Opt[Time] `json:"updated_at,omitzero" copied:"true"`
	CreatedAt Opt[Time] `json:"created_at,omitzero" copied:"true"`
}

// RedemptionLimitEdit is what an update says of limits; null means unlimited.
type RedemptionLimitEdit struct {
	Quantity    Opt[int64] `json:"quantity,omitzero" null:"keep"`
	PerCustomer Opt[int64] `json:"per_customer,omitzero" null:"keep"`
}

// IsZero reports that both are absent.
func (l RedemptionLimitEdit) IsZero() bool { return !l.Quantity.Set && !l.PerCustomer.Set }

// GiftAmount is what an update says of a gift card.
type GiftAmount struct {
	Amount   Opt[int64] `json:"amount,omitzero"`
	Currency string     `json:"currency,omitempty" check:"currency"` // as in Gift
	// Balance and SubtractedAmount are sent back as they were read, when the card may have been
	// used since.
	Balance          Opt[int64] `json:"balance,omitzero"`
	SubtractedAmount Opt[int64] `json:"subtracted_amount,omitzero" signed:"true"`
}

// BalanceChange is the body of POST /v1/vouchers/{code}/balance. Amount is
// negative to take away, and in points for a loyalty card.
type BalanceChange struct {
	Amount Opt[int64] `json:"amount,omitzero" signed:"true"`
	// Currency is ours: that of the card. Another one is refused.
	Currency string `json:"currency,omitempty" check:"currency"`
	// SourceID names this change of the card: a second request with it is answered with
	// the first, whatever its Idempotency-Key.
	SourceID string `json:"source_id,omitempty" max:"255"`
	Reason   string `json:"reason,omitempty"`
	// Goodwill is ours: what is added is given away, to make up for something. What support adds always is.
	Goodwill bool `json:"goodwill,omitempty"`
}

// CardReplacement is the body of POST /v1/vouchers/{code}/replacement: a gift card is lost. Ours.
type CardReplacement struct {
	Reason string `json:"reason,omitempty" max:"500"`
}

// BalanceResponse is its answer. Total and Balance are both what the card holds
// afterwards.
type BalanceResponse struct {
	Amount        int64     `json:"amount"`
	Total         int64     `json:"total"`
	Balance       int64     `json:"balance"`
	Type          string    `json:"type"`   // gift_voucher or loyalty_card
	Object        string    `json:"object"` // balance
	OperationType string    `json:"operation_type"`
	RelatedObject ObjectRef `json:"related_object"`
	// Replayed is ours: this answer repeats an earlier one, and nothing was changed.
	Replayed bool `json:"replayed,omitempty"`
	// Notice is ours: why the money cannot be spent as the card is now.
	Notice string `json:"notice,omitempty"`
	// Debt is what later credits repay before they can be spent. It is absent without debt.
	Debt int64 `json:"debt,omitempty"`
}

// ObjectRef points at something by type and id.
type ObjectRef struct {
	Type string `json:"type"`
	ID   string `json:"id"`
}
