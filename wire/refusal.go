package wire

// Values of Refusal.Operation.
const (
	OperationRedemption = "redemption"
	OperationValidation = "validation"
)

// Refusal is a declined redemption or validation, stored by the node that declined it. Declines
// change no state and do not appear in redemption lists.
type Refusal struct {
	Object string `json:"object"` // refusal
	// Operation is OperationRedemption or OperationValidation.
	Operation string `json:"operation,omitempty"`
	// Key and LimitScope are from the returned error.
	Key        string `json:"key"`
	LimitScope string `json:"limit_scope,omitempty"`
	// Cause refines Key with a limit scope or a Cause constant, if known.
	Cause string `json:"cause,omitempty"`
	// ValidationRuleID identifies the failed validation rule.
	ValidationRuleID string `json:"validation_rule_id,omitempty"`
	// CodeLastFour is the end of the requested code. It is absent for short codes.
	CodeLastFour  string `json:"code_last_four,omitempty"`
	VoucherID     string `json:"voucher_id,omitempty"`
	CampaignID    string `json:"campaign_id,omitempty"`
	CustomerID    string `json:"customer_id,omitempty"`
	OrderSourceID string `json:"order_source_id,omitempty"`
	BranchID      string `json:"branch_id,omitempty"`
	RequestID     string `json:"request_id,omitempty"`
	CreatedAt     Time   `json:"created_at"`
	// HasOrder reports, for team members, whether an order with this number exists. A decline does
	// not create one.
	HasOrder bool `json:"has_order,omitempty"`
}

// RefusalsKept describes the coverage of a list of declines.
type RefusalsKept struct {
	// Since is the time since which all nodes have records.
	Since Time `json:"since"`
	// Dropped counts the entries evicted since then.
	Dropped int64 `json:"dropped"`
	// MissingNodes lists unresponsive nodes, whose declines are missing. The pointer keeps the type
	// comparable.
	MissingNodes *[]string `json:"missing_nodes,omitempty"`
}

// RefusalCounts is the response to GET /v1/refusals/counts: the counters of all nodes.
type RefusalCounts struct {
	Object  string         `json:"object"`   // list
	DataRef string         `json:"data_ref"` // data
	Data    []RefusalCount `json:"data"`
	// Total is the sum of all counts, not the number of rows.
	Total int64 `json:"total"`
	// AsOf is the time up to which counts are complete, apart from MayMissSeconds.
	AsOf Time `json:"as_of"`
	// Since is the earliest time for which all counters are retained.
	Since Time `json:"since"`
	// MayMissSeconds is how many seconds of the range may have been lost in crashes. 0 means none.
	MayMissSeconds int64 `json:"may_miss_seconds"`
	// MissingNodes lists unresponsive nodes, whose declines are not counted.
	MissingNodes []string `json:"missing_nodes,omitempty"`
}

// RefusalCount counts declines per time bucket, campaign, key and operation.
type RefusalCount struct {
	// Time is the start of the bucket. It is absent if the range is one bucket.
	Time       Time   `json:"time,omitzero"`
	CampaignID string `json:"campaign_id,omitempty"`
	Key        string `json:"key"`
	// Cause is as in Refusal, when grouping by cause.
	Cause string `json:"cause,omitempty"`
	// Operation is OperationRedemption or OperationValidation.
	Operation string `json:"operation"`
	Count     int64  `json:"count"`
}

// Causes distinguish declines with the same key. For an exhausted or fully reserved limit, the
// cause is its scope.
const (
	CauseLeastAmount   = "least_amount"   // below the minimum amount
	CauseLeastQuantity = "least_quantity" // below the minimum quantity
	CauseTooMuch       = "too_much"       // above a maximum amount or quantity
	CauseGoodsMissing  = "goods_missing"  // no eligible items
	CauseGoodsExcluded = "goods_excluded" // contains excluded items
	CauseFirstOrder    = "first_order"    // not the customer's first order
	CauseRule          = "rule"           // another condition of a validation rule
	CauseOtherHolder   = "other_holder"   // the code belongs to another customer
	CauseCodeOff       = "code_off"       // the code itself is disabled
	CauseCodeNotBegun  = "code_not_begun" // before the code's own start date
	CauseCodeEnded     = "code_ended"     // past the code's own expiration
	CausePaused        = "paused"         // its campaign is paused
)
