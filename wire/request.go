package wire

import "encoding/json"

// HeaderAsk submits a change for approval if it requires one. Its value is the percent-encoded
// reason.
const HeaderAsk = "X-Scrip-Ask"

// Releases is a project's approval policy. A null threshold requires no approval.
type Releases struct {
	// Campaigns requires approval to start a campaign or make a running one more generous.
	Campaigns   bool       `json:"campaigns"`
	BudgetAbove Opt[int64] `json:"budget_above"`
	CardAbove   Opt[int64] `json:"card_above"`
	CodesAbove  Opt[int64] `json:"codes_above"`
}

// ReleasesUpdate changes the fields present; null disables a threshold.
type ReleasesUpdate struct {
	Campaigns   Opt[bool]  `json:"campaigns,omitzero" null:"keep"`
	BudgetAbove Opt[int64] `json:"budget_above,omitzero" null:"keep"`
	CardAbove   Opt[int64] `json:"card_above,omitzero" null:"keep"`
	CodesAbove  Opt[int64] `json:"codes_above,omitzero" null:"keep"`
}

// Kinds of approval requests.
const (
	RequestCampaign = "campaign"
	RequestBudget   = "budget"
	RequestCard     = "card"
	RequestCodes    = "codes"
	RequestSetting  = "setting"
	RequestFile     = "file"
)

// Values of Request.Status.
const (
	RequestWaiting = "waiting"
	// RequestReleased means approved, and either executing or awaiting its file. See
	// Request.SendAgain.
	RequestReleased  = "released"
	RequestDone      = "done"
	RequestFailed    = "failed"
	RequestDeclined  = "declined"
	RequestWithdrawn = "withdrawn"
	RequestStale     = "stale"
	RequestExpired   = "expired"
)

// Request is an approval request.
type Request struct {
	ID     string `json:"id"`
	Object string `json:"object"` // request
	Status string `json:"status"`
	RequestSubject
	Reason  string `json:"reason,omitempty"`
	AskedBy Actor  `json:"asked_by"`
	// AskedAs is the team member that a requesting API key is attributed to.
	AskedAs *Actor `json:"asked_as,omitempty"`
	// Mine reports that the caller is the requester. MayDecide reports that the request is pending
	// and the caller can approve it.
	Mine      bool   `json:"mine"`
	MayDecide bool   `json:"may_decide"`
	DecidedBy *Actor `json:"decided_by,omitempty"`
	DecidedAt Time   `json:"decided_at,omitzero"`
	// Answer is the reason it was declined or failed.
	Answer string `json:"answer,omitempty"`
	// ResultID identifies the resulting campaign, code, job or export.
	ResultID string `json:"result_id,omitempty"`
	// KeptID identifies the code reservation of an approved file.
	KeptID string `json:"kept_id,omitempty"`
	// SendAgain reports that the request's file was not stored and must be uploaded again after
	// approval.
	SendAgain bool `json:"send_again,omitempty"`
	CreatedAt Time `json:"created_at"`
	// ExpiresAt is the deadline for approval, or for loading the file.
	ExpiresAt Time `json:"expires_at,omitzero"`
	// Products is set when a request that changes a collection's products is retrieved by its ID.
	Products *RequestProducts `json:"products,omitempty"`
}

// RequestProducts lists all products and SKUs that a request adds to a collection or removes from it,
// except those that have been deleted since.
type RequestProducts struct {
	Added   []RequestProduct `json:"added"`
	Removed []RequestProduct `json:"removed"`
}

// RequestProduct names a product or SKU.
type RequestProduct struct {
	ID       string `json:"id"`
	Object   string `json:"object"` // product or sku
	SourceID string `json:"source_id,omitempty"`
	Name     string `json:"name"`
}

// RequestSubject is the change shown to the approver. The approval covers nothing else.
type RequestSubject struct {
	Kind string `json:"kind"`
	// About is a campaign, a card (by code suffix) or the project. Objects yet to be created have
	// no ID.
	About   RequestAbout    `json:"about"`
	Changes []RequestChange `json:"changes"`
	// Codes counts the affected codes. Money is the value added to cards, in minor units of
	// Currency.
	Codes    int64  `json:"codes_count,omitempty"`
	Money    int64  `json:"money,omitempty"`
	Currency string `json:"currency,omitempty"`
}

// RequestAbout names an object.
type RequestAbout struct {
	Type string `json:"type"` // campaign, voucher or project
	ID   string `json:"id,omitempty"`
	Name string `json:"name,omitempty"`
}

// RequestChange holds a field's old and new values. Unset values are omitted.
type RequestChange struct {
	Field  string          `json:"field"`
	Before json.RawMessage `json:"before,omitempty"`
	After  json.RawMessage `json:"after,omitempty"`
}

// Requests lists the approval requests visible to the caller, newest first.
type Requests struct {
	Object string    `json:"object"` // requests
	Data   []Request `json:"data"`
	// Deciders lists the approvers: owners and admins other than the caller.
	Deciders []Actor `json:"deciders"`
}

// FileRequest is the body of POST /v1/requests, which requests an export of a campaign's available
// codes.
type FileRequest struct {
	CampaignID string `json:"campaign_id" max:"255"`
	Reason     string `json:"reason,omitempty" max:"500"`
	KeepCodes  bool   `json:"keep_codes,omitempty"`
	// ManyUses includes multi-use codes of a single-use campaign.
	ManyUses bool `json:"with_many_uses,omitempty"`
}

// RequestDecline is the body of POST /v1/requests/{id}/decline.
type RequestDecline struct {
	Reason string `json:"reason,omitempty" max:"500"`
}

// KeptCodes summarizes a campaign's codes reserved for export files.
type KeptCodes struct {
	Object string `json:"object"` // kept_codes
	// Free codes can be assigned, Kept codes are reserved for files, and Taken codes are assigned,
	// used, disabled or expired.
	Free  int64      `json:"free_count"`
	Kept  int64      `json:"kept_count"`
	Taken int64      `json:"taken_count"`
	Files []KeptFile `json:"files"`
	// FreeMost is the maximum cost of the free codes, in minor units of the campaign's currency.
	// Absent means unbounded.
	FreeMost Opt[int64] `json:"free_most_amount,omitzero"`
	// FreeOfManyUses counts free multi-use codes. OfManyUses samples those with their own limit.
	FreeOfManyUses int64            `json:"free_of_many_uses_count"`
	OfManyUses     []CodeOfManyUses `json:"of_many_uses,omitempty"`
	// SingleUse reports whether the campaign's codes are single-use. SingleUseMost is FreeMost
	// without multi-use codes.
	SingleUse     bool       `json:"single_use,omitempty"`
	SingleUseMost Opt[int64] `json:"single_use_most_amount,omitzero"`
}

// CodeOfManyUses is a multi-use code.
type CodeOfManyUses struct {
	ID           string     `json:"id"`
	CodeLastFour string     `json:"code_last_four,omitempty"`
	Uses         Opt[int64] `json:"uses_count,omitzero"` // absent: no limit
}

// KeptFile is an export file with reserved codes.
type KeptFile struct {
	ID      string `json:"id"`
	Purpose string `json:"purpose,omitempty"`
	// First is the initial code count. SingleUse reports that none is multi-use.
	First     int64 `json:"first_codes_count,omitempty"`
	SingleUse bool  `json:"single_use_only,omitempty"`
	// Codes counts the codes still unused.
	Codes     int64  `json:"codes_count"`
	By        *Actor `json:"by,omitempty"`
	CreatedAt Time   `json:"created_at"`
	// Made lists creation time ranges. Unassigned, unused codes in these ranges are reserved.
	Made []KeptSpan `json:"codes_made"`
}

// KeptSpan is the interval (After, Until].
type KeptSpan struct {
	After Time `json:"after,omitzero"`
	Until Time `json:"until"`
}
