package wire

// ListExports is the name of the list of exports.
const ListExports = "exports"

// Values of Export.Status.
const (
	ExportScheduled  = "SCHEDULED"
	ExportInProgress = "IN_PROGRESS"
	ExportDone       = "DONE"
	ExportError      = "ERROR"
)

// Formats of an export.
const (
	ExportCSV   = "csv"
	ExportLines = "jsonl"
)

// ExportCreate is the body of POST /v1/exports.
type ExportCreate struct {
	ExportedObject string           `json:"exported_object,omitempty" enum:"voucher,redemption,customer,voucher_transactions,publication,order,product,sku,points_expiration"`
	Parameters     ExportParameters `json:"parameters,omitzero"`
	// Format is csv or jsonl (JSON Lines). Scrip extension.
	Format string `json:"format,omitempty" enum:"csv,jsonl"`
	// Amounts set to major writes 12.50 instead of 1250 in CSV. Scrip extension.
	Amounts string `json:"amounts,omitempty" enum:"minor,major"`
	// FreeCodes exports only a campaign's unassigned, unreserved codes. KeepCodes reserves them
	// from publication, for the given Purpose. KeptID regenerates an earlier reserved file. Scrip
	// extension.
	FreeCodes bool   `json:"free_codes,omitempty"`
	KeepCodes bool   `json:"keep_codes,omitempty"`
	Purpose   string `json:"purpose,omitempty" max:"500"`
	KeptID    string `json:"kept_id,omitempty" max:"255"`
	// SingleUse excludes multi-use discount codes. Scrip extension.
	SingleUse bool `json:"single_use_only,omitempty"`
}

// ExportParameters selects the contents of an export.
type ExportParameters struct {
	Order string `json:"order,omitempty" max:"255"`
	// Fields lists the columns. It defaults to the identifying ones.
	Fields  []string `json:"fields,omitempty" max:"255"`
	Filters Raw      `json:"filters,omitempty"`
	// CampaignID narrows vouchers and transactions to a campaign, by name or id.
	CampaignID string `json:"campaign_id,omitempty" max:"255"`
}

// Export is a requested export file.
type Export struct {
	ID             string           `json:"id"`
	Object         string           `json:"object"` // export
	CreatedAt      Time             `json:"created_at"`
	Status         string           `json:"status"`
	Channel        string           `json:"channel"`
	ExportedObject string           `json:"exported_object"`
	Parameters     ExportParameters `json:"parameters"`
	// Result is null until the file is ready.
	Result *ExportResult `json:"result"`
	UserID Nullable      `json:"user_id"`
	// The remaining fields are Scrip extensions. Rows counts the objects written so far.
	Format string `json:"format"`
	Rows   int64  `json:"rows"`
	// Reason explains an ERROR status.
	Reason string `json:"reason,omitempty"`
	// KeptID identifies the file's code reservation in its campaign.
	KeptID string `json:"kept_id,omitempty"`
	// Kept reports whether the codes are still reserved.
	Kept bool `json:"kept,omitempty"`
	// Campaign names the exported campaign, if it still exists. Purpose is the reason for the
	// export.
	Campaign string `json:"campaign,omitempty"`
	Purpose  string `json:"purpose,omitempty"`
}

// ExportResult locates an export file.
type ExportResult struct {
	// URL is valid for an hour without an API key, and for the file's lifetime with one.
	URL string `json:"url"`
	// Bytes is the size of the file. Scrip extension.
	Bytes int64 `json:"bytes"`
}
