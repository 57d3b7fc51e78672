package core

import (
	"slices"

	"github.com/scrip-engine/scrip/wire"
)

// PendingChange describes a change to its approver.
type PendingChange struct {
	// Kind is empty if no approval is required.
	wire.RequestSubject
	// Basis fingerprints the underlying state and the parts of the change that cannot be displayed.
	Basis string `json:"basis,omitempty"`
	// Campaign and Version identify the campaign state that Basis covers.
	Campaign uint32 `json:"campaign,omitempty"`
	Version  string `json:"version,omitempty"`
	// ByJob reports whether the change starts a job.
	ByJob bool `json:"by_job,omitempty"`
	// Offer is nil if the change concerns no campaign, or was stored by v1.4.0 or earlier. Those
	// releases ignore it, and compare the other fields with their own description of the change.
	Offer *ReviewedOffer `json:"offer,omitempty"`
	// Members is set if the call lists a collection's products. It is stored apart from the request,
	// and Basis covers it.
	Members *MemberEdit `json:"-"`
}

// MemberEdit creates a static collection, or changes its products. It holds document ordinals.
type MemberEdit struct {
	Collection uint32   `json:"collection,omitempty"` // 0 for a new one
	Name       string   `json:"name"`                 // after the edit
	Added      []uint32 `json:"added,omitempty"`
	Removed    []uint32 `json:"removed,omitempty"`
}

// ReviewedOffer describes a campaign together with its tiers, rules and sets.
type ReviewedOffer struct {
	// Digest identifies the versions of all of them.
	Digest string `json:"digest"`
	// Terms are shown after the request's changes. They are stored only if they fit.
	Terms []wire.RequestChange `json:"terms,omitempty"`
}

// StartingCampaign is the term that holds the fields of a campaign, unless a request's changes do.
const StartingCampaign = "starting_campaign"

// EnablesCampaign reports whether the change launches or resumes an existing campaign.
func (n *PendingChange) EnablesCampaign() bool {
	activates := func(c wire.RequestChange) bool { return c.Field == "active" && string(c.After) == "true" }

	return n.Campaign != 0 && !n.ByJob && slices.ContainsFunc(n.Changes, activates)
}

// Ask accompanies a call that requests approval if it is required.
type Ask struct {
	Reason string
	// Again is the call to replay once approved.
	Again   Repeat
	pending *PendingChange
}

// Repeat is an API call stored until it is approved.
type Repeat struct {
	Route  string            `json:"route"` // method and path, as in the API description
	Params map[string]string `json:"params,omitempty"`
	Query  string            `json:"query,omitempty"`
	Body   string            `json:"body,omitempty"`
	// Upload means that the body was a file and is not stored.
	Upload bool `json:"upload,omitempty"`
}

// SetPendingChange records the change for which a call requires approval.
func SetPendingChange(c *Call, n *PendingChange) {
	if c.Ask != nil {
		c.Ask.pending = n
	}
}

// PendingChangeOf returns the change for which a call requires approval, or nil.
func PendingChangeOf(c *Call) *PendingChange {
	if c.Ask == nil {
		return nil
	}
	return c.Ask.pending
}

// Approval accompanies an approved call.
type Approval struct {
	Change *PendingChange
	// Matched is set once the approved change is matched. It covers the rest of the call.
	Matched bool
	// Request is the ordinal of the approval request whose file is being uploaded again.
	Request uint32
}
