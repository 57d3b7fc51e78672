package wire

// Sink is a queue that receives events. Scrip extension.
type Sink struct {
	ID      string `json:"id"`
	Name    string `json:"name"`
	Address string `json:"address"`
	User    string `json:"user,omitempty"`
	Subject string `json:"subject"` // message name prefix
	// Events lists event types, or "*" for all. CampaignIDs filters by campaign if non-empty.
	Events      []string `json:"events"`
	CampaignIDs []string `json:"campaign_ids,omitempty"`
	Active      bool     `json:"active"`
	Past        bool     `json:"past,omitempty"` // as in Webhook
	// Pipeline allows pipelined publishing even where a rejected event can be overtaken.
	Pipeline bool `json:"pipeline,omitempty"`
	// Sent counts acknowledged messages. SentUntil is the newest one's event time.
	Sent      int64 `json:"sent"`
	SentUntil Time  `json:"sent_until,omitzero"`
	// Error, FailingSince and NextAt describe a delivery failure and the next retry.
	Error        string `json:"error,omitempty"`
	FailingSince Time   `json:"failing_since,omitzero"`
	NextAt       Time   `json:"next_at,omitzero"`
	// Refused lists recent permanently rejected events, newest first.
	Refused   []SinkRefusal `json:"refused,omitempty"`
	CreatedAt Time          `json:"created_at"`
	UpdatedAt Time          `json:"updated_at,omitzero"`
	Object    string        `json:"object"` // sink
}

// SinkRefusal is an event that a queue rejected permanently.
type SinkRefusal struct {
	ID        string `json:"id"` // of the event
	Type      string `json:"type"`
	RefusedAt Time   `json:"refused_at"`
	Reason    string `json:"reason"`
}

// SinkPut creates or updates a sink.
type SinkPut struct {
	Name        string      `json:"name,omitempty" max:"200"`
	Address     string      `json:"address,omitempty" max:"2000"`
	User        Opt[string] `json:"user,omitzero" max:"200"`
	Secret      Opt[string] `json:"secret,omitzero" max:"2000"` // a password, or a token without a user
	Subject     string      `json:"subject,omitempty" max:"200"`
	Events      []string    `json:"events,omitempty" max:"100"`
	CampaignIDs []string    `json:"campaign_ids,omitzero" max:"100"`
	Active      Opt[bool]   `json:"active,omitzero"`
	Past        Opt[bool]   `json:"past,omitzero"`
	Pipeline    Opt[bool]   `json:"pipeline,omitzero"`
}

// SinkReplay redelivers past events.
type SinkReplay struct {
	From Opt[Time] `json:"from,omitzero"`
	// Until defaults to now.
	Until Opt[Time] `json:"until,omitzero"`
}
