package wire

// Types of vouchers.
const (
	VoucherDiscount = "DISCOUNT_VOUCHER"
	VoucherGift     = "GIFT_VOUCHER"
	VoucherLoyalty  = "LOYALTY_CARD"
)

// Voucher is a code and its value, as returned in responses.
type Voucher struct {
	ID         string `json:"id"`
	Code       string `json:"code"`
	Campaign   string `json:"campaign,omitempty"`
	CampaignID string `json:"campaign_id,omitempty"`
	Category   string `json:"category,omitempty"`
	CategoryID string `json:"category_id,omitempty"`
	// Categories holds at most the category of CategoryID. It is set in voucher responses, not in
	// redemptions.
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
	HolderID       string `json:"holder_id,omitempty"`
	// Holder identifies the owner portably across servers. It is set in voucher responses. Scrip
	// extension.
	Holder         *Person `json:"holder,omitempty"`
	ReferrerID     string  `json:"referrer_id,omitempty"` // owner of a referral code
	IsReferralCode bool    `json:"is_referral_code"`
	// HolderOnly restricts redemption to the owner; an unassigned code cannot be redeemed. Scrip
	// extension.
	HolderOnly bool `json:"holder_only,omitempty"`
	// Deleted marks a deleted code whose redemptions remain. Scrip extension.
	Deleted bool `json:"deleted,omitempty"`
	HasPIN  bool `json:"has_pin,omitempty"` // Scrip extension
	// PIN is returned only when generated. PINWaitUntil, set in voucher responses, is the end of
	// the lockout after wrong PINs. Scrip extension.
	PIN          *string `json:"pin,omitempty"`
	PINWaitUntil Time    `json:"pin_wait_until,omitzero"`
	// Assets is set in voucher and publication responses.
	Assets               *VoucherAssets     `json:"assets,omitempty"`
	Publish              *PublishSummary    `json:"publish,omitempty"`
	Redemption           *RedemptionSummary `json:"redemption,omitempty"`
	ValidationAssignment *Assignments       `json:"validation_rules_assignments,omitempty"`
	Schedule
	CreatedAt Time   `json:"created_at"`
	UpdatedAt Time   `json:"updated_at,omitzero"`
	Object    string `json:"object"` // voucher
	// Notices describe a change's effect on earlier redemptions, and anything still blocking
	// redemption. Scrip extension.
	Notices []string `json:"notices,omitempty"`
}

// RedemptionSummary holds a voucher's usage limit and count.
type RedemptionSummary struct {
	Object string `json:"object"` // list
	// Quantity is the limit; null means unlimited.
	Quantity         Opt[int64] `json:"quantity"`
	RedeemedQuantity int64      `json:"redeemed_quantity"`
	// LockedQuantity counts the uses reserved by sessions. Scrip extension.
	LockedQuantity Opt[int64] `json:"locked_quantity,omitzero"`
	// RedeemedAmount is the amount spent from a gift card.
	RedeemedAmount Opt[int64] `json:"redeemed_amount,omitzero"`
	// RedeemedPoints counts the points spent from a loyalty card.
	RedeemedPoints Opt[int64] `json:"redeemed_points,omitzero"`
	// PerCustomer is the per-customer limit. Scrip extension.
	PerCustomer Opt[int64] `json:"per_customer,omitzero"`
	// RedeemedBy holds per-customer usage of a code with such a limit. It is set in voucher
	// responses unless the list is too long. Scrip extension.
	RedeemedBy *Users `json:"redeemed_by,omitempty"`
	URL        string `json:"url"`
}

// VoucherAssets holds scannable images of a code.
type VoucherAssets struct {
	QR *Asset `json:"qr"`
	// Barcode is absent for non-ASCII codes and those over 80 characters.
	Barcode *Asset `json:"barcode,omitempty"`
}

// Asset is an image, accessible to anyone with its URL.
type Asset struct {
	ID  string `json:"id"`
	URL string `json:"url"`
}

// PublishSummary links to a voucher's publications.
type PublishSummary struct {
	Object string `json:"object"` // list
	Count  int64  `json:"count"`  // 0 except when reading a single voucher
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
	// HolderID restricts the code to a customer, by ID or source ID. Scrip extension.
	HolderID string `json:"holder_id,omitempty" max:"255"`
	// Holder identifies the owner if HolderID is absent or from another server.
	Holder *Person `json:"holder,omitempty"`
	// HolderOnly prevents redemption until the code has an owner. Scrip extension.
	HolderOnly Opt[bool] `json:"holder_only,omitzero"`
	// PIN is required when the code is typed. With DrawPIN the server generates and returns one.
	// Scrip extension.
	PIN     string `json:"pin,omitempty"`
	DrawPIN bool   `json:"draw_pin,omitempty"`
	// HasPIN is echoed from a response. It requires PIN or DrawPIN, so that a copy cannot lose its
	// PIN.
	HasPIN bool `json:"has_pin,omitempty"`
	// ValidationRules has the id of a validation rule that redemptions of this code must meet.
	ValidationRules []string `json:"validation_rules,omitempty" max:"255"`
	// Conditions comes from an import row and becomes a validation rule.
	Conditions *Conditions `json:"-"`
	// CampaignText is an import row's campaign, in export format.
	CampaignText string `json:"-"`
	// Written is the file's original spelling, if the code was normalized.
	Written string `json:"-"`
	// CopyOf is the ID in an echoed voucher. If that voucher still exists, this is a copy and does
	// not inherit its usage.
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
	// Quantity is unlimited if null. If absent, it is 1 for discounts and unlimited for cards.
	Quantity Opt[int64] `json:"quantity,omitzero" null:"keep"`
	// PerCustomer is a Scrip extension.
	PerCustomer Opt[int64] `json:"per_customer,omitzero" null:"keep"`

	// The remaining fields carry a code's prior usage. They do not apply to campaigns.
	RedeemedQuantity Opt[int64] `json:"redeemed_quantity,omitzero"`
	RedeemedAmount   Opt[int64] `json:"redeemed_amount,omitzero"`
	RedeemedPoints   Opt[int64] `json:"redeemed_points,omitzero"`
	// RedeemedBy lists past users. A per-customer limit requires it, or they could redeem again. An
	// empty list means they are unknown.
	RedeemedBy *Users `json:"redeemed_by,omitempty" most:"10000"`
}

// IsZero reports whether all fields are absent.
func (l RedemptionLimit) IsZero() bool {
	return !l.Quantity.Set && !l.PerCustomer.Set && !l.IsUsed() && l.RedeemedBy == nil
}

// IsUsed reports whether l records prior usage.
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
	// Suffix is the SDK's alias for Postfix.
	Suffix  string `json:"suffix,omitempty"`
	Pattern string `json:"pattern,omitempty"`
	// CheckCharacter makes the last random character a checksum. Scrip extension.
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
	// Holder is as in VoucherCreate.
	Holder     *Person   `json:"holder,omitempty"`
	HolderOnly Opt[bool] `json:"holder_only,omitzero" null:"keep"`
	// PIN and DrawPIN are as in VoucherCreate. null removes the PIN.
	PIN     Opt[string] `json:"pin,omitzero" null:"keep"`
	DrawPIN bool        `json:"draw_pin,omitempty"`
	// ValidationRules holds the ID of the code's own validation rule.
	ValidationRules Opt[[]string] `json:"validation_rules,omitzero" null:"keep" max:"255"`
	ScheduleUpdate
	Discount   *Discount           `json:"discount,omitempty"`
	Redemption RedemptionLimitEdit `json:"redemption,omitzero"`
	// UpdatedAt and CreatedAt mark an echoed voucher. A stale copy is rejected if it would undo a
	// later change.
	UpdatedAt Opt[Time] `json:"updated_at,omitzero" copied:"true"`
	CreatedAt Opt[Time] `json:"created_at,omitzero" copied:"true"`
	// The fields below are immutable. They may be echoed back; a different value is rejected.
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

// Copied holds the timestamps of an object echoed in an update. A stale copy is rejected if it
// would undo a later change.
type Copied struct {
	UpdatedAt Opt[Time] `json:"updated_at,omitzero" copied:"true"`
	CreatedAt Opt[Time] `json:"created_at,omitzero" copied:"true"`
}

// RedemptionLimitEdit updates usage limits; null means unlimited.
type RedemptionLimitEdit struct {
	Quantity    Opt[int64] `json:"quantity,omitzero" null:"keep"`
	PerCustomer Opt[int64] `json:"per_customer,omitzero" null:"keep"`
}

// IsZero reports that both are absent.
func (l RedemptionLimitEdit) IsZero() bool { return !l.Quantity.Set && !l.PerCustomer.Set }

// GiftAmount is the gift field of a VoucherUpdate.
type GiftAmount struct {
	Amount   Opt[int64] `json:"amount,omitzero"`
	Currency string     `json:"currency,omitempty" check:"currency"` // as in Gift
	// Balance and SubtractedAmount may be echoed back even if stale.
	Balance          Opt[int64] `json:"balance,omitzero"`
	SubtractedAmount Opt[int64] `json:"subtracted_amount,omitzero" signed:"true"`
}

// BalanceChange is the body of POST /v1/vouchers/{code}/balance. Amount is negative to deduct, and
// in points for a loyalty card.
type BalanceChange struct {
	Amount Opt[int64] `json:"amount,omitzero" signed:"true"`
	// Currency must match the card's currency. Scrip extension.
	Currency string `json:"currency,omitempty" check:"currency"`
	// SourceID deduplicates the change per card: a repeat returns the first response regardless of
	// Idempotency-Key.
	SourceID string `json:"source_id,omitempty" max:"255"`
	Reason   string `json:"reason,omitempty"`
	// Goodwill marks the credit as compensation. Credits by support always are. Scrip extension.
	Goodwill bool `json:"goodwill,omitempty"`
}

// CardReplacement is the body of POST /v1/vouchers/{code}/replacement, for a lost gift card. Scrip
// extension.
type CardReplacement struct {
	Reason string `json:"reason,omitempty" max:"500"`
}

// BalanceResponse is the response to a BalanceChange. Total and Balance both hold the new balance.
type BalanceResponse struct {
	Amount        int64     `json:"amount"`
	Total         int64     `json:"total"`
	Balance       int64     `json:"balance"`
	Type          string    `json:"type"`   // gift_voucher or loyalty_card
	Object        string    `json:"object"` // balance
	OperationType string    `json:"operation_type"`
	RelatedObject ObjectRef `json:"related_object"`
	// Replayed marks a replay of an earlier response; nothing changed. Scrip extension.
	Replayed bool `json:"replayed,omitempty"`
	// Notice explains why the balance cannot currently be spent. Scrip extension.
	Notice string `json:"notice,omitempty"`
	// Debt is what later credits repay before they can be spent. It is absent without debt.
	Debt int64 `json:"debt,omitempty"`
}

// ObjectRef references an object by type and ID.
type ObjectRef struct {
	Type string `json:"type"`
	ID   string `json:"id"`
}
