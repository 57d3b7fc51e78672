package wire

// Values of Refusal.Operation.
const (
	OperationRedemption = "redemption"
	OperationValidation = "validation"
)

// Refusal is one redemption that was refused, as the node that refused it
// keeps it in memory. A refusal changes nothing, so it is in no list of redemptions.
type Refusal struct {
	Object string `json:"object"` // refusal
	// Key and LimitScope are those of the error that was answered.
	Key        string `json:"key"`
	LimitScope string `json:"limit_scope,omitempty"`
	// Cause is a limit's scope or one of the Cause constants; empty where the key says all that is known.
	Cause string `json:"cause,omitempty"`
	// ValidationRuleID is the validation rule that refused.
	ValidationRuleID string `json:"validation_rule_id,omitempty"`
	// CodeLastFour are the last four characters of the code that was asked for;
	// absent for a short one.
	CodeLastFour  string `json:"code_last_four,omitempty"`
	VoucherID     string `json:"voucher_id,omitempty"`
	CampaignID    string `json:"campaign_id,omitempty"`
	CustomerID    string `json:"customer_id,omitempty"`
	OrderSourceID string `json:"order_source_id,omitempty"`
	BranchID      string `json:"branch_id,omitempty"`
	RequestID     string `json:"request_id,omitempty"`
	CreatedAt     Time   `json:"created_at"`
	// HasOrder is for the team: an order of that number is known. A refused request makes none.
	HasOrder bool `json:"has_order,omitempty"`
}

// RefusalsKept says how far a list of refusals reaches.
type RefusalsKept struct {
	// Since is when the node that started last began to keep them.
	Since Time `json:"since"`
	// Dropped counts the refusals since then that newer ones have replaced.
	Dropped int64 `json:"dropped"`
	// MissingNodes are nodes that did not answer: what they refused is not in the list. It is a
	// pointer, since programs compare values of this type.
	MissingNodes *[]string `json:"missing_nodes,omitempty"`
}

// RefusalCounts is the answer of GET /v1/refusals/counts: the counters of all nodes.
type RefusalCounts struct {
	Object  string         `json:"object"`   // list
	DataRef string         `json:"data_ref"` // data
	Data    []RefusalCount `json:"data"`
	// Total is the sum of all counts, not the number of rows.
	Total int64 `json:"total"`
	// AsOf is the instant of the answer: every refusal before it is counted, but
	// for MayMissSeconds.
	AsOf Time `json:"as_of"`
	// Since is the earliest instant of which all counters are kept still.
	Since Time `json:"since"`
	// MayMissSeconds is how many seconds of refusals crashes may have taken out of
	// the range; 0 means that every one is counted.
	MayMissSeconds int64 `json:"may_miss_seconds"`
	// MissingNodes are nodes that did not answer: what they refused is not counted.
	MissingNodes []string `json:"missing_nodes,omitempty"`
}

// RefusalCount counts the refusals of one step of time, campaign, key and
// operation.
type RefusalCount struct {
	// Time is when the step begins; absent when the whole range is one step.
	Time       Time   `json:"time,omitzero"`
	CampaignID string `json:"campaign_id,omitempty"`
	Key        string `json:"key"`
	// Cause is that of Refusal, where causes are told apart.
	Cause string `json:"cause,omitempty"`
	// Operation is OperationRedemption or OperationValidation.
	Operation string `json:"operation"`
	Count     int64  `json:"count"`
}

// Causes tell refusals of one key apart. A limit that is reached, or whose rest is reserved, has its scope for a cause.
const (
	CauseLeastAmount   = "least_amount"   // the cart was worth too little
	CauseLeastQuantity = "least_quantity" // it had too few articles
	CauseTooMuch       = "too_much"       // it was above a largest amount or quantity
	CauseGoodsMissing  = "goods_missing"  // it had none of the goods that the code is for
	CauseGoodsExcluded = "goods_excluded" // it had goods that the code does not go with
	CauseFirstOrder    = "first_order"    // the code is for first orders, and the customer had ordered before
	CauseRule          = "rule"           // another condition of a validation rule
	CauseOtherHolder   = "other_holder"   // the code belongs to another customer
	CauseCodeOff       = "code_off"       // the code itself is switched off, not its campaign
	CauseCodeNotBegun  = "code_not_begun" // it has a first day of its own
	CauseCodeEnded     = "code_ended"     // it has an end of its own
	CausePaused        = "paused"         // its campaign is paused
)
