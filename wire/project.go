package wire

// Values of Project.Defaults.
const (
	Defaults202701     = "2027-01"
	DefaultsVoucherify = "voucherify"
)

// DefaultsScrip selects Scrip's own response format in a request. No project has it.
const DefaultsScrip = "scrip"

// Project is the tenant that a key belongs to. Scrip extension.
type Project struct {
	ID            string `json:"id"`
	Name          string `json:"name"`
	Currency      string `json:"currency"`
	CaseSensitive bool   `json:"case_sensitive"`
	// Defaults selects the request defaults: Defaults202701 or DefaultsVoucherify.
	Defaults string `json:"defaults,omitempty"`
	// EmailIdentity defines when email addresses identify the same customer: address (equal
	// ignoring case) or mailbox (delivered to the same inbox).
	EmailIdentity string `json:"email_identity"`
	// IdempotencySource is the fallback source of idempotency keys: header, tracking_id or
	// order.source_id.
	IdempotencySource string `json:"idempotency_source"`
	// RollbackWindowSeconds is how long a redemption can be rolled back. null means forever.
	RollbackWindowSeconds Opt[int64] `json:"rollback_window_seconds"`
	// TimeZone is the default IANA zone for limit periods.
	TimeZone string `json:"time_zone"`
	// SessionsPerCustomer is how many sessions one customer may have open.
	SessionsPerCustomer int64 `json:"sessions_per_customer"`
	// CancelRollsBack is always true.
	CancelRollsBack bool `json:"cancel_rolls_back"`
	// QuestionsStopImports is always true.
	QuestionsStopImports bool `json:"questions_stop_imports"`
	// GoodwillADay is the daily gift card credit each support member may grant. null means none.
	GoodwillADay Opt[int64] `json:"goodwill_a_day"`
	// CardSalesADay is the daily gift card sales limit per key or member without the balances
	// permission. null means none.
	CardSalesADay Opt[int64]    `json:"card_sales_a_day"`
	StackingRules StackingRules `json:"stacking_rules"`
	// Evaluation is always Evaluation3.
	Evaluation int64 `json:"evaluation"`
	// NotGoods lists order lines exempt from item discounts.
	NotGoods   NotGoods   `json:"not_goods"`
	PublicKeys PublicKeys `json:"public_keys"`
	CreatedAt  Time       `json:"created_at"`
	UpdatedAt  Time       `json:"updated_at,omitzero"`
	Object     string     `json:"object"` // project
	// SessionsTakeOver is always true.
	SessionsTakeOver bool `json:"sessions_take_over"`
	// Compatibility, PricingCompatibility and ImportCompatibility are the same in every project.
	Compatibility        string `json:"compatibility,omitempty"`
	PricingCompatibility string `json:"pricing_compatibility,omitempty"`
	ImportCompatibility  string `json:"import_compatibility,omitempty"`
	// Releases defines which changes require approval.
	Releases Releases `json:"releases"`
	// DisplayName is the shop name shown to customers and the team.
	DisplayName string `json:"display_name,omitempty"`
	// Repricing is always RepricingAsSold.
	Repricing string `json:"repricing,omitempty"`
	// PriceLists is always PriceListsNewest.
	PriceLists string `json:"price_lists,omitempty"`
	// SessionTTLMax is the longest reservation in seconds, unless a campaign has its own maximum.
	SessionTTLMax int64 `json:"session_ttl_max,omitempty"`
	// Empty reports that the project has no data, so that its currency can still be changed.
	Empty bool `json:"empty,omitempty"`
}

const (
	// RepricingAsSold means that changes and returns preserve what was settled, and select among the offers of the sale.
	RepricingAsSold = "as_sold"
	// PriceListsNewest means that the newest approved list that covers a product, store and time sets its price.
	PriceListsNewest = "newest"
)

// ProjectUpdate changes project settings. Absent fields are unchanged; null restores the default.
type ProjectUpdate struct {
	EmailIdentity         string                   `json:"email_identity,omitempty" enum:"address,mailbox"`
	IdempotencySource     string                   `json:"idempotency_source,omitempty" enum:"header,tracking_id,order.source_id,order"`
	RollbackWindowSeconds Opt[int64]               `json:"rollback_window_seconds,omitzero" null:"keep"`
	TimeZone              Opt[string]              `json:"time_zone,omitzero" null:"keep" max:"64"`
	Defaults              string                   `json:"defaults,omitempty" enum:"scrip,voucherify,2027-01"`
	SessionsPerCustomer   Opt[int64]               `json:"sessions_per_customer,omitzero" null:"keep"`
	CancelRollsBack       Opt[bool]                `json:"cancel_rolls_back,omitzero" null:"keep"`
	QuestionsStopImports  Opt[bool]                `json:"questions_stop_imports,omitzero" null:"keep"`
	GoodwillADay          Opt[int64]               `json:"goodwill_a_day,omitzero" null:"keep"`
	CardSalesADay         Opt[int64]               `json:"card_sales_a_day,omitzero" null:"keep"`
	StackingRules         Opt[StackingRulesUpdate] `json:"stacking_rules,omitzero" null:"keep"`
	PublicKeys            Opt[PublicKeysUpdate]    `json:"public_keys,omitzero" null:"keep"`
	Evaluation            Opt[int64]               `json:"evaluation,omitzero"`
	NotGoods              Opt[NotGoodsUpdate]      `json:"not_goods,omitzero" null:"keep"`
	SessionsTakeOver      Opt[bool]                `json:"sessions_take_over,omitzero" null:"keep"`
	Releases              Opt[ReleasesUpdate]      `json:"releases,omitzero" null:"keep"`
	DisplayName           Opt[string]              `json:"display_name,omitzero" null:"keep" max:"255"`
	Compatibility         string                   `json:"compatibility,omitempty"`
	PricingCompatibility  string                   `json:"pricing_compatibility,omitempty"`
	ImportCompatibility   string                   `json:"import_compatibility,omitempty"`
	// Currency can change while the project is empty, and CaseSensitive never. Both may be echoed back.
	Currency      string      `json:"currency,omitempty"`
	CaseSensitive Opt[bool]   `json:"case_sensitive,omitzero"`
	Repricing     Opt[string] `json:"repricing,omitzero" null:"keep"`
	SessionTTLMax Opt[int64]  `json:"session_ttl_max,omitzero" null:"keep"`
	PriceLists    Opt[string] `json:"price_lists,omitzero" null:"keep"`
	// RevokeQuoteTokens invalidates the tokens of all earlier quotes.
	RevokeQuoteTokens bool `json:"revoke_quote_tokens,omitempty"`
}

// NotGoods identifies non-merchandise lines by product, SKU or source ID.
type NotGoods struct {
	Shipping []string `json:"shipping"` // waived by free shipping codes
	Fees     []string `json:"fees"`     // deposits, gift wrapping
}

// NotGoodsUpdate replaces the lists present; null empties one.
type NotGoodsUpdate struct {
	Shipping Opt[[]string] `json:"shipping,omitzero" null:"keep"`
	Fees     Opt[[]string] `json:"fees,omitzero" null:"keep"`
}
