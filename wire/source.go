package wire

import "encoding/json"

// Source is a queue from which Scrip consumes commands. Scrip extension.
type Source struct {
	ID      string `json:"id"`
	Name    string `json:"name"`
	Address string `json:"address"`
	User    string `json:"user,omitempty"`
	Subject string `json:"subject"` // NATS subject, RabbitMQ queue or Kafka topic
	KeyID   string `json:"key_id"`  // API key whose permissions apply
	Active  bool   `json:"active"`
	// RequireIDs is always true: commands that can move money must have an ID.
	RequireIDs bool `json:"require_ids,omitempty"`
	// Taken, Refused and Known count executed, rejected and duplicate messages. TakenAt is the
	// latest arrival.
	Taken   int64 `json:"taken"`
	Refused int64 `json:"refused"`
	Known   int64 `json:"known"`
	TakenAt Time  `json:"taken_at,omitzero"`
	// DeadLetters counts invalid messages awaiting review.
	DeadLetters int `json:"dead_letters"`
	// Error, FailingSince and NextAt describe a failure and the next retry.
	Error        string `json:"error,omitempty"`
	FailingSince Time   `json:"failing_since,omitzero"`
	NextAt       Time   `json:"next_at,omitzero"`
	CreatedAt    Time   `json:"created_at"`
	UpdatedAt    Time   `json:"updated_at,omitzero"`
	Object       string `json:"object"` // source
}

// SourcePut creates or updates a source.
type SourcePut struct {
	Name    string      `json:"name,omitempty" max:"200"`
	Address string      `json:"address,omitempty" max:"2000"`
	User    Opt[string] `json:"user,omitzero" max:"200"`
	Secret  Opt[string] `json:"secret,omitzero" max:"2000"` // a password, or a token without a user
	Subject string      `json:"subject,omitempty" max:"200"`
	KeyID   string      `json:"key_id,omitempty" max:"200"`
	Active  Opt[bool]   `json:"active,omitzero"`
	// ResumeAs resumes a source that paused because the identity of its stream changed.
	ResumeAs string `json:"resume_as,omitempty" enum:"same_stream,new_stream"`
}

// DeadLetter is a message with an invalid or unauthorized command.
type DeadLetter struct {
	ID        string `json:"id"`
	SourceID  string `json:"source_id"`
	MessageID string `json:"message_id,omitempty"`
	Type      string `json:"type,omitempty"` // of the command
	Reason    string `json:"reason"`
	Body      string `json:"body"` // its first 4 KiB
	// Truncated reports that Body is incomplete, so the message cannot be retried.
	Truncated bool   `json:"truncated,omitempty"`
	CreatedAt Time   `json:"created_at"`
	Object    string `json:"object"` // dead_letter
}

// Command is the payload of a source message. Body is that of the equivalent API request.
type Command struct {
	ID           string          `json:"id,omitempty"`
	Type         string          `json:"type"`
	RedemptionID string          `json:"redemption_id,omitempty"`
	OrderID      string          `json:"order_id,omitempty"`
	Body         json.RawMessage `json:"body,omitempty"`
}

// Types of commands.
const (
	CommandRedeem      = "redemption.create"
	CommandRollBack    = "redemption.rollback"
	CommandReturn      = "redemption.return"
	CommandPutOrder    = "order.put"
	CommandChangeOrder = "order.change"
	CommandPutCustomer = "customer.put"
)
