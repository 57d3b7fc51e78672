package wire

// Demo describes the sample shop of `scrip serve --demo`. Scrip extension.
type Demo struct {
	Object string `json:"object"` // demo
	// Seeded reports whether the project is the sample shop. If not, the other fields are empty.
	Seeded bool `json:"seeded"`
	// CampaignID is the campaign of the sample flash sale.
	CampaignID string `json:"campaign_id,omitempty"`
	// Customer is the source ID of a sample customer.
	Customer string `json:"customer,omitempty"`
	// Running reports whether the flash sale is in progress.
	Running bool `json:"running"`
	// DisabledBy is sink, webhook or mail_server if one is configured, which disables the sale.
	DisabledBy string `json:"disabled_by,omitempty"`
}
