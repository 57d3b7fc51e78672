package wire

// Kinds of campaigns, and how their codes come to be.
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
	// CodesWarning is ours: the codes are short for their number.
	CodesWarning             string       `json:"codes_warning,omitempty"`
	Protected                bool         `json:"protected"`
	CreationStatus           string       `json:"creation_status"`
	VouchersGenerationStatus string       `json:"vouchers_generation_status"`
	ValidationAssignment     *Assignments `json:"validation_rules_assignments,omitempty"`
	CampaignTerms
	Schedule
	// ActivityDurationAfterPublishing is how long a code lasts after its publication.
	ActivityDurationAfterPublishing string `json:"activity_duration_after_publishing,omitempty"`
	// ReferralProgram is that of a campaign of the type REFERRAL_PROGRAM.
	ReferralProgram *ReferralProgram `json:"referral_program,omitempty"`
	// TiersExpiration is that of a loyalty program; without it a member is in the tier of her balance.
	TiersExpiration *TiersExpiration `json:"loyalty_tiers_expiration,omitempty"`
	// AsyncActionID is ours: the job that makes the codes.
	AsyncActionID string `json:"async_action_id,omitempty"`
	CreatedAt     Time   `json:"created_at"`
	UpdatedAt     Time   `json:"updated_at,omitzero"`
	Object        string `json:"object"` // campaign
	// Notices are ours: what a change means for what was redeemed before, and what still stands against a redemption.
	Notices []string `json:"notices,omitempty"`
}

// CampaignVoucher is what every code of a campaign gives.
type CampaignVoucher struct {
	Type        string          `json:"type" enum:"DISCOUNT_VOUCHER,GIFT_VOUCHER,LOYALTY_CARD" later:"LUCKY_DRAW"`
	Discount    *Discount       `json:"discount,omitempty"`
	Gift        *Gift           `json:"gift,omitempty"`
	LoyaltyCard *LoyaltyCard    `json:"loyalty_card,omitempty"`
	Redemption  RedemptionLimit `json:"redemption,omitzero"`
	CodeConfig  *CodeConfig     `json:"code_config,omitempty"`
	// IsReferralCode is true in a campaign of the type REFERRAL_PROGRAM, and only there.
	IsReferralCode Opt[bool] `json:"is_referral_code,omitzero"`
	// HolderOnly is ours: only the customer that a code is allocated to may
	// redeem it; a code without a holder cannot be redeemed.
	HolderOnly Opt[bool] `json:"holder_only,omitzero"`
	// StartDate and ExpirationDate repeat those of the campaign, as some answers have them.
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
	// Promotion has the first tiers of a campaign of the type PROMOTION.
	Promotion *PromotionTiers `json:"promotion,omitempty"`
	Metadata  Raw             `json:"metadata,omitempty"`
	// ValidationRules has the id of a validation rule that redemptions must meet.
	ValidationRules []string `json:"validation_rules,omitempty" max:"255"`
	// Draft is ours: the campaign redeems in dry only, until it is enabled.
	Draft Opt[bool] `json:"draft,omitzero"`
	CampaignTerms
	Schedule
	// JoinOnce: a customer gets one code of the campaign, and always the same.
	JoinOnce bool `json:"join_once,omitempty"`
	// UseVoucherMetadataSchema has Metadata meet the schema of vouchers, not that of campaigns. It is read with
	// DefaultsVoucherify alone, where it is true unless it is said.
	UseVoucherMetadataSchema Opt[bool] `json:"use_voucher_metadata_schema,omitzero"`
	// AutoJoin gives a card of a loyalty program to a customer who earns points in it and has none.
	AutoJoin        bool             `json:"auto_join,omitempty"`
	TiersExpiration *TiersExpiration `json:"loyalty_tiers_expiration,omitempty"`
	// ActivityDurationAfterPublishing is an ISO 8601 duration, as P7D: how long a code lasts
	// after it was published.
	ActivityDurationAfterPublishing string `json:"activity_duration_after_publishing,omitempty" max:"64"`
	// ReferralProgram is for a campaign of the type REFERRAL_PROGRAM.
	ReferralProgram *ReferralProgram `json:"referral_program,omitempty"`
	// IgnoredLimit is set by Decode to the path of an unknown field that would be a limit.
	IgnoredLimit string `json:"-"`
}

// CampaignTerms are ours: what a campaign says of limits and reservations.
type CampaignTerms struct {
	Limits []CampaignLimit `json:"limits,omitempty"`
	// TimeZone is an IANA name, by whose clocks the days, weeks and months of limits
	// are counted; absent means the project's.
	TimeZone string `json:"time_zone,omitempty" max:"64"`
	// SessionTTLMax is how many seconds a session lasts at most, and without a ttl of
	// its own; absent means a quarter of an hour.
	SessionTTLMax Opt[int64] `json:"session_ttl_max,omitzero"`
	// PublicCodes says that the codes are no secret: public keys learn why one is refused.
	PublicCodes Opt[bool] `json:"public_codes,omitzero"`
	// Claimable says that customers may take a code for themselves, on their own page: one each.
	Claimable Opt[bool] `json:"claimable,omitzero"`
	// AskPIN says when cards that have a PIN need it; absent means AskPINTyped.
	AskPIN string `json:"ask_pin,omitempty" enum:"TYPED,ALWAYS,NEVER"`
	// BranchIDs are the branches in which its codes hold; absent means everywhere.
	BranchIDs []string `json:"branch_ids,omitempty" max:"255"`
	// DisplayName is what customers call the campaign, and DisplayNames the same by the tags of languages, as de or pt-BR.
	DisplayName  string `json:"display_name,omitempty"`
	DisplayNames Raw    `json:"display_names,omitempty"`
	// Exclusive says that no other discount applies beside one of this campaign. Gift cards and points still pay.
	Exclusive Opt[bool] `json:"exclusive,omitzero"`
}

// When a card needs its PIN.
const (
	AskPINTyped  = "TYPED" // unless a server or a till says that it was scanned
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
	// The terms are ours. Limits are replaced as a whole.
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
	DisplayName       Opt[string]            `json:"display_name,omitzero" null:"keep"`
	DisplayNames      Opt[Raw]               `json:"display_names,omitzero" null:"keep"`
	Exclusive         Opt[bool]              `json:"exclusive,omitzero" null:"keep"`

	ActivityDurationAfterPublishing Opt[string] `json:"activity_duration_after_publishing,omitzero" null:"keep" max:"64"`
	// ValidationRules has the ids of the validation rules that the campaign follows from now on.
	ValidationRules Opt[[]string] `json:"validation_rules,omitzero" null:"keep" max:"255"`
	// Voucher changes what the codes give, and how often: also those that were made before,
	// where they have no discount or limit of their own. Cards keep what they were made with.
	Voucher *CampaignVoucher `json:"voucher,omitempty"`
	// LoyaltyCard stands for that of Voucher, as the description of PUT /v1/loyalties/{id} has it.
	LoyaltyCard *LoyaltyCard `json:"loyalty_card,omitempty"`
	// UpdatedAt and CreatedAt are what they are in a VoucherUpdate.
	UpdatedAt Opt[Time] `json:"updated_at,omitzero" copied:"true"`
	CreatedAt Opt[Time] `json:"created_at,omitzero" copied:"true"`
	// The fields below cannot be changed. They may be sent back as they were read; another
	// value is refused.
	Name         string    `json:"name,omitempty"`
	CampaignType string    `json:"campaign_type,omitempty"`
	Active       Opt[bool] `json:"active,omitzero"`
	// Promotion has the tiers, which have a path of their own.
	Promotion Raw `json:"promotion,omitempty"`
	// ReferralProgram is fixed, too.
	ReferralProgram *ReferralProgram `json:"referral_program,omitempty"`
	// ValidationAssignment is changed by the assignments of the validation rule.
	ValidationAssignment *Assignments `json:"validation_rules_assignments,omitempty"`
	// IgnoredLimit is set by Decode to the path of an unknown field that would be a limit.
	IgnoredLimit string `json:"-"`
}

// GenerateRequest is the body of POST /v1/campaigns/{id}/vouchers and of
// …/vouchers/{code}; what is absent is taken from the campaign.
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
	// DrawPIN is ours: each code gets a PIN. Those of a job are in GET /v1/async-actions/{id}/pins.csv.
	DrawPIN bool `json:"draw_pin,omitempty"`
	// IgnoredLimit is set by Decode to the path of an unknown field that would be a limit.
	IgnoredLimit string `json:"-"`
}

// CampaignSummary is the answer of GET /v1/campaigns/{id}/summary, from
// maintained counters.
type CampaignSummary struct {
	Object      string                  `json:"object"` // campaign_summary
	CampaignID  string                  `json:"campaign_id"`
	Name        string                  `json:"name"`
	Vouchers    CampaignVoucherCounts   `json:"vouchers"`
	Redemptions CampaignRedemptionCount `json:"redemptions"`
	// Limits are those of ScopePerCampaign, with what is taken of them. Ours.
	Limits []LimitUsage `json:"limits,omitempty"`
	AsOf   Time         `json:"as_of"`
}

// CampaignLive is the answer of GET /v1/campaigns/{campaignId}/live: a sale as it goes. Ours.
type CampaignLive struct {
	Summary *CampaignSummary `json:"summary"`
	// CodeUses is how often all codes together can be used, if each has a limit and the node has counted them.
	CodeUses *Allowance `json:"code_uses,omitempty"`
	// RefusedSince is from when on Refused and Refusals count.
	RefusedSince Time `json:"refused_since,omitzero"`
	// LastRedeemedAt is when something was redeemed last.
	LastRedeemedAt Time           `json:"last_redeemed_at,omitzero"`
	Refused        int64          `json:"refused"`
	Refusals       []RefusalCount `json:"refusals"` // by key, operation and cause
	// Seconds are the last two minutes, the newest last; that one still goes on.
	Seconds []LiveSecond `json:"seconds"`
	// P99Microseconds is the time within which 99 of 100 redemptions of all campaigns were on disk
	// in the last ten seconds.
	P99Microseconds Opt[int64] `json:"p99_microseconds,omitzero"`
	MissingNodes    []string   `json:"missing_nodes,omitempty"` // they did not say what they refused
	AsOf            Time       `json:"as_of"`
	Object          string     `json:"object"` // campaign_live
}

// LiveSecond is what happened in a second.
type LiveSecond struct {
	Time     Time  `json:"time"` // its begin
	Redeemed int64 `json:"redeemed"`
	Refused  int64 `json:"refused"`
}

// CampaignVoucherCounts counts the codes of a campaign.
type CampaignVoucherCounts struct {
	Total    int64 `json:"total"`
	Deleted  int64 `json:"deleted"`
	Disabled int64 `json:"disabled"`
}

// CampaignRedemptionCount counts and sums its redemptions, in minor units.
type CampaignRedemptionCount struct {
	Succeeded      int64 `json:"total_succeeded"`
	RolledBack     int64 `json:"total_rolled_back"`
	DiscountAmount int64 `json:"total_discount_amount"`
	GiftAmount     int64 `json:"total_gift_amount"`
	OrderAmount    int64 `json:"total_order_amount"`
	// OtherGifts are ours: what cards in another currency than the campaign's paid. GiftAmount is in the campaign's.
	OtherGifts *[]CurrencyAmount `json:"other_gift_amounts,omitempty"`
	// Others is ours: how many orders are in another currency than the project's. Their amounts are in no sum.
	Others int64 `json:"other_currencies_count,omitempty"`
	// Locked and LockedGiftAmount are what sessions have reserved, in none of the sums
	// above.
	Locked           Opt[int64] `json:"total_locked,omitzero"`
	LockedGiftAmount Opt[int64] `json:"total_locked_gift_amount,omitzero"`
	// RedeemedPoints and LockedPoints are those of a loyalty program, of now.
	RedeemedPoints Opt[int64] `json:"total_redeemed_points,omitzero"`
	LockedPoints   Opt[int64] `json:"total_locked_points,omitzero"`
}
