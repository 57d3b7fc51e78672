package wire

// Webhook is an HTTP endpoint that receives events, as in Voucherify's management API.
type Webhook struct {
	ID        string   `json:"id"`
	TargetURL string   `json:"target_url"`
	Events    []string `json:"events"` // types, or "*" for all
	Active    bool     `json:"active"`
	Past      bool     `json:"past,omitempty"` // include events of historical orders; Scrip extension
	// Redacted is set if events omit codes and personal data, because TargetURL was set by a key
	// that cannot read them.
	Redacted bool `json:"redacted,omitempty"`
	// MaxConcurrency is the most requests in flight. Scrip extension.
	MaxConcurrency int64 `json:"max_concurrency,omitempty"`
	// Secret signs deliveries. It is returned only when generated. Scrip extension.
	Secret string `json:"secret,omitempty"`
	// OldSecretUntil is when the previous secret stops signing. Scrip extension.
	OldSecretUntil Time `json:"old_secret_until,omitzero"`
	// Error explains why delivery is delayed or stopped. Waiting counts the events being retried
	// since FailingSince, next at NextAt. Scrip extension.
	Error        string `json:"error,omitempty"`
	Waiting      int64  `json:"waiting,omitempty"`
	FailingSince Time   `json:"failing_since,omitzero"`
	NextAt       Time   `json:"next_at,omitzero"`
	CreatedAt    Time   `json:"created_at"`
	UpdatedAt    Time   `json:"updated_at,omitzero"`
	Object       string `json:"object"` // webhook
}

// WebhookPut creates or updates a webhook.
type WebhookPut struct {
	TargetURL string    `json:"target_url,omitempty" max:"2000"`
	Events    []string  `json:"events,omitempty" max:"100"`
	Active    Opt[bool] `json:"active,omitzero"`
	Past      Opt[bool] `json:"past,omitzero"` // as in Webhook
	// NewSecret rotates the secret. The old one also signs for OldSecretHours (default 24). On its
	// own, OldSecretHours adjusts earlier rotations. Scrip extension.
	NewSecret      bool       `json:"new_secret,omitempty"`
	OldSecretHours Opt[int64] `json:"old_secret_hours,omitzero"`
	// MaxConcurrency is the most requests in flight, from 1 to 256 (default 8). Above 8, the number
	// adapts to the endpoint's latency. Scrip extension.
	MaxConcurrency Opt[int64] `json:"max_concurrency,omitzero"`
}

// WebhookDelivery records a delivery attempt. Scrip extension.
type WebhookDelivery struct {
	ID     string `json:"id"` // of the event
	Type   string `json:"type"`
	SentAt Time   `json:"sent_at"`
	// Status is the HTTP status, or 0 without a response. Error describes a failure.
	Status int64  `json:"status"`
	Millis int64  `json:"duration_ms"`
	Error  string `json:"error,omitempty"`
	Object string `json:"object"` // webhook_delivery
}
