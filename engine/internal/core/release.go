package core

import "github.com/scrip-engine/scrip/wire"

// Need describes a change to its approver.
type Need struct {
	// Kind is empty if no approval is required.
	wire.RequestSubject
	// Basis fingerprints the underlying state and the parts of the change that cannot be displayed.
	Basis string `json:"basis,omitempty"`
	// Campaign and Version identify the campaign state that Basis covers.
	Campaign uint32 `json:"campaign,omitempty"`
	Version  string `json:"version,omitempty"`
	// ByJob reports whether the change starts a job.
	ByJob bool `json:"by_job,omitempty"`
}

// Ask accompanies a call that requests approval if it is required.
type Ask struct {
	Reason string
	// Again is the call to replay once approved.
	Again Repeat
	need  *Need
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

// Needs records the change for which a call requires approval.
func Needs(c *Call, n *Need) {
	if c.Ask != nil {
		c.Ask.need = n
	}
}

// NeedOf returns the change for which a call requires approval, or nil.
func NeedOf(c *Call) *Need {
	if c.Ask == nil {
		return nil
	}
	return c.Ask.need
}

// Release accompanies an approved call.
type Release struct {
	Shown *Need
	// Met is set once the approved change is matched. It covers the rest of the call.
	Met bool
	// Request is the ordinal of the approval request whose file is being uploaded again.
	Request uint32
}
