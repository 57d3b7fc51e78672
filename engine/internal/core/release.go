package core

import "github.com/scrip-engine/scrip/wire"

// Need is a change as who releases it sees it. The rule is in offers/release.go, the requests in people/requests.go.
type Need struct {
	// Kind is empty where the project asks for nobody.
	wire.RequestSubject
	// Basis tells the state that the change was made from, and what of the change cannot be shown, from any other.
	Basis string `json:"basis,omitempty"`
	// Campaign is the ordinal of one that Basis is about, and Version what it was then.
	Campaign uint32 `json:"campaign,omitempty"`
	Version  string `json:"version,omitempty"`
	// ByJob: the change begins a job.
	ByJob bool `json:"by_job,omitempty"`
}

// Ask goes with a call whose caller wants to ask for a release, if it needs one.
type Ask struct {
	Reason string
	// Again is how the call is made once more.
	Again Repeat
	need  *Need
}

// Repeat is a call of the API as it is kept until somebody releases it.
type Repeat struct {
	Route  string            `json:"route"` // method and path, as in the description
	Params map[string]string `json:"params,omitempty"`
	Query  string            `json:"query,omitempty"`
	Body   string            `json:"body,omitempty"`
	// Upload: the body was a file, and is not here.
	Upload bool `json:"upload,omitempty"`
}

// Needs notes what a call has been refused for.
func Needs(c *Call, n *Need) {
	if c.Ask != nil {
		c.Ask.need = n
	}
}

// NeedOf is what Needs has noted; nil for nothing.
func NeedOf(c *Call) *Need {
	if c.Ask == nil {
		return nil
	}
	return c.Ask.need
}

// Release goes with a call that a second person has released.
type Release struct {
	Shown *Need
	// Met: the change that was shown has been found. What the call does after it is part of that.
	Met bool
	// Request is the ordinal of a request whose file is sent again.
	Request uint32
}
