package wire

// Consents is the answer of GET /v1/consents.
type Consents struct {
	Groups   List[ConsentGroup] `json:"groups"` // always empty
	Consents List[Consent]      `json:"consents"`
}

// ConsentGroup joins consents. There are none.
type ConsentGroup struct {
	ID string `json:"id"`
}

// Consent is something that a customer can agree to.
type Consent struct {
	ID          string `json:"id"` // the name of the member of the customer's metadata
	Name        string `json:"name"`
	Description string `json:"description"` // always empty
	Category    string `json:"category"`    // always empty
	CreatedAt   Time   `json:"created_at"`
	UpdatedAt   Time   `json:"updated_at,omitzero"`
	Object      string `json:"object"` // consent
	// DisplayName is what a customer reads, in her language.
	DisplayName string `json:"display_name,omitempty"`
}
