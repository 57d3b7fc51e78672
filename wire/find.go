package wire

// FindRequest is the body of POST /v1/find.
type FindRequest struct {
	// Text is a code or its last four characters; a customer ID, email address or phone number; an
	// order number; a redemption or request ID; or a campaign name.
	Text string `json:"text" max:"255"`
}

// Values of Found.By.
const (
	FoundByID        = "id"
	FoundByCode      = "code"
	FoundByLastFour  = "last_four"
	FoundBySourceID  = "source_id"
	FoundByEmail     = "email"
	FoundByPhone     = "phone"
	FoundByName      = "name"
	FoundByCustomer  = "customer" // a code owned by the matched customer
	FoundByRequestID = "request_id"
)

// Found is a search result, with just enough detail to identify the object.
type Found struct {
	Object string `json:"object"` // campaign, customer, order, redemption, redemption_rollback, refusal, voucher
	ID     string `json:"id,omitempty"`
	By     string `json:"by"`
	// Code of a voucher, and the campaign that it belongs to.
	Code     string `json:"code,omitempty"`
	Campaign string `json:"campaign,omitempty"`
	// Name of a campaign or a customer.
	Name string `json:"name,omitempty"`
	// SourceID of a customer or an order.
	SourceID string `json:"source_id,omitempty"`
	Email    string `json:"email,omitempty"`
	// Type and Status are the object's. Key is the reason for a decline.
	Type   string `json:"type,omitempty"`
	Status string `json:"status,omitempty"`
	Key    string `json:"key,omitempty"`
	// Amount is an order's total, a redemption's discount or a card's balance.
	Amount    Opt[int64] `json:"amount,omitzero"`
	Currency  string     `json:"currency,omitempty"`
	CreatedAt Time       `json:"created_at,omitzero"`
}
