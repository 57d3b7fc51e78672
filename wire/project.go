package wire

// Values of Project.Defaults.
const (
	DefaultsScrip      = "scrip"
	DefaultsVoucherify = "voucherify"
)

// Project is the tenant that a key belongs to. Ours.
type Project struct {
	ID            string `json:"id"`
	Name          string `json:"name"`
	Currency      string `json:"currency"`
	CaseSensitive bool   `json:"case_sensitive"`
	// Defaults says whose defaults hold where a request says nothing: DefaultsScrip or DefaultsVoucherify.
	Defaults string `json:"defaults,omitempty"`
	// EmailIdentity says when two e-mail addresses are one customer: address (but for
	// letter case they are the same) or mailbox (mail to both ends up in one).
	EmailIdentity string `json:"email_identity"`
	// IdempotencySource is where a redemption's key comes from when no header
	// gives one: header, tracking_id or order.source_id.
	IdempotencySource string `json:"idempotency_source"`
	// RollbackWindowSeconds is how long a redemption may be rolled back; null is
	// without end.
	RollbackWindowSeconds Opt[int64] `json:"rollback_window_seconds"`
	// TimeZone is an IANA name: by its clocks the days, weeks and months of limits are
	// counted, where a campaign has no other.
	TimeZone string `json:"time_zone"`
	// SessionsPerCustomer is how many sessions one customer may have open.
	SessionsPerCustomer int64 `json:"sessions_per_customer"`
	// CancelRollsBack: an order whose status becomes CANCELED gives back what was redeemed on it.
	CancelRollsBack bool `json:"cancel_rolls_back"`
	// QuestionsStopImports: a list with open questions is not imported until they are answered.
	QuestionsStopImports bool `json:"questions_stop_imports"`
	// GoodwillADay is how much each member of support may put on gift cards in a day; null is nothing.
	GoodwillADay Opt[int64] `json:"goodwill_a_day"`
	// CardSalesADay is for how much each key or member may sell gift cards in a day who may not change balances; null is nothing.
	CardSalesADay Opt[int64]    `json:"card_sales_a_day"`
	StackingRules StackingRules `json:"stacking_rules"`
	// Evaluation is by which rules new discounts are computed that do not say it, see Discount.
	Evaluation int64 `json:"evaluation"`
	// NotGoods names lines of orders that no discount of goods touches.
	NotGoods   NotGoods   `json:"not_goods"`
	PublicKeys PublicKeys `json:"public_keys"`
	CreatedAt  Time       `json:"created_at"`
	UpdatedAt  Time       `json:"updated_at,omitzero"`
	Object     string     `json:"object"` // project
	// SessionsTakeOver: a session takes over what others of the same customer have reserved, unless these are being paid.
	SessionsTakeOver bool `json:"sessions_take_over"`
	// Compatibility is the release whose behaviour the project has where v1.1.0 and v1.2.0 differ.
	Compatibility string `json:"compatibility,omitempty"`
	// Releases say what a second person has to release.
	Releases Releases `json:"releases"`
	// DisplayName is what customers and the team call the shop.
	DisplayName string `json:"display_name,omitempty"`
}

// ProjectUpdate changes settings of a project; absent stays, and null makes a
// setting what it is by default.
type ProjectUpdate struct {
	EmailIdentity         string                   `json:"email_identity,omitempty" enum:"address,mailbox"`
	IdempotencySource     string                   `json:"idempotency_source,omitempty" enum:"header,tracking_id,order.source_id,order"`
	RollbackWindowSeconds Opt[int64]               `json:"rollback_window_seconds,omitzero" null:"keep"`
	TimeZone              Opt[string]              `json:"time_zone,omitzero" null:"keep" max:"64"`
	Defaults              string                   `json:"defaults,omitempty" enum:"scrip,voucherify"`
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
	Compatibility         string                   `json:"compatibility,omitempty" enum:"v1.1.0,v1.2.0"`
	// Currency and CaseSensitive cannot change. They are here for who sends back what was read.
	Currency      string    `json:"currency,omitempty"`
	CaseSensitive Opt[bool] `json:"case_sensitive,omitzero"`
}

// NotGoods are lines of orders, by the name that the shop gives them as product, SKU or source id.
type NotGoods struct {
	Shipping []string `json:"shipping"` // free by a code for free shipping
	Fees     []string `json:"fees"`     // deposits, gift wrapping
}

// NotGoodsUpdate changes the lists that it names; null empties one.
type NotGoodsUpdate struct {
	Shipping Opt[[]string] `json:"shipping,omitzero" null:"keep"`
	Fees     Opt[[]string] `json:"fees,omitzero" null:"keep"`
}
