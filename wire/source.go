package wire

import "encoding/json"

// Source is a queue of the shop that commands come from. All of this is ours.
type Source struct {
	ID      string `json:"id"`
	Name    string `json:"name"`
	Address string `json:"address"`
	User    string `json:"user,omitempty"`
	Subject string `json:"subject"` // of messages in NATS, the queue in RabbitMQ, the topic in Kafka
	KeyID   string `json:"key_id"`  // the access key whose rights commands have
	Active  bool   `json:"active"`
	// RequireIDs is set if commands that can move money must have an ID.
	RequireIDs bool `json:"require_ids,omitempty"`
	// Taken counts the messages that were carried out, Refused those that were answered with a refusal, and Known those that
	// had come before. TakenAt is when the newest came.
	Taken   int64 `json:"taken"`
	Refused int64 `json:"refused"`
	Known   int64 `json:"known"`
	TakenAt Time  `json:"taken_at,omitzero"`
	// DeadLetters is how many messages wait for somebody, since they are no commands.
	DeadLetters int `json:"dead_letters"`
	// Error says why messages wait, FailingSince since when, and NextAt when it goes on.
	Error        string `json:"error,omitempty"`
	FailingSince Time   `json:"failing_since,omitzero"`
	NextAt       Time   `json:"next_at,omitzero"`
	CreatedAt    Time   `json:"created_at"`
	UpdatedAt    Time   `json:"updated_at,omitzero"`
	Object       string `json:"object"` // source
}

// SourcePut makes a source, or changes what it has.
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

// DeadLetter is a message that is no command, or none that its source may give.
type DeadLetter struct {
	ID        string `json:"id"`
	SourceID  string `json:"source_id"`
	MessageID string `json:"message_id,omitempty"`
	Type      string `json:"type,omitempty"` // of the command
	Reason    string `json:"reason"`
	Body      string `json:"body"` // its first 4 KiB
	// Truncated: no more of the body was kept, and it cannot be tried again.
	Truncated bool   `json:"truncated,omitempty"`
	CreatedAt Time   `json:"created_at"`
	Object    string `json:"object"` // dead_letter
}

// Command is what a message of a source says. Type is one of those below, and Body that of the request which does the same.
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
