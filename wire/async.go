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
	OperationUnknown = "UNKNOWN" // as long as the job runs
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

	// AsyncCampaignDelete and AsyncVouchersUndo are how deletions are stored. Answers have
	// AsyncVouchersDelete, which is in the list of types that clients know.
	AsyncCampaignDelete = "CAMPAIGN.DELETE"
	AsyncVouchersUndo   = "VOUCHERS.UNDO"

	// AsyncVouchersMatching and its like are changes of all codes that match, which answers have as
	// AsyncVouchersUpdate and AsyncVouchersDelete.
	AsyncVouchersMatching       = "VOUCHERS.MATCHING"
	AsyncVouchersMatchingDelete = "VOUCHERS.MATCHING_DELETE"

	// AsyncHistoryImport brings along the orders and redemptions of another system. Answers have AsyncOrdersImport.
	AsyncHistoryImport = "HISTORY.IMPORT"
)

// Accepted is the 202 answer of a request that became a job.
type Accepted struct {
	AsyncActionID string `json:"async_action_id"`
	// Replayed is ours: the request had been accepted before, and the job is that one.
	Replayed bool `json:"replayed,omitempty"`
	// MetadataColumns are ours: the columns of an imported CSV file that are kept as metadata;
	// nil for none. A pointer, since programs compare values of this type.
	MetadataColumns *[]string `json:"metadata_columns,omitempty"`
	// Notes are ours: how an imported file was read, where that is not plain.
	Notes *[]string `json:"notes,omitempty"`
	// Campaigns are ours: those that an import has made for its codes.
	Campaigns *[]CampaignMade `json:"campaigns,omitempty"`
	// Questions are ours: what is open about an imported file. A pointer, as above.
	Questions *[]ImportQuestion `json:"questions,omitempty"`
	// Warning is ours: the codes are short for their number.
	Warning string `json:"warning,omitempty"`
}

// CampaignMade names a new campaign.
type CampaignMade struct {
	ID   string `json:"id"`
	Name string `json:"name"`
}

// AsyncAction is a job and how far it is.
type AsyncAction struct {
	ID     string `json:"id"`
	Type   string `json:"type"`
	Status string `json:"status"`
	// OperationStatus says how the job ended.
	OperationStatus string `json:"operation_status"`
	// Progress is the done part in percent, from what is applied.
	Progress int64 `json:"progress"`
	// ProcessingTime is in milliseconds since the job began.
	ProcessingTime int64 `json:"processing_time"`
	// WaitsFor is ours: what keeps a job from going on, such as a full disk.
	WaitsFor string `json:"waits_for,omitempty"`
	// CancelledAt is ours: when somebody cancelled the job. It is FAILED a moment later, unless nothing was left to do.
	CancelledAt Time `json:"cancelled_at,omitzero"`
	// CanUndo is ours: POST /v1/async-actions/{id}/undo takes back what the job has done.
	CanUndo bool `json:"can_undo,omitempty"`
	// Questions are ours: what nobody had answered about the file of an import. A pointer, since programs compare values of this type.
	Questions *[]ImportQuestion `json:"questions,omitempty"`
	// File is ours: what tells an import of codes from others.
	File *ImportedFile `json:"file,omitempty"`
	// UndoneAt is ours: when a job that took back this one's codes was done.
	UndoneAt Time `json:"undone_at,omitzero"`
	// PINsUntil is ours: until then GET /v1/async-actions/{id}/pins.csv has the PINs that the job has drawn.
	PINsUntil Time `json:"pins_until,omitzero"`
	// Campaign is ours: the name of the campaign that the job is about. It has none if there are several.
	Campaign  string       `json:"campaign,omitempty"`
	Result    *AsyncResult `json:"result,omitempty"`
	CreatedAt Time         `json:"created_at"`
	UpdatedAt Time         `json:"updated_at,omitzero"`
	Object    string       `json:"object"` // async_action
}

// ImportedFile is what a job keeps of its file of codes.
type ImportedFile struct {
	Name      string           `json:"name,omitempty"`
	Code      string           `json:"code,omitempty"` // the first one
	Differing *ImportDiffering `json:"differing,omitempty"`
	// Losses are the conditions that codes came without. Their rows have a line and a code.
	Losses []ImportLoss `json:"losses,omitempty"`
}

// AsyncResult counts what a job did: requested = done + failed once it is over.
type AsyncResult struct {
	Message     string     `json:"message,omitempty"`
	Requested   Opt[int64] `json:"requested_count,omitzero"`
	DoneCount   int64      `json:"done_count"`
	FailedCount int64      `json:"failed_count"`
	// Failed is never nil: the SDKs' type has it in every result.
	Failed []AsyncFailure `json:"failed"`
	// FailedTruncated is ours: Failed shows only the first of them.
	FailedTruncated bool `json:"failed_truncated,omitempty"`
}

// AsyncFailure is one row that was not done.
type AsyncFailure struct {
	Code   string `json:"code,omitempty"`
	Row    int64  `json:"row,omitempty"`
	Reason string `json:"reason"`
}

// MetadataChange is the body of POST /v1/customers/metadata/async and of its like: each of the
// objects gets the metadata.
type MetadataChange struct {
	SourceIDs []string `json:"source_ids,omitempty" max:"255" most:"100000"` // of customers and products
	Codes     []string `json:"codes,omitempty" max:"1024" most:"100000"`     // of vouchers
	Metadata  Raw      `json:"metadata,omitempty"`
}
