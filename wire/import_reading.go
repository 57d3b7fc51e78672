package wire

import "slices"

// Values of ImportReading.Amounts.
const (
	AmountsMajor = "major" // as in 12.50
	AmountsMinor = "minor" // as in 1250
)

// Values of ImportReading.Dates.
const (
	DatesYMD = "ymd" // 2026-12-31
	DatesDMY = "dmy" // 31/12/2026
	DatesMDY = "mdy" // 12/31/2026
)

// ExclusiveCampaign names the campaign for imported exclusive codes, since only campaigns can be
// exclusive.
const ExclusiveCampaign = "Not with other discounts"

// These name the campaigns of ImportHints.KeepFreeShipping.
const (
	FreeShippingCampaign          = "Imported with free shipping"
	ExclusiveFreeShippingCampaign = "Imported with free shipping, not with other discounts"
)

// ImportHints holds the request options that resolve ambiguities in a file.
type ImportHints struct {
	// From names the source system. If empty, it is detected from the header.
	From string `json:"from,omitempty"`
	// Amounts is the unit of all money in the file: AmountsMajor or AmountsMinor.
	Amounts string `json:"amounts,omitempty"`
	// Dates is the order of the numbers in all dates: DatesDMY, DatesMDY or DatesYMD.
	Dates string `json:"dates,omitempty"`
	// Drop lists columns whose data may be discarded.
	Drop []string `json:"drop,omitempty"`
	// Skip lists columns for which rows are skipped rather than imported with data loss.
	Skip []string `json:"skip,omitempty"`
	// Answers is a hyphen-separated list of question IDs, each followed by its choice letters:
	// 4821b-0937a.
	Answers string `json:"answers,omitempty"`
	// Fix lists row corrections, such as "FIVER:minimum_order_amount=20" or "line 7:skip". A code
	// or line precedes the colon. It is followed by FixOn, FixOff, FixSkip, FixShipping, FixUndo,
	// or column=value with a file header or documented column.
	Fix []string `json:"fix,omitempty"`
	// Map overrides rows of ImportReport.Mapping. Each entry is KEY=MEANING. In a job's ImportReading
	// it holds only the entries that rewrite cells, which need format 4.
	Map []string `json:"map,omitempty"`
	// KeepFreeShipping keeps the free shipping of WooCommerce and PrestaShop codes that also have a
	// discount, through an automatic promotion. It needs format 6.
	KeepFreeShipping bool `json:"keep_free_shipping,omitempty"`
	// KeepSaleExclusion imports exclude_sale_items of WooCommerce codes as Discount.ExcludeSaleItems. It
	// needs format 7.
	KeepSaleExclusion bool `json:"keep_sale_exclusion,omitempty"`
}

// Skips reports whether a column is in h.Skip.
func (h *ImportHints) Skips(name string) bool {
	return slices.ContainsFunc(h.Skip, func(skip string) bool { return foldName(skip) == foldName(name) })
}

// Drops reports whether a column or JSON field is in h.Drop.
func (h *ImportHints) Drops(name string) bool {
	return slices.ContainsFunc(h.Drop, func(drop string) bool { return foldName(drop) == foldName(name) })
}

// ImportReading specifies how to parse a file's ambiguous cells. Options missing from the request
// are inferred once from all rows and stored with the job, so parsing is identical after a restart.
type ImportReading struct {
	ImportHints
	// Decimal is the decimal separator, "," or ".", for ambiguous numbers such as 1,250.
	Decimal string `json:"decimal,omitempty"`
	// Forms holds the inferred date orders.
	Forms []DateForm `json:"forms,omitempty"`
	// Meanings holds the column mappings from current and saved answers.
	Meanings []ColumnMeaning `json:"meanings,omitempty"`
	// Zone, Currency, Type, Discount and Quantity are row defaults from the campaign and project.
	Zone     string     `json:"zone,omitempty"`
	Currency string     `json:"currency,omitempty"`
	Type     string     `json:"type,omitempty"`
	Discount string     `json:"discount,omitempty"`
	Quantity Opt[int64] `json:"quantity,omitzero"`
	// NoLimit, NoBalance and NoKind answer questions about missing values, and ZeroLimit about a
	// limit of 0. Outdated lists lines skipped as duplicates.
	NoLimit   string `json:"no_limit,omitempty"`
	NoBalance string `json:"no_balance,omitempty"`
	NoKind    string `json:"no_kind,omitempty"`
	ZeroLimit string `json:"zero_limit,omitempty"`
	Outdated  []int  `json:"outdated,omitempty"`
	// Limited is like NoKind for amounts with a usage limit.
	Limited string `json:"limited,omitempty"`
	// Minus is the answer about negative balances.
	Minus string `json:"minus,omitempty"`
	// Kinds holds the answers about type names, which are listed in Works.
	Kinds []ColumnMeaning `json:"kinds,omitempty"`
}

// Answered reports whether r has answers or corrections, which the first releases did not support.
func (r *ImportReading) Answered() bool {
	return len(r.Meanings)+len(r.Kinds)+len(r.Fix)+len(r.Outdated) > 0 || r.NoLimit+r.NoBalance+r.NoKind+r.ZeroLimit+r.Limited+r.Minus != ""
}

// DateForm is the date order for one column and separator.
type DateForm struct {
	Column string `json:"column"`
	Sign   string `json:"sign"`
	Order  string `json:"order"`
}

// ImportReport is the result of a dry-run import (dry=true): how the file was parsed and what would
// be created.
type ImportReport struct {
	Object string `json:"object"` // import_report
	Format string `json:"format"` // csv or json
	From   string `json:"from,omitempty"`
	// Notes describe the encoding, omissions and unit of amounts.
	Notes   []string       `json:"notes"`
	Columns []ImportColumn `json:"columns"`
	// MetadataColumns lists the columns imported as metadata.
	MetadataColumns []string `json:"metadata_columns"`
	// Rows counts the file's rows, and Codes those that would be created.
	Rows  int64 `json:"rows_count"`
	Codes int64 `json:"codes_count"`
	// UsesLeft totals the remaining uses, excluding Unlimited codes.
	UsesLeft  int64         `json:"uses_left"`
	Unlimited int64         `json:"unlimited_count"`
	Points    int64         `json:"points"` // on all loyalty cards
	Money     []ImportMoney `json:"money"`
	// Campaigns lists the destination campaigns. It is absent for standalone codes.
	Campaigns []ImportCampaign `json:"campaigns,omitempty"`
	// First previews the first codes. Objects previews customers, products or orders.
	First    []VoucherImport `json:"first"`
	Objects  []Raw           `json:"objects,omitempty"`
	Rejected int64           `json:"rejected_count"`
	// Rejects groups rejected rows by reason, most frequent first.
	Rejects []ImportReject `json:"rejects"`
	// Refused lists the reasons, with remedies, for which the whole file would be rejected.
	Refused []string `json:"refused"`
	// Questions lists unanswered questions, and Answered those resolved by this or an earlier
	// request.
	Questions []ImportQuestion `json:"questions,omitempty"`
	Answered  []ImportQuestion `json:"answered,omitempty"`
	// Inactive counts disabled codes.
	Inactive int64 `json:"inactive_count,omitempty"`
	// Review has the first rows of a table of codes that have a remark or a correction, or would be rejected.
	Review []ImportRow `json:"review,omitempty"`
	// Differing is absent if all rows match their existing codes.
	Differing *ImportDiffering `json:"differing,omitempty"`
	// Losses lists columns whose data would be lost, unless the request skips those rows.
	Losses []ImportLoss `json:"losses,omitempty"`
	// Mapping is the editable interpretation of a CSV or spreadsheet file.
	Mapping []ImportMapping `json:"mapping,omitempty"`
	// MappingErrors describes invalid entries of ImportHints.Map. They also appear in Refused.
	MappingErrors []string `json:"mapping_errors,omitempty"`
	// Preview shows the monetary value of a few codes, products or orders.
	Preview []ImportRow `json:"preview,omitempty"`
}

// ImportMapping is a row of the mapping table. To change it, add Key=OPTION to ImportHints.Map.
type ImportMapping struct {
	Key     string `json:"key"` // COLUMN, COLUMN[VALUE] or @SETTING
	Kind    string `json:"kind" enum:"column,value,setting"`
	Column  string `json:"column,omitempty"`
	Example string `json:"example,omitempty"`
	Rows    int64  `json:"rows,omitempty"` // affected by a value or setting
	// Means is the meaning in effect. In an open row it is a suggestion, and may be empty.
	Means string `json:"means,omitempty"`
	State string `json:"state" enum:"detected,mapped,saved,open"`
	// Options is empty for a column that belongs to a known export format.
	Options []string `json:"options,omitempty"`
	// Last is the project's most recent choice for @in_store, in a file with any headers. It has no
	// effect unless the request repeats it.
	Last string `json:"last,omitempty"`
}

// ImportLost describes data that cannot be imported with a code.
type ImportLost struct {
	Column string `json:"column"` // in ImportHints.Drop form
	Reason string `json:"reason"`
}

// ImportLoss lists the codes affected by one loss. A code can appear in several.
type ImportLoss struct {
	ImportLost
	// Accepted reports whether the request drops the column.
	Accepted bool `json:"accepted,omitempty"`
	// Keepable reports that ImportHints.KeepFreeShipping would avoid the loss. Jobs omit it.
	Keepable bool `json:"keepable,omitempty"`
	// Codes counts the affected codes if all losses are accepted. Rows samples them and includes
	// rejected rows.
	Codes int64       `json:"codes_count"`
	Rows  []ImportRow `json:"rows"`
}

// ImportDiffering summarizes rows that differ from existing codes, which an import never modifies.
type ImportDiffering struct {
	Rows int64 `json:"rows_count"`
	// First has all differences of the first of these rows.
	First []ImportDifference `json:"first"`
}

// Values of ImportDifference.What.
const (
	DiffersBalance = "balance"
	DiffersActive  = "active"
	DiffersLastDay = "last_day"
	DiffersLimit   = "limit"
	DiffersUsed    = "used"
	DiffersGives   = "gives"
	// DiffersConditions has the names of validation rules.
	DiffersConditions = "conditions"

	DiffersFirstDay    = "first_day"
	DiffersPerCustomer = "per_customer"
	DiffersCampaign    = "campaign"
	DiffersHolderOnly  = "holder_only"
	// DiffersHolder and DiffersSchedule report only that the value is different or missing.
	DiffersHolder   = "holder"
	DiffersSchedule = "schedule"
)

// ImportDifference is a field in which a row differs from the existing code.
type ImportDifference struct {
	Code string `json:"code"`
	What string `json:"what"`
	// Row is the file's value and Stays the existing one, formatted for display: 12.50 EUR, 10%,
	// 2027-01-31.
	Row   string `json:"row"`
	Stays string `json:"stays"`
	// VoucherID is absent if the conflict is with an earlier row of the file.
	VoucherID string `json:"voucher_id,omitempty"`
}

// ImportRow is a row listed for review.
type ImportRow struct {
	Line   int    `json:"line"`
	Code   string `json:"code,omitempty"`
	Remark string `json:"remark,omitempty"`
	// Rejected is the rejection reason. If it is empty, As is the resulting code.
	Rejected string         `json:"rejected,omitempty"`
	As       *VoucherImport `json:"as,omitempty"`
	// Money is the balance or amount off, Least the minimum order amount, and Most the maximum
	// discount, formatted for display.
	Money      string `json:"money,omitempty"`
	Least      string `json:"least,omitempty"`
	Most       string `json:"most,omitempty"`
	FirstOrder bool   `json:"first_order,omitempty"`
	// An order must contain one of With, none of Without, and nothing outside Only. Except lists
	// items that are not discounted.
	With    []string `json:"with,omitempty"`
	Only    []string `json:"only,omitempty"`
	Without []string `json:"without,omitempty"`
	Except  []string `json:"except,omitempty"`
	// Segments restricts the code to members of any listed segment.
	Segments []string `json:"segments,omitempty"`
	// FirstDay and LastDay are inclusive dates in the campaign's or project's time zone:
	// 2027-01-31.
	FirstDay string `json:"first_day,omitempty"`
	LastDay  string `json:"last_day,omitempty"`
	// Doubt warns that the code's value may differ from the file's intent.
	Doubt string `json:"doubt,omitempty"`
	// Loses lists the data that would not be imported.
	Loses []ImportLost `json:"loses,omitempty"`
	// OrderBefore and OrderAfter are the totals of a sample order without and with the code.
	OrderBefore string `json:"order_before,omitempty"`
	OrderAfter  string `json:"order_after,omitempty"`
}

// ImportCampaign is a destination campaign of an import.
type ImportCampaign struct {
	Name  string `json:"name"`
	ID    string `json:"id,omitempty"` // set if it exists
	Codes int64  `json:"codes_count,omitempty"`
	// Create is set if the import creates the campaign.
	Create *CampaignCreate `json:"create,omitempty"`
}

// ImportColumn describes a column's mapping.
type ImportColumn struct {
	Name string `json:"name"`
	// Field is the target field, or "" if the column is ignored.
	Field string `json:"field,omitempty"`
	// Form describes the format chosen for ambiguous cells.
	Form string `json:"form,omitempty"`
	// Example is a sample cell in a dry run of a code table. It is empty for secret and omitted
	// columns.
	Example string `json:"example,omitempty"`
}

// ImportMoney summarizes amounts of one kind and currency, formatted as in 12.50 EUR.
type ImportMoney struct {
	Of       string `json:"of"` // gift_cards or discounts
	Count    int64  `json:"count"`
	Smallest string `json:"smallest"`
	Largest  string `json:"largest"`
	Sum      string `json:"sum,omitempty"` // of gift cards
	// Inactive is the part of Sum on disabled cards.
	Inactive string `json:"inactive,omitempty"`
	// Spendable is the part on enabled, unexpired cards. It is absent if equal to Sum.
	Spendable string `json:"spendable,omitempty"`
}

// Kind returns a label for the amounts. Percentage discounts are not counted.
func (m *ImportMoney) Kind() string {
	if m.Of == "discounts" {
		return "amount discounts"
	}
	return "gift cards"
}

// ReasonLeftOut replaces the error key for totals rows and rows skipped by an answer or correction.
const ReasonLeftOut = "left_out"

// ImportReject counts the rows rejected for one reason, with an example.
type ImportReject struct {
	Count   int64  `json:"count"`
	Row     int64  `json:"row"`
	Line    int    `json:"line,omitempty"` // of that row, in a table of codes
	Code    string `json:"code,omitempty"`
	Reason  string `json:"reason"` // an error key, or ReasonLeftOut
	Details string `json:"details"`
}

// Compact encodes v as single-line JSON without HTML escaping.
func Compact(v any) (string, error) {
	text, err := marshalPlain(v)
	return string(text), err
}
