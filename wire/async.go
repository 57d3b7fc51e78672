package wire

// Values of AsyncAction.Status.
const (
	AsyncEnqueued   = "ENQUEUED"
	AsyncInProgress = "IN_PROGRESS"
	AsyncDone       = "DONE"
	AsyncFailed     = "FAILED"
)

// Values of AsyncAction.OperationStatus.
const (
	OperationSuccess = "SUCCESS"
	OperationFailed  = "FAILED"
	OperationUnknown = "UNKNOWN" // still running
)

// Types of jobs.
const (
	AsyncGenerate       = "CAMPAIGN.VOUCHERS_GENERATE"
	AsyncCampaignImport = "CAMPAIGN.VOUCHERS_IMPORT"
	AsyncVoucherImport  = "VOUCHERS.IMPORT"
	AsyncVouchersDelete = "CAMPAIGN.VOUCHERS_DELETE" // with their campaign

	AsyncCustomersImport   = "CUSTOMERS.IMPORT_CSV"
	AsyncCustomersUpdate   = "CUSTOMERS.BULK_UPDATE"
	AsyncCustomersMetadata = "CUSTOMERS.METADATA_UPDATE"
	AsyncProductsImport    = "PRODUCTS.IMPORT_CSV"
	AsyncProductsUpdate    = "PRODUCTS.BULK_UPDATE"
	AsyncProductsMetadata  = "PRODUCTS.METADATA_UPDATE"
	AsyncSKUsImport        = "SKUS.IMPORT_CSV"
	AsyncOrdersImport      = "ORDERS.IMPORT"
	AsyncVouchersUpdate    = "VOUCHERS.BULK_UPDATE"
	AsyncVouchersMetadata  = "VOUCHERS.METADATA_UPDATE"

	// AsyncCampaignDelete and AsyncVouchersUndo are stored job types. Responses report them as
	// AsyncVouchersDelete, which clients recognize.
	AsyncCampaignDelete = "CAMPAIGN.DELETE"
	AsyncVouchersUndo   = "VOUCHERS.UNDO"

	// AsyncVouchersMatching and AsyncVouchersMatchingDelete change all codes matching a filter.
	// Responses report them as AsyncVouchersUpdate and AsyncVouchersDelete.
	AsyncVouchersMatching       = "VOUCHERS.MATCHING"
	AsyncVouchersMatchingDelete = "VOUCHERS.MATCHING_DELETE"

	// AsyncHistoryImport imports orders and redemptions from another system. Responses report it as
	// AsyncOrdersImport.
	AsyncHistoryImport = "HISTORY.IMPORT"
)

// Accepted is the 202 response to a request that started a job. All fields but AsyncActionID are
// Scrip extensions. Slices are held by pointer to keep the type comparable.
type Accepted struct {
	AsyncActionID string `json:"async_action_id"`
	// Replayed reports that the job was started by an earlier, identical request.
	Replayed bool `json:"replayed,omitempty"`
	// MetadataColumns lists the CSV columns imported as metadata, or is nil.
	MetadataColumns *[]string `json:"metadata_columns,omitempty"`
	// Notes explain how an imported file was interpreted.
	Notes *[]string `json:"notes,omitempty"`
	// Campaigns lists the campaigns created by an import.
	Campaigns *[]CampaignMade `json:"campaigns,omitempty"`
	// Questions lists the unanswered questions about an imported file.
	Questions *[]ImportQuestion `json:"questions,omitempty"`
	// Warning is set if the codes are too short for their count.
	Warning string `json:"warning,omitempty"`
}

// CampaignMade names a new campaign.
type CampaignMade struct {
	ID   string `json:"id"`
	Name string `json:"name"`
}

// AsyncAction is a job and its progress.
type AsyncAction struct {
	ID     string `json:"id"`
	Type   string `json:"type"`
	Status string `json:"status"`
	// OperationStatus is the job's outcome.
	OperationStatus string `json:"operation_status"`
	// Progress is the percentage of work applied.
	Progress int64 `json:"progress"`
	// ProcessingTime is in milliseconds since the job began.
	ProcessingTime int64 `json:"processing_time"`
	// WaitsFor describes what blocks the job, such as a full disk. Scrip extension.
	WaitsFor string `json:"waits_for,omitempty"`
	// CancelledAt is when the job was cancelled. It becomes FAILED shortly after, unless no work
	// remained. Scrip extension.
	CancelledAt Time `json:"cancelled_at,omitzero"`
	// CanUndo reports whether POST /v1/async-actions/{id}/undo can revert the job. Scrip extension.
	CanUndo bool `json:"can_undo,omitempty"`
	// Questions lists unanswered import questions. The pointer keeps the type comparable. Scrip
	// extension.
	Questions *[]ImportQuestion `json:"questions,omitempty"`
	// File identifies the file of a code import, or names a promotion plan. Scrip extension.
	File *ImportedFile `json:"file,omitempty"`
	// UndoneAt is when the undo job finished. Scrip extension.
	UndoneAt Time `json:"undone_at,omitzero"`
	// PINsUntil is when the generated PINs at GET /v1/async-actions/{id}/pins.csv expire. Scrip
	// extension.
	PINsUntil Time `json:"pins_until,omitzero"`
	// ListsDeleted reports that GET /v1/async-actions/{id}/deleted.csv has the job's codes. Scrip extension.
	ListsDeleted bool `json:"lists_deleted,omitempty"`
	// PromotionPlan marks the job of a promotion plan. Scrip extension.
	PromotionPlan bool `json:"promotion_plan,omitempty"`
	// Campaign names the job's campaign. It is empty if there are several. Scrip extension.
	Campaign  string       `json:"campaign,omitempty"`
	Result    *AsyncResult `json:"result,omitempty"`
	CreatedAt Time         `json:"created_at"`
	UpdatedAt Time         `json:"updated_at,omitzero"`
	Object    string       `json:"object"` // async_action
}

// ImportedFile summarizes the file of a code import.
type ImportedFile struct {
	Name      string           `json:"name,omitempty"`
	Code      string           `json:"code,omitempty"` // the first one
	Differing *ImportDiffering `json:"differing,omitempty"`
	// Losses lists conditions dropped by the import. Each row has a line and a code.
	Losses []ImportLoss `json:"losses,omitempty"`
}

// AsyncResult holds a job's counts. Once it finishes, requested = done + failed.
type AsyncResult struct {
	Message     string     `json:"message,omitempty"`
	Requested   Opt[int64] `json:"requested_count,omitzero"`
	DoneCount   int64      `json:"done_count"`
	FailedCount int64      `json:"failed_count"`
	// Failed is never nil: the SDKs' type has it in every result.
	Failed []AsyncFailure `json:"failed"`
	// FailedTruncated reports that Failed holds only the first failures. Scrip extension.
	FailedTruncated bool `json:"failed_truncated,omitempty"`
}

// AsyncFailure describes a failed row.
type AsyncFailure struct {
	Code   string `json:"code,omitempty"`
	Row    int64  `json:"row,omitempty"`
	Reason string `json:"reason"`
	// Details explains Reason. Lists of jobs omit it, as do jobs whose rows the caller may not read.
	Details string `json:"details,omitempty"`
}

// MetadataChange is the body of bulk metadata updates such as POST /v1/customers/metadata/async.
type MetadataChange struct {
	SourceIDs []string `json:"source_ids,omitempty" max:"255" most:"100000"` // of customers and products
	Codes     []string `json:"codes,omitempty" max:"1024" most:"100000"`     // of vouchers
	Metadata  Raw      `json:"metadata,omitempty"`
}
