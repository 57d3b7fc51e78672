package wire

// Values of Campaign.CampaignType and Campaign.Type.
const (
	CampaignDiscountCoupons = "DISCOUNT_COUPONS"
	CampaignGiftVouchers    = "GIFT_VOUCHERS"
	CampaignLoyaltyProgram  = "LOYALTY_PROGRAM"
	CampaignReferralProgram = "REFERRAL_PROGRAM"

	CampaignStatic     = "STATIC"
	CampaignAutoUpdate = "AUTO_UPDATE"
	CampaignStandalone = "STANDALONE"
)

// Values of Campaign.VouchersGenerationStatus and CreationStatus.
const (
	GenerationDone       = "DONE"
	GenerationInProgress = "IN_PROGRESS"
	GenerationFailed     = "FAILED"
	GenerationDraft      = "DRAFT"
	GenerationModifying  = "MODIFYING"
)

// Campaign is a set of codes with common terms.
type Campaign struct {
	ID                       string           `json:"id"`
	Name                     string           `json:"name"`
	Description              string           `json:"description,omitempty"`
	CampaignType             string           `json:"campaign_type"`
	Type                     string           `json:"type"`
	Category                 string           `json:"category,omitempty"`
	CategoryID               Nullable         `json:"category_id"`
	Categories               []Category       `json:"categories"`
	AutoJoin                 bool             `json:"auto_join"`
	JoinOnce                 bool             `json:"join_once"`
	UseVoucherMetadataSchema bool             `json:"use_voucher_metadata_schema"`
	StartDate                Time             `json:"start_date,omitzero"`
	ExpirationDate           Time             `json:"expiration_date,omitzero"`
	Active                   bool             `json:"active"`
	Metadata                 Raw              `json:"metadata"`
	Voucher                  *CampaignVoucher `json:"voucher,omitempty"`
	Promotion                *CampaignTiers   `json:"promotion,omitempty"`
	VouchersCount            int64            `json:"vouchers_count"`
	// CodesWarning is set if the codes are too short for their count. Scrip extension.
	CodesWarning             string       `json:"codes_warning,omitempty"`
	Protected                bool         `json:"protected"`
	CreationStatus           string       `json:"creation_status"`
	VouchersGenerationStatus string       `json:"vouchers_generation_status"`
	ValidationAssignment     *Assignments `json:"validation_rules_assignments,omitempty"`
	CampaignTerms
	Schedule
	// ActivityDurationAfterPublishing is how long a code lasts after its publication.
	ActivityDurationAfterPublishing string `json:"activity_duration_after_publishing,omitempty"`
	// ReferralProgram is set for REFERRAL_PROGRAM campaigns.
	ReferralProgram *ReferralProgram `json:"referral_program,omitempty"`
	// TiersExpiration applies to loyalty programs. If nil, a member's tier follows their balance.
	TiersExpiration *TiersExpiration `json:"loyalty_tiers_expiration,omitempty"`
	// Archived hides the campaign from the overview. Scrip extension.
	Archived bool `json:"archived,omitempty"`
	// AsyncActionID identifies the code generation job. Scrip extension.
	AsyncActionID string `json:"async_action_id,omitempty"`
	CreatedAt     Time   `json:"created_at"`
	UpdatedAt     Time   `json:"updated_at,omitzero"`
	Object        string `json:"object"` // campaign
	// Notices describe a change's effect on earlier redemptions, and anything still blocking
	// redemption. Scrip extension.
	Notices []string `json:"notices,omitempty"`
}

// CampaignVoucher is the template for a campaign's codes.
type CampaignVoucher struct {
	Type        string          `json:"type" enum:"DISCOUNT_VOUCHER,GIFT_VOUCHER,LOYALTY_CARD" later:"LUCKY_DRAW"`
	Discount    *Discount       `json:"discount,omitempty"`
	Gift        *Gift           `json:"gift,omitempty"`
	LoyaltyCard *LoyaltyCard    `json:"loyalty_card,omitempty"`
	Redemption  RedemptionLimit `json:"redemption,omitzero"`
	CodeConfig  *CodeConfig     `json:"code_config,omitempty"`
	// IsReferralCode is true in a campaign of the type REFERRAL_PROGRAM, and only there.
	IsReferralCode Opt[bool] `json:"is_referral_code,omitzero"`
	// HolderOnly restricts redemption to the code's owner; an unassigned code cannot be redeemed.
	// Scrip extension.
	HolderOnly Opt[bool] `json:"holder_only,omitzero"`
	// StartDate and ExpirationDate repeat the campaign's dates in some responses.
	StartDate      Time `json:"start_date,omitzero" day:"whole"`
	ExpirationDate Time `json:"expiration_date,omitzero" day:"whole"`
}

// CampaignCreate is the body of POST /v1/campaigns.
type CampaignCreate struct {
	Name           string           `json:"name"`
	Description    string           `json:"description,omitempty"`
	CampaignType   string           `json:"campaign_type,omitempty" enum:"DISCOUNT_COUPONS,GIFT_VOUCHERS,LOYALTY_PROGRAM,PROMOTION,REFERRAL_PROGRAM" later:"LUCKY_DRAW,GIVEAWAYS"`
	Type           string           `json:"type,omitempty" enum:"STATIC,AUTO_UPDATE,STANDALONE"`
	Category       string           `json:"category,omitempty"`
	CategoryID     string           `json:"category_id,omitempty" max:"255"` // instead of Category
	StartDate      Time             `json:"start_date,omitzero" day:"whole"`
	ExpirationDate Time             `json:"expiration_date,omitzero" day:"whole"`
	Active         Opt[bool]        `json:"active,omitzero"`
	VouchersCount  Opt[int64]       `json:"vouchers_count,omitzero"`
	Voucher        *CampaignVoucher `json:"voucher,omitempty"`
	// Promotion holds the initial tiers of a PROMOTION campaign.
	Promotion *PromotionTiers `json:"promotion,omitempty"`
	Metadata  Raw             `json:"metadata,omitempty"`
	// ValidationRules has the id of a validation rule that redemptions must meet.
	ValidationRules []string `json:"validation_rules,omitempty" max:"255"`
	// Draft allows only dry runs until the campaign is enabled. Scrip extension.
	Draft Opt[bool] `json:"draft,omitzero"`
	CampaignTerms
	Schedule
	// JoinOnce limits each customer to one code, which later publications return again.
	JoinOnce bool `json:"join_once,omitempty"`
	// UseVoucherMetadataSchema validates Metadata against the voucher schema instead of the
	// campaign schema. It applies only with DefaultsVoucherify, and then defaults to true.
	UseVoucherMetadataSchema Opt[bool] `json:"use_voucher_metadata_schema,omitzero"`
	// AutoJoin issues a loyalty card to a customer who earns points without one.
	AutoJoin        bool             `json:"auto_join,omitempty"`
	TiersExpiration *TiersExpiration `json:"loyalty_tiers_expiration,omitempty"`
	// ActivityDurationAfterPublishing is a code's lifetime after publication, as an ISO 8601
	// duration such as P7D.
	ActivityDurationAfterPublishing string `json:"activity_duration_after_publishing,omitempty" max:"64"`
	// ReferralProgram is for a campaign of the type REFERRAL_PROGRAM.
	ReferralProgram *ReferralProgram `json:"referral_program,omitempty"`
	// IgnoredLimit is set by Decode to the path of an unknown field that would be a limit.
	IgnoredLimit string `json:"-"`
}

// CampaignTerms holds a campaign's limit and reservation settings. Scrip extension.
type CampaignTerms struct {
	Limits []CampaignLimit `json:"limits,omitempty"`
	// TimeZone is the IANA zone for limit periods. It defaults to the project's.
	TimeZone string `json:"time_zone,omitempty" max:"64"`
	// SessionTTLMax is the maximum and default session TTL in seconds. It defaults to 15 minutes.
	SessionTTLMax Opt[int64] `json:"session_ttl_max,omitzero"`
	// PublicCodes marks the codes as not secret, so public keys receive decline reasons.
	PublicCodes Opt[bool] `json:"public_codes,omitzero"`
	// Claimable lets each customer claim one code in the customer portal.
	Claimable Opt[bool] `json:"claimable,omitzero"`
	// AskPIN controls when a card's PIN is required. It defaults to AskPINTyped.
	AskPIN string `json:"ask_pin,omitempty" enum:"TYPED,ALWAYS,NEVER"`
	// BranchIDs restricts the codes to these stores, if set.
	BranchIDs []string `json:"branch_ids,omitempty" max:"255"`
	// SourceID is the shop's own ID of the campaign. It is unique in the project.
	SourceID string `json:"source_id,omitempty" max:"255"`
	// DisplayName is the customer-facing name. DisplayNames maps language tags such as de or pt-BR
	// to translations.
	DisplayName  string `json:"display_name,omitempty"`
	DisplayNames Raw    `json:"display_names,omitempty"`
	// Exclusive prevents stacking with other discounts. Gift cards and points still apply.
	Exclusive Opt[bool] `json:"exclusive,omitzero"`
	// OneCodePerOrder prevents an order from combining the campaign's discount codes. It defaults to true
	// in a request, except with DefaultsVoucherify.
	OneCodePerOrder Opt[bool] `json:"one_code_per_order,omitzero"`
	// InStore makes the point of sale apply a promotion automatically.
	InStore Opt[bool] `json:"in_store,omitzero"`
	// Automatic lets Scrip select a promotion's tiers for requests with
	// options.automatic_promotions.
	Automatic Opt[bool] `json:"automatic,omitzero"`
	// Sale makes an automatic promotion set the unit prices that all other offers start from.
	Sale Opt[bool] `json:"sale,omitzero"`
	// JoinBy is the deadline for a customer's first redemption of a subscription offer. Renewals
	// continue after it.
	JoinBy Time `json:"join_by,omitzero" day:"whole"`
}

// Values of CampaignTerms.AskPIN.
const (
	AskPINTyped  = "TYPED" // unless a server or POS reports a scan
	AskPINAlways = "ALWAYS"
	AskPINNever  = "NEVER"
)

// CampaignUpdate is the body of PUT /v1/campaigns/{id}. null clears a field.
type CampaignUpdate struct {
	Description    Opt[string] `json:"description,omitzero" null:"keep"`
	Category       Opt[string] `json:"category,omitzero" null:"keep"`
	CategoryID     Opt[string] `json:"category_id,omitzero" null:"keep" max:"255"`
	StartDate      Opt[Time]   `json:"start_date,omitzero" null:"keep" day:"whole"`
	ExpirationDate Opt[Time]   `json:"expiration_date,omitzero" null:"keep" day:"whole"`
	Type           string      `json:"type,omitempty" enum:"STATIC,AUTO_UPDATE,STANDALONE"`
	Metadata       Opt[Raw]    `json:"metadata,omitzero" null:"keep"`
	// The terms are Scrip extensions. Limits replaces the whole list.
	Limits            Opt[[]CampaignLimit]   `json:"limits,omitzero" null:"keep"`
	TimeZone          Opt[string]            `json:"time_zone,omitzero" null:"keep" max:"64"`
	SessionTTLMax     Opt[int64]             `json:"session_ttl_max,omitzero" null:"keep"`
	PublicCodes       Opt[bool]              `json:"public_codes,omitzero" null:"keep"`
	ValidityTimeframe Opt[ValidityTimeframe] `json:"validity_timeframe,omitzero" null:"keep"`
	ValidityDayOfWeek Opt[[]int64]           `json:"validity_day_of_week,omitzero" null:"keep"`
	ValidityHours     Opt[ValidityHours]     `json:"validity_hours,omitzero" null:"keep"`
	JoinOnce          Opt[bool]              `json:"join_once,omitzero"`
	AutoJoin          Opt[bool]              `json:"auto_join,omitzero"`
	TiersExpiration   Opt[TiersExpiration]   `json:"loyalty_tiers_expiration,omitzero" null:"keep"`
	Claimable         Opt[bool]              `json:"claimable,omitzero" null:"keep"`
	AskPIN            string                 `json:"ask_pin,omitempty" enum:"TYPED,ALWAYS,NEVER"`
	BranchIDs         Opt[[]string]          `json:"branch_ids,omitzero" null:"keep" max:"255"`
	SourceID          Opt[string]            `json:"source_id,omitzero" null:"keep" max:"255"`
	DisplayName       Opt[string]            `json:"display_name,omitzero" null:"keep"`
	DisplayNames      Opt[Raw]               `json:"display_names,omitzero" null:"keep"`
	Exclusive         Opt[bool]              `json:"exclusive,omitzero" null:"keep"`
	OneCodePerOrder   Opt[bool]              `json:"one_code_per_order,omitzero"`
	InStore           Opt[bool]              `json:"in_store,omitzero" null:"keep"`
	Automatic         Opt[bool]              `json:"automatic,omitzero" null:"keep"`
	Sale              Opt[bool]              `json:"sale,omitzero" null:"keep"`
	JoinBy            Opt[Time]              `json:"join_by,omitzero" null:"keep" day:"whole"`
	Archived          Opt[bool]              `json:"archived,omitzero" null:"keep"`
	// EndNow sets the expiration date to the server's current time.
	EndNow bool `json:"end_now,omitempty"`

	ActivityDurationAfterPublishing Opt[string] `json:"activity_duration_after_publishing,omitzero" null:"keep" max:"64"`
	// ValidationRules replaces the campaign's validation rule IDs.
	ValidationRules Opt[[]string] `json:"validation_rules,omitzero" null:"keep" max:"255"`
	// Voucher changes the discount and usage limit, including for existing codes that do not
	// override them. Cards keep their initial value.
	Voucher *CampaignVoucher `json:"voucher,omitempty"`
	// LoyaltyCard is an alias of Voucher.LoyaltyCard, as specified for PUT /v1/loyalties/{id}.
	LoyaltyCard *LoyaltyCard `json:"loyalty_card,omitempty"`
	// UpdatedAt and CreatedAt behave as in VoucherUpdate.
	UpdatedAt Opt[Time] `json:"updated_at,omitzero" copied:"true"`
	CreatedAt Opt[Time] `json:"created_at,omitzero" copied:"true"`
	// Name renames the campaign.
	Name string `json:"name,omitempty"`
	// The fields below are immutable. They may be echoed back; a different value is rejected.
	CampaignType string    `json:"campaign_type,omitempty"`
	Active       Opt[bool] `json:"active,omitzero"`
	// Promotion holds the tiers, which have their own endpoint.
	Promotion       Raw              `json:"promotion,omitempty"`
	ReferralProgram *ReferralProgram `json:"referral_program,omitempty"`
	// ValidationAssignment is changed through the validation rule's assignments.
	ValidationAssignment *Assignments `json:"validation_rules_assignments,omitempty"`
	// IgnoredLimit is set by Decode to the path of an unknown field that would be a limit.
	IgnoredLimit string `json:"-"`
}

// GenerateRequest is the body of POST /v1/campaigns/{id}/vouchers and …/vouchers/{code}. Absent
// fields default to the campaign's.
type GenerateRequest struct {
	CodeConfig     *CodeConfig     `json:"code_config,omitempty"`
	Category       string          `json:"category,omitempty"`
	Gift           *Gift           `json:"gift,omitempty"`
	LoyaltyCard    *LoyaltyCard    `json:"loyalty_card,omitempty"`
	Redemption     RedemptionLimit `json:"redemption,omitzero"`
	StartDate      Time            `json:"start_date,omitzero" day:"whole"`
	ExpirationDate Time            `json:"expiration_date,omitzero" day:"whole"`
	Active         Opt[bool]       `json:"active,omitzero"`
	AdditionalInfo string          `json:"additional_info,omitempty"`
	Metadata       Raw             `json:"metadata,omitempty"`
	HolderID       string          `json:"holder_id,omitempty"`
	HolderOnly     Opt[bool]       `json:"holder_only,omitzero"`
	// DrawPIN generates a PIN for each code. A job's PINs are at GET
	// /v1/async-actions/{id}/pins.csv. Scrip extension.
	DrawPIN bool `json:"draw_pin,omitempty"`
	// IgnoredLimit is set by Decode to the path of an unknown field that would be a limit.
	IgnoredLimit string `json:"-"`
}

// CampaignSummary is the response to GET /v1/campaigns/{id}/summary, from maintained counters.
type CampaignSummary struct {
	Object      string                  `json:"object"` // campaign_summary
	CampaignID  string                  `json:"campaign_id"`
	Name        string                  `json:"name"`
	Vouchers    CampaignVoucherCounts   `json:"vouchers"`
	Redemptions CampaignRedemptionCount `json:"redemptions"`
	// Limits holds the usage of ScopePerCampaign limits. Scrip extension.
	Limits []LimitUsage `json:"limits,omitempty"`
	AsOf   Time         `json:"as_of"`
	// Loyalty is set for loyalty programs. Scrip extension.
	Loyalty *LoyaltySummary `json:"loyalty,omitempty"`
}

// LoyaltySummary totals the cards of a loyalty program. Issued - Spent - Removed = Outstanding.
type LoyaltySummary struct {
	Members     int64 `json:"members_count"`      // cards that have an owner
	Issued      int64 `json:"issued_points"`      // initial, earned and manually added
	Spent       int64 `json:"spent_points"`       // net of refunds
	Removed     int64 `json:"removed_points"`     // expired, reversed, deducted or deleted
	Outstanding int64 `json:"outstanding_points"` // the sum of all balances
}

// CampaignLive holds the real-time statistics of GET /v1/campaigns/{campaignId}/live. Scrip
// extension.
type CampaignLive struct {
	Summary *CampaignSummary `json:"summary"`
	// CodeUses is the combined usage limit of all codes, if each has one and the node has counted
	// them.
	CodeUses *Allowance `json:"code_uses,omitempty"`
	// RefusedSince is the start of the window for Refused and Refusals.
	RefusedSince   Time           `json:"refused_since,omitzero"`
	LastRedeemedAt Time           `json:"last_redeemed_at,omitzero"`
	Refused        int64          `json:"refused"`
	Refusals       []RefusalCount `json:"refusals"` // by key, operation and cause
	// Seconds covers the last two minutes, oldest first. The last entry is partial.
	Seconds []LiveSecond `json:"seconds"`
	// P99Microseconds is the p99 commit latency of redemptions across all campaigns in the last ten
	// seconds.
	P99Microseconds Opt[int64] `json:"p99_microseconds,omitzero"`
	// nodes that did not report their declines
	MissingNodes []string `json:"missing_nodes,omitempty"`
	AsOf         Time     `json:"as_of"`
	Object       string   `json:"object"` // campaign_live
}

// LiveSecond holds the counts for one second.
type LiveSecond struct {
	Time     Time  `json:"time"` // start of the second
	Redeemed int64 `json:"redeemed"`
	Refused  int64 `json:"refused"`
}

// CampaignVoucherCounts counts the codes of a campaign.
type CampaignVoucherCounts struct {
	Total    int64 `json:"total"`
	Deleted  int64 `json:"deleted"`
	Disabled int64 `json:"disabled"`
}

// CampaignRedemptionCount holds a campaign's redemption counts and totals in minor units.
type CampaignRedemptionCount struct {
	Succeeded      int64 `json:"total_succeeded"`
	RolledBack     int64 `json:"total_rolled_back"`
	DiscountAmount int64 `json:"total_discount_amount"`
	GiftAmount     int64 `json:"total_gift_amount"`
	OrderAmount    int64 `json:"total_order_amount"`
	// OtherGifts holds gift card spend in other currencies; GiftAmount is in the campaign's. Scrip
	// extension.
	OtherGifts *[]CurrencyAmount `json:"other_gift_amounts,omitempty"`
	// Others counts orders not in the project's currency, which the totals exclude. Scrip
	// extension.
	Others int64 `json:"other_currencies_count,omitempty"`
	// Locked and LockedGiftAmount are reserved by sessions and excluded from the totals above.
	Locked           Opt[int64] `json:"total_locked,omitzero"`
	LockedGiftAmount Opt[int64] `json:"total_locked_gift_amount,omitzero"`
	// RedeemedPoints and LockedPoints are a loyalty program's current totals.
	RedeemedPoints Opt[int64] `json:"total_redeemed_points,omitzero"`
	LockedPoints   Opt[int64] `json:"total_locked_points,omitzero"`
}
