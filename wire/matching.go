package wire

// CodeFields holds the fields that a bulk update can change.
type CodeFields struct {
	Active         Opt[bool]           `json:"active,omitzero"`
	StartDate      Opt[Time]           `json:"start_date,omitzero" null:"keep" day:"whole"`
	ExpirationDate Opt[Time]           `json:"expiration_date,omitzero" null:"keep" day:"whole"`
	Redemption     RedemptionLimitEdit `json:"redemption,omitzero"`
}

// MatchingChange is the body of POST /v1/vouchers/bulk/preview and of POST /v1/vouchers/bulk/matching:
// one change for all codes that match.
type MatchingChange struct {
	// Filters, Search and CampaignID work as when listing codes.
	Filters    Raw    `json:"filters,omitempty"`
	Search     string `json:"search,omitempty" max:"255"`
	CampaignID string `json:"campaign_id,omitempty" max:"255"`
	// All selects every code in the project. Omitting the filters does not.
	All bool `json:"all,omitempty"`
	// Set either Change or Delete.
	Change CodeFields `json:"change,omitzero"`
	Delete bool       `json:"delete,omitempty"`
	// Force allows deleting gift cards that have a balance.
	Force bool `json:"force,omitempty"`
	// Selection is the token from a preview. The request is rejected if the matching set has
	// changed.
	Selection string `json:"selection,omitempty" max:"255"`
}

// MatchingPreview describes the effect of a MatchingChange.
type MatchingPreview struct {
	Matched int64 `json:"matched"`
	// Changed counts the matched codes that would change.
	Changed int64 `json:"changed"`
	// WithBalance counts the cards among those that have a balance.
	WithBalance int64  `json:"with_balance"`
	Selection   string `json:"selection"`
	Object      string `json:"object"` // matching_preview
}
