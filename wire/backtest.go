package wire

// BacktestRequest is the body of POST /v1/campaigns/{id}/backtests.
type BacktestRequest struct {
	// From and To bound the period [From, To). A date is the start of that day in the project's time
	// zone. Earlier orders count as customer history.
	From Time `json:"from,omitzero" day:"whole"`
	To   Time `json:"to,omitzero" day:"whole"`
	// UptakePercent is the share of orders that enter a code. It defaults to 100.
	UptakePercent Opt[Percent] `json:"uptake_percent,omitzero"`
	// Seed selects the orders that enter a code. It defaults to 1.
	Seed Opt[int64] `json:"seed,omitzero"`
	// With lists competing campaigns by name or ID.
	With []string `json:"with,omitempty" max:"255"`
	// AutomaticPromotions prices each order as a checkout with that option does, so that the running
	// automatic promotions compete too.
	AutomaticPromotions bool `json:"automatic_promotions,omitempty"`
	// VouchersCount is the planned number of codes. It defaults to the campaign's; 0 is unlimited.
	VouchersCount Opt[int64] `json:"vouchers_count,omitzero"`
	// Dates is the date order of an uploaded file, if that is ambiguous.
	Dates string `json:"dates,omitempty" enum:"dmy,mdy"`
	// Map is the column mapping of an uploaded file, as in ImportHints.
	Map []string `json:"map,omitempty"`
}

// BacktestCancelled is the status of a cancelled backtest. The others are those of an AsyncAction.
const BacktestCancelled = "CANCELLED"

// Backtest is a job that replays past orders against a campaign.
type Backtest struct {
	ID         string          `json:"id"`
	Object     string          `json:"object"` // backtest
	CampaignID string          `json:"campaign_id"`
	CreatedAt  Time            `json:"created_at"`
	Source     string          `json:"source"` // project or file
	Parameters BacktestRequest `json:"parameters"`
	Status     string          `json:"status"`
	Progress   int64           `json:"progress"` // percent
	// Outdated reports that the terms of a campaign involved have changed since the run.
	Outdated bool   `json:"outdated"`
	Error    *Error `json:"error,omitempty"`
	// Report is set once the status is DONE. Lists omit it.
	Report *BacktestReport `json:"report,omitempty"`
}

// BacktestReport is what a campaign would have cost. Amounts are in minor units of Currency.
type BacktestReport struct {
	// Warnings are reasons to distrust the cost. Show them before it.
	Warnings []BacktestWarning `json:"warnings,omitempty"`

	Currency   string           `json:"currency"`
	TimeZone   string           `json:"time_zone"`
	Assumption string           `json:"assumption"`
	Coverage   BacktestCoverage `json:"coverage"`
	Uses       int64            `json:"uses"`      // orders that got the discount
	Customers  int64            `json:"customers"` // excluding guests
	GrossCost  int64            `json:"gross_cost"`
	// NetCost is GrossCost less the discounts that the campaign displaced.
	NetCost int64      `json:"net_cost"`
	Budget  Opt[int64] `json:"budget,omitzero"` // lifetime discount budget
	// ExhaustedAt is the first decline by a lifetime budget or limit of the whole campaign.
	ExhaustedAt Time                 `json:"exhausted_at,omitzero"`
	LastUseAt   Time                 `json:"last_use_at,omitzero"`
	Days        []BacktestDay        `json:"days"`     // days with orders
	Declines    []BacktestDecline    `json:"declines"` // most frequent first
	Largest     []BacktestDiscount   `json:"largest"`
	Competitors []BacktestCompetitor `json:"competitors"`
	Caveats     []BacktestCaveat     `json:"caveats"`
}

// BacktestCoverage counts the orders behind a report.
type BacktestCoverage struct {
	Orders       int64 `json:"orders"` // replayed; the next five fields describe them
	Amount       int64 `json:"amount"`
	Guests       int64 `json:"guest_orders"`
	Redeemed     int64 `json:"redeemed_orders"` // had a code or promotion at the time
	WithoutItems int64 `json:"orders_without_items"`
	Offered      int64 `json:"offered_orders"` // entered the code or were offered the promotion
	FirstOrderAt Time  `json:"first_order_at"`
	LastOrderAt  Time  `json:"last_order_at"`
	History      int64 `json:"history_orders"` // before the period
	// Cancelled, Foreign and Invalid orders were skipped. Errors describes the first invalid ones.
	Cancelled int64    `json:"cancelled_orders"`
	Foreign   int64    `json:"other_currency_orders"`
	Invalid   int64    `json:"invalid_orders"`
	Errors    []string `json:"errors,omitempty"`
}

// BacktestDay holds the totals of one calendar day.
type BacktestDay struct {
	Date      string `json:"date"`
	Uses      int64  `json:"uses"`
	GrossCost int64  `json:"gross_cost"`
	NetCost   int64  `json:"net_cost"`
}

// BacktestDecline counts the orders that were declined for one reason.
type BacktestDecline struct {
	// Key is an error key, or not_combinable if the order went to a competing campaign.
	Key         string `json:"key"`
	LimitScope  string `json:"limit_scope,omitempty"`
	LimitPeriod string `json:"limit_period,omitempty"`
	Condition   string `json:"condition,omitempty"` // of a validation rule, such as order.amount
	Orders      int64  `json:"orders"`
	FirstAt     Time   `json:"first_at"`
}

// BacktestDiscount is the campaign's discount on one order.
type BacktestDiscount struct {
	OrderID        string `json:"order_id"` // the source ID, if it has one
	CreatedAt      Time   `json:"created_at"`
	Amount         int64  `json:"amount"`
	DiscountAmount int64  `json:"discount_amount"`
}

// BacktestCompetitor is the cost of another campaign without and with the tested one.
type BacktestCompetitor struct {
	CampaignID  string `json:"campaign_id"`
	Name        string `json:"name"`
	CostWithout int64  `json:"cost_without"`
	CostWith    int64  `json:"cost_with"`
}

// BacktestCaveat names a term that cannot be evaluated exactly for past orders.
type BacktestCaveat struct {
	// Kind is current_data, missing_data or ignored.
	Kind      string `json:"kind"`
	Campaign  string `json:"campaign"`
	Rule      string `json:"rule,omitempty"`
	Condition string `json:"condition"` // a rule condition or a campaign field
	Orders    int64  `json:"orders"`
}

// BacktestWarning reports that more than 5% of the orders were skipped or lack data that a campaign needs.
type BacktestWarning struct {
	// Kind is skipped_orders or missing_data.
	Kind        string `json:"kind"`
	Condition   string `json:"condition,omitempty"` // as in BacktestCaveat
	Orders      int64  `json:"orders"`
	TotalOrders int64  `json:"total_orders"`
}
