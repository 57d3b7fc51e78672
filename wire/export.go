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
	// Format is ours: csv, or jsonl for one JSON object a line.
	Format string `json:"format,omitempty" enum:"csv,jsonl"`
	// Amounts is ours: in CSV, major writes 12.50 for what is 1250 else.
	Amounts string `json:"amounts,omitempty" enum:"minor,major"`
	// FreeCodes is ours: of the codes of a campaign only those that nobody has, and that no file keeps. With KeepCodes they are
	// not handed out any more; Purpose says what for. KeptID names a file whose codes are kept, to make it again.
	FreeCodes bool   `json:"free_codes,omitempty"`
	KeepCodes bool   `json:"keep_codes,omitempty"`
	Purpose   string `json:"purpose,omitempty" max:"500"`
	KeptID    string `json:"kept_id,omitempty" max:"255"`
	// SingleUse is ours: discount codes that work more than once stay out.
	SingleUse bool `json:"single_use_only,omitempty"`
}

// ExportParameters say what is in the file.
type ExportParameters struct {
	Order string `json:"order,omitempty" max:"255"`
	// Fields are the columns; none means the few that identify an object.
	Fields  []string `json:"fields,omitempty" max:"255"`
	Filters Raw      `json:"filters,omitempty"`
	// CampaignID narrows vouchers and transactions to a campaign, by name or id.
	CampaignID string `json:"campaign_id,omitempty" max:"255"`
}

// Export is a file that was asked for.
type Export struct {
	ID             string           `json:"id"`
	Object         string           `json:"object"` // export
	CreatedAt      Time             `json:"created_at"`
	Status         string           `json:"status"`
	Channel        string           `json:"channel"`
	ExportedObject string           `json:"exported_object"`
	Parameters     ExportParameters `json:"parameters"`
	// Result is null until the file is there.
	Result *ExportResult `json:"result"`
	UserID Nullable      `json:"user_id"`
	// The rest is ours. Rows is how many objects are in the file, or so far.
	Format string `json:"format"`
	Rows   int64  `json:"rows"`
	// Reason says why the status is ERROR.
	Reason string `json:"reason,omitempty"`
	// KeptID names the file among those for which its campaign keeps codes.
	KeptID string `json:"kept_id,omitempty"`
	// Kept says that it still does.
	Kept bool `json:"kept,omitempty"`
	// Campaign is the name of the one that the file is of, while it is there. Purpose is what the file was made for.
	Campaign string `json:"campaign,omitempty"`
	Purpose  string `json:"purpose,omitempty"`
}

// ExportResult is where the file is.
type ExportResult struct {
	// URL works for an hour without a key, and with one as long as the file is there.
	URL string `json:"url"`
	// Bytes is the size of the file. Ours.
	Bytes int64 `json:"bytes"`
}
