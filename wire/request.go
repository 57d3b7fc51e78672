package wire

import "encoding/json"

// HeaderAsk says that a change is to wait for a second person if it needs one. Its value is the reason, percent-encoded.
const HeaderAsk = "X-Scrip-Ask"

// Releases say what a second person has to release in a project. A bound that is null asks for nobody.
type Releases struct {
	// Campaigns: one that starts, and one that runs and is to give more.
	Campaigns   bool       `json:"campaigns"`
	BudgetAbove Opt[int64] `json:"budget_above"`
	CardAbove   Opt[int64] `json:"card_above"`
	CodesAbove  Opt[int64] `json:"codes_above"`
}

// ReleasesUpdate changes those that it names; null switches one off.
type ReleasesUpdate struct {
	Campaigns   Opt[bool]  `json:"campaigns,omitzero" null:"keep"`
	BudgetAbove Opt[int64] `json:"budget_above,omitzero" null:"keep"`
	CardAbove   Opt[int64] `json:"card_above,omitzero" null:"keep"`
	CodesAbove  Opt[int64] `json:"codes_above,omitzero" null:"keep"`
}

// What a request is for.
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
	// RequestReleased is being carried out, or waits for its file: see Request.SendAgain.
	RequestReleased  = "released"
	RequestDone      = "done"
	RequestFailed    = "failed"
	RequestDeclined  = "declined"
	RequestWithdrawn = "withdrawn"
	RequestStale     = "stale"
	RequestExpired   = "expired"
)

// Request is something that one person has asked for, and another one decides.
type Request struct {
	ID     string `json:"id"`
	Object string `json:"object"` // request
	Status string `json:"status"`
	RequestSubject
	Reason  string `json:"reason,omitempty"`
	AskedBy Actor  `json:"asked_by"`
	// AskedAs is the member of the team that a key counts as which has asked.
	AskedAs *Actor `json:"asked_as,omitempty"`
	// Mine: who reads it has asked. MayDecide: it waits, and she can release it.
	Mine      bool   `json:"mine"`
	MayDecide bool   `json:"may_decide"`
	DecidedBy *Actor `json:"decided_by,omitempty"`
	DecidedAt Time   `json:"decided_at,omitzero"`
	// Answer is why it was declined, or could not be carried out.
	Answer string `json:"answer,omitempty"`
	// ResultID is what came of it: a campaign, a code, a job, an export.
	ResultID string `json:"result_id,omitempty"`
	// KeptID names a file that was given among those for which its campaign keeps codes.
	KeptID string `json:"kept_id,omitempty"`
	// SendAgain: it came with a file, which is not kept. Once it is released, who asked sends the same file again.
	SendAgain bool `json:"send_again,omitempty"`
	CreatedAt Time `json:"created_at"`
	// ExpiresAt is until when it waits, or its file can be loaded.
	ExpiresAt Time `json:"expires_at,omitzero"`
}

// RequestSubject is what is shown to who decides, and all that she releases.
type RequestSubject struct {
	Kind string `json:"kind"`
	// About is a campaign, a card by the end of its code, or the project. What is not there yet has no id.
	About   RequestAbout    `json:"about"`
	Changes []RequestChange `json:"changes"`
	// Codes is how many codes it concerns, and Money what comes onto cards, in minor units of Currency.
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

// RequestChange is what becomes of a field. What is not there before, or afterwards, is left out.
type RequestChange struct {
	Field  string          `json:"field"`
	Before json.RawMessage `json:"before,omitempty"`
	After  json.RawMessage `json:"after,omitempty"`
}

// Requests are those of a project that somebody may see, the newest first.
type Requests struct {
	Object string    `json:"object"` // requests
	Data   []Request `json:"data"`
	// Deciders are the owners and admins, but for who reads.
	Deciders []Actor `json:"deciders"`
}

// FileRequest is the body of POST /v1/requests: it asks for a file of the free codes of a campaign.
type FileRequest struct {
	CampaignID string `json:"campaign_id" max:"255"`
	Reason     string `json:"reason,omitempty" max:"500"`
	KeepCodes  bool   `json:"keep_codes,omitempty"`
	// ManyUses: the file has codes that work more than once, though those of the campaign work once.
	ManyUses bool `json:"with_many_uses,omitempty"`
}

// RequestDecline is the body of POST /v1/requests/{id}/decline.
type RequestDecline struct {
	Reason string `json:"reason,omitempty" max:"500"`
}

// KeptCodes says which codes of a campaign are kept for files.
type KeptCodes struct {
	Object string `json:"object"` // kept_codes
	// Free may be handed out. Kept are in files. Taken are with customers, used, switched off or over.
	Free  int64      `json:"free_count"`
	Kept  int64      `json:"kept_count"`
	Taken int64      `json:"taken_count"`
	Files []KeptFile `json:"files"`
	// FreeMost is the most that the free codes can cost, in minor units of the campaign; absent means that nothing bounds it.
	FreeMost Opt[int64] `json:"free_most_amount,omitzero"`
	// FreeOfManyUses is how many of the free codes work more than once. OfManyUses are some of them: those with a number of their own.
	FreeOfManyUses int64            `json:"free_of_many_uses_count"`
	OfManyUses     []CodeOfManyUses `json:"of_many_uses,omitempty"`
	// SingleUse: the codes of the campaign work once. SingleUseMost is FreeMost without those that work more often.
	SingleUse     bool       `json:"single_use,omitempty"`
	SingleUseMost Opt[int64] `json:"single_use_most_amount,omitzero"`
}

// CodeOfManyUses is a code that works more than once.
type CodeOfManyUses struct {
	ID           string     `json:"id"`
	CodeLastFour string     `json:"code_last_four,omitempty"`
	Uses         Opt[int64] `json:"uses_count,omitzero"` // absent: no limit
}

// KeptFile is a file for which codes are kept.
type KeptFile struct {
	ID      string `json:"id"`
	Purpose string `json:"purpose,omitempty"`
	// First is how many codes it had when it was made. SingleUse: it has none that work more than once.
	First     int64 `json:"first_codes_count,omitempty"`
	SingleUse bool  `json:"single_use_only,omitempty"`
	// Codes is how many of them nobody has used so far.
	Codes     int64  `json:"codes_count"`
	By        *Actor `json:"by,omitempty"`
	CreatedAt Time   `json:"created_at"`
	// Made says when its codes were made. Those of them that nobody has or has used are the kept ones.
	Made []KeptSpan `json:"codes_made"`
}

// KeptSpan is a time after one instant, and up to another.
type KeptSpan struct {
	After Time `json:"after,omitzero"`
	Until Time `json:"until"`
}
