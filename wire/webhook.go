package wire

// Webhook is a server of the shop that gets events. Clients of Voucherify manage it; what is ours is marked so.
type Webhook struct {
	ID        string   `json:"id"`
	TargetURL string   `json:"target_url"`
	Events    []string `json:"events"` // types, or "*" for all
	Active    bool     `json:"active"`
	Past      bool     `json:"past,omitempty"` // it gets events of orders from before the shop moved here, too. Ours
	// Redacted is set if events omit codes and personal data, because TargetURL was set by a key
	// that cannot read them.
	Redacted bool `json:"redacted,omitempty"`
	// Secret signs what is sent. It is in the answer that has drawn it, and never again. Ours.
	Secret string `json:"secret,omitempty"`
	// OldSecretUntil is until when a secret that was replaced signs, too. Ours.
	OldSecretUntil Time `json:"old_secret_until,omitzero"`
	// Error says why events wait, or why they are sent no more; Waiting says how many are tried again, FailingSince
	// since when, and NextAt when the next one is. Ours.
	Error        string `json:"error,omitempty"`
	Waiting      int64  `json:"waiting,omitempty"`
	FailingSince Time   `json:"failing_since,omitzero"`
	NextAt       Time   `json:"next_at,omitzero"`
	CreatedAt    Time   `json:"created_at"`
	UpdatedAt    Time   `json:"updated_at,omitzero"`
	Object       string `json:"object"` // webhook
}

// WebhookPut makes a webhook, or changes what it has.
type WebhookPut struct {
	TargetURL string    `json:"target_url,omitempty" max:"2000"`
	Events    []string  `json:"events,omitempty" max:"100"`
	Active    Opt[bool] `json:"active,omitzero"`
	Past      Opt[bool] `json:"past,omitzero"` // ours, as in Webhook
	// NewSecret draws another secret. The old one signs beside it for OldSecretHours: a day, if the request does not say.
	// OldSecretHours alone changes that of secrets that were replaced before. Ours.
	NewSecret      bool       `json:"new_secret,omitempty"`
	OldSecretHours Opt[int64] `json:"old_secret_hours,omitzero"`
}

// WebhookDelivery is an event that was sent, or could not be. Ours.
type WebhookDelivery struct {
	ID     string `json:"id"` // of the event
	Type   string `json:"type"`
	SentAt Time   `json:"sent_at"`
	// Status is that of the answer; 0 if there was none. Error says what was wrong.
	Status int64  `json:"status"`
	Millis int64  `json:"duration_ms"`
	Error  string `json:"error,omitempty"`
	Object string `json:"object"` // webhook_delivery
}
