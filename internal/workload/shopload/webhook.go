package shopload

import "time"

// The production shop's webhook.
const (
	// WebhookLatency is that of an endpoint that writes to a database.
	WebhookLatency = 100 * time.Millisecond
	// WebhookConcurrency is the highest max_concurrency.
	WebhookConcurrency = 256
)
