package wire

import "encoding/json"

// AuditEntry records one change. Scrip extension.
type AuditEntry struct {
	ID        string `json:"id"` // gapless sequence number
	CreatedAt Time   `json:"created_at"`
	// By is the actor: a team member's email address or a key's name.
	By     string `json:"by,omitempty"`
	ByType string `json:"by_type"` // staff, key or server
	// Event is the action on ResourceID, such as campaign.updated.
	Event        string        `json:"event"`
	ResourceID   string        `json:"resource_id"`
	ResourceName string        `json:"resource_name,omitempty"`
	Changes      []AuditChange `json:"changes"`
	Object       string        `json:"object"` // audit_entry
}

// AuditChange holds a field's old and new API values: strings, numbers or booleans. For customers
// only the field name is stored.
type AuditChange struct {
	Field  string          `json:"field"`
	Before json.RawMessage `json:"before,omitempty"`
	After  json.RawMessage `json:"after,omitempty"`
	// Currency is set if the values are amounts in minor units.
	Currency string `json:"currency,omitempty"`
}

// Values of AuditEntry.ByType.
const (
	AuditByStaff  = "staff"
	AuditByKey    = "key"
	AuditByServer = "server"
)
