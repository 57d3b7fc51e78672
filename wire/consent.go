package wire

// Consents is the response to GET /v1/consents.
type Consents struct {
	Groups   List[ConsentGroup] `json:"groups"` // always empty
	Consents List[Consent]      `json:"consents"`
}

// ConsentGroup is a group of consents. Scrip never returns one.
type ConsentGroup struct {
	ID string `json:"id"`
}

// Consent is a permission that a customer can grant.
type Consent struct {
	ID          string `json:"id"` // key in the customer's metadata
	Name        string `json:"name"`
	Description string `json:"description"` // always empty
	Category    string `json:"category"`    // always empty
	CreatedAt   Time   `json:"created_at"`
	UpdatedAt   Time   `json:"updated_at,omitzero"`
	Object      string `json:"object"` // consent
	// DisplayName is the localized, customer-facing name.
	DisplayName string `json:"display_name,omitempty"`
}
